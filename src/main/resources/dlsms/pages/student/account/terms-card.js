/** Shows the current terms of use on the account page, so that users can read them again. */

import { ask } from '../../api.js';
import { html, nothing } from '../../lib/lit-html.js';
import { termsText, title } from '../../terms.js';
import { page, show } from '../page.js';

/** @type {unknown} */
let card = nothing;
let visit = -1;

async function load() {
  const terms = await ask('/v1/terms');
  card = terms.version ? html`<details class="card"><summary>${title}</summary>${termsText(terms)}</details>` : nothing;
  show();
}

export function termsCard() {
  if (visit !== page.visit && !page.asOf) {
    visit = page.visit;
    load().catch(() => {}); // the page works without it
  }
  return card;
}
