/** Describes an application after the draw, and lets staff accept its offer or remove its ticket. */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { form } from '../common/components.js';
import { showDialog } from '../common/desk.js';
import {
  submitChange,
  formatLoanDeadline,
  holderName,
  placeInArea,
  placeName,
  publicReasonField,
  enumLabel,
} from './loan-parts.js';

/** @typedef {import('../common/desk.js').Schemas['Application']} Application */
/** @typedef {import('./loan.js').Action} Action */

/** @param {Application} application */
export function applicationState({ status, leaving, answer_by_time: answerBy }) {
  if (leaving) {
    return [enumLabel('left', leaving.why), leaving.reason].filter(Boolean).join(': ');
  }
  return status === 'OFFERED'
    ? say('lending.offered-until', { time: formatLoanDeadline(answerBy) })
    : enumLabel('ticket', status);
}

/** @param {Application} application @returns {Action | undefined} */
export function acceptAction(application) {
  const { place } = application;
  return place && application.status === 'OFFERED'
    ? { name: 'accept', text: say('lending.accept-for'), act: () => openAcceptDialog(application, place) }
    : undefined;
}

/** @param {Application} application @returns {Action | undefined} */
export const removeAction = (application) =>
  application.leaving
    ? undefined
    : { name: 'remove-ticket', text: say('lending.remove-ticket'), act: () => openRemoveDialog(application) };

/** @param {Application} application */
const applicantSummary = (application) => html`
  <p><b>${holderName(application)}</b> <small>${application.student_id}</small>
    ${application.place ? html`<br>${placeInArea(application.place)}` : nothing}</p>`;

/** @param {Application} application @param {import('./loan-parts.js').Place} place */
const openAcceptDialog = (application, place) =>
  showDialog(() =>
    form(
      say('lending.accept-for'),
      html`
  ${applicantSummary(application)}
  <p>${say('lending.accept-what')}</p>`,
      {
        text: say('lending.accept'),
        said: say('lending.said-lent', { name: holderName(application), place: placeName(place) }),
        send: () =>
          submitChange(`/v1/allocations/${application.allocation_id}:accept`, {
            user: String(application.user_id),
            place_id: place.id,
          }),
      },
    ),
  );

/** @param {Application} application */
const openRemoveDialog = (application) =>
  showDialog(() =>
    form(
      say('lending.remove-ticket'),
      html`
  ${applicantSummary(application)}
  <p>${say('lending.remove-ticket-what')}</p>
  ${publicReasonField()}`,
      {
        text: say('lending.remove-ticket'),
        said: say('lending.said-ticket-removed'),
        send: (values) =>
          submitChange(`/v1/allocations/${application.allocation_id}:removeTicket`, {
            ticket: application.ticket,
            reason: values.reason,
          }),
      },
    ),
  );
