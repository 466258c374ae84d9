/** The sheet with the chosen seat and the button that reserves it. */

import { html, nothing } from '../lib/lit-html.js';
import { words } from '../room.js';
import { overlaps } from '../standing.js';
import { clock } from '../times.js';
import { say } from '../words.js';
import { moveTo, reserve, wait } from './act.js';
import { dayBar } from './day.js';
import { isFavourite, toggleFavourite } from './favourites.js';
import { featureName } from './header.js';
import { page, show } from './page.js';
import { approvalHint, asksForPeople, peopleForm } from './party.js';
import { featuresOf, titleOf } from './rooms.js';
import { when } from './span.js';
import { endAt, isWorthIt, lengthName, lengths, rulesThen } from './wish.js';

/** @typedef {import('../room.js').Shown} Shown */
/** @typedef {import('../standing.js').Wish} Wish */

/** If no rule is set, a seat is released this long after the start. */
const graceMinutes = 15;

/** Whether the seat can be reserved, even if only for a shorter time. @param {Shown} shown @param {Wish} wish */
export const canHave = ({ now }, wish) => (now.kind === 'free' || now.kind === 'short') && isWorthIt(wish, now);

/**
 * @param {Shown} shown
 * @param {Wish} wish
 * @param {boolean} isOpen whether the user has chosen it: all details are shown then
 */
export function sheet(shown, wish, isOpen) {
  const { seat, now } = shown;
  const title = titleOf(seat);
  const about = [...featuresOf(seat).map(featureName), words(now)].join(' · ');
  const isFree = canHave(shown, wish);
  const isTall = isOpen && asksForPeople(seat, rulesThen());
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
      ${isOpen ? dayBar(seat, wish.from, isFree ? endAt(wish, now) : undefined) : nothing}
      ${isOpen && isFree ? lengthChips(wish, now) : nothing}
      ${isFree ? reserveButton(shown, wish, isOpen) : isOpen && now.kind === 'taken' ? html`
        <button class="wide wait" @click=${() => wait(wish.from, wish.until, seat.id)}>
          ${say('seats.wait-this')}</button>` : nothing}
    </section>`;
}

/** @param {number} seat */
function star(seat) {
  const isLiked = isFavourite(seat);
  return html`<button class="quiet star" aria-pressed=${isLiked} @click=${() => { toggleFavourite(seat); show(); }}>
    <span aria-hidden="true">${isLiked ? '★' : '☆'}</span> ${say('seats.favourite')}</button>`;
}

/** @param {Wish} wish @param {import('../standing.js').Standing} now */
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

/**
 * The button that reserves the seat. If the user has another seat then, it changes to this one.
 *
 * @param {Shown} shown @param {Wish} wish @param {boolean} isOpen whether there is room for the form for guests
 */
function reserveButton({ seat, now }, wish, isOpen) {
  const { from } = wish;
  const until = endAt(wish, now);
  const rules = rulesThen();
  const isShared = asksForPeople(seat, rules);
  const other = page.mine.find((each) => overlaps(each, from, until) && (!isShared || each.party));
  if (other && !page.start) {
    return html`<button class="main wide" @click=${() => moveTo(other, seat)}>${say('seats.move')}</button>`;
  }
  if (isShared && !isOpen) {
    return html`<button class="main wide" @click=${() => { page.chosen = seat.id; show(); }}>
      ${say('party.begin')}</button>`;
  }
  const by = new Date(from.getTime() + (rules.check_in_late_minutes || graceMinutes) * 60_000);
  const text = say('seats.reserve', { when: `${when(from)} – ${clock(until)}` });
  return html`
    ${approvalHint(rules)}
    ${isShared ? peopleForm({ seat, rules }, text, (people) => reserve(seat, from, until, people))
    : html`<button class="main wide" @click=${() => reserve(seat, from, until)}>${text}</button>`}
    <p class="small">${say('seats.check-in-by', { time: clock(by) })}</p>`;
}
