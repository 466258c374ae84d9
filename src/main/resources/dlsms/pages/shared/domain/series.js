/** The dates of a series of reservations. */

import { endAfter, isoDate, isoTime, toInstant, weekdayOf, daysIntoWeek } from '../base/times.js';
import { daysAfter } from './slots.js';

/** @typedef {{weekdays: readonly string[], intervalWeeks: number}} Pattern the weekdays are named as in the API */

/** No reservation can start further ahead than this. */
export const daysAheadMax = 366;

/**
 * Returns the dates from `first` on. The week of `first` is one of those in the series.
 * @param {string} first @param {Pattern} pattern @param {number} countMax
 */
export function seriesDates(first, pattern, countMax) {
  return Array.from({ length: daysAheadMax }, (_, days) => daysAfter(first, days))
    .filter(
      (date, days) =>
        pattern.weekdays.includes(weekdayOf(date))
        && Math.floor((daysIntoWeek(first) + days) / 7) % pattern.intervalWeeks === 0,
    )
    .slice(0, countMax);
}

/**
 * Moves a period from the date `first` to another one. It keeps its local times, even across a daylight saving change.
 * @param {{from: Date, until: Date}} period @param {string} first @param {string} date
 */
export function periodOn({ from, until }, first, date) {
  const days = (Date.parse(date) - Date.parse(first)) / 86_400_000;
  const move = (/** @type {Date} */ at) => (days ? toInstant(daysAfter(isoDate(at), days), isoTime(at)) : at);
  return { start_time: move(from), end_time: endAfter(move(from), move(until), +until - +from) };
}

/** Adds or removes a weekday, but keeps the last one. @param {readonly string[]} chosen @param {string} weekday */
export function toggleWeekday(chosen, weekday) {
  const others = chosen.filter((each) => each !== weekday);
  return others.length < chosen.length && others.length ? others : [...others, weekday];
}
