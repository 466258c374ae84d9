/** The report sections on occupancy: how full the branch was, when and where, and how many no-shows there were. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatClock, formatDay, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { areaName } from '../common/desk.js';
import { weekdayName } from '../common/weekdays.js';
import { bar, barTable, dayChart, heatMap, reportSection } from './report-charts.js';
import {
  dayName,
  dailyTotals,
  fullestFirst,
  formatHour,
  formatHours,
  noShowRate,
  formatNumber,
  formatPercent,
  reportPeriod,
  formatSeatHours,
  totals,
  occupancyOf,
  wasOpen,
  hourlyTotals,
} from './report-figures.js';

/** @typedef {import('./report-figures.js').Report} Report */
/** @typedef {import('./report-figures.js').Minutes & {name: string, seats: number}} Place */
/** @typedef {{used: number, no_shows: number}} Due */

/**
 * Returns the key figures, shared by the page and the annual report image.
 * @param {Report} report
 * @returns {[string, string][]}
 */
export function mainFigures(report) {
  const reportTotals = totals(report);
  return [
    [say('report.of-open'), formatPercent(occupancyOf(reportTotals))],
    [say('report.hours-used'), formatHours(reportTotals.used_minutes)],
    [say('report.check-ins'), formatNumber(reportTotals.used)],
    report.nameless_reservations
      ? [say('report.most'), formatNumber(report.peak_seats)]
      : [say('report.people'), formatNumber(report.people)],
  ];
}

/** @param {Report} report */
export function peakText(report) {
  const seats = Math.max(totals(report).seats, report.peak_seats);
  return report.peak_time
    ? say('report.peak', {
        day: formatDay(parseTime(report.peak_time)),
        time: formatClock(parseTime(report.peak_time)),
        peak: formatNumber(report.peak_seats),
        seats: formatNumber(seats),
        count: seats,
      })
    : '';
}

/**
 * @param {Report} report
 * @param {Report | undefined} previousReport the report on the previous period, or undefined while loading
 */
export function occupancySection(report, previousReport) {
  const baselineReport =
    previousReport && !previousReport.incomplete && totals(previousReport).used ? previousReport : undefined;
  const [currentOccupancy, previousOccupancy] = [report, baselineReport ?? report].map((each) =>
    occupancyOf(totals(each)),
  );
  // Compare with the earlier period only if seats were used on at least half of its open days. Otherwise a new
  // installation would appear to grow just because the earlier period lacks data.
  const isComparable =
    baselineReport && baselineReport.days.filter(occupancyOf).length >= baselineReport.days.filter(wasOpen).length / 2;
  const trend = !isComparable
    ? 'alone'
    : formatPercent(currentOccupancy) === formatPercent(previousOccupancy)
      ? 'same'
      : currentOccupancy > previousOccupancy
        ? 'more'
        : 'less';
  return reportSection(
    'full',
    say(`report.full-${trend}`, { share: formatPercent(currentOccupancy), before: formatPercent(previousOccupancy) }),
    html`
    <dl class="figures">${mainFigures(report).map(
      ([name, figure]) => html`
      <div><dt>${name}</dt><dd>${figure}</dd></div>`,
    )}</dl>
    <p>${peakText(report)}</p>
    ${barTable(
      say('report.periods'),
      [say('report.period'), say('staff.used'), say('report.hours-used'), say('report.hours-open'), say('report.most')],
      (baselineReport ? [report, baselineReport] : [report]).map((each) => {
        const reportTotals = totals(each);
        return [
          reportPeriod(each),
          bar(occupancyOf(reportTotals)),
          formatHours(reportTotals.used_minutes),
          formatHours(reportTotals.past_open_minutes),
          formatNumber(each.peak_seats),
        ];
      }),
    )}
    <p class="small">${say('report.use-method')} ${missingDataWarning(report, 'report.gaps')}
      ${
        baselineReport
          ? missingDataWarning(baselineReport, 'report.gaps-before')
          : previousReport
            ? say('report.nothing-before')
            : nothing
      }</p>`,
  );
}

/**
 * Returns a warning if a period has open days without usage. Such days are common in a new installation and lower the
 * occupancy.
 * @param {Report} report
 * @param {'report.gaps' | 'report.gaps-before'} text
 */
export function missingDataWarning(report, text) {
  const openDays = report.days.filter(wasOpen);
  const usedDayCount = openDays.filter(occupancyOf).length;
  return usedDayCount < openDays.length
    ? say(text, { used: usedDayCount, open: openDays.length, count: openDays.length })
    : '';
}

/** @param {Report} report */
export function peakTimesSection(report) {
  const byHour = hourlyTotals(report.areas);
  const [hour] = fullestFirst(byHour);
  const [fullest] = fullestFirst(report.days);
  if (!hour || !occupancyOf(hour)) {
    return reportSection('when', say('staff.not-used'), nothing);
  }
  return reportSection(
    'when',
    say('report.when-answer', {
      weekday: weekdayName(hour.weekday - 1),
      time: formatHour(hour.hour),
      share: formatPercent(occupancyOf(hour)),
      day: dayName(fullest.day),
      dayShare: formatPercent(occupancyOf(fullest)),
    }),
    html`
    <h3>${say('report.by-hour')}</h3>${heatMap(say('report.by-hour'), byHour)}
    <h3>${say('report.by-day')}</h3>${dayChart(dailyTotals(report))}`,
  );
}

/**
 * Returns the areas that were open, highest occupancy first.
 * @param {Report} report
 */
export const rankedAreas = (report) =>
  fullestFirst(report.areas.filter(wasOpen).map((each) => ({ ...each, name: areaName(each.area) })));

/** @param {'areas' | 'libraries'} kind @param {Place[]} places the fullest first */
function fullestAndEmptiest(kind, places) {
  const [fullest, emptiest] = [places[0], places[places.length - 1]];
  const values = {
    fullest: fullest.name,
    most: formatPercent(occupancyOf(fullest)),
    emptiest: emptiest.name,
    least: formatPercent(occupancyOf(emptiest)),
  };
  return say(
    places.length === 1 ? 'report.only' : values.most === values.least ? 'report.alike' : `report.where-${kind}`,
    values,
  );
}

/** @param {string} title @param {string} column @param {Place[]} places */
const ranking = (title, column, places) =>
  barTable(
    title,
    [column, say('staff.used'), say('staff.seats-open'), say('report.hours-used')],
    places.map((each) => [each.name, bar(occupancyOf(each)), formatNumber(each.seats), formatHours(each.used_minutes)]),
  );

/**
 * @param {Report} report
 * @param {Place[]} branches all branches that the user may see; empty while loading
 */
export function areasSection(report, branches) {
  const areas = rankedAreas(report);
  const libraries = fullestFirst(branches.filter(wasOpen));
  return areas.length
    ? reportSection(
        'where',
        fullestAndEmptiest('areas', areas),
        html`
    ${ranking(say('report.areas'), say('staff.area'), areas)}
    ${
      libraries.length > 1
        ? html`<h3>${say('report.libraries')}</h3><p>${fullestAndEmptiest('libraries', libraries)}</p>
      ${ranking(say('report.libraries'), say('staff.branch'), libraries)}`
        : nothing
    }`,
      )
    : nothing;
}

/** Returns no groups if their figures would be incomplete, or those of everybody. @param {Report} report */
const reportedGroups = (report) =>
  !report.nameless_reservations && report.groups.some((each) => each.group) ? [...report.groups] : [];

/** @param {Report} report */
export function groupsSection(report) {
  const minutesOf = (/** @type {Report['groups'][number]} */ each) => Number(each.used_minutes);
  const groups = reportedGroups(report)
    .filter(minutesOf)
    .sort((one, other) => minutesOf(other) - minutesOf(one));
  const shareOf = (/** @type {Report['groups'][number]} */ each) => minutesOf(each) / totals(report).used_minutes;
  return groups.length
    ? reportSection(
        'who',
        say('report.who-answer', {
          group: groups[0].group || say('report.other-groups'),
          share: formatPercent(shareOf(groups[0])),
        }),
        html`
    ${barTable(
      say('report.who-groups'),
      [say('report.group'), say('report.who-share'), say('report.hours-used')],
      groups.map((each) => [
        each.group || say('report.other-groups'),
        bar(shareOf(each)),
        formatHours(minutesOf(each)),
      ]),
    )}
    <p class="small">${say('report.who-method')}</p>`,
      )
    : nothing;
}

/** @param {Report} report */
export function noShowsSection(report) {
  const reportTotals = totals(report);
  if (!reportTotals.no_shows) {
    return reportSection('away', say('report.away-none'), nothing);
  }
  const byNoShowRate = (/** @type {Due} */ one, /** @type {Due} */ other) => noShowRate(other) - noShowRate(one);
  const areas = report.areas.filter((each) => each.used + each.no_shows).sort(byNoShowRate);
  const hasNames = !report.nameless_reservations;
  const groups = reportedGroups(report)
    .filter((each) => each.used + each.no_shows)
    .sort(byNoShowRate);
  const rateMax = Math.max(...[...areas, ...groups].map(noShowRate));
  /** @param {Due} each @returns {[import('../common/desk.js').Drawn, string, string]} */
  const cells = (each) => [
    bar(noShowRate(each), formatPercent(noShowRate(each)), rateMax),
    formatNumber(each.no_shows),
    formatNumber(each.used + each.no_shows),
  ];
  const columns = [say('report.missed-share'), say('report.missed'), say('report.due')];
  return reportSection(
    'away',
    say('report.away-answer', {
      count: formatNumber(reportTotals.no_shows),
      all: formatNumber(reportTotals.used + reportTotals.no_shows),
      share: formatPercent(noShowRate(reportTotals)),
      lost: formatSeatHours(reportTotals.no_show_minutes),
      quantity: reportTotals.no_shows,
    }),
    html`
    <dl class="figures">
      ${
        hasNames
          ? html`<div><dt>${say('report.away-people')}</dt><dd>${formatNumber(report.no_show_people)}</dd></div>
        <div><dt>${say('report.away-often')}</dt><dd>${formatNumber(report.frequent_no_show_people)}</dd></div>`
          : nothing
      }
      <div><dt>${say('report.hours-lost')}</dt><dd>${formatHours(reportTotals.no_show_minutes)}</dd></div>
      <div><dt>${say('report.hours-released')}</dt>
        <dd>${formatHours(reportTotals.no_show_booked_minutes - reportTotals.no_show_minutes)}</dd></div></dl>
    ${barTable(
      say('report.away-areas'),
      [say('staff.area'), ...columns, say('report.hours-lost')],
      areas.map((each) => [areaName(each.area), ...cells(each), formatHours(each.no_show_minutes)]),
    )}
    ${
      groups.length
        ? html`<h3>${say('report.away-groups')}</h3>
      ${barTable(
        say('report.away-groups'),
        [say('report.group'), ...columns],
        groups.map((each) => [each.group || say('report.other-groups'), ...cells(each)]),
      )}`
        : nothing
    }
    <p class="small">${say('report.away-method')}</p>`,
  );
}
