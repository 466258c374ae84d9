/** Proves that the user is in the library, with a ticket from scanning a screen or with the screen's digits. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { libraryNow, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { show } from './render.js';
import * as route from './route.js';

/** @typedef {import('dlsms/api').components['schemas']['ScanTicket']} Ticket */

/**
 * A scanned code of a check-in screen, and the result of the scan.
 * @typedef {object} Scan
 * @property {string} [code]
 * @property {Ticket} [ticket]
 * @property {boolean} [isForOtherTab] whether an action in another tab was waiting for it
 * @property {Problem} [problem] why the scan or the check-in failed
 * @property {import('./types.js').Reservation[]} [arrived] the reservations that are checked in
 */

/** Storage key for the scan ticket during check-in. The ticket must survive a redirect to an external sign-in site. */
const pendingScanKey = 'dlsms.arriving';

/** Storage key for the latest ticket. It is shared by all tabs, because a camera app opens desk codes in a new tab. */
const latestScanKey = 'dlsms.ticket';

/** Storage key that tells other tabs that an action other than a check-in is waiting for a code, and since when. */
const waitingActionKey = 'dlsms.awaits-code';
const waitingMillisMax = 300_000;

export const proof = {
  /** @type {Scan | undefined} */
  scan: undefined,
  /**
   * The action that is waiting for the user to enter the screen's digits.
   * @type {{visit: number, send: (digits: string) => unknown, isCheckIn?: boolean} | undefined}
   */
  asked: undefined,
};

// A camera app opens the screen's code in another tab. That tab checks in, and leaves other actions to this one.
addEventListener('storage', ({ key }) => {
  const ticket = key === latestScanKey && isDigitsFormShown() && validScanProof();
  if (ticket && proof.asked?.isCheckIn) {
    stopAsking();
    show();
  } else if (ticket) {
    proof.asked?.send(ticket);
  }
});

export function stopAsking() {
  proof.asked = undefined;
  localStorage.removeItem(waitingActionKey);
}

/**
 * Removes a screen's code from the URL. The code completes the action that is waiting for one, or else is exchanged for
 * a ticket. Also resumes a scan after sign-in.
 */
export function handleScanUrl() {
  const code = location.hash.match(/^#here\/(.+)$/)?.[1];
  const storedTicket = sessionStorage.getItem(pendingScanKey);
  const waitingAction = isDigitsFormShown() ? proof.asked : undefined;
  if (code && waitingAction) {
    history.replaceState(null, '', `/#${route.tab}`);
    queueMicrotask(() => waitingAction.send(code)); // after the navigation
  } else if (code) {
    history.replaceState(null, '', '/#here');
    exchangeCode(code);
  } else if (!proof.scan && storedTicket && location.pathname === '/' && ['', '#here'].includes(location.hash)) {
    history.replaceState(null, '', '/#here');
    proof.scan = { ticket: JSON.parse(storedTicket) };
  } else if (!proof.scan && location.hash === '#here') {
    history.replaceState(null, '', '/#mine');
  }
}

/** @param {string} code */
export async function exchangeCode(code) {
  /** @type {Scan} */
  const scan = { code, isForOtherTab: Date.now() - Number(localStorage.getItem(waitingActionKey)) < waitingMillisMax };
  proof.scan = scan;
  try {
    scan.ticket = await ask('/v1/presence:scan', { verb: 'POST', body: { code }, token: '' });
    sessionStorage.setItem(pendingScanKey, JSON.stringify(scan.ticket));
    localStorage.setItem(latestScanKey, JSON.stringify(scan.ticket));
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    scan.problem = error;
    error.afterOutage(() => proof.scan === scan && exchangeCode(code));
  }
  show();
}

export const endArrival = () => sessionStorage.removeItem(pendingScanKey);

/** Renders the scan result for a user who has not signed in yet. */
export function scanNote() {
  const scan = route.tab === 'here' ? proof.scan : undefined;
  return scan?.problem
    ? html`<p class="alert" role="alert">${scan.problem.message}</p>`
    : scan?.ticket
      ? html`<p class="done" role="status">${say('here.sign-in')}</p>`
      : nothing;
}

/**
 * Returns the latest scan ticket if it is still valid.
 * @returns {string | undefined}
 */
export function validScanProof() {
  const storedTicket = JSON.parse(localStorage.getItem(latestScanKey) ?? '{}');
  return parseTime(storedTicket.expire_time) > libraryNow() ? storedTicket.ticket : undefined;
}

/** Whether the form for the screen's digits is shown. Navigating to another page closes it. */
export const isDigitsFormShown = () => proof.asked?.visit === route.visit;

/**
 * Runs an action that may need a presence code. It tries without a code, then with the saved ticket, and finally asks
 * the user for the digits. The first attempt omits the code because a ticket from another area would fail even a
 * request that needs no code.
 * @param {(code?: string) => Promise<string>} work returns the confirmation message
 * @param {string | undefined} digits the digits that the user entered
 * @param {(digits: string) => unknown} send retries the action
 */
export async function withProof(work, digits, send, isCheckIn = false) {
  const visit = route.visit;
  const scanTicket = validScanProof();
  for (const code of digits ? [digits] : scanTicket ? [undefined, scanTicket] : [undefined]) {
    try {
      const message = await work(code);
      stopAsking();
      return message;
    } catch (error) {
      if (digits && error instanceof Problem && error.allowsAnotherCode) {
        throw error;
      }
      if (!(error instanceof Problem && error.reason.startsWith('CODE_'))) {
        stopAsking();
        throw error;
      }
    }
  }
  proof.asked = { visit, send, isCheckIn };
  if (!isCheckIn) {
    localStorage.setItem(waitingActionKey, String(Date.now()));
  }
  return say('here.how');
}
