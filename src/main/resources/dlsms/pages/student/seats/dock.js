/** The bar below the plan. It holds only the user's next action, and grows into a sheet for a seat or the time. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatPeriod, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { hasPressingOffer, overlaps } from '../../shared/domain/availability.js';
import { withWholePeriods } from '../../shared/ui/periods.js';
import { reservationCard } from '../reservations/card.js';
import { entryCardFor } from '../reservations/draw-entries.js';
import { isCheckInDue } from '../reservations/stay.js';
import { waitlistCards } from '../reservations/waits.js';
import * as feedback from '../state/feedback.js';
import * as mine from '../state/mine.js';
import { seatTextValues } from '../state/names.js';
import { goToTab } from '../state/navigation.js';
import { onDemand } from '../state/on-demand.js';
import * as place from '../state/place.js';
import { refusalSlot } from '../state/refusal.js';
import { show } from '../state/render.js';
import { isPlanningAhead, openingDay, drawEntryOn } from '../state/requested-period.js';
import * as selection from '../state/selection.js';
import { requestedSeatCount } from './together.js';
import { timeSheet } from './when.js';

/** @typedef {import('../../shared/ui/seat-plan.js').Shown} Shown */
/** @typedef {import('../../shared/domain/availability.js').Wish} Wish */

/** @param {Wish} wish @param {Shown} [chosenSeat] */
export const timePicker = (wish, chosenSeat) =>
  selection.isPickingTime ? timeSheet(wish, closeSheet, chosenSeat) : nothing;

/** @param {selection.Series} series */
const seriesView = (series) =>
  html`<div class="alone">${onDemand(({ seriesSheet }) => seriesSheet(series, closeSheet))}</div>`;

/** Closes the topmost sheet, and returns the focus to the control that opens it. */
export function closeSheet() {
  if (selection.series) {
    selection.chooseSeries(undefined);
    show();
    requestAnimationFrame(() => /** @type {HTMLElement | null} */ (document.querySelector('.repeat'))?.focus());
    return;
  }
  const opener = document.querySelector(
    selection.isPickingTime
      ? '.when'
      : `[data-seat="${selection.chosen}"] button, :is(.entry, .options)[aria-expanded=true]`,
  );
  if (selection.isPickingTime) {
    selection.closeTimePicker();
  } else {
    selection.clearSeat();
  }
  selection.closeCard();
  /** @type {HTMLElement | null} */ (opener)?.focus();
  show();
}

/**
 * @param {Wish} wish
 * @param {Shown[]} area all seats of the area
 * @param {unknown} reserveControls the controls for reserving, which are shown unless something else comes first
 */
export function dock(wish, area, reserveControls) {
  const isOffline = mine.cachedAt || place.live?.mayBeStale(); // seat sheets are not shown offline
  const chosenSeat = isOffline ? undefined : area.find(({ seat }) => seat.id === selection.chosen);
  const userCard = selection.changing || chosenSeat ? undefined : ownCard(wish, area);
  const chosenReservation =
    chosenSeat?.now.kind === 'yours'
    && !selection.changing
    && mine.reservations.find((each) => each.seat_id === selection.chosen && overlaps(each, wish.from, wish.until));
  return html`
    <div class="dock ${chosenSeat || selection.isPickingTime ? 'raised' : ''} ${selection.openCard ? 'on-top' : ''}">
      ${selection.changing ? changeBanner(selection.changing) : nothing}
      ${timePicker(wish, chosenSeat)}
      ${chosenSeat && selection.series ? seriesView(selection.series) : nothing}
      ${feedback.outcome?.isTrue() && !chosenSeat ? html`<p class="outcome">${feedback.outcome.text}</p>` : nothing}
      ${userCard ?? reserveControls}
      ${chosenReservation ? reservationCard(chosenReservation) : nothing}
      ${refusalSlot('main')}
    </div>`;
}

/**
 * Renders the most pressing of the user's cards: one that needs an answer, or else the one for the selected time.
 * @param {Wish} wish
 * @param {Shown[]} area
 */
function ownCard(wish, area) {
  const reportedStay = mine.reservations.find((each) => each.reported_empty);
  const offer = mine.waiting.find((each) => hasPressingOffer(each, wish));
  const stay =
    mine.reservations.find((each) => isCheckInDue(each) && !isPlanningAhead())
    ?? mine.reservations.find((each) => overlaps(each, wish.from, wish.until));
  const entry = mine.waiting.find((each) => isWaitingFor(each, wish));
  if (reportedStay) {
    return reservationCard(reportedStay);
  }
  if (offer && (offer.offer_end_time || !stay || !isCheckInDue(stay))) {
    return waitlistCards([offer]);
  }
  if (requestedSeatCount(area.map(({ seat }) => seat)) > 1) {
    // the user is looking for further seats
    return undefined;
  }
  if (stay) {
    return reservationCard(stay);
  }
  if (selection.start && drawEntryOn(openingDay(wish.from))) {
    return entryCardFor(wish.from);
  }
  return entry && waitlistCards([entry]);
}

/**
 * Whether a waitlist entry is for the area and time on the page.
 * @param {import('../state/types.js').WaitlistEntry} entry @param {Wish} wish
 */
function isWaitingFor({ branch, area, seat_id: seat, desired_time: start, desired_end_time: end }, { from, until }) {
  return (
    branch === place.branch
    && (place.live?.seats.get(seat)?.area || area || place.area) === place.area
    && (end ? overlaps({ start_time: start, end_time: end }, from, until) : !selection.start)
  );
}

/** @param {import('../state/types.js').Reservation} old */
const changeBanner = ({ seat_id: seat, start_time: start, end_time: end }) => html`
  <section class="row changing" aria-label=${say('change.act')}>
    <p class="grow">${withWholePeriods(
      say('change.title', {
        ...seatTextValues(seat),
        when: formatPeriod(parseTime(start), parseTime(end)),
      }),
    )}</p>
    <button class="quiet" @click=${() => goToTab('mine')}>${say('change.keep')}</button>
  </section>`;
