/** Puts a reservation's next step into words. The server decides it, and NextStepText.java words it for messages. */

import {
  formatClock,
  formatDeadline,
  isoDate,
  formatTimeOrDate,
  libraryNow,
  parseTime,
  shownDeadline,
} from '../base/times.js';
import { say } from '../base/words.js';

/** @typedef {import('dlsms/api').components['schemas']} Schemas */
/** @typedef {Partial<Schemas['NextStep']>} NextStep */

/**
 * Returns a reservation's next step. A reservation that the browser has saved may have only its deadline.
 * @param {Schemas['Reservation']} reservation
 * @returns {NextStep}
 */
export const nextStepOf = ({ next_step: step, status, away, check_in_deadline: deadline }) =>
  step ?? {
    kind: away ? 'RETURN' : status !== 'CONFIRMED' ? 'NOTHING' : deadline ? 'CHECK_IN' : 'AUTOMATIC',
    by_time: deadline,
    otherwise: 'RELEASED',
  };

/**
 * Returns the step that a new reservation would have.
 * @param {Schemas['CheckInTerms']} terms of the place and day
 * @param {Date} from @param {Date} until
 * @param {boolean} followsOwnStay whether the user is at this desk until then
 * @returns {NextStep}
 */
export function plannedStep(terms, from, until, followsOwnStay) {
  const deadline = +from + terms.late_minutes * 60_000;
  const isNoShow = terms.counts_no_shows;
  return {
    kind: terms.automatic ? 'AUTOMATIC' : followsOwnStay && terms.presence === 'none' ? 'CARRIED_OVER' : 'CHECK_IN',
    from_time: new Date(+from - terms.early_minutes * 60_000).toJSON(),
    by_time: new Date(Math.min(deadline, +until)).toJSON(),
    otherwise: deadline < +until ? (isNoShow ? 'RELEASED_AND_NO_SHOW' : 'RELEASED') : isNoShow ? 'NO_SHOW' : 'NONE',
    presence: terms.presence,
  };
}

/** @param {NextStep} step */
export const releasesSeat = ({ otherwise }) => otherwise === 'RELEASED' || otherwise === 'RELEASED_AND_NO_SHOW';

/**
 * Returns the whole text, which is empty if there is nothing to do or know.
 * @param {NextStep} step @param {string} context `room` for a group room
 * @returns {string}
 */
export function nextStepText(step, context) {
  const values = { context, time: step.by_time ? formatDeadline(step.by_time) : '' };
  switch (step.kind) {
    case 'CHECK_IN':
      return withConditions(say(releasesSeat(step) ? 'seats.check-in-by' : 'next.check-in', values), step);
    case 'CARRIED_OVER':
      return `${say('mine.check-in-carries-over')} ${say('next.otherwise', {
        step: nextStepText({ ...step, kind: 'CHECK_IN' }, context),
      })}`;
    case 'RETURN':
      return releasesSeat(step) ? withConditions(say('next.return', values), step) : '';
    case 'CONFIRM':
    case 'AWAIT_GUESTS':
      return values.time && say('next.guests-by', values);
    case 'AWAIT_APPROVAL':
      return say('party.waits-approval', values);
    case 'AUTOMATIC':
      return say('mine.no-check-in');
    default:
      return '';
  }
}

/**
 * Adds the penalty, the earliest time and the proof of presence to a text that follows or has the step's deadline.
 * @param {string} text @param {NextStep} step
 */
export function withConditions(text, { from_time: fromTime, by_time: byTime, otherwise, presence }) {
  const from = parseTime(fromTime);
  return [
    text,
    (otherwise === 'NO_SHOW' || otherwise === 'RELEASED_AND_NO_SHOW') && say('next.no-show'),
    from > libraryNow()
      && say('next.from', {
        time: isoDate(from) === isoDate(shownDeadline(parseTime(byTime))) ? formatClock(from) : formatTimeOrDate(from),
      }),
    (presence === 'network' || presence === 'code' || presence === 'desk') && say(`rule.presence-${presence}`),
  ]
    .filter(Boolean)
    .join(' ');
}
