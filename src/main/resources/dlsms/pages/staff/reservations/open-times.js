/** The opening times of the branch and its areas on the day that the "Today" page shows. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDay, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { mergedPeriods } from '../../shared/domain/availability.js';
import { areaName, desk, branchPath, fetchAllHours, may, refreshAreas } from '../common/desk.js';
import { dayAndTime } from './reservation.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */
/** @typedef {{start: number, end: number}} Period */

/** The number of days to search for the next opening. */
const daysAhead = 31;

let cachedHours = {
  of: '',
  /** The opening periods of areas that have their own hours. The empty key is the branch itself. */
  periods: /** @type {Map<string, Period[]>} */ (new Map()),
};

export function invalidateOpenTimes() {
  cachedHours.of = '';
}

/** @param {Schemas['OpenDay']} day @returns {Promise<typeof cachedHours>} for `useOpenTimes` */
export async function loadOpenTimes(day) {
  const { branch } = desk;
  const cacheKey = [branch, day.date, desk.live?.settingsVersion].join();
  if (cachedHours.of === cacheKey) {
    return cachedHours;
  }
  // Start a day earlier, because that day's opening period may last past midnight.
  const previousDay = new Date(Date.parse(day.date ?? '') - 24 * 3_600_000).toISOString().slice(0, 10);
  /** @param {string} area @returns {Promise<[string, Period[]]>} */
  const load = async (area) => [
    area,
    mergedPeriods(
      (
        await ask(
          `${branchPath(branch)}/openDays?from_date=${previousDay}&day_count=${daysAhead}&area=${encodeURIComponent(
            area,
          )}`,
        )
      ).days,
    ),
  ];
  const [allHours, branchPeriods] = await Promise.all([fetchAllHours(), load(''), refreshAreas()]);
  const areasWithOwnHours = desk.areas.filter(({ id }) =>
    allHours.some((each) => each.branch === branch && each.area === id),
  );
  return {
    of: cacheKey,
    periods: new Map([branchPeriods, ...(await Promise.all(areasWithOwnHours.map(({ id = '' }) => load(id))))]),
  };
}

/** @param {typeof cachedHours} loadedHours */
export function useOpenTimes(loadedHours) {
  cachedHours = loadedHours;
}

/**
 * Returns an area's opening periods on the given day.
 * @param {Schemas['OpenDay']} day
 * @param {string} [area]
 */
export function openPeriodsOn(day, area = '') {
  const [start, end] = [parseTime(day.start_time).getTime(), parseTime(day.end_time).getTime()];
  return (cachedHours.periods.get(area) ?? cachedHours.periods.get('') ?? [])
    .filter((each) => each.start < end && each.end > start)
    .map((each) => ({ start: Math.max(each.start, start), end: Math.min(each.end, end) }));
}

/**
 * Renders a notice that the branch is closed on this day, with the reason and the next opening time.
 * @param {Schemas['OpenDay']} day
 */
export function closedNotice(day) {
  if (day.open_periods?.length) {
    return nothing;
  }
  const nextPeriod = cachedHours.periods.get('')?.find((each) => each.start >= parseTime(day.end_time).getTime());
  const openAreas = desk.areas.filter(({ id = '' }) => cachedHours.periods.has(id) && openPeriodsOn(day, id).length);
  return html`
    <p class="closed-day"><b>${say('today.closed-on', { day: formatDay(parseTime(day.start_time)) })}</b>
      ${day.reason ? html`<bdi>${day.reason}</bdi>` : nothing}
      ${
        openAreas.length
          ? html`<span>${say('today.open-areas', { areas: openAreas.map(({ id }) => areaName(id)).join(', ') })}
        </span>`
          : nothing
      }
      ${
        nextPeriod
          ? html`<span>${say('today.opens-again', {
              time: dayAndTime(new Date(nextPeriod.start).toISOString()),
            })}</span>`
          : nothing
      }
      ${may('manage') ? html`<a href="#hours">${say('staff.hours')}</a>` : nothing}</p>`;
}
