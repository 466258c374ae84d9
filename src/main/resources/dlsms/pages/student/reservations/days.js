/** The booking rules for upcoming days. They differ from today's if staff have set rules for a date range. */

import { ask } from '../../api.js';
import { date, libraryNow } from '../../times.js';
import { page, show } from '../page.js';
import { daysAfter } from './slots.js';
import { daysMax } from './starts.js';

/** @typedef {import('../page.js').BookingRules} BookingRules */

const known = {
  /**
   * Today's rules as of the last load. A change triggers a reload of the other days' rules.
   * @type {BookingRules | undefined}
   */
  beside: undefined,
  place: '',
  /** @type {Map<string, BookingRules>} only the days whose rules differ from today's */
  byDay: new Map(),
};

const placeNow = () => String([page.branch, page.area]);

/**
 * Returns the area's rules for a day, falling back to today's rules while loading.
 * @param {string} day
 */
export const rulesOn = (day) => (known.place === placeNow() && known.byDay.get(day)) || page.rules;

/** Loads the rules of the coming days if today's rules have been reloaded since the last call. */
export function keepDays() {
  if (page.open && known.beside !== page.rules) {
    known.beside = page.rules;
    load().catch(() => {}); // the server still enforces the rules
  }
}

async function load() {
  const place = placeNow();
  const path = `/v1/branches/${encodeURIComponent(page.branch)}/bookingRules?area=${encodeURIComponent(page.area)}`;
  /** @type {{booking_rules: BookingRules[]}} */
  const { booking_rules: all } = await ask('/v1/bookingRules');
  const dated = all.filter((each) => each.first_day);
  const periodOf = (/** @type {string} */ day) =>
    dated.map(({ first_day: first = '', last_day: last = '' }) => first <= day && day <= last).join();
  const today = date(libraryNow());
  const days = Array.from({ length: daysMax }, (_, at) => daysAfter(today, at + 1))
    .filter((day) => periodOf(day) !== periodOf(today));
  /**
   * The rules by date range, so that each range needs only one request.
   * @type {Map<string, BookingRules>}
   */
  const byPeriod = new Map();
  await Promise.all([...new Map(days.map((day) => [periodOf(day), day]))]
    .map(async ([period, day]) => byPeriod.set(period, await ask(`${path}&day=${day}`))));
  if (place === placeNow()) {
    known.place = place;
    known.byDay = new Map(days.map((day) => [day, byPeriod.get(periodOf(day)) ?? page.rules]));
    show();
  }
}
