/** Tracks the number of accounts and seats, and warns on every page when the cluster is near its limits. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { locale, say } from '../../shared/base/words.js';
import { loadOptional, may } from '../common/desk.js';

/** @typedef {import('../common/desk.js').Schemas['AccountEnds']} AccountEnds */

const pollMillis = 600_000;

export const capacity = {
  /** @type {AccountEnds | undefined} */
  known: undefined,
  askedAt: 0,
};

/** @param {number | undefined} value */
export const formatNumber = (value) => (value ?? 0).toLocaleString(locale);

/**
 * Returns the values for a text such as “5 of 100 seats”.
 * @param {number} [used] @param {number} [max]
 */
export const usageTextValues = (used, max = 0) => ({
  count: formatNumber(used),
  max: formatNumber(max),
  quantity: max,
});

export function refreshCapacity() {
  if (may('administer') && Date.now() - capacity.askedAt > pollMillis) {
    capacity.askedAt = Date.now();
    loadOptional(async () => {
      capacity.known = await ask('/v1/accountEnds');
    });
  }
}

export function capacityNotice() {
  const usage = may('administer') ? capacity.known : undefined;
  return html`
    ${
      usage?.users_nearly_full
        ? html`<p class="alert full no-print">
      ${say('ends.users-full', usageTextValues(usage.user_count, usage.users_max))}
      ${location.hash === '#accounts' ? nothing : html`<a href="#accounts">${say('ends.make-room')}</a>`}</p>`
        : nothing
    }
    ${
      usage?.seats_nearly_full
        ? html`<p class="alert full no-print">
      ${say('ends.seats-full', usageTextValues(usage.seat_count, usage.seats_max))}</p>`
        : nothing
    }`;
}
