/** A reservation's card or row. A card shows the most likely action and check-out; the others are in its menu. */

import { html, nothing } from '../../lib/lit-html.js';
import {
  formatClock,
  daysUntil,
  shownDeadline,
  formatEnd,
  formatTimeLeft,
  formatPeriod,
  formatShortDay,
  parseTime,
  formatTimeOrDate,
} from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { isPending } from '../../shared/domain/availability.js';
import { nextStepOf, nextStepText, releasesSeat, withConditions } from '../../shared/domain/next-step.js';
import { withWholePeriods } from '../../shared/ui/periods.js';
import * as mine from '../state/mine.js';
import { areaName, seatTextValues, groupTextValues, locationText } from '../state/names.js';
import * as place from '../state/place.js';
import { refusalSlot } from '../state/refusal.js';
import * as selection from '../state/selection.js';
import { choicesFor, isInView } from './choices.js';
import { cardName, choose, menu, toggleMenu } from './menu.js';
import { partySection, pendingText } from './party.js';
import { entryRow, sheetIfOpen } from './rows.js';
import { groupOf, hasDeadline, isCheckInDue, sameBatch, timesOf } from './stay.js';

/** @typedef {import('../state/types.js').Reservation} Reservation */

/** @param {Reservation} reservation */
const stepText = (reservation) => nextStepText(nextStepOf(reservation), seatTextValues(reservation.seat_id).context);

/** @param {Reservation} reservation */
function status(reservation) {
  const { start, end, canCheckIn } = timesOf(reservation);
  const step = nextStepOf(reservation);
  if (step.kind === 'AUTOMATIC' || step.kind === 'CARRIED_OVER') {
    return stepText(reservation);
  }
  if (reservation.status === 'CHECKED_IN' && !reservation.away) {
    return say('mine.there', { time: formatClock(parseTime(reservation.check_in_time)), left: formatTimeLeft(end) });
  }
  const checkInBy = parseTime(step.by_time);
  const textValues = {
    ...seatTextValues(reservation.seat_id),
    time: formatEnd(shownDeadline(checkInBy), start),
    left: formatTimeLeft(checkInBy),
  };
  if (reservation.away) {
    return say(reservation.reported_empty ? 'empty.answer-by' : 'mine.back-by', textValues);
  }
  if (canCheckIn) {
    return say('mine.check-in-by', textValues);
  }
  const days = daysUntil(start);
  const startText =
    days === 1
      ? say('mine.begins-tomorrow', textValues)
      : say('mine.begins', { ...textValues, left: days ? sayCount('span.days', days) : formatTimeLeft(start) });
  return `${say('mine.reserved')} ${startText}`;
}

/**
 * Says what happens after the deadline that the status names.
 * @param {Reservation} reservation
 * @param {string} context
 */
function consequenceText(reservation, context) {
  const step = nextStepOf(reservation);
  return hasDeadline(reservation) && withConditions(releasesSeat(step) ? say('mine.released', { context }) : '', step);
}

/** Renders an offline notice with the time of the last update, or nothing while online. */
export function offlineNotice() {
  const lastUpdateTime =
    place.live?.mayBeStale() && place.live.isKnown ? new Date(place.live.lostAt ?? 0) : mine.cachedAt;
  return lastUpdateTime
    ? html`<p class="offline" role="status">
    ${say('mine.as-of', { day: formatShortDay(lastUpdateTime), time: formatClock(lastUpdateTime) })}</p>`
    : nothing;
}

/** Renders a note that a card's buttons are disabled because the page is offline. */
export const disabledOfflineNote = () =>
  mine.cachedAt ? html`<small class="why">${say('offline.waits')}</small>` : nothing;

/**
 * Whether a reservation is listed on the card of an earlier reservation in its series, rather than on a card of its
 * own. It gets its own card once check-in is possible, or if it continues another one at a different seat.
 * @param {Reservation} reservation
 */
const isLaterDate = (reservation) =>
  !timesOf(reservation).canCheckIn
  && sameBatch(reservation)[0].start_time !== reservation.start_time
  && !sameBatch(reservation).some((each) => each.end_time === reservation.start_time);

/** Returns the first reservation of each stay or series. @param {readonly Reservation[]} reservations */
const firstOfEach = (reservations) => reservations.filter((each) => groupOf(each)[0] === each && !isLaterDate(each));

/** If the reservation is the first of a series, returns the later ones. @param {Reservation} first */
const datesAfter = (first) =>
  sameBatch(first).filter((each, _, all) => all[0] === first && isLaterDate(each) && groupOf(each)[0] === each);

/** @param {Reservation} first */
export const seriesCard = (first) => reservationCard(first, datesAfter(first));

/** Renders one card for each stay or series. @param {Reservation[]} reservations */
export const reservationCards = (reservations) => firstOfEach(reservations).map(seriesCard);

/** Renders cards for the current stays, or else for the next one, and rows for the later ones. */
export function cardsAndRows() {
  const stays = firstOfEach(mine.reservations);
  const current = stays.filter((each, at) => !at || timesOf(each).canCheckIn);
  return {
    cards: current.map(seriesCard),
    rows: stays.filter((each) => !current.includes(each)).map(reservationRow),
  };
}

/** @param {Reservation} reservation */
function reservationRow(reservation) {
  const group = groupOf(reservation);
  const dates = datesAfter(reservation);
  const where = reservation.branch === place.branch ? areaName(reservation.area) : locationText(reservation);
  return entryRow(cardName(reservation), {
    start: reservation.start_time,
    end: reservation.end_time,
    title: seatsText(reservation),
    details: [
      ...(isPending(reservation) ? pendingText(reservation) : [where]),
      !isPending(reservation) && !hasDeadline(reservation) && stepText(reservation), // the usual check-in goes unsaid
      dates.length && sayCount('several.more-dates', dates.length),
    ],
    card: () =>
      menu(group, choicesFor(group), [
        html`<div>${facts(reservation)}${disabledOfflineNote()}</div>`,
        partySection(reservation),
        seriesDates(dates),
      ]),
    toggle: () => toggleMenu(reservation),
  });
}

/**
 * Renders the further dates of a series. Each links to its own card.
 * @param {Reservation[]} dates
 * @param {(date: Reservation) => unknown} describeDate
 */
export const laterDates = (dates, describeDate) =>
  dates.length
    ? html`
  <details class="dates"><summary>${sayCount('several.more-dates', dates.length)}</summary>
    <ul class="plain">${dates.map(
      (each) => html`
      <li><a href="/#mine/${each.first_id || each.id}">${formatPeriod(
        parseTime(each.start_time),
        parseTime(each.end_time),
      )}</a>
        <small>${describeDate(each)}</small></li>`,
    )}</ul></details>`
    : nothing;

/** @param {Reservation} reservation */
function seatsText(reservation) {
  const group = groupOf(reservation);
  return say(group.length > 1 ? 'several.title' : 'seats.seat', groupTextValues(group));
}

/** @param {Reservation[]} dates */
const seriesDates = (dates) => laterDates(dates, (date) => [seatsText(date), ...pendingText(date)].join(' · '));

/** Says where a reservation is, and what the user has to do next. @param {Reservation} reservation */
function facts(reservation) {
  const consequence = consequenceText(reservation, seatTextValues(reservation.seat_id).context);
  return html`
    <small class=${isInView(reservation) ? 'detail' : ''}>${locationText(reservation)}</small>
    ${reservation.reported_empty ? html`<p class="reported" role="alert">${say('empty.asks')}</p>` : nothing}
    ${pendingText(reservation).map((each) => html`<p class="status">${each}</p>`)}
    ${isPending(reservation) ? nothing : html`<p class="status">${status(reservation)}</p>`}
    ${consequence ? html`<small class="detail">${consequence}</small>` : nothing}
    ${mine.cachedAt ? html`<p class="code detail">${say('mine.code')} <b>${reservation.id}</b></p>` : nothing}`;
}

/**
 * Renders a card, and its menu if that is open. The bar below the plan hides the parts of class `detail`.
 * @param {Reservation} reservation one of `mine.reservations`
 * @param {Reservation[]} restOfSeries the further reservations of its series
 */
export function reservationCard(reservation, restOfSeries = []) {
  const group = groupOf(reservation);
  const name = cardName(reservation);
  const { start, end, hasBegun } = timesOf(reservation);
  const { seat, context } = groupTextValues(group);
  const [first, ...others] = choicesFor(group);
  const checkOut = others.find((each) => each.kind === 'END'); // it frees the seat for others, so it is never hidden
  const listed = others.filter((each) => each !== checkOut);
  const button = (/** @type {import('./choices.js').Choice} */ choice, /** @type {string} */ classes) => html`
    <button class=${classes} ?disabled=${!!mine.cachedAt} @click=${() => choose(reservation, choice)}>
      ${choice.text}</button>`;
  return html`
    <section class="card mine ${isCheckInDue(reservation) ? 'urgent' : ''} ${checkOut ? 'with-check-out' : ''}"
        aria-label=${say('mine.card', { context, seat: hasBegun ? seat : `${seat}, ${formatTimeOrDate(start)}` })}>
      <div class="grow">
        <h2><b>${seatsText(reservation)}</b> <span>${
          hasBegun ? say('mine.ends', { time: formatEnd(end) }) : withWholePeriods(formatPeriod(start, end))
        }</span></h2>
        ${facts(reservation)}
      </div>
      ${partySection(reservation)}
      ${button(first, first.isMain ? 'main next' : 'next')}
      ${checkOut ? button(checkOut, 'check-out') : nothing}
      <button class="options" aria-label=${say('mine.options')} title=${say('mine.options')}
        aria-expanded=${selection.openCard === name} ?disabled=${!!mine.cachedAt}
        @click=${() => toggleMenu(reservation)}>···</button>
      ${disabledOfflineNote()}
      ${refusalSlot(name)}
      ${seriesDates(restOfSeries)}
    </section>
    ${sheetIfOpen(name, () => menu(group, listed))}`;
}
