/** Shows one room's week as a calendar. A click on free time opens the form that reserves it. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { featureText } from '../../shared/domain/features.js';
import {
  formatClock,
  formatEnd,
  formatHour,
  formatShortDay,
  isoDate,
  libraryNow,
  parseTime,
  toInstant,
} from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { isRoom } from '../../shared/domain/availability.js';
import { daysAfter, startOfWeek } from '../../shared/domain/slots.js';
import { inputValue } from '../common/components.js';
import { areaName, branchPath, branchSeats, desk, loadAllPages, sayOfSeat } from '../common/desk.js';
import { loading } from '../common/view-state.js';
import { openBookingForm } from './booking.js';
import { openReservation, userName } from './reservation.js';
import { instantAt, layOutWeek } from './week-layout.js';

/** @typedef {import('../common/desk.js').Seat} Seat */
/** @typedef {import('./week-layout.js').Column['blocks'][number]} Block */

const hour = 3_600_000;

/** A click chooses the start to this many hours. */
const stepHours = 0.5;

/** The length that the form suggests, unless the free time ends sooner. */
const suggestedMillis = 2 * hour;

/** The calendar is stretched until a reservation of this length can be clicked. */
const clickableHoursMin = 0.25;

/** @type {(import('./week-layout.js').Week & {room: number}) | undefined} */
let loaded;

/** The room and the week of the latest request. */
let requested = '';

const roomKey = () => `dlsms.room.${desk.branch}`;

export const branchRooms = () => branchSeats().filter(isRoom);

/** @returns {Seat | undefined} */
function shownRoom() {
  const rooms = branchRooms();
  return rooms.find(({ id }) => String(id) === localStorage.getItem(roomKey())) ?? rooms[0];
}

/** Loads the week that contains a date. @param {string} date */
export async function loadWeek(date) {
  const room = shownRoom();
  if (!room) {
    return;
  }
  const firstDate = startOfWeek(date);
  const request = [room.id, firstDate].join();
  requested = request;
  // The days around the week are included, because a night may last past midnight.
  const [first, afterLast] = [daysAfter(firstDate, -1), daysAfter(firstDate, 8)];
  const [start, end] = [first, afterLast].map((each) => toInstant(each, '00:00').toISOString());
  const branch = branchPath(desk.branch);
  const [{ days, booking_rules: rules }, reservations] = await Promise.all([
    ask(`${branch}/bookingDays?area=${encodeURIComponent(room.area)}&from_date=${first}&day_count=9`),
    loadAllPages(
      `${branch}/reservations?seat_id=${room.id}&start_time=${start}&end_time=${end}&over=true`,
      'reservations',
    ),
  ]);
  if (request === requested) {
    loaded = { room: room.id, firstDate, days, rules, reservations };
  }
}

/** @param {() => void} onChosen */
export function roomPicker(onChosen) {
  const room = shownRoom();
  const choose = (/** @type {Event} */ event) => {
    localStorage.setItem(roomKey(), inputValue(event));
    onChosen();
  };
  const details = room && [
    areaName(room.area),
    sayCount('room.up-to', room.people),
    ...room.features.filter((each) => each !== 'group_room').map((each) => featureText(each, 'staff.has-')),
  ];
  return html`
    <select name="week-room" aria-label=${say('staff.has-group_room')} @change=${choose}>${branchRooms().map(
      ({ id }) => html`<option value=${id} .selected=${id === room?.id}>${sayOfSeat('staff.seat-named', id)}</option>`,
    )}</select>
    <small>${details?.join(' · ')}</small>`;
}

/** Renders the week that contains a date. @param {string} date */
export function weekGrid(date) {
  const room = shownRoom();
  if (!room || loaded?.room !== room.id || loaded.firstDate !== startOfWeek(date)) {
    return loading();
  }
  const { from, until, columns } = layOutWeek(loaded, room, libraryNow());
  const lengths = columns.flatMap(({ blocks }) =>
    blocks.filter((each) => each.reservation).map((each) => each.bottom - each.top),
  );
  const shortest = Math.max(Math.min(1, ...lengths), clickableHoursMin);
  return html`
    <div class="room-week" role="group" tabindex="0" aria-label=${say('week.title')}
        .style=${`--first: ${from}; --hours: ${until - from}; --shortest: ${shortest}`}>
      <div class="axis" aria-hidden="true">${Array.from(
        { length: until - from },
        // This date has no change of the clocks in any zone.
        (_, at) => html`<small>${formatHour(new Date(instantAt('2024-01-08', from + at)))}</small>`,
      )}</div>
      ${columns.map(
        ({ date: day, blocks }) => html`
        <h2 aria-current=${day === isoDate(libraryNow()) ? 'date' : nothing}>${dayName(day)}</h2>
        <div class="column" data-date=${day}>${blocks.map((each) => blockView(each, day, room))}</div>`,
      )}</div>`;
}

/** @param {string} date */
const dayName = (date) => formatShortDay(toInstant(date, '12:00'));

/** @param {number} start @param {number} end */
const timesText = (start, end) => `${formatClock(new Date(start))} – ${formatEnd(new Date(end), new Date(start))}`;

/** @param {Block} block @param {string} date @param {Seat} room */
function blockView(block, date, room) {
  const { kind, reason, reservation, start, end } = block;
  const position = `--top: ${block.top}; --bottom: ${block.bottom}`;
  if (reservation) {
    return reservationBlock(reservation, position);
  }
  const times = timesText(start, end);
  if (kind === 'free') {
    const label = say('week.reserve', { day: formatShortDay(new Date(start)), times });
    return html`<button class="vacant" .style=${position} aria-label=${label} title=${label}
      @click=${(/** @type {MouseEvent} */ event) => reserveAt(event, block, date, room)}></button>`;
  }
  const text =
    kind === 'closed'
      ? say(reason ? 'staff.closed-why' : 'staff.closed', { reason: reason ?? '' })
      : say(`week.${/** @type {'lent' | 'held' | 'turnover'} */ (kind)}`);
  return html`<p class=${`is-${kind}`} .style=${position} title="${text}, ${times}"
    ><span class=${kind === 'turnover' ? 'unseen' : nothing}>${text}</span><span class="unseen">, ${times}</span></p>`;
}

/** @param {import('../common/desk.js').Reservation} reservation @param {string} position */
function reservationBlock(reservation, position) {
  const { party, series_id: series, status } = reservation;
  const others = (party?.people ?? 1) - 1;
  const name = `${userName(reservation)}${others > 0 ? ` +${others}` : ''}`;
  const awaited =
    status === 'CONFIRMED'
    && (party?.approval_deadline ? say('week.needs-approval') : party?.confirm_deadline && say('week.needs-guests'));
  // A short block has room for one line, so a course's name comes first.
  const [title, ...notes] = [
    reservation.purpose,
    name,
    awaited,
    status === 'CHECKED_IN' && say('staff.is-here'),
    series && say('week.series'),
  ].filter(Boolean);
  const times = timesText(+parseTime(reservation.start_time), +parseTime(reservation.end_time));
  const label = [title, ...notes, formatShortDay(parseTime(reservation.start_time)), times].join(', ');
  return html`<button class="stay ${awaited ? 'pending' : status === 'COMPLETED' ? 'over' : ''}" .style=${position}
    data-reservation=${reservation.id} aria-label=${label} title=${label} @click=${() => openReservation(reservation)}
    ><b>${title}</b> ${notes.join(' · ')}</button>`;
}

/**
 * Opens the form for the clicked time. A key press has no position, so it chooses the start of the free time.
 * @param {MouseEvent} event @param {Block} free @param {string} date @param {Seat} room
 */
function reserveAt(event, free, date, room) {
  const { top, height } = /** @type {HTMLElement} */ (event.currentTarget).getBoundingClientRect();
  const hours = free.top + ((event.clientY - top) / height) * (free.bottom - free.top);
  const clicked = event.detail ? instantAt(date, Math.floor(hours / stepHours) * stepHours) : free.start;
  const from = clicked > free.start && clicked < free.end ? clicked : free.start;
  openBookingForm({
    seat: room.id,
    from: from > +libraryNow() ? new Date(from).toISOString() : undefined,
    until: new Date(Math.min(from + suggestedMillis, free.end)).toISOString(),
  });
}
