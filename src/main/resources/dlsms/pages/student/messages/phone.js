/** Notifications in this browser, for the time when no page is open. */

import { ask } from '../../api.js';
import { html, nothing } from '../../lib/lit-html.js';
import { language, say } from '../../words.js';
import { switches } from './messages.js';
import { attempt, page, show } from '../page.js';

/** The user who wants notifications in this browser. Whoever signs in here after them must not get them. */
const owner = 'dlsms.notified';

const settingsPath = '/v1/users/me/messageSettings';
const browsersPath = '/v1/users/me/pushSubscriptions';

const phone = {
  /** @type {number | undefined} the user for whom the rest is known */
  user: undefined,
  /** The library's key for notifications. Empty: it sends none, or nothing is known yet. */
  key: '',
  /** Whether this browser shows notifications for the user. */
  isOn: false,
  /** Whether the user has just refused them. */
  isRefused: false,
};

const canShow = () => 'PushManager' in window && 'serviceWorker' in navigator;

/** Only Safari on iPhones and iPads knows this property. It shows notifications for installed pages only. */
const mustInstall = () => /** @type {any} */ (navigator).standalone === false;

/** Finds out once for each user whether this browser shows notifications. Browsers and nodes may have forgotten it. */
async function look() {
  const user = page.user?.id;
  Object.assign(phone, { user, key: '', isOn: false, isRefused: false });
  const settings = await ask(settingsPath);
  if (settings.push_key && canShow()) {
    if (localStorage.getItem(owner) !== String(user)) {
      await forget();
    } else if (Notification.permission === 'granted') {
      await subscribe(settings.push_key);
    }
  }
  phone.key = settings.push_key ?? '';
  show();
}

/** Looks after this browser's notifications if somebody else has signed in. */
export function lookAfterPhone() {
  if (page.user && phone.user !== page.user.id) {
    look().catch(() => {}); // a browser may refuse it, and the next visit tries it again
  }
}

/** Makes this browser's push service accept messages from the library, and tells the library. @param {string} key */
async function subscribe(key) {
  await navigator.serviceWorker.register('/worker.js');
  const { pushManager } = await navigator.serviceWorker.ready;
  const bytes = Uint8Array.from(atob(key.replaceAll('-', '+').replaceAll('_', '/')), (each) => each.charCodeAt(0));
  const options = { userVisibleOnly: true, applicationServerKey: bytes };
  const subscription = await pushManager.subscribe(options).catch(async () => {
    await (await pushManager.getSubscription())?.unsubscribe(); // it was made with another key
    return pushManager.subscribe(options);
  });
  const { endpoint, keys } = subscription.toJSON();
  await ask(browsersPath, { verb: 'POST', body: { endpoint, ...keys } });
  localStorage.setItem(owner, String(page.user?.id));
  phone.isOn = true;
}

/** @returns {Promise<string | undefined>} the address to which the library has sent notifications until now */
async function forget() {
  localStorage.removeItem(owner);
  phone.isOn = false;
  const registration = await navigator.serviceWorker?.getRegistration();
  const subscription = await registration?.pushManager?.getSubscription();
  await subscription?.unsubscribe();
  return subscription?.endpoint;
}

const turnOn = () => attempt(async () => {
  if (await Notification.requestPermission() !== 'granted') {
    phone.isRefused = Notification.permission === 'denied';
    return;
  }
  try {
    await subscribe(phone.key);
  } catch (error) {
    if (error instanceof DOMException) { // the browser can't reach its push service, or has none
      page.notice = say('phone.failed');
      return;
    }
    throw error;
  }
  const { language: known } = await ask(settingsPath);
  if (!known) {
    await ask(settingsPath, { verb: 'PATCH', body: { language } });
  }
  page.said = say('phone.is-on');
});

/** Ends the notifications in this browser. */
export async function leavePhone() {
  const endpoint = await forget();
  if (endpoint) {
    await ask(`${browsersPath}:remove`, { verb: 'POST', body: { endpoint } });
  }
}

const test = () => attempt(async () => {
  await ask('/v1/users/me:sendTestNotification', { verb: 'POST', body: {} });
  page.said = say('phone.sent');
});

/** For somebody who waits: the right moment to ask whether they want notifications. */
export function tellMe() {
  lookAfterPhone();
  if (!phone.key || phone.isOn) {
    return nothing;
  }
  if (phone.isRefused || mustInstall()) {
    return html`<p class="small">${say(phone.isRefused ? 'phone.refused' : 'phone.install')}</p>`;
  }
  return canShow() && Notification.permission !== 'denied'
    ? html`<button class="main tell-me" @click=${turnOn}>${say('phone.tell-me')}</button>` : nothing;
}

/** The card on the page "Me". */
export function phoneCard() {
  lookAfterPhone();
  return phone.key && (canShow() || mustInstall()) ? html`
    <section class="card phone"><h2>${say('phone.title')}</h2>${choice()}</section>` : nothing;
}

function choice() {
  if (mustInstall() || Notification.permission === 'denied') {
    return html`<p>${say(mustInstall() ? 'phone.install' : 'phone.denied')}</p>`;
  }
  return phone.isOn ? html`
    <p>${say('phone.is-on')}</p>
    ${switches('phone')}
    <button @click=${test}>${say('phone.test')}</button>
    <button class="quiet" @click=${() => attempt(leavePhone)}>${say('phone.off')}</button>` : html`
    <p>${say('phone.why')}</p>
    <button class="main" @click=${turnOn}>${say('phone.on')}</button>`;
}
