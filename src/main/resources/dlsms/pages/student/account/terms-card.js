/** Shows the current terms of use on the account page, so that users can read them again. */

import { ask } from '../../api.js';
import { html, nothing } from '../../lib/lit-html.js';
import { page, show } from '../page.js';

/** @type {unknown} */
let card = nothing;
let visit = -1;

async function load() {
  const terms = await ask('/v1/terms');
  const view = terms.version ? await import('../../terms.js') : undefined;
  card = view
    ? html`<details class="card"><summary>${view.title}</summary>${view.termsText(terms)}</details>` : nothing;
  show();
}

export function termsCard() {
  if (visit !== page.visit && !page.asOf) {
    visit = page.visit;
    load().catch(() => {}); // the page works without it
  }
  return card;
}
