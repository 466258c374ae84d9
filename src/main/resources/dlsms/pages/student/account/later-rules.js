/** Shows the booking rules of periods that have not begun yet, such as exam weeks. */

import { ask } from '../../api.js';
import { html, nothing } from '../../lib/lit-html.js';
import { date, libraryNow } from '../../times.js';
import { say } from '../../words.js';
import { page, show } from '../page.js';
import { ruleLists } from './rules.js';

/** @typedef {import('../page.js').BookingRules} BookingRules */

/** The maximum number of periods shown, nearest first. */
const periodsMax = 10;

const state = {
  /**
   * Today's rules at the time of loading. The periods are reloaded whenever these are.
   * @type {BookingRules | undefined}
   */
  loadedFor: undefined,
  /** @type {{day: string, rules: BookingRules}[]} */
  periods: [],
};

/** @param {string} group the user's group */
async function load(group) {
  const { branch, area, rules: current } = page;
  state.loadedFor = current;
  /** @type {BookingRules[]} */
  const all = (await ask('/v1/bookingRules')).booking_rules ?? [];
  const days = all
    .filter((each) => (each.branch || branch) === branch && (each.area || area) === area
      && (each.group || group) === group)
    .map((each) => each.first_day ?? '').filter((day) => day > date(libraryNow()));
  const path = `/v1/branches/${encodeURIComponent(branch)}/bookingRules?area=${encodeURIComponent(area)}`;
  const periods = await Promise.all([...new Set(days)].sort().slice(0, periodsMax)
    .map(async (day) => ({ day, rules: await ask(`${path}&day=${day}`) })));
  if (state.loadedFor === current) {
    state.periods = periods;
    show();
  }
}

/** @param {string} group the user's group */
export function laterRules(group) {
  if (state.loadedFor !== page.rules) {
    load(group).catch(() => {}); // today's rules remain readable offline
  }
  const lists = state.periods.flatMap(({ day, rules }) => ruleLists(rules, group, day));
  return lists.length ? html`<h3>${say('rule.upcoming')}</h3>${lists}` : nothing;
}
