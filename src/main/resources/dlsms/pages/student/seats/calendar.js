/** The time picker's calendar. Every day can be selected, and one that can't be reserved says why. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatDay, formatShortDay, formatWeekday, isoDate, mapWeek, daysIntoWeek } from '../../shared/base/times.js';
import { locale } from '../../shared/base/words.js';
import { isRoom, textContext } from '../../shared/domain/availability.js';
import { dayOn, dayStatus } from '../../shared/domain/booking-times.js';
import { daysAheadMax } from '../../shared/domain/series.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { failureView, loading } from '../../shared/ui/view-state.js';
import { loadDaysThrough } from '../state/days.js';
import * as place from '../state/place.js';
import { createReader } from '../state/reads.js';
import { show } from '../state/render.js';
import { currentSchedule } from '../state/requested-period.js';
import { datesText, noonOf } from './date-texts.js';
import { statusText } from './day-notes.js';
import { fullDates } from './full-days.js';

/**
 * A day of the month. `kind` is empty if it can't be selected. `isRegular` marks a closure without a reason.
 * @typedef {{date: string, kind: string, text: string, isRegular: boolean}} Day
 */

/** The month that the user has turned to, such as `2027-03`, and the date that was selected then. */
let turned = { month: '', date: '' };

/** A day that was tapped before it was loaded. */
let tappedDate = '';

const readDays = createReader((subject) => loadDaysThrough(subject.slice(0, 10)));

/** @param {string} month @param {number} count */
function monthsAfter(month, count) {
  const date = new Date(month);
  date.setUTCMonth(date.getUTCMonth() + count);
  return date.toJSON().slice(0, 7);
}

/**
 * @param {{date: string, choose: (date: string) => void, close: () => void}} picker `date` is the selected one
 * @param {unknown} timeSelects
 */
export function calendar({ date, choose, close }, timeSelects) {
  const month = turned.date === date ? turned.month : date.slice(0, 7);
  const lastDate = daysAfter(`${monthsAfter(month, 1)}-01`, -1);
  const select = (/** @type {string} */ selected) => {
    tappedDate = selected < place.lastDate() ? '' : selected;
    return tappedDate ? show() : choose(selected);
  };
  if (tappedDate && tappedDate < place.lastDate()) {
    const selected = tappedDate;
    queueMicrotask(() => select(selected));
  }
  const read =
    place.lastDate() <= lastDate && (tappedDate || needsLaterDays(month))
      ? readDays({ subject: [lastDate, place.branch, place.area].join(), version: place.rules })
      : undefined;
  const seats = [...(place.live?.seats.values() ?? [])].filter((seat) => seat.area === place.area);
  const full = fullDates(lastDate);
  const days = daysOf(month, Number(lastDate.slice(8)), !read).map((day) =>
    day.kind === 'RESERVABLE' && full.includes(day.date) ? { ...day, kind: 'FULL', text: datesText('full-day') } : day,
  );
  const isReservable = days.every((day) => day.date !== date || day.kind === 'RESERVABLE');
  const values = { day: formatShortDay(noonOf(date)), context: textContext(seats.every(isRoom)) };
  requestAnimationFrame(observePanel);
  return html`
    ${monthHeader(month, date)}
    ${monthGrid(days, date, select)}
    ${read ? nothing : otherDaysNotes(days, date)}
    <div class="chosen-day">
      <div role="status">${
        !read
          ? notes(days.filter((day) => day.date === date && day.text))
          : read.problem
            ? failureView(read)
            : loading()
      }</div>
      ${timeSelects}
      <button class="main wide finish" @click=${close}>
        ${datesText(isReservable ? 'show-free' : 'show-day', values)}</button>
    </div>`;
}

/** @type {Element | null} */
let observedPanel = null;

/** The panel below the month covers its last rows in a low window, and its height depends on the chosen day. */
function observePanel() {
  const panel = document.querySelector('.chosen-day');
  if (panel && panel !== observedPanel) {
    observedPanel = panel;
    new ResizeObserver(() => revealChosenDay(panel)).observe(panel);
  }
}

/** @param {Element} panel */
function revealChosenDay(panel) {
  const day = document.querySelector('.month [aria-pressed=true]');
  if (day && panel.isConnected && day.getBoundingClientRect().bottom > panel.getBoundingClientRect().top) {
    day.scrollIntoView({ block: 'nearest' });
  }
}

/**
 * If the last open day that is loaded has not been released, the rest of its month is shown like it until the user taps
 * one of those days. That saves a request from everybody in the rush.
 * @param {string} month
 */
function needsLaterDays(month) {
  const schedule = currentSchedule();
  const lastOpenDay = schedule.days.filter((day) => day.state === 'RESERVABLE').pop();
  return `${month}-01` >= place.lastDate() || !lastOpenDay || dayStatus(schedule, lastOpenDay).kind !== 'UNRELEASED';
}

/** @param {string} month @param {number} count @param {boolean} isRestUnreleased @returns {Day[]} */
function daysOf(month, count, isRestUnreleased) {
  const schedule = currentSchedule();
  const today = isoDate(schedule.now);
  return Array.from({ length: count }, (_, at) => {
    const date = daysAfter(`${month}-01`, at);
    const isInRange = date >= today && date <= daysAfter(today, daysAheadMax);
    const day = isInRange && (date < place.lastDate() || isRestUnreleased) && dayOn(schedule, date);
    if (!day) {
      return { date, kind: isInRange && isRestUnreleased ? 'UNRELEASED' : '', text: '', isRegular: true };
    }
    const status = dayStatus(schedule, day);
    const isRegular = status.kind === 'CLOSED' && !day.reason;
    return { date, kind: status.kind, text: statusText(status, day.reason), isRegular };
  });
}

/** @param {string} month @param {string} date */
function monthHeader(month, date) {
  const today = isoDate(currentSchedule().now);
  const turnButton = (
    /** @type {'previous' | 'next'} */ name,
    /** @type {number} */ step,
    /** @type {string} */ end,
  ) => {
    const isAtEnd = end.startsWith(month);
    const turn = () => {
      turned = { month: isAtEnd ? month : monthsAfter(month, step), date };
      show();
    };
    // A disabled button would lose the focus.
    return html`<button class="quiet ${name}-month" aria-label=${datesText(`${name}-month`)} aria-disabled=${isAtEnd}
      @click=${turn}>${step < 0 ? '‹' : '›'}</button>`;
  };
  const title = new Date(month).toLocaleDateString(locale, { month: 'long', year: 'numeric', timeZone: 'UTC' });
  return html`
    <div class="row month-title"><h3 class="grow" id="month-title" aria-live="polite">${title}</h3>
      ${turnButton('previous', -1, today)}${turnButton('next', 1, daysAfter(today, daysAheadMax))}</div>`;
}

/** @param {Day[]} days @param {string} chosenDate @param {(date: string) => void} select */
function monthGrid(days, chosenDate, select) {
  const blankCount = daysIntoWeek(days[0].date);
  const selectable = days.filter((day) => day.kind);
  const tabStop = selectable.find((day) => day.date === chosenDate) ?? selectable[0];
  const today = isoDate(currentSchedule().now);
  return html`
    <div class="month" role="group" aria-labelledby="month-title" @keydown=${moveFocus}>
      ${mapWeek((_, at) => html`<small aria-hidden="true">${formatWeekday(at + 1, 'short')}</small>`)}
      ${Array.from({ length: blankCount }, () => html`<span></span>`)}
      ${days.map(
        (day) => html`
      <button value=${day.date} data-kind=${day.kind} ?disabled=${!day.kind} tabindex=${day === tabStop ? 0 : -1}
        aria-pressed=${day.date === chosenDate} aria-current=${day.date === today ? 'date' : nothing}
        data-mark=${day.kind === 'FULL' ? datesText('full') : nothing}
        aria-label=${[formatDay(noonOf(day.date)), day.text].filter(Boolean).join('. ')}
        @click=${() => select(day.date)}>${Number(day.date.slice(8))}</button>`,
      )}
    </div>`;
}

/** @param {KeyboardEvent} event */
function moveFocus(event) {
  const forward = document.documentElement.dir === 'rtl' ? -1 : 1;
  const step = { ArrowLeft: -forward, ArrowRight: forward, ArrowUp: -7, ArrowDown: 7 }[event.key];
  if (step) {
    event.preventDefault();
    const date = daysAfter(/** @type {HTMLButtonElement} */ (event.target).value, step);
    /** @type {HTMLElement | null} */ (document.querySelector(`.month [value="${date}"]`))?.focus();
  }
}

/**
 * Explains the closures that have a reason, and the first day of each other kind. The rest would repeat these.
 * Full days have their own label.
 * @param {Day[]} days @param {string} chosenDate has its own note
 */
const otherDaysNotes = (days, chosenDate) =>
  notes(
    days.filter(
      (day) =>
        day.text
        && day.date !== chosenDate
        && !day.isRegular
        && day.kind !== 'FULL'
        && (day.kind === 'CLOSED' || day === days.find(({ kind }) => kind === day.kind)),
    ),
  );

/** @param {Day[]} explained */
function notes(explained) {
  const line = (/** @type {string} */ text) =>
    html`<p><b>${dateList(explained.filter((day) => day.text === text))}</b> ${text}</p>`;
  return explained.length
    ? html`<div class="day-reasons">${[...new Set(explained.map((day) => day.text))].map(line)}</div>`
    : nothing;
}

/** Names days, and joins consecutive ones to a range. @param {Day[]} days */
function dateList(days) {
  const has = (/** @type {string} */ date) => days.some((day) => day.date === date);
  const firstDays = days.filter(({ date }) => !has(daysAfter(date, -1)));
  const lastDays = days.filter(({ date }) => !has(daysAfter(date, 1)));
  return firstDays
    .map((first, at) => [...new Set([first, lastDays[at]])].map(({ date }) => formatShortDay(noonOf(date))).join(' – '))
    .join(' · ');
}
