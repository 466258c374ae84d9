/**
 * The desk's main page: items that need attention, expected and waiting users, and the seats as a plan, a timeline, a
 * room's week or a list.
 */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import {
  formatClock,
  isoDate,
  shownDeadline,
  libraryNow,
  toInstant,
  formatShortDay,
  parseTime,
  formatTimeOrDate,
  formatDatePart,
} from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { keepsPosition, loanPeriodAt } from '../../shared/domain/availability.js';
import { daysAfter, startOfWeek } from '../../shared/domain/slots.js';
import { currentAttention, loadAttention, loadLoanAttention } from '../common/attention.js';
import { dateJump } from '../common/date-jump.js';
import {
  loadAllPages,
  desk,
  refreshInBackground,
  branchPath,
  seatKind,
  seatNameOf,
  branchSeats,
  show,
  setWaitingCount,
} from '../common/desk.js';
import { setInStoredList, storedList } from '../common/stored-lists.js';
import { loadPageData, withPageData, loading, withSeats } from '../common/view-state.js';
import { openBookingForm } from './booking.js';
import { dayGrid, autoScrollToNow, resetAutoScroll } from './day.js';
import { searchBox, searchAgain } from './find.js';
import { listView } from './list.js';
import { forgetList, reloadList } from './list-data.js';
import { chooseList, filter as listFilter, leaveList } from './list-filter.js';
import { areaPicker, fitPlan, livePlan, usableSeatCount } from './live-plan.js';
import { attentionCard } from './needs.js';
import { closedNotice, invalidateOpenTimes, loadOpenTimes, useOpenTimes } from './open-times.js';
import { loadPublicNotices, publicNoticesCard } from './public-notices.js';
import { checkIn, openReservation } from './reservation.js';
import { branchRooms, loadWeek, roomPicker, weekGrid } from './room-week.js';
import { storedRound } from './round-draft.js';

/** @typedef {import('../common/desk.js').Reservation} Reservation */
/** @typedef {import('../common/desk.js').Schemas} Schemas */

const minute = 60_000;
const hour = 60 * minute;

/** How long before its start a reservation is listed as due. */
const dueAheadMillis = 15 * minute;

/**
 * The minimum delay before a reload, so that several changes cause only one reload. The actual delay is this value or
 * `reloadDelayFactor` times the duration of the last load, whichever is longer.
 */
const reloadDelayMillisMin = 250;
const reloadDelayFactor = 4;
const pollMillis = 10_000;

const state = {
  date: '',
  /** Whether a room's week is chosen. This is not stored, because the week hides what needs attention. */
  isWeekChosen: false,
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

async function read() {
  clearTimeout(state.next);
  state.next = undefined;
  const requestKey = [desk.branch, state.date].join();
  if (!desk.branch) {
    return;
  }
  const startMillis = performance.now();
  const branch = branchPath(desk.branch);
  const now = libraryNow().getTime();
  const dueQuery = `start_time=${new Date(now).toISOString()}&end_time=${new Date(now + dueAheadMillis).toISOString()}`;
  const from = state.date && `&from_date=${state.date}`;
  const day = (await ask(`${branch}/openDays?day_count=1${from}`)).days[0];
  const isToday = parseTime(day.start_time).getTime() <= now && parseTime(day.end_time).getTime() > now;
  const [reservations, waitlist, currentReservations, openTimes] = await Promise.all([
    loadAllPages(
      `${branch}/reservations?start_time=${day.start_time}&end_time=${day.end_time}&over=true`,
      'reservations',
    ),
    loadAllPages(`${branch}/waitlist?`, 'entries'),
    isToday ? undefined : loadAllPages(`${branch}/reservations?${dueQuery}`, 'reservations'),
    loadOpenTimes(day),
    currentAttention().needsApproval ? loadAttention() : undefined,
    isWeekShown() ? loadWeek(shownDate()) : undefined,
    loadPublicNotices(),
  ]);
  if (requestKey === [desk.branch, state.date].join()) {
    const waitingEntries = waitlist.filter(keepsPosition);
    Object.assign(state, {
      day,
      asked: requestKey,
      reservations,
      waiting: waitingEntries,
      current: currentReservations ?? reservations,
    });
    useOpenTimes(openTimes);
    setWaitingCount(waitingEntries.length);
  }
  state.tookMillis = performance.now() - startMillis;
}

// Also retry a failed search. A successful refresh clears the page's error message, which would otherwise leave the
// search with neither results nor an error.
const refresh = () =>
  refreshInBackground(async () => {
    await Promise.all([read(), searchAgain(), reloadList()]);
  });

function refreshSoon() {
  state.next ??= setTimeout(refresh, Math.max(reloadDelayMillisMin, reloadDelayFactor * state.tookMillis));
}

// Poll as well: the seat stream doesn't report breaks or new waitlist entries, and deadlines pass without an event.
setInterval(() => desk.page === todayPage && !document.hidden && refresh(), pollMillis);

// The list hides what needs attention, so it is not kept for the next visit.
addEventListener('hashchange', () => location.hash !== '#today' && leaveList());

/** @type {import('../common/desk.js').Page} */
export const todayPage = {
  enter() {
    state.day = undefined;
    state.isWeekChosen = false;
    forgetList();
    invalidateOpenTimes();
    loadPageData(async () => {
      await Promise.all([read(), loadAttention(), loadLoanAttention()]);
    });
  },
  drawn() {
    autoScrollToNow();
    fitPlan();
    keepFocus();
  },
  seatsChanged: refreshSoon,
  view: () => html`
    <h1 class="unseen">${say('staff.today')}</h1>
    <div class="top ${listFilter ? 'no-print' : ''}">
      ${searchBox(state.current)}
      <p class="small grow">${summary()}</p>
      ${listFilter ? nothing : dayChoice()}
      <button class="main" @click=${() => openBookingForm({ date: state.date })}>${say('staff.book-for')}</button>
    </div>
    ${withPageData(chosenView)}`,
};

const chosenView = () => (listFilter ? listView(listFilter, viewButtons()) : isWeekShown() ? weekView() : dayView());

function dayView() {
  const day = state.asked === [desk.branch, state.date].join() ? state.day : undefined;
  return !state.day
    ? loading()
    : html`
    <div class="work">
      <div class="todo" @focusin=${keepFocus}>${attentionCard(state.current)}
        <section class="card right-now">
          <div class="row"><h2 class="grow">${say('today.right-now')}</h2>
            <a class="button to-round" href="#round">${say(storedRound() ? 'round.continue' : 'round.start')}</a></div>
          ${dueList()}${breakList()}${waitlistSection()}</section>
        ${publicNoticesCard()}</div>
      <section class="day-sheet" aria-label=${say('today.seats')}>
        <div class="row views">${isPlanShown() ? areaPicker(state.current) : nothing}<span class="grow"></span>
          ${viewButtons()}</div>
        <div role="status">${day ? closedNotice(day) : nothing}</div>
        ${
          !day
            ? loading()
            : withSeats(() => (isPlanShown() ? livePlan(day, state.current) : dayGrid(day, state.reservations)))
        }</section>
    </div>`;
}

const weekView = () => html`
  <section class="day-sheet week-sheet" aria-label=${say('today.seats')}>
    <div class="row views">${roomPicker(showAndRefresh)}<span class="grow"></span>${viewButtons()}</div>
    ${weekGrid(shownDate())}</section>`;

const shownDate = () => state.date || isoDate(libraryNow());

const isWeekShown = () => !listFilter && state.isWeekChosen && branchRooms().length > 0;

/** The storage key for the view and the expanded lists that staff have chosen. */
const viewStorageKey = 'today';

/** Whether the plan is shown instead of the timeline. The plan is available only for today. */
const isPlanShown = () =>
  !storedList(viewStorageKey).includes('timeline')
  && desk.areas.length > 0
  && (!state.date || state.date === isoDate(libraryNow()));

/** @typedef {'plan' | 'timeline' | 'week' | 'list'} View */

function viewButtons() {
  const shownView = listFilter ? 'list' : isWeekShown() ? 'week' : isPlanShown() ? 'plan' : 'timeline';
  /** @param {View} view @param {import('../../shared/base/words.js').Text} title */
  const button = (view, title) => html`
    <button class="chip" value=${view} aria-pressed=${view === shownView} @click=${() => chooseView(view)}
      >${say(title)}</button>`;
  return html`<div class="row">${button('plan', 'staff.plan')}${button('timeline', 'today.timeline')}${
    branchRooms().length ? button('week', 'week.title') : nothing
  }${button('list', 'list.title')}</div>`;
}

/** @param {View} view */
function chooseView(view) {
  state.isWeekChosen = view === 'week';
  leaveList();
  forgetList();
  if (view === 'list') {
    chooseList(shownDate());
    show();
  } else if (state.isWeekChosen) {
    showAndRefresh();
  } else {
    setInStoredList(viewStorageKey, 'timeline', view === 'timeline');
    (view === 'plan' && !isPlanShown() ? backToNow : show)();
  }
  // The week and the list have buttons of their own.
  /** @type {HTMLElement | null} */ (document.querySelector(`.views .chip[value=${view}]`))?.focus();
}

/**
 * The list button that last had the focus.
 * @type {Element | undefined}
 */
let lastFocused;

/** Moves the focus to the search box if the focused row has disappeared, as it does after a check-in. */
function keepFocus() {
  if (lastFocused && !lastFocused.isConnected && document.activeElement === document.body) {
    document.getElementById('find')?.focus({ preventScroll: true });
  }
  lastFocused = document.activeElement?.closest('.todo button') ?? undefined;
}

function summary() {
  const now = libraryNow();
  const usableCount = usableSeatCount();
  const lentCount = branchSeats().filter((seat) => loanPeriodAt(seat, now)).length;
  const usedCount = state.current.filter(
    (each) => each.status === 'CHECKED_IN' && parseTime(each.start_time) <= now,
  ).length;
  const dueCount = state.current.filter(
    (each) => each.status === 'CONFIRMED' && parseTime(each.start_time).getTime() < now.getTime() + hour,
  ).length;
  const noShowCount = state.reservations.filter((each) => each.status === 'NO_SHOW').length;
  return !usableCount || !state.day || !(usedCount || dueCount || state.day.open_periods?.length)
    ? ''
    : [
        say('staff.in-use', { used: usedCount, all: usableCount }),
        lentCount ? say('staff.lent-count', { count: lentCount }) : '',
        dueCount ? sayCount('staff.due-count', dueCount) : '',
        noShowCount ? sayCount('today.missed', noShowCount) : '',
      ]
        .filter(Boolean)
        .join(' · ');
}

function showAndRefresh() {
  show();
  refresh();
}

/** @param {string} date */
function showDate(date) {
  state.date = date;
  showAndRefresh();
}

/** @param {number} days */
const shiftDate = (days) => showDate(daysAfter(shownDate(), days));

function backToNow() {
  state.date = '';
  resetAutoScroll();
  showAndRefresh();
}

function dayChoice() {
  const isWeek = isWeekShown();
  const firstDate = startOfWeek(shownDate());
  const dates = isWeek ? [firstDate, daysAfter(firstDate, 6)] : [shownDate()];
  const days = isWeek ? 7 : 1;
  const noonOf = (/** @type {string} */ date) => toInstant(date, '12:00');
  return html`
    <div class="days row" role="group" aria-label=${say(isWeek ? 'week.title' : 'staff.day')}>
      <button class="quiet" aria-label=${say(isWeek ? 'week.before' : 'staff.day-before')}
        @click=${() => shiftDate(-days)}><span class="turns">‹</span></button>
      <span class="unseen" aria-live="polite">${dates.map((each) => formatShortDay(noonOf(each))).join(' – ')}</span>
      ${isWeek ? nothing : html`<div aria-hidden="true">${formatDatePart(noonOf(shownDate()), 'weekday')}</div>`}
      ${dateJump(shownDate(), showDate)}
      <button class="quiet" aria-label=${say(isWeek ? 'week.after' : 'staff.day-after')}
        @click=${() => shiftDate(days)}><span class="turns">›</span></button>
      <button class="quiet to-now" @click=${backToNow}>${say('today.now')}</button>
    </div>`;
}

// Lists --------------------------------------------------------------------------------------------------------------

/**
 * Renders a heading with the row count. Clicking it expands or collapses the rows.
 * @param {'due' | 'away' | 'waiting'} name
 * @param {unknown[]} rows
 */
function collapsibleList(name, rows) {
  const isExpanded = storedList(viewStorageKey).includes(name);
  return html`
    <h3><button class="count" data-list=${name} aria-expanded=${isExpanded}
      @click=${() => {
        setInStoredList(viewStorageKey, name, !isExpanded);
        show();
      }}>${say(`staff.${name}`)} <b>${rows.length}</b>
    </button></h3>
    ${
      !isExpanded
        ? nothing
        : rows.length
          ? html`<ul>${rows}</ul>`
          : html`<p class="small">${say(`staff.none-${name}`)}</p>`
    }`;
}

/** @param {Reservation} each @param {import('../../shared/base/words.js').Text} action */
function personRow(each, action) {
  const checkInBy = parseTime(each.check_in_deadline ?? each.start_time);
  const isLate = checkInBy.getTime() < libraryNow().getTime() + 5 * minute;
  const label = each.away ? 'staff.back-by' : 'staff.here-by';
  return html`<li>
    <button class="name" @click=${() => openReservation(each)}>${each.user_name}</button>
    <small id="row-${each.id}">${seatOf(each.seat_id)}
      <time class=${isLate ? 'late' : ''}>${`${say(label)} ${formatClock(shownDeadline(checkInBy))}`}</time></small>
    <button aria-label="${say(action)}: ${each.user_name}" aria-describedby="row-${each.id}"
      @click=${() => checkIn(each)}>${say(action)}</button></li>`;
}

/** @param {number | undefined} id */
const seatOf = (id) => html`
  <b><span class="unseen">${seatKind(id)} </span>${id ? seatNameOf(id) : say('staff.any')}</b>`;

/** @param {Reservation} one @param {Reservation} other */
const byDeadline = (one, other) =>
  parseTime(one.check_in_deadline ?? one.start_time).getTime()
  - parseTime(other.check_in_deadline ?? other.start_time).getTime();

function dueList() {
  const until = libraryNow().getTime() + dueAheadMillis;
  const reservations = state.current
    .filter(
      (each) => each.status === 'CONFIRMED' && each.check_in_deadline && parseTime(each.start_time).getTime() <= until,
    )
    .sort(byDeadline);
  return collapsibleList(
    'due',
    reservations.map((each) => personRow(each, 'staff.check-in')),
  );
}

function breakList() {
  const reservations = state.current.filter((each) => each.status === 'CHECKED_IN' && each.away).sort(byDeadline);
  return collapsibleList(
    'away',
    reservations.map((each) => personRow(each, 'staff.is-back')),
  );
}

function waitlistSection() {
  return collapsibleList(
    'waiting',
    state.waiting.map(
      (each) => html`<li>
    <span class="name">${each.user_name}</span>
    <small>${seatOf(each.seat_id)}
      <time>${`${say('staff.since')} ${formatTimeOrDate(parseTime(each.create_time))}`}</time></small>
    <button aria-label="${say('staff.give-seat')}: ${each.user_name}"
      @click=${() =>
        openBookingForm({
          user: { id: each.user_id, name: each.user_name, student_id: each.student_id },
          seat: each.available_seat_id,
          like: each.seat_id,
          from: each.desired_time ?? each.offered_start_time,
          until: each.desired_end_time,
        })}>
      ${say('staff.give-seat')}</button></li>`,
    ),
  );
}
