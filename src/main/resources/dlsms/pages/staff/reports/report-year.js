/** Shows the figures of a yearly report, month by month. */

import { html } from '../../lib/lit-html.js';
import { locale, say } from '../../shared/base/words.js';
import { bar, barTable, reportSection } from './report-charts.js';
import { formatHours, formatNumber, reportPeriod } from './report-figures.js';

/** @typedef {import('../common/desk.js').Drawn} Drawn */
/** @typedef {import('../common/desk.js').Schemas['UseSummary']} Summary */

const monthName = new Intl.DateTimeFormat(locale, { timeZone: 'UTC', month: 'long', year: 'numeric' }).format;

const formatPercent = new Intl.NumberFormat(locale, { style: 'percent', minimumFractionDigits: 1 }).format;

/** @param {Summary} summary */
const occupancy = (summary) => (summary.occupancy_percent ?? 0) / 100;

/** @param {string} name @param {Summary} summary @returns {[string, Drawn, ...string[]]} */
const row = (name, summary) => [
  name,
  bar(occupancy(summary), formatPercent(occupancy(summary))),
  formatNumber(summary.peak_seats),
  formatNumber(summary.open_days),
  formatHours(summary.used_minutes),
  formatNumber(summary.used),
  formatNumber(summary.no_shows),
];

/**
 * @param {import('./report-figures.js').Report} report
 * @param {Drawn[]} downloadLinks the download links for the table
 */
export const boardSection = (report, downloadLinks) =>
  report.summary
    ? reportSection(
        'board',
        say('report.board-answer', { period: reportPeriod(report), share: formatPercent(occupancy(report.summary)) }),
        html`
    ${barTable(
      say('report.months'),
      [
        say('report.month'),
        say('report.occupancy'),
        say('report.most'),
        say('report.open-days'),
        say('report.hours-used'),
        say('report.check-ins'),
        say('report.missed'),
      ],
      [
        ...report.months.map((each) => row(monthName(new Date(each.first_day)), each)),
        row(say('report.whole-period'), report.summary),
      ],
    )}
    <p class="small">${say('report.board-method')}</p>
    <div class="tools no-print">${downloadLinks}</div>`,
      )
    : html``;
