/** Renders an area's plan as a full-screen SVG. Free seats have a frame, and taken seats have a bar. */

import { html, nothing, svg } from '../lib/lit-html.js';
import { say } from '../shared/base/words.js';
import { seatLabel } from '../shared/domain/availability.js';
import { planBackground } from '../shared/ui/plan-picture.js';
import { shortNames } from '../shared/ui/seat-plan.js';
import { seatsTextContext, isFree, freeSeatSummary } from './free.js';
import { seatPitch } from './layout.js';

/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */
/** @typedef {import('./layout.js').Layout} Layout */

const seatInset = 7;

/** The approximate width of a character relative to its height. Chinese characters are square. */
const charAspectRatio = 0.68;

/** The maximum width and font size of a seat name. */
const nameWidth = 68;
const fontSizeMax = 36;

/** A seat name that is longer than this and contains a space is split into two lines. */
const lineCharsMax = 6;

/** @param {Layout} layout @param {Date} now @param {boolean} isOpen */
export function planView({ places, shapes, width, height }, now, isOpen) {
  const { free, kind, all } = freeSeatSummary(
    places.map(({ seat }) => seat),
    now,
    isOpen,
  );
  const headline = kind === 'closed' ? say('hall-closed') : kind === 'full' ? say('hall-full') : String(free);
  const counts = { free, all, count: all, context: seatsTextContext(places.map(({ seat }) => seat)) };
  const captionSizeMax = Math.max(30, Math.max(width, height) / 60);
  const names = shortNames(
    places.map(({ seat }) => seatLabel(seat)),
    2 * lineCharsMax,
  );
  return html`
    <main class="floor">
      <p class="area ${kind}"><strong>${headline}</strong>
        ${kind === 'closed' || kind === 'full' ? nothing : html`<span>${say('hall-of', counts)}</span>`}
        <span class="keys"><span class="key free">${say('hall-is-free')}</span>
          <span class="key taken">${say('hall-is-taken')}</span></span></p>
      <svg viewBox="0 0 ${width} ${height}" role="img" aria-label=${say('hall-plan', counts)}
          class=${shapes.some((each) => each.picture) ? 'on-picture' : nothing}>
        ${shapes.map((each) => (each.picture ? backgroundPicture(each, each.picture) : outline(each)))}
        ${places.map(({ seat, x, y }, at) => seatPicture(seat, names[at], x, y, isOpen && isFree(seat, now)))}
        ${shapes.map((each) => caption(each, captionSizeMax))}</svg>
    </main>`;
}

/** @param {import('./layout.js').Shape} shape @param {import('../shared/ui/plan-picture.js').Picture} picture */
const backgroundPicture = ({ x, y, width, height, isTurned }, picture) => svg`
  <g class="sheet" transform=${isTurned ? `translate(${x + width} ${y}) rotate(90)` : `translate(${x} ${y})`}>
    ${planBackground(picture, isTurned ? { width: height, height: width } : { width, height })}</g>`;

/** @param {import('./layout.js').Shape} shape */
const outline = ({ kind, x, y, width, height }) =>
  kind === 'LABEL'
    ? nothing
    : svg`
  <rect class=${kind === 'TABLE' ? 'table' : 'walls'} x=${x} y=${y} rx=${kind === 'TABLE' ? 10 : 0}
    width=${Math.max(width, 1)} height=${Math.max(height, 1)}></rect>`;

/**
 * Renders a shape's caption. A room's name goes at the top, because seats occupy the middle. In a rotated plan, the
 * text is rotated with its shape so that it still fits.
 * @param {import('./layout.js').Shape} shape
 * @param {number} captionSizeMax the maximum font size
 */
function caption({ kind, x, y, width, height, text, isTurned }, captionSizeMax) {
  if (!text) {
    return nothing;
  }
  const [along, across] = isTurned ? [height, width] : [width, height];
  const size =
    kind === 'LABEL' ? captionSizeMax : Math.min(captionSizeMax, Math.max(14, along / (widthInEms(text) + 1)));
  const isRoom = kind !== 'TABLE' && kind !== 'LABEL';
  return svg`<text class="caption ${isRoom ? 'of-room' : ''}" font-size=${size}
    transform=${isTurned ? `translate(${x + width} ${y}) rotate(90)` : `translate(${x} ${y})`}
    x=${isRoom ? size / 2 : along / 2} y=${isRoom ? size : across / 2}>${text}</text>`;
}

/**
 * Estimates a string's width in em units.
 * @param {string} text
 */
const widthInEms = (text) => [...text].reduce((sum, letter) => sum + (letter > '\u2e7f' ? 1 : charAspectRatio), 0);

/**
 * @param {Seat} seat
 * @param {string} name
 * @param {number} x the centre's x coordinate
 * @param {number} y the centre's y coordinate
 * @param {boolean} free
 */
function seatPicture(seat, name, x, y, free) {
  const splitIndex = name.length > lineCharsMax ? name.lastIndexOf(' ') : -1;
  const lines = splitIndex > 0 ? [name.slice(0, splitIndex), name.slice(splitIndex + 1)] : [name];
  const size = seatPitch - 2 * seatInset;
  return svg`<g class="seat ${free ? 'free' : 'taken'}" data-seat=${seat.id ?? 0}
      transform="translate(${x - seatPitch / 2} ${y - seatPitch / 2})">
    <rect x=${seatInset} y=${seatInset} width=${size} height=${size} rx="14"></rect>
    ${free ? nothing : svg`<line x1="30" x2="70" y1="79" y2="79"></line>`}
    ${lines.map(
      (line, at) => svg`<text x="50" y=${lines.length > 1 ? 29 + 28 * at : 50}
      font-size=${Math.min(fontSizeMax - 6 * (lines.length - 1), nameWidth / widthInEms(line))}>${line}</text>`,
    )}</g>`;
}
