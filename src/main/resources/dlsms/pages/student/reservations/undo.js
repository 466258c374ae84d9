/** The undo bar for the last action. It stays until the next action, because users need time to notice a mistake. */

import { html, nothing } from '../../lib/lit-html.js';
import { libraryNow, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { overlaps } from '../../shared/domain/availability.js';
import * as feedback from '../state/feedback.js';
import * as mine from '../state/mine.js';
import * as place from '../state/place.js';
import { show } from '../state/render.js';

/** @param {import('../state/types.js').Reservation} freed */
const isOfferedToWaitlist = ({ seat_id: seat, start_time: start, end_time: end }) =>
  place.live?.seats.get(seat)?.taken?.some((each) => each.offered && overlaps(each, parseTime(start), parseTime(end)));

export function undoBar() {
  const undo = feedback.undo;
  if (!undo || undo.isDone?.() || undo.freed.some((each) => parseTime(each.end_time) <= libraryNow())) {
    return nothing;
  }
  const isSeatOffered = undo.freed.some(isOfferedToWaitlist);
  return html`
    <section class="undo row" aria-label=${say('undo.title')}>
      <p class="grow" id="undone">${undo.text}${isSeatOffered ? html`<br>${say('undo.offered')}` : nothing}</p>
      ${
        isSeatOffered || undo.isPossible?.() === false
          ? nothing
          : html`<button class="quiet again" aria-describedby="undone" ?disabled=${!!mine.cachedAt}
        @click=${undo.act}>${say('undo.act')}</button>`
      }
      <button class="quiet" aria-label=${say('seats.close')}
        @click=${() => {
          feedback.offerUndo(undefined);
          show();
        }}>✕</button>
    </section>`;
}
