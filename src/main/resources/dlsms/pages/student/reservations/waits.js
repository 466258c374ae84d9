/** Cards for the user's waitlist entries. */

import { html } from '../../lib/lit-html.js';
import { formatDeadline, formatEnd, formatTimeLeft, libraryNow, formatPeriod, parseTime } from '../../times.js';
import { say } from '../../words.js';
import { reserve, leaveWaitlist } from '../act.js';
import { disabledOfflineNote } from './card.js';
import { rulesAt } from '../data.js';
import { enablePushButton } from '../messages/phone.js';
import { seatTextValues, page, locationText } from '../page.js';
import { refusalSlot } from '../refusal.js';
import { asksForPeople, peopleForm } from './party.js';
import { notBeforeNow, requestedPeriod } from './wish.js';

/** @typedef {import('../page.js').WaitlistEntry} WaitlistEntry */

export const waitlistCards = (entries = page.waiting) =>
  entries.map((each) => (each.held ? offerCard(each) : waitingCard(each)));

/** @param {WaitlistEntry} entry */
function waitingCard(entry) {
  const { seat_id: id, desired_time: from, desired_end_time: until } = entry;
  const title = id ? say('waiting.for-seat', seatTextValues(id)) : say('waiting.for-any');
  const times = from && until ? formatPeriod(parseTime(from), parseTime(until)) : '';
  return html`
    <section class="card waits" aria-label="${title} ${times}">
      <div class="grow"><h2>${title}</h2>
        ${locationLine(entry)}
        <small>${times}</small>
        <small>${say('waiting.place', { place: entry.place ?? 0 })}</small>
        <small class="detail">${say('waiting.then', seatTextValues(id))}</small></div>
      ${enablePushButton()}
      <button ?disabled=${!!page.cachedAt} @click=${() => leaveWaitlist(entry)}>${say('waiting.stop')}</button>
      ${disabledOfflineNote()}
      ${refusalSlot(`wait-${entry.id}`)}
    </section>`;
}

/**
 * Renders a waitlist offer, with buttons to accept or decline the held seat.
 * @param {WaitlistEntry} entry
 */
function offerCard(entry) {
  const id = entry.offered_seat_id ?? 0;
  const { from, until } = requestedTime(entry);
  const offered = entry.offered_end_time
    ? { from: notBeforeNow(parseTime(entry.offered_start_time)), until: parseTime(entry.offered_end_time) }
    : { from, until };
  const seat = seatTextValues(id);
  const room = page.live?.seats.get(id);
  const rules = rulesAt(room ?? entry);
  const answerBy = parseTime(entry.offer_end_time);
  return html`
    <section class="card offer urgent" aria-label=${say('waiting.offer-title', seat)}>
      <div class="grow"><h2>${
        offered.from > libraryNow()
          ? say('waiting.offer-later', { ...seat, when: formatPeriod(offered.from, offered.until) })
          : say('waiting.offer', { ...seat, time: formatEnd(offered.until) })
      }</h2>
        ${locationLine(entry)}
        <small>${say('waiting.answer-by', {
          time: formatDeadline(entry.offer_end_time),
          left: formatTimeLeft(answerBy),
        })}</small></div>
      ${
        seat.context || asksForPeople(room, rules)
          ? peopleForm({ seat: room, rules }, say('waiting.take', seat), (people) =>
              reserve({ id }, from, until, people),
            )
          : html`<button class="main" ?disabled=${!!page.cachedAt} @click=${() => reserve({ id }, from, until)}>
        ${say('waiting.take', seat)}</button>`
      }
      <button ?disabled=${!!page.cachedAt} @click=${() => leaveWaitlist(entry)}>${say('waiting.refuse')}</button>
      ${disabledOfflineNote()}
      ${refusalSlot(`wait-${entry.id}`)}
    </section>`;
}

/** @param {WaitlistEntry} entry */
function locationLine({ branch, area, offered_seat_id: offeredSeatId, seat_id: requestedSeatId }) {
  const seat = page.live?.seats.get(offeredSeatId || requestedSeatId);
  const place = { branch: branch || seat?.branch, area: area || seat?.area };
  const isInView = place.branch === page.branch && place.area === page.area;
  return html`<p class="where ${isInView ? 'detail' : ''}">${locationText(place)}</p>`;
}

/**
 * Returns the period to ask for when accepting an offer. It comes from the waitlist entry, not from the time selected
 * on the page. The server says what that request gives.
 * @param {WaitlistEntry} entry
 */
function requestedTime(entry) {
  const from = notBeforeNow(entry.desired_time ? parseTime(entry.desired_time) : undefined);
  if (entry.desired_end_time) {
    return { from, until: parseTime(entry.desired_end_time) };
  }
  const wish = requestedPeriod();
  const until = new Date(from.getTime() + wish.until.getTime() - wish.from.getTime());
  const heldPeriod = page.live?.seats
    .get(entry.offered_seat_id ?? 0)
    ?.taken?.find((each) => each.offered && parseTime(each.start_time) < until && parseTime(each.end_time) > from);
  return { from, until: heldPeriod && parseTime(heldPeriod.end_time) < until ? parseTime(heldPeriod.end_time) : until };
}
