/** The state of a seat for somebody who wants it for a certain time, and of those who wait for one. */

import { libraryNow, time } from './times.js';

/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */
/** @typedef {import('dlsms/api').components['schemas']['Reservation']} Reservation */
/** @typedef {import('dlsms/api').components['schemas']['OpenPeriod']} Period */

/**
 * @typedef {object} Standing
 * @property {'free' | 'short' | 'taken' | 'offered' | 'closed' | 'lent' | 'yours'} kind short: free at first, but not
 *   for the whole time; offered: held for somebody who waits
 * @property {Date | undefined} until free until then, or taken until then; undefined: nobody knows an end
 */

/**
 * @typedef {object} Wish when a seat is wanted
 * @property {Date} from
 * @property {Date} until
 * @property {Date} closing when the area closes next; equal to `from` if it is closed then
 */

/** @typedef {{start: number, end: number, offered?: boolean, closed?: boolean, lent?: boolean}} Span */

/**
 * The parsed times of each seat, kept because parsing takes longer than everything else.
 *
 * @type {WeakMap<Seat, Span[]>}
 */
const spans = new WeakMap();

/** The times at which others have the seat, in order. @param {Seat} seat @returns {Span[]} */
export function takenOf(seat) {
  let known = spans.get(seat);
  if (!known) {
    known = (seat.taken ?? []).map((each) => ({
      start: Date.parse(each.start_time ?? ''),
      end: Date.parse(each.end_time ?? ''),
      offered: each.offered,
      closed: each.closed,
      lent: each.lent,
    }));
    if (seat.more_taken_from) {
      known.push({ start: Date.parse(seat.more_taken_from), end: Infinity });
    }
    spans.set(seat, known);
  }
  return known;
}

/**
 * @param {Seat} seat
 * @param {Wish} wish
 * @param {Reservation[]} mine
 * @returns {Standing}
 */
export function standing(seat, { from, until, closing }, mine) {
  if (mine.some((each) => each.seat_id === seat.id && overlaps(each, from, until))) {
    return { kind: 'yours', until: undefined };
  }
  if ((isClosed(seat) && !seat.closing) || closing < until) {
    return { kind: 'closed', until: undefined };
  }
  const taken = takenOf(seat);
  const inTheWay = taken.find((each) => each.start < until.getTime() && each.end > from.getTime());
  if (!inTheWay) {
    const next = taken.find((each) => each.start >= until.getTime());
    return { kind: 'free', until: moment(Math.min(next?.start ?? Infinity, closing.getTime())) };
  }
  if (inTheWay.start >= from.getTime() + minute && inTheWay.start > libraryNow().getTime()) {
    return { kind: 'short', until: moment(inTheWay.start) };
  }
  const kind = inTheWay.lent ? 'lent' : inTheWay.closed ? 'closed' : inTheWay.offered ? 'offered' : 'taken';
  return { kind, until: kind === 'offered' ? undefined : moment(freeFrom(taken, inTheWay.end)) };
}

/** A wish for now begins with the current minute. A reservation that starts within that minute makes the seat taken. */
const minute = 60_000;

/** The latest possible date. It stands for an unknown end, and is never shown. */
const never = new Date(8.64e15);

/** @param {number} at */
const moment = (at) => (at < never.getTime() ? new Date(at) : undefined);

// Reservations often follow each other without a gap: the seat is not free in between.
/** @param {Span[]} taken @param {number} end */
const freeFrom = (taken, end) =>
  taken.reduce((last, each) => (each.start <= last && each.end > last ? each.end : last), end);

/**
 * Returns when the area closes next. Days that are open all night follow each other without a gap.
 *
 * @param {Period[] | undefined} open by time; undefined: not known yet
 * @param {Date} from
 * @returns {Date} `from` itself where it is closed then
 */
export function closes(open, from) {
  const follows = (/** @type {Date} */ last, /** @type {Period} */ each) =>
    (time(each.start_time) <= last && time(each.end_time) > last ? time(each.end_time) : last);
  const end = open ? open.reduce(follows, from) : never;
  // The end of the known hours is no closing time if it is more than two days ahead.
  return open?.length && end >= time(open[open.length - 1].end_time) && end.getTime() - from.getTime() > 48 * 3.6e6
    ? never : end;
}

/** @param {Period[]} open by time @param {Date} from */
export function opensNext(open, from) {
  const next = open.find((each) => time(each.start_time) > from);
  return next && time(next.start_time);
}

/** @param {{start_time?: string, end_time?: string}} slot @param {Date} from @param {Date} until */
export function overlaps(slot, from, until) {
  return time(slot.start_time) < until && time(slot.end_time) > from;
}

/** Whether staff have closed the seat. A loan ends without news, so its times decide instead. @param {Seat} seat */
export const isClosed = (seat) => seat.state === 'CLOSED' && !seat.lent;

/** Returns the long loan or allocation that has the seat at that moment. @param {Seat} seat @param {Date} at */
export const lentAt = (seat, at) =>
  seat.lent_periods?.find((each) => time(each.start_time) <= at && time(each.end_time) > at);

/** Whether the seat is a room for a group. @param {Seat | undefined} seat */
export const isRoom = (seat) => Boolean(seat?.features?.includes('group_room'));

/** The name that is written on the desk. @param {{id: number, label?: string}} seat */
export const nameOf = (seat) => seat.label || String(seat.id);

/** @typedef {import('dlsms/api').components['schemas']['WaitlistEntry']} WaitlistEntry */

/** Whether the user was not notified yet, and the desired time is not over. @param {WaitlistEntry} entry */
export const stillWaits = (entry) => !entry.notify_time
  && (!entry.desired_end_time || time(entry.desired_end_time) > libraryNow());

/** A text that changes whenever another seat is offered to somebody who waits. @param {Seat[]} seats */
export const offersOf = (seats) => seats.flatMap((seat) => (seat.taken ?? [])
  .filter((each) => each.offered)
  .map((each) => `${seat.id} ${each.start_time}`)).join();
