/**
 * A seat lists only its next few reservations, and counts as taken after them. For a later period, the page asks the
 * server whether such a seat is free.
 */

import { ask } from '../../shared/api/api.js';
import { parseTime } from '../../shared/base/times.js';
import * as feedback from '../state/feedback.js';
import * as mine from '../state/mine.js';
import { branchPath } from '../state/overview.js';
import * as place from '../state/place.js';
import { createReader } from '../state/reads.js';

/** @typedef {import('../state/types.js').Seat} Seat */

const readFreeSeats = createReader(async (path) => /** @type {Seat[]} */ ((await ask(path)).seats));

/**
 * Returns the seats of the current area. Those that are free for the period beyond their list get a longer list.
 * @param {Seat[]} seats @param {import('../../shared/domain/availability.js').Wish} wish
 * @returns {Seat[]}
 */
export function withLaterFreeTime(seats, { from, until }) {
  const isListTooShort = (/** @type {Seat} */ seat) => seat.more_taken_from && parseTime(seat.more_taken_from) < until;
  if (!seats.some(isListTooShort)) {
    return seats;
  }
  const period = { start_time: from.toISOString(), end_time: until.toISOString() };
  const query = new URLSearchParams({ area: place.area, available_only: 'true', ...period });
  const { value: freeSeats = [] } = readFreeSeats({
    subject: `${branchPath(place.branch)}/seats?${query}`,
    version: [mine.refreshes, mine.reservations.length, feedback.notice].join(),
  });
  return seats.map((seat) => {
    const freeSeat = isListTooShort(seat) && freeSeats.find(({ id }) => id === seat.id);
    const unlisted = /** @type {Seat['taken'][0]} */ ({
      start_time: seat.more_taken_from,
      end_time: period.start_time,
    });
    return freeSeat ? { ...seat, taken: [...seat.taken, unlisted], more_taken_from: freeSeat.available_until } : seat;
  });
}
