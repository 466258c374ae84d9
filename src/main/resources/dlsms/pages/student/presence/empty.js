/** Lets a user report that a taken seat is empty. */

import { ask } from '../../api.js';
import { html, nothing } from '../../lib/lit-html.js';
import { clock, time } from '../../times.js';
import { say } from '../../words.js';
import { proven } from '../act.js';
import { whyNot } from '../reservations/card.js';
import { called, page, show } from '../page.js';

/**
 * @typedef {object} Known
 * @property {number} seat
 * @property {number} visit
 * @property {import('../reservations/card.js').SeatAction} [action] undefined if the seat can't be reported
 * @property {string} [said] the confirmation of the user's report
 */

/** @type {Known} the seat that was shown last */
let known = { seat: 0, visit: -1 };

/** @param {Known} shown */
async function loadAction(shown) {
  const { actions = [] } = await ask(`/v1/seats/${shown.seat}/actions`).catch(() => ({}));
  shown.action = actions.find((/** @type {{kind: string}} */ each) => each.kind === 'REPORT_EMPTY');
  show();
}

/** @param {Known} shown */
const report = (shown) => proven(async (code) => {
  const answer = await ask(`/v1/seats/${shown.seat}:reportEmpty`, { verb: 'POST', body: { code } });
  shown.said = say('empty.said', { ...called(shown.seat), time: clock(time(answer.release_time)) });
  return shown.said;
});

/**
 * Renders the button for reporting an empty seat, if this seat can be reported.
 * @param {number} [seat]
 */
export function reportButton(seat = 0) {
  if (known.seat !== seat || known.visit !== page.visit) {
    known = { seat, visit: page.visit };
    loadAction(known);
  }
  const shown = known;
  if (shown.said) {
    return html`<p class="done">${shown.said}</p>`;
  }
  if (!shown.action || shown.action.reason === 'CANNOT_REPORT') {
    return nothing;
  }
  return shown.action.allowed || shown.action.reason === 'CODE_NEEDED'
    ? html`<button class="wide empty" @click=${() => report(shown)}>${say('empty.report')}</button>`
    : html`<p><b>${say('empty.report')}</b><br><small>${whyNot(shown.action)}</small></p>`;
}
