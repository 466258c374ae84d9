/** The student's pages: find a seat, reserve it, check in, give it back. */

import { Problem } from './api.js';
import { html, nothing, render } from './lib/lit-html.js';
import { loadLibrary } from './library.js';
import { comeBack, mayHaveSession } from './session.js';
import { enter, refreshMine } from './student/data.js';
import { keepPages, showKept } from './student/kept.js';
import { arrive, drawWith, go, lazily, loadParts, page, show } from './student/page.js';
import { asksDigits, scanNote, takeScan } from './student/presence/proof.js';
import { seatsTab, settle } from './student/seats/seats.js';
import { say } from './words.js';

const minute = 60_000;

/** After this time without an answer, the page shows what it kept last, or says that the library is slow. */
const patienceMillis = 1_500;

/** The other pages are loaded after this time, so that they don't delay the seats. */
const workLater = 2_000;

const root = /** @type {HTMLElement} */ (document.getElementById('app'));

/** These pages are loaded at once: most people open the seats first. @type {Record<string, () => unknown>} */
const pages = { seats: seatsTab };

/**
 * These pages are loaded when they are opened, or once the first page is complete.
 *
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
    setTimeout(() => { delete pages[name]; show(); }, workLater); // the drawing then loads it again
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
  render(page.user ? shell() : page.isKnown ? entrance()?.signIn([notice(), scanNote()])
    : page.isSlow ? waits() : nothing, root);
  if (hadFocus && !root.contains(document.activeElement)) {
    next()?.focus({ preventScroll: true });
  }
  settle();
  probe();
});

let wasLost = false;

/** A request shows whether only the stream of seats is lost. If it fails too, the buttons wait. */
function probe() {
  const isLost = Boolean(page.live?.isKnown && page.live.isOld());
  if (isLost && !wasLost) {
    refresh();
  }
  wasLost = isLost;
}

const waits = () => html`<main class="reads"><h1>${say('seats.title')}</h1><p role="status">${say('slow')}</p></main>`;

// If the button that had the focus is gone, people who use the keyboard continue with the next useful one.
const next = () => ['.undo .again', '.mine .next', '.offer .main', '.main', 'button']
  .map((each) => /** @type {HTMLElement | null} */ (root.querySelector(each))).find((each) => each);

const tabs = /** @type {const} */ (['seats', 'mine', 'scan', 'me']);

const shell = () => html`
  <div class="page">
    ${notice()}
    <p class="unseen" role="status">${page.said}</p>
    <p class="unseen heard" aria-live="assertive">${page.heard}</p>
    ${draw(asksDigits() ? 'digits' : page.desk ? 'desk' : page.tab)}
    ${page.undo && !page.isBusy ? undo()?.undoBar() : nothing}
  </div>
  <nav aria-label=${say('nav.title')}>
    ${tabs.map((tab) => html`
      <a href=${tab === 'seats' ? '/' : `/#${tab}`} class=${`to-${tab}`} @click=${(/** @type {Event} */ event) => {
    event.preventDefault();
    go(tab);
  }} aria-current=${!page.desk && page.tab === tab ? 'page' : 'false'}>${say(`nav.${tab}`)}</a>`)}
  </nav>`;

const undo = lazily(() => import('./student/reservations/undo.js'));

const notice = () => (page.notice ? html`
  <div class="alert notice" role="alert"><p>${page.notice}</p>
    ${page.wayOut ? html`<button @click=${page.wayOut.act}>${page.wayOut.text}</button>` : nothing}</div>` : nothing);

/** Loads the other pages in advance, and keeps them for use without a network. */
async function prepare() {
  if (page.user) {
    loadLibrary(show); // whoever signs in has seen it already
  }
  page.isSettled = true;
  const missing = Object.keys(others).filter((name) => !pages[name] && name !== 'loans'); // most libraries have none
  await Promise.all([loadParts(), ...missing.map(load)]);
  await keepPages().catch(() => {}); // a browser may refuse this: the pages then need a network
  lookAfterPhone();
}

/** Somebody else may have had notifications in this browser. */
const lookAfterPhone = () => import('./student/messages/phone.js').then((phone) => phone.lookAfterPhone(), () => {});

// Begin --------------------------------------------------------------------------------------------------------------

window.addEventListener('popstate', () => { takeScan(); arrive(); });
page.notice = comeBack();
takeScan();
arrive();

// The remaining time and the free seats are written on the page, so the page is drawn again regularly.
setInterval(() => { if (!document.hidden) { show(); } }, minute / 6);

const refresh = () => {
  if (page.user && !document.hidden && !page.isBusy) {
    // Everything is requested again if the page shows kept data or has no branches. What fails is repeated a minute
    // later.
    (page.asOf || !page.branches.length ? enter() : refreshMine())
      .catch((error) => {
        if (error.status === 0) {
          showKept();
          page.live?.renew(); // the event stream may be dead, too, without an error
        }
      })
      .finally(() => { lookAfterPhone(); show(); });
  }
};
setInterval(refresh, minute);
window.addEventListener('online', refresh);
window.addEventListener('offline', () => { page.live?.lose(); refresh(); });
document.addEventListener('visibilitychange', refresh);

document.addEventListener('keydown', (event) => {
  if (event.key === 'Escape' && page.chosen) {
    page.chosen = undefined;
    show();
  }
});

/** Shows the data of the last visit, or says that nothing is known yet. */
function wait() {
  if (!page.user && showKept() && page.tab !== 'here' && page.tab !== 'loans') {
    page.tab = 'mine';
    page.desk = undefined;
  }
  page.isSlow = true;
  show();
}

/** Asks for the session until the library answers. Until then, a user who was signed in stays signed in. */
async function begin() {
  const slow = setTimeout(wait, patienceMillis);
  while (mayHaveSession()) {
    try {
      await enter();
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
  page.isKnown = true;
  show();
  if (!page.user) {
    loadLibrary(show);
  }
  setTimeout(prepare, workLater);
}

begin();
