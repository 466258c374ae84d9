/** Says that no seat is free, and decides when the server is asked for alternatives. */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { textContext, isRoom, availability, areAllClosed } from '../../shared/domain/availability.js';
import { joinWaitlist } from '../actions/actions.js';
import * as mine from '../state/mine.js';
import { onDemand } from '../state/on-demand.js';
import * as place from '../state/place.js';
import { show } from '../state/render.js';
import { laterStartAction } from '../state/requested-period.js';
import * as selection from '../state/selection.js';

/** @typedef {import('../../shared/ui/seat-plan.js').Shown} Shown */
/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */

/** @param {import('../state/types.js').Seat} seat a taken seat @param {Wish} wish */
export const nearestSeatSuggestion = (seat, wish) =>
  mine.cachedAt
    ? nothing
    : onDemand(
        (views) => views.nearestSeat(seat, wish),
        () => nothing,
      );

/** Whether staff have closed the area's seats at a time. @param {Shown[]} seats @param {Date} at */
export const areSeatsClosed = (seats, at) =>
  areAllClosed(
    seats.map(({ seat }) => seat),
    at,
  );

/** The area and the start for which the user has asked to see other times. */
let askedFor = '';

/**
 * Everybody sees a full library when its seats are released. So the server is asked without a tap only if the plan has
 * a seat that is free for a part of the period, or a free one in another area.
 * @param {Wish} wish
 * @param {Shown[]} seats of the area
 * @param {boolean} offersAreas false if the main button already looks in other areas
 */
function otherChoices(wish, seats, offersAreas) {
  const freeAreas = [...((offersAreas && place.live?.seats.values()) || [])]
    .filter((seat) => seat.area !== place.area && availability(seat, wish, mine.reservations).kind === 'free')
    .map((seat) => seat.area);
  const matchingSeats = seats.filter((each) => each.fits);
  const subject = [place.branch, place.area, selection.start].join();
  const wasAsked = askedFor === subject;
  const showTimes = () => {
    askedFor = subject;
    show();
  };
  return wasAsked || freeAreas.length || matchingSeats.some((each) => each.now.kind === 'short')
    ? onDemand(
        (views) => views.otherChoices(wish, { freeAreas, wasAsked }),
        (status) => (wasAsked ? status : nothing),
      )
    : matchingSeats.length && !selection.isMoving && !areSeatsClosed(matchingSeats, wish.closing)
      ? html`<button class="main other-times" @click=${showTimes}>${say('out.other-times')}</button>`
      : nothing;
}

/**
 * Suggests another time, another area or the waitlist.
 * @param {Wish} wish
 * @param {Shown[]} seats of the area
 * @param {boolean} offersAreas
 */
export function noFreeSeatView(wish, seats, offersAreas) {
  if (wish.closing < wish.until) {
    const opening = laterStartAction(wish.closing);
    return html`<div class="none">
      ${opening ? html`<button class="main then" @click=${opening.act}>${opening.text}</button>` : nothing}</div>`;
  }
  const hasMatch = seats.some((each) => each.fits);
  return html`
    <div class="none">
      ${hasMatch ? nothing : html`<p>${say('out.no-match')}</p>`}
      ${otherChoices(wish, seats, offersAreas)}
      ${
        mine.waiting.length || selection.isMoving || areSeatsClosed(seats, wish.from) || !hasMatch
          ? nothing
          : html`<button class="wait" @click=${() => joinWaitlist(wish.from, wish.until)}>
            ${say('seats.wait', { context: textContext(seats.every(({ seat }) => isRoom(seat))) })}</button>`
      }
    </div>`;
}

/**
 * @param {Wish} wish
 * @param {Shown[]} seats of the area
 * @param {number} seatCount the requested number of adjacent seats, which is not available
 */
export const noAdjacentSeatsView = (wish, seats, seatCount) => html`
  <div class="none"><p>${say('several.none', { count: seatCount })}</p>
    <button class="main" @click=${() => {
      selection.chooseTogether(seatCount - 1);
      show();
    }}>
      ${seatCount > 2 ? say('several.together', { count: seatCount - 1 }) : say('several.alone')}</button>
    ${otherChoices(wish, seats, true)}
  </div>`;
