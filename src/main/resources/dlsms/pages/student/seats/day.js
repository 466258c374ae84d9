/** Renders a day as a timeline with a seat's taken times. */

import { html, nothing, svg } from '../../lib/lit-html.js';
import {
  formatClock,
  isoDate,
  formatHour,
  libraryNow,
  toInstant,
  parseTime,
  isoTime,
} from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { availability, nextClosing, takenPeriods } from '../../shared/domain/availability.js';
import * as mine from '../state/mine.js';
import * as place from '../state/place.js';

/** @typedef {{start: number, end: number}} Day */

const hour = 3_600_000;

/** The maximum number of hours on the bar, so that a quarter hour is still visible. */
const hoursMax = 16;
const ticksMax = 5;

/** @param {Date} at */
const startOfHour = (at) => at.getTime() - ((at.getTime() - toInstant(isoDate(at), '00:00').getTime()) % hour);

/**
 * Returns the period that the bar covers, normally from opening to closing. If that exceeds `hoursMax`, the bar covers
 * only a part that includes `from`.
 */
function barPeriod(/** @type {Date} */ from) {
  const period = (place.openPeriods ?? []).find(
    (each) => parseTime(each.start_time) <= from && parseTime(each.end_time) > from,
  );
  const openingMillis = period ? parseTime(period.start_time).getTime() : 0;
  const end = period ? nextClosing(place.openPeriods, from).getTime() : Infinity;
  if (end - openingMillis <= hoursMax * hour) {
    return { start: openingMillis, end };
  }
  const first =
    isoDate(from) === isoDate(libraryNow())
      ? startOfHour(libraryNow())
      : toInstant(isoDate(from), isoTime(from) < '07:00' ? '00:00' : '07:00').getTime();
  const start = Math.max(first, openingMillis, startOfHour(from) - (hoursMax - 4) * hour);
  return { start, end: Math.min(start + hoursMax * hour, end) };
}

/** Returns the full hours that label the bar. Labels too close to either end are omitted, as they would be cut off. */
function ticks(/** @type {Day} */ { start, end }) {
  const step = Math.ceil((end - start) / hour / ticksMax) * hour;
  const margin = (end - start) / 14;
  return Array.from(
    { length: ticksMax + 1 },
    (_, at) => startOfHour(new Date(start + margin)) + hour + at * step,
  ).filter((at) => at < end - margin);
}

/** Returns a time's position in per cent. @param {Day} day @param {number} at */
const positionOf = ({ start, end }, at) => Math.min(Math.max((100 * (at - start)) / (end - start), 0), 100);

/** Renders the hours that label one or more timelines. @param {Date} from */
export function dayAxis(from) {
  const day = barPeriod(from);
  return html`<svg class="axis" aria-hidden="true">${ticks(day).map(
    (at) => svg`<text x=${`${positionOf(day, at)}%`} y="75%">${formatHour(new Date(at))}</text>`,
  )}</svg>`;
}

/** @param {ReturnType<typeof takenPeriods>[number]} span */
const kindOf = ({ turnover, closed, lent }) => (turnover ? 'turnover' : closed && !lent ? 'shut' : 'taken');

/**
 * @param {import('../state/types.js').Seat} seat
 * @param {Date} from
 * @param {Date} until the end of the highlighted period
 */
export function dayBar(seat, from, until) {
  const day = barPeriod(from);
  const { start, end } = day;
  const x = (/** @type {number} */ at) => positionOf(day, at);
  const segment = (/** @type {string} */ kind, /** @type {number} */ first, /** @type {number} */ last) =>
    svg`<rect class=${kind} height="100%" x=${`${x(first)}%`} width=${`${x(last) - x(first)}%`}></rect>`;
  const takenSpans = takenPeriods(seat, mine.reservations).filter((each) => each.start < end && each.end > start);
  const state = availability(
    seat,
    { from, until: new Date(+from + 1), closing: nextClosing(place.openPeriods, from) },
    [],
  );
  if (state.kind === 'closed' && !state.until) {
    return nothing; // the bar would show it as free
  }
  const timesOf = (/** @type {string} */ kind) =>
    takenSpans
      .filter((each) => kindOf(each) === kind)
      .map(
        (each) =>
          `${formatClock(new Date(Math.max(each.start, start)))} – ` + formatClock(new Date(Math.min(each.end, end))),
      )
      .join(', ');
  const [times, closedTimes] = ['taken', 'shut'].map(timesOf);
  return html`
    ${closedTimes ? html`<small class="day-shut">${say('seats.day-closed', { times: closedTimes })}</small>` : nothing}
    <svg class="day" role="img"
        aria-label=${times ? say('seats.day-taken', { times }) : say('seats.day-free')}>
      ${libraryNow().getTime() > start ? segment('over', start, libraryNow().getTime()) : nothing}
      ${takenSpans.map((each) => segment(kindOf(each), each.start, each.end))}
      ${segment('chosen', from.getTime(), until.getTime())}
    </svg>`;
}
