/** Works out what the public page shows for one day of a branch. */

import { parseTime, toInstant } from '../shared/base/times.js';
import { byName } from '../shared/base/words.js';
import { daysAfter } from '../shared/domain/slots.js';

/** @typedef {import('dlsms/api').components['schemas']['BranchRoomTimes']} Branch */
/** @typedef {import('dlsms/api').components['schemas']['FreeRoom']} Room */
/** @typedef {{from: number, until: number}} Part */
/** @typedef {{people: number, features: string[]}} Filter */

/**
 * @typedef {object} Row
 * @property {Room} room
 * @property {(Part & {isFree: boolean})[]} parts its free and its closed times, in order
 * @property {boolean} isClosed whether it is closed for all that is left of the day
 * @property {Date | undefined} nextFree the start of its first free time after the day
 */

/** Returns a local day as a period. @param {string} date such as `2026-12-24` @returns {Part} */
export const wholeDay = (date) => ({ from: +toInstant(date, '00:00'), until: +toInstant(daysAfter(date, 1), '00:00') });

/**
 * Returns the parts of the periods that lie within the limits.
 * @param {{start_time: string, end_time: string}[]} periods
 * @param {Part} limits
 */
export const partsWithin = (periods, { from, until }) =>
  periods
    .map((each) => ({
      from: Math.max(+parseTime(each.start_time), from),
      until: Math.min(+parseTime(each.end_time), until),
    }))
    .filter((each) => each.from < each.until);

/** @param {Part[]} parts */
const totalMillis = (parts) => parts.reduce((sum, each) => sum + each.until - each.from, 0);

/**
 * Returns a row for each room that matches the filter. Those with a free time come first.
 * @param {Branch} branch @param {string} date @param {Filter} filter @param {Date} now
 * @returns {Row[]}
 */
export function roomRows(branch, date, { people, features }, now) {
  const day = wholeDay(date);
  const rest = { from: Math.max(day.from, +now - (+now % 60_000)), until: day.until };
  const openMillis = totalMillis(partsWithin(branch.open_periods, rest));
  return branch.rooms
    .filter((room) => room.people >= people && features.every((each) => room.features.includes(each)))
    .map((room) => {
      const closed = partsWithin(room.closed_periods, rest);
      const isClosed = closed.length > 0 && totalMillis(closed) === openMillis;
      const [next] = partsWithin(room.free_periods, { from: day.until, until: Infinity });
      const parts = [
        ...partsWithin(room.free_periods, rest).map((each) => ({ ...each, isFree: true })),
        ...(isClosed ? [] : closed).map((each) => ({ ...each, isFree: false })),
      ].sort((one, other) => one.from - other.from);
      return { room, parts, isClosed, nextFree: next && new Date(next.from) };
    })
    .sort((one, other) => +hasFreeTime(other) - +hasFreeTime(one) || byName(one.room.label, other.room.label));
}

/** @param {Row} row */
export const hasFreeTime = (row) => row.parts.some((each) => each.isFree);
