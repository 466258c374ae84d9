/** Entry point of the student pages: finding a seat, reserving it, checking in and checking out. */

import { Problem } from './api.js';
import { html, nothing, render } from './lib/lit-html.js';
import { loadLibrary } from './library.js';
import { comeBack, mayHaveSession } from './session.js';
import { enter, refreshMine } from './student/data.js';
import { leaveSheet, recordView, restoreTime } from './student/history.js';
import { keepPages, showKept } from './student/kept.js';
import { newsCount } from './student/news.js';
import { arrive, drawWith, go, lazily, loadParts, page, show } from './student/page.js';
import { asksDigits, scanNote, takeScan } from './student/presence/proof.js';
import { refusalAtTop } from './student/refusal.js';
import { isDue } from './student/reservations/card.js';
import { isPlanningAhead } from './student/reservations/wish.js';
import { closeSheet } from './student/seats/dock.js';
import { seatsTab, settle } from './student/seats/seats.js';
import { count, say } from './words.js';

const minute = 60_000;

/** After this time without a response, the page shows its saved data or reports that the server is slow. */
const patienceMillis = 1_500;

/** The delay before the other pages are prepared, so that they don't slow down the seat page. */
const workLater = 2_000;

const root = /** @type {HTMLElement} */ (document.getElementById('app'));

/**
 * The pages loaded so far. The seat page is loaded up front because most users open it first.
 * @type {Record<string, () => unknown>}
 */
const pages = { seats: seatsTab };

/**
 * The lazily loaded pages. Each is loaded when it is opened, or once the first page is complete.
 * @type {Record<string, () => Promise<any>>}
 */
const others = {
  mine: async () => (await import('./student/reservations/mine.js')).mineTab,
  scan: async () => (await import('./student/presence/scan.js')).scanTab,
  me: async () => (await import('./student/account/me.js')).meTab,
  desk: async () => (await import('./student/presence/desk.js')).deskPage,
  here: async () => (await import('./student/presence/here.js')).herePage,
  digits: async () => (await import('./student/presence/here.js')).digitsPage,
  loans: async () => (await import('./student/loans/loans.js')).loansPage,
};

/** @param {string} name */
async function load(name) {
  pages[name] = () => nothing;
  try {
    pages[name] = await others[name]();
  } catch {
    setTimeout(() => { delete pages[name]; show(); }, workLater); // the next render retries the import
  }
  show();
}

/** @param {string} name */
function draw(name) {
  if (!pages[name]) {
    load(name);
  }
  return pages[name]();
}

const entrance = lazily(() => import('./student/account/sign-in.js'));

drawWith(() => {
  const title = say('seats.title');
  document.title = page.user && page.tab !== 'seats' ? `${say(`nav.${page.tab}`)} · ${title}` : title;
  root.toggleAttribute('aria-busy', page.isBusy);
  const hadFocus = root.contains(document.activeElement);
  render(page.user ? shell(draw(asksDigits() ? 'digits' : page.desk ? 'desk' : page.tab))
    : page.isSlow ? waits() : page.isKnown ? entrance()?.signIn([refusalAtTop(), scanNote()]) : nothing, root);
  if (hadFocus && !root.contains(document.activeElement)) {
    next()?.focus({ preventScroll: true });
  }
  settle();
  recordView();
  probe();
});

let wasLost = false;

/** When the seat stream is lost, sends a request to check the connection. If that fails too, buttons are disabled. */
function probe() {
  const isLost = Boolean(page.live?.isKnown && page.live.isOld());
  if (isLost && !wasLost) {
    refresh();
  }
  wasLost = isLost;
}

const waits = () => html`<main class="reads"><h1>${say('seats.title')}</h1><p role="status">${say('slow')}</p></main>`;

// Returns the button to focus after the focused button has disappeared.
const next = () => ['.undo .again', '.mine .next', '.offer .main', '.main', 'button']
  .map((each) => /** @type {HTMLElement | null} */ (root.querySelector(each))).find((each) => each);

const tabs = /** @type {const} */ (['seats', 'mine', 'scan', 'me'])
  .filter((tab) => tab !== 'scan' || ('BarcodeDetector' in window && navigator.mediaDevices));

/** @param {unknown} content */
const shell = (content) => html`
  <div class="page">
    ${refusalAtTop()}
    <p class="unseen" role="status">${page.said}</p>
    <p class="unseen heard" aria-live="assertive">${page.heard}</p>
    ${content}
    ${page.undo && !page.isBusy ? undo()?.undoBar() : nothing}
  </div>
  <nav aria-label=${say('nav.title')}>
    ${tabs.map((tab) => html`
      <a href=${tab === 'seats' ? '/' : `/#${tab}`} class=${`to-${tab}`} @click=${(/** @type {Event} */ event) => {
    event.preventDefault();
    go(tab);
  }} aria-current=${!page.desk && page.tab === tab ? 'page' : 'false'}>
        <span>${say(`nav.${tab}`)}${tab === 'mine' ? badge() : nothing}</span></a>`)}
  </nav>`;

const loans = lazily(() => import('./student/loans/loan-data.js'));

/** Counts what needs attention under "My seats". While the plan shows a later time, that includes due check-ins. */
function badge() {
  const number = newsCount() + ((page.isSettled && loans()?.loanCount()) || 0)
    + Number(page.tab === 'seats' && isPlanningAhead() && page.mine.some(isDue));
  return number ? html`<b class="badge" aria-hidden="true">${number}</b>
    <span class="unseen">${count('nav.news', number)}</span>` : nothing;
}

const undo = lazily(() => import('./student/reservations/undo.js'));

/** Starts the other pages' modules, and stores this version for offline use. */
async function prepare() {
  page.isSettled = true;
  const missing = Object.keys(others).filter((name) => !pages[name] && name !== 'loans'); // loans are rarely used
  await Promise.all([loadParts(), ...missing.map(load)]);
  await keepPages().catch(() => {}); // if the browser refuses, the pages only work online
  lookAfterPhone();
}

/** Updates the push subscription, which may belong to a previous user of this browser. */
const lookAfterPhone = () => import('./student/messages/phone.js').then((phone) => phone.lookAfterPhone(), () => {});

// Startup ------------------------------------------------------------------------------------------------------------

window.addEventListener('popstate', () => {
  if (!leaveSheet()) {
    takeScan();
    arrive();
  }
});
page.notice = comeBack();
takeScan();
arrive();
restoreTime();

// Render periodically, because the remaining time and the free seats depend on the clock.
setInterval(() => { if (!document.hidden) { show(); } }, minute / 6);

const refresh = () => {
  if (page.user && !document.hidden && !page.isBusy) {
    // Reload everything if the page shows saved data or has no branches. A failure is retried a minute later.
    (page.asOf || !page.branches.length ? enter() : refreshMine())
      .catch((error) => {
        if (error.status === 0) {
          showKept();
          page.live?.renew(); // the event stream may have failed silently too
        }
      })
      .finally(() => { lookAfterPhone(); show(); });
  }
};
setInterval(refresh, minute);

// A guest's answer causes no event, and the host may be watching for it during the first minutes.
const guestPollsMax = 50;
let guestPolls = 0;
const watchesGuests = () => page.tab === 'mine' && !page.asOf
  && page.mine.some(({ party }) => party?.guests.some(({ answer }) => answer === 'INVITED'));
setInterval(() => {
  guestPolls = watchesGuests() ? guestPolls + 1 : 0;
  if (guestPolls && guestPolls <= guestPollsMax) {
    refresh();
  }
}, minute / 10);

window.addEventListener('online', refresh);
window.addEventListener('offline', () => { page.live?.lose(); refresh(); });
document.addEventListener('visibilitychange', refresh);

document.addEventListener('keydown', (event) => {
  if (event.key === 'Escape') {
    closeSheet();
  }
});

/** Shows the data saved at the last visit, or a message that the server is slow. */
function wait() {
  if (!page.user && showKept() && page.tab !== 'here' && page.tab !== 'loans') {
    page.tab = 'mine';
    page.desk = undefined;
  }
  page.isSlow = true;
  show();
}

/** Requests the session, retrying until the server responds. A signed-in user stays signed in meanwhile. */
async function begin() {
  const { visit, tab, desk } = page;
  const slow = setTimeout(wait, patienceMillis);
  while (mayHaveSession()) {
    try {
      await enter();
      if (page.visit === visit && (desk || tab !== 'seats' || !page.mine.length) && page.tab === 'mine') {
        Object.assign(page, { tab, desk }); // return from the saved data to the requested page
      }
      break;
    } catch (error) {
      if (!(error instanceof Problem) || !error.isPassing) {
        page.notice ||= error instanceof Problem && error.isSignedOut ? '' : /** @type {Error} */ (error).message;
        break;
      }
      wait();
      await new Promise((resolve) => setTimeout(resolve, patienceMillis));
    }
  }
  clearTimeout(slow);
  Object.assign(page, { isKnown: true, isSlow: false });
  show();
  if (!page.user) {
    loadLibrary(show);
  }
  setTimeout(prepare, workLater);
}

begin();
