/** Shows the seats, times and areas that the server suggests instead of the user's choice. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatEnd, parseTime } from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { availability } from '../../shared/domain/availability.js';
import { whenLoaded } from '../../shared/ui/view-state.js';
import { reserveAll } from '../actions/actions.js';
import { moveOffer, resolveOverlap } from '../reservations/own-seat.js';
import { asksForPeople } from '../reservations/party.js';
import { suggestionPath } from '../state/ask-alternatives.js';
import { rulesAt, watchArea } from '../state/load.js';
import * as mine from '../state/mine.js';
import { areaName, seatName, seatTextValues } from '../state/names.js';
import { goToTab } from '../state/navigation.js';
import * as place from '../state/place.js';
import { createReader } from '../state/reads.js';
import { show } from '../state/render.js';
import { rulesAtRequestedStart, startAction } from '../state/requested-period.js';
import * as route from '../state/route.js';
import * as selection from '../state/selection.js';
import { favourites } from './choice.js';
import { filterFields } from './filter-fields.js';

/** @typedef {import('../state/types.js').Seat} Seat */
/** @typedef {import('../state/types.js').Schemas['Alternative']} Alternative */
/** @typedef {import('../state/ask-alternatives.js').Alternatives} Alternatives */
/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */

const favouritesMax = 200;

/** @type {(key: {subject: string, version: unknown}) => import('../../shared/ui/view-state.js').Read<Alternatives>} */
const readPath = createReader((subject) => ask(subject.split(' ')[0]));

/**
 * Reads the alternatives. They are read again after each action, and whenever the rules, the hours or the seats that
 * matter have changed.
 * @param {Wish} wish
 * @param {{seat?: Seat, old?: import('../state/types.js').Reservation}} [wanted] `old` would move with its times
 */
function read(wish, { seat, old = selection.isMoving ? selection.changing : undefined } = {}) {
  const moved = old ?? selection.changing;
  const path = suggestionPath(seat?.branch ?? place.branch, 'alternatives', {
    area: place.area,
    seat_id: seat?.id,
    moved_reservation_id: moved?.id,
    ...(old ? { end_time: old.end_time } : { start_time: wish.from, end_time: wish.until }),
    ...(route.desk ? {} : filters(Boolean(moved))),
  });
  const alternatives = readPath({ subject: `${path} ${mine.refreshes}`, version: place.rules });
  const found = alternatives.value;
  if (found) {
    const [before, now] = [planSummaries.get(found), planSummary(found, wish)];
    planSummaries.set(found, now);
    if (before && before !== now) {
      queueMicrotask(() => alternatives.start());
    }
  }
  return alternatives;
}

/** @type {WeakMap<Alternatives, string>} */
const planSummaries = new WeakMap();

/**
 * Returns what an answer depends on: when its seats are taken, and which areas have free or partly free seats.
 * @param {Alternatives} found @param {Wish} wish
 */
function planSummary({ seats: nearest, shorter, later, two_seats: twoSeats }, wish) {
  const seats = place.live?.seats;
  const suggested = [nearest[0], shorter, later, twoSeats].flatMap((each) => each?.reservations ?? []);
  const states = [...(seats?.values() ?? [])].map((seat) => `${seat.area} ${availability(seat, wish, []).kind}`);
  return JSON.stringify([suggested.map((each) => seats?.get(each.seat_id)?.taken), [...new Set(states)].sort()]);
}

/** @param {boolean} isMove */
const filters = (isMove) => ({
  ...filterFields(),
  ...(isMove ? { together: 1 } : {}),
  // No seat has the number 0, so without favourites nothing matches.
  only_seat_ids: selection.features.has('favourite') && [0, ...favourites()].slice(0, favouritesMax),
});

/** @param {Alternative} alternative */
const partsOf = ({ reservations }) =>
  reservations.map(({ seat_id: seat, start_time: start, end_time: end }) => ({
    seat_id: seat,
    start_time: parseTime(start),
    end_time: parseTime(end),
  }));

/** @param {Alternative} alternative */
const seatOf = ({ reservations }) => place.live?.seats.get(reservations[0].seat_id);

/** @param {{start_time: Date, end_time: Date}} period */
const chooseLength = ({ start_time: start, end_time: end }) => selection.chooseMinutes((+end - +start) / 60_000);

/** Whether the seat's sheet must be opened, because one tap can't reserve it. @param {Alternative} alternative */
function needsSheet(alternative) {
  const seat = seatOf(alternative);
  const rules = seat?.area === place.area ? rulesAtRequestedStart() : rulesAt(seat ?? {});
  return selection.changing || alternative.needs_party || alternative.walk_in || (seat && asksForPeople(seat, rules));
}

/** @param {Alternative} alternative @param {Wish} wish */
function take(alternative, wish) {
  const parts = partsOf(alternative);
  if (!needsSheet(alternative)) {
    reserveAll(parts);
    return;
  }
  if (route.desk) {
    goToTab('seats');
  }
  if (alternative.area !== place.area) {
    watchArea(alternative.area);
  }
  if (parts[0].end_time < wish.until) {
    chooseLength(parts[0]);
  }
  selection.chooseSeat(parts[0].seat_id);
  show();
}

/** Skips the seats that were taken since the answer. @param {Alternative[]} seats @param {Wish} wish */
const firstFree = (seats, wish) =>
  seats.find((each) => {
    const seat = seatOf(each);
    return seat && availability(seat, wish, mine.reservations).kind !== 'taken';
  });

/** @param {Alternative} alternative */
const nameValues = ({ reservations }) => ({
  ...seatTextValues(reservations[0].seat_id),
  seat: reservations.map((each) => seatName(each.seat_id)).join(', '),
});

/** @param {Alternative} alternative @param {Wish} wish */
const untilText = (alternative, wish) =>
  say('desk.reserve-next', {
    ...nameValues(alternative),
    time: formatEnd(partsOf(alternative)[0].end_time, wish.from),
  });

/**
 * Suggests the seat nearest to a taken one, in its sheet or at the scanned desk.
 * @param {Seat} seat @param {Wish} wish
 */
export function nearestSeat(seat, wish) {
  const { old, until } = resolveOverlap(seat, wish.from, wish.until);
  const found = read({ ...wish, until }, { seat, old }).value;
  const best = found && (firstFree(found.seats, wish) ?? (route.desk ? found.shorter : undefined));
  const other = best && seatOf(best);
  if (!best || !other) {
    const isNone = found && route.desk && !found.seats.length && !best;
    return isNone ? html`<p>${say('desk.none', seatTextValues(seat.id))}</p>` : nothing;
  }
  const values = nameValues(best);
  const text = route.desk ? untilText(best, wish) : say(best.beside ? 'out.beside' : 'out.nearest', values);
  return html`
    ${
      best.area !== seat.area
        ? html`<p>${say('desk.next-area', { ...values, area: areaName(best.area) })}</p>`
        : route.desk
          ? html`<p>${say('desk.next', values)}</p>`
          : nothing
    }
    ${
      old
        ? moveOffer(old, other, say('out.move', values))
        : best.walk_in && route.desk
          ? html`<p class="small">${say('rule.only-sitting-down')}</p>`
          : html`<button class="main wide beside" @click=${() => take(best, wish)}>${text}</button>`
    }`;
}

/** @param {Alternative} alternative @param {Wish} wish */
function twoSeatsButton(alternative, wish) {
  const [first, second] = partsOf(alternative);
  return html`
    <button class="main two-seats" @click=${() => reserveAll([first, second])}>${say('out.two-seats', {
      first: seatName(first.seat_id),
      change: formatEnd(first.end_time, wish.from),
      second: seatName(second.seat_id),
      time: formatEnd(second.end_time, wish.from),
    })}</button>
    ${rulesAtRequestedStart().checkIn?.automatic ? nothing : html`<small>${say('out.two-check-ins')}</small>`}`;
}

/** @param {Alternative} alternative */
function laterButton(alternative) {
  const [period] = partsOf(alternative);
  const { text, act } = startAction(period.start_time);
  const choose = () => {
    chooseLength(period);
    act();
  };
  return html`<button class="then" @click=${choose}>${text}</button>`;
}

/**
 * Suggests two seats in a row, a shorter stay, a later start and another area.
 * @param {Wish} wish
 * @param {{freeAreas: string[], wasAsked: boolean}} view the other areas in which the plan has a free seat, and whether
 *     the user has asked, and so must be told that there is nothing
 */
export function otherChoices(wish, { freeAreas, wasAsked }) {
  const alternatives = read(wish);
  const view = (/** @type {Alternatives} */ { two_seats: twoSeats, shorter, later, areas }) => {
    const area = areas.find((each) => freeAreas.includes(each.area));
    const choices = [
      twoSeats && !twoSeats.needs_party && twoSeatsButton(twoSeats, wish),
      shorter && html`<button class="shorter" @click=${() => take(shorter, wish)}>${untilText(shorter, wish)}</button>`,
      later && laterButton(later),
      area
        && html`<button @click=${() => watchArea(area.area)}>
          ${sayCount('seats.there', area.free_count, { area: areaName(area.area) })}</button>`,
    ].filter(Boolean);
    return choices.length || !wasAsked ? choices : html`<p role="status">${say('out.nothing')}</p>`;
  };
  return wasAsked ? whenLoaded(alternatives, view) : alternatives.value ? view(alternatives.value) : nothing;
}
