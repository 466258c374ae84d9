/** What the holder of a lent seat sees after scanning its code. The scan is recorded as that day's use. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDate, isoDate, libraryNow, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { closedPeriods, isReported } from '../../shared/domain/availability.js';
import { seatStateText } from '../../shared/ui/seat-plan.js';
import { whenLoaded } from '../../shared/ui/view-state.js';
import { attempt } from '../actions/attempt.js';
import { loadLoanTexts, loanText } from '../state/loan-words.js';
import { createReader } from '../state/reads.js';
import * as route from '../state/route.js';

/** @typedef {import('../state/loan-data.js').Loan} Loan */
/** @typedef {import('../state/types.js').Seat} Seat */

/** @param {Loan} loan @param {string} method */
const post = (loan, method) => ask(`/v1/loans/${loan.id}:${method}`, { verb: 'POST', body: {} });

/** Reads the user's active loan of the scanned seat, if there is one, and records its use. */
const readOwnLoan = createReader(async () => {
  const seat = route.desk;
  /** @type {{loans: Loan[]}} */
  const { loans } = await ask('/v1/users/me/loans');
  const loan = loans.find((each) => each.state === 'ACTIVE' && each.place.seat_id === seat);
  if (loan) {
    if (!loan.last_use_time || isoDate(parseTime(loan.last_use_time)) !== isoDate(libraryNow())) {
      post(loan, 'recordUse').catch(() => {}); // the desk is theirs anyway, and the next scan tries again
    }
    await loadLoanTexts();
  }
  return { loan };
});

/** @param {Seat} seat @param {() => unknown} forOthers renders the page for anybody but the holder */
export const lentDesk = (seat, forOthers) =>
  whenLoaded(readOwnLoan({ subject: [seat.id, route.visit].join() }), ({ loan }) =>
    loan
      ? html`
    <p class="state free">${loanText('desk-yours')}</p>
    <p>${loanText('desk-until', { day: formatDate(loan.last_day) })}</p>
    ${closureNote(seat)}
    <div role="status">${isReported(seat, libraryNow()) ? reportedNote(seat) : reportButton(loan)}</div>
    <p class="small">${loanText('desk-use')}</p>`
      : forOthers(),
  );

/** A closure doesn't end a loan. @param {Seat} seat */
function closureNote(seat) {
  const closure = closedPeriods(seat).find(({ start, end }) => start <= +libraryNow() && +libraryNow() < end);
  if (!closure) {
    return nothing;
  }
  const until = closure.end === Infinity ? undefined : new Date(closure.end);
  return html`<p class="state closed">${seatStateText({ kind: 'closed', until })}</p>
    <p dir="auto">${closure.reason}</p>`;
}

/** @param {Seat} seat */
const reportedNote = ({ report }) =>
  html`<p class="alert">${loanText(report?.kind === 'BROKEN' ? 'desk-broken' : 'desk-reported')}</p>`;

/** @param {Loan} loan */
const reportButton = (loan) => html`
  <button class="wide occupied" @click=${() => attempt(() => post(loan, 'reportOccupied'))}>
    ${say('problem.occupied')}</button>`;
