/** Computes the reports' figures from the API's responses, and formats them for the user's locale. */

import { dayMillis } from '../../shared/base/times.js';
import { sayCount, locale } from '../../shared/base/words.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */
/** @typedef {Schemas['BranchReport']} Report */
/** @typedef {Schemas['AreaReport']} Area */
/** @typedef {string | number | undefined} Figure a number from the API, which sends large numbers as strings */
/** @typedef {{past_open_minutes?: Figure, used_minutes?: Figure}} Minutes */

/** @template T @param {T[]} list @param {(each: T) => Figure} figure */
export const sum = (list, figure) => list.reduce((total, each) => total + Number(figure(each) ?? 0), 0);

/**
 * Returns a part as a fraction of the whole. It is at most 1, which the minutes of days before the upgrade to release
 * 2.0 can exceed.
 * @param {Figure} part
 * @param {Figure} whole
 */
export const fraction = (part, whole) => (Number(whole) ? Math.min(Number(part ?? 0) / Number(whole), 1) : 0);

/**
 * Returns the occupancy: the fraction of the elapsed opening time in which the seats were used.
 * @param {Minutes} minutes
 */
export const occupancyOf = (minutes) => fraction(minutes.used_minutes, minutes.past_open_minutes);

/** @param {Minutes} minutes */
export const wasOpen = (minutes) => Number(minutes.past_open_minutes ?? 0) > 0;

/**
 * Returns a copy of the list, sorted by descending occupancy.
 * @template {Minutes} T
 * @param {T[]} list
 */
export const fullestFirst = (list) => [...list].sort((one, other) => occupancyOf(other) - occupancyOf(one));

/**
 * Sums a report's figures across all areas.
 * @param {Report} report
 */
export const totals = ({ areas }) => ({
  past_open_minutes: sum(areas, (each) => each.past_open_minutes),
  used_minutes: sum(areas, (each) => each.used_minutes),
  seats: sum(areas, (each) => each.seats),
  used: sum(areas, (each) => each.used),
  no_shows: sum(areas, (each) => each.no_shows),
  no_show_minutes: sum(areas, (each) => each.no_show_minutes),
  no_show_booked_minutes: sum(areas, (each) => each.no_show_booked_minutes),
});

/**
 * Returns the fraction of due reservations that were no-shows.
 * @param {{used: number, no_shows: number}} counts
 */
export const noShowRate = (counts) => fraction(counts.no_shows, counts.used + counts.no_shows);

/**
 * Sums the areas' minutes for each hour of the week in which at least one area was open.
 * @param {Area[]} areas
 */
export function hourlyTotals(areas) {
  /** @type {Map<number, {weekday: number, hour: number, past_open_minutes: number, used_minutes: number}>} */
  const totalsByHour = new Map();
  for (const { weekday, hour, past_open_minutes: openMinutes, used_minutes: usedMinutes } of areas.flatMap(
    (each) => each.hours,
  )) {
    const total = totalsByHour.get(weekday * 24 + hour) ?? { weekday, hour, past_open_minutes: 0, used_minutes: 0 };
    total.past_open_minutes += Number(openMinutes);
    total.used_minutes += Number(usedMinutes);
    totalsByHour.set(weekday * 24 + hour, total);
  }
  return [...totalsByHour]
    .sort(([one], [other]) => one - other)
    .map(([, total]) => total)
    .filter(wasOpen);
}

/**
 * Returns every day of the period with its minutes. Closed days get zero minutes.
 * @param {Report} report
 */
export function dailyTotals(report) {
  const byDay = new Map(report.days.map((each) => [each.day, each]));
  return Array.from({ length: dayCount(report.first_day, report.last_day) }, (_, at) => {
    const day = addDays(report.first_day, at);
    return byDay.get(day) ?? { day, past_open_minutes: 0, used_minutes: 0 };
  });
}

/**
 * Returns the number of minutes in which at least `seats` seats of the area were reserved.
 * @param {Area} area
 * @param {number} seats
 */
export const minutesWithAtLeast = (area, seats) =>
  sum(area.minutes_by_reserved_seats.slice(Math.max(seats - 1, 0)), Number);

/**
 * Returns the reserved seat-minutes that would have exceeded a capacity of `seats` seats.
 * @param {Area} area
 * @param {number} seats
 */
export const minutesOverCapacity = (area, seats) =>
  sum(
    area.minutes_by_reserved_seats.slice(seats).map((minutes, at) => Number(minutes) * (at + 1)),
    Number,
  );

// Dates are strings such as `2026-12-24`. They have no time zone, so they are computed and formatted in UTC.

/** @param {string} day @param {number} days */
export const addDays = (day, days) => new Date(Date.parse(day) + days * dayMillis).toISOString().slice(0, 10);

/**
 * Returns the number of days from `first` to `last`, inclusive.
 * @param {string} first
 * @param {string} last
 */
export const dayCount = (first, last) => (Date.parse(last) - Date.parse(first)) / dayMillis + 1;

/** @param {Intl.DateTimeFormatOptions} options */
const dateFormat = (options) => new Intl.DateTimeFormat(locale, { timeZone: 'UTC', ...options });

const fullDateFormat = dateFormat({ day: 'numeric', month: 'long', year: 'numeric' });
const weekdayFormat = dateFormat({ weekday: 'long', day: 'numeric', month: 'long' });
const shortDateFormat = dateFormat({ day: 'numeric', month: 'short' });
const clockFormat = dateFormat({ hour: 'numeric', minute: '2-digit' });

/** @param {Report} report */
export const reportPeriod = (report) =>
  fullDateFormat.formatRange(new Date(report.first_day), new Date(report.last_day));

/** @param {string} day */
export const dayName = (day) => weekdayFormat.format(new Date(day));

/** @param {string} day */
export const shortDayName = (day) => shortDateFormat.format(new Date(day));

/** @param {number} hour */
export const formatHour = (hour) => clockFormat.format(hour * 3_600_000);

export const formatPercent = new Intl.NumberFormat(locale, { style: 'percent', maximumFractionDigits: 0 }).format;

export const formatNumber = new Intl.NumberFormat(locale, { maximumFractionDigits: 1 }).format;

/**
 * Converts minutes to hours, with one decimal place below ten hours.
 * @param {Figure} minutes
 */
export const toHours = (minutes) =>
  Number(minutes) < 600 ? Math.round(Number(minutes) / 6) / 10 : Math.round(Number(minutes) / 60);

/** @param {Figure} minutes */
export const formatHours = (minutes) => formatNumber(toHours(minutes));

/** @param {Figure} minutes */
export const formatSeatHours = (minutes) =>
  sayCount('report.seat-hours', toHours(minutes), { hours: formatHours(minutes) });
