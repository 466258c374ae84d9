/** The report sections on real demand: checked-in seats that stood empty, and requests that got no seat. */

import { html, nothing } from '../../lib/lit-html.js';
import { mapWeek } from '../../shared/base/times.js';
import { byName, locale, say, sayCount } from '../../shared/base/words.js';
import { areaName } from '../common/desk.js';
import { weekdayName } from '../common/weekdays.js';
import { barTable, reportSection, shadedGrid, weekGrid } from './report-charts.js';
import { formatHour, formatNumber, formatPercent, fraction, sum } from './report-figures.js';

/** @typedef {import('../common/desk.js').Drawn} Drawn */
/** @typedef {import('./report-figures.js').Report} Report */
/** @typedef {Report['unmet_demand'][number]} Demand */
/** @typedef {Demand['hours']} Hours */

/** An hour or a weekday belongs to the peak if it has this share of the highest number of requests. */
const peakShare = 0.75;

/** @param {Report['rounds'][number]} counts */
const emptyShare = (counts) => fraction(counts.empty_seats, counts.checked_in_seats);

/** @param {Report} report @param {Drawn[]} downloadLinks */
export function roundsSection({ rounds }, downloadLinks) {
  if (!rounds.length) {
    return reportSection('rounds', say('report.rounds-none'), html`<p>${say('report.rounds-how')}</p>`);
  }
  const roundCount = sum(rounds, (each) => each.rounds);
  const checkedInCount = sum(rounds, (each) => each.checked_in_seats);
  const emptyCount = sum(rounds, (each) => each.empty_seats);
  const unreservedCount = sum(rounds, (each) => each.unreserved_seats);
  const legend = html`<span class="key">${say('report.rounds-occupied')}</span>
    <span class="key empty">${say('report.rounds-found-empty')}</span>`;
  return reportSection(
    'rounds',
    sayCount(checkedInCount ? 'report.rounds-answer' : 'report.rounds-nobody', roundCount, {
      number: formatNumber(roundCount),
      share: formatPercent(fraction(emptyCount, checkedInCount)),
    }),
    html`
    ${barTable(
      say('report.rounds'),
      [say('staff.area'), legend, say('report.rounds-empty'), say('report.rounds-count')],
      [...rounds]
        .sort((one, other) => emptyShare(other) - emptyShare(one))
        .map((each) => [
          areaName(each.area),
          seatsBar(each),
          each.checked_in_seats ? formatPercent(emptyShare(each)) : '–',
          formatNumber(each.rounds),
        ]),
    )}
    <p class="small">${say('report.rounds-method')} ${
      unreservedCount
        ? sayCount('report.rounds-without', unreservedCount, { number: formatNumber(unreservedCount) })
        : nothing
    }</p>
    <div class="tools no-print">${downloadLinks}</div>`,
  );
}

/**
 * Renders the shares of all seats that were occupied, and that were checked in but empty.
 * @param {Report['rounds'][number]} counts
 */
function seatsBar(counts) {
  const occupied = fraction(counts.checked_in_seats - counts.empty_seats + counts.unreserved_seats, counts.seats);
  const empty = fraction(counts.empty_seats, counts.seats);
  const label = say('report.rounds-bar', { occupied: formatPercent(occupied), empty: formatPercent(empty) });
  return html`
    <span class="bar" role="img" aria-label=${label} title=${label}>
      <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
        <rect class="whole" width="100" height="10"></rect><rect width=${100 * occupied} height="10"></rect>
        <rect class="empty" x=${100 * occupied} width=${100 * empty} height="10"></rect></svg></span>`;
}

/** @param {Demand} demand */
const placeName = ({ area }) => (area ? areaName(area) : say('report.unmet-any-area'));

/** @param {Report} report @param {Drawn[]} downloadLinks */
export function unmetSection(report, downloadLinks) {
  const method = html`<p class="small">${say('report.unmet-method')} ${say('report.unmet-left-out')}</p>`;
  const areas = [...report.unmet_demand].sort(
    (one, other) => other.requests - one.requests || byName(placeName(one), placeName(other)),
  );
  if (!areas.length) {
    return reportSection('unmet', say('report.unmet-none'), method);
  }
  const requestCount = sum(areas, (each) => each.requests);
  const allHours = areas.flatMap((each) => each.hours);
  const { weekdays, from, until } = peakTime(allHours);
  return reportSection(
    'unmet',
    sayCount('report.unmet-answer', requestCount, {
      number: formatNumber(requestCount),
      days: new Intl.ListFormat(locale).format(weekdays.map((weekday) => weekdayName(weekday - 1))),
      from: formatHour(from),
      until: formatHour(until),
    }),
    html`
    ${barTable(
      say('report.unmet'),
      [say('staff.area'), say('report.unmet-requests'), say('report.unmet-peak'), say('report.unmet-seats')],
      areas.map((each) => [
        placeName(each),
        html`${formatNumber(each.requests)}`,
        formatNumber(each.peak_requests),
        formatNumber(each.additional_seats),
      ]),
    )}
    ${method}
    <details><summary>${say('report.unmet-by-hour')}</summary>
      <p class="small">${say('report.unmet-hours-method')}</p>
      ${areas.map((each) => hoursOfArea(each, allHours))}</details>
    <div class="tools no-print">${downloadLinks}</div>`,
  );
}

/** @param {Hours} hours @param {number} weekday @param {number} from @param {number} [until] */
const requestsDuring = (hours, weekday, from, until = from + 1) =>
  sum(
    hours.filter((each) => each.weekday === weekday && each.hour >= from && each.hour < until),
    (each) => each.requests,
  );

/**
 * Returns the hours around the week's highest number of requests, and the weekdays that have about as many then.
 * @param {Hours} hours
 */
function peakTime(hours) {
  const [peak] = hours
    .map(({ weekday, hour }) => ({ weekday, hour, requests: requestsDuring(hours, weekday, hour) }))
    .sort((one, other) => other.requests - one.requests);
  const isHigh = (/** @type {number} */ hour) => requestsDuring(hours, peak.weekday, hour) >= peakShare * peak.requests;
  let [from, until] = [peak.hour, peak.hour + 1];
  while (isHigh(from - 1)) {
    from -= 1;
  }
  while (isHigh(until)) {
    until += 1;
  }
  const threshold = peakShare * requestsDuring(hours, peak.weekday, from, until);
  const weekdays = mapWeek((_, at) => at + 1).filter((day) => requestsDuring(hours, day, from, until) >= threshold);
  return { weekdays, from, until };
}

/**
 * Renders an area's heat map, which has the same columns as those of the other areas.
 * @param {Demand} demand
 * @param {Hours} allHours
 */
function hoursOfArea(demand, allHours) {
  const hours = [...new Set(allHours.map((each) => each.hour))];
  const [first, last] = [Math.min(...hours), Math.max(...hours)];
  const week = [...new Set(demand.hours.map((each) => each.weekday))].flatMap((weekday) =>
    Array.from({ length: last - first + 1 }, (_, at) => ({ weekday, hour: first + at })),
  );
  const grid = weekGrid(week, ({ weekday, hour }) => requestsDuring(demand.hours, weekday, hour));
  return html`<h3>${placeName(demand)}</h3>
    ${shadedGrid(`${placeName(demand)}: ${say('report.unmet-by-hour')}`, grid, formatNumber)}`;
}
