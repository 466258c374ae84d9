/** The time picker: buttons for the nearest days, a calendar for the others, and drop-down lists for the times. */

import { html, nothing } from '../../lib/lit-html.js';
import {
  formatClock,
  formatDayAndTime,
  formatShortDay,
  isoDate,
  libraryNow,
  toInstant,
  isoTime,
  formatEnd,
} from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { onDemand } from '../state/on-demand.js';
import { show } from '../state/render.js';
import {
  canReserve,
  canStartNow,
  endForSeat,
  endChoices,
  durationLabel,
  openingDay,
  possibleDurations,
  setStart,
  startChoices,
} from '../state/requested-period.js';
import * as selection from '../state/selection.js';
import { selectValue } from './select-value.js';

/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */

/** The default start time when the user switches to another day. */
const defaultStartTime = '08:00';

/** The start that the last chosen day got, and the time of day that was wanted. They differ on a closed day. */
let lastChoice = { start: 0, wantedTime: defaultStartTime };

/** Chooses a day, and keeps the time of day if it has that start. @param {string} date */
function startOn(date) {
  const today = isoDate(libraryNow());
  const wantedTime =
    Number(selection.start) === lastChoice.start
      ? lastChoice.wantedTime
      : selection.start && isoDate(selection.start) !== today
        ? isoTime(selection.start)
        : defaultStartTime;
  const preferredStart = toInstant(date, wantedTime);
  const starts = startChoices(date);
  // A day without starts gets a time that can't belong to the night before.
  const start =
    (date === today ? undefined : starts.find((each) => each >= preferredStart))
    ?? starts[0]
    ?? toInstant(date, date === today ? '23:59' : '12:00');
  lastChoice = { start: +start, wantedTime };
  setStart(start);
}

/**
 * @param {Wish} wish
 * @param {() => void} close
 * @param {import('../../shared/ui/seat-plan.js').Shown} [chosenSeat] the selected seat
 */
export function timeSheet(wish, close, chosenSeat) {
  if (!document.querySelector('.asks')) {
    // focus the sheet after this render has created it
    queueMicrotask(() => /** @type {HTMLElement | null} */ (document.querySelector('.asks'))?.focus());
  }
  const seatState = chosenSeat && canReserve(chosenSeat, wish) ? chosenSeat.now : undefined;
  const until = seatState ? endForSeat(wish, seatState) : wish.until;
  const today = isoDate(libraryNow());
  const tomorrow = daysAfter(today, 1);
  const date = [today, openingDay(wish.from)].sort()[1];
  const hasCalendar = selection.isPickingDay;
  const chip = (/** @type {'now' | 'today' | 'tomorrow' | 'later'} */ name, isOn = false, choose = show) => html`
    <button class=${`chip ${name}`} aria-pressed=${hasCalendar ? name === 'later' : isOn}
      ?disabled=${name === 'now' && !canStartNow()} @click=${() => {
        selection.showCalendar(name === 'later');
        choose();
      }}>${name === 'later' && isOn ? formatShortDay(toInstant(date, '12:00')) : say(`when.${name}`)}</button>`;
  const times = timeSelects({ ...wish, until }, date);
  return html`
    <div class="asks ${hasCalendar ? 'alone' : ''}" role="dialog" aria-labelledby="when-title" tabindex="-1">
      <div class=${hasCalendar ? 'unseen' : 'row'}><h2 class="grow" id="when-title">${say('when.title')}</h2>
        ${hasCalendar ? nothing : html`<button class="quiet finish" @click=${close}>${say('when.done')}</button>`}
      </div>
      <div class="days-near">
        ${chip('now', !selection.start, () => setStart(undefined))}
        ${chip('today', Boolean(selection.start) && date === today, () => startOn(today))}
        ${chip('tomorrow', date === tomorrow, () => startOn(tomorrow))}${chip('later', date > tomorrow)}
      </div>
      ${hasCalendar ? onDemand(({ calendar }) => calendar({ date, choose: startOn, close }, times)) : times}
    </div>`;
}

/**
 * @param {Wish} wish
 * @param {import('../../shared/domain/availability.js').Standing} seatState the state of the selected seat
 */
export function durationChips(wish, seatState) {
  const end = endForSeat(wish, seatState);
  return html`
    <div class="lengths" role="group" aria-label=${say('when.length')}>
      ${possibleDurations(wish, seatState).map(
        (each) => html`
        <button class="chip" aria-pressed=${each.end.getTime() === end.getTime()}
          @click=${() => {
            selection.chooseMinutes(each.minutes);
            show();
          }}>${durationLabel(each)}</button>`,
      )}
    </div>`;
}

/** @param {Date} at @param {Date | undefined} chosenTime */
const option = (at, chosenTime, text = formatClock(at)) =>
  html`<option value=${at.getTime()} .selected=${at.getTime() === chosenTime?.getTime()}>${text}</option>`;

/**
 * Renders drop-down lists for the start and end.
 * @param {Wish} wish
 * @param {string} date
 */
function timeSelects(wish, date) {
  const dayStarts = startChoices(date);
  if (selection.start && !dayStarts.length && !selection.changing) {
    return nothing;
  }
  const starts = new Set([...dayStarts, selection.start ?? []].flat().map(Number)); // may be off-step
  const midnight = toInstant(daysAfter(date, 1), '00:00');
  const startOption = (/** @type {Date} */ at) =>
    option(at, selection.start, at < midnight ? undefined : formatDayAndTime(at));
  const chooseStart = (/** @type {Event} */ e) =>
    setStart(selectValue(e) ? new Date(Number(selectValue(e))) : undefined);
  const chooseEnd = (/** @type {Event} */ e) => {
    selection.chooseMinutes((Number(selectValue(e)) - wish.from.getTime()) / 60_000);
    show();
  };
  return html`
    <div class="lists">
      <label>${say('when.start')}
        <select name="start" @change=${chooseStart}>
          ${
            date === isoDate(libraryNow()) && canStartNow()
              ? html`
            <option value="" .selected=${!selection.start}>${say('when.now')}</option>`
              : nothing
          }
          ${[...starts].sort((one, other) => one - other).map((each) => startOption(new Date(each)))}
        </select></label>
      <label>${say('when.end')}
        <select name="end" @change=${chooseEnd}>
          ${endChoices(wish).map((each) => option(each, wish.until, formatEnd(each, wish.from)))}
        </select></label>
    </div>`;
}
