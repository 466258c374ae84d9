/** The times of one of the user's reservations, and the others that belong to it. */

import { libraryNow, parseTime } from '../../shared/base/times.js';
import { isPending } from '../../shared/domain/availability.js';
import { nextStepOf } from '../../shared/domain/next-step.js';
import { rulesAt } from '../state/load.js';
import * as mine from '../state/mine.js';

/** @typedef {import('../state/types.js').Reservation} Reservation */

const minute = 60_000;

/** @param {Reservation} reservation */
export function timesOf(reservation) {
  const start = parseTime(reservation.start_time);
  const end = parseTime(reservation.end_time);
  const { from_time: fromTime } = nextStepOf(reservation);
  const earlyCheckInMillis = (rulesAt(reservation).check_in_early_minutes ?? 0) * minute;
  return {
    start,
    end,
    canCheckIn: (fromTime ? +parseTime(fromTime) : +start - earlyCheckInMillis) <= +libraryNow(),
    hasBegun: start <= libraryNow(),
  };
}

/**
 * Returns the user's reservations from the same batch as the given reservation.
 * @param {Reservation} reservation
 */
export const sameBatch = (reservation) =>
  mine.reservations.filter((each) => (each.series_id || each.id) === (reservation.series_id || reservation.id));

/**
 * Returns the reservations that share this reservation's card: those with the same batch, times and status.
 * @param {Reservation} reservation
 */
export const groupOf = (reservation) =>
  sameBatch(reservation).filter((each) =>
    /** @type {const} */ (['start_time', 'end_time', 'status', 'away', 'reported_empty']).every(
      (field) => each[field] === reservation[field],
    ),
  );

/** Whether the user has to check in or come back, now or later. @param {Reservation} reservation */
export const hasDeadline = (reservation) =>
  ['CHECK_IN', 'RETURN'].includes(nextStepOf(reservation).kind ?? '') && !isPending(reservation);

/**
 * Whether the user can check in now, and loses the seat unless they do.
 * @param {Reservation} reservation
 */
export const isCheckInDue = (reservation) => hasDeadline(reservation) && timesOf(reservation).canCheckIn;
