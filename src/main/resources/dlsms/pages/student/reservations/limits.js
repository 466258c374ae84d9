/** Asks the server whether the user has used up a limit, so that the page can say so before they try to reserve. */

import { ask } from '../../api.js';
import { html, nothing } from '../../lib/lit-html.js';
import { parseTime } from '../../times.js';
import { page } from '../page.js';
import { createReader } from '../reads.js';
import { refusalMessage } from './card.js';
import { asksForPeople } from './party.js';
import { canReserve, endForSeat, laterStartAction, rulesAtRequestedStart } from './wish.js';

/** The request is made only where one of these rules is set, because every student makes it in the morning rush. */
const limitRules = /_(minutes|reservations)_max$/;

let path = '';

const readActions = createReader(() => ask(path));

/**
 * Renders the refusal if a limit allows no reservation from the requested start, and otherwise returns undefined.
 * @param {import('../../room.js').Shown | undefined} proposal @param {import('../../standing.js').Wish} wish
 */
export function usedUpLimit(proposal, wish) {
  const rules = rulesAtRequestedStart();
  if (!proposal || !canReserve(proposal, wish) || !Object.keys(rules).some((name) => limitRules.test(name))) {
    return undefined;
  }
  const [start, end] = [wish.from, endForSeat(wish, proposal.now)].map((each) => each.toISOString());
  path = `/v1/seats/${proposal.seat.id}/actions?start_time=${start}&end_time=${end}`;
  const action = readActions({
    subject: [page.branch, page.area, page.start, page.mine.map((each) => each.end_time)].join(),
    version: [page.chosen, page.minutes, page.refreshes].join(),
  }).value?.actions[0];
  // The server tries shorter periods for one person, which proves nothing about a room that needs several.
  const reasons = asksForPeople(proposal.seat, rules) ? /_(ENOUGH|MANY_OPEN)$/ : /_(ENOUGH|MANY_OPEN|TOO_LONG)$/;
  if (action?.kind !== 'RESERVE' || !reasons.test(action.reason)) {
    return undefined;
  }
  const later = action.reason !== 'TOO_MANY_OPEN' && laterStartAction(parseTime(action.details.possible_from_time));
  return html`${refusalMessage(action)}
    ${later ? html`<button class="wide" @click=${later.act}>${later.text}</button>` : nothing}`;
}
