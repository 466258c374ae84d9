/** Loads the reports for a period and shows them in tabs, as questions and answers and as the figures of each area. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { askLong } from '../../shared/api/long-read.js';
import { daysIntoWeek, formatTimesOfDay, isoDate, libraryNow } from '../../shared/base/times.js';
import { byName, language, sayCount, say } from '../../shared/base/words.js';
import { withProgress } from '../../shared/ui/progress.js';
import { tabs, inputValue } from '../common/components.js';
import { areaName, branchName, desk, refreshInBackground, branchPath, show } from '../common/desk.js';
import { loadPageData, withPageData } from '../common/view-state.js';
import { weekdayName } from '../common/weekdays.js';
import { downloadLink } from '../imports/export.js';
import { proofMethods } from '../reservations/reservation.js';
import { occupancySection, groupsSection, noShowsSection, peakTimesSection, areasSection } from './report-answers.js';
import { whatIfSection, resetWhatIf } from './report-changes.js';
import { bar, heatMap } from './report-charts.js';
import { roundsSection, unmetSection } from './report-demand.js';
import {
  dayCount,
  fullestFirst,
  formatNumber,
  formatPercent,
  addDays,
  fraction,
  totals,
  occupancyOf,
  hourlyTotals,
} from './report-figures.js';
import { loansSection } from './report-loans.js';
import { pictureSection } from './report-picture.js';
import { boardSection } from './report-year.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */
/** @typedef {import('./report-figures.js').Report} Report */

/**
 * @typedef {object} Received the responses received so far for one branch and period
 * @property {Report} [report]
 * @property {Report} [before] the report on the preceding period of the same length
 * @property {import('./report-answers.js').Place[]} [branches]
 * @property {import('../../shared/ui/library.js').Library} [library]
 */

const daysMax = 366;

/** The earliest accepted date. Browsers report years such as 0002 and 0020 while the user types 2026. */
const earliestDay = '2000-01-01';

const state = { first: '', last: '', received: /** @type {Received} */ ({}) };

const query = (first = state.first, last = state.last) => `first_day=${first}&last_day=${last}`;

const isValidPeriod = () =>
  state.first >= earliestDay && state.first <= state.last && dayCount(state.first, state.last) <= daysMax;

/** @param {string} branch @param {string} days @returns {Promise<Report>} */
const fetchReport = (branch, days) => askLong(`${branchPath(branch)}/report?${days}`);

/** @param {{first?: string, last?: string}} days */
function selectPeriod(days) {
  const responses = {};
  Object.assign(state, days, { received: responses });
  resetWhatIf();
  if (desk.branch && isValidPeriod()) {
    loadPageData(() => readPeriod(responses));
  }
  show();
}

/** @param {Received} responses */
async function readPeriod(responses) {
  const [report, library] = await Promise.all([fetchReport(desk.branch, query()), ask('/v1/library')]);
  report.areas.sort((one, other) => byName(areaName(one.area), areaName(other.area)));
  Object.assign(responses, { report, library });
  refreshInBackground(() =>
    withProgress(
      () => readComparisons(responses, report),
      () => isCurrent(responses),
    ),
  );
}

/** @param {Received} responses */
const isCurrent = (responses) => responses === state.received && desk.page === reportsPage;

/**
 * Loads the other reports sequentially, because each scans the history. Stops if the period or the page has changed.
 * @param {Received} responses
 * @param {Report} report
 */
async function readComparisons(responses, report) {
  const { branch } = desk;
  const { first, last } = state;
  if (!isCurrent(responses) || !hasHistory(report)) {
    return;
  }
  responses.before = await fetchReport(branch, query(addDays(first, -dayCount(first, last)), addDays(first, -1)));
  show();
  const branches = [];
  for (const { id, name } of desk.branches) {
    if (!isCurrent(responses)) {
      return;
    }
    branches.push({ name: name || id, ...totals(id === branch ? report : await fetchReport(id, query(first, last))) });
  }
  responses.branches = branches;
}

/** @param {Report} report */
const hasHistory = (report) => report.areas.some((each) => each.used || each.no_shows);

/** Returns the preset periods. */
function presetPeriods() {
  const today = isoDate(libraryNow());
  const year = Number(today.slice(0, 4));
  const endOfLastMonth = addDays(`${today.slice(0, 7)}-01`, -1);
  /** @param {number} count the number of weeks, including the current one */
  const weeks = (count) => ({
    text: say('report.weeks', { count }),
    first: addDays(today, -daysIntoWeek(today) - 7 * (count - 1)),
    last: today,
  });
  return [
    weeks(4),
    weeks(12),
    { text: say('report.last-month'), first: `${endOfLastMonth.slice(0, 7)}-01`, last: endOfLastMonth },
    { text: say('report.this-year'), first: `${year}-01-01`, last: today },
    { text: say('report.last-year'), first: `${year - 1}-01-01`, last: `${year - 1}-12-31` },
  ];
}

/** @type {import('../common/desk.js').Page} */
export const reportsPage = {
  enter() {
    const [{ first, last }] = presetPeriods();
    selectPeriod({ first, last });
  },
  view: () => html`
    <div class="title"><h1>${say('staff.reports')}</h1>
      ${dayField('first', say('staff.from'))}${dayField('last', say('staff.until'))}
    </div>
    <div class="report">
      <div class="tools no-print" role="group" aria-label=${say('report.period')}>
        ${presetPeriods().map(
          ({ text, first, last }) => html`
          <button class="chip" aria-pressed=${first === state.first && last === state.last}
            @click=${() => selectPeriod({ first, last })}>${text}</button>`,
        )}</div>
      ${tabs(say('staff.reports'), tabLinks, currentTab())}
      ${
        !isValidPeriod()
          ? html`<p class="alert" role="alert">
      ${say('report.bad-period', { max: daysMax, count: daysMax })}</p>`
          : withPageData(() => (state.received.report ? reportView(state.received.report, state.received) : nothing))
      }</div>`,
};

const tabLinks = /** @type {const} */ ([
  ['#reports', 'report.tab-use'],
  ['#reports/demand', 'report.tab-demand'],
  ['#reports/no-shows', 'report.tab-no-shows'],
  ['#reports/annual', 'report.tab-annual'],
  ['#reports/figures', 'report.all-figures'],
]);

const currentTab = () => (tabLinks.find(([address]) => address === location.hash) ?? tabLinks[0])[0];

/** @param {Report} report @param {Received} responses */
const reportView = (report, responses) => html`
  ${report.incomplete ? html`<p class="card incomplete">${say('report.incomplete')}</p>` : nothing}
  ${
    report.nameless_reservations
      ? html`<p class="card nameless">${sayCount('report.nameless', report.nameless_reservations, {
          number: formatNumber(report.nameless_reservations),
        })}</p>`
      : nothing
  }
  ${tabContent(report, responses)}`;

/** @param {Report} report @param {Received} received */
function tabContent(report, { before: previousReport, branches = [], library = {} }) {
  const tab = currentTab();
  if (tab === '#reports/figures') {
    return figures(report);
  }
  if (tab === '#reports/demand') {
    return html`${roundsSection(report, downloadLinks('ROUNDS'))}
      ${unmetSection(report, [...downloadLinks('UNMET_AREAS'), ...downloadLinks('UNMET_HOURS')])}`;
  }
  if (!hasHistory(report)) {
    return html`<section class="card question" data-question="none"><h2>${say('report.nothing')}</h2>
      <p>${say('report.nothing-yet')}</p></section>`;
  }
  if (tab === '#reports/annual') {
    return html`${boardSection(report, downloadLinks('MONTHS'))}${
      hourlyTotals(report.areas).length ? pictureSection(report, library) : nothing
    }`;
  }
  return tab === '#reports/no-shows'
    ? html`${noShowsSection(report)}${whatIfSection(report)}`
    : html`${occupancySection(report, previousReport)}${peakTimesSection(report)}
      ${areasSection(report, branches)}${groupsSection(report)}`;
}

/** @param {Report} report */
const figures = (report) => html`
  ${loansSection(report, downloadLinks('LOANS'))}
  <section class="all-figures"><h2>${say('report.all-figures')}</h2>
    <div class="tools no-print">${downloadLinks('AREAS')}${downloadLinks('HOURS')}</div>
    ${report.areas.length ? summary(report.areas) : nothing}${proofCounts(report.areas)}
    ${report.areas.filter((each) => each.used || each.waiters_told).map(areaDetails)}</section>`;

/** @param {'HOURS' | 'AREAS' | 'MONTHS' | 'LOANS' | 'ROUNDS' | 'UNMET_AREAS' | 'UNMET_HOURS'} table */
const downloadLinks = (table) =>
  ['CSV', 'XLSX'].map((format) =>
    downloadLink(
      say(`staff.report-${table}`, { format }),
      `${branchPath(desk.branch)}/report:export?${query()}&format=${format}&table=${table}&language=${language}`,
      `${branchName()} ${state.first} ${state.last} ${table.toLowerCase()}.${format.toLowerCase()}`,
    ),
  );

/** @param {'first' | 'last'} name @param {string} label */
const dayField = (name, label) => html`
  <label class="field">${label} <input type="date" name=${name} .value=${state[name]} min=${earliestDay} required
    @change=${(/** @type {Event} */ event) => selectPeriod({ [name]: inputValue(event) })}></label>`;

/** @param {Schemas['AreaReport'][]} areas */
const summary = (areas) => html`
  <div class="sheets" tabindex="0" role="region" aria-label=${say('staff.reports')}><table class="table">
    <thead><tr><th scope="col">${say('staff.area')}</th><th scope="col" class="number">${say('staff.seats-open')}</th>
      <th scope="col">${say('staff.reserved')}</th><th scope="col">${say('staff.used')}</th>
      <th scope="col" class="number">${say('staff.reservations')}</th>
      <th scope="col" class="number">${say('report.missed')}</th>
      <th scope="col" class="number">${say('staff.given-back')}</th></tr></thead>
    <tbody>${areas.map(
      (each) => html`<tr><th scope="row">${areaName(each.area)}</th>
      <td class="number">${each.seats}</td><td>${bar(fraction(each.reserved_minutes, each.open_minutes))}</td>
      <td>${bar(occupancyOf(each))}</td><td class="number">${formatNumber(each.reservations)}</td>
      <td class="number">${formatNumber(each.no_shows)}</td>
      <td class="number">${formatNumber(each.cancelled)}</td></tr>`,
    )}</tbody></table></div>`;

/** @param {Schemas['AreaReport']} each */
const provenCheckInCount = (each) => Object.values(each.proven ?? {}).reduce((sum, one) => sum + one, 0);

/**
 * Shows the counts per proof-of-presence method, if there are any.
 * @param {Schemas['AreaReport'][]} areas
 */
const proofCounts = (areas) =>
  areas.some(provenCheckInCount)
    ? html`
  <div class="sheets proven" tabindex="0" role="region" aria-label=${say('staff.proven')}><table class="table">
    <thead><tr><th scope="col">${say('staff.area')}</th><th scope="col" class="number">${say('staff.proven')}</th>
      ${proofMethods.map(
        (kind) => html`<th scope="col" class="number">${say(`staff.proof-${kind}`)}</th>`,
      )}</tr></thead>
    <tbody>${areas.map(
      (each) => html`<tr><th scope="row">${areaName(each.area)}</th>
      <td class="number">${provenCheckInCount(each)}</td>
      ${proofMethods.map((kind) => html`<td class="number">${each.proven?.[kind] ?? 0}</td>`)}</tr>`,
    )}</tbody>
  </table></div>`
    : nothing;

/**
 * Renders an area's busiest hour, its waitlist figures and an expandable hourly heat map.
 * @param {Schemas['AreaReport']} each
 */
function areaDetails(each) {
  const hours = hourlyTotals([each]);
  const [busiestHour] = fullestFirst(hours);
  const isUsed = busiestHour && occupancyOf(busiestHour) > 0;
  const busiestText = isUsed
    ? say('staff.busiest', {
        day: weekdayName(busiestHour.weekday - 1),
        time: formatTimesOfDay(`${busiestHour.hour}:00`),
        share: formatPercent(occupancyOf(busiestHour)),
      })
    : say('staff.not-used');
  return html`
    <section class="card chart"><h3>${areaName(each.area)}</h3><p class="small">${busiestText}
      ${
        each.waiters_told
          ? sayCount('staff.waited', each.waiters_told, { minutes: Math.max(Number(each.median_wait_minutes ?? 0), 1) })
          : nothing
      }</p>
      ${
        isUsed
          ? html`<details><summary>${say('staff.by-hour')}</summary>
        ${heatMap(`${areaName(each.area)}: ${say('staff.by-hour')}`, hours)}</details>`
          : nothing
      }</section>`;
}
