/** Says who is told of a staff action, and how. */

import { ask } from '../../shared/api/api.js';
import { say, sayCount } from '../../shared/base/words.js';

/** @typedef {import('dlsms/api').components['schemas']['Recipients']} Recipients */

/** The channels that the library is known to lack. */
const lacks = { mail: false, push: false };

/** Loads which channels the library has. After a failure, the texts stay true for every library. */
export async function loadChannels() {
  const settings = await ask('/v1/users/me/messageSettings').catch(() => undefined);
  if (settings) {
    lacks.mail = !settings.sends_mail;
    lacks.push = !settings.push_key;
  }
}

export const isMailOff = () => lacks.mail;

/** @param {(string | false | 0 | undefined)[]} sentences */
const join = (...sentences) => sentences.filter(Boolean).join(' ');

/** Describes how people are told in general. */
export const channelsText = () =>
  join(say(lacks.mail && lacks.push ? 'reach.site-only' : 'reach.if-possible'), lacks.mail && say('reach.mail-off'));

/** Returns whether anybody is known to get an email or a push notification. @param {Recipients} [recipients] */
export const sendsMessages = (recipients) => Boolean(recipients?.mail_count || recipients?.push_only_count);

/** @param {Partial<Recipients>} [recipients] absent if nobody is affected */
export function recipientsText(recipients = {}) {
  const { mail_count: mail, push_only_count: push, page_only_count: page } = recipients;
  return join(
    mail && sayCount('reach.mail', mail),
    push && sayCount('reach.push', push),
    page && sayCount('reach.site', page),
    recipients.mail_off && say('reach.mail-off'),
  );
}

/** Describes how one person is told. @param {string} name @param {Recipients} recipients */
export function recipientText(name, recipients) {
  if (recipients.mail_count) {
    return say('reach.person-mail', { name });
  }
  return say(recipients.push_only_count ? 'reach.person-push' : 'reach.person-site', { name });
}
