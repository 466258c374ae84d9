/** Shows a key, code or address with a button that copies it. */

import { html } from '../../lib/lit-html.js';
import { loadTexts } from '../base/words.js';

const accountText = await loadTexts('account');

const confirmationMillis = 4_000;

/**
 * Copies an element's text, and returns whether that worked. If not, the text is left selected.
 * @param {Element} source
 */
async function copyText(source) {
  try {
    await navigator.clipboard.writeText(source.textContent ?? '');
    return true;
  } catch {
    // the Clipboard API requires HTTPS
    getSelection()?.selectAllChildren(source);
    return document.execCommand('copy');
  }
}

/** @param {Event} event */
async function copy(event) {
  const button = /** @type {Element} */ (event.currentTarget);
  const isCopied = await copyText(/** @type {Element} */ (button.previousElementSibling));
  const message = new Text(accountText(isCopied ? 'copy.done' : 'copy.failed'));
  button.nextElementSibling?.replaceChildren(message);
  if (isCopied) {
    setTimeout(() => message.remove(), confirmationMillis);
  }
}

/**
 * @param {string} text
 * @param {string} [className] a class for the element that holds the text
 */
export const copyableText = (text, className = '') => html`<span class="copyable"><code class=${className}
  dir="ltr" translate="no">${text}</code><button type="button" aria-description=${text}
  @click=${copy}>${accountText('copy.button')}</button><small aria-live="polite"></small></span>`;
