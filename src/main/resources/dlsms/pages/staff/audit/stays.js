/** Shows who sat at a seat at a given time, and who sat there before and after. Staff use it for lost property. */

import { html, nothing, svg } from '../../lib/lit-html.js';
import { askLong } from '../../shared/api/long-read.js';
import {
  formatClock,
  formatDayAndTime,
  isoDate,
  formatDay,
  formatEnd,
  libraryNow,
  toInstant,
  parseTime,
  isoTime,
} from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { loanPeriodAt } from '../../shared/domain/availability.js';
import { form, inputValue } from '../common/components.js';
import { areaName, refreshInBackground, showDialog, seatName, show } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { personName } from './entry-texts.js';

/** @typedef {import('../common/desk.js').Schemas['SeatStay']} Stay */
/** @typedef {{start_time: string, end_time: string}} Period */

const minuteMillis = 60_000;

/** @param {string} from such as `2026-12-24` @param {number} days */
const daysAfter = (from, days) => new Date(Date.parse(from) + days * 86_400_000).toISOString().slice(0, 10);

/**
 * Whether a period overlaps the minute that starts at `at`.
 * @param {Period} period
 * @param {Date} at
 */
const overlapsMinute = (period, at) =>
  parseTime(period.start_time).getTime() < at.getTime() + minuteMillis && parseTime(period.end_time) > at;

/**
 * Returns the period of a stay. An ongoing stay is cut off at the current time.
 * @param {Stay} stay
 * @returns {Period}
 */
const stayPeriod = (stay) =>
  stay.ending === 'STILL_THERE' && parseTime(stay.end_time) > libraryNow()
    ? { start_time: stay.start_time, end_time: new Date(libraryNow().getTime() + minuteMillis).toISOString() }
    : stay;

/** @param {import('../common/desk.js').Seat} seat */
export function openSeatHistory(seat) {
  const selection = { day: isoDate(libraryNow()), time: isoTime(libraryNow()) };
  // Render the fields from this unchanging copy, because setting a date field from a script would discard a half-typed
  // date.
  const initialSelection = { ...selection };
  /** @type {{day: string, stays: Stay[], incomplete: boolean} | undefined} */
  let loadedDay;
  const chooseDay = (/** @type {string} */ requestedDay) => {
    selection.day = requestedDay;
    show();
    // Ignore intermediate values such as 0002 and 0020 while the year is being typed.
    return (
      /^2\d{3}-/.test(requestedDay)
      && refreshInBackground(async () => {
        // Load the adjacent days too, because the previous or next stay may fall on one of them.
        const period = new URLSearchParams({
          start_time: toInstant(daysAfter(requestedDay, -1), '00:00').toISOString(),
          end_time: toInstant(daysAfter(requestedDay, 2), '00:00').toISOString(),
        });
        const answer = await askLong(`/v1/seats/${seat.id}/stays?${period}`);
        loadedDay = selection.day === requestedDay ? { day: requestedDay, ...answer } : loadedDay;
      })
    );
  };
  showDialog(() =>
    form(
      say('sat.title', { seat: seatName(seat) }),
      html`
    <p class="small">${areaName(seat.area)}</p>
    <div class="sat-when">
      <label class="field">${say('staff.day')}
        <input type="date" name="day" required max=${isoDate(libraryNow())} .value=${initialSelection.day}
          @change=${(/** @type {Event} */ event) => chooseDay(inputValue(event))}></label>
      <label class="field">${say('staff.time')}
        <input type="time" name="time" required .value=${initialSelection.time}
          @change=${(/** @type {Event} */ event) => {
            selection.time = inputValue(event);
            show();
          }}></label>
      <button type="button" @click=${() => {
        const input = /** @type {HTMLInputElement} */ (document.querySelector('.sat-when [name=day]'));
        input.value = daysAfter(isoDate(libraryNow()), -1);
        return chooseDay(input.value);
      }}>${say('sat.yesterday')}</button>
    </div>
    <div class="sat" role="status">${
      loadedDay?.day === selection.day && selection.time
        ? staysAroundTime(seat, loadedDay, toInstant(selection.day, selection.time))
        : html`<p class="small">${
            feedback.problem
              ? nothing
              : say(/^2\d{3}-/.test(selection.day) && selection.time ? 'sat.looking' : 'sat.choose')
          }</p>`
    }</div>
    ${
      loadedDay?.day === selection.day && selection.time
        ? dayTimeline(loadedDay.stays, toInstant(selection.day, selection.time))
        : nothing
    }`,
    ),
  );
  chooseDay(selection.day);
}

/**
 * @param {import('../common/desk.js').Seat} seat
 * @param {{stays: Stay[], incomplete: boolean}} found
 * @param {Date} at
 */
function staysAroundTime(seat, { stays, incomplete: isIncomplete }, at) {
  const staysAtTime = stays.filter((stay) => overlapsMinute(stayPeriod(stay), at));
  const others = stays.filter((stay) => !staysAtTime.includes(stay));
  const previousStay = others.filter((stay) => parseTime(stay.start_time) < at).pop();
  const nextStay = others.find((stay) => parseTime(stay.start_time) >= at);
  const adjacentStay = (/** @type {string} */ title, /** @type {Stay | undefined} */ stay) => html`
    <section><h3>${title}</h3>
      ${stay ? stayDescription(stay, at) : html`<p class="small">${say('sat.nobody')}</p>`}</section>`;
  return html`
    ${isIncomplete ? html`<p class="alert">${say('sat.incomplete')}</p>` : nothing}
    <section class="then ${staysAtTime.length ? '' : 'nobody'}"><h3>${formatDay(at)}, ${formatClock(at)}</h3>
      ${
        staysAtTime.length
          ? staysAtTime.map((stay) => stayDescription(stay, at))
          : html`<p>${say(loanPeriodAt(seat, at) ? 'sat.lent' : 'sat.nobody-then')}</p>`
      }</section>
    <div class="pair">${adjacentStay(
      say('sat.before'),
      previousStay,
    )}${adjacentStay(say('sat.after'), nextStay)}</div>`;
}

/**
 * @param {Stay} stay
 * @param {Date} at times on the same day as this are shown without a date
 */
function stayDescription(stay, at) {
  const formatTime = (/** @type {string} */ text) =>
    isoDate(parseTime(text)) === isoDate(at) ? formatClock(parseTime(text)) : formatDayAndTime(parseTime(text));
  const isOngoing = stay.ending === 'STILL_THERE';
  const times = {
    from: formatTime(stay.start_time),
    until: formatEnd(parseTime(stay.end_time), parseTime(stay.start_time)),
  };
  /** @type {Record<string, string>} */
  const endings = {
    LEFT_EARLY: say('sat.left-early'),
    STAYED_AWAY: say('sat.stayed-away'),
    UNKNOWN: say('sat.end-unknown'),
    MOVED: stay.next_seat ? say('sat.moved-to', { seat: seatName(stay.next_seat) }) : '',
  };
  const facts = [
    stay.previous_seat && say('sat.came-from', { seat: seatName(stay.previous_seat) }),
    ...(stay.breaks ?? []).map((each) =>
      say(isOngoing && each.end_time === stay.end_time ? 'sat.away-since' : 'sat.away', {
        from: formatClock(parseTime(each.start_time)),
        until: formatClock(parseTime(each.end_time)),
      }),
    ),
    endings[stay.ending ?? ''],
    stay.guests?.length && say('sat.with', { guests: stay.guests.map(personName).join(', ') }),
  ].filter(Boolean);
  return html`
    <p class="who"><b>${personName(stay.person)}</b> <small>${stay.person.student_id}</small></p>
    <p>${isOngoing ? say('sat.since', times) : `${times.from} – ${times.until}`}</p>
    ${facts.length ? html`<p class="small">${facts.join(' · ')}</p>` : nothing}`;
}

/**
 * Renders the day as a bar, with a list of all its stays.
 * @param {Stay[]} stays
 * @param {Date} at
 */
function dayTimeline(stays, at) {
  const [start, end] = [toInstant(isoDate(at), '00:00').getTime(), toInstant(isoDate(at), '24:00').getTime()];
  const percentOfDay = (/** @type {Date} */ when) =>
    Math.min(100, Math.max(0, ((when.getTime() - start) / (end - start)) * 100));
  const dayStays = stays.filter(
    (stay) => percentOfDay(parseTime(stay.start_time)) < 100 && percentOfDay(parseTime(stayPeriod(stay).end_time)) > 0,
  );
  return dayStays.length
    ? html`
    <svg class="sat-bar" aria-hidden="true" width="100%" height="44">
      <rect class="ground" width="100%" y="4" height="20" rx="6"></rect>
      ${dayStays.map(stayPeriod).map(
        (each) => svg`<rect class=${overlapsMinute(each, at) ? 'then' : ''} y="4" height="20" rx="4"
        x="${percentOfDay(parseTime(each.start_time))}%"
        width="${Math.max(
          0.5,
          percentOfDay(parseTime(each.end_time)) - percentOfDay(parseTime(each.start_time)),
        )}%"></rect>`,
      )}
      <line x1="${percentOfDay(at)}%" x2="${percentOfDay(at)}%" y2="28"></line>
      ${['06:00', '12:00', '18:00']
        .map((hour) => toInstant(isoDate(at), hour))
        .map(
          (hour) => svg`
        <text x="${percentOfDay(hour)}%" y="41">${formatClock(hour)}</text>`,
        )}</svg>
    <details class="sat-day"><summary>${say('sat.whole-day', { count: dayStays.length })}</summary>
      <ol>${dayStays.map((stay) => html`<li>${stayDescription(stay, at)}</li>`)}</ol></details>`
    : nothing;
}
