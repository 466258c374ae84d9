/** Tells staff that a device's address names a branch or an area that doesn't exist. */

import { html } from '../lib/lit-html.js';
import { say } from '../shared/base/words.js';

/**
 * @param {string} name the name in the address
 * @param {import('../shared/domain/places.js').Place[]} places the places to choose from
 * @param {(id: string) => string} urlOf returns the device's address for a place
 */
export const unknownPlaceView = (name, places, urlOf) => html`
  <p class="alert" role="alert">${say('hall-unknown-place', { name })}</p>
  <p class="chips places">${places.map(({ id = '', name }) => html`<a href=${urlOf(id)}>${name}</a>`)}</p>`;
