/** Computes the end times that the rules `slots` and `length_step_minutes` allow. */

import { daysIntoWeek, isoDate, toInstant, isoTime, weekdayOf } from '../base/times.js';

/** @typedef {import('./booking-rules.js').BookingRules} BookingRules */

const minute = 60_000;
const dayMinutes = 1440;

/**
 * Splits a comma-separated rule value into its items.
 * @param {string} [list]
 */
export const splitList = (list) => (list ? list.split(', ') : []);

/**
 * Adds a number of days to a date.
 * @param {string} day such as `2026-12-24`
 * @param {number} days
 */
export const daysAfter = (day, days) =>
  new Date(Date.parse(day) + days * dayMinutes * minute).toISOString().slice(0, 10);

/** Returns the first date of the library's week that contains a date. @param {string} day */
export const startOfWeek = (day) => daysAfter(day, -daysIntoWeek(day));

/**
 * Returns the first date on or after `day` that falls on one of the given weekdays.
 * @param {string} day @param {readonly string[]} [weekdays] empty for all
 * @returns {string}
 */
export const firstDateOn = (day, weekdays) =>
  !weekdays?.length || weekdays.includes(weekdayOf(day)) ? day : firstDateOn(daysAfter(day, 1), weekdays);

/**
 * Whether the rules allow only walk-ins. `only_for_now` forbids reserving ahead and `reserve_before_minutes` requires
 * it, so no reservation can satisfy both.
 * @param {BookingRules} rules
 */
export const isWalkInOnly = (rules) => Boolean(rules.only_for_now && rules.reserve_before_minutes);

/**
 * Returns the slots that begin on a day, in order. An end at or before its start time falls on the next day.
 * @param {BookingRules} rules @param {string} day
 */
export const slotsOn = (rules, day) =>
  splitList(rules.slots).map((each) => {
    const [from, until] = each.split('-');
    return { start: toInstant(day, from), end: toInstant(until > from ? day : daysAfter(day, 1), until) };
  });

/** Returns the slot that contains a time, if there is one. @param {BookingRules} rules @param {Date} at */
export const slotAt = (rules, at) =>
  [-1, 0]
    .flatMap((days) => slotsOn(rules, daysAfter(isoDate(at), days)))
    .find(({ start, end }) => start <= at && at < end);

/**
 * Returns the end times of the slot that contains `from` and of all slots that follow it back to back.
 * @param {BookingRules} rules
 * @param {Date} from
 */
function slotEnds(rules, from) {
  /** @type {Set<number>} */
  const reachableEnds = new Set();
  for (const { start, end } of [-1, 0, 1].flatMap((days) => slotsOn(rules, daysAfter(isoDate(from), days)))) {
    if ((start <= from && end > from) || reachableEnds.has(start.getTime())) {
      reachableEnds.add(end.getTime());
    }
  }
  return [...reachableEnds].sort((one, other) => one - other);
}

/**
 * Returns the allowed end times in order, ignoring the limits on duration.
 * @param {BookingRules} rules
 * @param {Date} from
 * @returns {number[] | undefined} undefined if any end time is allowed
 */
export function possibleEnds(rules, from) {
  const step = rules.length_step_minutes ?? 1;
  if (rules.slots) {
    return slotEnds(rules, from);
  }
  return step === 1
    ? undefined
    : Array.from({ length: Math.floor(dayMinutes / step) }, (_, at) => from.getTime() + (at + 1) * step * minute);
}

/** Returns the UTC offset at a time, in milliseconds. @param {Date} at */
const offsetMillis = (at) => Date.parse(`${isoDate(at)}T${isoTime(at)}Z`) - Math.floor(+at / minute) * minute;

/**
 * Returns how far a daylight saving change moves the clocks forward in the `millis` after `from`; negative if they go
 * back. The shift matters only for fixed slots, whose length may be measured in wall-clock time, so the result is 0 if
 * the rules have no slots.
 * @param {BookingRules} rules @param {Date} from @param {number} millis
 */
export const clockShiftMillis = (rules, from, millis) =>
  rules.slots ? offsetMillis(new Date(+from + millis)) - offsetMillis(from) : 0;

/**
 * Converts a maximum length to elapsed milliseconds. Fixed slots may be measured in wall-clock time, so they can last
 * longer than `minutesMax` when the clocks go back at the end of daylight saving time.
 * @param {BookingRules} rules @param {Date} from @param {number} minutesMax
 */
export const elapsedMillisMax = (rules, from, minutesMax) =>
  minutesMax * minute - Math.min(clockShiftMillis(rules, from, minutesMax * minute), 0);
