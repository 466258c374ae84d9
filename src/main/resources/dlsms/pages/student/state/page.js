/** The state of the student pages. */

import { Problem } from '../../shared/api/api.js';
import { rememberLanguage } from '../../shared/ui/library.js';
import { markSignedIn, markSignedOut } from '../../shared/api/session.js';
import * as feedback from './feedback.js';
import { rememberSeat } from './last-seat.js';
import { show } from './render.js';
import * as selection from './selection.js';

/** @typedef {import('./types.js').Reservation} Reservation */
/** @typedef {import('./types.js').WaitlistEntry} WaitlistEntry */
/** @typedef {import('./types.js').Notice} Notice */
/** @typedef {import('./types.js').Area} Area */
/** @typedef {import('./types.js').Overview} Overview */
/** @typedef {import('./types.js').Tab} Tab */
/** @typedef {import('../../shared/domain/booking-rules.js').BookingRules} BookingRules */

export const page = {
  isKnown: false,
  /** Whether the initial view has finished loading. Non-essential requests wait until then. */
  isSettled: false,
  /** @type {import('dlsms/api').components['schemas']['User'] | undefined} */
  user: undefined,
  /** @type {Tab} */
  tab: 'seats',
  /** @type {number | undefined} the seat whose code was scanned */
  desk: undefined,
  /** A counter that is incremented on every navigation. */
  visit: 0,

  /** @type {import('dlsms/api').components['schemas']['Branch'][]} */
  branches: [],
  /**
   * The areas of the current branch.
   * @type {Area[]}
   */
  areas: [],
  branch: '',
  area: '',
  /** @type {import('../../shared/api/live.js').LiveSeats | undefined} */
  live: undefined,
  /**
   * The area's opening periods, or undefined if not loaded yet.
   * @type {import('../../shared/domain/availability.js').Period[] | undefined}
   */
  open: undefined,
  /**
   * The booking rules of the current area.
   * @type {BookingRules}
   */
  rules: {},
  /**
   * The area's future rules, keyed by the date on which they take effect.
   * @type {Record<string, BookingRules>}
   */
  laterRules: {},

  /**
   * The user's current and future reservations.
   * @type {Reservation[]}
   */
  mine: [],
  /** @type {Reservation[]} the reservations to which the user is invited */
  invitations: [],
  /** @type {WaitlistEntry[]} */
  waiting: [],
  /** @type {Notice[]} */
  userNotices: [],
  /** @type {Overview | undefined} the latest response with the user's data */
  overview: undefined,
  /** Counts the reloads not caused by a user action. Data outside the overview is reloaded when this changes. */
  refreshes: 0,
  /**
   * The time at which the cached data was fetched. Set only while the page is offline.
   * @type {Date | undefined}
   */
  cachedAt: undefined,

  /** Whether the first request has gone unanswered for a while. */
  isSlow: false,
};

/** @type {Element | null} the control that was pressed last */
let lastPressedControl = null;
document.addEventListener(
  'click',
  ({ target }) => {
    lastPressedControl = target instanceof Element ? target.closest('button, a, input, select') : null;
  },
  true,
);

/** @type {Set<Element | null>} the controls whose actions are running or queued */
const pendingControls = new Set();
let lastAction = Promise.resolve();

/**
 * Runs an action and shows any refusal. Only one action runs at a time: a second tap on the same control is ignored,
 * and a tap on another control is queued.
 * @param {() => Promise<void>} work
 */
export async function attempt(work) {
  const control = lastPressedControl;
  const card = control?.closest('.card')?.querySelector('.refusal')?.getAttribute('data-name') ?? '';
  const start = () => run(work, card);
  if (!pendingControls.has(control)) {
    pendingControls.add(control);
    // After a refusal the queued actions are dropped, so that its message stays visible.
    const action = feedback.isBusy
      ? lastAction.then(() => (page.user && !feedback.notice ? start() : undefined))
      : start();
    lastAction = action.catch(() => {});
    await action.finally(() => pendingControls.delete(control));
  }
}

/** Runs `callback` when the current action is over. @param {() => unknown} callback */
export const afterAction = (callback) => lastAction.then(callback);

/** @param {() => Promise<void>} work @param {string} card */
async function run(work, card) {
  feedback.beginAction(card);
  show();
  try {
    await work();
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    feedback.showProblem(error);
    if (error.isSignedOut) {
      clearSession();
    }
  } finally {
    feedback.endAction();
    show();
  }
}

/** @param {import('dlsms/api').components['schemas']['User']} user */
export function startSession(user) {
  page.user = user;
  markSignedIn();
  rememberLanguage(user);
}

/** The storage key of the data that is saved for offline use. */
export const offlineDataKey = 'dlsms.kept';

export const clearOfflineData = () => localStorage.removeItem(offlineDataKey);

export function clearSession() {
  page.live?.close();
  Object.assign(page, {
    user: undefined,
    live: undefined,
    mine: [],
    waiting: [],
    userNotices: [],
    cachedAt: undefined,
    overview: undefined,
    invitations: [],
  });
  selection.clear();
  feedback.clear();
  markSignedOut();
  clearOfflineData();
  rememberSeat(undefined);
}

function leaveCurrentPage() {
  page.visit += 1;
  selection.leaveView();
  feedback.leaveView();
  document.querySelector('.page')?.scrollTo(0, 0); // with large text, the whole page scrolls
}

/** @param {Tab} tab */
export function goToTab(tab) {
  leaveCurrentPage();
  page.tab = tab;
  page.desk = undefined;
  feedback.clearNotice();
  feedback.clearConfirmation();
  const targetUrl = tab === 'seats' ? '/' : `/#${tab}`;
  if (location.pathname + location.hash !== targetUrl) {
    history[history.state?.isSheet ? 'replaceState' : 'pushState'](null, '', targetUrl);
  }
  show();
}

/** Returns the stay id from the URL fragment, as used by links in calendar events, or 0. */
export const linkedStayId = () => Number(location.hash.match(/^#mine\/(\d+)$/)?.[1] ?? 0);

/** Opens the page for the current URL. */
export function openFromUrl() {
  leaveCurrentPage();
  const desk = location.pathname.match(/^\/s\/(\d+)$/);
  const tab = linkedStayId() ? 'mine' : location.hash.slice(1);
  page.desk = desk ? Number(desk[1]) : undefined;
  page.tab = tab === 'mine' || tab === 'scan' || tab === 'me' || tab === 'here' || tab === 'loans' ? tab : 'seats';
  show();
}
