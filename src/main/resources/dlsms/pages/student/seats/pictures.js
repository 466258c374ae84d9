/** The photos and descriptions of rooms, and the description of an area. */

import { html, nothing } from '../../lib/lit-html.js';
import { localName, say } from '../../shared/base/words.js';
import { seatLabel } from '../../shared/domain/availability.js';
import { pictureUrl } from '../../shared/ui/plan-picture.js';
import { displayWidth } from '../../shared/ui/seat-plan.js';
import { areaOf } from '../state/names.js';
import { show } from '../state/render.js';

/** @typedef {import('../state/types.js').Seat} Seat */

/** An area description longer than this is collapsed, to leave room for the plan. */
const unfoldedCharsMax = 110;

/**
 * The hashes of the photos that failed to load.
 * @type {Set<string | undefined>}
 */
const failedPhotos = new Set();

addEventListener('online', () => failedPhotos.clear());

/** @param {Seat} seat */
export function roomPhoto(seat) {
  const { picture } = seat;
  // `loading` comes first, because some browsers start to load as soon as they see `src`.
  return !picture?.hash || failedPhotos.has(picture.hash)
    ? nothing
    : html`
    <img class="photo" loading="lazy" src=${pictureUrl(picture)} width=${picture.width} height=${picture.height}
      alt=${say('room.photo', { seat: seatLabel(seat) })} @error=${() => {
        failedPhotos.add(picture.hash);
        show();
      }}>`;
}

/**
 * Renders a description in the page's language, falling back to its base language and then to any language.
 * @param {Seat['picture']} picture
 */
export function pictureDescription(picture) {
  const [tag, text] = chosenDescription(picture);
  return text ? html`<small class="description" lang=${tag} dir="auto">${text}</small>` : nothing;
}

/** @param {Seat['picture']} picture @returns {string[]} the language and the text */
function chosenDescription(picture) {
  const descriptions = Object.entries(picture?.descriptions ?? {});
  const localText = localName(picture?.descriptions);
  return descriptions.find(([, text]) => text === localText) ?? descriptions[0] ?? ['', ''];
}

/** Renders the photo beside the description, so that the sheet's button stays in sight. @param {Seat} seat */
export const roomDetails = (seat) =>
  seat.picture
    ? html`<div class="row about-room">${roomPhoto(seat)}${pictureDescription(seat.picture)}</div>`
    : nothing;

export function areaDescription() {
  const picture = areaOf()?.picture;
  const [, text] = chosenDescription(picture);
  return !text
    ? nothing
    : displayWidth(text) > unfoldedCharsMax
      ? html`<details class="about-area"><summary>${pictureDescription(picture)}</summary></details>`
      : html`<p class="about-area">${pictureDescription(picture)}</p>`;
}
