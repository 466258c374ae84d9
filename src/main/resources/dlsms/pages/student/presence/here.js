/** The pages for checking in by scanning or typing the code on a check-in screen. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { digitsForm } from '../../shared/ui/digits.js';
import { attempt } from '../actions/attempt.js';
import { reservationCards } from '../reservations/card.js';
import { invitationList } from '../reservations/invitations.js';
import { isCheckInDue } from '../reservations/stay.js';
import * as feedback from '../state/feedback.js';
import { refreshMine, watchBranch, watchArea } from '../state/load.js';
import * as mine from '../state/mine.js';
import { locationText } from '../state/names.js';
import { goToTab } from '../state/navigation.js';
import * as place from '../state/place.js';
import { endArrival, exchangeCode, proof, stopAsking } from '../state/proof.js';
import { show } from '../state/render.js';
import * as selection from '../state/selection.js';
import * as session from '../state/session.js';

/** @typedef {import('../state/proof.js').Scan} Scan */

/**
 * Checks in the reservations that were due at the time of the scan.
 * @param {Scan} scan
 */
const checkInDue = (scan) =>
  attempt(async () => {
    try {
      const answer = await ask('/v1/presence:arrive', { verb: 'POST', body: { ticket: scan.ticket?.ticket } });
      endArrival();
      await refreshMine().catch(() => {}); // the check-in has succeeded even if this fails
      scan.arrived = answer.reservations ?? [];
      feedback.confirm(say(scan.arrived?.length ? 'here.arrived' : 'here.lost'));
    } catch (error) {
      if (!(error instanceof Problem) || error.isSignedOut) {
        throw error; // the check-in is retried after sign-in
      }
      if (error.reason === 'NOTHING_DUE') {
        await refreshMine().catch(() => {}); // the seat may be somewhere else
      }
      scan.problem = error;
      error.afterOutage(() => scan.problem === error && tryAgain(scan));
      feedback.confirm(error.reason === 'NOTHING_DUE' ? nothingDueText(scan) : '');
      if (!error.isOutage) {
        endArrival();
      }
    }
  });

/**
 * Returns the reservations that await a check-in outside the area or branch of the scanned screen.
 * @param {Scan} scan
 */
const dueElsewhere = ({ ticket }) =>
  mine.reservations.filter(
    (each) => isCheckInDue(each) && (each.branch !== ticket?.branch || (ticket?.area && each.area !== ticket.area)),
  );

/** @param {Scan} scan */
function nothingDueText(scan) {
  if (scan.isForOtherTab) {
    return say('here.other-tab');
  }
  const [elsewhere] = dueElsewhere(scan);
  return elsewhere ? say('here.elsewhere', { place: locationText(elsewhere) }) : say('here.nothing');
}

/** @param {Scan} scan */
function tryAgain(scan) {
  scan.problem = undefined;
  if (!scan.ticket) {
    exchangeCode(scan.code ?? '');
  }
  show();
}

/**
 * Opens the seat page for the branch and area of the scanned screen.
 * @param {Scan} scan
 */
function findSeat({ ticket }) {
  if (ticket?.branch && ticket.branch !== place.branch) {
    watchBranch(ticket.branch, ticket.area);
  } else if (ticket?.area) {
    watchArea(ticket.area);
  }
  selection.chooseStart(undefined);
  goToTab('seats');
}

export function arrivalPage() {
  const scan = proof.scan ?? {};
  if (scan.ticket && !scan.arrived && !scan.problem && !feedback.isBusy) {
    // if the page is busy, the next render starts the check-in
    checkInDue(scan);
  }
  return html`<main class="reads here">${result(scan)}</main>`;
}

/** @param {Scan} scan */
function result(scan) {
  const { arrived: checkedInReservations, problem } = scan;
  const findSeatButton = html`<button class="main wide" @click=${() => findSeat(scan)}>${say('mine.find')}</button>`;
  if (checkedInReservations?.length) {
    const hasArrived = (/** @type {import('../state/types.js').Reservation} */ each) =>
      checkedInReservations.some(({ id }) => id === each.id);
    const isGuest = checkedInReservations.some((each) => each.user_id !== session.user?.id);
    const cards = [
      ...reservationCards(mine.reservations.filter(hasArrived)),
      ...(isGuest ? invitationList(hasArrived) : []),
    ];
    return cards.length
      ? html`<h1 class="done">${say('here.arrived')}</h1>${cards}`
      : html`<h1>${say('nav.here')}</h1>${mySeatsButton()}`;
  }
  if (problem?.reason === 'NOTHING_DUE' && scan.isForOtherTab) {
    return html`<h1>${nothingDueText(scan)}</h1>${mySeatsButton()}`;
  }
  if (problem?.reason === 'NOTHING_DUE' && dueElsewhere(scan).length) {
    return html`<h1>${nothingDueText(scan)}</h1><p>${say('here.go-there')}</p>${mySeatsButton()}`;
  }
  if (checkedInReservations || problem?.reason === 'NOTHING_DUE') {
    return html`
      <h1>${say(checkedInReservations ? 'here.lost' : 'here.nothing')}</h1>
      ${checkedInReservations ? html`<p>${say('here.no-strike')}</p>` : nothing}
      <p>${say('here.sit-down')}</p>${findSeatButton}`;
  }
  return html`
    <h1>${say('nav.here')}</h1>
    ${
      problem
        ? html`
      <p class="alert" role="alert">${problem.message}</p>
      ${
        problem.isOutage
          ? html`
        <button class="main wide" @click=${() => tryAgain(scan)}>${say('here.again')}</button>`
          : nothing
      }
      <p>${say('here.staff')}</p>${mySeatsButton()}`
        : html`<p role="status">${say('here.wait')}</p>`
    }`;
}

const mySeatsButton = () => html`<button class="wide" @click=${() => goToTab('mine')}>${say('mine.title')}</button>`;

export function digitsPage() {
  if (!document.querySelector('.digits')) {
    // focus the field after this render has created it
    queueMicrotask(() => /** @type {HTMLElement | null} */ (document.querySelector('.digits input'))?.focus());
  }
  const cancel = () => {
    stopAsking();
    feedback.clearNotice();
    show();
  };
  return html`
    <main class="reads here">
      <h1>${say('here.title')}</h1>
      <p>${say('here.how')}</p>
      ${digitsForm((digits) => proof.asked?.send(digits), cancel)}
    </main>`;
}
