/** Tracks this browser's sign-in state. The session itself is in a cookie that scripts can't read. */

import { html } from '../../lib/lit-html.js';
import { say } from '../base/words.js';
import { ask, Problem } from './api.js';
import { refusalText } from './refusals.js';

const signedInKey = 'dlsms.signed-in';

/** Storage key, set when the user signed in through the university's service and may still have a session there. */
const fromUniversityKey = 'dlsms.from-university';

/** Storage key for the URL fragment, which is saved while the user signs in at another site. */
const returnFragmentKey = 'dlsms.wanted-part';

/**
 * Saves the URL fragment to return to after signing in at the university.
 * @param {string} fragment such as `#loans`, or empty
 */
export const saveReturnFragment = (fragment) => sessionStorage.setItem(returnFragmentKey, fragment);

/** Whether the user chose to stay signed in. The server sets this cookie, which outlasts Safari's local storage. */
export const staysSignedIn = () => document.cookie.includes('dlsms_stays=yes');

export const mayHaveSession = () => localStorage.getItem(signedInKey) !== null || staysSignedIn();

// If local storage was cleared, the sign-in method is unknown. Assume university sign-in, because an unnecessary
// sign-out there is harmless.
if (staysSignedIn() && localStorage.getItem(signedInKey) === null) {
  localStorage.setItem(fromUniversityKey, 'yes');
}

/** Whether the user has authenticated at the university but must still prove ownership of the matching account. */
let isUnlinked = false;

export const needsAccountLink = () => isUnlinked;

export function markSignedIn() {
  isUnlinked = false;
  localStorage.setItem(signedInKey, 'yes');
  if (idleMinutes()) {
    localStorage.setItem(lastActivityKey, String(Date.now()));
  }
}

export function markSignedOut() {
  localStorage.removeItem(signedInKey);
  localStorage.removeItem(lastActivityKey);
  document.cookie = 'dlsms_stays=; Path=/; Max-Age=0';
  document.cookie = 'dlsms_idle=; Path=/; Max-Age=0';
  document.cookie = 'dlsms_kept=; Path=/; Max-Age=0';
}

export const isFromUniversity = () => localStorage.getItem(fromUniversityKey) !== null;

/** Returns the minutes without activity after which the session ends, or 0. The server sets this cookie. */
export const idleMinutes = () => Number(document.cookie.match(/dlsms_idle=(\d+)/)?.[1] ?? 0);

/** Storage key for the time at which any tab last told the server of activity. */
const lastActivityKey = 'dlsms.active';

const minute = 60_000;

export const idleMillis = () => Date.now() - Number(localStorage.getItem(lastActivityKey));

/** Reports user activity to the server, so that a session with an idle timeout stays alive. */
function reportActivity() {
  if (idleMinutes() && idleMillis() > minute) {
    localStorage.setItem(lastActivityKey, String(Date.now()));
    ask('/v1/sessions/current').catch(() => {});
  }
}

/** Keeps a session with an idle timeout alive while the user is active. Pages that show a session's data call this. */
export function watchActivity() {
  ['pointerdown', 'keydown', 'wheel'].forEach((type) => addEventListener(type, reportActivity, { capture: true }));

  // Once the server has ended an idle session, reload the page so that the user's data leaves the screen.
  setInterval(() => {
    if (idleMinutes() && idleMillis() > (idleMinutes() + 2) * minute) {
      localStorage.setItem(lastActivityKey, String(Date.now()));
      location.reload();
    }
  }, minute);

  // Also reload when another tab ends that session. `markSignedOut` removes the key; only other tabs get the event.
  addEventListener('storage', ({ key, newValue }) => {
    if (key === lastActivityKey && !newValue) {
      location.reload();
    }
  });
}

/**
 * Returns the label and the minimum length of a field for a new password.
 * @param {SignInWays} [methods]
 */
export const newPasswordOptions = (methods) =>
  methods?.strict ? { label: say('me.strong-password'), min: 12 } : { label: say('me.new-password'), min: 8 };

/**
 * Handles the redirect back from the university's sign-in service. An invalid ID token is not reported if the user is
 * already signed in. That happens, for example, when the user has signed in from another tab, or returns here with the
 * back button.
 * @returns {string} the refusal message, or an empty string if there is none
 */
export function handleSignInRedirect() {
  const parameters = new URLSearchParams(location.search);
  const refusalReason = parameters.get('refused');
  const reason = refusalReason === 'ID_TOKEN_INVALID' && mayHaveSession() ? '' : refusalReason;
  if (parameters.has('signed-in')) {
    markSignedIn();
  }
  isUnlinked = refusalReason === 'LINK_NEEDS_PASSWORD';
  if (parameters.has('signed-in') || isUnlinked) {
    localStorage.setItem(fromUniversityKey, 'yes');
  }
  if (parameters.has('signed-in') || refusalReason) {
    history.replaceState(null, '', location.pathname + (sessionStorage.getItem(returnFragmentKey) || location.hash));
    sessionStorage.removeItem(returnFragmentKey);
  }
  return reason ? refusalText({ reason }) : '';
}

/**
 * Signs the user out of the university's service after the local session has ended. Otherwise the next person at this
 * computer would be signed in as the same user. The service redirects back to this page.
 */
export function signOutOfUniversity() {
  if (localStorage.getItem(fromUniversityKey)) {
    localStorage.removeItem(fromUniversityKey);
    location.assign(`/sign-out?to=${encodeURIComponent(location.pathname)}`);
  }
}

/** The latest sign-in form input as JSON. Empty unless a request is pending. */
let pendingInput = '';

/** Sends the sign-in request, and sends it again if the user corrected the input before the response arrived. */
async function sendLatestInput() {
  for (;;) {
    const sentInput = pendingInput;
    const { path, body } = JSON.parse(sentInput);
    try {
      const { user } = await ask(path, { verb: 'POST', body });
      if (JSON.parse(pendingInput).body.student_id === body.student_id) {
        if (!isUnlinked) {
          localStorage.removeItem(fromUniversityKey); // an earlier session may have ended without a sign-out
        }
        return user;
      }
    } catch (error) {
      const areCredentialsWrong =
        error instanceof Problem && error.reason === 'CREDENTIALS_WRONG' && !error.details.account;
      if (areCredentialsWrong && path === '/v1/sessions' && !needsAccountLink()) {
        // only this form has the button for a forgotten password
        error.message = say('CREDENTIALS_WRONG-forgot');
      }
      if (sentInput === pendingInput) {
        throw error;
      }
    }
  }
}

/**
 * Signs a user in. Input that is submitted while a request is pending replaces the earlier input.
 * @param {string} path
 * @param {object} body
 * @param {(work: () => Promise<void>) => Promise<void>} attempt runs work and shows any refusal
 * @param {(user: import('dlsms/api').components['schemas']['User']) => Promise<void>} enter
 */
export async function signInWith(path, body, attempt, enter) {
  const isPending = pendingInput !== '';
  pendingInput = JSON.stringify({ path, body: { ...body, cookie: true } });
  if (!isPending) {
    try {
      await attempt(async () => enter(await sendLatestInput()));
    } finally {
      pendingInput = '';
    }
  }
}

/** @typedef {import('dlsms/api').components['schemas']['SignInWays']} SignInWays */

/** @type {SignInWays | undefined} */
let cachedSignInMethods;
let areMethodsRequested = false;

const retryMillis = 3_000;

/**
 * Returns the available sign-in methods, or undefined while they are loading.
 * @param {() => void} onLoaded is called when they have loaded
 */
export function signInMethods(onLoaded) {
  if (!areMethodsRequested) {
    areMethodsRequested = true;
    ask('/v1/sessions:ways')
      .catch(() => {
        // Retry later, and meanwhile assume password sign-in, which most libraries use.
        setTimeout(() => {
          areMethodsRequested = false;
          onLoaded();
        }, retryMillis);
        return { passwords: true };
      })
      .then((answer) => {
        cachedSignInMethods = answer;
        onLoaded();
      });
  }
  return cachedSignInMethods;
}

/** The link labels for a university with several sign-in services. */
const serviceLabels = /** @type {const} */ ({
  '/sign-in': 'enter.university',
  '/sign-in/cas': 'enter.cas',
  '/sign-in/proxy': 'enter.institution',
});

/**
 * Renders the form that links an account to a university identity. The identity is held in a cookie.
 * @param {(event: SubmitEvent) => unknown} submit posts the fields to `/v1/sessions`
 */
export const accountLinkForm = (submit) => html`
  <form class="link" @submit=${submit}>
    <label class="field">${say('enter.own-password')}
      <input name="password" type="password" autocomplete="current-password" required></label>
    <button class="main wide">${say('enter.sign-in')}</button>
  </form>`;

/**
 * Renders links to the university's sign-in services.
 * @param {SignInWays} methods
 * @param {string} [page] the page to return to, by default the current one
 * @param {boolean} [shouldStaySignedIn] whether the user wants to stay signed in
 */
export const universityLinks = (
  { university_pages: signInPaths = ['/sign-in'] },
  page = location.pathname,
  shouldStaySignedIn = false,
) =>
  signInPaths.map(
    (each) => html`
    <a class="main" href=${`${each}?to=${encodeURIComponent(page)}${shouldStaySignedIn ? '&stay=yes' : ''}`}>${say(
      signInPaths.length > 1 ? serviceLabels[/** @type {'/sign-in'} */ (each)] : 'enter.university',
    )}</a>`,
  );
