/** The state that all pages of the staff share, and the functions that load data and run actions. */

import { ask, Problem } from '../api.js';
import { LiveSeats } from '../live.js';
import { sessionBegins, sessionEnds } from '../session.js';
import { nameOf } from '../standing.js';
import { useZone } from '../times.js';
import { byName } from '../words.js';
import { closeDialog } from './dialog.js';

/** @typedef {import('dlsms/api').components['schemas']} Schemas */
/** @typedef {Schemas['Seat']} Seat */
/** @typedef {Partial<Schemas['User']>} User */
/** @typedef {Schemas['Reservation']} Reservation */
/** @typedef {import('../lib/lit-html.js').TemplateResult | symbol} Drawn */

/**
 * @typedef {object} Page one entry of the menu
 * @property {() => void} [enter] when it is opened, and when another branch is chosen
 * @property {() => void} [seatsChanged]
 * @property {() => Drawn} view
 * @property {() => void} [drawn] after each drawing
 */

const lastBranch = 'dlsms.branch';

/** Faster actions show no sign of waiting. */
const patienceMillis = 200;

const saidMillis = 8_000;

/** Screen readers need a moment to find the page again after a dialog. They would miss what it says earlier. */
const returnMillis = 150;

export const desk = {
  isKnown: false,
  /** The library has not answered for a while. */
  isSlow: false,
  /** @type {User | undefined} */
  user: undefined,
  /** @type {Schemas['Branch'][]} */
  branches: [],
  branch: '',
  /** @type {Schemas['Area'][]} */
  areas: [],
  /** @type {LiveSeats | undefined} */
  live: undefined,
  /** The number of people on the waitlist. */
  waiting: 0,
  isBusy: false,
  /** Sentences about what went wrong, and about what was done. */
  problem: '',
  said: '',
  /** A dialog was closed a moment ago. */
  isReturning: false,
  /** The API's name for the reason of the last refusal. */
  refusal: '',
  /** @type {(() => Drawn) | undefined} */
  dialog: undefined,
  /** @type {Page | undefined} */
  page: undefined,
};

let draw = () => {};

/** @param {() => void} how */
export function drawWith(how) {
  draw = how;
}

export const show = () => draw();

/**
 * Loads all pages of a list.
 *
 * @param {string} path with a question mark
 * @param {string} name the name of the list in the answer
 * @returns {Promise<any[]>}
 */
export async function all(path, name) {
  const found = [];
  let token = '';
  do {
    const answer = await ask(path + (token && `&page_token=${encodeURIComponent(token)}`));
    found.push(...answer[name]);
    token = answer.next_page_token;
  } while (token);
  return found;
}

/** @param {string} branch */
export const path = (branch) => `/v1/branches/${encodeURIComponent(branch)}`;

/** The message of the last request that failed in `look`. */
let unseen = '';

const againMillis = 3_000;

/** @type {ReturnType<typeof setTimeout> | undefined} */
let again;

/** The requests of pages that are not answered yet. @type {Set<Promise<void>>} */
const underWay = new Set();

/** Waits until these requests are answered, so that none of them is refused because the session has just ended. */
export const looked = () => Promise.allSettled(underWay);

/**
 * Loads data for the page. Nobody pressed a button for it, so no action has to wait. If the library does not answer,
 * the request is repeated as long as the page is shown.
 *
 * @param {() => Promise<void>} work
 */
export async function look(work) {
  const { page } = desk;
  const answered = work();
  underWay.add(answered);
  try {
    await answered;
    if (desk.problem === unseen) {
      desk.problem = ''; // the server answers again
    }
  } catch (error) {
    refused(error);
    unseen = desk.problem;
    if (error instanceof Problem && error.isPassing) {
      clearTimeout(again);
      again = setTimeout(() => page === desk.page && look(work), againMillis);
    }
  } finally {
    underWay.delete(answered);
  }
  show();
}

/**
 * Loads data that only adds a hint to the page. A failure is not shown, because the caller asks again soon.
 *
 * @param {() => Promise<void>} work
 */
export async function glance(work) {
  const answered = work();
  underWay.add(answered);
  try {
    await answered;
    show();
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
  } finally {
    underWay.delete(answered);
  }
}

/** The current action, and the button that was pressed for it. */
let current = { done: Promise.resolve(), pressed: /** @type {Element | null} */ (null) };

/**
 * Runs an action that may be refused, and shows why it was. Only one runs at a time: a second press of the same button
 * is ignored, and another button waits for the first.
 *
 * @param {() => Promise<void>} work
 * @param {string} [said] what to say when it is done
 */
export async function attempt(work, said = '') {
  const pressed = document.activeElement;
  if (desk.isBusy && pressed === current.pressed) {
    return;
  }
  while (desk.isBusy) {
    await current.done;
  }
  desk.isBusy = true;
  let finish = () => {};
  current = { done: new Promise((resolve) => { finish = () => resolve(undefined); }), pressed };
  desk.problem = '';
  desk.refusal = '';
  desk.said = '';
  const slow = setTimeout(() => document.body.classList.add('slow'), patienceMillis);
  try {
    await work();
    desk.said ||= said;
  } catch (error) {
    refused(error);
  } finally {
    clearTimeout(slow);
    document.body.classList.remove('slow');
    desk.isBusy = false;
    finish();
    show();
    forget(desk.said);
  }
}

/** Removes the message about a finished action after a while. @param {string} said */
function forget(said) {
  if (said) {
    setTimeout(() => {
      if (desk.said === said) {
        desk.said = '';
        show();
      }
    }, saidMillis);
  }
}

/** @param {unknown} error */
export function refused(error) {
  if (!(error instanceof Problem)) {
    throw error;
  }
  if (error.isSignedOut) {
    signedOut();
  }
  desk.problem = error.message;
  desk.refusal = error.reason;
}

// Dialogs ------------------------------------------------------------------------------------------------------------

/** @param {() => Drawn} view is drawn anew whenever anything changes */
export function open(view) {
  desk.problem = '';
  desk.refusal = '';
  desk.said = '';
  desk.dialog = view;
  show();
  // The focus goes to the first field, not to the button that closes the dialog.
  const first = document.querySelector('dialog [autofocus]')
    ?? document.querySelector('dialog :is(input, select, footer button)');
  /** @type {HTMLElement | null} */ (first)?.focus();
}

export function close() {
  // The dialog is closed before it is removed, so that the browser returns the focus to where it came from.
  closeDialog(document.querySelector('dialog'));
  desk.dialog = undefined;
  desk.problem = '';
  desk.isReturning = true;
  setTimeout(() => { desk.isReturning = false; show(); }, returnMillis);
  show();
  if (document.activeElement === document.body) {
    // If the element that had the focus is gone, people who use the keyboard continue at the beginning of the page.
    document.getElementById('content')?.focus({ preventScroll: true });
  }
}

// User and branch ----------------------------------------------------------------------------------------------------

/** @param {User | undefined} user */
export const isStaff = (user) => user?.role === 'STAFF' || Boolean(user?.staff_branches?.length);

/** Whether the user looks after the servers. Such users see nothing of the library. @param {User | undefined} user */
export const isOperator = (user) => user?.role === 'OPERATOR';

/** @param {User | undefined} user */
export async function enter(user) {
  desk.user = user;
  sessionBegins();
  if (isStaff(user)) {
    await refreshBranches();
    const last = desk.branches.find((each) => each.id === localStorage.getItem(lastBranch));
    await choose(last?.id ?? desk.branches[0]?.id ?? '');
  } else {
    desk.page = undefined; // the page was opened before anybody signed in, and has loaded nothing
  }
}

export function signedOut() {
  desk.user = undefined;
  desk.dialog = undefined;
  sessionEnds();
  desk.live?.close();
  desk.live = undefined;
}

/** Loads the branches in which the user has rights. */
export async function refreshBranches() {
  const { branches } = await ask('/v1/branches');
  const own = desk.user?.role === 'STAFF' ? undefined : desk.user?.staff_branches;
  desk.branches = branches.filter((/** @type {Schemas['Branch']} */ each) => !own || own.includes(each.id ?? ''));
}

export async function refreshAreas() {
  desk.areas = desk.branch ? (await ask(`${path(desk.branch)}/areas`)).areas : [];
}

/** @param {string} branch its id; empty: there is none yet */
export async function choose(branch) {
  desk.live?.close();
  desk.live = undefined;
  desk.branch = branch;
  desk.waiting = 0;
  if (branch) {
    localStorage.setItem(lastBranch, branch);
    useZone((await ask(`${path(branch)}/openDays?day_count=1`)).time_zone);
    await refreshAreas();
    desk.live = new LiveSeats(branch, () => {
      desk.page?.seatsChanged?.();
      show();
    });
  }
  desk.page?.enter?.();
}

// Names --------------------------------------------------------------------------------------------------------------

/** @param {{id: number, label?: string} | undefined} seat */
export const seatName = (seat) => (seat ? nameOf(seat) : '');

/** @param {number | undefined} id */
export const seatNameOf = (id) => seatName(desk.live?.seats.get(id ?? 0) ?? { id: id ?? 0 });

/** @param {string | undefined} id */
export const areaName = (id) => desk.areas.find((each) => each.id === id)?.name || id || '';

export const branchName = () => desk.branches.find((each) => each.id === desk.branch)?.name || desk.branch;

/** The seats of the branch or of an area, in the order of their names. @param {string} [area] @returns {Seat[]} */
export const seats = (area) => [...(desk.live?.seats.values() ?? [])]
  .filter((seat) => area === undefined || seat.area === area)
  .sort((one, other) => byName(seatName(one), seatName(other)));
