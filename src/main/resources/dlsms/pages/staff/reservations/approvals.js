/** Lists the reservations that await approval, most urgent first. */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../../words.js';
import { attention, loadAttention } from '../attention.js';
import { areaName, close, look, open, seatNameOf } from '../desk.js';
import { field, form } from '../parts.js';
import { dayAndTime, decide, openReservation, people, span } from './reservation.js';

/** @typedef {import('../desk.js').Reservation} Reservation */

const restMillis = 500;

/** @type {ReturnType<typeof setTimeout> | undefined} */
let next;

function refresh() {
  clearTimeout(next);
  next = undefined;
  look(loadAttention);
}

/** @type {import('../desk.js').Page} */
export const approvals = {
  enter: refresh,
  seatsChanged() {
    next ??= setTimeout(refresh, restMillis);
  },
  view() {
    const those = attention().approvals;
    return html`
      <div class="title"><h1>${say('staff.approvals')}</h1></div>
      <p class="lead">${say('staff.approvals-how')}</p>
      ${!those ? nothing : those.length ? table(those) : html`<p>${say('staff.no-approvals')}</p>`}`;
  },
};

/** @param {Reservation} each */
const seatOf = (each) => say('staff.seat-in', { seat: seatNameOf(each.seat_id), area: areaName(each.area) });

/** @param {Reservation[]} those */
const table = (those) => html`
  <div class="sheets" tabindex="0" role="region" aria-label=${say('staff.approvals')}><table class="table approvals">
    <thead><tr><th scope="col">${say('staff.name')}</th><th scope="col">${say('staff.wanted')}</th>
      <th scope="col">${say('staff.people')}</th><th scope="col">${say('staff.decide-by')}</th>
      <th scope="col"><span class="unseen">${say('staff.what-to-do')}</span></th></tr></thead>
    <tbody>${those.map((each) => html`<tr>
      <td><button class="name" @click=${() => openReservation(each)}>${each.user_name}</button><br>
        <small>${each.student_id}</small></td>
      <td>${seatOf(each)}<br>${span(each)}</td><td>${people(each)}</td>
      <td>${dayAndTime(each.party?.approval_deadline)}</td>
      <td class="number">${button(each, true)} ${button(each, false)}</td></tr>`)}</tbody>
  </table></div>`;

/** @param {Reservation} each @param {boolean} approve */
function button(each, approve) {
  const text = say(approve ? 'staff.approve' : 'staff.refuse');
  const dialog = () => form(`${text}: ${each.user_name}`, html`
    <p>${seatOf(each)}<br>${span(each)}</p>
    ${field(say('staff.message'), 'reason', '', { hint: say('staff.reason-hint') })}`, {
    text,
    said: say(approve ? 'staff.said-approved' : 'staff.said-refused', { name: each.user_name ?? '' }),
    send: async (values) => {
      await decide(each, approve, values.reason);
      close();
    },
  });
  return html`<button aria-label="${text}: ${each.user_name}" @click=${() => open(dialog)}>${text}</button>`;
}
