/** Asks the server whether the user has used up a limit, so that the page can say so before they try to reserve. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatClock, formatEnd, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { refusalMessage } from '../reservations/menu.js';
import { asksForPeople } from '../reservations/party.js';
import * as mine from '../state/mine.js';
import * as place from '../state/place.js';
import { createReader } from '../state/reads.js';
import { show } from '../state/render.js';
import { canReserve, endForSeat, laterStartAction, rulesAtRequestedStart } from '../state/requested-period.js';
import * as selection from '../state/selection.js';

/**
 * Returns whether a rule may limit the user. The request is made only then, because every student would make it in the
 * morning rush.
 * @param {[string, unknown]} rule
 */
const mayLimit = ([name, value]) =>
  name === 'open_reservations_max'
    ? mine.reservations.length >= Number(value)
    : /_(minutes|reservations)_max$/.test(name);

let path = '';

const readActions = createReader(() => ask(path));

/**
 * Returns `refusal` if a limit allows no reservation from the requested start, or `warning` if only a shorter one.
 * @param {import('../../shared/ui/seat-plan.js').Shown | undefined} proposal
 * @param {import('../../shared/domain/availability.js').Wish} wish
 */
export function reachedLimit(proposal, wish) {
  const rules = rulesAtRequestedStart();
  if (!proposal || !canReserve(proposal, wish) || !Object.entries(rules).some(mayLimit)) {
    return undefined;
  }
  const [start, end] = [wish.from, endForSeat(wish, proposal.now)].map((each) => each.toISOString());
  path = `/v1/seats/${proposal.seat.id}/actions?start_time=${start}&end_time=${end}`;
  const action = readActions({
    subject: [place.branch, place.area, selection.start, mine.reservations.map((each) => each.end_time)].join(),
    version: [selection.chosen, selection.minutes, mine.refreshes].join(),
  }).value?.actions[0];
  if (action?.kind !== 'RESERVE' || !/_(ENOUGH|MANY_OPEN|TOO_LONG)$/.test(action.reason)) {
    return undefined;
  }
  const isTooLong = action.reason.endsWith('TOO_LONG');
  // The server tries shorter periods for one person, which proves nothing about a room that needs several.
  if (isTooLong && (action.end_time || asksForPeople(proposal.seat, rules))) {
    const button = action.end_time ? earlierEndButton(wish.from, parseTime(action.end_time)) : nothing;
    return { warning: html`<p class="offline limit" role="status">${say('limit.too-long')} ${button}</p>` };
  }
  if (action.reason.includes('OPEN')) {
    return { refusal: html`${refusalMessage(action)}` }; // a later start doesn't help
  }
  const later = laterStartAction(parseTime(action.details.possible_from_time));
  return {
    refusal: html`${isTooLong ? say('limit.no-time-left') : refusalMessage(action)}
      ${later ? html`<button class="wide" @click=${later.act}>${later.text}</button>` : nothing}`,
  };
}

/** @param {Date} start @param {Date} end */
function earlierEndButton(start, end) {
  const choose = () => {
    selection.chooseMinutes((end.getTime() - start.getTime()) / 60_000);
    show();
  };
  return html`<button @click=${choose}>${formatClock(start)} – ${formatEnd(end, start)}</button>`;
}
