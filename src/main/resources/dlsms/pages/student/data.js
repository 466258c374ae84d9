/** Loads data for the student pages. */

import { ask } from '../api.js';
import { LiveSeats } from '../live.js';
import { sentence, unseen } from '../notices.js';
import { nameOf, offersOf, stillWaits } from '../standing.js';
import { clock, date, libraryNow, time, useZone } from '../times.js';
import { say } from '../words.js';
import { keep } from './kept.js';
import { areasOf, names, page, seatAndArea, show, signedInAs } from './page.js';
import { daysAfter } from './reservations/slots.js';
import { daysMax } from './reservations/starts.js';

/** @typedef {import('./page.js').Reservation} Reservation */
/** @typedef {import('./page.js').WaitlistEntry} WaitlistEntry */

const lastBranch = 'dlsms.branch';
const lastArea = 'dlsms.area';
const zones = 'dlsms.zone';

/** The number of notices that are shown. */
export const noticesMax = 20;

/**
 * The booking rules by branch and area.
 * @type {Map<string, import('./page.js').BookingRules>}
 */
const rules = new Map();

useZone(localStorage.getItem(zones) ?? undefined);

/** @param {{branch?: string, area?: string}} place */
export const rulesAt = (place) => rules.get(placeOf(place)) ?? {};

/** @param {{branch?: string, area?: string}} place */
const placeOf = ({ branch, area }) => String([branch, area]);

/** @param {string} branch @param {string} [area] */
const pathOf = (branch, area) =>
  `/v1/branches/${encodeURIComponent(branch)}${area ? `/areas/${encodeURIComponent(area)}` : ''}`;

/**
 * Loads all data for a user. Independent requests are sent in parallel.
 * @param {import('dlsms/api').components['schemas']['User'] | undefined} [known] the user, if they have just signed in
 */
export async function enter(known) {
  const last = localStorage.getItem(lastBranch);
  if (last && !page.desk && page.live?.branch !== last) {
    watch(last);
  }
  const [session, { branches }] = await Promise.all([
    known ? { user: known } : ask('/v1/sessions/current'), ask('/v1/branches'), refreshMine(),
  ]);
  if (page.asOf) { // saved data was shown meanwhile
    await refreshMine();
  }
  page.branches = branches;
  signedInAs(session.user);
  keep();
  if (!page.desk) {
    const isThere = branches.some((/** @type {{id: string}} */ each) => each.id === page.branch);
    const branch = page.mine[0]?.branch ?? (isThere ? page.branch : branches[0]?.id);
    if (branch && branch !== page.branch) {
      watch(branch);
    }
  }
  show();
}

/** Loads the user's own reservations and waitlist entries. */
export async function refreshMine() {
  const [mine, waitlist] = await Promise.all([
    ask('/v1/users/me/reservations?upcoming_only=true&statuses=CONFIRMED&statuses=CHECKED_IN'),
    ask('/v1/users/me/waitlist'),
  ]);
  // Don't await the notices, which are slow on a freshly started node. Request them last, so that seat requests get the
  // browser's six connections first.
  refreshNotices().catch(() => {});
  page.mine = mine.reservations;
  page.asOf = undefined;
  const entries = /** @type {WaitlistEntry[]} */ (waitlist.entries);
  const offered = page.waiting.filter((each) => each.held).map((each) => each.id);
  page.waiting = entries.filter((each) => (each.held ? time(each.offer_end_time) > libraryNow() : stillWaits(each)));
  getAreas([...page.mine, ...page.waiting]);
  await Promise.all(page.mine.filter((each) => !rules.has(placeOf(each))).map(getRules));
  await getNames([...page.mine, ...page.waiting.map((each) => ({ seat_id: each.offered_seat_id }))]);
  for (const offer of page.waiting.filter((each) => each.held && !offered.includes(each.id))) {
    const answerBy = clock(time(offer.offer_end_time));
    page.heard = say('waiting.heard', { seat: seatAndArea(offer.offered_seat_id), time: answerBy });
  }
  if (page.user) {
    keep();
  }
}

/**
 * The id of the newest notice.
 * @type {string | undefined}
 */
let newest;

async function refreshNotices() {
  const { notices } = await ask('/v1/users/me/notices');
  await getNames(unseen(notices));
  const last = notices[0]?.id ?? '';
  if (newest !== undefined && newest !== last) { // staff may have closed this area
    refreshPlace();
    const news = unseen(notices).filter((each) => !page.told.some(({ id }) => id === each.id));
    if (news.length) {
      page.heard = news.map((each) => sentence(each, seatAndArea(each.seat_id))).join(' ');
      page.said = ''; // the last confirmation may be outdated
    }
  }
  newest = last;
  page.told = notices;
  show();
}

/** Loads the user's past reservations. */
export async function refreshPast() {
  const over = 'statuses=COMPLETED&statuses=CANCELLED&statuses=NO_SHOW';
  const past = await ask(`/v1/users/me/reservations?page_size=20&${over}`);
  await getNames([...past.reservations, ...page.told.slice(0, noticesMax)]);
  page.past = past.reservations;
  getAreas(page.past);
  show();
}

/** @param {{seat_id?: number}[]} records */
async function getNames(records) {
  const unknown = new Set(records.map((each) => each.seat_id ?? 0)
    .filter((id) => !names.has(id) && !page.live?.seats.has(id)));
  unknown.delete(0); // a notice without a seat
  await Promise.all([...unknown].map(async (id) => {
    const seat = await ask(`/v1/seats/${id}`).catch(() => undefined); // falls back to the seat's id
    if (seat) {
      names.set(id, nameOf(seat));
    }
  }));
}

/**
 * The branches whose area names have been requested.
 * @type {Set<string>}
 */
const named = new Set();

/**
 * Loads the area names for the records' branches in the background. Area ids are shown until then.
 * @param {{branch?: string}[]} records
 */
export function getAreas(records) {
  for (const { branch } of records) {
    if (branch && branch !== page.branch && !named.has(branch)) {
      named.add(branch);
      loadAreas(branch).catch(() => named.delete(branch));
    }
  }
}

/** @param {string} branch */
async function loadAreas(branch) {
  const { areas } = await ask(`${pathOf(branch)}/areas`);
  areasOf.set(branch, areas);
  if (branch === page.branch) {
    page.areas = areas;
  }
  if (page.user && !page.asOf) {
    keep();
  }
  show();
}

/** @param {{branch?: string, area?: string}} place */
async function getRules({ branch = '', area = '' }) {
  const answer = await ask(`${pathOf(branch)}/bookingRules?area=${encodeURIComponent(area)}`);
  rules.set(placeOf({ branch, area }), answer);
}

/**
 * Switches to a branch and starts watching its seats.
 * @param {string} branch
 * @param {string} [area]
 */
export function watch(branch, area = '') {
  page.live?.close();
  page.branch = branch;
  page.area = area;
  page.areas = [];
  page.open = undefined;
  page.rules = {};
  page.chosen = undefined;
  asked = '';
  localStorage.setItem(lastBranch, branch);
  page.live = new LiveSeats(branch, changed, refreshOwn);
  refreshAreas();
}

/** Whether loading the areas failed and must be retried after reconnecting. */
let lacksAreas = false;

/** Loads the areas with their plans. */
function refreshAreas() {
  lacksAreas = false;
  loadAreas(page.branch).catch(() => { lacksAreas = true; });
}

/** @param {string} area */
export function watchArea(area) {
  page.area = area;
  page.chosen = undefined;
  localStorage.setItem(lastArea, area);
  changed();
}

/**
 * Shows a reservation's seat on the plan, at the reservation's time.
 * @param {Reservation} reservation
 */
export function watchSeat({ branch, area, seat_id: seat, start_time: start, end_time: end }) {
  const isLater = time(start) > libraryNow();
  page.start = isLater ? time(start) : undefined;
  page.minutes = isLater ? (time(end).getTime() - time(start).getTime()) / 60_000 : page.minutes;
  page.open = undefined; // the loaded hours may not cover that day
  asked = '';
  if (branch !== page.branch) {
    watch(branch, area);
  } else {
    watchArea(area);
  }
  Object.assign(page, { chosen: seat, isList: false, together: 1, people: 0, features: new Set() });
}

function refreshOwn() {
  if (lacksAreas) {
    refreshAreas();
  }
  if (page.asOf) { // the page shows saved data, without buttons
    enter().catch(() => {}).finally(show); // a failure is retried every minute
  } else if (page.live?.seats.size) { // otherwise the data was just requested
    refreshMine().catch(() => {}).finally(show);
  }
}

let offers = '';

// Handles a seat update. Reloads the user's data if the offers have changed, because one may be for this user.
function changed() {
  const seats = [...(page.live?.seats.values() ?? [])];
  if ((seats.length || !page.area) && !seats.some((each) => each.area === page.area)) {
    const last = seats.find((each) => each.area === localStorage.getItem(lastArea));
    page.area = (page.mine.find((each) => each.branch === page.branch) ?? last ?? seats[0])?.area ?? '';
  }
  loadPlaceIfDue();
  const offered = offersOf(seats);
  if (page.waiting.length && offered !== offers) {
    refreshMine().catch(() => {}).finally(show);
  }
  offers = offered;
  show();
}

let asked = '';

/** The request counter for rules and opening hours, used to ignore stale responses. */
let requests = 0;

/** Reloads the booking rules and opening hours immediately. */
export function refreshPlace() {
  asked = '';
  loadPlaceIfDue();
}

/** Loads two weeks of opening hours, plus the days around the chosen start if that is later. */
async function openDays(/** @type {string} */ branch, /** @type {string} */ area) {
  const path = `${pathOf(branch)}/openDays?day_count=${daysMax + 1}&area=${encodeURIComponent(area)}`;
  const beyond = daysAfter(date(libraryNow()), daysMax + 1);
  const day = page.start ? date(page.start) : '';
  const from = day >= beyond && [beyond, daysAfter(day, -6)].sort()[1];
  const [near, far] = await Promise.all([ask(path), from && ask(`${path}&from_date=${from}`)]);
  return { ...near, days: [...near.days, ...(far ? far.days : [])] };
}

/** Loads the booking rules and opening hours of the current area, at most once an hour. */
function loadPlaceIfDue() {
  const place = [page.branch, page.area, new Date().toISOString().slice(0, 13)].join();
  if (!page.area || asked === place) {
    return;
  }
  asked = place;
  requests += 1;
  const request = requests;
  const { branch, area } = page;
  Promise.all([openDays(branch, area), getRules({ branch, area })])
    .then(([answer]) => {
      if (asked === place && request === requests) {
        useZone(answer.time_zone);
        localStorage.setItem(zones, answer.time_zone);
        page.open = answer.days.flatMap((/** @type {{open_periods?: object[]}} */ day) => day.open_periods ?? []);
        page.rules = rulesAt({ branch, area });
      }
    })
    .catch(() => { asked = ''; })
    .finally(show);
}
