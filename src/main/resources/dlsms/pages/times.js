/** Writes dates, times and durations in the time zone of the branch and in the format of the reader. */

import { count, locale, say } from './words.js';

/** @type {string | undefined} the browser's own until the branch's is known */
let zone;

/** @type {Map<string, Intl.DateTimeFormat>} kept because creating one takes as long as using it a thousand times */
const formats = new Map();

/** @param {string | undefined} name such as `Europe/Berlin` */
export function useZone(name) {
  if (name !== zone) {
    zone = name;
    formats.clear();
  }
}

/** The time zone in which times are written. */
export const zoneNow = () => zone;

/** @param {Date} moment @param {Intl.DateTimeFormatOptions} how @param {string} [written] another locale */
function format(moment, how, written = locale) {
  const key = written + JSON.stringify(how);
  const known = formats.get(key) ?? new Intl.DateTimeFormat(written, { timeZone: zone, ...how });
  formats.set(key, known);
  return known.format(moment);
}

/** @param {Date} moment */
export const clock = (moment) => format(moment, { hour: 'numeric', minute: '2-digit' });

/** The hour alone, for a scale. @param {Date} moment */
export const hourOf = (moment) => format(moment, { hour: 'numeric' });

/** The day with its weekday, in full. @param {Date} moment */
export const day = (moment) => format(moment, { weekday: 'long', day: 'numeric', month: 'long' });

/** The day with its weekday, abbreviated for narrow places. @param {Date} moment */
export const shortDay = (moment) => format(moment, { weekday: 'short', day: 'numeric', month: 'short' });

/** The day with its year, for times that last for months. @param {Date} moment */
export const fullDate = (moment) => format(moment, { dateStyle: 'medium' });

/**
 * Formats a calendar date with its year. The result does not depend on the time zone.
 * @param {string} day such as `2027-04-01`
 */
export const calendarDay = (day) => format(new Date(day), { dateStyle: 'medium', timeZone: 'UTC' });

/** The last day of a time that ends at this moment, which is often midnight. @param {Date} end */
export const lastDay = (end) => fullDate(new Date(end.getTime() - 1));

/** The date in the format of an input field, such as `2026-12-24`. @param {Date} moment */
export const date = (moment) => format(moment, { year: 'numeric', month: '2-digit', day: '2-digit' }, 'sv-SE');

/** The time in the format of an input field, such as `08:30`. @param {Date} moment */
export const timeOfDay = (moment) => format(moment, { hour: '2-digit', minute: '2-digit' }, 'sv-SE');

/**
 * Returns the moment at which clocks in the branch show this date and time.
 *
 * @param {string} date such as `2026-12-24`
 * @param {string} time such as `08:30`
 */
export function moment(date, time) {
  const wall = Date.parse(`${date}T${time}Z`);
  const shows = (/** @type {number} */ at) =>
    Date.parse(`${format(new Date(at), {
      year: 'numeric', month: '2-digit', day: '2-digit', hour: '2-digit', minute: '2-digit',
    }, 'sv-SE').replace(' ', 'T')}Z`);
  const near = wall - (shows(wall) - wall);
  return new Date(near - (shows(near) - wall)); // once more, in case the clocks change in between
}

/** A smaller difference between the clocks is ignored: nodes send their time in whole seconds. */
const errorMillisMax = 3_000;

/** The library's clock minus the clock of this device, in milliseconds. */
let ahead = 0;

/** The current time by which nodes check deadlines: the clocks of phones may be wrong by minutes. */
export const libraryNow = () => new Date(Date.now() + ahead);

/** @param {string | null} date the header `Date` of an answer */
export function setClock(date) {
  const difference = Date.parse(date ?? '') - Date.now();
  if (!Number.isNaN(difference)) {
    ahead = Math.abs(difference) > errorMillisMax ? difference : 0;
  }
}

/** Parses a time from a message of the API. @param {string | undefined} text */
export const time = (text) => new Date(text ?? 0);

const minute = 60_000;

/** @param {number} minutes */
export function span(minutes) {
  const [hours, rest] = [Math.floor(minutes / 60), minutes % 60];
  if (!hours) {
    return say('span.minutes', { minutes: rest });
  }
  return rest ? say('span.hours-minutes', { hours, minutes: rest }) : say('span.hours', { hours });
}

/** The time of day, with the day unless it is today. @param {Date} moment */
export const when = (moment) =>
  (date(moment) === date(libraryNow()) ? clock(moment) : `${shortDay(moment)}, ${clock(moment)}`);

/** @param {Date} from @param {Date} until */
export const period = (from, until) => `${when(from)} – ${clock(until)}`;

/** The time that remains until then. @param {Date} moment */
export function left(moment) {
  const minutes = Math.floor((moment.getTime() - libraryNow().getTime()) / minute);
  if (minutes < 1) {
    return say('span.soon');
  }
  const days = Math.round(minutes / 1440);
  return minutes < 1440 ? span(minutes) : count('span.day', 'span.days', days);
}
