/**
 * A plan's background picture. API coordinates are ten-thousandths of the picture's width and height. Plans are drawn
 * in "square units" instead, which have the same scale on both axes: the picture's longer side is 10,000 units.
 */

import { svg } from '../../lib/lit-html.js';

/** @typedef {import('dlsms/api').components['schemas']['Picture']} Picture */
/** @typedef {{width: number, height: number}} Size */

/** A plan's width and height in the API. */
export const apiPlanSize = 10_000;

/** A hall screen runs for weeks, so a picture that failed to load is requested again after this time. */
const retryMillis = 30_000;

/** @param {Picture} picture */
export const pictureUrl = ({ hash }) => `/v1/pictures/${hash}`;

/**
 * Returns the size of a plan in square units.
 * @param {Picture} [picture]
 * @returns {Size}
 */
export function planExtent(picture) {
  const { width = 1, height = 1 } = picture?.hash ? picture : {};
  const longerSide = Math.max(width, height);
  return { width: (apiPlanSize * width) / longerSide, height: (apiPlanSize * height) / longerSide };
}

/**
 * Rescales a point or a box from one plan size to another. By default the input is in API coordinates.
 * @template {{x?: number, y?: number, width?: number, height?: number}} Box
 * @param {Box} box
 * @param {Size} to
 */
export function rescaled(box, to, from = planExtent()) {
  const { x = 0, y = 0, width = 0, height = 0 } = box;
  const [scaleX, scaleY] = [to.width / from.width, to.height / from.height];
  return { ...box, x: x * scaleX, y: y * scaleY, width: width * scaleX, height: height * scaleY };
}

/**
 * Renders the picture inside an SVG element. A white background is added, because drawings are often black on
 * transparent. A translucent overlay makes the seats stand out.
 * @param {Picture} picture
 * @param {Size} size
 */
export const planBackground = (picture, { width, height } = planExtent(picture)) => svg`<g class="backdrop">
  <rect fill="#fff" width=${width} height=${height}></rect>
  <image href=${pictureUrl(picture)} width=${width} height=${height} preserveAspectRatio="none"
    @load=${hideIfFailed} @error=${hideIfFailed}></image>
  <rect class="veil" width=${width} height=${height}></rect></g>`;

/** @param {Event} event */
function hideIfFailed({ type, target }) {
  const image = /** @type {SVGImageElement} */ (target);
  image.classList.toggle('failed', type === 'error');
  if (type === 'error') {
    setTimeout(() => image.isConnected && image.setAttribute('href', image.getAttribute('href') ?? ''), retryMillis);
  }
}
