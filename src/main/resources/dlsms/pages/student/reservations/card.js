/** A reservation's card. The most likely action and check-out are always visible; the others are under "Options". */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import {
  formatClock,
  daysUntil,
  shownDeadline,
  formatEnd,
  formatTimeLeft,
  libraryNow,
  formatPeriod,
  formatShortDay,
  formatMinutes,
  parseTime,
  formatTimeOrDate,
} from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { isReported, overlaps, isPending } from '../../shared/domain/availability.js';
import { nextStepOf, nextStepText, releasesSeat, withConditions } from '../../shared/domain/next-step.js';
import { extensionMinutesFor } from '../../shared/domain/slots.js';
import { changePresence, changeEnd, cancelOrCheckOut, reportProblem } from '../actions/actions.js';
import { rulesAt, showSeatOnPlan } from '../state/load.js';
import * as mine from '../state/mine.js';
import { seatTextValues, groupTextValues, locationText } from '../state/names.js';
import { goToTab } from '../state/navigation.js';
import * as place from '../state/place.js';
import { refusalSlot } from '../state/refusal.js';
import { show } from '../state/render.js';
import * as route from '../state/route.js';
import * as selection from '../state/selection.js';
import { partySection, pendingText } from './party.js';
import { entryRow, inSheetIfOpen, toggleCard } from './rows.js';

/** @typedef {import('../state/types.js').Reservation} Reservation */
/** @typedef {import('dlsms/api').components['schemas']['SeatAction']} SeatAction */
/**
 * @typedef {object} Choice
 * @property {string} text
 * @property {string} [why] the reason, if the action is not allowed
 * @property {boolean} [isPlain] whether the button is shown without emphasis
 * @property {boolean} [isCheckOut] checking out frees the seat for others, so it is never hidden under "Options"
 * @property {() => void} act
 */

const minute = 60_000;

/** If less than this time remains, extending the reservation becomes the main action, unless the seat is taken. */
const endsSoonMillis = 20 * minute;
const extensionMinutes = 30;

/** The open "Options" menu. */
const optionsMenu = {
  /** Whether it shows the form that asks what is broken. */
  isAskingWhat: false,
  /**
   * The actions currently available at the seat. Empty until loaded.
   * @type {SeatAction[]}
   */
  actions: [],
};

/**
 * Returns the refusal message of an action, or undefined if the action is allowed or not loaded.
 * @param {SeatAction | undefined} action
 */
export function refusalMessage(action) {
  if (!action || action.allowed) {
    return undefined;
  }
  const refusal = { reason: action.reason, detail: action.text, details: action.details };
  return new Problem(400, refusal).message;
}

/** @param {Reservation} reservation */
const cardName = ({ id }) => `reservation-${id}`;

/** @param {Reservation} reservation */
async function toggleOptions(reservation) {
  Object.assign(optionsMenu, { actions: [], isAskingWhat: false });
  toggleCard(cardName(reservation));
  if (selection.openCard && !mine.cachedAt) {
    const answer = await ask(`/v1/seats/${reservation.seat_id}/actions`).catch(() => ({}));
    optionsMenu.actions = answer.reservation_id === reservation.id ? answer.actions : [];
    show();
  }
}

/** @param {Reservation} reservation */
function timesOf(reservation) {
  const start = parseTime(reservation.start_time);
  const end = parseTime(reservation.end_time);
  const { from_time: fromTime } = nextStepOf(reservation);
  const earlyCheckInMillis = (rulesAt(reservation).check_in_early_minutes ?? 0) * minute;
  return {
    start,
    end,
    canCheckIn: (fromTime ? +parseTime(fromTime) : +start - earlyCheckInMillis) <= +libraryNow(),
    hasBegun: start <= libraryNow(),
  };
}

/**
 * Returns the user's reservations from the same batch as the given reservation.
 * @param {Reservation} reservation
 */
const sameBatch = (reservation) =>
  mine.reservations.filter((each) => (each.series_id || each.id) === (reservation.series_id || reservation.id));

/**
 * Returns the reservations that share this reservation's card: those with the same batch, times and status.
 * @param {Reservation} reservation
 */
const groupOf = (reservation) =>
  sameBatch(reservation).filter((each) =>
    /** @type {const} */ (['start_time', 'end_time', 'status', 'away', 'reported_empty']).every(
      (field) => each[field] === reservation[field],
    ),
  );

/** @param {Reservation} reservation */
function showOnPlan(reservation) {
  selection.chooseView(reservation.group_room ? 'rooms' : 'desks', false);
  goToTab('seats');
  showSeatOnPlan(reservation);
}

/** @param {Reservation} reservation */
function beginChange(reservation) {
  goToTab('seats');
  showSeatOnPlan(reservation);
  selection.change(reservation);
  selection.clearSeat();
  selection.openTimePicker();
}

/**
 * Returns the available actions, most likely first.
 * @param {Reservation[]} group
 * @returns {Choice[]}
 */
function availableActions(group) {
  const [reservation] = group;
  const { end, canCheckIn, hasBegun } = timesOf(reservation);
  const rules = rulesAt(reservation);
  const refusalFor = (/** @type {string} */ kind) =>
    refusalMessage(optionsMenu.actions.find((each) => each.kind === kind));
  const breakMinutes = rules.away_minutes ?? rules.meal_away_minutes;
  const checkIn = { text: say('mine.check-in'), act: () => changePresence(group, 'checkIn') };
  const endBreak = { text: say(reservation.reported_empty ? 'empty.still-here' : 'mine.back'), act: checkIn.act };
  const takeBreak = {
    text: say('mine.away', { span: formatMinutes(breakMinutes ?? 0) }),
    why: refusalFor('STEP_AWAY'),
    act: () => changePresence(group, 'stepAway'),
    isPlain: true,
  };
  const addedMinutes = extensionMinutesFor(rules, end, extensionMinutes);
  const extendedEnd = new Date(end.getTime() + addedMinutes * minute);
  const extend = {
    text: say('mine.extend', { span: formatMinutes(addedMinutes) }),
    why: refusalFor('EXTEND'),
    act: () => changeEnd(group, extendedEnd),
  };
  const finish = { text: say('mine.end'), isPlain: true, isCheckOut: true, act: () => cancelOrCheckOut(group) };
  const perSeatActions =
    group.length === 1
      ? []
      : group.map((each) => ({
          text: say('several.give-back', seatTextValues(each.seat_id)),
          act: () => cancelOrCheckOut([each]),
        }));
  const isAutomatic = nextStepOf(reservation).kind === 'AUTOMATIC';
  if (reservation.status !== 'CHECKED_IN') {
    const series = sameBatch(reservation).filter((each) => each.status !== 'CHECKED_IN');
    const edit =
      group.length > 1
        ? { text: say('mine.on-plan'), act: () => showOnPlan(reservation) }
        : { text: say('change.act'), isPlain: true, act: () => beginChange(reservation) };
    const cancelAll = { text: say('several.cancel', { count: series.length }), act: () => cancelOrCheckOut(series) };
    const seat = place.live?.seats.get(reservation.seat_id);
    const isExcused =
      isAutomatic || reservation.interrupted || (seat && isReported(seat, parseTime(reservation.start_time)));
    const countsAsNoShow =
      hasBegun && rules.late_cancel_counts && rules.no_shows_max && !isPending(reservation) && !isExcused;
    return [
      ...(canCheckIn && !isAutomatic && !isPending(reservation) ? [checkIn] : []),
      ...(hasBegun ? [] : [edit]),
      { ...extend, isPlain: true },
      { text: say(countsAsNoShow ? 'rule.cancel-as-missed' : 'mine.cancel'), act: finish.act },
      ...(series.length > group.length ? [cancelAll] : []),
      ...perSeatActions,
    ];
  }
  if (reservation.away) {
    return [endBreak, finish];
  }
  const shouldOfferExtension =
    end.getTime() - libraryNow().getTime() < endsSoonMillis
    && !group.some((each) => {
      const seat = place.live?.seats.get(each.seat_id);
      const turnovers = seat?.turnovers?.filter((slot) => slot.turnover_before) ?? [];
      return [...(seat?.taken ?? []), ...turnovers].some((slot) => overlaps(slot, end, extendedEnd));
    });
  return [
    ...(shouldOfferExtension ? [extend] : []),
    ...(breakMinutes ? [takeBreak] : []),
    finish,
    ...(shouldOfferExtension ? [] : [extend]),
    ...perSeatActions,
  ];
}

/**
 * Returns the actions that report a problem with the seat. They are available whenever a check-in is.
 * @param {Reservation[]} group
 * @returns {Choice[]}
 */
function reportActions(group) {
  const [reservation] = group;
  if (!timesOf(reservation).canCheckIn || isPending(reservation)) {
    return [];
  }
  return group.length > 1
    ? group.map((each) => ({
        text: say('problem.occupied-one', seatTextValues(each.seat_id)),
        act: () => reportProblem(each, 'OCCUPIED'),
      }))
    : [
        { text: say('problem.occupied', groupTextValues(group)), act: () => reportProblem(reservation, 'OCCUPIED') },
        { text: say('problem.broken', groupTextValues(group)), act: askWhatIsBroken },
      ];
}

function askWhatIsBroken() {
  optionsMenu.isAskingWhat = true;
  show();
  requestAnimationFrame(() => /** @type {HTMLElement | null} */ (document.querySelector('.choices input'))?.focus());
}

/** @param {Reservation} reservation */
function brokenForm(reservation) {
  const send = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    reportProblem(reservation, 'BROKEN', /** @type {HTMLFormElement} */ (event.target).description.value);
  };
  return html`
    <form class="choices" @submit=${send}>
      <label>${say('problem.what')}<input name="description" maxlength="200" autocomplete="off"></label>
      <button class="main">${say('problem.send')}</button></form>`;
}

/** Whether the user has to check in or come back, now or later. @param {Reservation} reservation */
const hasDeadline = (reservation) =>
  ['CHECK_IN', 'RETURN'].includes(nextStepOf(reservation).kind ?? '') && !isPending(reservation);

/**
 * Whether the user can check in now, and loses the seat unless they do.
 * @param {Reservation} reservation
 */
export const isCheckInDue = (reservation) => hasDeadline(reservation) && timesOf(reservation).canCheckIn;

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
 * own. Once check-in is possible, the reservation gets its own card.
 * @param {Reservation} reservation
 */
const isLaterDate = (reservation) =>
  !timesOf(reservation).canCheckIn && sameBatch(reservation)[0].start_time !== reservation.start_time;

/** Returns the first reservation of each stay or series. @param {readonly Reservation[]} reservations */
const firstOfEach = (reservations) => reservations.filter((each) => groupOf(each)[0] === each && !isLaterDate(each));

/** If the reservation is the first of a series, returns the later ones. @param {Reservation} first */
const datesAfter = (first) =>
  sameBatch(first).filter((each, _, all) => all[0] === first && isLaterDate(each) && groupOf(each)[0] === each);

/** @param {Reservation} first */
const seriesCard = (first) => reservationCard(first, datesAfter(first));

/** Renders one card for each stay or series. @param {Reservation[]} reservations */
export const reservationCards = (reservations) => firstOfEach(reservations).map(seriesCard);

/** Renders cards for the current stays, or else for the next one, and rows for the later ones. */
export function cardsAndRows() {
  const stays = firstOfEach(mine.reservations);
  const current = stays.filter((each, at) => !at || timesOf(each).canCheckIn);
  return {
    cards: current.map((each) => inSheetIfOpen(cardName(each), seriesCard(each))),
    rows: stays.filter((each) => !current.includes(each)).map(reservationRow),
  };
}

/** @param {Reservation} reservation */
function reservationRow(reservation) {
  const count = datesAfter(reservation).length;
  return entryRow(cardName(reservation), {
    start: reservation.start_time,
    end: reservation.end_time,
    title: seatsText(reservation),
    details: [
      locationText(reservation),
      ...pendingText(reservation),
      !isPending(reservation) && stepText(reservation),
      count ? sayCount('several.more-dates', count) : '',
    ],
    card: seriesCard(reservation),
    toggle: () => toggleOptions(reservation),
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

/**
 * Renders a card. The bar below the plan hides the parts of class `detail` until the options are opened.
 * @param {Reservation} reservation one of `mine.reservations`
 * @param {Reservation[]} restOfSeries the further reservations of its series
 */
export function reservationCard(reservation, restOfSeries = []) {
  const group = groupOf(reservation);
  const { start, end, hasBegun } = timesOf(reservation);
  const { seat, context } = groupTextValues(group);
  const kind = group.length > 1 ? 'several' : context ? 'room' : 'mine';
  const isInView = reservation.branch === place.branch && reservation.area === place.area;
  const [mainAction, ...otherActions] = [...availableActions(group), ...reportActions(group)];
  const checkOut = otherActions.find((each) => each.isCheckOut);
  const isOpen = selection.openCard === cardName(reservation) && !mine.cachedAt;
  // If the card covers several seats and their reservations have not begun, the button that shows the plan appears
  // under "Options" rather than on the card itself.
  const hidesPlanButton = route.desk || (route.tab === 'seats' && isInView) || (group.length > 1 && !hasBegun);
  const consequence = consequenceText(reservation, context);
  const elapsedMillis = libraryNow().getTime() - start.getTime();
  const progress = Math.min(Math.max(elapsedMillis / (end.getTime() - start.getTime()), 0), 1);
  return html`
    <section class="card mine ${isCheckInDue(reservation) ? 'urgent' : ''} ${isOpen ? 'open' : ''}
        ${checkOut ? 'with-check-out' : ''}"
        aria-label=${say('mine.card', { context, seat: hasBegun ? seat : `${seat}, ${formatTimeOrDate(start)}` })}>
      <div class="grow">
        <h2>${
          hasBegun
            ? say(`${kind}.until`, { seat, time: formatEnd(end) })
            : say(`${kind}.when`, { seat, when: formatPeriod(start, end) })
        }</h2>
        <p class="where ${isInView ? 'detail' : ''}">${locationText(reservation)}</p>
        ${reservation.reported_empty ? html`<p class="reported" role="alert">${say('empty.asks')}</p>` : nothing}
        ${pendingText(reservation).map((each) => html`<small>${each}</small>`)}
        ${isPending(reservation) ? nothing : html`<small class="status">${status(reservation)}</small>`}
        ${consequence ? html`<small class="detail">${consequence}</small>` : nothing}
        ${mine.cachedAt ? html`<p class="code detail">${say('mine.code')} <b>${reservation.id}</b></p>` : nothing}
      </div>
      ${partySection(reservation)}
      <button class=${mainAction.isPlain ? 'next' : 'main next'} ?disabled=${!!mine.cachedAt} @click=${mainAction.act}>
        ${mainAction.text}</button>
      ${
        checkOut
          ? html`
        <button class="check-out" ?disabled=${!!mine.cachedAt} @click=${checkOut.act}>${checkOut.text}</button>`
          : nothing
      }
      <button class="options" aria-label=${say('mine.options')} title=${say('mine.options')} aria-expanded=${isOpen}
        ?disabled=${!!mine.cachedAt} @click=${() => toggleOptions(reservation)}>···</button>
      ${
        mine.cachedAt || hidesPlanButton
          ? nothing
          : html`
        <button class="quiet locate detail" @click=${() => showOnPlan(reservation)}>${say('mine.on-plan')}</button>`
      }
      ${disabledOfflineNote()}
      ${hasBegun ? html`<progress class="detail" value=${progress} aria-hidden="true"></progress>` : nothing}
      ${
        isOpen
          ? optionsMenu.isAskingWhat
            ? brokenForm(reservation)
            : html`<ul class="choices">${otherActions.filter((each) => each !== checkOut).map(actionButton)}</ul>`
          : nothing
      }
      ${refusalSlot(cardName(reservation))}
      ${laterDates(restOfSeries, (date) => [seatsText(date), ...pendingText(date)].join(' · '))}
    </section>`;
}

/**
 * Renders an action as a button, or as text with the reason if it is not allowed.
 * @param {Choice} choice
 */
const actionButton = ({ text, why: refusalText, act }) => html`
  <li>${
    refusalText
      ? html`<p><b>${text}</b><br><small>${refusalText}</small></p>`
      : html`<button @click=${act}>${text}</button>`
  }</li>`;
