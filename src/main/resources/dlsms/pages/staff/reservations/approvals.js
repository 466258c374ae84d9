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

/**
 * Groups the reservations by series. Each group is ordered by start.
 * @param {Reservation[]} those
 */
function requests(those) {
  const keyOf = (/** @type {Reservation} */ each) => (each.series_id ? `series ${each.series_id}` : each.id);
  return [...new Set(those.map(keyOf))].map((key) => those.filter((each) => keyOf(each) === key)
    .sort((one, other) => Date.parse(one.start_time ?? '') - Date.parse(other.start_time ?? '')));
}

/** @param {Reservation[]} those */
const table = (those) => html`
  <div class="sheets" tabindex="0" role="region" aria-label=${say('staff.approvals')}><table class="table approvals">
    <thead><tr><th scope="col">${say('staff.name')}</th><th scope="col">${say('staff.wanted')}</th>
      <th scope="col">${say('staff.people')}</th><th scope="col">${say('staff.decide-by')}</th>
      <th scope="col"><span class="unseen">${say('staff.what-to-do')}</span></th></tr></thead>
    <tbody>${requests(those).map(([each, ...more]) => html`<tr>
      <td><button class="name" @click=${() => openReservation(each)}>${each.user_name}</button><br>
        <small>${each.student_id}</small></td>
      <td>${seatOf(each)}<br>${span(each)}${more.map((next) => html`<br>
        <button class="name" @click=${() => openReservation(next)}>${dateOf(next, each)}</button>`)}</td>
      <td>${people(each)}</td>
      <td>${dayAndTime(each.party?.approval_deadline)}</td>
      <td class="number">${button(each, more, true)} ${button(each, more, false)}</td></tr>`)}</tbody>
  </table></div>`;

/** @param {Reservation} next @param {Reservation} first */
const dateOf = (next, first) => (next.seat_id === first.seat_id ? span(next) : `${seatOf(next)}, ${span(next)}`);

/** @param {Reservation} each @param {Reservation[]} more the rest of its series @param {boolean} approve */
function button(each, more, approve) {
  const text = more.length ? say(approve ? 'staff.approve-all' : 'staff.refuse-all')
    : say(approve ? 'staff.approve' : 'staff.refuse');
  const dialog = () => form(`${text}: ${each.user_name}`, html`
    <p>${seatOf(each)}<br>${span(each)}${more.map((next) => html`<br>${dateOf(next, each)}`)}</p>
    ${field(say('staff.message'), 'reason', '', { hint: say('staff.reason-hint') })}`, {
    text,
    said: say(approve ? 'staff.said-approved' : 'staff.said-refused', { name: each.user_name ?? '' }),
    send: async (values) => {
      await decide(each, approve, values.reason, more.length > 0);
      close();
    },
  });
  return html`<button aria-label="${text}: ${each.user_name}" @click=${() => open(dialog)}>${text}</button>`;
}
