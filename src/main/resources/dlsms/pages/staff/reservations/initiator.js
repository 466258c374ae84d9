/**
 * Asks staff on whose initiative they cut a stay short. The API tells the two cases apart by the reason: with one, the
 * stay costs no reservation of the user's quota.
 */

import { html } from '../../lib/lit-html.js';
import { Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';

/** @param {string} selector */
const dialogInput = (selector) => /** @type {HTMLInputElement} */ (document.querySelector(`dialog ${selector}`));

export const typedReason = () => dialogInput('[name=reason]').value.trim();

/** @param {'user' | 'library'} initiator */
const radioButton = (initiator) => dialogInput(`[name=initiator][value=${initiator}]`);

/** Keeps the choice and the reason consistent, so that the dialog shows what will be sent. @param {Event} event */
function onInput({ target }) {
  if (target === radioButton('user')) {
    dialogInput('[name=reason]').value = '';
  } else if (typedReason()) {
    radioButton('library').checked = true;
  }
}

/** @param {'user' | 'library'} initiator */
const option = (initiator) => html`
  <label class="box"><input type="radio" name="initiator" value=${initiator}>
    <span>${say(`staff.initiator-${initiator}`)}<br>
      <span class="small">${say(`staff.initiator-${initiator}-hint`)}</span></span></label>`;

/** @param {import('../common/desk.js').Drawn} reasonInput */
export const initiatorFields = (reasonInput) => html`
  <fieldset class="initiator" @input=${onInput}><legend>${say('staff.initiator')}</legend>
    <div class="pair">${option('user')}${option('library')}</div>${reasonInput}</fieldset>`;

/** Returns the reason to send for cancelling, checking out or shortening. Throws if staff have not chosen yet. */
export function reasonForCut() {
  if (!typedReason() && !radioButton('user').checked) {
    const detail = say(radioButton('library').checked ? 'staff.initiator-needs-reason' : 'staff.initiator-missing');
    throw new Problem(400, { detail });
  }
  return typedReason();
}
