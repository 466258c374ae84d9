/** Computes a seat's availability for a requested period, and the state of waitlist entries. */

import { libraryNow, parseTime } from '../base/times.js';

/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */
/** @typedef {import('dlsms/api').components['schemas']['Reservation']} Reservation */
/** @typedef {import('dlsms/api').components['schemas']['OpenPeriod']} Period */

/**
 * @typedef {object} Standing
 * @property {'free' | 'short' | 'taken' | 'offered' | 'closed' | 'lent' | 'yours'} kind `short` means free at first but
 *     not for the whole period, and `offered` means held for a user on the waitlist
 * @property {Date | undefined} until when this state ends, or undefined if unknown
 */

/**
 * @typedef {object} Wish the period for which a seat is requested
 * @property {Date} from
 * @property {Date} until
 * @property {Date} closing when the area closes next; equal to `from` if it is closed then
 */

/**
 * @typedef {object} Span
 * @property {number} start
 * @property {number} end
 * @property {boolean} [offered]
 * @property {boolean} [closed]
 * @property {boolean} [lent]
 * @property {'before' | 'after'} [turnover] set if the time is kept free before or after a reservation
 */

/**
 * Caches each seat's parsed times, because parsing is the slowest step.
 * @type {WeakMap<Seat, Span[]>}
 */
const periodCache = new WeakMap();

/**
 * Returns the periods in which the seat is taken, in order. They include the turnovers of other users' reservations.
 * @param {Seat} seat
 * @param {readonly {seat_id?: number, start_time?: string, end_time?: string}[]} [ownReservations]
 * @returns {Span[]}
 */
export function takenPeriods(seat, ownReservations = []) {
  const isOwnTurnover = (/** @type {Span} */ span) =>
    span.turnover
    && ownReservations.some(
      (own) =>
        own.seat_id === seat.id
        && (span.turnover === 'after'
          ? +parseTime(own.end_time) === span.start
          : +parseTime(own.start_time) === span.end),
    );
  return seat.turnovers?.length ? allPeriods(seat).filter((each) => !isOwnTurnover(each)) : allPeriods(seat);
}

/** Whether a period lasts until further notice. @param {string | undefined} end */
export const isEndless = (end) => !end || end.startsWith('9999');

/**
 * Returns the seat's closures. One that lasts until further notice ends at infinity.
 * @param {Seat} seat
 */
export const closedPeriods = (seat) =>
  (seat.closings ?? []).map(({ start_time: start, end_time: end, reason }) => ({
    start: Date.parse(start),
    end: end ? Date.parse(end) : Infinity,
    reason,
  }));

/** @param {Seat} seat @returns {Span[]} */
function allPeriods(seat) {
  let periods = periodCache.get(seat);
  if (!periods) {
    periods = [...(seat.taken ?? []), ...(seat.turnovers ?? [])].map((each) => ({
      start: Date.parse(each.start_time ?? ''),
      end: isEndless(each.end_time) ? Infinity : Date.parse(each.end_time ?? ''),
      offered: each.offered,
      closed: each.closed,
      lent: each.lent,
      turnover: each.turnover_after ? 'after' : each.turnover_before ? 'before' : undefined,
    }));
    periods.sort((one, other) => one.start - other.start);
    if (seat.more_taken_from) {
      periods.push({ start: Date.parse(seat.more_taken_from), end: Infinity });
    }
    periodCache.set(seat, periods);
  }
  return periods;
}

/**
 * @param {Seat} seat
 * @param {Wish} wish
 * @param {readonly Reservation[]} ownReservations
 * @returns {Standing}
 */
export function availability(seat, { from, until, closing }, ownReservations) {
  if (ownReservations.some((each) => each.seat_id === seat.id && overlaps(each, from, until))) {
    return { kind: 'yours', until: undefined };
  }
  const takenSpans = takenPeriods(seat, ownReservations);
  if (isClosedIndefinitely(seat) || closing < until) {
    return { kind: 'closed', until: undefined };
  }
  const conflict = takenSpans.find((each) => each.start < until.getTime() && each.end > from.getTime());
  if (!conflict) {
    const nextPeriod = takenSpans.find((each) => each.start >= until.getTime());
    return { kind: 'free', until: dateUnlessNever(Math.min(nextPeriod?.start ?? Infinity, closing.getTime())) };
  }
  if (conflict.start >= from.getTime() + minute && conflict.start > libraryNow().getTime()) {
    return { kind: 'short', until: dateUnlessNever(conflict.start) };
  }
  const kind = conflict.lent ? 'lent' : conflict.closed ? 'closed' : conflict.offered ? 'offered' : 'taken';
  return { kind, until: kind === 'offered' ? undefined : dateUnlessNever(freeFrom(takenSpans, conflict.end)) };
}

/**
 * Whether a refusal means that somebody else has the seat for a part of the time: by a reservation, by the turnover
 * around one, or by an offer from the waitlist. Another seat or a shorter stay may then work.
 * @param {{reason?: string}} refusal
 */
export const isTaken = ({ reason = '' }) => ['SEAT_TAKEN', 'SEAT_TURNOVER', 'OFFERED'].includes(reason);

/**
 * Whether the seat has a report that is still open at that time. The pages never suggest such a seat.
 * @param {Seat} seat @param {Date} from
 */
export const isReported = ({ report }, from) => Boolean(report) && parseTime(report?.end_time) > from;

/**
 * A seat counts as taken if a reservation starts less than this long after the requested start. The margin is needed
 * because a request for "now" is rounded down to the minute.
 */
const minute = 60_000;

/** The latest possible date. It represents an unknown end and is never shown. */
const never = new Date(8.64e15);

/** @param {number} at */
const dateUnlessNever = (at) => (at < never.getTime() ? new Date(at) : undefined);

/**
 * Returns when the seat is free again, skipping over back-to-back reservations.
 * @param {Span[]} takenSpans
 * @param {number} end
 */
const freeFrom = (takenSpans, end) =>
  takenSpans.reduce((last, each) => (each.start <= last && each.end > last ? each.end : last), end);

/**
 * Merges back-to-back opening periods, such as consecutive 24-hour days.
 * @param {{open_periods?: Period[]}[]} days
 */
export function mergedPeriods(days) {
  /** @type {{start: number, end: number}[]} */
  const periods = [];
  for (const { start_time: start, end_time: end } of days.flatMap((day) => day.open_periods ?? [])) {
    const last = periods[periods.length - 1];
    if (last && parseTime(start).getTime() <= last.end) {
      last.end = Math.max(last.end, parseTime(end).getTime());
    } else {
      periods.push({ start: parseTime(start).getTime(), end: parseTime(end).getTime() });
    }
  }
  return periods;
}

/**
 * Returns the area's next closing time. Back-to-back opening periods, such as 24-hour days, are merged.
 * @param {readonly Period[] | undefined} openPeriods sorted by time, or undefined if not loaded yet
 * @param {Date} from
 * @returns {Date} `from` itself if the area is closed at that time
 */
export function nextClosing(openPeriods, from) {
  const extendThrough = (/** @type {Date} */ last, /** @type {Period} */ each) =>
    parseTime(each.start_time) <= last && parseTime(each.end_time) > last ? parseTime(each.end_time) : last;
  const end = openPeriods ? openPeriods.reduce(extendThrough, from) : never;
  // Opening hours are loaded for a limited number of days, so the end of the last period may not be a real closing
  // time. If that end is more than two days after `from`, report no closing time.
  return openPeriods?.length
    && end >= parseTime(openPeriods[openPeriods.length - 1].end_time)
    && end.getTime() - from.getTime() > 48 * 3.6e6
    ? never
    : end;
}

/**
 * @param {readonly Period[]} openPeriods sorted by time
 * @param {Date} from
 */
export function nextOpening(openPeriods, from) {
  const nextPeriod = openPeriods.find((each) => parseTime(each.start_time) > from);
  return nextPeriod && parseTime(nextPeriod.start_time);
}

/** @param {{start_time?: string, end_time?: string}} slot @param {Date} from @param {Date} until */
export function overlaps(slot, from, until) {
  return parseTime(slot.start_time) < until && parseTime(slot.end_time) > from;
}

/**
 * Whether a reservation is waiting for guests to confirm or for staff approval.
 * @param {Reservation} reservation
 */
export const isPending = ({ party }) => Boolean(party?.confirm_deadline || party?.approval_deadline);

/**
 * Whether staff have closed the seat. Returns false for a lent seat: its state is also CLOSED, but the page gets no
 * update of that state when the loan ends.
 * @param {Seat} seat
 */
export const isClosed = (seat) => seat.state === 'CLOSED' && !seat.lent;

/**
 * Whether the seat is closed although none of its closures has begun. The state `CLOSED` alone doesn't say so, because
 * it is not updated when a closure ends.
 * @param {Seat} seat
 */
export const isClosedIndefinitely = (seat) =>
  isClosed(seat) && !allPeriods(seat).some((each) => each.closed && each.start < libraryNow().getTime() + minute);

/**
 * Whether an area counts as closed rather than full, because staff have closed all its seats that are not on loan.
 * @param {Seat[]} seats
 * @param {Date} from
 * @param {Date} [until] includes closures that begin before this time
 */
export function areAllClosed(seats, from, until = new Date(+from + 1)) {
  const isClosedThen = (/** @type {Seat} */ seat) =>
    isClosedIndefinitely(seat)
    || allPeriods(seat).some((each) => each.closed && !each.lent && each.start < +until && each.end > +from);
  return seats.some(isClosedThen) && seats.every((seat) => isClosedThen(seat) || loanPeriodAt(seat, from));
}

/**
 * Returns the period of the loan or allocation that occupies the seat at the given time, if any.
 * @param {Seat} seat
 * @param {Date} at
 */
export const loanPeriodAt = (seat, at) =>
  seat.lent_periods?.find((each) => parseTime(each.start_time) <= at && parseTime(each.end_time) > at);

/**
 * Whether the seat is a group room.
 * @param {Seat | undefined} seat
 */
export const isRoom = (seat) => Boolean(seat?.features?.includes('group_room'));

/**
 * Returns the `context` for a text that has a variant for group rooms.
 * @param {boolean | undefined} isGroupRoom
 */
export const textContext = (isGroupRoom) => (isGroupRoom ? 'room' : '');

/**
 * Returns the seat's label, or its id if it has none.
 * @param {{id: number, label?: string}} seat
 */
export const seatLabel = (seat) => seat.label || String(seat.id);

export const labelCharsMax = 80;

/** @typedef {import('dlsms/api').components['schemas']['WaitlistEntry']} WaitlistEntry */

/**
 * Whether a waitlist entry is still waiting: the user has not been notified and the requested period is not over.
 * @param {WaitlistEntry} entry
 */
export const isStillWaiting = (entry) =>
  !entry.notify_time && (!entry.desired_end_time || parseTime(entry.desired_end_time) > libraryNow());

/**
 * Whether a waitlist entry has an offer that can be accepted. The seat need not be held, and there may be no deadline.
 * @param {WaitlistEntry} entry
 */
export function hasOffer(entry) {
  const end = entry.offer_end_time ?? entry.desired_end_time;
  return entry.available_seat_id > 0 && (!end || parseTime(end) > libraryNow());
}

/**
 * Whether an offer comes before looking for a seat. One without a deadline can stand for days, so it does only at the
 * time that it is for.
 * @param {WaitlistEntry} entry @param {Wish} wish
 */
export function hasPressingOffer(entry, { from, until }) {
  const { offer_end_time: deadline, desired_time: start, desired_end_time: end } = entry;
  return hasOffer(entry) && (Boolean(deadline) || !end || overlaps({ start_time: start, end_time: end }, from, until));
}

/**
 * Whether a waitlist entry stays in the queue if its user does nothing: it is waiting, or outlasts its offer.
 * @param {WaitlistEntry} entry
 */
export const keepsPosition = (entry) => !entry.notify_time || Boolean(entry.keeps_position);

/**
 * Returns a seat that is already free for a waitlist entry without a period. The server offers such an entry only seats
 * that become free later. Accessible seats come last, to keep them for those who need one.
 * @param {WaitlistEntry} entry @param {Seat[]} seats @param {Wish} wish the shortest useful stay
 */
export function alreadyFreeSeat(entry, seats, wish) {
  if (entry.desired_end_time) {
    return undefined;
  }
  const isWanted = (/** @type {Seat} */ seat) =>
    entry.seat_id
      ? seat.id === entry.seat_id
      : seat.branch === entry.branch && (entry.area ? seat.area === entry.area : !isRoom(seat));
  const freeSeats = seats.filter(
    (seat) => isWanted(seat) && !isReported(seat, wish.from) && availability(seat, wish, []).kind === 'free',
  );
  return freeSeats.find((seat) => !seat.features?.includes('accessible')) ?? freeSeats[0];
}

/**
 * Returns a fingerprint of the current waitlist offers, used to detect changes. An offer need not hold its seat, so
 * every period of a seat that is offered to the user counts: they may have accepted it on another device.
 * @param {Seat[]} seats @param {readonly WaitlistEntry[]} ownEntries
 */
export const offersFingerprint = (seats, ownEntries) =>
  seats
    .flatMap(({ id, taken = [] }) =>
      taken
        .filter((each) => each.offered || ownEntries.some((entry) => entry.available_seat_id === id))
        .map((each) => `${id} ${each.start_time} ${each.offered}`),
    )
    .join();
