/** Shows a day as a grid of seats and hours. Reservations can be moved with the mouse or the arrow keys. */

import { html, nothing } from '../../lib/lit-html.js';
import {
  formatClock,
  isoDate,
  shownDeadline,
  formatEnd,
  formatLastDay,
  libraryNow,
  parseTime,
  formatDayAndTime,
} from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { closedPeriods, overlaps, isClosedIndefinitely, areAllClosed } from '../../shared/domain/availability.js';
import { areaName, desk, sayOfSeat, seatCountText, seatName, branchSeats, show } from '../common/desk.js';
import { reportLabel } from '../common/seat-report.js';
import { setInStoredList, storedList } from '../common/stored-lists.js';
import { openBookingForm } from './booking.js';
import { openPeriodsOn } from './open-times.js';
import { openReservation, userName } from './reservation.js';

/** @typedef {import('../common/desk.js').Reservation} Reservation */
/** @typedef {import('../common/desk.js').Seat} Seat */
/** @typedef {import('../common/desk.js').Schemas} Schemas */

const minute = 60_000;
const hour = 60 * minute;
const stepMillis = 15 * minute;

/** The default hour range for a 24-hour opening day. It is extended to cover all reservations. */
const defaultHours = { from: 7, until: 23 };

/** A pointer movement of fewer pixels than this counts as a click. */
const dragPixelsMin = 5;

/**
 * The width of a block's resize handle, in pixels. On a narrow block, the handle is limited to a fraction of the
 * block's width.
 */
const handlePixels = 12;
const handleFractionMax = 1 / 4;

const longPressMillis = 350;

/** The period that is shown, in milliseconds. */
const shownPeriod = { from: 0, until: 1, date: '' };

/** Auto-scrolling keeps at least this much of the past visible. */
const lookBackMillis = 30 * minute;

/** The grid's position after the last automatic scroll, with the date and hour for which that position was computed. */
let lastAutoScroll = { grid: /** @type {Element | null} */ (null), date: '', hours: 0, left: 0 };

/** @typedef {{reservation: Reservation, seat: number, until: number}} Move */

/**
 * The move in progress. It has not been sent to the server yet.
 * @type {Move | undefined}
 */
let pendingMove;

/** @param {Schemas['OpenDay']} day @param {Reservation[]} reservations */
function chooseHours(day, reservations) {
  const start = parseTime(day.start_time).getTime();
  const end = parseTime(day.end_time).getTime();
  const openPeriods = desk.areas.flatMap((area) => openPeriodsOn(day, area.id));
  const partialDayPeriods = openPeriods.filter((each) => each.end - each.start < end - start);
  const now = libraryNow().getTime();
  const times = [
    ...partialDayPeriods.flatMap((each) => [each.start, each.end]),
    ...(partialDayPeriods.length && partialDayPeriods.length === openPeriods.length
      ? []
      : [start + defaultHours.from * hour, start + defaultHours.until * hour]),
    ...(openPeriods.some((each) => each.start <= now && now < each.end) ? [now, Math.min(now + hour, end)] : []),
  ];
  const startTimes = reservations.map((each) => Math.max(start, parseTime(each.start_time).getTime()));
  const endTimes = reservations.map((each) => Math.min(end, parseTime(each.end_time).getTime()));
  shownPeriod.from = Math.floor((Math.min(...times, ...startTimes) - start) / hour) * hour + start;
  shownPeriod.until = Math.ceil((Math.max(...times, ...endTimes) - start) / hour) * hour + start;
  shownPeriod.date = day.date ?? '';
}

/** Scrolls the grid to the current hour. The grid follows the clock until the user scrolls it horizontally. */
export function autoScrollToNow() {
  const grid = document.querySelector('section.grid');
  const now = libraryNow();
  const hours =
    isoDate(now) === shownPeriod.date
      ? Math.max(0, Math.floor((now.getTime() - lookBackMillis - shownPeriod.from) / hour))
      : 0;
  const isNew = grid !== lastAutoScroll.grid || shownPeriod.date !== lastAutoScroll.date;
  if (grid && !pendingMove && (isNew || (hours !== lastAutoScroll.hours && grid.scrollLeft === lastAutoScroll.left))) {
    const width = grid.querySelector('.hours span')?.getBoundingClientRect().width ?? 0;
    grid.scrollLeft = hours * width * (getComputedStyle(grid).direction === 'rtl' ? -1 : 1);
    lastAutoScroll = { grid, date: shownPeriod.date, hours, left: grid.scrollLeft };
  }
}

export function resetAutoScroll() {
  lastAutoScroll.grid = null;
}

/** @param {number} at */
const percentOfPeriod = (at) =>
  (100 * (Math.min(Math.max(at, shownPeriod.from), shownPeriod.until) - shownPeriod.from))
  / (shownPeriod.until - shownPeriod.from);

/**
 * Returns the CSS position of a block. A block at the very end of the day stays wide enough to click.
 * @param {number} from
 * @param {number} until
 */
const blockPosition = (from, until) => `inset-inline-start: min(${percentOfPeriod(from)}% + 1px, 100% - 24px);
  inline-size: calc(${percentOfPeriod(until) - percentOfPeriod(from)}% - 3px)`;

/** @param {string | undefined} area */
const collapseKey = (area) => `${desk.branch}/${area}`;

/** @param {string | undefined} area */
const isCollapsed = (area) => storedList('folded').includes(collapseKey(area));

/** @param {Schemas['OpenDay']} day @param {Reservation[]} reservations */
export function dayGrid(day, reservations) {
  chooseHours(day, reservations);
  const length = Math.round((shownPeriod.until - shownPeriod.from) / hour);
  const hours = Array.from({ length }, (_, at) => shownPeriod.from + at * hour);
  /** @type {Map<number, Reservation[]>} */
  const bySeat = new Map();
  for (const each of reservations) {
    // A reservation that is being moved is shown in both places.
    for (const seat of new Set([
      each.seat_id,
      pendingMove?.reservation.id === each.id ? pendingMove?.seat : each.seat_id,
    ])) {
      bySeat.set(seat ?? 0, [...(bySeat.get(seat ?? 0) ?? []), each]);
    }
  }
  const nameLengthMax = [...(desk.live?.seats.values() ?? [])].reduce(
    (most, each) => Math.max(most, seatName(each).length),
    0,
  );
  return html`
    <section class="grid" aria-label=${say('staff.seats-by-hours')}
        .style=${`--hours: ${length}; --name-wanted: ${Math.min(Math.max(2 + 0.6 * nameLengthMax, 6.5), 14)}rem`}
        @click=${bookAt} @pointerdown=${onPointerDown} @keydown=${onKeyDown} @keyup=${revealFocused}
        @touchmove=${touchGuard} @contextmenu=${touchGuard}>
      <div class="line hours" aria-hidden="true"><div>${say('staff.seat')}</div>
        <div>${hours.map((at) => html`<span>${formatClock(new Date(at))}</span>`)}${nowMark()}</div></div>
      ${desk.areas.map(
        ({ id }) => html`
        <section class="area ${isCollapsed(id) ? 'folded' : ''}">${heading(id, day, reservations)}
          ${
            isCollapsed(id)
              ? nothing
              : html`<div class="behind">${closedHours(id, day)}${nowMark()}</div>
            <ul>${branchSeats(id).map((seat) => seatRow(seat, bySeat.get(seat.id ?? 0) ?? []))}</ul>`
          }</section>`,
      )}
      <p class="unseen" role="status">${
        pendingMove
          ? sayOfSeat('staff.moving', pendingMove.seat, {
              name: pendingMove.reservation.user_name ?? '',
              time: formatEnd(new Date(pendingMove.until)),
            })
          : ''
      }</p>
    </section>`;
}

/**
 * Scrolls a focused block into view, because the browser leaves it partly hidden behind the seat names.
 * @param {KeyboardEvent} event
 */
function revealFocused(event) {
  if (event.key === 'Tab') {
    blockAt(event)?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }
}

function nowMark() {
  const now = libraryNow().getTime();
  return now >= shownPeriod.from && now < shownPeriod.until
    ? html`<i class="now" .style=${`inset-inline-start: ${percentOfPeriod(now)}%`}></i>`
    : nothing;
}

/** @param {string | undefined} area @param {Schemas['OpenDay']} day @param {Reservation[]} reservations */
function heading(area, day, reservations) {
  const usedCount = reservations.filter((each) => each.status === 'CHECKED_IN' && each.area === area).length;
  const totalCount = branchSeats(area).length;
  const isToday = day.date === isoDate(libraryNow());
  const toggleCollapsed = () => {
    setInStoredList('folded', collapseKey(area), !isCollapsed(area));
    show();
  };
  return html`
    <h2><button aria-expanded=${!isCollapsed(area)} @click=${toggleCollapsed}><span>${areaName(area)}</span>
      <small>${
        !openPeriodsOn(day, area).length || (isToday && areAllClosed(branchSeats(area), libraryNow()))
          ? say('staff.closed')
          : isToday
            ? say('staff.in-use', { used: usedCount, all: totalCount })
            : seatCountText(branchSeats(area))
      }</small></button></h2>`;
}

/**
 * Renders hatching for the times at which the area is closed.
 * @param {string | undefined} area
 * @param {Schemas['OpenDay']} day
 */
function closedHours(area, day) {
  const openPeriods = openPeriodsOn(day, area);
  return [shownPeriod.from, ...openPeriods.map((each) => each.end)]
    .map((from, at) => [percentOfPeriod(from), percentOfPeriod(openPeriods[at]?.start ?? shownPeriod.until)])
    .filter(([from, until]) => from < until)
    .map(
      ([from, until]) => html`
      <i class="shut" .style=${`inset-inline-start: ${from}%; inline-size: ${until - from}%`}></i>`,
    );
}

/** @param {Seat} seat @param {Reservation[]} reservations */
const seatRow = (seat, reservations) => html`
  <li class="line" data-seat=${seat.id}>
    <button class="seat-name ${shownReport(seat) && 'reported'}" title=${sayOfSeat('staff.book-seat', seat.id)}
      @click=${() => openBookingForm({ seat: seat.id })}>${seatName(seat)}
      <small>${shownReport(seat) || seatHint(seat)}</small>
    </button>
    <div class="track">${closureBlocks(seat)}${loanBlocks(seat)}${reservations
      .filter((each) => each.status !== 'CANCELLED')
      .map((each) => block(each, reservations, seat))}</div></li>`;

/** Names the seat's report, unless the shown day is over or begins after the report's end. @param {Seat} seat */
const shownReport = (seat) =>
  shownPeriod.date >= isoDate(libraryNow()) || shownPeriod.until > +libraryNow()
    ? reportLabel(seat, new Date(Math.max(shownPeriod.from, +libraryNow())))
    : '';

/** @param {Seat} seat */
const seatHint = ({ people = 1, features }) =>
  people > 1 ? say('staff.people-at', { count: people }) : features?.includes('power') ? '⚡' : '';

/** @param {Seat} seat */
function closureBlocks(seat) {
  const closures = closedPeriods(seat);
  return (isClosedIndefinitely(seat) ? [{ start: shownPeriod.from, end: shownPeriod.until, reason: '' }] : closures)
    .filter(({ start, end }) => start < shownPeriod.until && end > shownPeriod.from)
    .map(
      ({ start, end, reason }) => html`<span class="block blocked" .style=${blockPosition(start, end)}>
      <span>${reason ? say('staff.closed-why', { reason }) : say('staff.closed')}</span></span>`,
    );
}

/** @param {Seat} seat */
const loanBlocks = (seat) =>
  seat.lent_periods
    .filter((each) => overlaps(each, new Date(shownPeriod.from), new Date(shownPeriod.until)))
    .map(
      ({ start_time: start, end_time: end }) => html`
    <span class="block blocked lent" .style=${blockPosition(parseTime(start).getTime(), parseTime(end).getTime())}>
      <span>${say('staff.lent-until', { day: formatLastDay(parseTime(end)) })}</span></span>`,
    );

const blockStyles = /** @type {const} */ ({
  CONFIRMED: ['due', '', 'staff.is-due'],
  CHECKED_IN: ['in', '✓ ', 'staff.is-here'],
  COMPLETED: ['gone', '', 'staff.is-over'],
  NO_SHOW: ['no', '✕ ', 'staff.did-not-come'],
});

/** @param {Reservation} each @param {Reservation[]} others of the same seat @param {Seat} seat */
function block(each, others, seat) {
  const from = parseTime(each.start_time).getTime();
  const isMoved = pendingMove?.reservation.id === each.id && pendingMove?.seat === seat.id;
  const isMoveOrigin = pendingMove?.reservation.id === each.id && !isMoved;
  const end = isMoved && pendingMove ? pendingMove.until : parseTime(each.end_time).getTime();
  // End a no-show's block where the seat's next reservation starts.
  const laterStarts =
    each.status === 'NO_SHOW'
      ? others.map((other) => parseTime(other.start_time).getTime()).filter((start) => start > from)
      : [];
  const until = Math.min(end, ...laterStarts);
  const [kind, mark, statusKey] = each.away
    ? /** @type {const} */ (['out', '◷ ', 'staff.is-away'])
    : blockStyles[/** @type {keyof blockStyles} */ (each.status)];
  const deadlineText = each.check_in_deadline ? formatClock(shownDeadline(parseTime(each.check_in_deadline))) : '';
  const stateText = say(each.status === 'CONFIRMED' && !deadlineText ? 'staff.needs-no-check-in' : statusKey, {
    time: deadlineText,
  });
  const formatStart = isoDate(new Date(from)) === shownPeriod.date ? formatClock : formatDayAndTime;
  const times = `${formatStart(new Date(from))} – ${formatEnd(new Date(end), new Date(from))}`;
  const seatText = sayOfSeat('staff.seat-named', seat.id);
  return html`
    <button class="block ${kind} ${isMoved ? 'moved' : isMoveOrigin ? 'left' : ''}"
      data-reservation=${each.id} .reservation=${each}
      title="${userName(
        each,
      )}, ${times}, ${stateText}" aria-label="${userName(each)}, ${stateText}, ${seatText}, ${times}"
      .style=${blockPosition(from, until)} @click=${() => openReservation(each)}><span>${mark}${userName(each)}${
        each.away ? ` · ${stateText}` : ''
      }</span></button>`;
}

/**
 * Opens the reservation form for the clicked free slot.
 * @param {MouseEvent} event
 */
function bookAt(event) {
  const track = /** @type {HTMLElement} */ (event.target);
  if (track.classList.contains('track')) {
    const { left, right, width } = track.getBoundingClientRect();
    const part = (getComputedStyle(track).direction === 'rtl' ? right - event.clientX : event.clientX - left) / width;
    const from =
      Math.floor((shownPeriod.from + part * (shownPeriod.until - shownPeriod.from)) / stepMillis) * stepMillis;
    const seat = Number(/** @type {HTMLElement} */ (track.closest('[data-seat]')).dataset.seat);
    openBookingForm({ seat, from: new Date(from).toISOString() });
  }
}

// Moving -------------------------------------------------------------------------------------------------------------

/** @param {Reservation | undefined} each */
const isMovable = (each) => each?.status === 'CONFIRMED' || each?.status === 'CHECKED_IN';

/** @param {Event} event @returns {(HTMLElement & {reservation?: Reservation}) | null} */
const blockAt = (event) => /** @type {HTMLElement} */ (event.target).closest('.block[data-reservation]');

/** @param {Reservation} reservation @returns {Move} */
const beginMove = (reservation) =>
  pendingMove && pendingMove.reservation.id === reservation.id
    ? pendingMove
    : {
        reservation,
        seat: reservation.seat_id ?? 0,
        until: parseTime(reservation.end_time).getTime(),
      };

/** Finishes a move by opening the form that asks for a reason and sends the change. */
function finishMove() {
  const targetMove = pendingMove;
  pendingMove = undefined;
  show();
  if (targetMove) {
    openReservation(targetMove.reservation, { seat: targetMove.seat, until: new Date(targetMove.until) });
  }
}

/** @param {PointerEvent} event */
function onPointerDown(event) {
  const block = blockAt(event);
  if (!block?.reservation || !isMovable(block.reservation) || event.button !== 0) {
    return;
  }
  if (event.pointerType === 'touch') {
    awaitLongPress(event, () => dragBlock(event, block, /** @type {Reservation} */ (block.reservation)));
  } else {
    dragBlock(event, block, block.reservation);
  }
}

/** Whether a block is being dragged by touch. A long press picks up the block; an immediate swipe scrolls the page. */
let isTouchDragging = false;

/** @param {PointerEvent} event @param {() => void} pickUp */
function awaitLongPress(event, pickUp) {
  const stop = () => {
    clearTimeout(timer);
    ['pointermove', 'pointerup', 'pointercancel'].forEach((each) => removeEventListener(each, cancelIfMoved));
  };
  const cancelIfMoved = (/** @type {Event} */ pointerEvent) => {
    const { clientX, clientY } = /** @type {PointerEvent} */ (pointerEvent);
    if (
      pointerEvent.type !== 'pointermove'
      || Math.hypot(clientX - event.clientX, clientY - event.clientY) > dragPixelsMin
    ) {
      stop();
    }
  };
  const timer = setTimeout(() => {
    stop();
    isTouchDragging = true;
    pickUp();
  }, longPressMillis);
  ['pointermove', 'pointerup', 'pointercancel'].forEach((each) => addEventListener(each, cancelIfMoved));
}

/** The event listener that prevents scrolling and the context menu while a block is dragged by touch. */
const touchGuard = {
  handleEvent: (/** @type {Event} */ event) => isTouchDragging && event.preventDefault(),
  passive: false,
};

/**
 * @param {PointerEvent} event the event that started the drag
 * @param {HTMLElement} block
 * @param {Reservation} reservation
 */
function dragBlock(event, block, reservation) {
  const rectangle = block.getBoundingClientRect();
  const width = /** @type {HTMLElement} */ (block.parentElement).getBoundingClientRect().width;
  const direction = getComputedStyle(block).direction === 'rtl' ? -1 : 1;
  const distanceToEnd = direction === 1 ? rectangle.right - event.clientX : event.clientX - rectangle.left;
  const start = beginMove(reservation);
  const move = (/** @type {PointerEvent} */ moveEvent) => {
    const [x, y] = [(moveEvent.clientX - event.clientX) * direction, moveEvent.clientY - event.clientY];
    if (!pendingMove && Math.hypot(x, y) < dragPixelsMin) {
      return;
    }
    const rowUnderPointer = document
      .elementsFromPoint(moveEvent.clientX, moveEvent.clientY)
      .map((each) => each.closest('[data-seat]'))
      .find(Boolean);
    pendingMove =
      distanceToEnd <= Math.min(handlePixels, rectangle.width * handleFractionMax)
        ? {
            ...start,
            until: snapEndTime(start.until + (x / width) * (shownPeriod.until - shownPeriod.from), reservation),
          }
        : { ...start, seat: Number(/** @type {HTMLElement} */ (rowUnderPointer)?.dataset.seat ?? start.seat) };
    show();
  };
  const end = (/** @type {PointerEvent} */ endEvent) => {
    removeEventListener('pointermove', move);
    removeEventListener('pointerup', end);
    removeEventListener('pointercancel', end);
    isTouchDragging = false;
    if (pendingMove) {
      // Swallow the click at the end of a drag, which would otherwise open the block under the pointer.
      const swallow = (/** @type {Event} */ click) => click.stopPropagation();
      addEventListener('click', swallow, true);
      setTimeout(() => {
        removeEventListener('click', swallow, true);
        (endEvent.type === 'pointerup' ? finishMove : cancelMove)();
      });
    }
  };
  addEventListener('pointermove', move);
  addEventListener('pointerup', end);
  addEventListener('pointercancel', end);
}

function cancelMove() {
  pendingMove = undefined;
  show();
}

/** @param {number} at @param {Reservation} reservation */
const snapEndTime = (at, reservation) =>
  Math.max(Math.round(at / stepMillis) * stepMillis, parseTime(reservation.start_time).getTime() + stepMillis);

/**
 * Handles keys on a block: arrows move or extend the reservation, Enter opens the form, and Escape cancels the move.
 * @param {KeyboardEvent} event
 */
function onKeyDown(event) {
  const reservation = blockAt(event)?.reservation;
  if (!reservation || !isMovable(reservation)) {
    return;
  }
  const targetMove = beginMove(reservation);
  const visibleSeats = desk.areas.filter((area) => !isCollapsed(area.id)).flatMap((area) => branchSeats(area.id));
  const at = visibleSeats.findIndex((seat) => seat.id === targetMove.seat);
  const isRightToLeft = getComputedStyle(/** @type {Element} */ (event.target)).direction === 'rtl';
  const extendKey = isRightToLeft ? 'ArrowLeft' : 'ArrowRight';
  if (event.key === 'ArrowUp' || event.key === 'ArrowDown') {
    pendingMove = { ...targetMove, seat: visibleSeats[at + (event.key === 'ArrowUp' ? -1 : 1)]?.id ?? targetMove.seat };
  } else if (event.key === 'ArrowLeft' || event.key === 'ArrowRight') {
    pendingMove = {
      ...targetMove,
      until: snapEndTime(targetMove.until + (event.key === extendKey ? stepMillis : -stepMillis), reservation),
    };
  } else if (event.key === 'Escape' && pendingMove) {
    pendingMove = undefined;
  } else if (event.key === 'Enter' && pendingMove) {
    event.preventDefault();
    finishMove();
    return;
  } else {
    return;
  }
  event.preventDefault();
  show();
  // Restore the focus, because a block that moved to another row is a new element.
  const block = document.querySelector(`[data-reservation="${reservation.id}"]:not(.left)`);
  /** @type {HTMLElement | null} */ (block)?.focus();
}
