/** The form for entering the six-digit presence code shown on an area's screen. Used on phones and the kiosk. */

import { html } from '../../lib/lit-html.js';
import { say } from '../base/words.js';

/** @param {(digits: string) => unknown} send @param {() => unknown} cancel */
export function digitsForm(send, cancel) {
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const field = /** @type {HTMLInputElement} */ (/** @type {HTMLElement} */ (event.target).querySelector('input'));
    field.select(); // so that typing replaces a wrong code
    send(field.value);
  };
  return html`
    <form class="digits" @submit=${submit}>
      <label>${say('here.digits')}
        <input name="digits" inputmode="numeric" autocomplete="off" required minlength="6" maxlength="7"></label>
      <button class="main wide">${say('here.send')}</button>
    </form>
    <p>${say('here.staff')}</p>
    <button class="quiet" @click=${cancel}>${say('here.cancel')}</button>`;
}
