/** Manages push notifications in this browser. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { dropSubscription, removeSubscription, subscriberKey, subscriptionsPath } from '../../shared/api/push.js';
import { say } from '../../shared/base/words.js';
import { attempt } from '../actions/attempt.js';
import * as feedback from '../state/feedback.js';
import * as mine from '../state/mine.js';
import { startWorker } from '../state/offline.js';
import { show } from '../state/render.js';
import * as session from '../state/session.js';
import { syncMessageLanguage, topicSwitches } from './messages.js';

const pushState = {
  /**
   * The user to whom the other fields refer.
   * @type {number | undefined}
   */
  user: undefined,
  /** The library's public key for push notifications. Empty if push is disabled or the key is not loaded yet. */
  key: '',
  /** Whether this browser shows notifications for the user. */
  isOn: false,
  /** Whether the user has just denied permission for notifications. */
  isRefused: false,
};

const supportsPush = () => 'PushManager' in window && 'serviceWorker' in navigator;

/** Whether the page must be installed to get notifications. True only in iOS Safari, detected by `standalone`. */
const mustInstall = () => /** @type {any} */ (navigator).standalone === false;

/** Checks and renews the push subscription once per user, because the browser or the server may have dropped it. */
async function checkSubscription() {
  const user = session.user?.id;
  Object.assign(pushState, { user, key: '', isOn: false, isRefused: false });
  const key = mine.overview?.push_key ?? '';
  if (key && supportsPush()) {
    if (localStorage.getItem(subscriberKey) !== String(user)) {
      await dropSubscription();
    } else if (Notification.permission === 'granted') {
      await subscribe(key, mine.overview?.push_subscription_keys);
    }
  }
  pushState.key = key;
  show();
}

/** Updates this browser's push subscription if the signed-in user has changed. */
export function syncPushSubscription() {
  if (session.user && mine.overview && pushState.user !== session.user.id) {
    checkSubscription().catch(() => {}); // the browser may refuse; the next visit retries
  }
}

/**
 * Subscribes to the browser's push service and registers the subscription with the server.
 * @param {string} key
 * @param {string[]} registeredKeys the keys of the subscriptions that the server has
 */
async function subscribe(key, registeredKeys = []) {
  const { pushManager } = await startWorker();
  const bytes = Uint8Array.from(atob(key.replaceAll('-', '+').replaceAll('_', '/')), (each) => each.charCodeAt(0));
  const options = { userVisibleOnly: true, applicationServerKey: bytes };
  const subscription = await pushManager.subscribe(options).catch(async () => {
    await (await pushManager.getSubscription())?.unsubscribe(); // the old one uses a different key
    return pushManager.subscribe(options);
  });
  const { endpoint, keys } = subscription.toJSON();
  if (!registeredKeys.includes(keys?.p256dh ?? '')) {
    await ask(subscriptionsPath, { verb: 'POST', body: { endpoint, ...keys } });
  }
  localStorage.setItem(subscriberKey, String(session.user?.id));
  pushState.isOn = true;
}

const turnOn = () =>
  attempt(async () => {
    if ((await Notification.requestPermission()) !== 'granted') {
      pushState.isRefused = Notification.permission === 'denied';
      return;
    }
    try {
      await subscribe(pushState.key);
    } catch (error) {
      if (error instanceof DOMException) {
        // the browser's push service is missing or unreachable
        feedback.showNotice(say('phone.failed'));
        return;
      }
      throw error;
    }
    await syncMessageLanguage();
    feedback.confirm(say('phone.is-on'));
  });

const turnOff = () =>
  attempt(() => {
    pushState.isOn = false;
    return removeSubscription();
  });

const sendTestNotification = () =>
  attempt(async () => {
    await ask('/v1/users/me:sendTestNotification', { verb: 'POST', body: {} });
    feedback.confirm(say('phone.sent'));
  });

/** Renders the button that enables push notifications on a waitlist card, where they are most useful. */
export function enablePushButton() {
  syncPushSubscription();
  if (!pushState.key || pushState.isOn) {
    return nothing;
  }
  if (pushState.isRefused || mustInstall()) {
    return html`<p class="small">${say(pushState.isRefused ? 'phone.refused' : 'phone.install')}</p>`;
  }
  return supportsPush() && Notification.permission !== 'denied'
    ? html`<button class="main tell-me" @click=${turnOn}>${say('phone.tell-me')}</button>`
    : nothing;
}

/** Renders the push notification settings on the account page. */
export function pushSettings() {
  syncPushSubscription();
  return pushState.key && (supportsPush() || mustInstall())
    ? html`
    <section class="phone"><h3>${say('phone.title')}</h3>${pushControls()}</section>`
    : nothing;
}

/** Whether this browser shows notifications for the user. */
export const isPushOn = () => pushState.isOn;

function pushControls() {
  if (mustInstall() || Notification.permission === 'denied') {
    return html`<p>${say(mustInstall() ? 'phone.install' : 'phone.denied')}</p>`;
  }
  return pushState.isOn
    ? html`
    <p>${say('phone.is-on')}</p>
    ${topicSwitches('phone')}
    <button @click=${sendTestNotification}>${say('phone.test')}</button>
    <button class="quiet" @click=${turnOff}>${say('phone.off')}</button>`
    : html`
    <p>${say('phone.why')}</p>
    <button class="main" @click=${turnOn}>${say('phone.on')}</button>`;
}
