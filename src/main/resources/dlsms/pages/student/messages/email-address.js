/** The forms in which users set their email address, and confirm it with a code. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { attempt } from '../actions/attempt.js';
import * as feedback from '../state/feedback.js';
import { refusalSlot } from '../state/refusal.js';
import { show } from '../state/render.js';
import * as session from '../state/session.js';
import { settingsRead, syncMessageLanguage, topicSwitches } from './messages.js';

/** @typedef {import('./messages.js').MessageSettings} MessageSettings */

const emailState = {
  /** The email address to which a confirmation code was sent. */
  unconfirmed: '',
  /** Whether the user is changing the email address. */
  isChanging: false,
};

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
      feedback.confirm(say('messages.to', { email }));
      await syncMessageLanguage();
    }
  });

/** Renders the account page's section on email. @param {MessageSettings} settings */
export function emailSettings(settings) {
  const { unconfirmed, isChanging } = emailState;
  const address = settings.email && !isChanging ? currentAddress(settings) : addressForm(settings);
  return html`
    <section class="messages">
      <h3>${say('messages.title')}</h3>
      ${unconfirmed ? html`<p>${codeSentText()}</p>${codeForm()}` : address}
    </section>`;
}

/** Asks a user who has started to wait for an address. @param {MessageSettings} settings */
export function emailPrompt(settings) {
  const close = () => {
    feedback.askForEmail(false);
    show();
  };
  return html`
    <section class="card email-prompt" aria-label=${say('messages.title')}>
      <div class="row"><p class="grow" role="status">${
        emailState.unconfirmed ? codeSentText() : say('messages.ask')
      }</p>
        <button class="quiet close" aria-label=${say('seats.close')} @click=${close}>✕</button></div>
      ${emailState.unconfirmed ? codeForm() : sendCodeForm(settings.email)}
      ${refusalSlot('email')}
    </section>`;
}

const sendCodeForm = (email = '') => html`
  <form @submit=${sendCode}>
    <label>${say('messages.email')}
      <input name="email" type="email" autocomplete="email" maxlength="254" .value=${email} required></label>
    <button class="main">${say('messages.send-code')}</button>
  </form>`;

/** @param {MessageSettings} settings */
const addressForm = ({ email }) => html`
  <p>${say('messages.why')}</p>
  ${sendCodeForm(email)}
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

const codeSentText = () => say('messages.sent', { email: emailState.unconfirmed });

const codeForm = () => html`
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
