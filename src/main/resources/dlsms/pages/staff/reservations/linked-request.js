/** Opens the request for approval that a message links to, in its own branch and as it is now. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { currentAttention, loadAttention } from '../common/attention.js';
import { form } from '../common/components.js';
import { attempt, branchName, desk, loadAllPages, selectBranch, showDialog } from '../common/desk.js';
import { decisionButtons, requestDetails, seatOf } from './approvals.js';
import { awaitsApproval, isActive, periodText } from './reservation.js';

/** @typedef {import('../common/desk.js').Reservation} Reservation */

/**
 * Maps the kind of the notice that the host got to the text that says why a request has ended.
 * @type {Record<string, import('../../shared/base/words.js').Text>}
 */
const endTexts = {
  APPROVAL_REFUSED: 'staff.request-declined',
  NOT_APPROVED: 'staff.request-expired',
};

/** Does nothing unless the URL fragment names a request, as in `#approvals/12`. */
export async function openLinkedRequest() {
  const id = location.hash.match(/^#approvals\/(\d+)$/)?.[1];
  if (!id) {
    return;
  }
  await attempt(async () => {
    const request = await loadLatest(id);
    const isOwn = request && desk.branches.some((each) => each.id === request.branch);
    const view = isOwn ? await loadView(request) : () => requestDialog(say('staff.request-unknown'));
    history.replaceState(null, '', '#today');
    showDialog(view);
  });
}

/**
 * Returns the reservation, or the one that has replaced it. Returns undefined if it is deleted or not visible.
 * @param {string} id
 * @returns {Promise<Reservation | undefined>}
 */
async function loadLatest(id) {
  /** @type {Reservation | undefined} */
  const named = await ask(`/v1/reservations/${id}`).catch((error) => {
    if (!(error instanceof Problem && [403, 404].includes(error.status))) {
      throw error;
    }
  });
  if (!named?.continued || !named.user_id) {
    return named;
  }
  /** @type {Reservation[]} */
  const all = await loadAllPages(`/v1/users/${named.user_id}/reservations?page_size=1000`, 'reservations');
  return all.find((each) => each.first_id === (named.first_id || named.id) && !each.continued);
}

/** @param {Reservation} request */
async function loadView(request) {
  if (request.branch !== desk.branch) {
    await selectBranch(request.branch ?? '');
  }
  await loadAttention();
  const otherDates = (currentAttention().approvals ?? []).filter(
    (each) => request.series_id && each.series_id === request.series_id && each.id !== request.id,
  );
  const open = [...(awaitsApproval(request) ? [request] : []), ...otherDates].sort(
    (one, other) => Date.parse(one.start_time) - Date.parse(other.start_time),
  );
  if (open.length) {
    return () =>
      form(
        say('staff.request-title'),
        html`<div class="linked-request"><p class="small">${branchName()}</p>${requestDetails(open)}</div>`,
        undefined,
        decisionButtons(open),
      );
  }
  const outcome = say(await outcomeText(request));
  return () => requestDialog(outcome, request);
}

/** @param {Reservation} request @returns {Promise<import('../../shared/base/words.js').Text>} */
async function outcomeText(request) {
  if (isActive(request)) {
    return request.party?.approved ? 'staff.request-approved' : 'staff.request-needless';
  }
  if (request.status !== 'CANCELLED') {
    return 'staff.request-over';
  }
  // A reservation doesn't record why it was cancelled. Only recent notices are kept.
  /** @type {{notices: import('../common/desk.js').Schemas['Notice'][]}} */
  const { notices } = await ask(`/v1/users/${request.user_id}/notices`).catch(() => ({ notices: [] }));
  const notice = notices.find((each) => each.reservation_id === request.id && each.kind in endTexts);
  return notice ? endTexts[notice.kind] : 'staff.request-cancelled';
}

/** @param {string} outcome @param {Reservation} [request] */
const requestDialog = (outcome, request) =>
  form(
    say('staff.request-title'),
    html`<p role="status"><b>${outcome}</b></p>
      ${
        request
          ? html`<p>${branchName()}<br>${seatOf(request)}<br>${periodText(request)}<br>${request.user_name}</p>`
          : nothing
      }`,
  );
