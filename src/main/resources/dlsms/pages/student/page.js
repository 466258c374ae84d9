/** The state of the student's pages. */

import { Problem } from '../api.js';
import { floorName } from '../library.js';
import { sessionBegins, sessionEnds } from '../session.js';
import { nameOf } from '../standing.js';

/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */
/** @typedef {import('dlsms/api').components['schemas']['Reservation']} Reservation */
/** @typedef {import('dlsms/api').components['schemas']['WaitlistEntry']} WaitlistEntry */
/** @typedef {import('dlsms/api').components['schemas']['Notice']} Notice */
/** @typedef {Partial<import('dlsms/api').components['schemas']['BookingRules']>} BookingRules */
/** @typedef {import('dlsms/api').components['schemas']['Area'] & {plan?: import('../room.js').Plan}} Area */
/** @typedef {'seats' | 'mine' | 'scan' | 'me' | 'here' | 'loans'} Tab */

const usualMinutes = 120;

export const page = {
  isKnown: false,
  /** Whether the first view is complete, so that further requests don't delay it. */
  isSettled: false,
  /** @type {import('dlsms/api').components['schemas']['User'] | undefined} */
  user: undefined,
  /** @type {Tab} */
  tab: 'seats',
  /** @type {number | undefined} the seat whose code was scanned */
  desk: undefined,
  /** Changes whenever the user goes to a page. */
  visit: 0,

  /** @type {import('dlsms/api').components['schemas']['Branch'][]} */
  branches: [],
  /** @type {Area[]} of the branch */
  areas: [],
  branch: '',
  area: '',
  /** @type {import('../live.js').LiveSeats | undefined} */
  live: undefined,
  /** @type {import('../standing.js').Period[] | undefined} when the area is open; undefined: not known yet */
  open: undefined,
  /** @type {BookingRules} of the area */
  rules: {},

  /** @type {Date | undefined} when a seat is wanted; undefined: now */
  start: undefined,
  /** The desired duration; 0: until the library closes or the seat is taken. */
  minutes: usualMinutes,
  /** @type {Set<string>} */
  features: new Set(),
  /** The least size of a room; 0: any. */
  people: 0,
  /** The number of seats that must stand together. */
  together: 1,
  /** The number of weeks in which the seat is wanted. */
  weeks: 1,
  /** Whether the choice of the time is open. */
  isAsking: false,
  /** @type {Reservation | undefined} the reservation for which another seat or time is being chosen */
  changing: undefined,
  isList: false,
  /** @type {number | undefined} */
  chosen: undefined,

  /** @type {Reservation[]} not over */
  mine: [],
  /** @type {Reservation[]} over */
  past: [],
  /** @type {WaitlistEntry[]} */
  waiting: [],
  /** @type {Notice[]} */
  told: [],
  /** @type {Date | undefined} there is no network, and the data is from this moment */
  asOf: undefined,

  isBusy: false,
  /** The library has not answered for a while, and nothing is known yet. */
  isSlow: false,
  /** A sentence about what went wrong. */
  notice: '',
  /** A sentence about what was done, for people who can't see it. */
  said: '',
  /** A sentence about what others have done, for people who can't see it. */
  heard: '',
  /** @type {{text: string, act: () => void} | undefined} what can be done instead of what was refused */
  wayOut: undefined,
  /** @type {{text: string, freed: Reservation[], act: () => void} | undefined} how the last action is taken back */
  undo: undefined,
};

/** The names of seats that don't belong to the branch on the page. @type {Map<number, string>} */
export const names = new Map();

/** @param {number | undefined} id */
export function seatName(id = 0) {
  const seat = page.live?.seats.get(id);
  return seat ? nameOf(seat) : names.get(id) ?? String(id);
}

/** @param {Reservation[]} reservations */
export const seatNames = (reservations) => [...new Set(reservations.map((each) => seatName(each.seat_id)))].join(', ');

/** @param {string} [id] of an area of the branch on the page */
export const areaName = (id = '') => page.areas.find((each) => each.id === id)?.name ?? id;

/** The areas of the branches in which the user has seats or waits. @type {Map<string, Area[]>} */
export const areasOf = new Map();

/** Such as “Silent Study Zone · Floor 2 · City Campus”. @param {{branch?: string, area?: string}} place */
export function whereIs({ branch = '', area = '' }) {
  const found = areasOf.get(branch)?.find((each) => each.id === area);
  const library = page.branches.find((each) => each.id === branch)?.name ?? branch;
  return [found?.name ?? area, floorName(found?.floor), library].filter(Boolean).join(' · ');
}

/** The name of a seat with its area, for people who have not chosen the area. @param {number} [id] of a seat */
export function seatAndArea(id = 0) {
  const area = areaName(page.live?.seats.get(id)?.area);
  return area ? `${seatName(id)} (${area})` : seatName(id);
}

/** Whether a reservation waits for guests or for approval. @param {Reservation} reservation */
export const isPending = ({ party }) => Boolean(party?.confirm_deadline || party?.approval_deadline);

const lastKey = 'dlsms.last-seat';

/** The seat that the user had last: people like to come back. */
export const lastSeat = () => Number(localStorage.getItem(lastKey));

/** @param {number | undefined} seat */
export const rememberSeat = (seat) => localStorage.setItem(lastKey, String(seat ?? 0));

let draw = () => {};
let isDue = false;

/** @param {() => void} how */
export function drawWith(how) {
  draw = how;
}

/** Draws the page with the next frame, so that many changes cost one drawing. */
export function show() {
  if (!isDue) {
    isDue = true;
    requestAnimationFrame(() => {
      isDue = false;
      draw();
    });
  }
}

/** The parts that the first view doesn't need. Each file delays it on a slow phone. @type {(() => Promise<void>)[]} */
const parts = [];

/**
 * Returns a function that gives a module, or undefined until it is loaded. The page is drawn again then.
 *
 * @template T
 * @param {() => Promise<T>} load
 * @returns {() => T | undefined}
 */
export function lazily(load) {
  /** @type {T | undefined} */
  let module;
  const fetch = () => load().then((loaded) => { module = loaded; show(); }, () => {}); // the page works without it
  parts.push(fetch);
  return () => {
    if (!module) {
      fetch();
    }
    return module;
  };
}

/** Loads all parts in advance. */
export const loadParts = () => Promise.all(parts.map((each) => each()));

/**
 * Runs work that may be refused, and shows why it was. Only one runs at a time: a second tap is ignored.
 *
 * @param {() => Promise<void>} work
 */
export async function attempt(work) {
  if (page.isBusy) {
    return;
  }
  page.isBusy = true;
  page.notice = '';
  page.said = '';
  page.heard = '';
  page.wayOut = undefined;
  show();
  try {
    await work();
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    page.notice = error.message;
    if (error.isSignedOut) {
      signedOut();
    }
  } finally {
    page.isBusy = false;
    show();
  }
}

/** @param {import('dlsms/api').components['schemas']['User']} user */
export function signedInAs(user) {
  page.user = user;
  sessionBegins();
}

export function signedOut() {
  page.live?.close();
  Object.assign(page, {
    user: undefined, live: undefined, mine: [], past: [], waiting: [], told: [], chosen: undefined, asOf: undefined,
    changing: undefined, undo: undefined, wayOut: undefined, heard: '',
    start: undefined, minutes: usualMinutes, together: 1, weeks: 1, features: new Set(), people: 0, isAsking: false,
  });
  sessionEnds();
  localStorage.removeItem('dlsms.kept');
  rememberSeat(undefined);
}

function leave() {
  page.visit += 1;
  page.wayOut = undefined;
  document.querySelector('.page')?.scrollTo(0, 0); // with large text it scrolls as a whole
  if (page.changing) {
    Object.assign(page, { changing: undefined, start: undefined, minutes: usualMinutes, isAsking: false });
  }
}

/** @param {Tab} tab */
export function go(tab) {
  leave();
  page.tab = tab;
  page.desk = undefined;
  page.notice = '';
  page.said = '';
  const place = tab === 'seats' ? '/' : `/#${tab}`;
  if (location.pathname + location.hash !== place) {
    history.pushState(null, '', place);
  }
  show();
}

/** Opens the page to which the address leads. */
export function arrive() {
  leave();
  const desk = location.pathname.match(/^\/s\/(\d+)$/);
  const tab = location.hash.slice(1);
  page.desk = desk ? Number(desk[1]) : undefined;
  page.tab = tab === 'mine' || tab === 'scan' || tab === 'me' || tab === 'here' || tab === 'loans' ? tab : 'seats';
  show();
}
