/**
 * Manages a hall screen's credentials, which are a key from staff. Where anybody may register, as in a trial, the
 * screen can instead create a read-only account with a random password. It never uses the session of a person who
 * signed in on the same device.
 */

import { ask, Problem } from '../shared/api/api.js';

const accountStorageKey = 'dlsms.screen';
const keyStorageKey = 'dlsms.display-key';
const renewalMarginMillis = 3_600_000;

/** @type {{token: string, end: number} | undefined} */
let session;

/**
 * Whether the credentials were refused, because they have ended or a node does not know them yet. The screen keeps them
 * and retries.
 */
let isSignInRefused = false;

const storedKey = () => localStorage.getItem(keyStorageKey);

export const hasAccount = () => Boolean(storedKey() ?? localStorage.getItem(accountStorageKey));

export const isSetUp = () => hasAccount() && !isSignInRefused;

export const isKeyRefused = () => isSignInRefused && storedKey() !== null;

/** @param {string} text a key, or a URL that contains one */
export function useKey(text) {
  // Other characters can't be sent in a header.
  localStorage.setItem(keyStorageKey, encodeURIComponent(text.replace(/^.*#key=/, '').trim()));
  isSignInRefused = false;
}

/**
 * Creates the screen's account.
 * @param {string} name the name that staff see
 */
export async function createAccount(name) {
  const account = { student_id: `screen-${randomSecret().slice(0, 10)}`, password: randomSecret() };
  useSession(await ask('/v1/users:register', { verb: 'POST', body: { ...account, name }, token: '' }));
  localStorage.setItem(accountStorageKey, JSON.stringify(account));
  localStorage.removeItem(keyStorageKey);
}

const randomSecret = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(24)), (each) => (each % 36).toString(36)).join('');

/** @param {import('dlsms/api').components['schemas']['Session']} answer */
function useSession(answer) {
  isSignInRefused = false;
  session = { token: answer.token ?? '', end: Date.parse(answer.expire_time ?? '') };
  return session.token;
}

/** Returns the key, or a session token that is not about to expire. */
export async function sessionToken() {
  const key = storedKey();
  if (key) {
    return key;
  }
  if (session && session.end - Date.now() > renewalMarginMillis) {
    return session.token;
  }
  try {
    const body = JSON.parse(localStorage.getItem(accountStorageKey) ?? '{}');
    return useSession(await ask('/v1/sessions', { verb: 'POST', body, token: '' }));
  } catch (error) {
    isSignInRefused ||= error instanceof Problem && error.reason === 'CREDENTIALS_WRONG';
    throw error;
  }
}

/**
 * Notes the server's answer to the token. After a refusal, the next request signs in again.
 * @param {number} status
 */
export function noteStatus(status) {
  if (status === 401) {
    session = undefined;
  }
  if (storedKey() && (status === 200 || status === 401)) {
    isSignInRefused = status === 401;
  }
}

/** @param {string} path @returns {Promise<any>} */
export async function askAsScreen(path) {
  try {
    const answer = await ask(path, { token: await sessionToken() });
    noteStatus(200);
    return answer;
  } catch (error) {
    if (error instanceof Problem) {
      noteStatus(error.status);
    }
    throw error;
  }
}
