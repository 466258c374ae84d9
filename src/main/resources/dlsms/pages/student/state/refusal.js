/** Shows the refusal of the user's last action beside its button. Views provide the slots in which it can appear. */

import { html, nothing, render } from '../../lib/lit-html.js';
import { withWholePeriods } from '../../shared/ui/periods.js';
import * as feedback from './feedback.js';
import * as place from './place.js';
import { show } from './render.js';
import * as selection from './selection.js';

/** The refusal on the screen, and the fingerprint of the selection that it refers to. */
let shownRefusal = { text: '', fingerprint: '' };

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
    place.area,
    selection.chosen,
    selection.start,
    selection.minutes,
    selection.together,
    Boolean(selection.series),
    guestFormEdits,
    ...selection.features,
  ].join();

/**
 * Renders an empty element in which `placeRefusal` can show a refusal message.
 * @param {string} name `main` beside the page's main button, `top` as the last resort, or a unique name for a card
 */
export const refusalSlot = (name) => html`<div class="refusal" data-name=${name}></div>`;

const refusal = () => html`
  <div class="alert notice" role="alert"><p>${feedback.notice}</p>
    ${
      feedback.suggestion
        ? html`<button class="main wide" @click=${feedback.suggestion.act}>
          ${withWholePeriods(feedback.suggestion.text)}</button>`
        : nothing
    }
  </div>`;

/**
 * Shows the refusal in the most suitable slot; an open sheet covers all others. A refusal beside the main button is
 * cleared when the selection changes.
 */
export function placeRefusal() {
  const slots = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.refusal'))];
  const bestSlot =
    slots.find((each) => each.closest('.lifted'))
    ?? slots.find((each) => feedback.actionCard === 'email' && each.dataset.name === 'email')
    ?? ['main', feedback.actionCard, 'top']
      .map((name) => slots.find((each) => each.dataset.name === name))
      .find(Boolean);
  const isNew = shownRefusal.text !== feedback.notice;
  const fingerprint = currentSelection();
  if (feedback.notice && !isNew && shownRefusal.fingerprint !== fingerprint && bestSlot?.dataset.name === 'main') {
    feedback.clearNotice();
    feedback.suggest(undefined);
    show();
  }
  shownRefusal = { text: feedback.notice, fingerprint };
  slots.forEach((slot) => render(slot === bestSlot && feedback.notice ? refusal() : nothing, slot));
  if (isNew) {
    bestSlot?.firstElementChild?.scrollIntoView({ block: 'nearest' });
  }
}
