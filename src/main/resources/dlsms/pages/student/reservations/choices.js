/** Lists what the user can do with a reservation. */

import { formatMinutes, libraryNow } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { isPending, isReported, takenPeriods } from '../../shared/domain/availability.js';
import { offeredMinutesMin } from '../../shared/domain/booking-times.js';
import { nextStepOf } from '../../shared/domain/next-step.js';
import { beginMove, cancelOrCheckOut, changePresence, reportProblem } from '../actions/actions.js';
import { rulesAt, showSeatOnPlan } from '../state/load.js';
import * as mine from '../state/mine.js';
import { groupTextValues, seatTextValues } from '../state/names.js';
import { goToTab } from '../state/navigation.js';
import * as place from '../state/place.js';
import * as route from '../state/route.js';
import * as selection from '../state/selection.js';
import { sameBatch, timesOf } from './stay.js';

/** @typedef {import('../state/types.js').Reservation} Reservation */
/**
 * @typedef {object} Choice
 * @property {string} text
 * @property {() => void} [act] absent if the user must first answer `question`
 * @property {'end' | 'defect'} [question]
 * @property {'EXTEND' | 'STEP_AWAY' | 'END'} [kind] the server's name for the action
 * @property {boolean} [isMain] whether its button is emphasized
 */

const minute = 60_000;

/** If less than this time remains, staying longer becomes the main action, unless the seat is taken. */
const endsSoonMillis = 20 * minute;

/**
 * Returns the choices, most likely first.
 * @param {Reservation[]} group reservations for the same time
 * @returns {Choice[]}
 */
export function choicesFor(group) {
  const [reservation] = group;
  const { canCheckIn } = timesOf(reservation);
  const isUsable = canCheckIn && !isPending(reservation);
  const isOnScreen = route.desk || (route.tab === 'seats' && isInView(reservation));
  const move = { text: say('mine.move', groupTextValues(group)), act: () => beginMove(reservation) };
  const isCheckedIn = reservation.status === 'CHECKED_IN';
  return [
    ...(isCheckedIn ? checkedInChoices(group) : reservedChoices(group)),
    ...(isUsable && group.length === 1 ? [move] : []),
    ...(isOnScreen ? [] : [{ text: say('mine.on-plan'), act: () => showOnPlan(reservation) }]),
    ...(isCheckedIn ? [] : cancellations(group)),
    ...(group.length > 1 ? group.map(releaseChoice) : []),
    ...(isUsable ? reports(group) : []),
  ];
}

/** Whether a reservation is in the selected area. @param {Reservation} reservation */
export const isInView = ({ branch, area }) => branch === place.branch && area === place.area;

/**
 * Returns when one of the seats is next taken after a reservation. Only the server knows what a seat's list omits.
 * @param {import('../state/types.js').Seat[]} seats @param {Date} end
 */
const freeUntil = (seats, end) =>
  Math.min(
    ...seats
      .flatMap((seat) => takenPeriods({ ...seat, more_taken_from: undefined }, mine.reservations))
      .filter((each) => each.end > +end)
      .map((each) => each.start),
  );

/** @returns {Choice} */
const stayLonger = () => ({ text: say('mine.longer'), question: 'end', kind: 'EXTEND' });

/** @param {Reservation[]} group @returns {Choice[]} */
function checkedInChoices(group) {
  const [reservation] = group;
  /** @type {Choice} */
  const checkOut = { text: say('mine.end'), kind: 'END', act: () => cancelOrCheckOut(group) };
  if (reservation.away) {
    const text = say(reservation.reported_empty ? 'empty.still-here' : 'mine.back');
    return [{ text, isMain: true, act: () => changePresence(group, 'check_in') }, checkOut];
  }
  const rules = rulesAt(reservation);
  const breakMinutes = rules.away_minutes ?? rules.meal_away_minutes ?? 0;
  /** @type {Choice} */
  const takeBreak = {
    text: say('mine.away', { span: formatMinutes(breakMinutes) }),
    kind: 'STEP_AWAY',
    act: () => changePresence(group, 'step_away'),
  };
  const usual = breakMinutes ? [takeBreak, checkOut] : [checkOut];
  const { end } = timesOf(reservation);
  const seats = group.flatMap((each) => place.live?.seats.get(each.seat_id) ?? []);
  return +end - +libraryNow() < endsSoonMillis && freeUntil(seats, end) >= +end + offeredMinutesMin * minute
    ? [{ ...stayLonger(), isMain: true }, ...usual]
    : [...usual, stayLonger()];
}

/** @param {Reservation[]} group @returns {Choice[]} */
function reservedChoices(group) {
  const [reservation] = group;
  const { canCheckIn, hasBegun } = timesOf(reservation);
  const checkIn = { text: say('mine.check-in'), isMain: true, act: () => changePresence(group, 'check_in') };
  return [
    ...(canCheckIn && !isAutomatic(reservation) && !isPending(reservation) ? [checkIn] : []),
    ...(hasBegun || group.length > 1 ? [] : [{ text: say('change.act'), act: () => beginChange(reservation) }]),
    stayLonger(),
  ];
}

/** @param {Reservation} reservation */
const isAutomatic = (reservation) => nextStepOf(reservation).kind === 'AUTOMATIC';

/** @param {Reservation[]} group @returns {Choice[]} */
function cancellations(group) {
  const [reservation] = group;
  const { start, hasBegun } = timesOf(reservation);
  const rules = rulesAt(reservation);
  const seat = place.live?.seats.get(reservation.seat_id);
  const isExcused = isAutomatic(reservation) || reservation.interrupted || (seat && isReported(seat, start));
  const countsAsNoShow =
    hasBegun && rules.late_cancel_counts && rules.no_shows_max && !isPending(reservation) && !isExcused;
  const series = sameBatch(reservation).filter((each) => each.status !== 'CHECKED_IN');
  const cancelAll = { text: say('several.cancel', { count: series.length }), act: () => cancelOrCheckOut(series) };
  return [
    { text: say(countsAsNoShow ? 'rule.cancel-as-missed' : 'mine.cancel'), act: () => cancelOrCheckOut(group) },
    ...(series.length > group.length ? [cancelAll] : []),
  ];
}

/** @param {Reservation} reservation one of a group */
const releaseChoice = (reservation) => ({
  text: say('several.give-back', seatTextValues(reservation.seat_id)),
  act: () => cancelOrCheckOut([reservation]),
});

/** @param {Reservation[]} group @returns {Choice[]} */
const reports = (group) =>
  group.length > 1
    ? group.map((each) => ({
        text: say('problem.occupied-one', seatTextValues(each.seat_id)),
        act: () => reportProblem(each, 'OCCUPIED'),
      }))
    : [
        { text: say('problem.occupied', groupTextValues(group)), act: () => reportProblem(group[0], 'OCCUPIED') },
        { text: say('problem.broken', groupTextValues(group)), question: 'defect' },
      ];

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
