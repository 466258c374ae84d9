/** The sheet that lists a reservation's actions, and asks the questions that some of them have. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { formatEnd, formatPeriod } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { withWholePeriods } from '../../shared/ui/periods.js';
import { whenLoaded } from '../../shared/ui/view-state.js';
import { changeEnd, findSeatAfter, reportProblem } from '../actions/actions.js';
import { possibleEnds } from '../actions/other-time.js';
import * as mine from '../state/mine.js';
import { groupTextValues } from '../state/names.js';
import { createReader } from '../state/reads.js';
import { refusalSlot } from '../state/refusal.js';
import { show } from '../state/render.js';
import * as selection from '../state/selection.js';
import { toggleCard } from './rows.js';
import { groupOf, timesOf } from './stay.js';

/** @typedef {import('../state/types.js').Reservation} Reservation */
/** @typedef {import('../state/types.js').Schemas} Schemas */
/** @typedef {Schemas['SeatAction']} SeatAction */
/** @typedef {import('./choices.js').Choice} Choice */
/** @typedef {{actions: SeatAction[], ends: Date[]}} Options the server's verdicts, and the possible later ends */

/**
 * The question that the open sheet shows instead of its list.
 * @type {Choice['question']}
 */
let question;

/** Counts the openings, each of which loads the options again. */
let openCount = 0;

/**
 * Returns the refusal message of an action, or undefined if the action is allowed or not loaded.
 * @param {SeatAction | undefined} action
 */
export function refusalMessage(action) {
  if (!action || action.allowed) {
    return undefined;
  }
  const refusal = { reason: action.reason, detail: action.text, details: action.details };
  return new Problem(400, refusal).message;
}

/** @param {Reservation} reservation */
export const cardName = ({ id }) => `reservation-${id}`;

/** @param {Reservation} reservation */
export function toggleMenu(reservation) {
  question = undefined;
  openCount += 1;
  toggleCard(cardName(reservation));
}

/** Runs an action, or asks its question in the sheet. @param {Reservation} reservation @param {Choice} choice */
export function choose(reservation, choice) {
  if (choice.act) {
    choice.act();
    return;
  }
  if (selection.openCard !== cardName(reservation)) {
    toggleMenu(reservation);
  }
  question = choice.question;
  show();
  requestAnimationFrame(() => /** @type {HTMLElement | null} */ (document.querySelector('.question-start'))?.focus());
}

const readOptions = createReader((subject) =>
  loadOptions(groupOf(/** @type {Reservation} */ (mine.reservations.find(({ id }) => id === parseInt(subject))))),
);

/** @param {Reservation[]} group @returns {Promise<Options>} */
async function loadOptions(group) {
  const [reservation] = group;
  const [answer, { ends, refusal }] = await Promise.all([
    ask(`/v1/seats/${reservation.seat_id}/actions`),
    possibleEnds(group),
  ]);
  /** @type {SeatAction[]} */
  const actions = answer.reservation_id === reservation.id ? answer.actions : [];
  return {
    actions: [{ kind: 'EXTEND', allowed: !refusal, reason: '', text: '', details: {}, ...refusal }, ...actions],
    ends,
  };
}

/**
 * @param {Reservation[]} group
 * @param {Choice[]} choices
 * @param {unknown} [details] what the user should know about a reservation that has no card on the page
 */
export function menu(group, choices, details) {
  const [reservation] = group;
  const read = mine.cachedAt ? undefined : readOptions({ subject: [reservation.id, openCount].join() });
  return html`
    <section class="card menu" aria-label=${say('mine.options')}>
      <h2>${withWholePeriods(titleOf(group))}</h2>
      ${
        question === 'defect'
          ? defectForm(reservation)
          : question && read
            ? html`<h3 class="question-start" tabindex="-1">${say('mine.longer')}</h3>
              ${whenLoaded(read, (options) => endButtons(group, options))}`
            : html`${details}
              <ul class="choices">${choices.map((each) => listItem(reservation, each, read?.value))}</ul>`
      }
      ${refusalSlot(cardName(reservation))}
    </section>`;
}

/** @param {Reservation[]} group */
function titleOf(group) {
  const { start, end, hasBegun } = timesOf(group[0]);
  const { seat, context } = groupTextValues(group);
  const kind = group.length > 1 ? 'several' : context ? 'room' : 'mine';
  return hasBegun
    ? say(`${kind}.until`, { seat, time: formatEnd(end) })
    : say(`${kind}.when`, { seat, when: formatPeriod(start, end) });
}

/** @param {Options | undefined} options @param {Choice['kind']} kind */
const refusalOf = (options, kind) => refusalMessage(options?.actions.find((each) => each.kind === kind));

/**
 * Renders an action as a button, or as text with the reason if it is not allowed.
 * @param {Reservation} reservation @param {Choice} choice @param {Options} [options]
 */
function listItem(reservation, choice, options) {
  const refusal = refusalOf(options, choice.kind);
  const lastEnd = choice.question === 'end' && options?.ends[options.ends.length - 1];
  const hint = lastEnd && say('mine.ends', { time: formatEnd(lastEnd, timesOf(reservation).end) });
  return refusal
    ? html`<li><p>${choice.text}<small>${refusal}</small></p></li>`
    : html`<li><button class="entry ${choice.question ?? 'acts'}" ?disabled=${!!mine.cachedAt}
        @click=${() => choose(reservation, choice)}><span class="grow">${choice.text}</span>
        ${hint ? html`<small>${hint}</small>` : nothing}</button></li>`;
}

/** @param {Reservation[]} group @param {Options} options */
function endButtons(group, options) {
  const { end } = timesOf(group[0]);
  const refusal = refusalOf(options, 'EXTEND');
  return refusal || !options.ends.length
    ? html`<p>${refusal ?? say('mine.no-later-end')}</p>
      <button @click=${() => findSeatAfter(group[0], new Date(+end + 3.6e6))}>${say('mine.find')}</button>`
    : html`<div class="ends">${options.ends.map(
        (each) => html`
      <button value=${+each} @click=${() => changeEnd(group, each)}>${formatEnd(each, end)}</button>`,
      )}</div>`;
}

/** @param {Reservation} reservation */
function defectForm(reservation) {
  const send = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    reportProblem(reservation, 'BROKEN', /** @type {HTMLFormElement} */ (event.target).description.value);
  };
  return html`
    <form @submit=${send}>
      <label>${say('problem.what')}
        <input class="question-start" name="description" maxlength="200" autocomplete="off"></label>
      <button class="main">${say('problem.send')}</button></form>`;
}
