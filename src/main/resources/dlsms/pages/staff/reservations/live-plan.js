/** Shows who is at an area's seats right now. Clicking a seat opens its reservation, or the form for a new one. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatClock, shownDeadline, libraryNow, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import {
  isClosed,
  isReported,
  isRoom,
  availability,
  loanPeriodAt,
  areAllClosed,
} from '../../shared/domain/availability.js';
import { coverSmallSeats, onCoverPressed, positionSeats, planView, seatStateText } from '../../shared/ui/seat-plan.js';
import { inputValue } from '../common/components.js';
import { areaName, desk, sayOfSeat, branchSeats, show } from '../common/desk.js';
import { openBookingForm } from './booking.js';
import { openPeriodsOn } from './open-times.js';
import { isActive, openReservation, userName } from './reservation.js';

/** @typedef {import('../common/desk.js').Reservation} Reservation */
/** @typedef {import('../common/desk.js').Seat} Seat */
/** @typedef {import('../common/desk.js').Schemas['Area']} Area */
/** @typedef {import('../../shared/ui/seat-plan.js').Shown} Shown */

/** A free seat is marked if it is reserved or closed within this time. */
const soonMillis = 30 * 60_000;

/** The minimum scale at which seats can be read and clicked. A drawn plan that doesn't fit then scrolls. */
const scaleMin = 0.6;
const scaleMax = 1.2;

/**
 * The area whose picture staff have zoomed into.
 * @type {string | undefined}
 */
let zoomedArea;

/**
 * The area whose plan was last rendered.
 * @type {Area | undefined}
 */
let framedArea;

/** @param {string | undefined} area */
function zoomInto(area) {
  zoomedArea = area;
  fitPlan();
  show();
}

/** Renders the button that zooms out, if staff have zoomed into this area. @param {string | undefined} area */
export const fitButton = (area) =>
  area && zoomedArea === area ? html`<button @click=${() => zoomInto(undefined)}>${say('plan.fit')}</button>` : nothing;

const areaKey = () => `dlsms.area.${desk.branch}`;

const shownArea = () =>
  desk.areas.find(({ id }) => id === localStorage.getItem(areaKey()))
  ?? desk.areas.find(({ id }) => !branchSeats(id).every(isRoom))
  ?? desk.areas[0];

/** Counts the seats that are neither closed nor lent. @param {string} [area] by default, all areas */
export const usableSeatCount = (area) =>
  branchSeats(area).filter((seat) => !isClosed(seat) && !loanPeriodAt(seat, libraryNow())).length;

/** @param {Reservation[]} reservations */
export function areaPicker(reservations) {
  const area = shownArea()?.id;
  const usedCount = reservations.filter((each) => each.status === 'CHECKED_IN' && each.area === area).length;
  const usage = areAllClosed(branchSeats(area), libraryNow())
    ? say('staff.closed')
    : say('staff.in-use', { used: usedCount, all: usableSeatCount(area) });
  return html`
    <select name="plan-area" aria-label=${say('staff.area')}
        @change=${(/** @type {Event} */ event) => {
          localStorage.setItem(areaKey(), inputValue(event));
          show();
        }}>
      ${desk.areas.map(({ id }) => html`<option value=${id} .selected=${id === area}>${areaName(id)}</option>`)}
    </select>
    <small>${usage}</small>
    ${fitButton(area)}`;
}

/** @param {Reservation[]} reservations */
const holdersBySeat = (reservations) =>
  new Map(
    reservations
      .filter((each) => isActive(each) && (each.status === 'CHECKED_IN' || parseTime(each.start_time) <= libraryNow()))
      .map((each) => [each.seat_id, each]),
  );

/** @param {number} seat @param {Reservation[]} reservations */
export function openSeat(seat, reservations) {
  const holder = holdersBySeat(reservations).get(seat);
  return holder ? openReservation(holder) : openBookingForm({ seat });
}

/** @param {import('../common/desk.js').Schemas['OpenDay']} today @param {Reservation[]} reservations */
export function livePlan(today, reservations) {
  const area = shownArea();
  const now = libraryNow();
  const isAreaOpen = openPeriodsOn(today, area?.id).some(({ start, end }) => start <= +now && +now < end);
  const holders = holdersBySeat(reservations);
  const seats = branchSeats(area?.id).map((seat) => shownSeat(seat, holders.get(seat.id), isAreaOpen));
  return html`
    ${planFrame(area, seats, [], (seat) => openSeat(seat, reservations))}
    <p class="plan-key small" aria-hidden="true">${
      /** @type {const} */ (['free', 'short', 'taken', 'expected', 'reported', 'closed']).map(
        (kind) => html`<span><i class="seat ${kind}"></i>${say(`today.key-${kind}`)}</span>`,
      )
    }</p>`;
}

/**
 * Renders an area's plan. The page must call {@link fitPlan} after each render.
 * @param {Area | undefined} area
 * @param {Shown[]} seats in the order of `branchSeats`
 * @param {Shown[]} pressedSeats
 * @param {(seat: number) => unknown} onPress
 */
export function planFrame(area, seats, pressedSeats, onPress) {
  framedArea = area;
  const onClick = (/** @type {MouseEvent} */ event) => {
    onCoverPressed(event, () => zoomInto(area?.id));
    const seat = Number(itemAt(event)?.dataset.seat);
    return seat && onPress(seat);
  };
  return html`
    <div class="live-plan" @click=${onClick} @keydown=${moveFocus}>${planView(seats, pressedSeats, area)}</div>`;
}

/**
 * @param {Seat} seat
 * @param {Reservation | undefined} holder
 * @param {boolean} isAreaOpen
 * @returns {Shown}
 */
function shownSeat(seat, holder, isAreaOpen) {
  const from = libraryNow();
  const until = new Date(+from + soonMillis);
  const seatState = holder
    ? { kind: /** @type {const} */ ('taken'), until: parseTime(holder.end_time) }
    : availability(seat, { from, until, closing: isAreaOpen ? until : from }, []);
  const checkInBy = holder?.check_in_deadline;
  const isExpected = checkInBy && (holder.away || holder.status === 'CONFIRMED');
  const hasReport = isReported(seat, from);
  const label = [
    sayOfSeat('staff.seat-named', seat.id),
    holder && userName(holder),
    isExpected
      ? say(holder.away ? 'staff.is-away' : 'staff.is-due', { time: formatClock(shownDeadline(parseTime(checkInBy))) })
      : seatStateText(seatState.kind === 'free' ? { kind: 'free', until: undefined } : seatState),
    hasReport && say(`staff.problem-${/** @type {'BROKEN'} */ (seat.report?.kind)}`),
  ]
    .filter(Boolean)
    .join(', ');
  return {
    seat,
    now: seatState,
    fits: true,
    label,
    marks: `${isExpected ? 'expected' : ''} ${hasReport ? 'reported' : ''}`,
  };
}

/** @param {Event} event @returns {HTMLElement | null} */
const itemAt = (event) => /** @type {HTMLElement} */ (event.target).closest('[data-seat]');

/**
 * Moves to the next or previous seat with the arrow keys, because the plan is a single tab stop.
 * @param {KeyboardEvent} event
 */
function moveFocus(event) {
  const item = itemAt(event);
  if (item && event.key.startsWith('Arrow')) {
    event.preventDefault();
    const isBackward = event.key === 'ArrowLeft' || event.key === 'ArrowUp';
    (isBackward ? item.previousElementSibling : item.nextElementSibling)?.querySelector('button')?.focus();
  }
}

/**
 * The inputs of the last seat layout.
 * @type {unknown[]}
 */
let lastLayout = [];

/** Positions the seats, and scales the plan to the space that it has. */
export function fitPlan() {
  const frame = /** @type {HTMLElement | null} */ (document.querySelector('.live-plan'));
  const area = framedArea;
  if (!frame) {
    return;
  }
  const areaSeats = branchSeats(area?.id);
  const order = areaSeats.map(({ id }) => id).join();
  const inputs = [frame, area, zoomedArea, order, desk.live?.layout, frame.offsetWidth, frame.offsetHeight];
  if (inputs.every((each, at) => each === lastLayout[at])) {
    return;
  }
  lastLayout = inputs;
  const floor = /** @type {HTMLElement} */ (frame.querySelector('.floor'));
  floor.removeAttribute('style');
  coverSmallSeats(floor, 1);
  const size = positionSeats(floor, areaSeats, area);
  if (size) {
    const scaleToFit = Math.min(floor.clientWidth / size.width, floor.clientHeight / size.height);
    const mustFit = area?.picture?.hash && zoomedArea !== area.id;
    const scale = Math.min(Math.max(scaleToFit, mustFit ? 0 : scaleMin), scaleMax);
    const [width, height] = [size.width, size.height].map((length) => `${Math.floor(length * scale)}px`);
    Object.assign(floor.style, { flex: 'none', width, height, margin: '0 auto' });
    /** @type {HTMLElement} */ (floor.querySelector('.room')).style.transform = `scale(${scale})`;
    coverSmallSeats(floor, scale);
  }
}

addEventListener('resize', fitPlan);
