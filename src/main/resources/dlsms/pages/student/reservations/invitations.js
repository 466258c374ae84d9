/** The cards for the user's invitations to group rooms. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDeadline, libraryNow, formatPeriod, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { isPending } from '../../shared/domain/availability.js';
import { nextStepOf, nextStepText } from '../../shared/domain/next-step.js';
import { act, changePresence } from '../actions/actions.js';
import { loadAreaNames } from '../state/load.js';
import * as mine from '../state/mine.js';
import { locationText } from '../state/names.js';
import { refusalSlot } from '../state/refusal.js';
import { isUnanswered } from '../state/unread-notices.js';
import { laterDates } from './card.js';

/** @typedef {import('../state/types.js').Reservation} Reservation */

/** @param {Reservation} invitation @param {boolean} accept */
const sendAnswer = (invitation, accept, wholeSeries = false) =>
  act(async () => {
    const body = { accept, ...(wholeSeries && { whole_series: true }) };
    await ask(`/v1/reservations/${invitation.id}:answer`, { verb: 'POST', body });
    return accept ? say('invitation.accepted') : say('invitation.declined');
  });

/**
 * Returns one card for each invitation or series of invitations.
 * @param {(invitation: Reservation) => boolean} [isWanted]
 */
export function invitationList(isWanted = () => true) {
  const visibleInvitations = mine.cachedAt ? [] : mine.invitations.filter(isWanted);
  loadAreaNames(visibleInvitations);
  return visibleInvitations.flatMap((each) => {
    const series = visibleInvitations.filter((other) => (other.series_id || other.id) === (each.series_id || each.id));
    return series[0] === each ? [card(series)] : [];
  });
}

/** @param {Reservation} invitation */
const titleOf = (invitation) =>
  say('room.when', {
    seat: invitation.seat_label || String(invitation.seat_id),
    when: formatPeriod(parseTime(invitation.start_time), parseTime(invitation.end_time)),
  });

/** @param {Reservation} invitation */
function status({ party }) {
  const ownAnswer = party?.guests[0]?.answer;
  return ownAnswer === 'CONFIRMED'
    ? say('invitation.accepted')
    : ownAnswer === 'DECLINED'
      ? say('invitation.declined')
      : party?.confirm_deadline
        ? say('invitation.answer-by', { time: formatDeadline(party.confirm_deadline) })
        : nothing;
}

/**
 * Renders an invitation's card. Its buttons apply to the whole series if no date has been answered yet, and otherwise
 * to the next date.
 */
function card(/** @type {Reservation[]} */ series) {
  const [invitation, ...restOfSeries] = series;
  const ownAnswer = invitation.party?.guests[0]?.answer;
  const answersWholeSeries = restOfSeries.length > 0 && series.every(isUnanswered);
  const hostText = say('invitation.title', { name: invitation.user_name ?? '' });
  const title = titleOf(invitation);
  const isPresent = invitation.status === 'CHECKED_IN' && !invitation.away;
  const step = nextStepOf(invitation);
  const mayCheckIn =
    ownAnswer === 'CONFIRMED'
    && !isPresent
    && !isPending(invitation)
    && parseTime(step.from_time ?? invitation.start_time) <= libraryNow();
  return html`
    <section class="card invitation" aria-label=${`${hostText}: ${title}`}>
      <div class="grow"><h2>${title}</h2>
        <p>${hostText}</p>
        <small>${locationText(invitation)}</small>
        <p class=${ownAnswer === 'CONFIRMED' ? 'done' : 'small'}>${status(invitation)}</p>
        ${
          isPresent
            ? html`<small>${say('invitation.checked-in')}</small>`
            : isPending(invitation)
              ? html`<small>${say('invitation.pending')}</small>`
              : ownAnswer === 'CONFIRMED'
                ? html`<small>${nextStepText(step, 'room')}
                  ${step.kind === 'CHECK_IN' ? say('invitation.one-checks-in') : nothing}</small>`
                : nothing
        }</div>
      ${
        mayCheckIn
          ? html`
        <button class="main" @click=${() => changePresence([invitation], 'check_in')}>
          ${say('mine.check-in')}</button>`
          : nothing
      }
      ${
        ownAnswer === 'CONFIRMED'
          ? nothing
          : html`
        <button class="main" @click=${() => sendAnswer(invitation, true, answersWholeSeries)}>
          ${say(answersWholeSeries ? 'invitation.accept-all' : 'invitation.accept')}</button>`
      }
      ${
        ownAnswer === 'DECLINED'
          ? nothing
          : html`
        <button class="decline" @click=${() => sendAnswer(invitation, false, answersWholeSeries)}>
          ${say(answersWholeSeries ? 'invitation.decline-all' : 'invitation.decline')}</button>`
      }
      ${refusalSlot(`invitation-${invitation.id}`)}
      ${laterDates(restOfSeries, status)}
    </section>`;
}
