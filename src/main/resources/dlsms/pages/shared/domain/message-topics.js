/** The topics for which users and the library choose the channels of messages. */

/** @typedef {'mail' | 'phone'} Channel */

/** The text of each topic, in display order. */
export const topics = /** @type {const} */ ({
  OFFERS: 'messages.offers',
  REMINDERS: 'messages.reminders',
  CHANGES: 'messages.changes',
  RESERVATIONS: 'messages.reservations',
  ACCOUNT: 'messages.account',
});

/**
 * Returns whether the channel can be chosen for the topic. Confirmations are for calendars, so they are only emailed.
 * @param {string} topic @param {Channel} channel
 */
export const hasChannel = (topic, channel) => channel === 'mail' || topic !== 'RESERVATIONS';

/**
 * Whether the library sends email but has no working address for the user.
 * @param {import('dlsms/api').components['schemas']['MessageSettings']} settings
 */
export const lacksEmail = ({ sends_mail: sendsMail, email, email_bounce_time: bounceTime }) =>
  Boolean(sendsMail && (!email || bounceTime));
