/** Computes a reservation's allowed start times. The rules set the interval, counted from local midnight. */

import { isoDate, toInstant, parseTime, isoTime } from '../base/times.js';
import { daysAfter, slotsOn } from './slots.js';

/** @typedef {import('./booking-rules.js').BookingRules} BookingRules */

const minute = 60_000;
const dayMinutes = 1440;

/** The minimum interval between offered start times, which keeps the list short. */
const stepMinutesMin = 15;

/** Starts are offered up to this many days ahead. */
export const daysAheadMax = 13;

/**
 * The last start time offered is at least this many minutes before closing. If start times are less far apart, for
 * example 15 minutes, the last start may be that close to closing.
 */
const beforeClosingMinutesMin = 60;

/** Returns the smallest multiple of a rule's interval that is at least `stepMinutesMin`. */
export const pickerStep = (step = stepMinutesMin) => Math.ceil(stepMinutesMin / step) * step;

/**
 * Returns the times of a day at intervals of `step` minutes from midnight.
 * @param {string} day
 * @param {number} step
 * @returns {Date[]}
 */
export function timesOfDay(day, step) {
  const midnight = toInstant(day, '00:00').getTime();
  const has24Hours = toInstant(day, '23:59').getTime() - midnight === (dayMinutes - 1) * minute;
  const minuteOffsets = Array.from({ length: Math.ceil(dayMinutes / step) }, (_, at) => at * step);
  if (has24Hours) {
    return minuteOffsets.map((minutes) => new Date(midnight + minutes * minute));
  }
  return minuteOffsets.flatMap((minutes) => {
    // skip times lost to a daylight saving change
    const text = new Date(minutes * minute).toISOString().slice(11, 16);
    const start = toInstant(day, text);
    return isoTime(start) === text ? [start] : [];
  });
}

/** @param {string} day @param {BookingRules} rules @param {Date[]} openings */
function slotStarts(day, rules, openings) {
  const slots = [daysAfter(day, -1), day].flatMap((each) => slotsOn(rules, each));
  const midSlotOpenings = openings.filter((opens) => slots.some(({ start, end }) => start < opens && opens < end));
  return [...slots.map((each) => each.start), ...midSlotOpenings]
    .filter((start) => isoDate(start) === day)
    .sort((one, other) => one.getTime() - other.getTime());
}

/**
 * Returns whether the rules currently allow reservations that start on `day`.
 * @param {string} openingDate the date on which the opening period begins, which determines when it becomes reservable
 * @param {string} day
 * @param {BookingRules} rules
 * @param {Date} now
 */
const isReservable = (openingDate, day, rules, now) =>
  !rules.only_for_now
  && openingDate <= daysAfter(isoDate(now), rules.ahead_days_max ?? 366)
  && day >= daysAfter(isoDate(now), rules.reserve_before_days ?? 0);

/**
 * Returns the start times that the rules allow on a day.
 * @param {string} day
 * @param {BookingRules} rules
 * @param {Date} now
 * @param {Date[]} openings the times at which the place opens; a slot that has begun by then starts at that time
 */
function allowedStartsOn(day, rules, now, openings) {
  const earliest = now.getTime() + (rules.reserve_before_minutes ?? 0) * minute;
  const starts = rules.slots ? slotStarts(day, rules, openings) : timesOfDay(day, pickerStep(rules.start_step_minutes));
  return starts.filter((start, at) => start.getTime() > earliest && start.getTime() !== starts[at - 1]?.getTime());
}

/**
 * Returns the allowed start times after now, grouped by local date.
 * @param {readonly {start_time?: string, end_time?: string}[]} openPeriods
 * @param {BookingRules | ((day: string) => BookingRules)} rules the rules for all days, or a function that returns them
 *     for a day
 * @param {Date} now
 * @returns {Map<string, Date[]>}
 */
export function startsByDate(openPeriods, rules, now) {
  /** @type {Map<string, Date[]>} */
  const days = new Map();
  for (const period of openPeriods) {
    const [opens, closes] = [parseTime(period.start_time), parseTime(period.end_time)];
    const openings = openPeriods.some((each) => each.end_time === period.start_time) ? [] : [opens];
    const dayRules = typeof rules === 'function' ? rules(isoDate(opens)) : rules; // also for the hours after midnight
    const dates = new Set([isoDate(opens), isoDate(new Date(closes.getTime() - 1))]);
    for (const day of [...dates].filter((each) => isReservable(isoDate(opens), each, dayRules, now))) {
      const startLimit =
        closes.getTime() - Math.min(pickerStep(dayRules.start_step_minutes), beforeClosingMinutesMin) * minute;
      const allowedStarts = allowedStartsOn(day, dayRules, now, openings).filter(
        (start) => start >= opens && start.getTime() < startLimit,
      );
      if (allowedStarts.length) {
        days.set(day, [...(days.get(day) ?? []), ...allowedStarts]);
      }
    }
  }
  return days;
}
