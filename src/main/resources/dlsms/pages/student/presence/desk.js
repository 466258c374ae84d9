/** The page that opens when a user scans a desk's QR code. It shows the actions available at that seat. */

import { ask } from '../../api.js';
import { html, nothing } from '../../lib/lit-html.js';
import { widthOf, words } from '../../room.js';
import { isReported, isRoom, nameOf, overlaps, standing } from '../../standing.js';
import { ending, libraryNow } from '../../times.js';
import { say } from '../../words.js';
import { reserve, sitDown } from '../act.js';
import { whyBarred } from '../account/barred.js';
import { asOf, card, waitsNote, whyNot } from '../reservations/card.js';
import { invitations } from '../reservations/invitations.js';
import { besideOwn, canMove, moveOffer } from '../reservations/own-seat.js';
import { nearestTo } from '../seats/choice.js';
import { rulesAt, watch } from '../data.js';
import { reportButton } from './empty.js';
import { areaName, attempt, called, go, learnSeat, page, whereIs } from '../page.js';
import { ticket } from './proof.js';
import { reportNote, waitFor } from '../reservations/sheet.js';
import { isSittingOnly } from '../reservations/slots.js';
import { lengthChips } from '../reservations/when.js';
import { canHave, endAt, latest, wanted } from '../reservations/wish.js';

/** @typedef {import('../page.js').Seat} Seat */
/** @typedef {import('../../standing.js').Wish} Wish */

const desk = {
  visit: -1,
  /** @type {Seat | undefined} */
  seat: undefined,
  isUnknown: false,
  /** @type {import('dlsms/api').components['schemas']['SeatAction'][]} */
  actions: [],
};

/** @param {number} id */
function loadSeat(id) {
  desk.visit = page.visit;
  desk.seat = undefined;
  desk.actions = [];
  desk.isUnknown = false;
  page.start = undefined;
  attempt(async () => {
    const [seat, { actions }] = await Promise.all([ask(`/v1/seats/${id}`), ask(`/v1/seats/${id}/actions`)])
      .catch((error) => {
        desk.isUnknown = error.status === 404 || error.status === 400;
        throw error;
      });
    desk.seat = seat;
    learnSeat({ seat_id: id, seat_label: seat.label, group_room: isRoom(seat) }); // the plan may load later
    desk.actions = actions;
    if (page.branch !== seat.branch) {
      watch(seat.branch, seat.area);
    }
    page.area = seat.area;
  });
}

export function deskPage() {
  const id = page.desk ?? 0;
  if (desk.visit !== page.visit && !page.isBusy) { // if busy, the next render loads it
    loadSeat(id);
  }
  const seat = page.live?.seats.get(id) ?? desk.seat;
  if (!seat) {
    return html`<main class="reads">${page.isBusy ? html`<p role="status">${say('here.wait')}</p>` : html`
      ${desk.isUnknown ? html`<h1>${say('desk.unknown')}</h1>`
    : html`<button class="wide" @click=${() => loadSeat(id)}>${say('here.again')}</button>`}
      <button class="main wide" @click=${() => go('seats')}>${say('desk.others')}</button>`}</main>`;
  }
  const wish = wanted();
  const soon = new Date(libraryNow().getTime() + 3.6e6);
  const isHere = (/** @type {import('../page.js').Reservation} */ each) =>
    each.seat_id === id && overlaps(each, libraryNow(), soon);
  const own = page.mine.find(isHere);
  return html`
    <main class="reads desk">
      <small>${whereIs(seat)}</small>
      <h1 class=${widthOf(nameOf(seat)) > 9 ? 'long' : ''}>${nameOf(seat)}</h1>
      ${asOf()}
      ${page.user && !own && seat.people > 1 ? invitations(isHere) : nothing}
      ${own ? card(own) : html`<fieldset ?disabled=${!!page.asOf}>${offer(seat, wish)}${waitsNote()}</fieldset>`}
      <button class="quiet" @click=${() => go('seats')}>${say('desk.others')}</button>
    </main>`;
}

/** @param {Seat} seat @param {Wish} wish */
function offer(seat, wish) {
  const now = standing(seat, wish, page.mine);
  const barred = besideOwn(seat, wish.from, wish.until).old ? undefined : whyBarred(rulesAt(seat));
  if (barred) {
    return html`<p class="state">${words(now)}</p><p class="barred">${barred}</p>`;
  }
  if (!canHave({ now }, wish)) {
    return taken(seat, now, wish);
  }
  const { until: end, old: other } = besideOwn(seat, wish.from, endAt(wish, now));
  const sitting = desk.actions.find((each) => each.kind === 'SIT_DOWN');
  if (!other && sitting?.reason === 'RESERVATION_NEEDED') {
    return reserveFirst(seat, now, whyNot(sitting));
  }
  // The API checks a stay of one hour. Ignore a "taken" refusal, because a shorter stay may still be possible.
  const why = whyNot(desk.actions.find((each) => each.kind === 'SIT_DOWN' && !each.reason?.endsWith('TAKEN')
    && !(each.reason === 'CODE_NEEDED' && ticket())));
  return html`
    <p class="state free">${words(now)}</p>
    ${reportNote(seat, wish.from)}
    ${other ? moveOffer(other, seat) : html`
      ${lengthChips(wish, { ...now, until: besideOwn(seat, wish.from, latest(wish, now)).until })}
      <button class="main wide" @click=${() => sitDown(seat, end)}>${say('desk.sit', { time: ending(end) })}</button>
      <p class="small">${why ?? say('desk.at-once')}</p>`}`;
}

/**
 * Renders a button that opens the seat on the plan, for areas that require a reservation.
 * @param {Seat} seat
 * @param {import('../../standing.js').Standing} now
 * @param {string | undefined} why
 */
function reserveFirst(seat, now, why) {
  const choose = () => {
    page.chosen = seat.id;
    go('seats');
  };
  return html`
    <p class="state free">${words(now)}</p>
    <button class="main wide" @click=${choose}>${say('desk.reserve', { seat: nameOf(seat) })}</button>
    <p class="small">${why}</p>`;
}

/**
 * Shows how long the seat is taken, and offers the nearest free seat.
 * @param {Seat} seat
 * @param {import('../../standing.js').Standing} now
 * @param {Wish} wish
 */
function taken(seat, now, wish) {
  const { old } = besideOwn(seat, wish.from, wish.until);
  const free = [...(page.live?.seats.values() ?? [])]
    .map((each) => ({ seat: each, now: standing(each, wish, page.mine), fits: true }))
    .filter((each) => each.now.kind === 'free' && !isReported(each.seat, wish.from)
      && (!old || canMove(old, each.seat)));
  const next = nearestTo(seat, free);
  const area = areaName(next?.seat.area);
  return html`
    <p class="state">${words(now)}</p>
    ${next ? html`
      <p>${next.seat.area === seat.area ? say('desk.next', called(next.seat.id))
    : say('desk.next-area', { ...called(next.seat.id), area })}</p>
      ${takeNext(next.seat, wish.from, endAt(wish, next.now))}`
    : page.live?.isKnown ? html`<p>${say('desk.none')}</p>` : nothing}
    ${now.kind === 'taken' && !isSittingOnly(rulesAt(seat)) ? waitFor(seat, wish) : nothing}
    ${reportButton(seat.id)}`;
}

/**
 * Renders the button that reserves a seat, or moves the user to it.
 * @param {Seat} seat @param {Date} from @param {Date} wanted the end
 */
function takeNext(seat, from, wanted) {
  const { until, old } = besideOwn(seat, from, wanted);
  if (old) {
    return moveOffer(old, seat, say('out.move', called(seat.id)));
  }
  return isSittingOnly(rulesAt(seat)) ? html`<p class="small">${say('rule.only-sitting-down')}</p>` : html`
    <button class="main wide" @click=${() => reserve(seat, from, until)}>
      ${say('desk.reserve-next', { ...called(seat.id), time: ending(until) })}</button>`;
}
