/** Counts the free seats for a hall screen, and computes when the next seat becomes free. */

/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */

import { parseTime } from '../shared/base/times.js';
import { textContext, isRoom, isReported, isClosedIndefinitely, areAllClosed } from '../shared/domain/availability.js';

/** A seat does not count as free if a reservation starts within this time. `/v1/free` counts in the same way. */
const freeMillisMin = 15 * 60_000;

/** An area is shown as nearly full if at most this fraction of its seats is free. */
const nearlyFullFraction = 0.1;

/**
 * Returns the `context` parameter that selects the wording of a text about these seats: 'room' if all of them are group
 * rooms, otherwise an empty string.
 * @param {Seat[]} seats
 */
export const seatsTextContext = (seats) => textContext(seats.length > 0 && seats.every(isRoom));

/** @param {Seat} seat @param {Date} now */
export const isFree = (seat, now) => !isClosedIndefinitely(seat) && !blockingPeriod(seat, now.getTime());

/**
 * Counts the seats that are neither closed nor on loan.
 * @param {Seat[]} seats
 * @param {Date} now
 */
export const usableSeatCount = (seats, now) =>
  seats.filter(
    (seat) =>
      !isClosedIndefinitely(seat)
      && !seat.taken?.some(
        (each) => each.closed && parseTime(each.start_time) <= now && now < parseTime(each.end_time),
      ),
  ).length;

/** @param {Seat} seat @param {number} from */
const blockingPeriod = (seat, from) =>
  [...(seat.taken ?? []), ...(seat.turnovers ?? [])].find(
    (each) => parseTime(each.start_time).getTime() < from + freeMillisMin && parseTime(each.end_time).getTime() > from,
  );

/**
 * Returns the earliest time at which one of the seats is free.
 * @param {Seat[]} seats
 * @param {Date} now
 * @returns {Date | undefined} undefined if there is no open seat
 */
export function earliestFreeTime(seats, now) {
  const freeTimes = seats
    .filter((seat) => !isClosedIndefinitely(seat))
    .map((seat) => {
      let from = now.getTime();
      for (let takenPeriod = blockingPeriod(seat, from); takenPeriod; takenPeriod = blockingPeriod(seat, from)) {
        from = parseTime(takenPeriod.end_time).getTime();
      }
      return from;
    });
  return freeTimes.length ? new Date(Math.min(...freeTimes)) : undefined;
}

/**
 * @param {Seat[]} seats of an area
 * @param {Date} now
 * @param {boolean} isWithinHours
 */
export function freeSeatSummary(seats, now, isWithinHours) {
  const isOpen = isWithinHours && !areAllClosed(seats, now, new Date(+now + freeMillisMin));
  const free = isOpen ? seats.filter((seat) => isFree(seat, now) && !isReported(seat, now)).length : 0;
  const all = usableSeatCount(seats, now);
  const nearlyFullCount = Math.max(1, all * nearlyFullFraction);
  const kind = !isOpen ? 'closed' : free === 0 ? 'full' : free <= nearlyFullCount && free < all ? 'few' : 'free';
  return { free, kind, all };
}
