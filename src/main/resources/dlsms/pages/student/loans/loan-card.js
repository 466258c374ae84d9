/** A loan's card: the key status, and buttons to extend the loan or give the place back. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatDate, libraryNow, parseTime, currentZone } from '../../shared/base/times.js';
import { hasKey } from '../state/loan-hints.js';
import { formatTerm, formatDateTime, placeName, loanText } from '../state/loan-words.js';
import { locationText } from '../state/names.js';
import { canMoveUp, keepButton } from './allocation-card.js';
import { confirmingButton, submitChange } from './loan-actions.js';

/** @typedef {import('../state/loan-data.js').Loan} Loan */

/**
 * @param {Loan} loan
 * @param {import('../state/loan-data.js').Allocation} [allocation] the allocation that assigned the place
 * @param {import('../state/loan-data.js').Application} [application] the user's application in that allocation
 */
export function loanCard(loan, allocation, application) {
  const zone = allocation?.time_zone ?? currentZone();
  return html`
    <section class="card loan" data-loan=${loan.id}>
      <div>
        <h3>${placeName(loan.place)}</h3>
        <p class="where">${locationText(loan.place)}</p>
        <p class="days">${formatTerm(loan)}</p>
        ${
          loan.ended_time
            ? html`
          <small>${loanText('ended', { time: formatDateTime(loan.ended_time, zone) })}</small>`
            : nothing
        }
      </div>
      <p class=${loan.overdue ? 'key alert' : 'key'}>${keyState(loan)}</p>
      ${
        allocation && application && canMoveUp(allocation, application)
          ? html`
        <p>${loanText('moves-up')}</p>${keepButton(application)}`
          : nothing
      }
      ${loan.state !== 'OVER' || loan.extend_until_day ? extension(loan, zone) : nothing}
      ${loan.state === 'OVER' ? nothing : giveBackButton(loan)}
    </section>`;
}

/** @param {Loan} loan */
function keyState(loan) {
  if (loan.awaits_key) {
    return loanText('awaits-key');
  }
  if (loan.key_state !== 'OUT') {
    return loanText(`key-${/** @type {'LOST'} */ (loan.key_state)}`);
  }
  const key = loan.key ? loanText('key-numbered', { key: loan.key }) : loanText('key-plain');
  return loan.is_code
    ? loanText('key-code')
    : loanText(loan.overdue ? 'key-overdue' : 'key-out', { key, day: formatDate(loan.last_day) });
}

/** @param {Loan} loan @param {string | undefined} zone */
function extension(loan, zone) {
  if (!loan.extend_until_day) {
    return html`<small>${loanText(loan.extended ? 'extended' : 'no-extension')}</small>`;
  }
  const day = formatDate(loan.extend_until_day);
  const extend = () =>
    submitChange(`/v1/loans/${loan.id}:extend`, {}, (extendedLoan) =>
      loanText('said-extended', { place: placeName(extendedLoan.place), day: formatDate(extendedLoan.last_day) }),
    );
  return parseTime(loan.extend_from_time) > libraryNow()
    ? html`<small>${loanText('extend-later', { day, time: formatDateTime(loan.extend_from_time, zone) })}</small>`
    : html`<button class="main extend" @click=${extend}>${loanText('extend', { day })}</button>`;
}

/** @param {Loan} loan */
function giveBackButton(loan) {
  const place = placeName(loan.place);
  const labels = {
    text: loanText('give-back'),
    question: loanText('give-back-sure', { place }),
    yes: loanText('give-back-yes'),
  };
  return hasKey(loan)
    ? html`<small>${loanText('give-back-at-desk')}</small>`
    : confirmingButton(`end-${loan.id}-${loan.place.id}`, labels, () =>
        submitChange(`/v1/loans/${loan.id}:end`, {}, (endedLoan) =>
          loanText('said-given-back', { place: placeName(endedLoan.place) }),
        ),
      );
}

/** @param {Loan} loan a finished loan whose key the user no longer has */
export const pastLoan = (loan) => html`
  <li data-past-loan=${loan.id}><small>${formatTerm(loan)}</small>
    ${placeName(loan.place)}
    <small>${locationText(loan.place)}</small>
    ${loan.ended_time ? html`<small>${loanText('ended', { time: formatDateTime(loan.ended_time) })}</small>` : nothing}
    ${loan.key_state === 'LOST' ? html`<small>${loanText('key-LOST')}</small>` : nothing}</li>`;
