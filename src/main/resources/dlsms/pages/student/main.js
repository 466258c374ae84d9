/** Entry point of the student pages: finding a seat, reserving it, checking in and checking out. */

import { html, nothing, render } from '../lib/lit-html.js';
import { Problem } from '../shared/api/api.js';
import { handleSignInRedirect, watchSession } from '../shared/api/session.js';
import { sayCount, say } from '../shared/base/words.js';
import { hasOffer } from '../shared/domain/availability.js';
import { lacksEmail } from '../shared/domain/message-topics.js';
import { loadLibrary } from '../shared/ui/library.js';
import '../shared/ui/prompts.js';
import { noticeBanners } from '../shared/ui/public-notices.js';
import { leaveSheet, recordView, restoreTime } from './history.js';
import { accountTab } from './account/me.js';
import { signInPage } from './account/sign-in.js';
import { settingsRead } from './messages/messages.js';
import { syncPushSubscription } from './messages/phone.js';
import { scannedSeatPage } from './presence/desk.js';
import { digitsPage, arrivalPage } from './presence/here.js';
import { mySeatsTab } from './reservations/mine.js';
import { isCheckInDue } from './reservations/stay.js';
import { undoBar } from './reservations/undo.js';
import { closeSheet } from './seats/dock.js';
import { seatsTab, updatePlan } from './seats/seats.js';
import * as feedback from './state/feedback.js';
import { linkedPlace } from './state/linked-view.js';
import { loadFirstView, loadFirstViewWithRetries, refreshMine } from './state/load.js';
import { loanAttentionCount } from './state/loan-data.js';
import * as mine from './state/mine.js';
import { goToTab, openFromUrl } from './state/navigation.js';
import { cachePages, showOfflineData } from './state/offline.js';
import { onDemand, setViewLoader } from './state/on-demand.js';
import * as place from './state/place.js';
import { isDigitsFormShown, scanNote, handleScanUrl } from './state/proof.js';
import { placeRefusal, refusalSlot } from './state/refusal.js';
import { show, setRenderer } from './state/render.js';
import { isPlanningAhead } from './state/requested-period.js';
import * as route from './state/route.js';
import * as session from './state/session.js';
import { newsCount } from './state/unread-notices.js';

watchSession(() => !feedback.isBusy); // see `refresh`
setViewLoader(() => import('./extras.js'));

const minute = 60_000;

/** After this time without a response, the page shows its saved data or reports that the server is slow. */
const slowResponseMillis = 1_500;

/** The delay before non-essential requests, so that they don't slow down the first view. */
const backgroundDelayMillis = 2_000;

const root = /** @type {HTMLElement} */ (document.getElementById('app'));

/** @param {'scan' | 'loans'} tab */
const pageOnDemand = (tab) => () =>
  onDemand(
    (views) => views[`${tab}Page`](),
    (status) => html`<main class="reads"><h1>${say(`nav.${tab}`)}</h1>${status}</main>`,
  );

const pages = {
  seats: seatsTab,
  mine: mySeatsTab,
  scan: pageOnDemand('scan'),
  me: accountTab,
  here: arrivalPage,
  loans: pageOnDemand('loans'),
};

const currentPage = () => (isDigitsFormShown() ? digitsPage() : route.desk ? scannedSeatPage() : pages[route.tab]());

setRenderer(() => {
  const title = say('seats.title');
  document.title = session.user && route.tab !== 'seats' ? `${say(`nav.${route.tab}`)} · ${title}` : title;
  root.toggleAttribute('aria-busy', feedback.isBusy);
  const hadFocus = root.contains(document.activeElement);
  render(
    session.user
      ? shell(currentPage())
      : session.isSlow
        ? loadingPage()
        : session.isKnown
          ? signInPage([refusalSlot('top'), scanNote()])
          : nothing,
    root,
  );
  placeRefusal();
  if (hadFocus && !root.contains(document.activeElement)) {
    nextFocusTarget()?.focus({ preventScroll: true });
  }
  updatePlan();
  recordView();
  probeConnection();
});

let wasStreamLost = false;

/** When the seat stream is lost, sends a request to check the connection. If that fails too, buttons are disabled. */
function probeConnection() {
  const isLost = Boolean(place.live?.isKnown && place.live.mayBeStale());
  if (isLost && !wasStreamLost) {
    refresh();
  }
  wasStreamLost = isLost;
}

const loadingPage = () =>
  html`<main class="reads"><h1>${say('seats.title')}</h1><p role="status">${say('slow')}</p></main>`;

// Returns the button to focus after the focused button has disappeared.
const nextFocusTarget = () =>
  ['.undo .again', '.mine .next', '.offer .main', '.main', 'button']
    .map((each) => /** @type {HTMLElement | null} */ (root.querySelector(each)))
    .find((each) => each);

const tabs = /** @type {const} */ (['seats', 'mine', 'scan', 'me']).filter(
  (tab) => tab !== 'scan' || ('BarcodeDetector' in window && navigator.mediaDevices),
);

/** Asks a user who has started to wait for an email address. The account page has the same form. */
function emailPrompt() {
  const hasAddress = session.user?.email && !session.user.email_bounce_time; // saves a request in the morning rush
  const settings = feedback.isAskedForEmail && !hasAddress && route.tab !== 'me' ? settingsRead().value : undefined;
  return settings && lacksEmail(settings) ? onDemand((views) => views.emailPrompt(settings)) : nothing;
}

/** @param {unknown} content */
const shell = (content) => html`
  <div class="page">
    ${refusalSlot('top')}
    <p class="unseen" role="status">${feedback.statusMessage}</p>
    <p class="unseen heard" aria-live="assertive">${feedback.announcement}</p>
    ${noticeBanners(mine.overview?.public_notices, ['', place.branch])}
    ${content}
    ${emailPrompt()}
    ${feedback.undo && !feedback.isBusy ? undoBar() : nothing}
  </div>
  <nav aria-label=${say('nav.title')}>
    ${tabs.map(
      (tab) => html`
      <a href=${tab === 'seats' ? '/' : `/#${tab}`} class=${`to-${tab}`} @click=${(/** @type {Event} */ event) => {
        event.preventDefault();
        goToTab(tab);
        if (tab === 'mine') {
          refresh(); // the server sends no event for what the user did on another device
        }
      }} aria-current=${!route.desk && route.tab === tab ? 'page' : 'false'}>
        <span>${say(`nav.${tab}`)}${tab === 'mine' ? badge() : nothing}</span></a>`,
    )}
  </nav>`;

/**
 * Renders the badge of the "My seats" tab, which counts the items that need attention. A reservation that is due for
 * check-in is counted only while the user is viewing the seat plan for a future time.
 */
function badge() {
  const attentionCount =
    newsCount()
    + (session.isSettled ? loanAttentionCount() : 0)
    + Number(route.tab === 'seats' && isPlanningAhead() && mine.reservations.some(isCheckInDue));
  return attentionCount
    ? html`<b class="badge" aria-hidden="true">${attentionCount}</b>
    <span class="unseen">${sayCount('nav.news', attentionCount)}</span>`
    : nothing;
}

/** Starts the non-essential requests, and stores this version for offline use. */
async function startBackgroundWork() {
  session.markSettled();
  show();
  await cachePages().catch(() => {}); // if the browser refuses, the pages only work online
  syncPushSubscription();
}

// Startup ------------------------------------------------------------------------------------------------------------

window.addEventListener('popstate', () => {
  if (linkedPlace()) {
    location.reload(); // a notification has led an open page to another place, and its data is out of date
  } else if (!leaveSheet()) {
    handleScanUrl();
    openFromUrl();
  }
});
feedback.showNotice(handleSignInRedirect());
handleScanUrl();
openFromUrl();
restoreTime();

// Render periodically, because the remaining time and the free seats depend on the clock.
setInterval(() => {
  if (!document.hidden) {
    show();
  }
}, minute / 6);

const refresh = () => {
  if (session.user && !document.hidden && !feedback.isBusy) {
    // Reload everything if the page shows saved data or has no branches. A failure is retried a minute later.
    (mine.cachedAt || !place.branches.length ? loadFirstView() : refreshMine())
      .catch((error) => {
        if (error.status === 0) {
          showOfflineData();
          place.live?.reconnect(); // the event stream may have failed silently too
        }
      })
      .finally(() => {
        syncPushSubscription();
        show();
      });
  }
};
setInterval(refresh, minute);

// The maximum number of polls (five minutes' worth) while the page shows something that may be answered elsewhere
// without an event from the server: an invitation to a guest, or an offer in another branch.
const pollsMax = 50;
let pollCount = 0;
const isAwaitingAnswer = () =>
  (route.tab === 'mine'
    && mine.reservations.some(({ party }) => party?.guests.some(({ answer }) => answer === 'INVITED')))
  || mine.waiting.some((each) => hasOffer(each) && !place.live?.seats.has(each.available_seat_id));
setInterval(() => {
  pollCount = !mine.cachedAt && isAwaitingAnswer() ? pollCount + 1 : 0;
  if (pollCount && pollCount <= pollsMax) {
    refresh();
  }
}, minute / 10);

window.addEventListener('online', refresh);
window.addEventListener('offline', () => {
  place.live?.markLost();
  refresh();
});
document.addEventListener('visibilitychange', refresh);

document.addEventListener('keydown', (event) => {
  if (event.key === 'Escape') {
    closeSheet();
  }
});

/** Shows the data saved at the last visit, or a message that the server is slow. */
function showSavedDataOrSlowNotice() {
  if (!session.user && showOfflineData() && route.tab !== 'here' && route.tab !== 'loans') {
    route.setView('mine');
  }
  session.setSlow(true);
  show();
}

/** Requests the session, retrying until the server responds. A signed-in user stays signed in meanwhile. */
async function loadSession() {
  const [visit, tab, desk] = [route.visit, route.tab, route.desk];
  const slowResponseTimer = setTimeout(showSavedDataOrSlowNotice, slowResponseMillis);
  try {
    await loadFirstViewWithRetries(showSavedDataOrSlowNotice);
    if (route.visit === visit && (desk || tab !== 'seats' || !mine.reservations.length) && route.tab === 'mine') {
      route.setView(tab, desk); // return from the saved data to the requested page
    }
  } catch (error) {
    if (!feedback.notice && !(error instanceof Problem && error.isSignedOut)) {
      feedback.showNotice(/** @type {Error} */ (error).message);
    }
  }
  clearTimeout(slowResponseTimer);
  session.markKnown();
  show();
  if (!session.user) {
    loadLibrary(show);
  }
  setTimeout(startBackgroundWork, backgroundDelayMillis);
}

loadSession();
