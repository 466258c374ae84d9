/** Keeps periods readable where lines are short, such as on a phone's buttons. */

import { html } from '../../lib/lit-html.js';

/** A formatted time has no ordinary space, so it is one word on each side of the dash. */
const period = /([^ ]*\d[^ ]* – [^ ]*\d[:.]\d\d[^ ]*)/;

/**
 * Renders a text so that a period such as “14:00 – 16:00” moves to the next line as a whole. It wraps only if it is
 * longer than a line.
 * @param {string} text
 */
export const withWholePeriods = (text) =>
  text.split(period).map((part, at) => (at % 2 ? html`<span class="whole">${part}</span>` : part));
