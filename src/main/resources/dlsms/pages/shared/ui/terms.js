/** The dialog in which users read and accept the library's terms of use. */

import { html, nothing, render } from '../../lib/lit-html.js';
import { ask, Problem } from '../api/api.js';
import { loadTexts, localName } from '../base/words.js';
import { closeDialog, openDialog } from './dialog.js';

/** @typedef {import('dlsms/api').components['schemas']['TermsOfUse']} Terms */

const accountText = await loadTexts('account');

export const termsTitle = accountText('terms.title');

/**
 * Returns the tag of the translation that the user reads, or undefined for the main text.
 * @param {Terms['translations']} translations
 */
const translationTag = (translations = {}) =>
  localName(Object.fromEntries(Object.keys(translations).map((tag) => [tag, tag])));

/**
 * Renders the terms. A kiosk shows the address as text, so that nobody can leave its page.
 * @param {Terms} terms
 */
export const termsText = ({ text, url, translations }) => html`
  ${text ? html`<p class="terms-text" dir="auto">${localName(translations) ?? text}</p>` : nothing}
  ${
    url
      ? html`<p>${
          document.querySelector('.kiosk')
            ? accountText('terms.address', { url })
            : html`<a href=${url} target="_blank" rel="noopener">${accountText('terms.link')}</a>`
        }</p>`
      : nothing
  }`;

/**
 * Shows the terms, and returns whether the user accepts them.
 * @param {Terms} terms
 * @param {boolean} haveChanged
 * @returns {Promise<boolean>}
 */
const showDialog = (terms, haveChanged) =>
  new Promise((resolve) => {
    const dialog = Object.assign(document.createElement('dialog'), { className: 'terms' });
    const answer = (/** @type {boolean} */ isAccepted) => () => {
      closeDialog(dialog);
      dialog.remove();
      resolve(isAccepted);
    };
    dialog.setAttribute('aria-labelledby', 'terms-title');
    dialog.addEventListener('cancel', answer(false));
    dialog.addEventListener('close', answer(false));
    dialog.addEventListener('keydown', (event) => event.stopPropagation()); // keep Escape from the page's handler
    render(
      html`
    <h2 id="terms-title" tabindex="-1">${termsTitle}</h2>
    <p>${accountText(haveChanged ? 'terms.changed' : 'terms.first')}</p>
    ${termsText(terms)}
    <button class="main wide" @click=${answer(true)}>${accountText('terms.accept')}</button>
    <button class="quiet wide" @click=${answer(false)}>${accountText('terms.decline')}</button>`,
      dialog,
    );
    document.body.append(dialog);
    openDialog(dialog);
    dialog.querySelector('h2')?.focus();
  });

/**
 * Asks the user to accept the current terms, and returns whether the refused request should be sent again.
 * @param {string} [token] as for {@link ask}
 */
export async function askToAcceptTerms(token) {
  for (let isRepeated = false; ; isRepeated = true) {
    const [terms, user] = await Promise.all([ask('/v1/terms', { token }), ask('/v1/users/me', { token })]);
    if (!terms.version || terms.version === user.terms_version) {
      return true;
    }
    if (!(await showDialog(terms, isRepeated || Boolean(user.terms_version)))) {
      return false;
    }
    try {
      const body = { version: terms.version, language: translationTag(terms.translations) };
      await ask('/v1/terms:accept', { verb: 'POST', body, token, isPersistent: true });
      return true;
    } catch (error) {
      if (!(error instanceof Problem && error.reason === 'TERMS_CHANGED')) {
        throw error;
      }
    }
  }
}
