/** The student actions. Each calls the API and then updates the page. */

import { ask, Problem } from '../../shared/api/api.js';
import { refusalText } from '../../shared/api/refusals.js';
import {
  formatEnd,
  libraryNow,
  formatPeriod,
  formatShortDay,
  formatMinutes,
  parseTime,
} from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { isPending, isTaken } from '../../shared/domain/availability.js';
import { areaQuotas } from '../../shared/domain/rule-texts.js';
import { askAlternatives } from '../state/ask-alternatives.js';
import * as feedback from '../state/feedback.js';
import { warnOfGuestsWithoutEmail } from '../state/guests.js';
import { rememberSeat } from '../state/last-seat.js';
import { addOwnRecords, refreshAfterAction, showSeatOnPlan } from '../state/load.js';
import * as mine from '../state/mine.js';
import { seatName, seatAndArea, seatTextValues, groupTextValues, areaName } from '../state/names.js';
import { goToTab } from '../state/navigation.js';
import * as place from '../state/place.js';
import { isDigitsFormShown, withProof } from '../state/proof.js';
import { show } from '../state/render.js';
import { rulesAtRequestedStart } from '../state/requested-period.js';
import * as selection from '../state/selection.js';
import { attempt } from './attempt.js';
import { changeAll, changeAllowed, partlyDoneText } from './group-changes.js';
import { alternativeOfferHandler } from './other-time.js';

/** @typedef {import('../state/types.js').Seat} Seat */
/** @typedef {import('../state/types.js').Reservation} Reservation */
/** @typedef {import('../state/types.js').WaitlistEntry} WaitlistEntry */
/** @typedef {import('../state/types.js').People} People */
/** @typedef {import('../state/types.js').Wanted} Wanted */
/** @typedef {{start_time: Date, end_time: Date, preferences: object[], together: number}} AnySeats */

/** @param {string} path @param {object} [body] */
const post = (path, body = {}) => ask(path, { verb: 'POST', body });

/** @param {string} path @param {object} body @param {string} [intent] */
const postPersistently = (path, body, intent) => ask(path, { verb: 'POST', body, isPersistent: true, intent });

/**
 * Runs an action and reloads the user's data. It reloads even after a refusal, because another user may have acted
 * first or staff may have changed the opening hours.
 * @param {() => Promise<string>} work returns the confirmation message
 * @param {boolean} showsResult whether `work` shows the result itself, so that a success needs no reload
 */
export const act = (work, showsResult = false) =>
  attempt(async () => {
    const previousUndo = feedback.undo;
    const openCard = selection.openCard;
    let isOutcomeKnown = true;
    let hasFailed = false;
    try {
      feedback.confirm(await work());
      selection.clearSeat();
      if (selection.openCard === openCard) {
        selection.closeCard(); // unless the user has opened it while waiting
      }
    } catch (error) {
      isOutcomeKnown = !(error instanceof Problem && error.isOutage);
      hasFailed = true;
      throw error;
    } finally {
      if (isOutcomeKnown && !isDigitsFormShown() && feedback.undo === previousUndo) {
        feedback.offerUndo(undefined);
      }
      if (hasFailed || !showsResult) {
        await refreshAfterAction(hasFailed).catch((error) => {
          error.message = `${feedback.statusMessage} ${error.message}`.trim(); // a success must not look like a failure
          throw error;
        });
      }
    }
  });

/** @param {number | undefined} id @param {Date} until */
function confirmSeat(id, until) {
  rememberSeat(id);
  return say('seats.said-yours', { ...seatTextValues(id), time: formatEnd(until) });
}

/**
 * Creates the reservations atomically.
 * @param {Wanted[]} batch
 * @param {People} [people]
 * @returns {Promise<Reservation[]>}
 */
const create = async (batch, people) =>
  batch.length > 1
    ? createBatch(batch, people)
    : [await postPersistently('/v1/reservations', { ...batch[0], ...people })];

/**
 * Shows new reservations, and returns the confirmation message.
 * @param {Reservation[]} batch
 */
async function showReserved(batch) {
  const [first] = batch;
  const seat = first.seat_id;
  const isAhead = Boolean(selection.start);
  await addOwnRecords(batch);
  selection.finishReserving();
  const isOnPlan = !first.party && batch.every((each) => +parseTime(each.start_time) === selection.start?.getTime());
  if (first.party?.guests.length || isPending(first) || (parseTime(first.start_time) > libraryNow() && !isOnPlan)) {
    selection.chooseStart(undefined);
    goToTab('mine');
  }
  const [start, end] = [parseTime(first.start_time), parseTime(first.end_time)];
  const confirmation = confirmSeat(seat, end);
  await warnOfGuestsWithoutEmail(first);
  const message = isAhead
    ? say('seats.said-reserved', { ...seatTextValues(seat), when: formatPeriod(start, end) })
    : confirmation;
  return isPending(first)
    ? say('party.said-held', seatTextValues(seat))
    : batch.length > 1
      ? say('several.said', { count: batch.length })
      : message;
}

/**
 * Creates a batch of reservations. If one is refused, reports its seat and day and offers to reserve the other weeks.
 * @param {Wanted[]} batch
 * @param {People} [people]
 */
async function createBatch(batch, people) {
  try {
    return (await postPersistently('/v1/reservations:batchCreate', { reservations: batch, ...people })).reservations;
  } catch (error) {
    if (error instanceof Problem && error.details.item) {
      const { item, ...details } = error.details;
      const { seat_id: seat, start_time: start } = batch[Number(item) - 1];
      const day = formatShortDay(start);
      error.message = `${seatName(seat)}, ${day}: ${refusalText({ reason: error.reason, details })}`;
      const otherWeeks = batch.filter((each) => formatShortDay(each.start_time) !== day);
      if (otherWeeks.length) {
        feedback.suggest({ text: say('several.without', { day }), act: () => reserveAll(otherWeeks, people) });
      }
    }
    throw error;
  }
}

/**
 * Returns a refusal handler that offers an earlier end time. The offer is made only for a single reservation.
 * @param {Wanted[]} all @param {People | undefined} people @param {(shorter: Wanted) => void} retry
 */
const offerEarlierEndOnRefusal = ([first, ...rest], people, retry) =>
  alternativeOfferHandler({
    wanted: { ...first, ...people },
    isBatch: rest.length > 0,
    until: (end) => ({
      text: say('out.instead', { when: formatPeriod(first.start_time, end) }),
      act: () => retry({ ...first, end_time: end }),
    }),
  });

/** @param {Wanted[]} batch @param {People} [people] @returns {Promise<void>} */
export function reserveAll(batch, people) {
  const onRefusal = offerEarlierEndOnRefusal(batch, people, (shorterRequest) => reserveAll([shorterRequest], people));
  return act(
    () =>
      create(batch, people).then(showReserved, (error) => {
        if (batch.length === 1 && isTaken(error)) {
          selection.chooseSeat(batch[0].seat_id); // the sheet then offers the nearest free seat
          throw error;
        }
        return onRefusal(error);
      }),
    true,
  );
}

/**
 * Lets the server choose the seats, or joins the waitlist if nothing fits.
 * @param {AnySeats} request
 * @param {Wanted[]} likelySeats seats that would fit now, as far as the page can tell
 * @returns {Promise<void>}
 */
export function reserveAny(request, likelySeats) {
  const retry = (/** @type {Wanted} */ shorterRequest) =>
    reserveAny({ ...request, end_time: shorterRequest.end_time }, [shorterRequest]);
  const onRefusal = offerEarlierEndOnRefusal(likelySeats, undefined, retry);
  return act(() => createAny(request, likelySeats).catch(onRefusal), true);
}

/** @param {AnySeats} request @param {Wanted[]} likelySeats */
async function createAny(request, likelySeats) {
  const area = place.area;
  const [rules, seatArea] = [rulesAtRequestedStart(), place.live?.seats.get(likelySeats[0].seat_id ?? 0)?.area];
  // Identify the request by the user's selection, because its body also changes with the clock and the free seats.
  const intent = JSON.stringify([
    place.branch,
    area,
    selection.start,
    selection.minutes,
    request.together,
    [...selection.features],
  ]);
  /** @type {{reservations: Reservation[], waitlist_entry?: WaitlistEntry}} */
  const { reservations, waitlist_entry: entry } = await postPersistently(
    '/v1/reservations:any',
    { ...request, join_waitlist: true },
    intent,
  );
  if (entry) {
    return showWaiting(entry, say('any.full'));
  }
  const message = await showReserved(reservations);
  const [first] = reservations;
  if (first.area !== area) {
    const limits = seatArea === area ? areaQuotas(rules) : [];
    const text = [
      say('any.elsewhere', { wanted: areaName(area), area: areaName(first.area) }),
      ...limits.map((limit) => `${areaName(area)}: ${limit}`),
    ].join(' ');
    feedback.showOutcome(text, () => mine.reservations.some(({ id }) => id === first.id));
    return `${text} ${message}`;
  }
  return message;
}

/** @param {{id?: number}} seat @param {Date} from @param {Date} until @param {People} [people] */
export const reserve = (seat, from, until, people) =>
  reserveAll([{ seat_id: seat.id, start_time: from, end_time: until }], people);

/**
 * Runs an action that may require a presence code.
 * @param {(code?: string) => Promise<string>} work
 * @param {string} [digits]
 * @returns {Promise<void>}
 */
export const actWithProof = (work, digits, isCheckIn = false) =>
  act(() => withProof(work, digits, (enteredDigits) => actWithProof(work, enteredDigits, isCheckIn), isCheckIn));

/** @param {Seat} seat @param {Date} until */
export const sitDown = (seat, until) =>
  actWithProof(async (code) => {
    await post(`/v1/seats/${seat.id}:sitDown`, { end_time: until, code });
    return confirmSeat(seat.id, until);
  });

/**
 * Moves a reservation to another seat, or to another time if one is given.
 *
 * @param {Reservation} oldReservation @param {{id?: number}} seat @param {{start_time: Date, end_time: Date}} [times]
 * @returns {Promise<void>}
 */
export function moveTo(oldReservation, seat, times) {
  const onRefusal =
    times
    && alternativeOfferHandler({
      wanted: { seat_id: seat.id, ...times },
      old: [oldReservation],
      isMove: true,
      until: (end) => ({
        text: say('change.to', { when: formatPeriod(times.start_time, end) }),
        act: () => moveTo(oldReservation, seat, { ...times, end_time: end }),
      }),
    });
  return actWithProof((code) => move(oldReservation, seat, times, code).catch(onRefusal));
}

/**
 * @param {Reservation} oldReservation @param {{id?: number}} seat @param {{start_time: Date, end_time: Date}} [times]
 * @param {string} [code]
 */
async function move(oldReservation, seat, times, code) {
  const movedReservation = await post(`/v1/reservations/${oldReservation.id}:move`, {
    seat_id: seat.id,
    code,
    ...times,
  });
  const [from, until] = [parseTime(movedReservation.start_time), parseTime(movedReservation.end_time)];
  const name = seatName(seat.id);
  offerToUndoMove(
    oldReservation,
    movedReservation,
    say('undo.changed', { to: times ? `${name}, ${formatPeriod(from, until)}` : name }),
  );
  if (selection.changing) {
    goToTab('mine');
  }
  return confirmSeat(seat.id, until);
}

/**
 * Shows a move in the undo bar. The bar has its button only while the server can restore the old reservation.
 * @param {Reservation} oldReservation @param {Reservation} moved @param {string} text
 */
function offerToUndoMove(oldReservation, moved, text) {
  const start = parseTime(moved.start_time);
  const isEarlier = start < parseTime(oldReservation.start_time);
  feedback.offerUndo({
    text,
    freed: [oldReservation],
    isPossible: () =>
      moved.moved_from_id === oldReservation.id
      && !(isEarlier && start <= libraryNow())
      && mine.reservations.some(({ id, status }) => id === moved.id && status === moved.status),
    act: () => undoAll([oldReservation]),
  });
}

/**
 * Reports that a seat is occupied or broken, which moves the user to an equivalent one if possible.
 * @param {Reservation} oldReservation
 * @param {'OCCUPIED' | 'BROKEN'} kind
 */
export const reportProblem = (oldReservation, kind, description = '') =>
  actWithProof(async (code) => {
    const path = `/v1/reservations/${oldReservation.id}:reportProblem`;
    const currentReservation = await post(path, { kind, description, code });
    rememberSeat(currentReservation.seat_id);
    if (currentReservation.id === oldReservation.id) {
      await offerOtherSeats(currentReservation);
      return '';
    }
    const seatValues = currentReservation.area === oldReservation.area ? seatTextValues : seatAndArea;
    const text = say('problem.moved', seatValues(currentReservation.seat_id));
    offerToUndoMove(oldReservation, currentReservation, text);
    return text;
  });

/** Points to the free seats that the server didn't consider similar. @param {Reservation} reservation */
async function offerOtherSeats(reservation) {
  const query = { seat_id: reservation.seat_id, moved_reservation_id: reservation.id, end_time: reservation.end_time };
  const found = await askAlternatives(reservation.branch, query).catch(() => undefined); // the report is made anyway
  const area = found?.seats[0]?.area;
  const values = seatTextValues(reservation.seat_id);
  feedback.showNotice(say(area === undefined ? 'problem.none-free' : 'problem.others-free', values));
  feedback.suggest(
    area === undefined ? area : { text: say('mine.move', values), act: () => beginMove(reservation, area) },
  );
}

/** Lets the user choose another seat for the rest of a reservation. @param {Reservation} reservation */
export function beginMove(reservation, area = reservation.area) {
  goToTab('seats');
  showSeatOnPlan({ ...reservation, area, seat_id: undefined });
  selection.change(reservation, true);
}

/** @param {Reservation[]} group reservations for the same time @param {'check_in' | 'step_away'} change */
export const changePresence = (group, change) =>
  actWithProof(
    async (code) => {
      const results = await changeAllowed(group, { [change]: true }, { code });
      rememberSeat(group[0].seat_id);
      if (change === 'step_away' && !results.some((each) => each.away)) {
        feedback.showNotice(say('mine.said-no-break'));
        return '';
      }
      return say(change === 'check_in' ? 'mine.said-there' : 'mine.said-away', groupTextValues(group));
    },
    undefined,
    change === 'check_in',
  );

/**
 * Cancels reservations, or checks out if the user is checked in.
 * @param {Reservation[]} batch they are all checked in, or none is
 * @returns {Promise<void>}
 */
export const cancelOrCheckOut = (batch) =>
  act(async () => {
    await (batch[0].status === 'CHECKED_IN'
      ? changeAllowed(batch, { check_out: true }, { onPartlyChanged: offerToUndoRelease })
      : cancelAll(batch));
    offerToUndoRelease(batch);
    rememberSeat(batch[0].seat_id);
    return say('mine.said-over', groupTextValues(batch));
  });

/** Cancels all reservations or none. If only some can be cancelled, offers that. @param {Reservation[]} batch */
async function cancelAll(batch) {
  const offerOthers = (/** @type {Reservation[]} */ others) =>
    feedback.suggest({ text: sayCount('several.cancel-others', others.length), act: () => cancelOrCheckOut(others) });
  try {
    await changeAll(batch, { cancel: true }, { onPartlyRefused: offerOthers, onPartlyChanged: offerToUndoRelease });
  } catch (error) {
    if (error instanceof Problem && batch.length > 1) {
      // The message about the connection disappears with the outage, but the user still has to know.
      error.afterOutage(() => warnIfStillReserved(batch).catch(() => {}));
    }
    throw error;
  }
}

/** @param {Reservation[]} batch */
async function warnIfStillReserved(batch) {
  await refreshAfterAction(true);
  const cancelled = batch.filter(({ id }) => !mine.reservations.some((each) => each.id === id));
  if (cancelled.length < batch.length) {
    feedback.showNotice(partlyDoneText(cancelled.length, batch.length, say('several.not-cancelled')));
  }
  show();
}

/** @param {Reservation[]} freed */
function offerToUndoRelease(freed) {
  const text = freed.every((each) => each.start_time === freed[0].start_time)
    ? say('undo.given-back', groupTextValues(freed))
    : say('undo.cancelled', { count: freed.length });
  const isRestored = (/** @type {Reservation} */ old) =>
    mine.reservations.some((each) => each.id !== old.id && each.first_id === (old.first_id || old.id));
  feedback.offerUndo({ text, freed, isDone: () => freed.some(isRestored), act: () => undoAll(freed) });
}

/** Undoes cancellations, check-outs or a move. @param {Reservation[]} freed */
const undoAll = (freed) =>
  actWithProof(async (code) => {
    await changeAllowed(freed, { undo: true }, { code });
    const [{ seat_id: seat, end_time: until }] = freed;
    return freed.length > 1 ? say('several.said', { count: freed.length }) : confirmSeat(seat, parseTime(until));
  });

/** Shows the seats that are free after a reservation. @param {Reservation} reservation @param {Date} until */
export function findSeatAfter(reservation, until) {
  goToTab('seats');
  showSeatOnPlan({ ...reservation, start_time: reservation.end_time, end_time: until.toISOString() });
}

/**
 * @param {Reservation[]} group reservations for the same time
 * @param {Date} end
 * @returns {Promise<void>}
 */
export function changeEnd(group, end) {
  const [oldReservation] = group;
  const onRefusal = alternativeOfferHandler({
    wanted: { seat_id: oldReservation.seat_id, start_time: parseTime(oldReservation.start_time), end_time: end },
    old: group,
    until: (earlierEnd) => ({
      text: say('mine.extend', {
        span: formatMinutes(Math.round((+earlierEnd - +parseTime(oldReservation.end_time)) / 60_000)),
      }),
      act: () => changeEnd(group, earlierEnd),
    }),
    otherwise: (refusal) =>
      isTaken(refusal) ? { text: say('mine.find'), act: () => findSeatAfter(oldReservation, end) } : undefined,
  });
  return act(async () => {
    await changeAll(group, { end_time: end }).catch(onRefusal);
    return confirmSeat(oldReservation.seat_id, end);
  });
}

/**
 * Joins the waitlist for one seat, or for any seat of the area that has the chosen features.
 *
 * @param {Date} from @param {Date} until @param {number} [seat]
 */
export const joinWaitlist = (from, until, seat) =>
  act(async () => {
    const where = seat ? { seat_id: seat } : { branch: place.branch, area: place.area };
    const features = seat ? [] : [...selection.features].filter((each) => each !== 'favourite');
    const anySeat = { start_time: from, end_time: until, preferences: [{ ...where, features }], join_waitlist: true };
    const { waitlist_entry: entry, reservations } = features.length
      ? await post('/v1/reservations:any', anySeat)
      : { waitlist_entry: await post('/v1/waitlist', { ...where, desired_time: from, desired_end_time: until }) };
    return entry ? showWaiting(entry, say('waiting.said')) : showReserved(reservations);
  }, true);

/**
 * Adds a new waitlist entry to the page. The message stays below the plan until the wait ends or a seat is offered.
 * @param {WaitlistEntry} entry @param {string} text
 */
async function showWaiting(entry, text) {
  await addOwnRecords([], [entry]);
  feedback.askForEmail(true);
  feedback.showOutcome(text, () => mine.waiting.some((each) => each.id === entry.id && !each.notify_time));
  return text;
}

/** @param {WaitlistEntry} entry */
export const leaveWaitlist = (entry) =>
  act(async () => {
    await ask(`/v1/waitlist/${entry.id}`, { verb: 'DELETE' });
    feedback.askForEmail(false);
    return say('waiting.said-over');
  });
