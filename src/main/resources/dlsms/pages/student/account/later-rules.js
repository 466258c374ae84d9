/** Shows the booking rules of the coming week, and of periods that have not begun yet, such as exam weeks. */

import { html, nothing } from '../../lib/lit-html.js';
import { fetchAllRules, ask } from '../../shared/api/api.js';
import { isoDate, libraryNow, weekdayList, weekdayOf } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { ruleLists } from '../../shared/domain/rule-texts.js';
import { daysAfter, firstDateOn } from '../../shared/domain/slots.js';
import * as place from '../state/place.js';
import { createReader } from '../state/reads.js';
import { rulesOn } from '../state/requested-period.js';
import * as session from '../state/session.js';

/** @typedef {import('../../shared/domain/booking-rules.js').BookingRules} BookingRules */

/** The maximum number of periods shown, nearest first. */
const periodsMax = 10;

const readPeriods = createReader(async () => {
  const [branch, area] = [place.branch, place.area];
  const groups = ['', ...(session.user?.groups ?? [])];
  const futurePeriods = (await fetchAllRules())
    .filter(
      (each) => (each.branch || branch) === branch && (each.area || area) === area && groups.includes(each.group ?? ''),
    )
    .map((each) => ({ day: each.first_day ?? '', weekdays: each.weekdays ?? [] }))
    .filter(({ day }) => day > isoDate(libraryNow()))
    .sort((one, other) => one.day.localeCompare(other.day));
  const distinctPeriods = new Map(futurePeriods.map((each) => [`${each.day} ${each.weekdays}`, each]));
  const path = `/v1/branches/${encodeURIComponent(branch)}/bookingRules?area=${encodeURIComponent(area)}`;
  return Promise.all(
    [...distinctPeriods.values()]
      .slice(0, periodsMax)
      .map(async (each) => ({ ...each, rules: await ask(`${path}&day=${firstDateOn(each.day, each.weekdays)}`) })),
  );
});

/** Loads the booking rules of future periods. They are reloaded whenever today's rules are. */
export const laterRulesRead = () => readPeriods({ subject: [place.branch, place.area].join(), version: place.rules });

/**
 * Returns the rules, omitting `limits_for_desk_staff` unless the user is desk staff.
 * @param {BookingRules} rules @returns {BookingRules}
 */
function rulesForUser(rules) {
  const permissions = session.user?.permissions ?? [];
  const isDeskStaff = permissions.includes('desk') && !permissions.includes('manage');
  return isDeskStaff ? rules : { ...rules, limits_for_desk_staff: undefined };
}

/**
 * Renders today's rules. If any rule depends on the weekday, renders the rules of the next seven days instead, grouping
 * the days that have the same rules.
 * @param {string[]} groups the user's groups
 */
export function currentRulesView(groups) {
  const week = Array.from({ length: 7 }, (_, days) => daysAfter(isoDate(libraryNow()), days));
  if (!week.some((day) => rulesOn(day).sources?.some((each) => each.weekdays?.length))) {
    return ruleLists(rulesForUser(place.rules), groups);
  }
  /** @type {Map<string, string[]>} */
  const daysByRules = new Map();
  for (const day of week) {
    const key = JSON.stringify(rulesOn(day));
    daysByRules.set(key, [...(daysByRules.get(key) ?? []), day]);
  }
  return [...daysByRules.values()].map(
    (days) => html`
    <h3>${weekdayList(days.map(weekdayOf))}</h3>${ruleLists(rulesForUser(rulesOn(days[0])), groups)}`,
  );
}

/** @param {string[]} groups the user's groups */
export function laterRulesView(groups) {
  const lists = (laterRulesRead().value ?? []).flatMap(({ day, weekdays, rules }) =>
    ruleLists(rulesForUser(rules), groups, day, weekdays),
  );
  return lists.length ? html`<h3>${say('rule.upcoming')}</h3>${lists}` : nothing;
}
