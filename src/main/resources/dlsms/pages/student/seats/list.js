/** Shows an area's seats as a list, as a text alternative to the plan. Each group room has a timeline. */

import { html, nothing } from '../../lib/lit-html.js';
import { featureName } from '../../shared/domain/features.js';
import { byName, sayCount, say } from '../../shared/base/words.js';
import { isRoom, seatLabel } from '../../shared/domain/availability.js';
import { seatStateText } from '../../shared/ui/seat-plan.js';
import { seatTextValues } from '../state/names.js';
import { show } from '../state/render.js';
import { canReserve, endForSeat, rulesAtRequestedStart } from '../state/requested-period.js';
import { dayAxis, dayBar } from './day.js';
import { pictureDescription, roomPhoto } from './pictures.js';
import { featuresOf } from './rooms.js';
import { openSheet } from './sheet.js';

/** @typedef {import('../../shared/ui/seat-plan.js').Shown} Shown */
/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */

/** The number of rows shown initially, and added each time the user asks for more. */
const rowsPerStep = 60;
let shownRowCount = rowsPerStep;

const order = { yours: 0, free: 1, short: 2, offered: 3, taken: 4, lent: 5, closed: 6 };

/** @param {Shown[]} seats @param {Shown[]} chosenSeats @param {Wish} wish */
export function seatList(seats, chosenSeats, wish) {
  const matchingSeats = seats
    .filter((each) => each.fits)
    .sort(
      (one, other) => order[one.now.kind] - order[other.now.kind] || byName(seatLabel(one.seat), seatLabel(other.seat)),
    );
  const hasAxis = wish.closing > wish.from && matchingSeats.some(({ seat }) => isRoom(seat));
  return html`
    <div class="list">${hasAxis ? html`<div class="hours">${dayAxis(wish.from)}</div>` : nothing}
    <ul class="rows" aria-label=${say('seats.list')}>
      ${matchingSeats
        .slice(0, shownRowCount)
        .map((each) => (isRoom(each.seat) ? roomRow : row)(each, chosenSeats.includes(each), wish))}
    </ul>
    ${
      hasAxis && chosenSeats.length
        ? html`
      <p class="key small" aria-hidden="true"><i class="yours"></i>${say('room.your-time')}</p>`
        : nothing
    }
    ${
      matchingSeats.length > shownRowCount
        ? html`
      <button class="further" @click=${() => {
        shownRowCount += rowsPerStep;
        show();
      }}>
        ${say('seats.more-rows')}</button>`
        : nothing
    }</div>`;
}

/** @param {Shown} shown @param {boolean} isChosen */
const row = ({ seat, now: seatState }, isChosen) => html`
  <li data-seat=${seat.id}><button aria-pressed=${isChosen} @click=${() => openSheet(seat)}>
    <i class=${seatState.kind}></i><b>${seatLabel(seat)}</b>
    <span class="grow">${seatStateText(seatState)}<small>${featuresOf(seat).map(featureName).join(' · ')}</small></span>
  </button></li>`;

/** @param {Shown} shown @param {boolean} isChosen @param {Wish} wish */
function roomRow({ seat, now: seatState }, isChosen, wish) {
  const details = [
    sayCount('room.up-to', seat.people),
    ...featuresOf(seat).map(featureName),
    ...(rulesAtRequestedStart().approval_hours ? [say('room.needs-approval')] : []),
  ];
  const until = isChosen && canReserve({ now: seatState }, wish) ? endForSeat(wish, seatState) : wish.from;
  return html`
    <li data-seat=${seat.id}><button class="group-room" aria-pressed=${isChosen} @click=${() => openSheet(seat)}>
      ${roomPhoto(seat)}
      <span class="grow"><b>${say('seats.seat', seatTextValues(seat.id))}</b><small>${details.join(' · ')}</small>
        ${pictureDescription(seat.picture)}</span>
      <small class="state ${seatState.kind}">${
        seatState.kind === 'free' ? say('seats.free') : seatStateText(seatState)
      }</small>
      ${seatState.kind === 'closed' && !seatState.until ? nothing : dayBar(seat, wish.from, until)}
    </button></li>`;
}
