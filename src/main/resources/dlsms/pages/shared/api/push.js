/** Ends this browser's subscription to push notifications. */

import { ask } from './api.js';

/** Storage key for the user who enabled push notifications here. The next user to sign in must not receive them. */
export const subscriberKey = 'dlsms.notified';

export const subscriptionsPath = '/v1/users/me/pushSubscriptions';

/**
 * Unsubscribes in the browser, and closes the notifications that it still shows.
 * @returns {Promise<string | undefined>} the endpoint of the removed subscription
 */
export async function dropSubscription() {
  localStorage.removeItem(subscriberKey);
  const registration = await navigator.serviceWorker?.getRegistration();
  const subscription = await registration?.pushManager?.getSubscription();
  if (subscription) {
    await subscription.unsubscribe();
    (await registration?.getNotifications())?.forEach((each) => each.close());
  }
  return subscription?.endpoint;
}

/** Unsubscribes in the browser and on the server. */
export async function removeSubscription() {
  const endpoint = await dropSubscription();
  if (endpoint) {
    await ask(`${subscriptionsPath}:remove`, { verb: 'POST', body: { endpoint } });
  }
}
