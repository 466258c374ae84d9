/** The report section on loans: the number of lent places, and the reservable seat time lost to loans. */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { areaName } from '../common/desk.js';
import { bar, barTable, reportSection } from './report-charts.js';
import { formatHours, formatNumber, fraction, sum } from './report-figures.js';

/** @param {import('./report-figures.js').Report} report @param {import('../common/desk.js').Drawn[]} downloadLinks */
export function loansSection({ loans, areas }, downloadLinks) {
  const lentAreas = areas.filter((each) => each.lent_seats);
  const answer = say('report.lent-answer', {
    lent: formatNumber(sum(loans, (each) => each.lent)),
    places: formatNumber(sum(loans, (each) => each.places)),
    overdue: formatNumber(sum(loans, (each) => each.overdue_keys)),
  });
  return loans.length || lentAreas.length
    ? reportSection(
        'lent',
        answer,
        html`
    ${loans.length ? kindTable(loans) : nothing}
    ${lentAreas.length ? lentSeatsTable(lentAreas) : nothing}
    <div class="tools no-print">${downloadLinks}</div>`,
      )
    : nothing;
}

/** @param {import('../common/desk.js').Schemas['LoanReport'][]} loans */
const kindTable = (loans) =>
  barTable(
    say('report.lent-now'),
    [
      say('report.lent-kind'),
      say('report.lent-now'),
      say('report.lent-places'),
      say('report.lent-broken'),
      say('report.lent-overdue'),
    ],
    loans.map((each) => [
      say(/** @type {import('../../shared/base/words.js').Text} */ (`report.lent-${each.kind}`)),
      bar(each.lent, formatNumber(each.lent), each.places),
      formatNumber(each.places),
      formatNumber(each.out_of_order),
      formatNumber(each.overdue_keys),
    ]),
  );

/** @param {import('./report-figures.js').Area[]} areas */
const lentSeatsTable = (areas) => html`
  <h3>${say('report.lent-seats')}</h3>
  ${barTable(
    say('report.lent-seats'),
    [say('staff.area'), say('report.lent-share'), say('report.lent-SEAT'), say('report.lent-hours')],
    areas.map(({ area, lent_seats: count, past_lent_minutes: lentMinutes, past_open_minutes: openMinutes }) => [
      areaName(area),
      bar(fraction(lentMinutes, Number(lentMinutes) + Number(openMinutes))),
      formatNumber(count),
      formatHours(lentMinutes),
    ]),
  )}
  <p class="small">${say('report.lent-method')}</p>`;
