/** What the public pages have in common: the library's name and logo, its links and the choice of language. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../api/api.js';
import { language, languages, say, switchLanguage } from '../base/words.js';

/** @typedef {Partial<import('dlsms/api').components['schemas']['Library']>} Library */

/** @type {Library} */
let currentLibrary = {};

/**
 * Loads the library's branding. Failures are ignored, because the pages work without it.
 * @param {() => void} show renders the page
 */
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
  currentLibrary = library;
  document.documentElement.style.setProperty('--library', library.colour ?? '');
  document.documentElement.toggleAttribute('data-library', Boolean(library.colour));
}

/** @param {Library} library the branding from the overview, which has no logo */
export const useLibraryExceptLogo = (library) => useLibrary({ ...library, logo: currentLibrary.logo });

/** Renders the library's name and logo. */
export function nameAndLogo(library = currentLibrary) {
  const logo = library.logo ? html`<img src=${library.logo} alt=${library.name ? '' : say('library.logo')}>` : nothing;
  return library.name || library.logo ? html`<p class="brand">${logo}${library.name}</p>` : nothing;
}

/** Renders the legally required links: imprint, privacy and accessibility. */
export function legalLinks(library = currentLibrary) {
  const links = /** @type {const} */ ([
    ['library.imprint', library.imprint_url],
    ['library.privacy', library.privacy_url],
    ['library.accessibility', library.accessibility_url],
  ]).filter(([, address]) => address);
  return links.length
    ? html`<p class="library-links">${links.map(
        ([text, address]) => html`
    <a href=${address ?? ''} rel="noopener">${say(text)}</a>`,
      )}</p>`
    : nothing;
}

export const languageButtons = () => html`
  <p class="languages">${Object.entries(languages).map(
    ([tag, name]) => html`
    <button class="quiet" lang=${tag} aria-pressed=${tag === language} @click=${() =>
      switchLanguage(tag)}>${name}</button>`,
  )}
  </p>`;

/** The id of the user for whom `rememberLanguage` last sent a request, so that the request is not repeated. */
let reportedUserId = 0;

/**
 * Saves the page's language in the user's message settings, unless that language is already saved or the user has
 * explicitly chosen a language for messages. The request is sent after the next frame. It uses `fetch` directly,
 * because `ask` would treat this background write as a user action and might open a dialog.
 * @param {{id?: number, language?: string, page_language?: string}} [user]
 */
export function rememberLanguage(user) {
  if (user?.id && user.id !== reportedUserId && !user.language && language !== user.page_language) {
    reportedUserId = user.id;
    requestAnimationFrame(() =>
      setTimeout(() =>
        fetch('/v1/users/me/messageSettings', {
          method: 'PATCH',
          headers: { 'Content-Type': 'application/json' },
          body: JSON.stringify({ page_language: language }),
        })
          .then((response) => response.json())
          .catch(() => {}),
      ),
    );
  }
}

/**
 * Returns a floor's display name. A plain number is shown as "Floor N".
 * @param {string} [floor]
 */
export const floorName = (floor = '') => (/^-?\d+$/.test(floor) ? say('seats.floor-number', { floor }) : floor);
