/** Describes an area in the list of areas: a thumbnail of its plan, its seats' features, and what needs attention. */

import { html, nothing, svg } from '../../lib/lit-html.js';
import { allFeatures, featureText, isOwnFeature } from '../../shared/domain/features.js';
import { say, sayCount } from '../../shared/base/words.js';
import { isClosed } from '../../shared/domain/availability.js';
import { planBackground, planExtent, rescaled } from '../../shared/ui/plan-picture.js';
import { cellMax, seatPosition, shapesOf, typicalDistance } from '../../shared/ui/seat-plan.js';
import { reportLabel } from '../common/seat-report.js';
import { seatNamesText } from './seat-forms.js';

/** @typedef {import('../common/desk.js').Seat} Seat */
/** @typedef {import('../common/desk.js').Schemas['Area']} Area */

/**
 * SVG paths on a grid of 16 units. Fonts have no reliable symbols for these features.
 * @type {Record<string, string>}
 */
const iconPaths = {
  power: 'M9 1 3 9h5l-1 6 6-8H8z',
  monitor: 'M2 3h12v8H2zM8 11v3M5 14h6',
  window: 'M3 2h10v12H3zM8 2v12M3 8h10',
  quiet: 'M1 6h3l4-3v10l-4-3H1zM11 6l4 4M15 6l-4 4',
  accessible: 'M7 1v1M7 4v5h5l2 5M4.5 7a4 4 0 1 0 5.5 5',
  standing: 'M2 3h12M8 14V6M5 9l3-3 3 3',
  group_room: 'M2 14V7l6-5 6 5v7z',
  own: 'M2 2h6l6 6-6 6-6-6zM5 5h1',
};

/** The library's own features share one icon. @param {string} feature */
const iconName = (feature) => (isOwnFeature(feature) ? 'own' : feature);

/** @param {string} name */
const icon = (name) => html`
  <svg class="feature" viewBox="0 0 16 16" aria-hidden="true"><path d=${iconPaths[name]}></path></svg>`;

/** @param {Seat} seat */
export const featureIcons = (seat) => [...new Set(seat.features.map(iconName))].map(icon);

/** Lists the features with their icons, which makes the list a legend too. @param {Area} area @param {Seat[]} seats */
export function areaSummary(area, seats) {
  const closedSeats = seats.filter(isClosed);
  const reportedSeats = seats.filter((seat) => reportLabel(seat));
  const unplacedCount = hasPlan(area, seats) ? seats.filter((seat) => !seat.position).length : 0;
  const notes = [
    closedSeats.length && say('plan.closed-seats', { seats: seatNamesText(closedSeats) }),
    reportedSeats.length && say('plan.reported-seats', { seats: seatNamesText(reportedSeats) }),
    unplacedCount && sayCount('plan.unplaced', unplacedCount),
  ];
  return html`
    <p class="small feature-counts">${allFeatures().map((feature) => {
      const count = seats.filter((seat) => seat.features.includes(feature)).length;
      const text = sayCount('plan.feature-count', count, { feature: featureText(feature, 'staff.has-') });
      return count ? html`<span>${icon(iconName(feature))} ${text}</span>` : nothing;
    })}</p>
    ${notes.filter(Boolean).map((note) => html`<p class="small area-note">${note}</p>`)}`;
}

/** @param {Area} area @param {Seat[]} seats */
const hasPlan = (area, seats) => Boolean(area.picture?.hash) || seats.some((seat) => seat.position);

/** @param {Area} area @param {Seat[]} seats */
export function areaThumbnail(area, seats) {
  if (!hasPlan(area, seats)) {
    return html`<p class="thumbnail small">${say('plan.none')}</p>`;
  }
  const picture = area.picture?.hash ? area.picture : undefined;
  const extent = planExtent(picture);
  const centres = seats.filter((seat) => seat.position).map((seat) => rescaled(seatPosition(seat), extent));
  const size = 0.8 * Math.min(typicalDistance(centres) ?? cellMax, cellMax);
  const seatBoxes = centres.map(({ x, y }) => ({ x: x - size / 2, y: y - size / 2, width: size, height: size }));
  const shapes = shapesOf(area).filter(({ kind }) => kind !== 'LABEL');
  const boxes = picture ? [{ x: 0, y: 0, ...extent }] : [...shapes, ...seatBoxes];
  const [left, top] = [Math.min(...boxes.map(({ x }) => x)), Math.min(...boxes.map(({ y }) => y))];
  const right = Math.max(...boxes.map(({ x, width }) => x + width));
  const bottom = Math.max(...boxes.map(({ y, height }) => y + height));
  return html`
    <svg class="thumbnail ${picture ? 'on-picture' : ''}" viewBox="${left} ${top} ${right - left} ${bottom - top}"
        aria-hidden="true">
      ${picture ? planBackground(picture) : nothing}${path('outlines', shapes)}${path('desks', seatBoxes)}</svg>`;
}

/** @param {string} name @param {{x: number, y: number, width: number, height: number}[]} boxes */
function path(name, boxes) {
  const rectangles = boxes.map(({ x, y, width, height }) => `M${x} ${y}h${width}v${height}h${-width}z`);
  return svg`<path class=${name} d=${rectangles.join('')}></path>`;
}
