/** Lets a user report that a taken seat is empty. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatClock, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { whenLoaded } from '../../shared/ui/view-state.js';
import { actWithProof } from '../actions/actions.js';
import { refusalMessage } from '../reservations/menu.js';
import { seatTextValues } from '../state/names.js';
import { createReader } from '../state/reads.js';
import * as route from '../state/route.js';

/**
 * @typedef {object} Report
 * @property {import('../reservations/menu.js').SeatAction} [action] undefined if the seat can't be reported
 * @property {string} [said] the confirmation of the user's report
 */

const readReport = createReader(async () => {
  const { actions } = await ask(`/v1/seats/${route.desk}/actions`);
  const action = actions.find((/** @type {{kind: string}} */ each) => each.kind === 'REPORT_EMPTY');
  return /** @type {Report} */ ({ action });
});

/** @param {number} seat @param {Report} report */
const send = (seat, report) =>
  actWithProof(async (code) => {
    const answer = await ask(`/v1/seats/${seat}:reportEmpty`, { verb: 'POST', body: { code } });
    report.said = say('empty.said', { ...seatTextValues(seat), time: formatClock(parseTime(answer.release_time)) });
    return report.said;
  });

/** Renders the button for reporting the scanned seat as empty, if it can be reported. */
export const reportButton = () =>
  whenLoaded(readReport({ subject: [route.desk, route.visit].join() }), (report) => {
    const { action, said: confirmation } = report;
    if (confirmation) {
      return html`<p class="done">${confirmation}</p>`;
    }
    if (!action || action.reason === 'CANNOT_REPORT') {
      return nothing;
    }
    return action.allowed || action.reason === 'CODE_NEEDED'
      ? html`<button class="wide empty" @click=${() => send(route.desk ?? 0, report)}>${say('empty.report')}</button>`
      : html`<p><b>${say('empty.report')}</b><br><small>${refusalMessage(action)}</small></p>`;
  });
