/** Shows the branch's waitlist and daily draws. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDayAndTime, formatEnd, parseTime, formatDeadline } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { hasOffer, keepsPosition } from '../../shared/domain/availability.js';
import {
  loadAllPages,
  areaName,
  attempt,
  desk,
  refreshInBackground,
  branchPath,
  sayOfSeat,
  seatNameOf,
  setWaitingCount,
} from '../common/desk.js';
import { channelsText, loadChannels } from '../common/recipients.js';
import { loadPageData, withPageData } from '../common/view-state.js';
import { openBookingForm } from './booking.js';
import { dailyDrawsSection, loadDraws } from './daily-draws.js';

const reloadDelayMillis = 500;

const state = {
  /**
   * The waitlist entries, including the users' names.
   * @type {any[]}
   */
  entries: [],
  /** @type {import('./daily-draws.js').Draw[]} */
  draws: [],
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  next: undefined,
};

async function read() {
  clearTimeout(state.next);
  state.next = undefined;
  if (desk.branch) {
    [state.entries, state.draws] = await Promise.all([
      loadAllPages(`${branchPath(desk.branch)}/waitlist?`, 'entries'),
      loadDraws(),
    ]);
    setWaitingCount(state.entries.filter(keepsPosition).length);
  }
}

const refresh = () => refreshInBackground(read);

/** @type {import('../common/desk.js').Page} */
export const waitlistPage = {
  enter: () =>
    loadPageData(async () => {
      await Promise.all([read(), loadChannels()]);
    }),
  seatsChanged() {
    state.next ??= setTimeout(refresh, reloadDelayMillis);
  },
  view: () => html`
    <div class="title"><h1>${say('staff.waiting')}</h1></div>
    ${withPageData(
      () => html`
      ${state.draws.length ? dailyDrawsSection(state.draws) : nothing}
      <p class="lead">${say('staff.waiting-offers')} ${channelsText()}</p>
      ${state.entries.length ? table() : html`<p>${say('staff.none-waiting')}</p>`}`,
    )}`,
};

/** @param {string | undefined} text */
const formatTime = (text) => formatDayAndTime(parseTime(text));

/** @param {any} each */
const requestedTimeText = (each) =>
  !each.desired_time
    ? say('staff.any-time')
    : `${formatTime(each.desired_time)}${
        each.desired_end_time ? ` – ${formatEnd(parseTime(each.desired_end_time), parseTime(each.desired_time))}` : ''
      }`;

/** @param {any} each */
const statusText = (each) =>
  !each.notify_time
    ? say('staff.waits-since', { time: formatTime(each.create_time) })
    : each.offer_end_time
      ? sayOfSeat(each.held ? 'staff.holds-until' : 'staff.offered-until', each.offered_seat_id, {
          time: formatDeadline(each.offer_end_time),
        })
      : hasOffer(each)
        ? sayOfSeat('staff.offer-stands', each.available_seat_id, { time: formatTime(each.notify_time) })
        : say('staff.told', { time: formatTime(each.notify_time) });

const table = () => html`
  <div class="sheets" tabindex="0" role="region" aria-label=${say('staff.waiting')}><table class="table">
    <thead><tr><th scope="col">${say('staff.name')}</th><th scope="col">${say('staff.seat')}</th>
      <th scope="col">${say('staff.wanted')}</th><th scope="col">${say('staff.standing')}</th>
      <th scope="col"><span class="unseen">${say('staff.what-to-do')}</span></th></tr></thead>
    <tbody>${state.entries.map(
      (each) => html`<tr>
      <td><b>${each.user_name}</b><br><small>${each.student_id}</small></td>
      <td>${each.seat_id ? seatNameOf(each.seat_id) : areaName(each.area) || say('staff.any')}</td>
      <td>${requestedTimeText(each)}</td><td>${statusText(each)}</td>
      <td class="number">
        <button @click=${() =>
          openBookingForm({
            user: { id: each.user_id, name: each.user_name, student_id: each.student_id },
            seat: each.available_seat_id,
            like: each.seat_id,
            from: each.desired_time ?? each.offered_start_time,
            until: each.desired_end_time,
          })}>
          ${say('staff.give-seat')}</button>
        <button @click=${() =>
          attempt(
            async () => {
              await ask(`/v1/waitlist/${each.id}`, { verb: 'DELETE' });
              await refresh();
            },
            say('staff.said-off-list', { name: each.user_name }),
          )}>${say('staff.off-list')}</button></td></tr>`,
    )}</tbody>
  </table></div>`;
