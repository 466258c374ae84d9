/** The report charts. Each chart is a table or comes with a table, for screen readers. */

import { html, nothing, svg } from '../../lib/lit-html.js';
import { daysIntoWeek, mapWeek } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { weekdayName } from '../common/weekdays.js';
import {
  dayName,
  formatHour,
  formatHours,
  formatPercent,
  shortDayName,
  occupancyOf,
  wasOpen,
} from './report-figures.js';

/** @typedef {import('../common/desk.js').Drawn} Drawn */
/** @typedef {ReturnType<typeof import('./report-figures.js').dailyTotals>} Days */
/** @typedef {ReturnType<typeof import('./report-figures.js').hourlyTotals>} Week */

const shadeCount = 5;

/**
 * Renders a report section: a question, a one-sentence answer and the supporting figures.
 * @param {'full' | 'when' | 'where' | 'who' | 'away' | 'change' | 'board' | 'lent' | 'picture'
 *   | 'rounds' | 'unmet'} name
 * @param {string} answer
 * @param {Drawn} content
 */
export const reportSection = (name, answer, content) => html`
  <section class="card question" data-question=${name}><h2>${say(`report.${name}`)}</h2>
    <p class="answer">${answer}</p>${content}</section>`;

/** @param {number} part @param {string} [text] @param {number} [whole] the value that fills the bar */
export const bar = (part, text = formatPercent(part), whole = 1) => html`
  <span class="bar"><svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
    <rect class="whole" width="100" height="10"></rect>
    <rect width=${whole ? 100 * Math.min(part / whole, 1) : 0} height="10"></rect></svg><span>${text}</span></span>`;

/**
 * Renders a table whose rows have a name, a bar and further numbers.
 * @param {string} title
 * @param {(string | Drawn)[]} columns
 * @param {[string, Drawn, ...string[]][]} rows
 */
export const barTable = (title, columns, rows) => html`
  <div class="scrolls" tabindex="0" role="region" aria-label=${title}><table class="table bars">
    <thead><tr>${columns.map((text, at) => html`<th scope="col" class=${at > 1 ? 'number' : ''}>${text}</th>`)}</tr>
    </thead>
    <tbody>${rows.map(
      ([name, barCell, ...numbers]) => html`<tr><th scope="row">${name}</th><td>${barCell}</td>
      ${numbers.map((text) => html`<td class="number">${text}</td>`)}</tr>`,
    )}</tbody></table></div>`;

/**
 * Arranges the hours of a week in one row per weekday. `strength` is the value relative to the highest one.
 * @template {{weekday: number, hour: number}} T
 * @param {T[]} week
 * @param {(hour: T) => number} valueOf
 */
export function weekGrid(week, valueOf) {
  const firstHour = Math.min(...week.map((each) => each.hour));
  const columns = Array.from(
    { length: Math.max(...week.map((each) => each.hour)) - firstHour + 1 },
    (_, at) => firstHour + at,
  );
  const valueMax = Math.max(...week.map(valueOf)) || 1;
  const openDays = mapWeek((_, at) => at + 1).filter((weekday) => week.some((each) => each.weekday === weekday));
  const rows = openDays.map((weekday) => ({
    weekday,
    cells: columns
      .map((hour) => week.find((each) => each.weekday === weekday && each.hour === hour))
      .map((each) => each && { value: valueOf(each), strength: valueOf(each) / valueMax }),
  }));
  return { columns, rows };
}

/**
 * Renders a heat map of the week, in which busier hours have a stronger colour.
 * @param {string} title
 * @param {Week} week
 */
export const heatMap = (title, week) =>
  shadedGrid(
    title,
    weekGrid(week, occupancyOf),
    (share) => html`${Math.round(share * 100)}<span class="unseen">%</span>`,
  );

/**
 * Renders the result of `weekGrid` as a table with shaded cells.
 * @param {string} title
 * @param {ReturnType<typeof weekGrid>} grid
 * @param {(value: number) => string | Drawn} format
 */
export function shadedGrid(title, { columns, rows }, format) {
  return html`
    <div class="scrolls" tabindex="0" role="region" aria-label=${title}><table class="heat">
      <thead><tr><th scope="col"><span class="unseen">${say('report.day')}</span></th>${columns.map(
        (hour) => html`
        <th scope="col"><span aria-hidden="true">${hour}</span><span class="unseen">${formatHour(hour)}</span></th>`,
      )}
      </tr></thead>
      <tbody>${rows.map(
        ({ weekday, cells }) => html`<tr><th scope="row">${weekdayName(weekday - 1, 'short')}</th>
        ${cells.map((cell) =>
          cell
            ? html`<td class="shade-${Math.ceil(cell.strength * shadeCount)}">${format(cell.value)}</td>`
            : html`<td><span class="unseen">${say('report.not-open')}</span></td>`,
        )}</tr>`,
      )}</tbody></table></div>`;
}

/**
 * Returns the daily chart's y-axis maximum and the indexes of its labelled days.
 * @param {Days} days
 */
export function dayScale(days) {
  const step = days.length <= 7 ? 2 : 7 * Math.ceil(days.length / 35);
  const firstLabelled = days.length <= 7 ? 0 : (7 - daysIntoWeek(days[0].day)) % 7; // the start of a week
  // For a year, label every other month.
  const isLabelled = (/** @type {number} */ at) =>
    days.length > 150 ? /[13579]-01$/.test(days[at].day) : at % step === firstLabelled;
  return {
    top: Math.max(Math.ceil(Math.max(...days.map(occupancyOf)) * 10), 1) / 10,
    labelled: days.map((_, at) => at).filter((at) => isLabelled(at) && at < days.length * 0.9),
  };
}

/**
 * Renders a column chart with one column per day, and the same figures in an expandable table.
 * @param {Days} days
 */
export function dayChart(days) {
  const { top: axisMax, labelled: labelledIndexes } = dayScale(days);
  const [base, height, width] = [150, 140, 100 / days.length];
  const occupancyMax = Math.max(...days.map(occupancyOf));
  return html`
    <div class="chart by-day"><svg height="175" aria-hidden="true">
      ${[0, 0.5, 1].map(
        (part) => svg`
        <text x="-8" y=${base - part * height + 4} text-anchor="end">${formatPercent(part * axisMax)}</text>
        <line x2="100%" y1=${base - part * height} y2=${base - part * height}></line>`,
      )}
      ${days.map(
        (each, at) => svg`<rect x="${(at + 0.12) * width}%" width="${0.76 * width}%" rx="2"
        y=${base - (height * occupancyOf(each)) / axisMax} height=${(height * occupancyOf(each)) / axisMax}
        class=${occupancyOf(each) === occupancyMax ? 'fullest' : nothing}
        ><title>${dayName(each.day)}: ${formatPercent(occupancyOf(each))}</title></rect>`,
      )}
      ${labelledIndexes.map(
        (at) => svg`<text x="${(at + 0.5) * width}%" y="170" class="hour"
        >${shortDayName(days[at].day)}</text>`,
      )}</svg></div>
    <details><summary>${say('report.days-table')}</summary>
      ${barTable(
        say('report.by-day'),
        [say('report.day'), say('staff.used'), say('report.hours-used')],
        days.filter(wasOpen).map((each) => [dayName(each.day), bar(occupancyOf(each)), formatHours(each.used_minutes)]),
      )}</details>`;
}
