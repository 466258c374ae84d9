/** Renders the seats of an area: at their positions if every seat has one, otherwise in rows. */

import { html, nothing, svg } from './lib/lit-html.js';
import { isRoom, nameOf } from './standing.js';
import { clock, lastDay, libraryNow, shortDay, zoneNow } from './times.js';
import { say } from './words.js';

/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */
/**
 * @typedef {object} Shown
 * @property {Seat} seat
 * @property {import('./standing.js').Standing} now
 * @property {boolean} fits whether the seat matches the user's filters
 */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {{kind?: string, x?: number, y?: number, width?: number, height?: number, text?: string}} Shape */
/** @typedef {{shapes?: Shape[]}} Plan in ten-thousandths of its width and height */

/** The centre-to-centre distance of the two closest seats in pixels, large enough to tap a single seat. */
const seatDistance = 50;

/** The number of characters that fit on a seat. The seat's detail sheet shows the full name. */
const letters = 5;

/** The maximum seat count at which a row layout uses large seats. */
const few = 12;

/** The maximum width of a plan in pixels, so that two almost overlapping seats can't stretch it without limit. */
const widthMax = 4_000;

/** Times more than one day ahead are shown with their date. */
const dayMillis = 86_400_000;

/**
 * Describes the state of a seat in words.
 * @param {import('./standing.js').Standing} now
 */
export function words({ kind, until }) {
  const isFar = until && until.getTime() - libraryNow().getTime() > dayMillis;
  const time = !until ? '' : isFar ? `${shortDay(until)}, ${clock(until)}` : clock(until);
  switch (kind) {
    case 'free': return until ? say('seats.free-until', { time }) : say('seats.free');
    case 'short': return say('seats.short', { time });
    case 'taken': return until ? say('seats.taken-until', { time }) : say('seats.taken');
    case 'offered': return say('seats.offered');
    case 'closed': return until ? say('seats.closed-until', { time }) : say('seats.closed');
    case 'lent': return until ? say('seats.lent-until', { day: lastDay(until) }) : say('seats.legend-lent');
    default: return say('seats.yours');
  }
}

/** Caches each seat's label, so that changing a filter does not rebuild thousands of labels. */
/** @type {WeakMap<Seat, {kind: string, until: number | undefined, zone: string | undefined, text: string}>} */
const labels = new WeakMap();

/** @param {Shown} shown */
function label({ seat, now }) {
  const known = labels.get(seat);
  const until = now.until?.getTime();
  if (known?.kind === now.kind && known.until === until && known.zone === zoneNow()) {
    return known.text;
  }
  const text = say(isRoom(seat) ? 'room.label' : 'seats.label',
    { seat: nameOf(seat), people: seat.people ?? 1, state: words(now) });
  labels.set(seat, { kind: now.kind, until, zone: zoneNow(), text });
  return text;
}

/** @param {Shown} shown @param {boolean} isChosen @param {boolean} isFirst whether the tab key reaches it */
const seatButton = (shown, isChosen, isFirst) => html`<li data-seat=${shown.seat.id}>
    <button class=${`seat ${shown.now.kind}${shown.fits ? '' : ' other'}`} aria-pressed=${isChosen}
      tabindex=${isFirst ? 0 : -1} aria-label=${label(shown)}
      aria-describedby=${shown.fits ? nothing : 'filtered'}>${short(nameOf(shown.seat))}</button></li>`;

/**
 * Truncates a seat name. This is much faster than letting the browser clip it.
 * @param {string} name
 */
const short = (name) => (name.length > letters ? `${name.slice(0, letters - 1)}…` : name);

/**
 * @param {Shown[]} seats
 * @param {Shown[]} chosen
 * @param {Plan | undefined} plan
 */
export function room(seats, chosen, plan) {
  const first = chosen[0] ?? seats.find((each) => each.fits) ?? seats[0];
  return html`
    <div class="floor">
      ${plan?.shapes?.length ? html`<svg class="shapes" aria-hidden="true">${plan.shapes.map(drawn)}</svg>` : nothing}
      <span id="filtered" hidden>${say('seats.filtered')}</span>
      <ul class="room" aria-label=${say('seats.plan')}>
        ${seats.map((each) => seatButton(each, chosen.includes(each), each === first))}</ul></div>`;
}

/**
 * Renders a plan shape. A room's name goes at the top, because seats occupy the middle.
 * @param {Shape} shape
 */
function drawn({ kind, x = 0, y = 0, width = 0, height = 0, text }) {
  const label = !text ? nothing
    : kind === 'WALL' ? svg`<text class="room-name" x=${x} y=${y} dx=".5em" dy="1em">${text}</text>`
    : svg`<text x=${x + width / 2} y=${y + height / 2}>${text}</text>`;
  const box = kind === 'LABEL' ? nothing
    : svg`<rect class=${kind === 'WALL' ? 'wall' : 'table'} x=${x} y=${y} width=${width} height=${height}></rect>`;
  return svg`${box}${label}`;
}

/**
 * Positions the seats. This is done by script because the content security policy forbids inline styles.
 * @param {HTMLElement} floor
 * @param {Seat[]} area all seats of the area, in list order
 * @param {Plan | undefined} plan
 * @returns {{width: number, height: number} | undefined} the size of the plan, or undefined if the seats are laid out
 *     in rows
 */
export function arrange(floor, area, plan) {
  const list = /** @type {HTMLElement} */ (floor.querySelector('.room'));
  const items = /** @type {HTMLElement[]} */ ([...list.children]);
  const isPlan = area.length > 1 && area.every((seat) => seat.position);
  list.classList.toggle('plan', isPlan);
  list.classList.toggle('few', !isPlan && area.length <= few);
  list.removeAttribute('style');
  if (!isPlan) {
    items.forEach((item) => item.removeAttribute('style'));
    return undefined;
  }
  const seats = area.map(place);
  const corners = (plan?.shapes ?? []).flatMap(({ x = 0, y = 0, width = 0, height = 0 }) =>
    [{ x, y }, { x: x + width, y: y + height }]);
  const points = [...seats, ...corners];
  const [left, right] = ends(points.map((each) => each.x));
  const [top, bottom] = ends(points.map((each) => each.y));
  const scale = Math.min(seatDistance / nearest(seats), widthMax / Math.max(right - left, 1));
  seats.forEach(({ x, y }, at) => {
    items[at].style.left = `${(x - left) * scale}px`;
    items[at].style.top = `${(y - top) * scale}px`;
  });
  const size = { width: (right - left) * scale + seatDistance, height: (bottom - top) * scale + seatDistance };
  list.style.width = `${size.width}px`;
  list.style.height = `${size.height}px`;
  const shapes = floor.querySelector('.shapes');
  const margin = seatDistance / 2 / scale;
  shapes?.setAttribute('viewBox', [left - margin, top - margin, size.width / scale, size.height / scale].join(' '));
  shapes?.setAttribute('font-size', String(13 / scale));
  return size;
}

/**
 * Returns the minimum and the maximum.
 * @param {number[]} numbers
 */
const ends = (numbers) => numbers.reduce(([least, most], each) => [Math.min(least, each), Math.max(most, each)],
  [Infinity, -Infinity]);

/** @param {Seat} seat */
export const place = (seat) => ({ x: seat.position?.x ?? 0, y: seat.position?.y ?? 0 });

/**
 * @param {Point[]} points
 * @returns {number} the distance between the two closest points
 */
export function nearest(points) {
  const sorted = [...points].sort((one, other) => one.x - other.x);
  let least = Infinity;
  sorted.forEach((one, at) => {
    for (let next = at + 1; next < sorted.length && sorted[next].x - one.x < least; next += 1) {
      least = Math.min(least, Math.max(sorted[next].x - one.x, Math.abs(sorted[next].y - one.y)));
    }
  });
  return Math.max(least, 1);
}
