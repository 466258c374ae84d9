/**
 * The card of one of the user's reservations. The next step is one large button, and everything else is under
 * "Options".
 */

import { ask, Problem } from '../../api.js';
import { html, nothing } from '../../lib/lit-html.js';
import { isRoom } from '../../standing.js';
import { clock, left, libraryNow, period, shortDay, span, time, when } from '../../times.js';
import { say } from '../../words.js';
import { change, changeEnd, giveBack } from '../act.js';
import { rulesAt, watchSeat } from '../data.js';
import { go, isPending, page, seatNames, show, whereIs } from '../page.js';
import { partyOf } from './party.js';
import { minutesMore } from './slots.js';

/** @typedef {import('../page.js').Reservation} Reservation */
/** @typedef {import('dlsms/api').components['schemas']['SeatAction']} SeatAction */
/**
 * @typedef {object} Choice
 * @property {string} text
 * @property {string} [why] it is impossible
 * @property {boolean} [isLast] its button is not emphasised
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

/** The user's reservations that were made in one step with this one. @param {Reservation} reservation */
const madeWith = (reservation) => page.mine.filter((each) => each.create_time === reservation.create_time);

/** The seats of a group share a card for as long as they agree. @param {Reservation} reservation */
const groupOf = (reservation) => madeWith(reservation).filter((each) => /** @type {const} */ (
  ['start_time', 'end_time', 'status', 'away', 'reported_empty']).every((field) => each[field] === reservation[field]));

/** @param {Reservation} reservation */
function showOnPlan(reservation) {
  go('seats');
  watchSeat(reservation);
}

/** @param {Reservation} reservation */
function beginChange(reservation) {
  showOnPlan(reservation);
  Object.assign(page, { changing: reservation, chosen: undefined, isAsking: true });
}

/** The possible actions, the most likely first. @param {Reservation[]} group @returns {Choice[]} */
function choices(group) {
  const [reservation] = group;
  const { end, canCheckIn, hasBegun } = timesOf(reservation);
  const rules = rulesAt(reservation);
  const why = (/** @type {string} */ kind) => whyNot(open.actions.find((each) => each.kind === kind));
  const away = rules.away_minutes ?? rules.meal_away_minutes;
  const checkIn = { text: say('mine.check-in'), act: () => change(group, 'checkIn') };
  const back = { text: say(reservation.reported_empty ? 'empty.still-here' : 'mine.back'), act: checkIn.act };
  const leave = {
    text: say('mine.away', { span: span(away ?? 0) }), why: why('STEP_AWAY'), act: () => change(group, 'stepAway'),
  };
  const more = minutesMore(rules, end, longer);
  const extend = {
    text: say('mine.extend', { span: span(more) }), why: why('EXTEND'),
    act: () => changeEnd(group, new Date(end.getTime() + more * minute)),
  };
  const finish = { text: say('mine.end'), isLast: true, act: () => giveBack(group) };
  const single = group.length === 1 ? [] : group.map((each) =>
    ({ text: say('several.give-back', { seat: seatNames([each]) }), act: () => giveBack([each]) }));
  if (reservation.status !== 'CHECKED_IN') {
    const series = madeWith(reservation).filter((each) => each.status !== 'CHECKED_IN');
    const edit = group.length > 1 ? { text: say('mine.on-plan'), act: () => showOnPlan(reservation) }
      : { text: say('change.act'), act: () => beginChange(reservation) };
    const cancelAll = { text: say('several.cancel', { count: series.length }), act: () => giveBack(series) };
    return [
      ...(canCheckIn && !isPending(reservation) ? [checkIn] : []), ...(hasBegun ? [] : [edit]),
      { ...extend, isLast: true }, { ...finish, text: say('mine.cancel') },
      ...(series.length > group.length ? [cancelAll] : []), ...single,
    ];
  }
  if (reservation.away) {
    return [back, finish];
  }
  const stay = end.getTime() - libraryNow().getTime() < endsSoon;
  return [...(stay ? [extend] : []), ...(away ? [leave] : []), finish, ...(stay ? [] : [extend]), ...single];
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

/** Says since when there has been no connection, if there is none. */
export function asOf() {
  const since = page.live?.isOld() && page.live.isKnown ? new Date(page.live.lostAt ?? 0) : page.asOf;
  return since ? html`<p class="offline" role="status">
    ${say('mine.as-of', { day: shortDay(since), time: clock(since) })}</p>` : nothing;
}

/** Says why the buttons of a card wait. */
export const waitsNote = () => (page.asOf ? html`<small class="why">${say('offline.waits')}</small>` : nothing);

/** @param {Reservation[]} reservations */
export const cardsOf = (reservations) => reservations.filter((each) => groupOf(each)[0] === each).map(card);

/** @param {Reservation} reservation one of `page.mine` */
export function card(reservation) {
  const group = groupOf(reservation);
  const { start, end, hasBegun } = timesOf(reservation);
  const seat = seatNames(group);
  const kind = group.length > 1 ? 'several' : isRoom(page.live?.seats.get(reservation.seat_id)) ? 'room' : 'mine';
  const [next, ...others] = choices(group);
  const isOpen = open.id === reservation.id && !page.asOf;
  const isLocated = page.desk || (page.tab === 'seats' && reservation.area === page.area)
    || (group.length > 1 && !hasBegun); // the card of such a group has it among its choices
  const passed = libraryNow().getTime() - start.getTime();
  const progress = Math.min(Math.max(passed / (end.getTime() - start.getTime()), 0), 1);
  return html`
    <section class="card mine" aria-label=${say('mine.card', { seat: hasBegun ? seat : `${seat}, ${when(start)}` })}>
      <div class="grow">
        <h2>${hasBegun ? say(`${kind}.until`, { seat, time: clock(end) })
    : say(`${kind}.when`, { seat, when: period(start, end) })}</h2>
        <p class="where">${whereIs(reservation)}</p>
        ${reservation.reported_empty ? html`<p class="asks" role="alert">${say('empty.asks')}</p>` : nothing}
        <small>${deadline(reservation)}</small>
      </div>
      ${partyOf(reservation)}
      <button class=${next.isLast ? 'next' : 'main next'} ?disabled=${!!page.asOf} @click=${next.act}>
        ${next.text}</button>
      <button class="options" aria-expanded=${isOpen} ?disabled=${!!page.asOf} @click=${() => toggle(reservation)}>
        ${say('mine.options')}</button>
      ${page.asOf || isLocated ? nothing : html`
        <button class="quiet locate" @click=${() => showOnPlan(reservation)}>${say('mine.on-plan')}</button>`}
      ${waitsNote()}
      ${hasBegun ? html`<progress value=${progress} aria-hidden="true"></progress>` : nothing}
      ${isOpen ? html`<ul class="choices">${others.map(choice)}</ul>` : nothing}
    </section>`;
}

/** An impossible action is shown with the reason instead of a button. @param {Choice} choice */
const choice = ({ text, why, act }) => html`
  <li>${why ? html`<p><b>${text}</b><br><small>${why}</small></p>`
    : html`<button @click=${act}>${text}</button>`}</li>`;
