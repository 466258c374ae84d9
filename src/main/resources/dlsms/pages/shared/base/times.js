/** Formats dates, times and durations in the branch's time zone and the user's locale. */

import { sayCount, locale, say } from './words.js';

/**
 * The branch's time zone. The browser's zone is used until it is set.
 * @type {string | undefined}
 */
let zone;

/**
 * Caches formatters, because creating a formatter costs as much as a thousand format calls.
 * @type {Map<string, Intl.DateTimeFormat>}
 */
const formats = new Map();

/** @param {string | undefined} name such as `Europe/Berlin` */
export function useZone(name) {
  if (name !== zone) {
    zone = name;
    formats.clear();
  }
}

/** Returns the time zone that is used for formatting. */
export const currentZone = () => zone;

/**
 * Formats the times of something that may be in another time zone than the page.
 * @template T
 * @param {string | undefined} name @param {() => T} produce
 */
export function inZone(name, produce) {
  const pageZone = zone;
  useZone(name || pageZone);
  try {
    return produce();
  } finally {
    useZone(pageZone);
  }
}

/**
 * @param {Date} moment
 * @param {Intl.DateTimeFormatOptions} options
 * @param {string} [formatLocale] the locale, by default the user's
 */
function format(moment, options, formatLocale = locale) {
  const key = formatLocale + JSON.stringify(options);
  const formatter = formats.get(key) ?? new Intl.DateTimeFormat(formatLocale, { timeZone: zone, ...options });
  formats.set(key, formatter);
  return formatter.format(moment);
}

/**
 * Formats the time of day so that it stays on one line.
 * @param {Date} moment
 */
export const formatClock = (moment) => format(moment, { hour: 'numeric', minute: '2-digit' }).replace(/ /g, '\u00a0');

/** Formats every time in a text, such as `08:30` or `18:00-24:00`, like {@link formatClock}. @param {string} text */
export const formatTimesOfDay = (text) =>
  text.replace(/(\d+):(\d\d)/g, (_, hours, minutes) =>
    format(new Date(Date.UTC(1970, 0, 1, hours, minutes)), { hour: 'numeric', minute: '2-digit', timeZone: 'UTC' }),
  );

/** Formats opening hours that the API gives as `09:00-12:00, 14:00-18:00`. @param {string} text */
export const formatOpenTimes = (text) => formatTimesOfDay(text).replaceAll('-', ' – ');

/**
 * Formats a full hour for a time axis, such as “2 PM”. In locales where that would be a bare number, the minutes are
 * added: “14:00”.
 * @param {Date} moment
 */
export const formatHour = (moment) => format(moment, { hour: 'numeric' }).replace(/^\d+$/, formatClock(moment));

/**
 * Formats a date with full weekday and month names.
 * @param {Date} moment
 */
export const formatDay = (moment) => format(moment, { weekday: 'long', day: 'numeric', month: 'long' });

/**
 * Formats a date with abbreviated weekday and month names.
 * @param {Date} moment
 */
export const formatShortDay = (moment) => format(moment, { weekday: 'short', day: 'numeric', month: 'short' });

/** Returns the short name of a date's weekday or month. @param {Date} moment @param {'weekday' | 'month'} part */
export const formatDatePart = (moment, part) => format(moment, { [part]: 'short' });

/**
 * Returns the name of a day of the week.
 * @param {number} number 1 for Monday, which is also the first day of 2024
 * @param {'long' | 'short'} length
 */
export const formatWeekday = (number, length = 'long') =>
  format(new Date(Date.UTC(2024, 0, number)), { weekday: length, timeZone: 'UTC' });

/** The days of the week as the API names them. */
export const weekdays = /** @type {const} */ ([
  'MONDAY',
  'TUESDAY',
  'WEDNESDAY',
  'THURSDAY',
  'FRIDAY',
  'SATURDAY',
  'SUNDAY',
]);

/** The index in `weekdays` of the day on which the library's weeks start. */
let weekStart = 0;

/** @param {number | undefined} number the booking rule `week_start`: 1 for Monday, which is the default */
export function useWeekStart(number) {
  weekStart = (number ?? 1) - 1;
}

/**
 * Maps the weekdays in the order of the library's week.
 * @template T
 * @param {(weekday: (typeof weekdays)[number], at: number) => T} map `at` is the index in `weekdays`, so 0 for Monday
 */
export const mapWeek = (map) => weekdays.map((_, days) => (weekStart + days) % 7).map((at) => map(weekdays[at], at));

/** Returns how many days of the library's week come before a date. @param {string} day such as `2026-12-24` */
export const daysIntoWeek = (day) => (weekdays.indexOf(weekdayOf(day)) - weekStart + 7) % 7;

/** @param {string} day such as `2026-12-24` */
export const weekdayOf = (day) => weekdays[(new Date(day).getUTCDay() + 6) % 7];

/** @param {readonly string[]} days as the API names them @param {'long' | 'short'} [length] */
export const weekdayList = (days, length) =>
  new Intl.ListFormat(locale).format(
    mapWeek((each, at) => (days.includes(each) ? [formatWeekday(at + 1, length)] : [])).flat(),
  );

/**
 * Formats a date with its year, for periods that last months.
 * @param {Date} moment
 */
export const formatFullDate = (moment) => format(moment, { dateStyle: 'medium' });

/**
 * Formats a calendar date with its year. The result does not depend on the time zone.
 * @param {string} day such as `2027-04-01`
 */
export const formatDate = (day) => format(new Date(day), { dateStyle: 'medium', timeZone: 'UTC' });

/**
 * Formats the last day of a period, given its exclusive end (often midnight).
 * @param {Date} end
 */
export const formatLastDay = (end) => formatFullDate(new Date(end.getTime() - 1));

/**
 * Formats a date for an input field, such as `2026-12-24`.
 * @param {Date} moment
 */
export const isoDate = (moment) => format(moment, { year: 'numeric', month: '2-digit', day: '2-digit' }, 'sv-SE');

/**
 * Formats a time for an input field, such as `08:30`.
 * @param {Date} moment
 */
export const isoTime = (moment) => format(moment, { hour: '2-digit', minute: '2-digit' }, 'sv-SE');

/**
 * Converts a local date and time in the branch's time zone to an instant. As on the server, an ambiguous time resolves
 * to the earlier instant, and a skipped time moves forward by the length of the gap.
 * @param {string} date such as `2026-12-24`
 * @param {string} time such as `08:30`
 */
export function toInstant(date, time) {
  const wallTime = Date.parse(`${date}T${time}Z`);
  const wallTimeAt = (/** @type {number} */ at) =>
    Date.parse(
      `${format(
        new Date(at),
        {
          year: 'numeric',
          month: '2-digit',
          day: '2-digit',
          hour: '2-digit',
          minute: '2-digit',
        },
        'sv-SE',
      ).replace(' ', 'T')}Z`,
    );
  const withOffsetAt = (/** @type {number} */ at) => wallTime - (wallTimeAt(at) - at);
  const candidates = [-1, 1].map((days) => withOffsetAt(wallTime + days * 86_400_000));
  return new Date(candidates.find((each) => wallTimeAt(each) === wallTime) ?? candidates[0]);
}

/**
 * Returns the end of a period that was converted from local times. A start in the skipped hour moves forward, and may
 * reach the end. As on the server, the period then keeps its length.
 * @param {Date} start @param {Date} end @param {number} lengthMillis
 */
export const endAfter = (start, end, lengthMillis) => (end > start ? end : new Date(+start + lengthMillis));

/** Clock offsets up to this value are ignored, because nodes report the time only to the second. */
const ignoredOffsetMillisMax = 3_000;

/** The server's clock minus this device's clock, in milliseconds. */
let clockOffsetMillis = 0;

/** Returns the current server time, which is authoritative for deadlines. A phone's clock may be minutes off. */
export const libraryNow = () => new Date(Date.now() + clockOffsetMillis);

/** @param {string | null} date the `Date` header of a response */
export function setClock(date) {
  const difference = Date.parse(date ?? '') - Date.now();
  if (!Number.isNaN(difference)) {
    clockOffsetMillis = Math.abs(difference) > ignoredOffsetMillisMax ? difference : 0;
  }
}

/**
 * Parses a timestamp from the API.
 * @param {string | undefined} text
 */
export const parseTime = (text) => new Date(text ?? 0);

const minute = 60_000;

export const dayMillis = 1440 * minute;

/** @param {number} minutes */
export function formatMinutes(minutes) {
  const [hours, rest] = [Math.floor(minutes / 60), minutes % 60];
  if (!hours) {
    return say('span.minutes', { minutes: rest });
  }
  return rest ? say('span.hours-minutes', { hours, minutes: rest }) : say('span.hours', { hours });
}

/**
 * Formats a time, adding the date unless it is today.
 * @param {Date} moment
 */
export const formatTimeOrDate = (moment) =>
  isoDate(moment) === isoDate(libraryNow()) ? formatClock(moment) : formatDayAndTime(moment);

/** Formats a moment with its day, even if that is today. @param {Date} moment */
export const formatDayAndTime = (moment) => `${formatShortDay(moment)}, ${formatClock(moment)}`;

/**
 * Formats the end of a period. The day is included if the period lasts 12 hours or more and runs past midnight.
 * Otherwise a 25-hour period would appear as "09:00 – 10:00" and be read as one hour. Emails follow the same rule.
 * @param {Date} until @param {Date} from
 */
export function formatEnd(until, from = libraryNow()) {
  const isLong = until.getTime() - from.getTime() >= 720 * minute;
  return isLong && isoDate(new Date(until.getTime() - 1)) !== isoDate(from)
    ? formatDayAndTime(until)
    : formatClock(until);
}

/** @param {Date} from @param {Date} until */
export const formatPeriod = (from, until) => `${formatTimeOrDate(from)} – ${formatEnd(until, from)}`;

/**
 * Formats a period from the API, always with its first day. A wait without an end has only its start.
 * @param {string | undefined} start @param {string | undefined} end
 */
export const formatDatedPeriod = (start, end) =>
  start === end
    ? formatDayAndTime(parseTime(start))
    : `${formatDayAndTime(parseTime(start))} – ${formatEnd(parseTime(end), parseTime(start))}`;

/**
 * Formats the time remaining until `moment`.
 * @param {Date} moment
 */
export function formatTimeLeft(moment) {
  const minutes = Math.floor((moment.getTime() - libraryNow().getTime()) / minute);
  if (minutes < 1) {
    return say('span.soon');
  }
  return minutes < 1440 ? formatMinutes(minutes) : sayCount('span.days', Math.floor(minutes / 1440));
}

/**
 * Returns the number of calendar days from today: 1 for any time tomorrow.
 * @param {Date} moment
 */
export const daysUntil = (moment) => (Date.parse(isoDate(moment)) - Date.parse(isoDate(libraryNow()))) / dayMillis;

/**
 * Returns the time to display for a deadline. Midnight becomes 23:59, because "10 Jan, 00:00" suggests that
 * 10 January is still in time.
 * @param {Date} moment
 */
export function shownDeadline(moment, timeZone = zone) {
  const isMidnight = format(moment, { hour: '2-digit', minute: '2-digit', timeZone }, 'sv-SE') === '00:00';
  return isMidnight ? new Date(moment.getTime() - minute) : moment;
}

/**
 * Formats a deadline from the API, adding the date unless it is today.
 * @param {string | undefined} text
 */
export const formatDeadline = (text) => formatTimeOrDate(shownDeadline(parseTime(text)));
