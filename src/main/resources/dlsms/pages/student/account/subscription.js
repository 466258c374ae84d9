/** The account page's section in which users subscribe to their reservations as a calendar. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { language, say } from '../../shared/base/words.js';
import { copyableText } from '../../shared/ui/copy.js';
import { whenLoaded } from '../../shared/ui/view-state.js';
import { attempt } from '../actions/attempt.js';
import * as feedback from '../state/feedback.js';
import { createReader } from '../state/reads.js';

const readCalendar = createReader(() => /** @type {Promise<{path: string}>} */ (ask('/v1/users/me/calendarAddress')));

/**
 * The button uses `webcal` for HTTPS too, because iOS refuses `webcals`.
 * @param {string} subject
 */
export function subscription(subject) {
  const read = readCalendar({ subject });
  const renew = () =>
    attempt(async () => {
      read.value = await ask('/v1/users/me/calendarAddress:renew', { verb: 'POST', body: {} });
      feedback.confirm(say('me.calendar-renewed'));
    });
  return whenLoaded(
    read,
    ({ path }) => html`
    <a class="main" href=${`webcal://${location.host}${path}?language=${language}`}>${say('me.calendar-open')}</a>
    <p>${say('me.calendar-how')}</p>
    ${copyableText(`${location.origin}${path}?language=${language}`)}
    <p class="small">${say('me.calendar-ends')}</p>
    <p><button @click=${renew}>${say('me.calendar-renew')}</button></p>`,
  );
}
