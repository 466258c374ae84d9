/** Shows one allocation: its stage, its applicants after the draw, and the changes that staff can still make. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { copyableText } from '../../shared/ui/copy.js';
import { form } from '../common/components.js';
import { areaName, selectBranch, desk, loadOptional, showDialog } from '../common/desk.js';
import { SeatPicker } from '../common/seat-picker.js';
import { withPageData } from '../common/view-state.js';
import { termFacts } from './allocations.js';
import { acceptAction, applicationState, removeAction } from './application.js';
import { actionButton } from './loan.js';
import {
  submitChange,
  formatLoanDeadline,
  factList,
  filterButtons,
  holderName,
  PagedList,
  formatDateTime,
  placeChoices,
  placeInArea,
  placeName,
  publicReasonField,
  table,
  enumLabel,
} from './loan-parts.js';
import { publicNumberForm } from './number-entry.js';

/** @typedef {import('../common/desk.js').Schemas['Allocation']} Allocation */
/** @typedef {import('./application.js').Application} Application */

const pollMillis = 15_000;
const stagesBeforeDraw = ['OPEN', 'FROZEN', 'AWAITS_NUMBER'];

const state = {
  id: 0,
  /** @type {Allocation | undefined} */
  allocation: undefined,
  /** @type {import('./number-entry.js').Entries} */
  entries: [],
  /** Requests are numbered, so that a late response doesn't overwrite a newer one. */
  asked: 0,
};

/** @type {PagedList<Application>} */
const applicants = new PagedList(
  'applications',
  'ALL',
  (filter) => `/v1/allocations/${state.id}/applications?${filter === 'ALL' ? '' : `status=${filter}&`}`,
);

/** @param {Allocation} allocation */
const isRunning = ({ stage }) => stage === 'DRAWN' || stagesBeforeDraw.includes(stage);

/** @param {Allocation} allocation */
const hasApplicants = (allocation) => Boolean(allocation.draw_time) && allocation.stage !== 'ARCHIVED';

async function read() {
  const requestNumber = ++state.asked;
  const address = `/v1/allocations/${state.id}`;
  /** @type {Allocation} */
  const allocation = await ask(address);
  if (requestNumber !== state.asked) {
    return;
  }
  if (allocation.terms.branch !== desk.branch) {
    await handleOtherBranch(allocation.terms.branch);
    return;
  }
  const { entries } = allocation.stage === 'AWAITS_NUMBER' ? await ask(`${address}/numberEntries`) : { entries: [] };
  if (requestNumber === state.asked) {
    Object.assign(state, { allocation, entries });
    if (hasApplicants(allocation)) {
      applicants.refresh();
    }
  }
}

/**
 * Handles an allocation that belongs to another branch. If staff followed a link to it, switches to its branch. If they
 * switched branches while viewing it, returns to the allocation list.
 */
async function handleOtherBranch(/** @type {string} */ branch) {
  if (!state.allocation && desk.branches.some((each) => each.id === branch)) {
    await selectBranch(branch);
  } else {
    location.replace('#loans/allocations');
  }
}

// Poll until the draw, because the stage changes over time and colleagues may enter the public number.
setInterval(() => {
  const isShown = desk.user && !document.hidden && location.hash === `#loans/allocations/${state.id}`;
  return isShown && stagesBeforeDraw.includes(state.allocation?.stage ?? '') && loadOptional(read);
}, pollMillis);

/** @type {import('./part.js').Part} */
export const allocationPage = {
  arrive(detail) {
    Object.assign(state, { id: Number(detail), allocation: undefined });
    Object.assign(applicants, { query: '', filter: 'ALL' });
  },
  read,
  title: () => state.allocation?.terms.title ?? say('lending.allocation-number', { number: state.id }),
  buttons: () => html`<a class="button" href="/draw/${state.id}">${say('lending.public-page')}</a>`,
  view: () => withPageData(() => (state.allocation ? view(state.allocation) : nothing)),
};

/** @param {Allocation} allocation */
const view = (allocation) => html`<div class="allocation" data-stage=${allocation.stage}>
  ${statusCard(allocation)}
  ${allocation.stage === 'AWAITS_NUMBER' ? publicNumberForm(allocation, state.entries) : nothing}
  ${hasApplicants(allocation) ? applicantList(allocation) : nothing}
  <section class="card"><h2>${say('lending.terms')}</h2>${factList(termFacts(allocation.terms))}</section>
  ${isRunning(allocation) ? changesCard(allocation) : nothing}</div>`;

/** @param {Allocation} allocation */
function statusCard(allocation) {
  const { terms } = allocation;
  const times = {
    deadline: formatLoanDeadline(terms.apply_until_time),
    number: formatDateTime(terms.number.time),
    cancelled: formatDateTime(allocation.cancel_time),
    reason: allocation.cancel_reason,
  };
  const countIfDrawn = (/** @type {number} */ count) => (allocation.stage === 'DRAWN' ? String(count) : '');
  return html`<section class="card"><h2>${enumLabel('stage', allocation.stage)}</h2>
    <p>${say(/** @type {import('../../shared/base/words.js').Text} */ (`lending.now-${allocation.stage}`), times)}</p>
    <div class="counts">${factList([
      ['lending.places', String(allocation.place_count - allocation.out_place_ids.length)],
      ['lending.tickets', String(allocation.ticket_count)],
      ['lending.ticket-OFFERED', countIfDrawn(allocation.offered_count)],
      ['lending.ticket-ACCEPTED', countIfDrawn(allocation.accepted_count)],
      ['lending.ticket-WAITING', countIfDrawn(allocation.waiting_count)],
    ])}</div>
    ${
      allocation.list_sha256
        ? factList([
            ['lending.sha', copyableText(allocation.list_sha256)],
            [
              allocation.substituted ? 'lending.substitute' : 'lending.number',
              allocation.number && copyableText(allocation.number),
            ],
            ['lending.drawn-at', allocation.draw_time ? formatDateTime(allocation.draw_time) : ''],
          ])
        : nothing
    }</section>`;
}

/** @param {Allocation} allocation */
const applicantList = (allocation) => html`<section class="applicants"><h2>${say('lending.applicants')}</h2>
  ${applicants.searchField(say('lending.find-applicant'))}
  ${filterButtons('ticket', ['ALL', 'OFFERED', 'ACCEPTED', 'WAITING', 'LEFT'], applicants.filter, (each) =>
    applicants.setFilter(each),
  )}
  ${
    applicants.isKnown && applicants.items.length
      ? table(
          say('lending.applicants'),
          ['lending.rank', 'staff.name', 'lending.ticket', 'lending.place', 'staff.standing'],
          applicants.items.map((each) => row(each, isRunning(allocation))),
        )
      : nothing
  }
  ${applicants.footer(say('lending.no-applicant-found'))}</section>`;

/** @param {Application} each @param {boolean} mayChange */
const row = (each, mayChange) => html`<tr data-holder=${each.student_id} data-status=${each.status}>
  <td class="rank">${each.rank}</td>
  <td><b>${holderName(each)}</b><br><small>${each.student_id}</small></td>
  <td><code>${each.ticket}</code>${each.weight > 1 ? html`<br><small>× ${each.weight}</small>` : nothing}</td>
  <td>${each.place ? html`${placeName(each.place)}<br><small>${areaName(each.place.area)}</small>` : nothing}</td>
  <td>${applicationState(each)}</td>
  <td class="number">${
    mayChange
      ? [acceptAction(each), removeAction(each)].map((action) => actionButton(action, holderName(each)))
      : nothing
  }</td></tr>`;

// Changes ------------------------------------------------------------------------------------------------------------

/** @param {Allocation} allocation */
function changesCard(allocation) {
  const isWithdrawn = (/** @type {{id: number}} */ place) => allocation.out_place_ids.includes(place.id);
  const withdrawnPlaces = allocation.places.filter(isWithdrawn);
  const activePlaces = allocation.places.filter((place) => !isWithdrawn(place));
  return html`<section class="card"><h2>${say('lending.changes')}</h2>
    <p>${say('lending.changes-how')}</p>
    ${
      withdrawnPlaces.length
        ? html`<h3>${say('lending.taken-out')}</h3><ul class="loans-of">${withdrawnPlaces.map(
            (place) => html`<li>
      <span class="grow">${placeInArea(place)}</span>
      ${
        place.out_of_order
          ? html`<a href="#loans/places">${enumLabel('place', 'broken')}</a>`
          : actionButton(
              { name: 'put-back', text: say('lending.put-back'), act: () => openPlaceChange([place], true) },
              placeName(place),
            )
      }
      </li>`,
          )}</ul>`
        : nothing
    }
    <p class="row">
      <button id="take-out" ?disabled=${!activePlaces.length} @click=${() =>
        openPlaceChange(activePlaces, false)}>${say('lending.take-out')}</button>
      <button id="cancel" class="danger" @click=${openCancelDialog}>${say('lending.cancel')}</button></p></section>`;
}

/**
 * @param {import('./loan-parts.js').Place[]} places the places to choose from
 * @param {boolean} isReinstating
 */
function openPlaceChange(places, isReinstating) {
  const text = say(isReinstating ? 'lending.put-back' : 'lending.take-out');
  const picker = new SeatPicker(placeChoices(places)[0]?.id, 'place');
  showDialog(() =>
    form(
      text,
      html`
    ${picker.render(say('lending.place'), placeChoices(places))}
    <p>${say(isReinstating ? 'lending.put-back-what' : 'lending.take-out-what')}</p>
    ${publicReasonField()}`,
      {
        text,
        said: say(isReinstating ? 'lending.said-put-back' : 'lending.said-taken-out'),
        send: (values) =>
          submitChange(`/v1/allocations/${state.id}:takeOut`, {
            place_id: Number(values.place),
            put_back: isReinstating,
            reason: values.reason,
          }),
      },
    ),
  );
}

const openCancelDialog = () =>
  showDialog(() =>
    form(
      say('lending.cancel'),
      html`
  <p>${say('lending.cancel-what')}</p>
  ${publicReasonField()}`,
      {
        text: say('lending.cancel'),
        said: say('lending.said-cancelled'),
        send: (values) => submitChange(`/v1/allocations/${state.id}:cancel`, { reason: values.reason }),
      },
    ),
  );
