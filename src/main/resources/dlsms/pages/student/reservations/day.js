/** Renders a day as a timeline with a seat's taken times. In the time picker, dragging on it sets the period. */

import { html, nothing, svg } from '../../lib/lit-html.js';
import { nextClosing, takenPeriods } from '../../standing.js';
import { formatClock, isoDate, formatHour, libraryNow, toInstant, parseTime, isoTime } from '../../times.js';
import { say } from '../../words.js';
import { page, show } from '../page.js';
import { canStartNow, notBeforeNow, possibleStarts } from './wish.js';

/** @typedef {{start: number, end: number}} Day */

const minute = 60_000;
const hour = 60 * minute;

/** The maximum number of hours on the bar, so that a quarter hour is still wide enough to tap. */
const hoursMax = 16;
const ticksMax = 5;

/** A pointer movement up to this distance counts as a tap instead of a drag. */
const tapPixels = 6;

/** @param {Date} at */
const startOfHour = (at) => at.getTime() - ((at.getTime() - toInstant(isoDate(at), '00:00').getTime()) % hour);

/**
 * Returns the period that the bar covers, normally from opening to closing. If that exceeds `hoursMax`, the bar covers
 * only a part that includes `from`.
 */
function barPeriod(/** @type {Date} */ from) {
  const period = (page.open ?? []).find(
    (each) => parseTime(each.start_time) <= from && parseTime(each.end_time) > from,
  );
  const openingMillis = period ? parseTime(period.start_time).getTime() : 0;
  const end = period ? nextClosing(page.open, from).getTime() : Infinity;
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

/**
 * The drag in progress. It freezes the bar's time range, so that the scale doesn't shift under the finger.
 * @type {{day: Day, x: number, starts: Date[], hasMoved: boolean} | undefined}
 */
let currentDrag;

/** @param {PointerEvent} event @param {Day} day */
function startDrag(event, day) {
  const laterStarts = [...possibleStarts().values()].flat();
  const starts = [...(canStartNow() ? [notBeforeNow(undefined)] : []), ...laterStarts].filter(
    (each) => each.getTime() >= day.start && each.getTime() < day.end,
  );
  if (event.button === 0 && starts.length) {
    currentDrag = { day, x: event.clientX, starts, hasMoved: false };
    /** @type {Element} */ (event.currentTarget).setPointerCapture(event.pointerId);
  }
}

// Listen on the document, because the bar may be removed before the drag ends.
for (const type of ['pointerup', 'pointercancel']) {
  document.addEventListener(type, () => {
    if (currentDrag) {
      currentDrag = undefined;
      show();
    }
  });
}

/**
 * Handles the pointer on the bar. A tap sets the start, and a drag sets the start and the end.
 * @param {PointerEvent} event
 */
function drag(event) {
  if (!currentDrag) {
    return;
  }
  const { day, x, starts } = currentDrag;
  const box = /** @type {Element} */ (event.currentTarget).getBoundingClientRect();
  const [first, last] = [x, event.clientX]
    .sort((one, other) => one - other)
    .map((at) => day.start + Math.min(Math.max((at - box.left) / box.width, 0), 1) * (day.end - day.start));
  currentDrag.hasMoved ||= Math.abs(event.clientX - x) > tapPixels;
  if (currentDrag.hasMoved || event.type === 'pointerup') {
    const distance = (/** @type {Date} */ each) => Math.abs(each.getTime() - first);
    const start = starts.reduce((one, other) => (distance(other) < distance(one) ? other : one));
    page.start = start > libraryNow() ? start : undefined;
    page.minutes = currentDrag.hasMoved ? Math.max(Math.round((last - start.getTime()) / minute), 1) : page.minutes;
    show();
  }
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
  const day = currentDrag?.day ?? barPeriod(from);
  return html`<svg class="axis" aria-hidden="true">${ticks(day).map(
    (at) => svg`<text x=${`${positionOf(day, at)}%`} y="75%">${formatHour(new Date(at))}</text>`,
  )}</svg>`;
}

/** @param {import('../page.js').Seat | undefined} seat @param {Date} from @param {Date} until */
export const daySlider = (seat, from, until) => html`
  <div class="slider" @pointerdown=${(/** @type {PointerEvent} */ event) => startDrag(event, barPeriod(from))}
    @pointermove=${drag} @pointerup=${drag}>${dayBar(seat, from, until)}${dayAxis(from)}</div>`;

/**
 * @param {import('../page.js').Seat | undefined} seat undefined if no seat is selected
 * @param {Date} from
 * @param {Date} until the end of the highlighted period
 */
export function dayBar(seat, from, until) {
  const day = currentDrag?.day ?? barPeriod(from);
  const { start, end } = day;
  const x = (/** @type {number} */ at) => positionOf(day, at);
  const segment = (/** @type {string} */ kind, /** @type {number} */ first, /** @type {number} */ last) =>
    svg`<rect class=${kind} height="100%" x=${`${x(first)}%`} width=${`${x(last) - x(first)}%`}></rect>`;
  const takenSpans = (seat ? takenPeriods(seat) : []).filter((each) => each.start < end && each.end > start);
  const times = takenSpans
    .map(
      (each) =>
        `${formatClock(new Date(Math.max(each.start, start)))} – ` + formatClock(new Date(Math.min(each.end, end))),
    )
    .join(', ');
  return html`
    <svg class="day" role="img" aria-hidden=${!seat}
        aria-label=${takenSpans.length ? say('seats.day-taken', { times }) : say('seats.day-free')}>
      ${libraryNow().getTime() > start ? segment('over', start, libraryNow().getTime()) : nothing}
      ${takenSpans.map((each) => segment('taken', each.start, each.end))}
      ${segment('chosen', from.getTime(), until.getTime())}
    </svg>`;
}
