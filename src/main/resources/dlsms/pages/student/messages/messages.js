/** The user's message settings: the email address and the subscribed topics. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { language, say } from '../../shared/base/words.js';
import { hasChannel, topics } from '../../shared/domain/message-topics.js';
import { attempt } from '../actions/attempt.js';
import { createReader } from '../state/reads.js';
import { show } from '../state/render.js';
import * as route from '../state/route.js';
import * as session from '../state/session.js';

/** @typedef {import('dlsms/api').components['schemas']['MessageSettings']} MessageSettings */
/** @typedef {import('dlsms/api').components['schemas']['MessageChoice']} MessageChoice */

const path = '/v1/users/me/messageSettings';

const emailState = {
  /** The email address to which a confirmation code was sent. */
  unconfirmed: '',
  /** Whether the user is changing the email address. */
  isChanging: false,
};

const readSettings = createReader(() => /** @type {Promise<MessageSettings>} */ (ask(path)));

export const settingsRead = () => readSettings({ version: route.visit });

/** @param {object} body */
async function change(body) {
  settingsRead().value = await ask(path, { verb: 'PATCH', body });
}

/**
 * Sets the language of the user's emails.
 * @param {string} languageTag
 */
export const setEmailLanguage = (languageTag) => ask(path, { verb: 'PATCH', body: { language: languageTag } });

/** Makes emails and push notifications use the page's language, unless the user has chosen a language for them. */
export const syncMessageLanguage = () => session.user?.language || change({ page_language: language }).catch(() => {});

/** @param {SubmitEvent} event */
const fieldsOf = (event) => {
  event.preventDefault();
  return Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.target)));
};

/** @param {SubmitEvent} event */
function sendCode(event) {
  const { email } = fieldsOf(event);
  attempt(async () => {
    await ask('/v1/users/me:sendEmailCode', { verb: 'POST', body: { email } });
    emailState.unconfirmed = String(email);
  });
}

/** @param {string} email @param {object} [proof] the code and the password */
const confirmEmail = (email, proof) =>
  attempt(async () => {
    settingsRead().value = await ask('/v1/users/me:confirmEmail', { verb: 'POST', body: { email, ...proof } }).catch(
      (error) => {
        throw error.reason === 'CREDENTIALS_WRONG' ? Object.assign(error, { message: say('me.old-wrong') }) : error;
      },
    );
    emailState.unconfirmed = '';
    emailState.isChanging = false;
    if (email) {
      await syncMessageLanguage();
    }
  });

export function messageSettings() {
  const settings = settingsRead().value;
  const { unconfirmed, isChanging } = emailState;
  return settings?.sends_mail
    ? html`
    <section class="messages">
      <h3>${say('messages.title')}</h3>
      ${unconfirmed ? codeForm() : settings.email && !isChanging ? currentAddress(settings) : addressForm(settings)}
    </section>`
    : nothing;
}

/** @param {MessageSettings} settings */
const addressForm = ({ email = '' }) => html`
  <p>${say('messages.why')}</p>
  <form @submit=${sendCode}>
    <label>${say('messages.email')}
      <input name="email" type="email" autocomplete="email" maxlength="254" .value=${email} required></label>
    <button class="main">${say('messages.send-code')}</button>
  </form>
  ${
    email
      ? html`
    <button class="quiet" @click=${() => confirmEmail('')}>${say('messages.remove')}</button>
    <button class="quiet" @click=${() => {
      emailState.isChanging = false;
      show();
    }}>${say('messages.keep')}</button>`
      : nothing
  }`;

const codeForm = () => html`
  <p>${say('messages.sent', { email: emailState.unconfirmed })}</p>
  <form @submit=${(/** @type {SubmitEvent} */ event) => confirmEmail(emailState.unconfirmed, fieldsOf(event))}>
    <label>${say('messages.code')}
      <input name="code" inputmode="numeric" autocomplete="one-time-code" required></label>
    ${
      session.user?.linked_services?.length
        ? nothing
        : html`
      <label>${say('me.old-password')}
        <input name="password" type="password" autocomplete="current-password" required></label>`
    }
    <button class="main">${say('messages.confirm')}</button>
  </form>
  <button class="quiet" @click=${() => {
    emailState.unconfirmed = '';
    show();
  }}>${say('messages.other')}</button>`;

/** @param {MessageSettings} settings */
const currentAddress = ({ email = '', email_bounce_time: bounceTime }) =>
  bounceTime
    ? bounceNotice(email)
    : html`
  <div class="row"><p class="grow">${say('messages.to', { email })}</p>
    <button class="quiet" @click=${changeAddress}>${say('messages.change')}</button></div>
  ${topicSwitches('mail')}
  <p class="small">${say('messages.page')}</p>`;

function changeAddress() {
  emailState.isChanging = true;
  show();
}

const resume = () =>
  attempt(async () => {
    settingsRead().value = await ask('/v1/users/me:resumeMail', { verb: 'POST', body: {} });
  });

/** @param {string} email */
const bounceNotice = (email) => html`
  <p class="alert">${say('messages.bounced', { email })}</p>
  <button class="main" @click=${changeAddress}>${say('messages.correct')}</button>
  <button class="quiet" @click=${resume}>${say('messages.resume')}</button>`;

/** @typedef {import('../../shared/domain/message-topics.js').Channel} Channel */

/**
 * Renders the topic switches for a channel.
 * @param {Channel} channel
 */
export const topicSwitches = (channel) =>
  settingsRead().value
  && html`
  <ul class="switches">${Object.entries(topics)
    .filter(([topic]) => hasChannel(topic, channel))
    .map(
      ([topic, text]) => html`
      <li><label>${say(text)}
        <input type="checkbox" role="switch" name=${topic} .checked=${isSubscribed(channel, topic)}
          @change=${(/** @type {Event} */ event) => choose(channel, topic, event)}></label></li>`,
    )}</ul>`;

/** @param {Channel} channel @param {string} topic */
const isSubscribed = (channel, topic) =>
  settingsRead().value?.choices?.find((each) => each.topic === topic)?.[channel] ?? false;

/** @param {Channel} channel @param {string} topic @param {Event} event */
async function choose(channel, topic, event) {
  const box = /** @type {HTMLInputElement} */ (event.target);
  const { checked } = box;
  await attempt(() => {
    const oldChoice = settingsRead().value?.choices?.find((each) => each.topic === topic);
    return change({ choices: [{ ...oldChoice, [channel]: checked }] });
  });
  box.checked = isSubscribed(channel, topic); // revert if the change was refused
}
