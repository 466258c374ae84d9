/** Loads the days of the current area. The overview has two weeks, and later days are requested when needed. */

import { ask } from '../../shared/api/api.js';
import { isoDate, libraryNow, useWeekStart } from '../../shared/base/times.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { branchPath } from './overview.js';
import * as place from './place.js';
import * as selection from './selection.js';

/** @typedef {import('./types.js').Schemas} Schemas */
/** @typedef {import('../../shared/domain/booking-rules.js').BookingRules} BookingRules */
/** @typedef {{days: Schemas['BookingDay'][], rules: Record<string, BookingRules>}} Days */

/** The most days that one request returns. */
const daysPerRequest = 62;

/** Counts the overviews, so that the days of an earlier one are dropped. */
let overviewCount = 0;

/** @param {Record<string, BookingRules>} rules @param {Record<string, Schemas['CheckInTerms']>} terms */
const withCheckInTerms = (rules, terms) =>
  Object.fromEntries(Object.entries(rules).map(([date, each]) => [date, { ...each, checkIn: terms[date] }]));

/** Replaces the area's rules and days. @param {Schemas['PlaceOverview']} overview */
export async function useDays(overview) {
  const count = ++overviewCount;
  const rules = { ...overview.booking_rules, checkIn: overview.check_in_terms };
  const near = {
    days: overview.booking_days,
    rules: withCheckInTerms(overview.later_rules, overview.later_check_in_terms),
  };
  const date = selection.start
    ? isoDate(selection.start)
    : daysAfter(isoDate(libraryNow()), rules.reserve_before_days ?? 0);
  const loaded = isLoaded(near, date) ? near : await loadThrough(near, date);
  if (count === overviewCount && overview.branch === place.branch) {
    store(rules, loaded);
  }
}

/** Adds the days up to a date. @param {string} date */
export async function loadDaysThrough(date) {
  const { days, laterRules, rules } = place;
  const loaded = days && (await loadThrough({ days: [...days], rules: laterRules }, date));
  if (loaded && rules === place.rules && loaded.days.length > (place.days?.length ?? Infinity)) {
    store(rules, loaded);
  }
}

/** The day after `date` is needed too, because a stay may end on it. @param {Days} known @param {string} date */
const isLoaded = ({ days }, date) => days[days.length - 1].date > date;

/** @param {Days} known @param {string} date @returns {Promise<Days>} */
async function loadThrough(known, date) {
  if (isLoaded(known, date)) {
    return known;
  }
  const from = daysAfter(known.days[known.days.length - 1].date, 1);
  const query = `?day_count=${daysPerRequest}&from_date=${from}&area=${encodeURIComponent(place.area)}`;
  const more = await ask(`${branchPath(place.branch)}/bookingDays${query}`);
  const rules = { ...known.rules, ...withCheckInTerms(more.booking_rules, more.check_in_terms) };
  return loadThrough({ days: [...known.days, ...more.days], rules }, date);
}

/** @param {BookingRules} rules @param {Days} loaded */
function store(rules, loaded) {
  useWeekStart(rules.week_start);
  place.setRules(rules, loaded.rules);
  place.setDays(loaded.days);
}
