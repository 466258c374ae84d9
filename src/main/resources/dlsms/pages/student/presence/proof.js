/** Proves that the user is in the library: with the ticket of a screen that they scanned, or with its digits. */

import { ask, Problem } from '../../api.js';
import { html, nothing } from '../../lib/lit-html.js';
import { libraryNow, time } from '../../times.js';
import { say } from '../../words.js';
import { page, show } from '../page.js';

/** @typedef {import('dlsms/api').components['schemas']['ScanTicket']} Ticket */

/**
 * A scan of a screen, and what became of it.
 *
 * @typedef {object} Scan
 * @property {string} [code]
 * @property {Ticket} [ticket]
 * @property {Problem} [problem] why the scan or the arrival failed
 * @property {import('../page.js').Reservation[]} [arrived] the reservations that are checked in
 */

/** This tab keeps the ticket until the user has arrived, because signing in may lead to another site and back. */
const pending = 'dlsms.arriving';

/** All tabs know the latest ticket, because a phone's camera opens the code on a desk in a new one. */
const latest = 'dlsms.ticket';

export const proof = {
  /** @type {Scan | undefined} */
  scan: undefined,
  /** @type {{visit: number, send: (digits: string) => unknown} | undefined} the action that waits for digits */
  asked: undefined,
};

/** Takes the code of a screen out of the address and exchanges it for a ticket, or continues after a sign-in. */
export function takeScan() {
  const code = location.hash.match(/^#here\/(.+)$/)?.[1];
  const kept = sessionStorage.getItem(pending);
  if (code) {
    history.replaceState(null, '', '/#here');
    exchange(code);
  } else if (!proof.scan && kept && location.pathname === '/' && ['', '#here'].includes(location.hash)) {
    history.replaceState(null, '', '/#here');
    proof.scan = { ticket: JSON.parse(kept) };
  } else if (!proof.scan && location.hash === '#here') {
    history.replaceState(null, '', '/#mine');
  }
}

/** @param {string} code */
export async function exchange(code) {
  /** @type {Scan} */
  const scan = { code };
  proof.scan = scan;
  try {
    scan.ticket = await ask('/v1/presence:scan', { verb: 'POST', body: { code }, token: '' });
    sessionStorage.setItem(pending, JSON.stringify(scan.ticket));
    localStorage.setItem(latest, JSON.stringify(scan.ticket));
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    scan.problem = error;
  }
  show();
}

export const endArrival = () => sessionStorage.removeItem(pending);

/** Tells somebody who must sign in first what became of their scan. */
export function scanNote() {
  const scan = page.tab === 'here' ? proof.scan : undefined;
  return scan?.problem ? html`<p class="alert" role="alert">${scan.problem.message}</p>`
    : scan?.ticket ? html`<p class="done" role="status">${say('here.sign-in')}</p>` : nothing;
}

/** Returns the ticket of the latest scan while it is valid. @returns {string | undefined} */
export function ticket() {
  const kept = JSON.parse(localStorage.getItem(latest) ?? '{}');
  return time(kept.expire_time) > libraryNow() ? kept.ticket : undefined;
}

/** Whether the page shows the form for digits. Going to another page closes it. */
export const asksDigits = () => proof.asked?.visit === page.visit;

/**
 * Runs work that may need a code. If it does, the ticket is tried, and then the user is asked for digits. The first
 * attempt has no code, because the ticket of another area would spoil a request that needs none.
 *
 * @param {(code?: string) => Promise<string>} work returns what was done, in words
 * @param {string | undefined} digits what the user has typed
 * @param {(digits: string) => unknown} send runs the work again
 */
export async function withProof(work, digits, send) {
  const { visit } = page;
  const scanned = ticket();
  for (const code of digits ? [digits] : scanned ? [undefined, scanned] : [undefined]) {
    try {
      const said = await work(code);
      proof.asked = undefined;
      return said;
    } catch (error) {
      if (digits && error instanceof Problem && error.allowsAnotherCode) {
        throw error;
      }
      if (!(error instanceof Problem && error.reason.startsWith('CODE_'))) {
        proof.asked = undefined;
        throw error;
      }
    }
  }
  proof.asked = { visit, send };
  return say('here.how');
}
