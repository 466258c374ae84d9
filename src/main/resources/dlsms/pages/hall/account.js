/**
 * Manages a hall screen's account. A screen runs unattended, so it stores a random password and signs in automatically.
 * It never uses the session of a person who signed in on the same device. The account is read-only, so a screen can be
 * set up even if students can't create accounts. Staff see the account in the user list and can erase it.
 */

import { ask, Problem } from '../shared/api/api.js';

const accountStorageKey = 'dlsms.screen';
const renewalMarginMillis = 3_600_000;

/** @type {{token: string, end: number} | undefined} */
let session;

/**
 * Whether sign-in was refused, because staff erased the account or a node does not have it yet. The screen keeps the
 * credentials and retries.
 */
let isSignInRefused = false;

export const hasAccount = () => localStorage.getItem(accountStorageKey) !== null;

export const isSetUp = () => hasAccount() && !isSignInRefused;

/**
 * Creates the screen's account.
 * @param {string} name the name that staff see
 */
export async function createAccount(name) {
  const account = { student_id: `screen-${randomSecret().slice(0, 10)}`, password: randomSecret() };
  useSession(await ask('/v1/users:register', { verb: 'POST', body: { ...account, name }, token: '' }));
  localStorage.setItem(accountStorageKey, JSON.stringify(account));
}

const randomSecret = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(24)), (each) => (each % 36).toString(36)).join('');

/** @param {import('dlsms/api').components['schemas']['Session']} answer */
function useSession(answer) {
  isSignInRefused = false;
  session = { token: answer.token ?? '', end: Date.parse(answer.expire_time ?? '') };
  return session.token;
}

/** Returns a session token that is not about to expire. */
export async function sessionToken() {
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

/** Discards a refused token, so that the next request signs in again. */
export function discardToken() {
  session = undefined;
}

/** @param {string} path @returns {Promise<any>} */
export async function askAsScreen(path) {
  try {
    return await ask(path, { token: await sessionToken() });
  } catch (error) {
    if (error instanceof Problem && error.status === 401) {
      discardToken();
    }
    throw error;
  }
}
