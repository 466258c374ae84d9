/**
 * Tracks this browser's sign-in state. The session itself is in a cookie that scripts can't read.
 *
 * This module alone ends a session. It clears the browser's storage and replaces the document, in every tab, so no
 * other module needs to reset its state.
 */

import { html } from '../../lib/lit-html.js';
import { discardPersonalKeys } from '../base/storage.js';
import { isWriting } from '../base/taps.js';
import { say } from '../base/words.js';
import { abandonRequests, ask, newIdempotencyKey, onSignedOut, Problem } from './api.js';
import { removeSubscription } from './push.js';
import { refusalText } from './refusals.js';

/** Storage key for a random value that tells one sign-in from the next. It is absent while nobody is signed in. */
const signedInKey = 'dlsms.signed-in';

/** Storage key for the refusal that ended the session, which the next document shows. */
const endReasonKey = 'dlsms.ended';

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

/**
 * The value of `signedInKey` for the session whose data this page holds.
 * @type {string | undefined}
 */
let heldSession;

/** Whether the page is being replaced, because its session has ended. */
let isLeaving = false;

/** Notes that the page holds personal data from now on, so that it must be replaced when the session ends. */
export function holdSession() {
  if (!heldSession) {
    heldSession = localStorage.getItem(signedInKey) ?? newIdempotencyKey();
    localStorage.setItem(signedInKey, heldSession);
  }
}

/** Notes that the server has accepted the session. */
export function markSignedIn() {
  isUnlinked = false;
  holdSession();
  if (idleMinutes()) {
    localStorage.setItem(lastActivityKey, String(Date.now()));
  }
}

/** Starts a new session. The previous one may have ended while no page was open, or still be open in another tab. */
function beginSession() {
  [localStorage, sessionStorage].forEach(discardPersonalKeys);
  heldSession = undefined;
  markSignedIn();
}

/** Removes what a session has stored in the browser. The other tabs notice this, and discard their pages. */
export function discardStoredSession() {
  for (const name of ['stays', 'idle', 'kept']) {
    document.cookie = `dlsms_${name}=; Path=/; Max-Age=0`;
  }
  [localStorage, sessionStorage].forEach(discardPersonalKeys);
}

/**
 * Empties the page at once, and loads a new document.
 * @param {string} [address] by default the current one
 */
function leavePage(address) {
  isLeaving = true;
  abandonRequests();
  document.body.replaceChildren();
  if (address) {
    location.replace(address);
  } else {
    location.reload();
  }
}

/**
 * Discards everything of a session that has ended on the server.
 * @param {string} [reason] the refusal to show above the sign-in form
 */
export function endSession(reason = '') {
  if (!isLeaving) {
    discardStoredSession();
    if (isFromUniversity()) {
      // The session at the university may still be open, so the next sign-in must ask for the password.
      document.cookie = 'dlsms_left=yes; Path=/sign-in; Max-Age=86400; SameSite=Lax';
    }
    sessionStorage.setItem(endReasonKey, reason);
    leavePage();
  }
}

/**
 * Signs the user out, also of the university's service, which redirects back to this page. Otherwise the next person at
 * this computer would be signed in as the same user.
 * @param {boolean} [isEverywhere] whether the sessions on all other devices end too
 */
export async function signOut(isEverywhere = false) {
  await removeSubscription().catch(() => {}); // sign out even if this fails
  try {
    await (isEverywhere
      ? ask('/v1/users/me:signOut', { verb: 'POST', body: {} })
      : ask('/v1/sessions/current', { verb: 'DELETE' }));
  } catch (error) {
    if (isEverywhere || !(error instanceof Problem && error.isSignedOut)) {
      throw error;
    }
  }
  const address = isFromUniversity() ? `/sign-out?to=${encodeURIComponent(location.pathname)}` : undefined;
  localStorage.removeItem(fromUniversityKey);
  discardStoredSession();
  leavePage(address);
}

/** Fails if the session has ended. This read doesn't renew a session with an idle timeout. */
export const checkSession = () => ask('/v1/users/me');

let isConfirmingEnd = false;

/**
 * Ends the session after a refusal, unless a second request succeeds: a new password or second factor replaces the
 * session, and a request with the old one may be refused meanwhile.
 * @param {Problem} refusal
 */
async function confirmEnd(refusal) {
  if (!heldSession) {
    discardStoredSession(); // the page is only starting, and must keep the link or scan that opened it
  } else if (!isConfirmingEnd) {
    isConfirmingEnd = true;
    do {
      await new Promise((resolve) => setTimeout(resolve, 50));
    } while (isWriting());
    await checkSession().catch(() => endSession(refusal.reason));
    isConfirmingEnd = false;
  }
}

/** Discards the page if another tab has ended or replaced its session. The local storage is no longer this page's. */
function followOtherTabs() {
  if (heldSession && !isLeaving && localStorage.getItem(signedInKey) !== heldSession) {
    discardPersonalKeys(sessionStorage);
    leavePage();
  }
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

/**
 * Notices the end of the session, and keeps one with an idle timeout alive while the user is active. Every page that
 * shows a session's data calls this.
 * @param {() => boolean} [isPolling] whether the page sends a request every minute anyway
 */
export function watchSession(isPolling = () => false) {
  ['pointerdown', 'keydown', 'wheel'].forEach((type) => addEventListener(type, reportActivity, { capture: true }));
  onSignedOut(confirmEnd);
  addEventListener('storage', followOtherTabs);
  addEventListener('pageshow', followOtherTabs); // the Back button can restore a page that has missed the event
  // A warning about unsaved changes would let the next person keep the page.
  addEventListener('beforeunload', (event) => isLeaving && event.stopImmediatePropagation(), { capture: true });
  setInterval(() => {
    const isIdle = idleMinutes() && idleMillis() > (idleMinutes() + 2) * minute;
    if (heldSession && (isIdle || !isPolling())) {
      checkSession().catch(() => isIdle && endSession('TOKEN_EXPIRED')); // an idle session also ends offline
    }
  }, minute);
}

/**
 * Returns the label and the minimum length of a field for a new password.
 * @param {SignInWays} [methods]
 * @param {boolean} [isForStaff]
 */
export const newPasswordOptions = (methods, isForStaff) =>
  methods?.strict || (isForStaff && !methods?.trial)
    ? { label: say('me.strong-password'), min: 12 }
    : { label: say('me.new-password'), min: 8 };

/**
 * Handles the redirect back from the university's sign-in service. An invalid ID token is not reported if the user is
 * already signed in. That happens, for example, when the user has signed in from another tab, or returns here with the
 * back button.
 * @returns {string} why the sign-in was refused or the last session ended, or an empty string if there is none
 */
export function handleSignInRedirect() {
  const parameters = new URLSearchParams(location.search);
  const refusalReason = parameters.get('refused');
  const signInReason = refusalReason === 'ID_TOKEN_INVALID' && mayHaveSession() ? '' : refusalReason;
  const reason = signInReason || sessionStorage.getItem(endReasonKey);
  const returnFragment = sessionStorage.getItem(returnFragmentKey);
  sessionStorage.removeItem(endReasonKey);
  if (parameters.has('signed-in')) {
    beginSession();
  }
  isUnlinked = refusalReason === 'LINK_NEEDS_PASSWORD';
  if (parameters.has('signed-in') || isUnlinked) {
    localStorage.setItem(fromUniversityKey, 'yes');
  }
  if (parameters.has('signed-in') || refusalReason) {
    history.replaceState(null, '', location.pathname + (returnFragment || location.hash));
    sessionStorage.removeItem(returnFragmentKey);
  }
  return reason ? refusalText({ reason }) : '';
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
        beginSession();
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
