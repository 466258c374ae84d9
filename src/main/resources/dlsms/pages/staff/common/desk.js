/** The state shared by all staff pages, and the functions that load data and run actions. */

import { ask, Problem } from '../../shared/api/api.js';
import { loadOwnFeatures } from '../../shared/domain/features.js';
import { LiveSeats } from '../../shared/api/live.js';
import { askLong } from '../../shared/api/long-read.js';
import { markSignedIn } from '../../shared/api/session.js';
import { useZone, currentZone, useWeekStart } from '../../shared/base/times.js';
import { byName, sayCount, say } from '../../shared/base/words.js';
import { textContext, isRoom, seatLabel } from '../../shared/domain/availability.js';
import { closeDialog } from '../../shared/ui/dialog.js';
import { rememberLanguage } from '../../shared/ui/library.js';
import { reportRows, withProgress } from '../../shared/ui/progress.js';
import * as feedback from './feedback.js';

/** @typedef {import('dlsms/api').components['schemas']} Schemas */
/** @typedef {Schemas['Seat']} Seat */
/** @typedef {Partial<Schemas['User']>} User */
/** @typedef {Schemas['Reservation']} Reservation */
/** @typedef {import('../../lib/lit-html.js').TemplateResult | symbol} Drawn */

/**
 * @typedef {object} Page one entry of the menu
 * @property {() => void} [enter] called when the page is opened, and when another branch is chosen
 * @property {() => void} [seatsChanged]
 * @property {() => Drawn} view
 * @property {() => Drawn} [saveButtons] of a page that is a form. They appear beside its title, which it doesn't render
 * @property {() => void} [drawn] called after each render
 */

const lastBranchKey = 'dlsms.branch';

/** A dialog's button shows a spinner only if its action takes longer than this. */
const busyDelayMillis = 200;

const confirmationMillis = 8_000;

/** The delay before announcing a message after a dialog closes. Screen readers would miss an earlier announcement. */
const announceDelayMillis = 150;

const state = {
  isKnown: false,
  /** Whether the server is slow to respond. */
  isSlow: false,
  /** @type {User | undefined} */
  user: undefined,
  /** @type {Schemas['Branch'][]} */
  branches: [],
  branch: '',
  /** Whether the branch uses UTC because nobody has chosen a time zone. */
  lacksZone: false,
  /** @type {Schemas['Area'][]} */
  areas: [],
  /** @type {LiveSeats | undefined} */
  live: undefined,
  /** The number of people on the waitlist. */
  waiting: 0,
  isBusy: false,
  /** Whether a dialog has just been closed. */
  isDialogJustClosed: false,
  /** @type {(() => Drawn) | undefined} */
  dialog: undefined,
  /** @type {Page | undefined} */
  page: undefined,
};

/**
 * A read-only view, so that only this module changes the state.
 * @type {Readonly<typeof state>}
 */
export const desk = state;

export function markKnown() {
  state.isKnown = true;
}

export function markSlow() {
  state.isSlow = true;
}

/** Leaves the current page, with its dialog and its messages. @param {Page} page */
export function switchPage(page) {
  state.page = page;
  state.dialog = undefined;
  feedback.clear();
}

/** @param {number} count */
export function setWaitingCount(count) {
  state.waiting = count;
}

let renderPage = () => {};

/** @param {() => void} renderer */
export function setRenderer(renderer) {
  renderPage = renderer;
}

export const show = () => renderPage();

/**
 * Loads all pages of a list.
 * @param {string} path must contain a question mark
 * @param {string} name the name of the list in the response
 * @param {{isDownload?: boolean}} [options] a download waits longer for each page, and shows how many rows it has
 * @returns {Promise<any[]>}
 */
export async function loadAllPages(path, name, { isDownload = false } = {}) {
  const items = [];
  let token = '';
  do {
    const answer = await (isDownload ? askLong : ask)(path + (token && `&page_token=${encodeURIComponent(token)}`));
    items.push(...answer[name]);
    token = answer.next_page_token;
    if (isDownload) {
      reportRows(items.length);
    }
  } while (token);
  return items;
}

/** @param {string} branch */
export const branchPath = (branch) => `/v1/branches/${encodeURIComponent(branch)}`;

/** The error message of the last failed request in `refreshInBackground`. */
let lastRefreshError = '';

const retryMillis = 3_000;

/** @type {ReturnType<typeof setTimeout> | undefined} */
let retryTimer;

/**
 * The pending requests that load page data.
 * @type {Set<Promise<void>>}
 */
const pendingReads = new Set();

/** Waits for the pending page requests, so that signing out does not make them fail. */
export const awaitPendingReads = () => Promise.allSettled(pendingReads);

/**
 * Refreshes page data in the background, without blocking actions. After a transient failure, retries for as long as
 * the page is open.
 * @param {() => Promise<void>} work
 */
export async function refreshInBackground(work) {
  const { page } = desk;
  const request = work();
  pendingReads.add(request);
  try {
    await request;
    if (feedback.problem === lastRefreshError) {
      feedback.clearProblem(); // the server is responding again
    }
  } catch (error) {
    showRefusal(error);
    lastRefreshError = feedback.problem;
    if (error instanceof Problem && error.isOutage) {
      clearTimeout(retryTimer);
      retryTimer = setTimeout(() => page === desk.page && refreshInBackground(work), retryMillis);
    }
  } finally {
    pendingReads.delete(request);
  }
  show();
}

/**
 * Loads optional data, such as a hint. Failures are not shown, because the caller polls again soon.
 * @param {() => Promise<void>} work
 */
export async function loadOptional(work) {
  const request = work();
  pendingReads.add(request);
  try {
    await request;
    show();
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
  } finally {
    pendingReads.delete(request);
  }
}

/** The current action, and the button that was pressed for it. */
let currentAction = { done: Promise.resolve(), pressed: /** @type {unknown} */ (null) };

/**
 * Runs an action and shows any refusal. Only one action runs at a time: a second press of the same button is ignored,
 * and a press of another button is queued.
 * @param {() => Promise<void>} work
 * @param {string} [confirmation] the confirmation message
 * @param {unknown} [pressed] what caused the action, if it isn't the focused button
 */
export async function attempt(work, confirmation = '', pressed = document.activeElement) {
  if (desk.isBusy && pressed === currentAction.pressed) {
    return;
  }
  while (desk.isBusy) {
    await currentAction.done;
  }
  state.isBusy = true;
  let finish = () => {};
  currentAction = {
    done: new Promise((resolve) => {
      finish = () => resolve(undefined);
    }),
    pressed,
  };
  feedback.clearProblem();
  if (feedback.statusMessage) {
    // Clear the previous action's confirmation, so that it isn't mistaken for the result of this action.
    feedback.clearConfirmation();
    show();
  }
  const busyTimer = setTimeout(() => document.body.classList.add('slow'), busyDelayMillis);
  try {
    await withProgress(work);
    feedback.confirmByDefault(confirmation);
  } catch (error) {
    showRefusal(error);
  } finally {
    clearTimeout(busyTimer);
    document.body.classList.remove('slow');
    state.isBusy = false;
    finish();
    show();
    clearConfirmationLater(feedback.statusMessage);
  }
}

/**
 * Clears a confirmation message after a delay.
 * @param {string} confirmation
 */
function clearConfirmationLater(confirmation) {
  if (confirmation) {
    setTimeout(() => {
      if (feedback.statusMessage === confirmation) {
        feedback.clearConfirmation();
        show();
      }
    }, confirmationMillis);
  }
}

/** @param {unknown} error */
export function showRefusal(error) {
  if (!(error instanceof Problem)) {
    throw error;
  }
  feedback.showProblem(error.message);
}

// Dialogs ------------------------------------------------------------------------------------------------------------

/** @param {() => Drawn} view is called on every render */
export function showDialog(view) {
  feedback.clear();
  state.dialog = view;
  show();
  // Focus the first field instead of the close button.
  const firstControl =
    document.querySelector('dialog [autofocus]') ?? document.querySelector('dialog :is(input, select, footer button)');
  /** @type {HTMLElement | null} */ (firstControl)?.focus();
}

export function dismissDialog() {
  // Close the dialog before removing it, so that the browser restores the previous focus.
  closeDialog(document.querySelector('dialog'));
  state.dialog = undefined;
  feedback.clearProblem();
  state.isDialogJustClosed = true;
  setTimeout(() => {
    state.isDialogJustClosed = false;
    show();
  }, announceDelayMillis);
  show();
  if (document.activeElement === document.body) {
    // If the previously focused element is gone, move the focus to the start of the page's content.
    document.getElementById('content')?.focus({ preventScroll: true });
  }
}

// User and branch ----------------------------------------------------------------------------------------------------

/** @typedef {'desk' | 'reports' | 'manage' | 'administer' | 'operate' | 'full'} Permission */

/**
 * Returns whether the signed-in user has a permission.
 * @param {Permission} permission
 */
export const may = (permission) => Boolean(desk.user?.permissions?.includes(permission));

/** Whether the signed-in user works in the library. Operators manage only the cluster. */
export const isStaff = () => may('desk') || may('reports');

export const worksEverywhere = () => may('full') || Boolean(desk.user?.staff_of_all_branches);

/** @param {User | undefined} user */
export async function startSession(user) {
  state.user = user;
  markSignedIn();
  rememberLanguage(user);
  if (isStaff()) {
    await refreshBranches();
    const lastBranch = desk.branches.find((each) => each.id === localStorage.getItem(lastBranchKey));
    await selectBranch(lastBranch?.id ?? desk.branches[0]?.id ?? '');
  } else {
    state.page = undefined; // the page was opened before sign-in and has no data
  }
}

export function forgetUser() {
  state.user = undefined;
}

/**
 * All branches, including those in which the user has no rights.
 * @type {Schemas['Branch'][]}
 */
let allBranches = [];

/** Loads the branches in which the user has rights, and the features that their seats can have. */
export async function refreshBranches() {
  const [{ branches }] = await Promise.all([ask('/v1/branches'), loadOwnFeatures(ask)]);
  allBranches = branches;
  otherAreas.clear();
  const ownBranches = worksEverywhere() ? undefined : desk.user?.staff_branches;
  state.branches = branches.filter(
    (/** @type {Schemas['Branch']} */ each) => !ownBranches || ownBranches.includes(each.id ?? ''),
  );
}

export async function refreshAreas() {
  const { branch } = desk;
  const areas = branch ? (await ask(`${branchPath(branch)}/areas`)).areas : [];
  if (branch === desk.branch) {
    state.areas = areas;
  }
}

/** @returns {Promise<Schemas['OpeningHours'][]>} */
export const fetchAllHours = async () => (await ask('/v1/openingHours')).opening_hours;

/**
 * Returns the time zone that is set for a branch or for all branches, if any.
 * @param {Schemas['OpeningHours'][]} hours
 */
export const zoneOf = (hours, branch = '') =>
  [branch, ''].map((id) => hours.find((each) => (each.branch ?? '') === id && !each.area)?.time_zone).find(Boolean);

/** Notes whether the branch has a time zone. @param {Schemas['OpeningHours'][]} hours */
export function noteZone(hours) {
  state.lacksZone = !zoneOf(hours, desk.branch);
}

/** Loads the branch's time zone and the first day of its week. @param {string} branch */
async function loadCalendar(branch) {
  const [days, rules] = await Promise.all([
    ask(`${branchPath(branch)}/openDays?day_count=1`),
    ask(`${branchPath(branch)}/bookingRules`),
  ]);
  if (branch === desk.branch) {
    useZone(days.time_zone);
    useWeekStart(rules.week_start);
  }
}

/** @param {string} branch the branch id, or empty if no branch exists yet */
export async function selectBranch(branch) {
  desk.live?.close();
  state.live = undefined;
  state.branch = branch;
  state.waiting = 0;
  state.lacksZone = false;
  if (branch) {
    localStorage.setItem(lastBranchKey, branch);
    try {
      await loadCalendar(branch);
      state.lacksZone = currentZone() === 'UTC' && may('manage') && !zoneOf(await fetchAllHours(), branch);
      await refreshAreas();
    } catch (error) {
      setTimeout(
        () => desk.user && desk.branch === branch && !desk.live && loadOptional(() => selectBranch(branch)),
        retryMillis,
      );
      throw error;
    }
    const onSeatsChange = () => {
      desk.page?.seatsChanged?.();
      show();
    };
    const onSettingsChange = () => loadOptional(() => loadCalendar(branch)).then(onSeatsChange);
    state.live = new LiveSeats(branch, onSeatsChange, undefined, onSettingsChange);
  }
  desk.page?.enter?.();
}

// Names --------------------------------------------------------------------------------------------------------------

/** @param {{id: number, label?: string} | undefined} seat */
export const seatName = (seat) => (seat ? seatLabel(seat) : '');

/** @param {number | undefined} id */
export const seatNameOf = (id) => seatName(desk.live?.seats.get(id ?? 0) ?? { id: id ?? 0 });

/**
 * Returns a text that names a seat, or its variant for a group room.
 * @param {import('../../shared/base/words.js').Text} text
 * @param {number | undefined} id
 * @param {import('../../shared/base/words.js').Values} [values]
 */
export const sayOfSeat = (text, id, values) =>
  say(text, { seat: seatNameOf(id), context: textContext(isRoom(desk.live?.seats.get(id ?? 0))), ...values });

/** @param {number | undefined} id */
export const seatKind = (id) => say(isRoom(desk.live?.seats.get(id ?? 0)) ? 'staff.has-group_room' : 'staff.seat');

/**
 * Returns a count such as "4 seats", "2 rooms" or "4 seats · 2 rooms".
 * @param {Seat[]} seatList
 */
export function seatCountText(seatList) {
  const roomCount = seatList.filter(isRoom).length;
  const deskCount = seatList.length - roomCount;
  return [
    (deskCount || !roomCount) && sayCount('staff.seat-count', deskCount),
    roomCount && sayCount('staff.room-count', roomCount),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** @param {string | undefined} id */
export const areaName = (id) => desk.areas.find((each) => each.id === id)?.name || id || '';

/**
 * The areas of the other branches whose names a page has asked for, by branch.
 * @type {Map<string, Schemas['Area'][]>}
 */
const otherAreas = new Map();

/**
 * Returns the name of an area of any branch, or else of the branch. An area's id is shown until its name has loaded.
 * @param {{branch?: string, area?: string}} place
 */
export function anyPlaceName({ branch = '', area = '' }) {
  if (!area) {
    return allBranches.find((each) => each.id === branch)?.name || branch;
  }
  if (branch === desk.branch) {
    return areaName(area);
  }
  if (!otherAreas.has(branch)) {
    otherAreas.set(branch, []);
    loadOptional(async () => void otherAreas.set(branch, (await ask(`${branchPath(branch)}/areas`)).areas));
  }
  return otherAreas.get(branch)?.find((each) => each.id === area)?.name || area;
}

export const branchName = () => desk.branches.find((each) => each.id === desk.branch)?.name || desk.branch;

/**
 * Returns the seats of the branch or of one area, sorted by name.
 * @param {string} [area]
 * @returns {Seat[]}
 */
export const branchSeats = (area) =>
  [...(desk.live?.seats.values() ?? [])]
    .filter((seat) => area === undefined || seat.area === area)
    .sort((one, other) => byName(seatName(one), seatName(other)));
