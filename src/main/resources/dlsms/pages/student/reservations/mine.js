/** The page with the user's current, future and past reservations, and their notices. */

import { html, nothing } from '../../lib/lit-html.js';
import { sentence } from '../../notices.js';
import { clock, datedPeriod, shortDay, time } from '../../times.js';
import { say } from '../../words.js';
import { asOf, card, cardsOf } from './card.js';
import { noticesMax, refreshPast } from '../data.js';
import { invitations } from './invitations.js';
import { loanEntry } from '../loans/loan-data.js';
import { go, linkedStay, page, seatAndArea, seatName, whereIs } from '../page.js';
import { drawEntries } from '../seats/seats.js';
import { waits } from './waits.js';

/** @typedef {import('../page.js').Reservation} Reservation */

const become = /** @type {const} */ ({
  COMPLETED: 'mine.was-completed', CANCELLED: 'mine.was-cancelled', NO_SHOW: 'mine.was-no-show',
});

/** The open reservation ids as of the last history load. A change triggers a reload of the history. */
let known = '';

function askForPast() {
  const now = page.mine.map((each) => each.id).join() + page.user?.id;
  if (known !== now && !page.asOf) {
    known = now;
    refreshPast().catch(() => { known = ''; });
  }
}

/** Renders only the stay that the URL names. Returns undefined if the user has no such stay. */
function linked() {
  const isLinked = (/** @type {Reservation} */ each) => (each.first_id || each.id) === linkedStay();
  const cards = [...page.mine.filter(isLinked).map(card), ...invitations(isLinked)];
  const past = page.past.filter(isLinked);
  return cards.length || past.length ? html`
    <main class="reads">
      <h1>${say('mine.title')}</h1>
      ${asOf()}
      ${cards.length ? cards : html`<ul class="plain">${past.map(over)}</ul>`}
      <button class="wide" @click=${() => go('mine')}>${say('mine.all')}</button>
    </main>` : undefined;
}

export function mineTab() {
  askForPast();
  return linked() ?? everything();
}

function everything() {
  drawEntries()?.awaitResults();
  const invited = invitations();
  return html`
    <main class="reads">
      <h1>${say('mine.title')}</h1>
      ${asOf()}
      ${page.mine.map((each) => html`${cardsOf([each])}${page.asOf ? code(each) : nothing}`)}
      ${invited}
      ${waits()}
      ${drawEntries()?.cards()}
      ${page.mine.length || page.waiting.length || invited.length || drawEntries() ? nothing : html`
        <p>${say('mine.none')}</p>
        <button class="main" @click=${() => go('seats')}>${say('mine.find')}</button>`}
      ${loanEntry()}
      ${page.told.length ? html`
        <h2>${say('news.title')}</h2>
        <ul class="plain">${page.told.slice(0, noticesMax).map((each) => html`
          <li><small>${shortDay(time(each.create_time))}, ${clock(time(each.create_time))}</small>
            ${sentence(each, seatAndArea(each.seat_id))}</li>`)}</ul>` : nothing}
      ${page.past.length ? html`
        <h2>${say('mine.past')}</h2>
        <ul class="plain">${page.past.map(over)}</ul>` : nothing}
    </main>`;
}

/**
 * Renders the reservation number, which desk staff can use to look it up.
 * @param {Reservation} reservation
 */
const code = ({ id }) => html`<p class="code">${say('mine.code')} <b>${id}</b></p>`;

/** @param {Reservation} reservation */
const over = ({ seat_id: seat, start_time: start, end_time: end, status, ...place }) => html`
  <li><small>${datedPeriod(start, end)}</small>
    ${say('mine.was', { seat: seatName(seat), what: say(become[/** @type {'COMPLETED'} */ (status)]) })}
    <small>${whereIs(place)}</small></li>`;
