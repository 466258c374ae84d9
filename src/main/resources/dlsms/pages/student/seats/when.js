/** The time picker, a sheet with buttons for the day and drop-down lists for the times. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatClock, isoDate, libraryNow, toInstant, formatShortDay, isoTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { show } from '../state/render.js';
import {
  canReserve,
  canStartNow,
  endForSeat,
  endChoices,
  durationLabel,
  possibleDurations,
  possibleStarts,
  setStart,
} from '../state/requested-period.js';
import * as selection from '../state/selection.js';
import { selectValue } from './select-value.js';
import { weeksPicker } from './series-controls.js';

/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */
/** @typedef {Map<string, Date[]>} Days the allowed start times by date */

/** The default start time when the user switches to another day. */
const defaultStartTime = '08:00';

/** @param {string} day @param {Days} days */
function startOn(day, days) {
  const isToday = day === isoDate(libraryNow());
  const preferredStart = toInstant(
    day,
    selection.start && isoDate(selection.start) !== isoDate(libraryNow()) ? isoTime(selection.start) : defaultStartTime,
  );
  const dayStarts = days.get(day) ?? [];
  setStart((isToday ? undefined : dayStarts.find((each) => each >= preferredStart)) ?? dayStarts[0]);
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
  const days = possibleStarts();
  const today = isoDate(libraryNow());
  const dayButton = (/** @type {'today' | 'tomorrow'} */ name, /** @type {string} */ day) => html`
    <button class=${`chip ${name}`} aria-pressed=${
      !!selection.start && isoDate(selection.start) === day
    } ?disabled=${!days.has(day)}
      @click=${() => startOn(day, days)}>${say(`when.${name}`)}</button>`;
  return html`
    <div class="asks" role="dialog" aria-labelledby="when-title" tabindex="-1">
      <div class="row"><h2 class="grow" id="when-title">${say('when.title')}</h2>
        <button class="quiet finish" @click=${close}>${say('when.done')}</button></div>
      <div class="days-near">
        <button class="chip" aria-pressed=${!selection.start} ?disabled=${!canStartNow()}
          @click=${() => setStart(undefined)}>${say('when.now')}</button>
        ${dayButton('today', today)}${dayButton('tomorrow', daysAfter(today, 1))}${laterDays(isoDate(wish.from), days)}
      </div>
      ${timeSelects({ ...wish, until }, days)}
    </div>`;
}

/** Renders the list of the days after tomorrow. @param {string} chosenDay @param {Days} days */
function laterDays(chosenDay, days) {
  const laterDates = [...days.keys()].filter((day) => day > daysAfter(isoDate(libraryNow()), 1));
  const isChosen = laterDates.includes(chosenDay);
  return laterDates.length
    ? html`
    <select name="day" class="chip ${isChosen ? 'chosen' : ''}" aria-label=${say('when.day')}
        @change=${(/** @type {Event} */ e) => startOn(selectValue(e), days)}>
      <option value="" disabled .selected=${!isChosen}>${say('when.later')}</option>
      ${laterDates.map(
        (day) => html`
        <option value=${day} .selected=${day === chosenDay}>${formatShortDay(toInstant(day, '12:00'))}</option>`,
      )}
    </select>`
    : nothing;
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
const option = (at, chosenTime) =>
  html`<option value=${at.getTime()} .selected=${at.getTime() === chosenTime?.getTime()}>${formatClock(at)}</option>`;

/**
 * Renders drop-down lists for the start and end.
 * @param {Wish} wish
 * @param {Days} days
 */
function timeSelects(wish, days) {
  const [today, chosenDay] = [isoDate(libraryNow()), isoDate(wish.from)];
  const starts = new Set([...(days.get(chosenDay) ?? []), selection.start ?? []].flat().map(Number)); // may be off-step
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
            chosenDay === today && canStartNow()
              ? html`
            <option value="" .selected=${!selection.start}>${say('when.now')}</option>`
              : nothing
          }
          ${[...starts].sort((one, other) => one - other).map((each) => option(new Date(each), selection.start))}
        </select></label>
      <label>${say('when.end')}
        <select name="end" @change=${chooseEnd}>
          ${endChoices(wish).map((each) => option(each, wish.until))}
        </select></label>
      ${weeksPicker()}
    </div>`;
}
