/** The actions of a student. Each calls the API once and then updates the page. */

import { ask } from '../api.js';
import { clock, libraryNow } from '../times.js';
import { say } from '../words.js';
import { refreshMine, refreshPlace } from './data.js';
import { rememberSeat } from './favourites.js';
import { attempt, go, page, seatName } from './page.js';
import { withProof } from './proof.js';

/** @typedef {import('./page.js').Seat} Seat */
/** @typedef {import('./page.js').Reservation} Reservation */
/** @typedef {import('./page.js').WaitlistEntry} WaitlistEntry */

/** @param {string} path @param {object} [body] */
const post = (path, body = {}) => ask(path, { verb: 'POST', body });

/**
 * Runs an action and loads the user's data again. It does so even after a refusal, because somebody else may have been
 * faster, or staff may have set other hours.
 *
 * @param {() => Promise<string>} work returns what was done, in words
 */
export const act = (work) => attempt(async () => {
  try {
    page.said = await work();
    page.chosen = undefined;
  } catch (error) {
    refreshPlace();
    throw error;
  } finally {
    await refreshMine();
  }
});

/** @param {number | undefined} id @param {Date} until */
function isYours(id, until) {
  rememberSeat(id);
  return say('seats.said-yours', { seat: seatName(id), time: clock(until) });
}

/** @param {{id?: number}} seat @param {Date} from @param {Date} until @param {import('./party.js').People} [people] */
export const reserve = (seat, from, until, people) => act(async () => {
  const { party } = await post('/v1/reservations', { seat_id: seat.id, start_time: from, end_time: until, ...people });
  if (from > libraryNow()) { // the plan for now does not show it
    page.start = undefined;
    go('mine');
  }
  const isHeld = party?.confirm_deadline || party?.approval_deadline;
  return isHeld ? say('party.said-held', { seat: seatName(seat.id) }) : isYours(seat.id, until);
});

/**
 * Runs an action for which the library may ask for the code of a screen.
 *
 * @param {(code?: string) => Promise<string>} work @param {string} [digits] @returns {Promise<void>}
 */
export const proven = (work, digits) => act(() => withProof(work, digits, (typed) => proven(work, typed)));

/** @param {Seat} seat @param {Date} until */
export const sitDown = (seat, until) => proven(async (code) => {
  await post(`/v1/seats/${seat.id}:sitDown`, { end_time: until, code });
  return isYours(seat.id, until);
});

/** @param {Reservation} reservation @param {Seat} seat */
export const moveTo = (reservation, seat) => proven(async (code) => {
  const moved = await post(`/v1/reservations/${reservation.id}:move`, { seat_id: seat.id, code });
  return isYours(seat.id, new Date(moved.end_time));
});

/** @typedef {'checkIn' | 'stepAway' | 'end' | 'cancel'} Change */

/** @param {Reservation} reservation @param {Change} what */
export const change = (reservation, what) => proven(async (code) => {
  await post(`/v1/reservations/${reservation.id}:${what}`, { code });
  rememberSeat(reservation.seat_id);
  const texts = /** @type {const} */ ({
    checkIn: 'mine.said-there', stepAway: 'mine.said-away', end: 'mine.said-over', cancel: 'mine.said-over',
  });
  return say(texts[what], { seat: seatName(reservation.seat_id) });
});

/** @param {Reservation} reservation @param {Date} end */
export const changeEnd = (reservation, end) => act(async () => {
  await ask(`/v1/reservations/${reservation.id}`, { verb: 'PATCH', body: { end_time: end } });
  return isYours(reservation.seat_id, end);
});

/**
 * Joins the waitlist for one seat, or for any seat of the area.
 *
 * @param {Date} from @param {Date} until @param {number} [seat]
 */
export const wait = (from, until, seat) => act(async () => {
  const place = seat ? { seat_id: seat } : { branch: page.branch, area: page.area };
  await post('/v1/waitlist', { ...place, desired_time: from, desired_end_time: until });
  return say('waiting.said');
});

/** @param {WaitlistEntry} entry */
export const waitNoLonger = (entry) => act(async () => {
  await ask(`/v1/waitlist/${entry.id}`, { verb: 'DELETE' });
  return say('waiting.said-over');
});
