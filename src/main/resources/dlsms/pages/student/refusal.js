/** Shows the refusal of the user's last action, beside the page's main button or else at the top. */

import { html, nothing } from '../lib/lit-html.js';
import { page } from './page.js';

/** Whether the current render has already shown the refusal. */
let isPlaced = false;

/** The refusal beside the button, and the selection that it refers to. */
let refused = { text: '', selection: '' };

const refusal = () => (page.notice ? html`
  <div class="alert notice" role="alert"><p>${page.notice}</p>
    ${page.wayOut ? html`<button class="main wide" @click=${page.wayOut.act}>${page.wayOut.text}</button>` : nothing}
  </div>` : nothing);

/** Returns a text that changes with the seat, time and filters that the user has selected. */
export const currentSelection = () =>
  [page.area, page.chosen, page.start, page.minutes, page.together, page.weeks, ...page.features].join();

/** Renders the refusal, and discards it once the selection has changed. */
export function refusalBesideButton() {
  const selection = currentSelection();
  if (refused.text === page.notice && refused.selection !== selection) {
    Object.assign(page, { notice: '', wayOut: undefined });
  }
  refused = { text: page.notice, selection };
  isPlaced = true;
  return refusal();
}

/** Renders the refusal unless the page has done so. Call it after rendering the page. */
export function refusalAtTop() {
  const shown = isPlaced ? nothing : refusal();
  refused = isPlaced ? refused : { text: '', selection: '' };
  isPlaced = false;
  return shown;
}
