/** Shows how much of the user's quotas of time is left in the selected area. Only the server can count that. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatMinutes } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import * as mine from '../state/mine.js';
import { locationText } from '../state/names.js';
import * as place from '../state/place.js';
import { createReader } from '../state/reads.js';
import * as route from '../state/route.js';

/** @typedef {import('../state/types.js').Schemas['TimeQuota']} TimeQuota */

/** @type {Record<string, import('../../shared/base/words.js').Text>} */
const textKeys = {
  day_minutes_max: 'me.left-day',
  week_minutes_max: 'me.left-week',
  month_minutes_max: 'me.left-month',
  term_minutes_max: 'me.left-term',
};

const readQuotas = createReader(
  async (seat) => /** @type {TimeQuota[]} */ (seat ? (await ask(`/v1/seats/${seat}/actions`)).time_quotas : []),
);

/** Quotas are the same for all seats of an area, so this asks about any one. */
export function quotasRead() {
  const hasQuota = Object.keys(textKeys).some((rule) => rule in place.rules);
  const seat = hasQuota && [...(place.live?.seats.values() ?? [])].find((each) => each.area === place.area);
  return readQuotas({ subject: seat ? String(seat.id) : '', version: [route.visit, mine.refreshes].join() });
}

export function hoursLeft() {
  const quotas = quotasRead().value;
  return quotas?.length && !mine.cachedAt
    ? html`<div class="card hours-left">${quotas.map(bar)}
      <small>${locationText({ branch: place.branch, area: place.area })}</small></div>`
    : nothing;
}

/** @param {TimeQuota} quota */
const bar = ({ rule, minutes_max: max, minutes_left: left }) => html`
  <p class="row"><b class="grow">${say(textKeys[rule], { span: formatMinutes(left) })}</b>
    <small>${say('me.left-of', { span: formatMinutes(max) })}</small></p>
  <progress max=${max} value=${max - left} aria-hidden="true"></progress>`;
