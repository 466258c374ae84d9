/** What staff have said of the whole library: its name and logo, and the links that each page must offer. */

import { ask } from './api.js';
import { html, nothing } from './lib/lit-html.js';
import { say } from './words.js';

/** @typedef {Partial<import('dlsms/api').components['schemas']['Library']>} Library */

/** @type {Library} */
let known = {};

/** Loads it. The pages work without it. @param {() => void} show draws the page again */
export async function loadLibrary(show) {
  try {
    useLibrary(await ask('/v1/library', { token: '' }));
  } catch {
    return;
  }
  show();
}

/** @param {Library} library */
export function useLibrary(library) {
  known = library;
  document.documentElement.style.setProperty('--library', library.colour ?? '');
  document.documentElement.toggleAttribute('data-library', Boolean(library.colour));
}

/** The library's name and logo. */
export function brand(library = known) {
  const logo = library.logo ? html`<img src=${library.logo} alt=${library.name ? '' : say('library.logo')}>` : nothing;
  return library.name || library.logo ? html`<p class="brand">${logo}${library.name}</p>` : nothing;
}

/** The links that the law asks for. */
export function links(library = known) {
  const all = /** @type {const} */ ([
    ['library.imprint', library.imprint_url],
    ['library.privacy', library.privacy_url],
    ['library.accessibility', library.accessibility_url],
  ]).filter(([, address]) => address);
  return all.length ? html`<p class="library-links">${all.map(([text, address]) => html`
    <a href=${address ?? ''} rel="noopener">${say(text)}</a>`)}</p>` : nothing;
}

/** Adds the word for a floor where staff typed only a number. @param {string} [floor] */
export const floorName = (floor = '') => (/^-?\d+$/.test(floor) ? say('seats.floor-number', { floor }) : floor);
