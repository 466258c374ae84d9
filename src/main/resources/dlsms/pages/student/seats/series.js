/** The sheet that repeats a reservation. It previews each date, and reserves those that work. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { outsideHoursText, refusalText } from '../../shared/api/refusals.js';
import {
  formatClock,
  formatDayAndTime,
  formatEnd,
  formatShortDay,
  formatWeekday,
  parseTime,
  weekdayOf,
  mapWeek,
} from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { isTaken, seatLabel } from '../../shared/domain/availability.js';
import { periodOn, seriesDates, toggleWeekday } from '../../shared/domain/series.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { failureView } from '../../shared/ui/view-state.js';
import { reserveAll } from '../actions/actions.js';
import * as feedback from '../state/feedback.js';
import * as mine from '../state/mine.js';
import { createReader } from '../state/reads.js';
import { show } from '../state/render.js';
import { openingDay, rulesOn } from '../state/requested-period.js';
import { datesText } from './date-texts.js';
import { statusText } from './day-notes.js';
import { seatTitle } from './rooms.js';
import { selectValue } from './select-value.js';

/** @typedef {import('../state/selection.js').Series} Series */
/** @typedef {import('../state/types.js').Schemas['DatePreview']} DatePreview */

/** The API's limit on the reservations of one request, and on their invitations. */
const reservationsMax = 100;

const defaultDays = 28;

/** @type {import('../../shared/domain/series.js').Pattern & {series?: Series, last: string}} */
let draft = { weekdays: [], intervalWeeks: 1, last: '' };

const readPreview = createReader(
  /** @returns {Promise<DatePreview[]>} */
  async (body) => (await ask('/v1/reservations:preview', { verb: 'POST', body: JSON.parse(body) })).dates,
);

/** @param {Partial<typeof draft>} changes */
function change(changes) {
  draft = { ...draft, ...changes };
  feedback.clearNotice();
  feedback.suggest(undefined);
  show();
}

/** @param {Series} series @param {() => void} close */
export function seriesSheet(series, close) {
  const { seats, from, until, people } = series;
  const first = openingDay(from);
  if (draft.series !== series) {
    draft = { series, weekdays: [weekdayOf(first)], intervalWeeks: 1, last: daysAfter(first, defaultDays) };
    queueMicrotask(() => /** @type {HTMLElement | null} */ (document.querySelector('.series'))?.focus());
  }
  const possibleDates = seriesDates(
    first,
    draft,
    Math.floor(reservationsMax / seats.length / (people?.guests.length || 1)),
  );
  const dates = possibleDates.filter((date, at) => !at || date <= draft.last);
  const requestsOn = (/** @type {string} */ date) =>
    seats.map(({ id }) => ({ seat_id: id, ...periodOn(series, first, date) }));
  // A start after midnight is on the next day, and a clock change can move it.
  const startText = (/** @type {string} */ date) => {
    const start = periodOn(series, first, date).start_time;
    return formatClock(start) === formatClock(from) ? formatShortDay(start) : formatDayAndTime(start);
  };
  const read = readPreview({
    subject: JSON.stringify({ reservations: dates.flatMap(requestsOn), ...people }),
    version: [mine.refreshes, mine.reservations.length, feedback.notice].join(),
  });
  const allowedDates = dates.filter((_, at) => read.value?.[at]?.allowed ?? true);
  const title =
    seats.length > 1 ? say('several.title', { seat: seats.map(seatLabel).join(', ') }) : seatTitle(seats[0]);
  return html`
    <section class="series" role="dialog" aria-labelledby="series-title" tabindex="-1">
      <div class="row">
        <div class="grow"><h2 id="series-title">${say('several.repeat')}</h2>
          <small>${title} · ${formatClock(from)} – ${formatEnd(until, from)}</small></div>
        <button class="quiet close" aria-label=${say('seats.close')} @click=${close}>✕</button>
      </div>
      ${patternControls(possibleDates, dates[dates.length - 1], startText)}
      ${
        !read.problem
          ? html`<ul class="series-dates" tabindex="0" aria-label=${datesText('dates')}>
        ${dates.map((date, at) => dateRow(date, startText(date), read.value?.[at]))}</ul>`
          : read.problem === feedback.notice
            ? nothing // the refusal is shown below the sheet
            : failureView(read)
      }
      ${
        read.problem
          ? html`<button class="wide" @click=${close}>${say(people ? 'party.change' : 'seats.close')}</button>`
          : html`
      <button class="main wide" aria-live="polite" ?disabled=${!read.isLoaded || !allowedDates.length}
        @click=${() => reserveAll(allowedDates.flatMap(requestsOn), people)}>${
          read.isLoaded ? buttonText(allowedDates.length, dates.length) : say('loading')
        }</button>`
      }
    </section>`;
}

/** @param {number} allowed @param {number} count */
const buttonText = (allowed, count) =>
  datesText(!allowed ? 'reserve-none' : allowed < count ? 'reserve-some' : 'reserve-all', { allowed, count });

/** @param {string[]} possibleDates @param {string} lastDate @param {(date: string) => string} startText */
const patternControls = (possibleDates, lastDate, startText) => html`
  <div class="weekdays" role="group" aria-label=${datesText('weekdays')}>${mapWeek(
    (weekday, at) => html`
    <button class="chip" value=${weekday} aria-pressed=${draft.weekdays.includes(weekday)}
      @click=${() => change({ weekdays: toggleWeekday(draft.weekdays, weekday) })}
      >${formatWeekday(at + 1, 'short')}</button>`,
  )}</div>
  <div class="lists">
    <select name="interval" aria-label=${say('several.repeat')}
        @change=${(/** @type {Event} */ event) => change({ intervalWeeks: Number(selectValue(event)) })}>
      <option value="1" .selected=${draft.intervalWeeks === 1}>${datesText('every-week')}</option>
      <option value="2" .selected=${draft.intervalWeeks === 2}>${datesText('every-two-weeks')}</option>
    </select>
    <select name="last" aria-label=${datesText('last-date')}
        @change=${(/** @type {Event} */ event) => change({ last: selectValue(event) })}>
      ${possibleDates.map(
        (date) => html`
      <option value=${date} .selected=${date === lastDate}>
        ${datesText('until', { day: startText(date) })}</option>`,
      )}
    </select>
  </div>`;

/** @param {string} date the opening day @param {string} startText @param {DatePreview} [preview] */
const dateRow = (date, startText, preview) => html`
  <li class=${preview ? (preview.allowed ? 'allowed' : 'refused') : ''}>
    <b aria-hidden="true">${preview ? (preview.allowed ? '✓' : '–') : ''}</b>
    <span>${startText}</span>
    ${preview && !preview.allowed ? html`<small>${refusalSummary(date, preview)}</small>` : nothing}
    ${preview?.allowed && rulesOn(date).approval_hours ? html`<small>${datesText('needs-approval')}</small>` : nothing}
  </li>`;

/** @param {string} date @param {DatePreview} preview */
function refusalSummary(date, { reason, text, details, closure_reason: closureReason, open_times: openTimes }) {
  if (reason === 'CLOSED') {
    return openTimes ? outsideHoursText(openTimes) : statusText({ kind: 'CLOSED' }, closureReason);
  }
  if (reason === 'DAY_NOT_OPEN_YET' && rulesOn(date).daily_draw) {
    return datesText('drawn');
  }
  if (/NOT_OPEN_YET|TOO_FAR_AHEAD/.test(reason)) {
    return datesText('from', { time: formatDayAndTime(parseTime(details.possible_from_time)) });
  }
  const quota = /** @type {'DAY' | undefined} */ (reason.match(/^(DAY|WEEK|MONTH|TERM)_(TOO_LONG|HAS_ENOUGH)$/)?.[1]);
  if (quota) {
    return datesText(`over-${quota}`);
  }
  if (['TOO_MANY_OPEN', 'OPEN_TOO_LONG'].includes(reason)) {
    return datesText('over-OPEN');
  }
  return isTaken({ reason }) ? datesText('taken') : refusalText({ reason, detail: text, details });
}
