/** Sends what the user does on the page of loans, and asks first if it is final. */

import { ask } from '../../api.js';
import { html } from '../../lib/lit-html.js';
import { refreshLoans } from './loan-data.js';
import { tell } from './loan-words.js';
import { attempt, page, show } from '../page.js';

/** Draws the page, and gives the focus to the first of these that exists then. @param {string[]} selectors */
export function showAndFocus(...selectors) {
  show();
  requestAnimationFrame(() => selectors
    .map((each) => /** @type {HTMLElement | null} */ (document.querySelector(each))).find(Boolean)?.focus());
}

/** Draws the page from its top, where it says what was done or refused. */
export function showTop() {
  showAndFocus('.loans h1');
  requestAnimationFrame(() => document.querySelectorAll('.page, .loans').forEach((each) => each.scrollTo(0, 0)));
}

let lastDone = '';

/** Returns what the last change has done. What is said while the user chooses wishes is for screen readers only. */
export const outcome = () => (page.said === lastDone ? lastDone : '');

/** The action whose question is shown. Going to another page withdraws the question. */
let asking = { id: '', visit: 0 };

/**
 * Sends a change and loads everything again. It does so after a refusal too, because the page may be out of date.
 *
 * @param {string} path @param {object} body @param {(answer: any) => string} done returns what was done, in words
 */
export const send = (path, body, done) => attempt(async () => {
  try {
    const answer = await ask(path, { verb: 'POST', body });
    await refreshLoans();
    page.said = lastDone = done(answer);
  } catch (error) {
    refreshLoans();
    throw error;
  } finally {
    asking = { id: '', visit: 0 };
    showTop();
  }
});

/**
 * Returns a button that asks before it acts.
 *
 * @param {string} id is another one as soon as the action would have another effect
 * @param {{text: string, question: string, yes: string}} words
 * @param {() => unknown} act
 */
export function confirmed(id, { text, question, yes }, act) {
  const turn = (/** @type {string} */ next) => {
    asking = { id: next, visit: page.visit };
    showAndFocus('.question .no', `[data-asks="${id}"]`);
  };
  return asking.id === id && asking.visit === page.visit ? html`
    <div class="question" role="group" aria-labelledby="question">
      <p id="question">${question}</p>
      <button class="no" @click=${() => turn('')}>${tell('no')}</button>
      <button class="yes" @click=${act}>${yes}</button>
    </div>` : html`<button class="final" data-asks=${id} @click=${() => turn(id)}>${text}</button>`;
}
