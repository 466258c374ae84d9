/** The report's what-if section: the effect of a shorter check-in deadline or a different seat count. */

import { html, nothing } from '../../lib/lit-html.js';
import { sayCount, say } from '../../shared/base/words.js';
import { select, inputValue } from '../common/components.js';
import { areaName, may, show } from '../common/desk.js';
import { rankedAreas } from './report-answers.js';
import { bar, barTable, reportSection } from './report-charts.js';
import {
  formatHours,
  minutesOverCapacity,
  minutesWithAtLeast,
  formatNumber,
  formatPercent,
  formatSeatHours,
  fraction,
  totals,
} from './report-figures.js';

/** @typedef {import('./report-figures.js').Report} Report */
/** @typedef {import('./report-figures.js').Area} Area */

/** The server's limit on the total number of seats. */
const seatsMax = 20_000;

/** The area and the number of seats for the what-if calculation. Both are unset until staff change them. */
let whatIfInput = /** @type {{area?: string, seats?: string, isNoNumber?: boolean}} */ ({});

export function resetWhatIf() {
  whatIfInput = {};
}

/** @param {Report} report */
export function whatIfSection(report) {
  const checkInCount = totals(report).used;
  const trials = report.check_in_trials.filter((each) => Number(each.freed_minutes) || each.late_check_ins);
  // Report the most lenient check-in deadline that would have freed a seat.
  const mostLenientTrial = trials.filter((each) => Number(each.freed_minutes)).pop();
  const answer = mostLenientTrial
    ? say('report.change-answer', {
        minutes: mostLenientTrial.minutes,
        freed: formatSeatHours(mostLenientTrial.freed_minutes),
        late: formatNumber(mostLenientTrial.late_check_ins),
        all: formatNumber(checkInCount),
        count: checkInCount,
      })
    : say('report.change-none');
  return reportSection(
    'change',
    answer,
    html`
    ${
      mostLenientTrial
        ? html`
      ${barTable(
        say('report.limit'),
        [say('report.limit'), say('report.hours-freed'), say('report.late'), say('report.late-share')],
        trials.map((each) => [
          say('report.minutes', { minutes: each.minutes, count: each.minutes }),
          bar(Number(each.freed_minutes), formatHours(each.freed_minutes), Number(trials[0].freed_minutes)),
          formatNumber(each.late_check_ins),
          formatPercent(fraction(each.late_check_ins, checkInCount)),
        ]),
      )}
      <p class="small">${say('report.limit-method')}</p>`
        : nothing
    }
    ${seatCountWhatIf(rankedAreas(report).filter((each) => each.seats))}
    ${may('manage') ? html`<p class="no-print"><a href="#rules">${say('report.try-rules')}</a></p>` : nothing}`,
  );
}

/** @param {Area[]} areas the fullest first */
function seatCountWhatIf(areas) {
  if (!areas.length) {
    return nothing;
  }
  const area = areas.find((each) => each.area === whatIfInput.area) ?? areas[0];
  const seatCountText = whatIfInput.seats ?? String(Math.floor(area.seats * 0.8));
  const isValid = !whatIfInput.isNoNumber && /^\d+$/.test(seatCountText) && Number(seatCountText) <= seatsMax;
  const choices = areas.map((each) => ({ id: each.area, text: areaName(each.area) }));
  return html`
    <h3>${say('report.seats')}</h3>
    <div class="trial">
      ${select(say('staff.area'), 'area', choices, area.area, (event) => {
        whatIfInput = { area: inputValue(event) };
        show();
      })}
      <label class="field">${say('report.seats-instead', { seats: formatNumber(area.seats) })}
        <input name="seats" type="number" min="0" max=${seatsMax} .value=${seatCountText} aria-invalid=${!isValid}
          aria-describedby="seats-effect" @input=${onSeatCountInput}></label>
      <p id="seats-effect" role="status">${
        isValid
          ? describeEffect(area, Number(seatCountText))
          : say('report.seats-invalid', { max: formatNumber(seatsMax) })
      }</p></div>
    ${barTable(
      say('report.seats'),
      [say('staff.area'), say('report.most-reserved'), say('report.spare'), say('report.hours-full')],
      areas.map((each) => {
        const peakSeats = each.minutes_by_reserved_seats.length;
        return [
          areaName(each.area),
          bar(peakSeats, `${formatNumber(peakSeats)} / ${formatNumber(each.seats)}`, each.seats),
          formatNumber(Math.max(each.seats - peakSeats, 0)),
          formatHours(minutesWithAtLeast(each, each.seats)),
        ];
      }),
    )}
    <p class="small">${say('report.seats-method')}</p>`;
}

/**
 * Handles input in the seat count field. Input that is not a number is not stored. The browser reports such input as an
 * empty value, and rendering that value would erase what the user has typed.
 * @param {Event} event
 */
function onSeatCountInput(event) {
  whatIfInput.isNoNumber = /** @type {HTMLInputElement} */ (event.target).validity.badInput;
  whatIfInput.seats = whatIfInput.isNoNumber ? whatIfInput.seats : inputValue(event);
  show();
}

/** @param {Area} area @param {number} seats */
function describeEffect(area, seats) {
  if (seats === area.seats) {
    return say('report.seats-same');
  }
  if (seats < area.seats) {
    const excessMinutes = minutesOverCapacity(area, seats);
    return excessMinutes
      ? say('report.seats-fewer', {
          beyond: formatSeatHours(excessMinutes),
          share: formatPercent(fraction(excessMinutes, minutesOverCapacity(area, 0))),
        })
      : say('report.seats-enough');
  }
  const fullMinutes = minutesWithAtLeast(area, area.seats);
  return fullMinutes
    ? sayCount('report.seats-more', seats - area.seats, {
        hours: formatHours(fullMinutes),
        gain: formatSeatHours(fullMinutes * (seats - area.seats)),
      })
    : say('report.seats-never-full');
}
