/**
 * The card of one of the user's reservations. The next step is one large button, and everything else is under
 * "Options".
 */

import { ask, Problem } from '../api.js';
import { html, nothing } from '../lib/lit-html.js';
import { isRoom } from '../standing.js';
import { clock, libraryNow, time } from '../times.js';
import { say } from '../words.js';
import { change, changeEnd } from './act.js';
import { rulesAt } from './data.js';
import { page, seatName, show } from './page.js';
import { isPending, partyOf } from './party.js';
import { minutesMore } from './slots.js';
import { left, span, when } from './span.js';

/** @typedef {import('./page.js').Reservation} Reservation */
/** @typedef {import('dlsms/api').components['schemas']['SeatAction']} SeatAction */
/**
 * @typedef {object} Choice
 * @property {string} text
 * @property {string} [why] it is impossible
 * @property {boolean} [isLast] it gives up the seat, so its button is not emphasised
 * @property {() => void} act
 */

const minute = 60_000;

/** With less time left, the first choice is to stay longer. */
const endsSoon = 20 * minute;
const longer = 30;

/** The reservation whose options are shown. */
const open = {
  id: 0,
  /** @type {SeatAction[]} what can be done at the seat now, as far as it is known */
  actions: [],
};

/**
 * Returns why an action is impossible, in the words of its refusal; undefined: it is possible or unknown.
 *
 * @param {SeatAction | undefined} action
 */
export function whyNot(action) {
  if (!action || action.allowed) {
    return undefined;
  }
  const refused = { reason: action.reason, detail: action.text, details: action.details };
  return new Problem(400, refused).message;
}

/** @param {Reservation} reservation */
async function toggle(reservation) {
  open.id = open.id === reservation.id ? 0 : reservation.id ?? 0;
  open.actions = [];
  show();
  if (open.id) {
    const answer = await ask(`/v1/seats/${reservation.seat_id}/actions`).catch(() => ({}));
    open.actions = answer.reservation_id === reservation.id ? answer.actions : [];
    show();
  }
}

/** @param {Reservation} reservation */
function timesOf(reservation) {
  const start = time(reservation.start_time);
  const end = time(reservation.end_time);
  const early = (rulesAt(reservation).check_in_early_minutes ?? 0) * minute;
  return { start, end, canCheckIn: start.getTime() - early <= libraryNow().getTime(), hasBegun: start <= libraryNow() };
}

/** The possible actions, the most likely first. @param {Reservation} reservation @returns {Choice[]} */
function choices(reservation) {
  const { end, canCheckIn } = timesOf(reservation);
  const rules = rulesAt(reservation);
  const why = (/** @type {string} */ kind) => whyNot(open.actions.find((each) => each.kind === kind));
  const away = rules.away_minutes ?? rules.meal_away_minutes;
  const checkIn = { text: say('mine.check-in'), act: () => change(reservation, 'checkIn') };
  const back = { text: say(reservation.reported_empty ? 'empty.still-here' : 'mine.back'), act: checkIn.act };
  const leave = {
    text: say('mine.away', { span: span(away ?? 0) }), why: why('STEP_AWAY'),
    act: () => change(reservation, 'stepAway'),
  };
  const more = minutesMore(rules, end, longer);
  const extend = {
    text: say('mine.extend', { span: span(more) }), why: why('EXTEND'),
    act: () => changeEnd(reservation, new Date(end.getTime() + more * minute)),
  };
  const finish = { text: say('mine.end'), isLast: true, act: () => change(reservation, 'end') };
  const cancel = { text: say('mine.cancel'), isLast: true, act: () => change(reservation, 'cancel') };
  if (reservation.status !== 'CHECKED_IN') {
    return canCheckIn && !isPending(reservation) ? [checkIn, extend, cancel] : [cancel, extend];
  }
  if (reservation.away) {
    return [back, finish];
  }
  const stay = end.getTime() - libraryNow().getTime() < endsSoon;
  return [...(stay ? [extend] : []), ...(away ? [leave] : []), finish, ...(stay ? [] : [extend])];
}

/** @param {Reservation} reservation */
function deadline(reservation) {
  const { start, end, hasBegun, canCheckIn } = timesOf(reservation);
  const by = time(reservation.check_in_deadline);
  if (reservation.away) {
    return say(reservation.reported_empty ? 'empty.answer-by' : 'mine.back-by', { time: clock(by), left: left(by) });
  }
  if (reservation.status === 'CHECKED_IN') {
    return say('mine.there', { time: clock(time(reservation.check_in_time)), left: left(end) });
  }
  return canCheckIn || hasBegun ? say('mine.check-in-by', { time: clock(by), left: left(by) })
    : say('mine.begins', { left: left(start), time: clock(by) });
}

/** @param {Reservation} reservation */
export function card(reservation) {
  const { start, end, hasBegun } = timesOf(reservation);
  const seat = seatName(reservation.seat_id);
  const kind = isRoom(page.live?.seats.get(reservation.seat_id ?? 0)) ? 'room' : 'mine';
  const [next, ...others] = page.asOf ? [] : choices(reservation);
  const isOpen = open.id === reservation.id && others.length > 0;
  const passed = libraryNow().getTime() - start.getTime();
  const progress = Math.min(Math.max(passed / (end.getTime() - start.getTime()), 0), 1);
  return html`
    <section class="card mine" aria-label=${say('mine.card', { seat })}>
      <div class="grow">
        <h2>${hasBegun ? say(`${kind}.until`, { seat, time: clock(end) })
    : say(`${kind}.when`, { seat, when: `${when(start)} – ${clock(end)}` })}</h2>
        ${reservation.reported_empty ? html`<p class="asks" role="alert">${say('empty.asks')}</p>` : nothing}
        <small>${deadline(reservation)}</small>
      </div>
      ${partyOf(reservation)}
      ${next ? html`
        <button class=${next.isLast ? 'next' : 'main next'} @click=${next.act}>${next.text}</button>` : nothing}
      ${others.length ? html`
        <button class="options" aria-expanded=${isOpen} @click=${() => toggle(reservation)}>
          ${say('mine.options')}</button>` : nothing}
      ${hasBegun ? html`<progress value=${progress} aria-hidden="true"></progress>` : nothing}
      ${isOpen ? html`<ul class="choices">${others.map(choice)}</ul>` : nothing}
    </section>`;
}

/** An impossible action is shown with the reason instead of a button. @param {Choice} choice */
const choice = ({ text, why, act }) => html`
  <li>${why ? html`<p><b>${text}</b><br><small>${why}</small></p>`
    : html`<button @click=${act}>${text}</button>`}</li>`;
