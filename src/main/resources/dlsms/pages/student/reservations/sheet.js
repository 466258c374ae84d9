/** The detail sheet for the selected seat, with the button that reserves it. */

import { html, nothing } from '../../lib/lit-html.js';
import { words } from '../../room.js';
import { nameOf, overlaps } from '../../standing.js';
import { clock, ending, period, time } from '../../times.js';
import { say } from '../../words.js';
import { moveTo, reserveAll, reserveAny, wait } from '../act.js';
import { isFavourite, preferences, toggleFavourite } from '../seats/choice.js';
import { featureName } from '../seats/header.js';
import { lazily, page, show } from '../page.js';
import { approvalHint, approvalWarning, asksForPeople, peopleForm } from './party.js';
import { featuresOf, titleOf } from '../seats/rooms.js';
import { weekly, weeksWanted } from './several.js';
import { canHave, endAt, lengthName, lengths, rulesThen } from './wish.js';

/** @typedef {import('../page.js').Seat} Seat */
/** @typedef {import('../../room.js').Shown} Shown */
/** @typedef {import('../../standing.js').Wish} Wish */

/** The default check-in deadline in minutes after the start, used if no rule sets one. */
const graceMinutes = 15;

const bar = lazily(() => import('./day.js'));

export const waysOut = lazily(() => import('./ways-out.js'));

/** @param {Shown} shown */
const freeUntil = ({ now }) => now.until?.getTime() ?? Infinity;

/**
 * @param {Shown[]} group the chosen seat, and those that are reserved with it
 * @param {Wish} wish
 * @param {Shown[]} area all seats of the area
 */
export function sheet(group, wish, area) {
  const [shown] = group;
  const { seat } = shown;
  const isOpen = seat.id === page.chosen; // an open sheet shows all details
  const { now } = group.reduce((one, other) => (freeUntil(other) < freeUntil(one) ? other : one));
  const seats = group.map((each) => each.seat).sort((one, other) => one.id - other.id);
  const title = group.length > 1 ? say('several.title', { seat: seats.map(nameOf).join(', ') }) : titleOf(seat);
  const shared = featuresOf(seat).filter((feature) => seats.every((each) => each.features.includes(feature)));
  const about = [...shared.map(featureName), words(now)].join(' · ');
  const isFree = canHave({ now }, wish);
  const isTall = isOpen && asksForPeople(seat, rulesThen());
  const isLost = !isFree ? now.kind !== 'yours' : now.kind === 'short' && page.notice;
  return html`
    <section class=${isTall ? 'sheet tall' : 'sheet'} aria-label=${title}>
      <div class="row">
        <div class="grow"><h2>${title}</h2><small>${about}</small>
          ${isOpen && seat.note ? html`<p class="small">${seat.note}</p>` : nothing}</div>
        ${isOpen ? html`${star(seat.id ?? 0)}
          <button class="quiet close" aria-label=${say('seats.close')}
            @click=${() => { page.chosen = undefined; show(); }}>✕</button>`
    : html`<button class="quiet more" @click=${() => { page.chosen = seat.id; show(); }}>${say('seats.more')}</button>`}
      </div>
      ${isOpen ? html`<div class="bar">
        ${bar()?.dayBar(seat, wish.from, isFree ? endAt(wish, now) : wish.until)}</div>` : nothing}
      ${isOpen && isFree ? lengthChips(wish, now) : nothing}
      ${isLost ? waysOut()?.neighbour(shown, wish, area) : nothing}
      ${isFree ? reserveButton(seats, wish.from, endAt(wish, now), isOpen)
    : ['taken', 'short'].includes(now.kind) ? html`
        <button class="wide wait" @click=${() => wait(wish.from, wish.until, seat.id)}>
          ${say('seats.wait-this')}</button>` : nothing}
    </section>`;
}

/**
 * Renders the button that lets the server choose the seats.
 * @param {Shown[]} group seats that would fit now
 * @param {Wish} wish
 * @param {Shown[]} free the free seats of the area that match the filters
 */
export function anySheet(group, wish, free) {
  const { from } = wish;
  const until = new Date(Math.min(...group.map(({ now }) => +endAt(wish, now))));
  const count = group.length;
  const send = () => reserveAny(
    { start_time: from, end_time: until, preferences: preferences(free, count), together: count },
    weekly(group.map((each) => each.seat), from, until));
  const kind = count > 1 ? 'together' : 'seat';
  return html`
    <section class="sheet any" aria-label=${say('any.title')}>
      ${approvalHint(rulesThen())}
      <button class="main wide" @click=${send}>${page.start ? say(`any.${kind}`, { count, when: period(from, until) })
    : say(`any.${kind}-now`, { count, time: ending(until) })}</button>
      <p class="small">${say(!free.length ? 'any.other-area' : page.isList ? 'any.or-list' : 'any.or-plan')}</p>
    </section>`;
}

/** Renders a disabled sheet while offline, because seats that were free may have been taken since. */
export const waitingSheet = () => html`
  <div class="sheet">
    <button class="main wide" disabled aria-describedby="reserving-waits">${say('offline.reserve')}</button>
    <p class="small" id="reserving-waits">${say('offline.waits')}</p>
  </div>`;

/** @param {number} seat */
function star(seat) {
  const isLiked = isFavourite(seat);
  return html`<button class="quiet star" aria-pressed=${isLiked} @click=${() => { toggleFavourite(seat); show(); }}>
    <span aria-hidden="true">${isLiked ? '★' : '☆'}</span> ${say('seats.favourite')}</button>`;
}

/** @param {Wish} wish @param {import('../../standing.js').Standing} now */
export function lengthChips(wish, now) {
  const end = endAt(wish, now);
  return html`
    <div class="lengths" role="group" aria-label=${say('when.length')}>
      ${lengths(wish, now).map((each) => html`
        <button class="chip" aria-pressed=${each.end.getTime() === end.getTime()}
          @click=${() => { page.minutes = each.minutes; show(); }}>
          ${lengthName(each)}</button>`)}
    </div>`;
}

/** @param {import('../page.js').Reservation} old @param {Seat} seat @param {Date} from @param {Date} until */
function changeButton(old, seat, from, until) {
  const isSame = seat.id === old.seat_id && +from === +time(old.start_time) && +until === +time(old.end_time);
  return isSame ? html`<p>${say('change.how')}</p>` : html`
    ${approvalWarning(old)}
    <button class="main wide" @click=${() => moveTo(old, seat, { start_time: from, end_time: until })}>
      ${say('change.to', { when: period(from, until) })}</button>`;
}

/**
 * Renders the reserve button. If the user already has a seat at that time, the button moves that reservation here.
 * @param {Seat[]} seats
 * @param {Date} from
 * @param {Date} until
 * @param {boolean} isOpen whether there is room for the form for guests
 */
function reserveButton(seats, from, until, isOpen) {
  const [seat] = seats;
  if (page.changing) {
    return changeButton(page.changing, seat, from, until);
  }
  const rules = rulesThen();
  const isShared = asksForPeople(seat, rules);
  const other = page.mine.find((each) => overlaps(each, from, until) && (!isShared || each.party));
  if (other && !page.start && seats.length === 1) {
    return html`${approvalWarning(other)}
      <button class="main wide" @click=${() => moveTo(other, seat)}>${say('seats.move')}</button>`;
  }
  if (isShared && !isOpen) {
    return html`<button class="main wide" @click=${() => { page.chosen = seat.id; show(); }}>
      ${say('party.begin')}</button>`;
  }
  const by = new Date(from.getTime() + (rules.check_in_late_minutes || graceMinutes) * 60_000);
  const text = page.start ? say('seats.reserve', { when: period(from, until) })
    : say('seats.reserve-now', { time: ending(until) });
  const weeks = weeksWanted();
  const send = (/** @type {import('./party.js').People | undefined} */ people) =>
    reserveAll(weekly(seats, from, until), people);
  return html`
    ${approvalHint(rules)}
    ${weeks > 1 ? html`<p class="weeks">${say('several.weeks', { count: weeks })}</p>` : nothing}
    ${isShared ? peopleForm({ seat, rules }, text, send)
    : html`<button class="main wide" @click=${() => send(undefined)}>${text}</button>`}
    <p class="small">${say('seats.check-in-by', { time: clock(by) })}</p>`;
}
