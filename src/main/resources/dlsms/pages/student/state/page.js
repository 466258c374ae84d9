/** The state of the student pages. */

import { Problem } from '../../shared/api/api.js';
import { floorName, rememberLanguage } from '../../shared/ui/library.js';
import { markSignedIn, markSignedOut } from '../../shared/api/session.js';
import { textContext, isRoom, seatLabel } from '../../shared/domain/availability.js';
import { isoDate, parseTime } from '../../shared/base/times.js';

/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */
/** @typedef {import('dlsms/api').components['schemas']['Reservation']} Reservation */
/** @typedef {import('dlsms/api').components['schemas']['WaitlistEntry']} WaitlistEntry */
/** @typedef {import('dlsms/api').components['schemas']['Notice']} Notice */
/** @typedef {import('../../shared/domain/booking-rules.js').BookingRules} BookingRules */
/**
 * @typedef {import('dlsms/api').components['schemas']['Area'] & {plan?: import('../../shared/ui/seat-plan.js').Plan}}
 *     Area
 */
/** @typedef {import('dlsms/api').components['schemas']['Overview']} Overview */
/** @typedef {{seat_id?: number, start_time: Date, end_time: Date}} Wanted */
/** @typedef {{people: number, guests: string[], room_answer?: string}} People the host counts as one of the people */
/** @typedef {'seats' | 'mine' | 'scan' | 'me' | 'here' | 'loans'} Tab */

const defaultMinutes = 120;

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
   * The requested start time, or undefined for now.
   * @type {Date | undefined}
   */
  start: undefined,
  /** The requested duration. 0 means until closing time or the seat's next reservation. */
  minutes: defaultMinutes,
  /** @type {Set<string>} */
  features: new Set(),
  /** The minimum room capacity, or 0 for any. */
  people: 0,
  /** The number of adjacent seats requested. */
  together: 1,
  /** The number of weeks in which to reserve. */
  weeks: 1,
  /** 1 if those weeks are consecutive, or 2 for every second week. */
  intervalWeeks: 1,
  /** Whether the time picker is open. */
  isPickingTime: false,
  /** @type {Reservation | undefined} the reservation for which another seat or time is being chosen */
  changing: undefined,
  /** Whether desks and group rooms are shown as a list instead of a plan. */
  isList: { desks: false, rooms: true },
  /** @type {number | undefined} */
  chosen: undefined,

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

  isBusy: false,
  /** Whether the first request has gone unanswered for a while. */
  isSlow: false,
  /** The error message to show. */
  notice: '',
  /**
   * Identifies the card whose button started the last action, so that a refusal can be shown on that card. This is the
   * name that the card passed to `refusalSlot`, or an empty string.
   */
  actionCard: '',
  /** The card whose further actions are shown, named like `actionCard`. */
  openCard: '',
  /** The confirmation of the user's last action, for screen readers. */
  statusMessage: '',
  /** An announcement of a change made by someone else, for screen readers. */
  announcement: '',
  /**
   * A message about the last action's result, such as joining the waitlist. The bar below the plan shows it for as long
   * as its `isTrue` function returns true.
   * @type {{text: string, isTrue: () => boolean} | undefined}
   */
  outcome: undefined,
  /**
   * A suggested alternative to the refused action.
   * @type {{text: string, act: () => void} | undefined}
   */
  suggestion: undefined,
  /**
   * The action that undoes the user's last action.
   * @type {{text: string, freed: Reservation[], act: () => void} | undefined}
   */
  undo: undefined,
};

/**
 * The names of seats outside the current branch, by id.
 * @type {Map<number, string>}
 */
export const otherSeatNames = new Map();

/** @param {number | undefined} id */
export function seatName(id = 0) {
  const seat = page.live?.seats.get(id);
  return seat ? seatLabel(seat) : (otherSeatNames.get(id) ?? String(id));
}

/**
 * The ids of the group rooms among {@link otherSeatNames}.
 * @type {Set<number>}
 */
export const roomIds = new Set();

/**
 * Returns the placeholder values for a text that names a seat, so that the text reads “Seat A9” for a desk and “Room
 * G4” for a group room.
 * @param {number | undefined} id
 */
export function seatTextValues(id = 0, seat = seatName(id)) {
  const liveSeat = page.live?.seats.get(id);
  return { seat, context: textContext(liveSeat ? isRoom(liveSeat) : roomIds.has(id)) };
}

/** @param {Reservation[]} group */
export const groupTextValues = (group) => seatTextValues(group[0].seat_id, seatNames(group));

/** Caches a seat's name. @param {Pick<Reservation, 'seat_id' | 'seat_label' | 'group_room'>} seat */
export function rememberSeatName({ seat_id: id, seat_label: label, group_room: isGroupRoom }) {
  otherSeatNames.set(id, seatLabel({ id, label }));
  roomIds[isGroupRoom ? 'add' : 'delete'](id);
}

/** @param {Reservation[]} reservations */
export const seatNames = (reservations) => [...new Set(reservations.map((each) => seatName(each.seat_id)))].join(', ');

/** @param {string} [id] the id of an area in the current branch */
export const areaName = (id = '') => areaOf(id)?.name ?? id;

export const areaOf = (id = page.area) => page.areas.find((each) => each.id === id);

/**
 * The areas of each branch in which the user has a reservation or a waitlist entry.
 * @type {Map<string, Area[]>}
 */
export const areasByBranch = new Map();

/**
 * Returns a location, such as “Silent Study Zone · Floor 2 · City Campus”.
 * @param {{branch?: string, area?: string}} place
 */
export function locationText({ branch = '', area = '' }) {
  const knownArea = areasByBranch.get(branch)?.find((each) => each.id === area);
  const library = page.branches.find((each) => each.id === branch)?.name ?? branch;
  return [knownArea?.name ?? area, floorName(knownArea?.floor), library].filter(Boolean).join(' · ');
}

/**
 * Like {@link seatTextValues}, but adds the seat's area, for messages in which the area is not obvious.
 * @param {number} [id] the seat's id
 */
export function seatAndArea(id = 0) {
  const area = areaName(page.live?.seats.get(id)?.area);
  return seatTextValues(id, area ? `${seatName(id)} (${area})` : seatName(id));
}

/**
 * Whether a reservation is waiting for guests to confirm or for staff approval.
 * @param {Reservation} reservation
 */
export const isPending = ({ party }) => Boolean(party?.confirm_deadline || party?.approval_deadline);

/**
 * Returns the date whose rules and draw apply to a start time. If the area stays open past midnight, this is the date
 * on which it opened.
 * @param {Date} start
 */
export function openingDay(start) {
  const openPeriod = page.open?.find((each) => parseTime(each.start_time) <= start && start < parseTime(each.end_time));
  return isoDate(openPeriod ? parseTime(openPeriod.start_time) : start);
}

/** Returns the user's entry in the daily draw for a date. @param {string} day */
export const drawEntryOn = (day) =>
  page.overview?.draw_entries?.find((each) => openingDay(parseTime(each.start_time)) === day);

/** Returns the value of the drop-down list that has changed. @param {Event} event */
export const selectValue = (event) => /** @type {HTMLSelectElement} */ (event.target).value;

const lastSeatKey = 'dlsms.last-seat';

/** Returns the id of the user's most recent seat. Users tend to return to the same seat. */
export const lastSeat = () => Number(localStorage.getItem(lastSeatKey));

/** @param {number | undefined} seat */
export const rememberSeat = (seat) => localStorage.setItem(lastSeatKey, String(seat ?? 0));

let renderPage = () => {};
let isRenderScheduled = false;

/** @param {() => void} renderer */
export function setRenderer(renderer) {
  renderPage = renderer;
}

/** Schedules a render for the next frame, so that many changes cause only one render. */
export function show() {
  if (!isRenderScheduled) {
    isRenderScheduled = true;
    requestAnimationFrame(() => {
      isRenderScheduled = false;
      renderPage();
    });
  }
}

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
    const action = page.isBusy ? lastAction.then(() => (page.user && !page.notice ? start() : undefined)) : start();
    lastAction = action.catch(() => {});
    await action.finally(() => pendingControls.delete(control));
  }
}

/** Runs `callback` when the current action is over. @param {() => unknown} callback */
export const afterAction = (callback) => lastAction.then(callback);

/** @param {() => Promise<void>} work @param {string} card */
async function run(work, card) {
  page.isBusy = true;
  page.actionCard = card;
  page.notice = '';
  page.statusMessage = '';
  page.announcement = '';
  page.outcome = undefined;
  page.suggestion = undefined;
  show();
  try {
    await work();
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    showProblem(error);
    if (error.isSignedOut) {
      clearSession();
    }
  } finally {
    page.isBusy = false;
    show();
  }
}

/** The message shown for a temporary failure. It is cleared when the outage ends, unless another has replaced it. */
let outageNotice = '';

/** @param {Problem} problem */
export function showProblem(problem) {
  page.notice = problem.message;
  outageNotice = problem.isOutage ? problem.message : '';
  problem.afterOutage(endOutage);
}

export function endOutage() {
  if (page.notice && page.notice === outageNotice) {
    page.notice = '';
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
    chosen: undefined,
    cachedAt: undefined,
    changing: undefined,
    undo: undefined,
    suggestion: undefined,
    announcement: '',
    overview: undefined,
    invitations: [],
    start: undefined,
    minutes: defaultMinutes,
    together: 1,
    weeks: 1,
    features: new Set(),
    people: 0,
    isPickingTime: false,
  });
  markSignedOut();
  clearOfflineData();
  rememberSeat(undefined);
}

function leaveCurrentPage() {
  page.visit += 1;
  page.isPickingTime = false;
  page.suggestion = undefined;
  page.actionCard = '';
  page.openCard = '';
  document.querySelector('.page')?.scrollTo(0, 0); // with large text, the whole page scrolls
  if (page.changing) {
    Object.assign(page, { changing: undefined, start: undefined, minutes: defaultMinutes });
  }
}

/** @param {Tab} tab */
export function goToTab(tab) {
  leaveCurrentPage();
  page.tab = tab;
  page.desk = undefined;
  page.notice = '';
  page.statusMessage = '';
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
