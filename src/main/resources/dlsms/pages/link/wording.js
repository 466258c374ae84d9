/** Puts the state of a link and of its subject into words. The server decides both. */

import { refusalText } from '../shared/api/refusals.js';
import {
  formatDatedPeriod,
  formatDayAndTime,
  formatDeadline,
  formatEnd,
  formatTimeOrDate,
  parseTime,
} from '../shared/base/times.js';
import { localName, say } from '../shared/base/words.js';
import { isTaken, textContext } from '../shared/domain/availability.js';
import { nextStepText } from '../shared/domain/next-step.js';

/** @typedef {import('dlsms/api').components['schemas']['ActionLink']} ActionLink */
/** @typedef {string | false | undefined} Line */

/**
 * @typedef {object} Wording
 * @property {string} headline
 * @property {Line[]} lines
 * @property {Line} [warning] what the user loses by pressing the button
 * @property {string} [step]
 * @property {string} [button] the label of the button that performs the action
 * @property {{label: string, path: string}} [onward] the page to continue on
 */

const endedTexts = /** @type {const} */ ({
  CANCELLED: 'link.cancelled',
  NO_SHOW: 'link.no-show',
  COMPLETED: 'link.ended',
});

const minute = 60_000;

/** @param {ActionLink} link @param {import('../shared/base/words.js').Text} text @param {object} [values] */
function sayOf({ start_time: start, end_time: end, group_room: isRoom }, text, values) {
  /** @type {import('../shared/base/words.js').Values} */
  const period = start
    ? { from: formatTimeOrDate(parseTime(start)), until: formatEnd(parseTime(end), parseTime(start)) }
    : {};
  return say(text, { ...period, context: textContext(isRoom), ...values });
}

/** A stay that ended as soon as it began has no period to speak of. @param {ActionLink} link */
const periodLine = ({ start_time: start, end_time: end }) =>
  start
  && (+parseTime(end) - +parseTime(start) < minute
    ? formatDayAndTime(parseTime(start))
    : formatDatedPeriod(start, end));

/** @param {Pick<ActionLink, 'branch' | 'branch_names' | 'area' | 'area_names'>} place */
export const placeText = (place) =>
  [localName(place.branch_names) ?? place.branch, localName(place.area_names) ?? place.area]
    .filter(Boolean)
    .join(' · ');

/** @param {ActionLink} link */
const refusalOf = ({ reason, text, details }) => refusalText({ reason, detail: text, details });

/** @param {ActionLink} link */
const toMine = (link, label = say('mine.title')) => ({ label, path: link.mine_path || '/#mine' });

/** @param {ActionLink} link */
const toSeats = (link) => ({ label: say('mine.find'), path: link.seats_path || '/' });

/** @param {ActionLink} link */
const stepOf = (link) => nextStepText(link.next_step ?? {}, textContext(link.group_room));

/**
 * @param {ActionLink} link
 * @param {boolean} isJustDone whether the user has performed the action on this page
 * @returns {Wording}
 */
export function wordingOf(link, isJustDone) {
  if (link.action === 'LEAVE_WAITLIST') {
    return ofLeaving(link, isJustDone);
  }
  if (link.stay) {
    const wording = link.stay.status in endedTexts ? ofEndedStay(link, isJustDone) : ofOpenStay(link);
    return { ...wording, lines: [link.stay.changed && !isJustDone && say('link.changed'), ...wording.lines] };
  }
  return link.waiting ? ofOffer(link) : { headline: refusalOf(link), lines: [], onward: toMine(link) };
}

// Offers -------------------------------------------------------------------------------------------------------------

/** @param {ActionLink} link @returns {Wording} */
function ofOffer(link) {
  const { waiting, given_up: givenUp } = link;
  const isOpen = waiting?.offer === 'OPEN';
  const needsApproval = link.needs_approval || link.next_step?.kind === 'AWAIT_APPROVAL';
  const available = {
    headline: sayOf(link, 'link.free'),
    lines: [
      waiting?.offer === 'EXPIRED' && sayOf(link, 'link.still-free'),
      waiting?.offer_end_time && say('link.accept-by', { time: formatDeadline(waiting.offer_end_time) }),
      say(waiting?.held ? 'link.held' : 'waiting.not-held'),
      !isOpen && waitlistLine(link),
    ],
    warning:
      givenUp
      && say('waiting.gives-up', {
        seat: givenUp.seat,
        where: placeText(givenUp),
        context: textContext(givenUp.group_room),
        when: formatDatedPeriod(givenUp.start_time, givenUp.end_time),
      }),
    step: needsApproval ? say('waiting.needs-approval') : stepOf(link),
  };
  if (link.state === 'POSSIBLE') {
    return { ...available, button: sayOf(link, 'link.take') };
  }
  if (link.needs_sign_in) {
    const isAboutTerms = link.reason === 'TERMS_NOT_ACCEPTED';
    return {
      ...available,
      lines: [...available.lines, isAboutTerms ? refusalOf(link) : say('link.needs-party')],
      onward: toMine(link, sayOf(link, isAboutTerms ? 'link.terms' : 'link.take')),
    };
  }
  const headline = whyUnavailable(link);
  return {
    headline,
    lines: [periodLine(link), waitlistLine(link)].filter((line) => line !== headline),
    onward: waiting?.on_waitlist || link.reason === 'TERMS_NOT_ACCEPTED' ? toMine(link) : toSeats(link),
  };
}

/** @param {ActionLink} link */
function whyUnavailable(link) {
  if (link.waiting?.offer === 'EXPIRED') {
    return say('link.offer-over');
  }
  if (isTaken(link)) {
    return sayOf(link, link.reason === 'OFFERED' ? 'link.held-for-other' : 'link.taken');
  }
  switch (link.reason) {
    case 'WAITLIST_ENTRY_UNKNOWN':
      return say('link.not-waiting');
    case 'ALREADY_OVER':
      return say('link.time-passed');
    case 'SEAT_IN_MAINTENANCE':
      return sayOf(link, 'link.closed');
    default:
      return refusalOf(link);
  }
}

/** @param {ActionLink} link */
const waitlistLine = ({ waiting }) =>
  say(
    waiting?.offer === 'REPLACED'
      ? 'link.other-offer'
      : waiting?.on_waitlist
        ? 'link.still-waiting'
        : 'link.not-waiting',
  );

/** @param {ActionLink} link @param {boolean} isJustDone @returns {Wording} */
function ofLeaving(link, isJustDone) {
  if (link.state === 'POSSIBLE') {
    const hasOffer = link.waiting?.offer === 'OPEN' || link.waiting?.offer === 'REPLACED';
    return {
      headline: say('link.waits'),
      lines: [periodLine(link)],
      warning: hasOffer && sayOf(link, 'link.declines-offer', { seat: link.seat }),
      button: say('waiting.stop'),
    };
  }
  const ended = endedText(link);
  const isReserved = link.stay && !ended;
  return {
    headline: say(isJustDone ? 'waiting.said-over' : 'link.not-waiting'),
    lines: isReserved ? [sayOf(link, 'link.yours')] : [ended, periodLine(link)],
    step: stepOf(link),
    onward: isReserved ? toMine(link) : toSeats(link),
  };
}

// Reservations -------------------------------------------------------------------------------------------------------

/** @param {ActionLink} link */
function endedText(link) {
  const text = endedTexts[/** @type {keyof typeof endedTexts} */ (link.stay?.status)];
  return text && sayOf(link, text);
}

/** @param {ActionLink} link @param {boolean} isJustDone @returns {Wording} */
function ofEndedStay(link, isJustDone) {
  return {
    headline: isJustDone ? sayOf(link, 'link.given-back') : endedText(link),
    lines: [periodLine(link), link.action === 'TAKE_SEAT' && say('link.was-accepted')],
    onward: isGuest(link) || isJustDone ? { label: say('mine.title'), path: '/#mine' } : toSeats(link),
  };
}

/** @param {ActionLink} link */
const isGuest = ({ stay }) => Boolean(stay?.guest_answer);

/** @param {ActionLink} link @returns {Wording} */
function ofOpenStay(link) {
  const { action, state, stay } = link;
  const answer = stay?.guest_answer;
  const isMember = !isGuest(link) || answer === 'CONFIRMED';
  const period = sayOf(link, isGuest(link) ? 'link.invited' : 'link.yours');
  const isPresent = isMember && stay?.status === 'CHECKED_IN' && link.next_step?.kind !== 'RETURN';
  const presence = isPresent && say(isGuest(link) ? 'invitation.checked-in' : 'link.there');
  const answered =
    (answer === 'CONFIRMED' && say('invitation.accepted')) || (answer === 'DECLINED' && say('invitation.declined'));
  const step = stepOf(link);
  if (state === 'POSSIBLE') {
    return {
      headline: action === 'STAY_LONGER' ? sayOf(link, 'link.longer') : period,
      lines: [answered, presence, link.whole_series && say('link.whole-series')],
      step,
      button: link.counts_as_no_show ? sayOf(link, 'rule.cancel-as-missed') : sayOf(link, buttonTexts[action]),
    };
  }
  const onward = toMine(link, say(link.reason === 'TERMS_NOT_ACCEPTED' ? 'link.terms' : 'mine.title'));
  if (state === 'REFUSED') {
    const refusal = action === 'STAY_LONGER' && isTaken(link) ? say('link.next-comes') : refusalOf(link);
    // Only a guest who has confirmed can check in, so the answer explains the refusal.
    const headline = action === 'CHECK_IN' && !isMember ? answered || period : refusal;
    return { headline, lines: [period, answered, presence].filter((line) => line !== headline), step, onward };
  }
  const headline = (action === 'CHECK_IN' ? presence : answered) || period;
  const periodOfAnswer = isGuest(link) ? periodLine(link) : period;
  return {
    headline,
    lines: [periodOfAnswer, presence, isMember && link.seat_note].filter((line) => line !== headline),
    step,
    onward,
  };
}

/** @type {Record<string, import('../shared/base/words.js').Text>} */
const buttonTexts = {
  CHECK_IN: 'mine.check-in',
  GIVE_BACK: 'link.give-back',
  STAY_LONGER: 'link.stay',
  ACCEPT_INVITATION: 'invitation.accept',
  DECLINE_INVITATION: 'invitation.decline',
};
