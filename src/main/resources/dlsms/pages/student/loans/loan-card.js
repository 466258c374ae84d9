/** A loan's card: the key status, and buttons to extend the loan or give the place back. */

import { html, nothing } from '../../lib/lit-html.js';
import { calendarDay, libraryNow, time, zoneNow } from '../../times.js';
import { canMoveUp, keepButton } from './allocation-card.js';
import { confirmed, send } from './loan-actions.js';
import { hasKey } from './loan-hints.js';
import { daysOf, momentName, placeName, tell } from './loan-words.js';
import { whereIs } from '../page.js';

/** @typedef {import('./loan-data.js').Loan} Loan */

/**
 * @param {Loan} loan
 * @param {import('./loan-data.js').Allocation} [allocation] the allocation that assigned the place
 * @param {import('./loan-data.js').Application} [application] the user's application in that allocation
 */
export function loanCard(loan, allocation, application) {
  const zone = allocation?.time_zone ?? zoneNow();
  return html`
    <section class="card loan" data-loan=${loan.id}>
      <div>
        <h3>${placeName(loan.place)}</h3>
        <p class="where">${whereIs(loan.place)}</p>
        <p class="days">${daysOf(loan)}</p>
        ${
          loan.ended_time
            ? html`
          <small>${tell('ended', { time: momentName(loan.ended_time, zone) })}</small>`
            : nothing
        }
      </div>
      <p class=${loan.overdue ? 'key alert' : 'key'}>${keyState(loan)}</p>
      ${
        allocation && application && canMoveUp(allocation, application)
          ? html`
        <p>${tell('moves-up')}</p>${keepButton(application)}`
          : nothing
      }
      ${loan.state !== 'OVER' || loan.extend_until_day ? extension(loan, zone) : nothing}
      ${loan.state === 'OVER' ? nothing : givingBack(loan)}
    </section>`;
}

/** @param {Loan} loan */
function keyState(loan) {
  if (loan.key_state !== 'OUT') {
    return tell(`key-${/** @type {'LOST'} */ (loan.key_state)}`);
  }
  const key = loan.key ? tell('key-numbered', { key: loan.key }) : tell('key-plain');
  return loan.is_code
    ? tell('key-code')
    : tell(loan.overdue ? 'key-overdue' : 'key-out', { key, day: calendarDay(loan.last_day) });
}

/** @param {Loan} loan @param {string | undefined} zone */
function extension(loan, zone) {
  if (!loan.extend_until_day) {
    return html`<small>${tell(loan.extended ? 'extended' : 'no-extension')}</small>`;
  }
  const day = calendarDay(loan.extend_until_day);
  const extend = () =>
    send(`/v1/loans/${loan.id}:extend`, {}, (longer) =>
      tell('said-extended', { place: placeName(longer.place), day: calendarDay(longer.last_day) }),
    );
  return time(loan.extend_from_time) > libraryNow()
    ? html`<small>${tell('extend-later', { day, time: momentName(loan.extend_from_time, zone) })}</small>`
    : html`<button class="main extend" @click=${extend}>${tell('extend', { day })}</button>`;
}

/** @param {Loan} loan */
function givingBack(loan) {
  const place = placeName(loan.place);
  const words = { text: tell('give-back'), question: tell('give-back-sure', { place }), yes: tell('give-back-yes') };
  return hasKey(loan)
    ? html`<small>${tell('give-back-at-desk')}</small>`
    : confirmed(`end-${loan.id}-${loan.place.id}`, words, () =>
        send(`/v1/loans/${loan.id}:end`, {}, (ended) => tell('said-given-back', { place: placeName(ended.place) })),
      );
}

/** @param {Loan} loan a finished loan whose key the user no longer has */
export const pastLoan = (loan) => html`
  <li data-past-loan=${loan.id}><small>${daysOf(loan)}</small>
    ${placeName(loan.place)}
    <small>${whereIs(loan.place)}</small>
    ${loan.ended_time ? html`<small>${tell('ended', { time: momentName(loan.ended_time) })}</small>` : nothing}
    ${loan.key_state === 'LOST' ? html`<small>${tell('key-LOST')}</small>` : nothing}</li>`;
