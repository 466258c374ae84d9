/** Cards for the user's waitlist entries. */

import { html, nothing } from '../../lib/lit-html.js';
import {
  formatDatedPeriod,
  formatDeadline,
  formatEnd,
  formatTimeLeft,
  inZone,
  libraryNow,
  formatPeriod,
  parseTime,
} from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { alreadyFreeSeat, keepsPosition, nextClosing } from '../../shared/domain/availability.js';
import { reserve, leaveWaitlist } from '../actions/actions.js';
import { enablePushButton } from '../messages/phone.js';
import { rulesAt, showSeatOnPlan } from '../state/load.js';
import * as mine from '../state/mine.js';
import { seatTextValues, locationText } from '../state/names.js';
import { goToTab } from '../state/navigation.js';
import * as place from '../state/place.js';
import { refusalSlot } from '../state/refusal.js';
import { notBeforeNow, requestedPeriod } from '../state/requested-period.js';
import { disabledOfflineNote } from './card.js';
import { peopleForm, peopleMin } from './party.js';
import { entryRow } from './rows.js';

/** @typedef {import('../state/types.js').WaitlistEntry} WaitlistEntry */

export const waitlistCards = (entries = mine.waiting) =>
  entries.map((each) =>
    each.available_seat_id
      ? inZone(each.time_zone, () => offerCard(each))
      : [freeSeatCard(each), inZone(each.time_zone, () => waitingCard(each))],
  );

/** @param {WaitlistEntry} entry */
export const waitlistRow = (entry) =>
  inZone(entry.time_zone, () =>
    entryRow(`wait-${entry.id}`, {
      start: entry.desired_time,
      end: entry.desired_end_time,
      title: titleOf(entry),
      details: [say('waiting.place', { place: entry.place ?? 0 })],
      card: () => waitingCard(entry),
    }),
  );

/** @param {WaitlistEntry} entry */
const titleOf = ({ seat_id: id }) => (id ? say('waiting.for-seat', seatTextValues(id)) : say('waiting.for-any'));

/** A seat that is free for less than this is not worth showing. */
const usefulMinutesMin = 15;

/**
 * Points out a seat of the selected branch for which the user need not wait.
 * @param {WaitlistEntry} entry
 */
export function freeSeatCard(entry) {
  if (mine.cachedAt || !place.live || place.live.mayBeStale()) {
    return nothing;
  }
  const from = notBeforeNow(entry.desired_time ? parseTime(entry.desired_time) : undefined);
  const until = new Date(+from + Math.max(usefulMinutesMin, rulesAt(entry).minutes_min ?? 0) * 60_000);
  const seat = alreadyFreeSeat(entry, [...place.live.seats.values()], {
    from,
    until,
    closing: nextClosing(place.openPeriods, from),
  });
  if (!seat) {
    return nothing;
  }
  const showSeat = () => {
    goToTab('seats');
    showSeatOnPlan({ ...seat, seat_id: seat.id, start_time: from.toISOString(), end_time: until.toISOString() });
  };
  return html`
    <section class="card waits already-free">
      <div class="grow"><h2>${say('waiting.already-free', seatTextValues(seat.id))}</h2>
        ${locationLine({ ...entry, seat_id: seat.id })}</div>
      <button class="main" @click=${showSeat}>${say('mine.on-plan')}</button>
    </section>`;
}

/** @param {WaitlistEntry} entry */
function waitingCard(entry) {
  const { seat_id: id, desired_time: from, desired_end_time: until } = entry;
  const title = titleOf(entry);
  const times = from && until ? formatPeriod(parseTime(from), parseTime(until)) : '';
  return html`
    <section class="card waits" aria-label="${title} ${times}">
      <div class="grow"><h2>${title}</h2>
        ${locationLine(entry)}
        <small>${times}</small>
        <small>${say('waiting.place', { place: entry.place ?? 0 })}</small>
        <small class="detail">${say('waiting.then', seatTextValues(id))}</small></div>
      ${enablePushButton()}
      <button ?disabled=${!!mine.cachedAt} @click=${() => leaveWaitlist(entry)}>${say('waiting.stop')}</button>
      ${disabledOfflineNote()}
      ${refusalSlot(`wait-${entry.id}`)}
    </section>`;
}

/** @param {WaitlistEntry} entry */
const offeredSeatOf = (entry) => mine.overview?.offered_seats?.find((each) => each.waitlist_entry_id === entry.id);

/** Says what accepting an offer means besides getting the seat. @param {WaitlistEntry} entry */
function offerEffects(entry) {
  const own = mine.reservations.find(({ id }) => id === entry.given_up_reservation_id);
  const texts = [
    own
      && say('waiting.gives-up', {
        ...seatTextValues(own.seat_id),
        where: locationText(own),
        when: formatDatedPeriod(own.start_time, own.end_time),
      }),
    entry.needs_approval && say('waiting.needs-approval'),
  ].filter(Boolean);
  return texts.length ? html`<small role="note"><b>${texts.join(' ')}</b></small>` : nothing;
}

/**
 * Renders a waitlist offer, with buttons to accept or decline the seat.
 * @param {WaitlistEntry} entry
 */
function offerCard(entry) {
  const id = entry.available_seat_id;
  const { from, until } = requestedTime(entry);
  const offered = entry.offered_end_time
    ? { from: notBeforeNow(parseTime(entry.offered_start_time)), until: parseTime(entry.offered_end_time) }
    : { from, until };
  const seat = seatTextValues(id);
  const offeredSeat = offeredSeatOf(entry);
  const room = offeredSeat ?? place.live?.seats.get(id);
  const rules = offeredSeat?.booking_rules ?? rulesAt({ ...entry, area: room?.area });
  const answerBy = entry.offer_end_time;
  const deadlineText =
    answerBy
    && say(keepsPosition(entry) ? 'waiting.answer-by-passed-on' : 'waiting.answer-by', {
      time: formatDeadline(answerBy),
      left: formatTimeLeft(parseTime(answerBy)),
    });
  return html`
    <section class="card offer urgent" aria-label=${say('waiting.offer-title', seat)}>
      <div class="grow"><h2>${
        offered.from > libraryNow()
          ? say('waiting.offer-later', { ...seat, when: formatPeriod(offered.from, offered.until) })
          : say('waiting.offer', { ...seat, time: formatEnd(offered.until) })
      }</h2>
        ${locationLine({ ...entry, area: room?.area ?? entry.area })}
        <small>${deadlineText} ${entry.held ? nothing : say('waiting.not-held')}</small>
        ${offerEffects(entry)}</div>
      ${
        seat.context || peopleMin(room, rules) > 1
          ? peopleForm({ seat: room, rules }, say('waiting.take', seat), (people) =>
              reserve({ id }, from, until, people),
            )
          : html`<button class="main" ?disabled=${!!mine.cachedAt} @click=${() => reserve({ id }, from, until)}>
        ${say('waiting.take', seat)}</button>`
      }
      <button ?disabled=${!!mine.cachedAt} @click=${() => leaveWaitlist(entry)}>${say('waiting.refuse')}</button>
      ${disabledOfflineNote()}
      ${refusalSlot(`wait-${entry.id}`)}
    </section>`;
}

/** @param {WaitlistEntry} entry */
function locationLine(entry) {
  const { branch, area } = entry;
  const seat = place.live?.seats.get(entry.available_seat_id || entry.seat_id);
  const where = { branch: branch || seat?.branch, area: area || seat?.area };
  const isInView = where.branch === place.branch && where.area === place.area;
  return html`<p class="where ${isInView ? 'detail' : ''}">${locationText(where)}</p>`;
}

/**
 * Returns the period to ask for when accepting an offer. It comes from the waitlist entry, not from the time selected
 * on the page. The server says what that request gives.
 * @param {WaitlistEntry} entry
 */
function requestedTime(entry) {
  // A turnover can delay the offered start.
  const isDelayed = entry.offered_start_time && parseTime(entry.offered_start_time) > parseTime(entry.desired_time);
  const start = isDelayed ? entry.offered_start_time : (entry.desired_time ?? entry.offered_start_time);
  const from = notBeforeNow(start ? parseTime(start) : undefined);
  if (entry.desired_end_time) {
    return { from, until: parseTime(entry.desired_end_time) };
  }
  if (entry.offered_end_time) {
    return { from, until: parseTime(entry.offered_end_time) }; // a longer period would ask for an extension
  }
  const wish = requestedPeriod();
  const until = new Date(from.getTime() + wish.until.getTime() - wish.from.getTime());
  // The offered time ends with the period that is held for the user, or else where somebody else's begins.
  const seat = place.live?.seats.get(entry.available_seat_id);
  const limits = [...(seat?.taken ?? []), ...(seat?.turnovers?.filter((each) => each.turnover_before) ?? [])]
    .map((each) => +parseTime(entry.held && each.offered ? each.end_time : each.start_time))
    .filter((limit) => limit > +from);
  return { from, until: new Date(Math.min(+until, ...limits)) };
}
