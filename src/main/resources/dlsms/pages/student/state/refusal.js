/** Shows the refusal of the user's last action beside its button. Views provide the slots in which it can appear. */

import { html, nothing, render } from '../../lib/lit-html.js';
import { page } from './page.js';
import { show } from './render.js';

/** The refusal on the screen, and the selection that it refers to. */
let shownRefusal = { text: '', selection: '' };

/** Counts the changes in the form for guests. */
let guestFormEdits = 0;
document.addEventListener('input', ({ target }) => {
  if (target instanceof Element && target.closest('form.people')) {
    guestFormEdits += 1;
    show();
  }
});

/** Returns a fingerprint of the user's selected seat, time, filters and guests, used to detect changes. */
export const currentSelection = () =>
  [
    page.area,
    page.chosen,
    page.start,
    page.minutes,
    page.together,
    page.weeks,
    page.intervalWeeks,
    guestFormEdits,
    ...page.features,
  ].join();

/**
 * Renders an empty element in which `placeRefusal` can show a refusal message.
 * @param {string} name `main` beside the page's main button, `top` as the last resort, or a unique name for a card
 */
export const refusalSlot = (name) => html`<div class="refusal" data-name=${name}></div>`;

const refusal = () => html`
  <div class="alert notice" role="alert"><p>${page.notice}</p>
    ${
      page.suggestion
        ? html`<button class="main wide" @click=${page.suggestion.act}>${page.suggestion.text}</button>`
        : nothing
    }
  </div>`;

/**
 * Shows the refusal in the most suitable slot. A refusal beside the main button is cleared when the selection changes.
 */
export function placeRefusal() {
  const slots = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.refusal'))];
  const bestSlot = ['main', page.actionCard, 'top']
    .map((name) => slots.find((each) => each.dataset.name === name))
    .find(Boolean);
  const isNew = shownRefusal.text !== page.notice;
  const selection = currentSelection();
  if (page.notice && !isNew && shownRefusal.selection !== selection && bestSlot?.dataset.name === 'main') {
    Object.assign(page, { notice: '', suggestion: undefined });
    show();
  }
  shownRefusal = { text: page.notice, selection };
  slots.forEach((slot) => render(slot === bestSlot && page.notice ? refusal() : nothing, slot));
  if (isNew) {
    bestSlot?.firstElementChild?.scrollIntoView({ block: 'nearest' });
  }
}
