/** Lists the reservations that await approval, most urgent first. */

import { html } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { currentAttention } from '../common/attention.js';
import { field, form } from '../common/components.js';
import { areaName, dismissDialog, showDialog, sayOfSeat } from '../common/desk.js';
import {
  dayAndDeadline,
  decideApproval,
  openReservation,
  partyDetails,
  roomAnswer,
  periodText,
} from './reservation.js';

/** @typedef {import('../common/desk.js').Reservation} Reservation */

/** Returns a list item for each reservation or series. */
export const approvalItems = () => groupBySeries(currentAttention().approvals ?? []).map(approvalItem);

/** @param {Reservation} each */
export const seatOf = (each) => sayOfSeat('staff.seat-in', each.seat_id, { area: areaName(each.area) });

/**
 * Groups the reservations by series. Each group is ordered by start.
 * @param {Reservation[]} reservations
 */
function groupBySeries(reservations) {
  const keyOf = (/** @type {Reservation} */ each) => (each.series_id ? `series ${each.series_id}` : each.id);
  return [...new Set(reservations.map(keyOf))].map((key) =>
    reservations
      .filter((each) => keyOf(each) === key)
      .sort((one, other) => Date.parse(one.start_time ?? '') - Date.parse(other.start_time ?? '')),
  );
}

/** @param {Reservation[]} series */
const approvalItem = (series) => html`
  <li class="approvals">${requestDetails(series)}<div class="row">${decisionButtons(series)}</div></li>`;

/** @param {Reservation[]} series */
export const requestDetails = ([each, ...restOfSeries]) => html`
    <h3>${seatOf(each)}</h3>
    <p>${periodText(each)}</p>
    ${restOfSeries.map(
      (occurrence) => html`
      <button type="button" class="name" @click=${() => openReservation(occurrence)}>${describeOccurrence(
        occurrence,
        each,
      )}</button>`,
    )}
    <button type="button" class="name" @click=${() => openReservation(each)}>${each.user_name}</button>
    ${roomAnswer(each)}${partyDetails(each)}
    <p class="small">${say('staff.decide-until', { time: dayAndDeadline(each.party?.approval_deadline) })}</p>`;

/** @param {Reservation[]} series */
export const decisionButtons = ([each, ...restOfSeries]) =>
  html`${decisionButton(each, restOfSeries, true)}${decisionButton(each, restOfSeries, false)}`;

/** @param {Reservation} occurrence @param {Reservation} first */
const describeOccurrence = (occurrence, first) =>
  occurrence.seat_id === first.seat_id ? periodText(occurrence) : `${seatOf(occurrence)}, ${periodText(occurrence)}`;

/** @param {Reservation} each @param {Reservation[]} restOfSeries the rest of its series @param {boolean} isApproval */
function decisionButton(each, restOfSeries, isApproval) {
  const text = restOfSeries.length
    ? say(isApproval ? 'staff.approve-all' : 'staff.refuse-all')
    : say(isApproval ? 'staff.approve' : 'staff.refuse');
  const dialog = () =>
    form(
      `${text}: ${each.user_name}`,
      html`
    <p>${seatOf(each)}<br>${periodText(each)}${restOfSeries.map(
      (occurrence) => html`<br>${describeOccurrence(occurrence, each)}`,
    )}</p>
    ${field(say('staff.message'), 'reason', '', { hint: say('staff.reason-hint') })}`,
      {
        text,
        said: say(isApproval ? 'staff.said-approved' : 'staff.said-refused', { name: each.user_name ?? '' }),
        send: async (values) => {
          await decideApproval(each, isApproval, values.reason, restOfSeries.length > 0);
          dismissDialog();
        },
      },
    );
  return html`<button type="button" aria-label="${text}: ${each.user_name}"
    @click=${() => showDialog(dialog)}>${text}</button>`;
}
