/** Shows an area's seats as a list, as a text alternative to the plan. */

import { html, nothing } from '../../lib/lit-html.js';
import { words } from '../../room.js';
import { isRoom, nameOf } from '../../standing.js';
import { byName, say } from '../../words.js';
import { featureName } from './header.js';
import { page, show } from '../page.js';
import { featuresOf } from './rooms.js';

/** The number of rows shown initially, and added each time the user asks for more. */
const rowsMore = 60;
let rows = rowsMore;

const order = { yours: 0, free: 1, short: 2, offered: 3, taken: 4, lent: 5, closed: 6 };

/** @param {import('../../room.js').Shown[]} seats @param {import('../../room.js').Shown[]} chosen */
export function list(seats, chosen) {
  const fitting = seats.filter((each) => each.fits)
    .sort((one, other) => order[one.now.kind] - order[other.now.kind] || byName(nameOf(one.seat), nameOf(other.seat)));
  return html`
    <div class="list"><ul class="rows" aria-label=${say('seats.list')}>
      ${fitting.slice(0, rows).map((each) => row(each, chosen.includes(each)))}
    </ul>
    ${fitting.length > rows ? html`
      <button class="further" @click=${() => { rows += rowsMore; show(); }}>
        ${say('seats.more-rows')}</button>` : nothing}</div>`;
}

/** @param {import('../page.js').Seat} seat */
const about = (seat) =>
  [...(isRoom(seat) ? [say('room.for', { people: seat.people ?? 1 })] : []), ...featuresOf(seat).map(featureName)];

/** @param {import('../../room.js').Shown} shown @param {boolean} isChosen */
const row = ({ seat, now }, isChosen) => html`
  <li><button aria-pressed=${isChosen} @click=${() => { page.chosen = seat.id; show(); }}>
    <i class=${now.kind}></i><b>${nameOf(seat)}</b>
    <span class="grow">${words(now)}<small>${about(seat).join(' · ')}</small></span>
  </button></li>`;
