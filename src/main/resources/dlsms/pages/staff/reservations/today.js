/** The desk's main page: users who are due, on a break or on the waitlist, and a grid of seats by hour. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../api.js';
import { isClosed, isReported, lentAt } from '../../standing.js';
import { clock, date, deadline, libraryNow, moment, shortDay, time } from '../../times.js';
import { count, say } from '../../words.js';
import { attention, lendingNotices, loadAttention } from '../attention.js';
import { approvals } from './approvals.js';
import { bookFor } from './booking.js';
import { dayGrid, keepNearNow, returnToNow } from './day.js';
import { all, areaName, attempt, desk, look, path, seatKind, seatNameOf, seats, show } from '../desk.js';
import { finder } from './find.js';
import { closedNotice, forgetOpenTimes, loadOpenTimes, useOpenTimes } from './open-times.js';
import { checkIn, dayAndTime, openReservation } from './reservation.js';
import { load, loaded, loading, withSeats } from '../view-state.js';

/** @typedef {import('../desk.js').Reservation} Reservation */
/** @typedef {import('../desk.js').Seat} Seat */
/** @typedef {import('../desk.js').Schemas} Schemas */

const minute = 60_000;
const hour = 60 * minute;

/** How long before its start a reservation is listed as due. */
const soon = 15 * minute;

/** The minimum delay for batching reloads. The actual delay is at least `restTimes` times the last load's duration. */
const restMillis = 250;
const restTimes = 4;
const everyMillis = 10_000;

const state = {
  date: '',
  /** The branch and the date that `day` and `reservations` were loaded for. */
  asked: '',
  /** @type {Schemas['OpenDay'] | undefined} */
  day: undefined,
  /**
   * The displayed day's reservations.
   * @type {Reservation[]}
   */
  reservations: [],
  /**
   * The current reservations, regardless of which day is shown.
   * @type {Reservation[]}
   */
  current: [],
  /**
   * The waitlist entries, including the users' names.
   * @type {any[]}
   */
  waiting: [],
  tookMillis: 0,
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  next: undefined,
};

/**
 * Whether a waitlist entry is still waiting, that is, its user has not been offered a seat yet.
 * @param {any} entry
 */
const isWaiting = (entry) => !entry.notify_time;

async function read() {
  clearTimeout(state.next);
  state.next = undefined;
  const asked = [desk.branch, state.date].join();
  if (!desk.branch) {
    return;
  }
  const began = performance.now();
  const branch = path(desk.branch);
  const now = libraryNow().getTime();
  const soonest = `start_time=${new Date(now).toISOString()}&end_time=${new Date(now + soon).toISOString()}`;
  const from = state.date && `&from_date=${state.date}`;
  const day = (await ask(`${branch}/openDays?day_count=1${from}`)).days[0];
  const isToday = time(day.start_time).getTime() <= now && time(day.end_time).getTime() > now;
  const [reservations, waitlist, current, openTimes] = await Promise.all([
    all(`${branch}/reservations?start_time=${day.start_time}&end_time=${day.end_time}&over=true`, 'reservations'),
    all(`${branch}/waitlist?`, 'entries'),
    isToday ? undefined : all(`${branch}/reservations?${soonest}`, 'reservations'),
    loadOpenTimes(day),
    attention().needsApproval ? loadAttention() : undefined,
  ]);
  if (asked === [desk.branch, state.date].join()) {
    const waiting = waitlist.filter(isWaiting);
    Object.assign(state, { day, asked, reservations, waiting, current: current ?? reservations });
    useOpenTimes(openTimes);
    desk.waiting = waiting.length;
  }
  state.tookMillis = performance.now() - began;
}

const refresh = () => look(read);

function refreshSoon() {
  state.next ??= setTimeout(refresh, Math.max(restMillis, restTimes * state.tookMillis));
}

// Poll as well: the seat stream doesn't report breaks or new waitlist entries, and deadlines pass without an event.
setInterval(() => desk.page === today && !document.hidden && refresh(), everyMillis);

/** @type {import('../desk.js').Page} */
export const today = {
  enter() {
    state.day = undefined;
    forgetOpenTimes();
    load(read);
  },
  drawn() {
    keepNearNow();
    keepFocus();
  },
  seatsChanged: refreshSoon,
  view: () => html`
    <h1 class="unseen">${say('staff.today')}</h1>
    ${attention().screensOff.map((each) => html`<p class="alert screens-off" role="status">
      ${say('staff.screens-off', { area: areaName(each.area), time: dayAndTime(each.suspend_time) })}</p>`)}
    ${lendingNotices()}
    <div class="top">
      ${finder()}
      <p class="small grow">${summary()}</p>
      ${dayChoice()}
      <button class="main" @click=${() => bookFor({ date: state.date })}>${say('staff.book-for')}</button>
    </div>
    ${loaded(() => withSeats(work))}`,
};

function work() {
  const day = state.asked === [desk.branch, state.date].join() ? state.day : undefined;
  return !state.day ? loading() : html`
    <div class="work">
      <div class="todo" @focusin=${keepFocus}>${approvals()}${problems()}${due()}${away()}${waiting()}</div>
      <div class="day-sheet"><div role="status">${day ? closedNotice(day) : nothing}</div>
        ${day ? dayGrid(day, state.reservations) : loading()}</div>
    </div>`;
}

/**
 * The list button that last had the focus.
 * @type {Element | undefined}
 */
let focused;

/** Moves the focus to the search box if the focused row has disappeared, as it does after a check-in. */
function keepFocus() {
  if (focused && !focused.isConnected && document.activeElement === document.body) {
    document.getElementById('find')?.focus({ preventScroll: true });
  }
  focused = document.activeElement?.closest('.todo button') ?? undefined;
}

function summary() {
  const now = libraryNow();
  const usable = seats().filter((seat) => !isClosed(seat) && !lentAt(seat, now)).length;
  const lent = seats().filter((seat) => lentAt(seat, now)).length;
  const used = state.current.filter((each) => each.status === 'CHECKED_IN' && time(each.start_time) <= now).length;
  const next = state.current.filter((each) => each.status === 'CONFIRMED'
    && time(each.start_time).getTime() < now.getTime() + hour).length;
  const missed = state.reservations.filter((each) => each.status === 'NO_SHOW').length;
  return !usable || !state.day || !(used || next || state.day.open_periods?.length) ? '' : [
    say('staff.in-use', { used, all: usable }),
    lent ? say('staff.lent-count', { count: lent }) : '',
    next ? count('staff.due-count', next) : '',
    missed ? count('staff.missed', missed) : '',
  ].filter(Boolean).join(' · ');
}

/** @param {number} days */
function turn(days) {
  const noon = moment(state.date || date(libraryNow()), '12:00').getTime();
  state.date = date(new Date(noon + days * 24 * hour));
  show();
  refresh();
}

function backToNow() {
  state.date = '';
  returnToNow();
  show();
  refresh();
}

function dayChoice() {
  const shown = state.date || date(libraryNow());
  return html`
    <div class="days row" role="group" aria-label=${say('staff.day')}>
      <button class="quiet" aria-label=${say('staff.day-before')} @click=${() => turn(-1)}><span
        class="turns">‹</span></button>
      <span aria-live="polite">${shortDay(moment(shown, '12:00'))}</span>
      <button class="quiet" aria-label=${say('staff.day-after')} @click=${() => turn(1)}><span
        class="turns">›</span></button>
      <button class="quiet to-now" @click=${backToNow}>${say('today.now')}</button>
    </div>`;
}

// Lists --------------------------------------------------------------------------------------------------------------

/**
 * @param {import('../../words.js').Text} title
 * @param {import('../../words.js').Text} when the label of the time column
 * @param {import('../../words.js').Text} none
 * @param {unknown[]} rows
 */
const list = (title, when, none, rows) => html`
  <section class=${rows.length ? 'has-rows' : nothing}><h2>${say(title)}
    ${rows.length ? html`<b>${rows.length}</b> <span aria-hidden="true">${say(when)}</span>` : nothing}</h2>
    ${rows.length ? html`<ul>${rows}</ul>` : html`<p class="small">${say(none)}</p>`}</section>`;

/** @param {Reservation} each @param {import('../../words.js').Text} action */
function person(each, action) {
  const by = time(each.check_in_deadline ?? each.start_time);
  const isLate = by.getTime() < libraryNow().getTime() + 5 * minute;
  return html`<li>
    <button class="name" @click=${() => openReservation(each)}>${each.user_name}</button>
    <small id="row-${each.id}">${seatOf(each.seat_id)}
      <time class=${isLate ? 'late' : ''}><span class="unseen">${say(each.away ? 'staff.back-by' : 'staff.here-by')}
        </span>${clock(deadline(by))}</time></small>
    <button aria-label="${say(action)}: ${each.user_name}" aria-describedby="row-${each.id}"
      @click=${() => checkIn(each)}>${say(action)}</button></li>`;
}

/** @param {number | undefined} id */
const seatOf = (id) => html`
  <b><span class="unseen">${seatKind(id)} </span>${id ? seatNameOf(id) : say('staff.any')}</b>`;

/** @param {Reservation} one @param {Reservation} other */
const byDeadline = (one, other) => time(one.check_in_deadline ?? one.start_time).getTime()
  - time(other.check_in_deadline ?? other.start_time).getTime();

function due() {
  const until = libraryNow().getTime() + soon;
  const those = state.current
    .filter((each) => each.status === 'CONFIRMED' && each.check_in_deadline && time(each.start_time).getTime() <= until)
    .sort(byDeadline);
  return list('staff.due', 'staff.here-by', 'staff.none-due', those.map((each) => person(each, 'staff.check-in')));
}

/** Lists the open reports of occupied and broken seats, newest first. Renders nothing if there are none. */
function problems() {
  const at = (/** @type {Seat} */ seat) => +time(seat.report?.create_time);
  const those = seats().filter((seat) => isReported(seat, libraryNow())).sort((one, other) => at(other) - at(one));
  const rows = [...those.map(report), ...unresolved(those)];
  return rows.length ? list('staff.problems', 'staff.reported-at', 'staff.none-due', rows) : nothing;
}

/**
 * Returns the rows for users who still hold a seat that they reported, although the seat has no open report. Below
 * level 4 no seat has one.
 * @param {Seat[]} reported
 */
const unresolved = (reported) => state.reservations
  .filter((each) => each.seat_problem && each.status === 'CHECKED_IN')
  .filter((each) => !reported.some(({ id }) => id === each.seat_id))
  .map((each) => html`<li>
    <button class="name" @click=${() => openReservation(each)}>${each.user_name}</button>
    <small>${seatOf(each.seat_id)} <time>${clock(time(each.seat_problem?.create_time))}</time></small>
    <span class="problem">${say(`staff.problem-${/** @type {'BROKEN'} */ (each.seat_problem?.kind)}`)},
      ${say('staff.problem-open')}</span></li>`);

/** @param {Seat} seat */
function report({ id, report: open }) {
  const reporter = state.reservations.filter((each) => each.seat_id === id && each.seat_problem).pop();
  const button = (/** @type {import('../../words.js').Text} */ action, /** @type {boolean} */ closes) => html`
    <button aria-label="${say(action)}: ${seatNameOf(id)}" @click=${() => endReport(id, closes)}>
      ${say(action)}</button>`;
  return html`<li class="report">
    <small><span>${seatOf(id)} <span class="problem">${say(`staff.problem-${/** @type {'BROKEN'} */ (open?.kind)}`)}
      </span></span> <time>${clock(time(open?.create_time))}</time></small>
    ${reporter ? html`<button class="name" @click=${() => openReservation(reporter)}>${reporter.user_name}${
      reporter.status === 'CHECKED_IN' ? `, ${say('staff.problem-open')}` : ''}</button>` : nothing}
    <div class="row">${button('staff.end-report', false)}${button('staff.close-today', true)}</div></li>`;
}

/** @param {number} seat @param {boolean} closes whether to close the seat for the rest of the day */
const endReport = (seat, closes) => attempt(async () => {
  await ask(`/v1/seats/${seat}:endReport`, { verb: 'POST', body: { close_for_today: closes } });
}, say(closes ? 'staff.said-closed-today' : 'staff.said-report-ended'));

function away() {
  const those = state.current.filter((each) => each.status === 'CHECKED_IN' && each.away).sort(byDeadline);
  return list('staff.away', 'staff.back-by', 'staff.none-away', those.map((each) => person(each, 'staff.is-back')));
}

function waiting() {
  return list('staff.waiting', 'staff.since', 'staff.none-waiting', state.waiting.map((each) => html`<li>
    <span class="name">${each.user_name}</span>
    <small>${seatOf(each.seat_id)}
      <time><span class="unseen">${say('staff.since')} </span>${clock(time(each.create_time))}</time></small>
    <button aria-label="${say('staff.give-seat')}: ${each.user_name}"
      @click=${() => bookFor({ user: { id: each.user_id, name: each.user_name, student_id: each.student_id },
        seat: each.seat_id, from: each.desired_time, until: each.desired_end_time })}>
      ${say('staff.give-seat')}</button></li>`));
}
