/** Writes durations and moments in few words. */

import { clock, date, libraryNow, shortDay } from '../times.js';
import { count, say } from '../words.js';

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
