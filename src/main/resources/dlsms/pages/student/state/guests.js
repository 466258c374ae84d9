/** Tells a host which guests won't hear of an invitation by email. */

import { ask } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import * as feedback from './feedback.js';

/**
 * @param {import('dlsms/api').components['schemas']['Guest']} guest
 * @param {{sends_mail?: boolean} | undefined} settings undefined if they aren't loaded
 */
export const getsNoEmail = (guest, settings) => guest.no_email || settings?.sends_mail === false;

/** Names the guests who have yet to answer, and get no email. @param {import('./types.js').Reservation} reservation */
export async function warnOfGuestsWithoutEmail({ party }) {
  const invited = (party?.guests ?? []).filter((each) => each.answer === 'INVITED');
  const settings = invited.length ? await ask('/v1/users/me/messageSettings').catch(() => undefined) : undefined;
  const guests = invited.filter((each) => getsNoEmail(each, settings)).map((each) => each.invited_as);
  if (guests.length) {
    feedback.showNotice(say('party.tell', { guests: guests.join(', ') }));
  }
}
