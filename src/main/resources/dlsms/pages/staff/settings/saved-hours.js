/** Compares a change of opening hours with the hours that are saved. */

import { ask } from '../../shared/api/api.js';
import { formatDate, formatTimesOfDay, mapWeek } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { conflictingFields, conflictText } from '../common/guarded-save.js';
import { weekdayName } from '../common/weekdays.js';

/** @typedef {import('../common/desk.js').Schemas['OpeningHours']} OpeningHours */
/** @typedef {{branch: string, area: string}} Place */
/** @typedef {(hours: Partial<OpeningHours> | undefined) => Record<string, string>} Describe values by label */

/** @param {OpeningHours[]} all @param {Place} place */
export const hoursOf = (all, { branch, area }) =>
  all.find((each) => (each.branch ?? '') === branch && (each.area ?? '') === area);

/** @param {{opens?: string, closes?: string}[]} times */
const timesText = (times) =>
  times.map(({ opens = '', closes = '' }) => `${formatTimesOfDay(opens)} – ${formatTimesOfDay(closes)}`).join(', ')
  || say('staff.closed');

/** @type {Describe} */
export function describeWeek(hours) {
  const hasWeek = hours?.week?.length || hours?.closed_all_week;
  const days = mapWeek((day, at) => [
    weekdayName(at, 'short'),
    hasWeek ? timesText(hours.week?.filter((each) => each.days?.includes(day)) ?? []) : '',
  ]);
  return { ...Object.fromEntries(days), [say('staff.time-zone')]: hours?.time_zone ?? '' };
}

/** @param {string[]} dates @returns {Describe} */
export const describeDays = (dates) => (hours) =>
  Object.fromEntries(
    dates.map((date) => {
      const day = hours?.special_days?.find((each) => each.date === date);
      return [formatDate(date), day ? [timesText(day.open_times ?? []), day.reason].filter(Boolean).join(', ') : ''];
    }),
  );

/**
 * Returns the function that reloads a place's hours before a save, and reports what a colleague has changed.
 * @param {OpeningHours[]} shown the hours that the page shows @param {Place} place
 * @returns {(describe: Describe, request: object) => Promise<import('../common/guarded-save.js').Latest>}
 */
export function watchHours(shown, place) {
  let seen = hoursOf(shown, place);
  return async (describe, request) => {
    const { opening_hours: all, revision } = await ask('/v1/openingHours');
    const latest = describe(hoursOf(all, place));
    const labels = conflictingFields(describe(request), describe(seen), latest);
    seen = hoursOf(all, place);
    return { revision, conflict: conflictText(labels.map((label) => [label, latest[label]])) };
  };
}
