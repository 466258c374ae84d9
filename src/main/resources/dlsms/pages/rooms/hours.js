/** Divides a room's free periods into the hours that a visitor can tap. */

import { parseTime, toInstant } from '../shared/base/times.js';
import { timesOfDay } from '../shared/domain/booking-times.js';
import { daysAfter } from '../shared/domain/slots.js';

/** @typedef {{from: number, until: number}} Part */

/** A shorter rest of an hour joins its neighbour, because it would be too narrow to tap. */
const partMillisMin = 30 * 60_000;

/**
 * Returns a function that cuts free periods to a local day, and divides them at its full hours.
 * @param {string} day such as `2026-12-24`
 * @returns {(periods: {start_time: string, end_time: string}[]) => Part[]}
 */
export function freeHoursOn(day) {
  const [dayStart, dayEnd] = [day, daysAfter(day, 1)].map((each) => +toInstant(each, '00:00'));
  const fullHours = timesOfDay(day, 60).map(Number);
  return (periods) =>
    periods.flatMap((period) => {
      const from = Math.max(+parseTime(period.start_time), dayStart);
      const until = Math.min(+parseTime(period.end_time), dayEnd);
      const starts = [from, ...fullHours.filter((at) => at >= from + partMillisMin && at <= until - partMillisMin)];
      return from < until ? starts.map((start, at) => ({ from: start, until: starts[at + 1] ?? until })) : [];
    });
}
