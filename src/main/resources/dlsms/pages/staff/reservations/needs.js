/** Lists what needs the desk staff's attention: seat reports, seats to clear, approvals, offline screens and loans. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { libraryNow, parseTime, formatTimeOrDate } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { isReported } from '../../shared/domain/availability.js';
import { currentAttention, loanAttention, overdueMax } from '../common/attention.js';
import { showChangeDialog } from '../common/change-dialog.js';
import { reasonField } from '../common/components.js';
import { areaName, attempt, desk, dismissDialog, loadOptional, sayOfSeat, seatNameOf } from '../common/desk.js';
import { withSeats } from '../common/view-state.js';
import { approvalItems } from './approvals.js';
import { clearingItems } from './clearing.js';
import { dayAndTime, openReservation } from './reservation.js';

/** @typedef {import('../common/desk.js').Reservation} Reservation */
/** @typedef {import('../common/desk.js').Seat} Seat */

/** @param {Reservation[]} reservations today's reservations, used to find who reported a seat */
export function attentionCard(reservations) {
  const items = allItems(reservations);
  return html`
    <section class="card needs"><h2>${say('today.needs')}</h2>
      ${
        items.length ? html`<ul>${items}</ul>` : withSeats(() => html`<p class="small">${say('today.needs-none')}</p>`)
      }</section>`;
}

export const attentionCount = () => allItems([]).length;

/** @param {Reservation[]} reservations */
function allItems(reservations) {
  const at = (/** @type {Seat} */ seat) => +parseTime(seat.report?.create_time);
  const reportedSeats = [...(desk.live?.seats.values() ?? [])]
    .filter((seat) => seat.report && isReported(seat, libraryNow()))
    .sort((one, other) => at(other) - at(one));
  const { awaited: awaitingNumber, overdue: overdueCount } = loanAttention();
  return [
    ...currentAttention().screensOff.map(
      (each) => html`<li class="screens-off">
      <p>${say('staff.screens-off', { area: areaName(each.area), time: dayAndTime(each.suspend_time) })}</p></li>`,
    ),
    ...reportedSeats.map((seat) => reportItem(seat, reservations)),
    ...unresolvedReportItems(reportedSeats, reservations),
    ...clearingItems(),
    ...approvalItems(),
    ...awaitingNumber.map((each) =>
      linkItem(
        say('lending.number-waits', { title: each.terms.title }),
        `#loans/allocations/${each.id}`,
        say('lending.enter-number'),
      ),
    ),
    ...(overdueCount
      ? [
          linkItem(
            overdueCount > overdueMax
              ? say('lending.overdue-more', { count: overdueMax })
              : sayCount('lending.overdue', overdueCount),
            '#loans/overdue',
            say('lending.show-overdue'),
          ),
        ]
      : []),
  ];
}

/** @param {string} text @param {string} address @param {string} action */
const linkItem = (text, address, action) => html`
  <li class="needs-staff"><h3>${text}</h3><a class="button" href=${address}>${action}</a></li>`;

/** @param {number | undefined} seat @param {{kind?: string, create_time?: string} | undefined} problem */
const heading = (seat, problem) => html`
  <h3 class="problem">${sayOfSeat('staff.seat-named', seat)} ·
    ${say(`staff.problem-${/** @type {'BROKEN'} */ (problem?.kind)}`)}</h3>
  <p class="small">${say('today.reported-at', { time: formatTimeOrDate(parseTime(problem?.create_time)) })}</p>`;

/** @param {Reservation} each */
const reporterButton = (each) =>
  html`<button class="name" @click=${() => openReservation(each)}>${each.user_name}${
    each.status === 'CHECKED_IN' ? `, ${say('staff.problem-open')}` : ''
  }</button>`;

/**
 * The descriptions of the open reports. The seats' stream is public, so they are loaded separately.
 * @type {WeakMap<object, {text?: string, author?: string, requestedAt: number}>}
 */
const descriptions = new WeakMap();

const retryMillis = 10_000;

/**
 * Shows a description with its author, who need not be the latest reporter.
 * @param {number} seat
 * @param {object} report
 */
function description(seat, report) {
  const entry = descriptions.get(report) ?? { requestedAt: 0 };
  if (entry.text === undefined && Date.now() - entry.requestedAt > retryMillis) {
    descriptions.set(report, Object.assign(entry, { requestedAt: Date.now() }));
    loadOptional(async () => {
      const loaded = await ask(`/v1/seats/${seat}/report`);
      Object.assign(entry, { text: loaded.description ?? '', author: loaded.author_name });
    });
  }
  const author = entry.author ? say('today.written-by', { name: entry.author }) : say('today.author-unknown');
  return entry.text ? html`<p><q dir="auto">${entry.text}</q></p><p class="small author">${author}</p>` : nothing;
}

/** @param {Seat} seat @param {Reservation[]} reservations */
function reportItem({ id, report: openReport, lent: isLent }, reservations) {
  const reservation = reservations.filter((each) => each.seat_id === id && each.seat_problem).pop();
  const button = (
    /** @type {import('../../shared/base/words.js').Text} */ action,
    /** @type {typeof closeForToday} */ act,
  ) => html`
    <button aria-label="${say(action)}: ${seatNameOf(id)}" @click=${() => act(id)}>
      ${say(action)}</button>`;
  return html`<li class="report">${heading(id, openReport)}${reservation ? reporterButton(reservation) : nothing}
    ${openReport && description(id, openReport)}
    ${isLent && openReport?.kind === 'OCCUPIED' ? html`<p>${say('today.report-lent')}</p>` : nothing}
    <div class="row">${button('staff.end-report', endReport)}${button('staff.close-today', closeForToday)}</div></li>`;
}

/** @param {number} seat */
const endReport = (seat) =>
  attempt(() => ask(`/v1/seats/${seat}:endReport`, { verb: 'POST', body: {} }), say('staff.said-report-ended'));

/** @param {number} seat */
const closeForToday = (seat) =>
  showChangeDialog({
    title: `${say('staff.close-today')} · ${sayOfSeat('staff.seat-named', seat)}`,
    content: () => reasonField(),
    action: () => say('staff.close-today'),
    said: say('staff.said-closed-today'),
    previewRequest: () => ({ path: `/v1/seats/${seat}:previewEndReport`, body: { close_for_today: true } }),
    send: async ({ reason }) => {
      await ask(`/v1/seats/${seat}:endReport`, { verb: 'POST', body: { close_for_today: true, reason } });
      dismissDialog();
    },
  });

/**
 * Returns a list item for each checked-in user who has reported a problem with their seat. Seats in `reportedSeats` are
 * skipped, because they are listed separately.
 * @param {Seat[]} reportedSeats
 * @param {Reservation[]} reservations
 */
const unresolvedReportItems = (reportedSeats, reservations) =>
  reservations
    .filter((each) => each.seat_problem && each.status === 'CHECKED_IN')
    .filter((each) => !reportedSeats.some(({ id }) => id === each.seat_id))
    .map((each) => html`<li>${heading(each.seat_id, each.seat_problem)}${reporterButton(each)}</li>`);
