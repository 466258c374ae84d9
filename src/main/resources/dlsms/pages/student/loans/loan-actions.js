/** Sends the user's actions on the loans page, and asks for confirmation before irreversible actions. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { attempt } from '../actions/attempt.js';
import * as feedback from '../state/feedback.js';
import { refreshLoans } from '../state/loan-data.js';
import { loanText } from '../state/loan-words.js';
import { show } from '../state/render.js';
import * as route from '../state/route.js';

/**
 * Renders the page and focuses the first element found, trying the selectors in order.
 * @param {string[]} selectors
 */
export function showAndFocus(...selectors) {
  show();
  requestAnimationFrame(() =>
    selectors
      .map((each) => /** @type {HTMLElement | null} */ (document.querySelector(each)))
      .find(Boolean)
      ?.focus(),
  );
}

/** Renders the page and scrolls to the top, where confirmations and refusals appear. */
export function showTop() {
  showAndFocus('.loans h1');
  requestAnimationFrame(() => document.querySelectorAll('.page, .loans').forEach((each) => each.scrollTo(0, 0)));
}

let lastConfirmation = '';

/**
 * Returns the confirmation of the last change, if it is still the page's current message. Other messages, such as those
 * about selecting a place, are meant only for screen readers.
 */
export const confirmationText = () => (feedback.statusMessage === lastConfirmation ? lastConfirmation : '');

/** The action that is waiting for confirmation. Navigating to another page cancels it. */
let actionToConfirm = { id: '', visit: 0 };

/**
 * Sends a change and reloads the loans. It also reloads after a refusal, because the page may be out of date.
 * @param {string} path
 * @param {object} body
 * @param {(answer: any) => string} getConfirmation returns the confirmation message
 */
export const submitChange = (path, body, getConfirmation) =>
  attempt(async () => {
    try {
      const answer = await ask(path, { verb: 'POST', body });
      await refreshLoans();
      lastConfirmation = getConfirmation(answer);
      feedback.confirm(lastConfirmation);
    } catch (error) {
      refreshLoans();
      throw error;
    } finally {
      actionToConfirm = { id: '', visit: 0 };
      showTop();
    }
  });

/**
 * Renders a button that asks for confirmation before it acts.
 * @param {string} id identifies the action, and must change whenever its effect would change
 * @param {{text: string, question: string, yes: string}} words
 * @param {() => unknown} act
 */
export function confirmingButton(id, { text, question, yes: confirmLabel }, act) {
  const setPendingAction = (/** @type {string} */ actionId) => {
    actionToConfirm = { id: actionId, visit: route.visit };
    showAndFocus('.question .no', `[data-asks="${id}"]`);
  };
  return actionToConfirm.id === id && actionToConfirm.visit === route.visit
    ? html`
    <div class="question" role="group" aria-labelledby="question">
      <p id="question">${question}</p>
      <button class="no" @click=${() => setPendingAction('')}>${loanText('no')}</button>
      <button class="yes" @click=${act}>${confirmLabel}</button>
    </div>`
    : html`<button class="final" data-asks=${id} @click=${() => setPendingAction(id)}>${text}</button>`;
}
