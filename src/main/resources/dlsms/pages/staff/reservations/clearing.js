/** Asks staff to clear the seats that were reported empty, and that nobody returned to. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatTimeOrDate, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { loadSeatsToClear, seatsToClear } from '../common/attention.js';
import { areaName, attempt, sayOfSeat, seatNameOf } from '../common/desk.js';

/** @typedef {import('../common/desk.js').Schemas['SeatToClear']} SeatToClear */

export const clearingItems = () =>
  seatsToClear().map(
    (each) => html`
    <li class="to-clear"><h3>${sayOfSeat('round.clear', each.seat_id, { area: areaName(each.area) })}</h3>
      <p class="small">${explanation(each)}</p>
      <button aria-label="${say('round.cleared')}: ${seatNameOf(each.seat_id)}" @click=${() => clear(each.seat_id)}>
        ${say('round.cleared')}</button></li>`,
  );

/** @param {SeatToClear} seat */
function explanation(seat) {
  /** @param {import('../../shared/base/words.js').Text} text @param {string | undefined} time */
  const sentence = (text, time) => time && say(text, { time: formatTimeOrDate(parseTime(time)) });
  return [
    sentence('round.empty-since', seat.report_time),
    sentence('round.released', seat.release_time) || say('round.ended'),
    sentence('round.taken', seat.taken_time) || sentence('round.next', seat.next_start_time),
  ]
    .filter(Boolean)
    .join(' ');
}

/** @param {number} seat */
const clear = (seat) =>
  attempt(
    async () => {
      await ask(`/v1/seats/${seat}:clear`, { verb: 'POST', body: {} });
      await loadSeatsToClear();
    },
    sayOfSeat('round.said-cleared', seat),
  );
