/** The forms for a forgotten password, which both sign-in pages use. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../api/api.js';
import { newPasswordOptions, signInWith } from '../api/session.js';
import { loadTexts, say } from '../base/words.js';

const accountText = await loadTexts('account');

/**
 * The sign-in page that shows the forms.
 * @typedef {object} Host
 * @property {import('../api/session.js').SignInWays} ways
 * @property {string} idLabel
 * @property {boolean} [isForStaff] staff get no codes by email
 * @property {(work: () => Promise<void>) => Promise<void>} attempt runs work, renders the page and shows any refusal
 * @property {(user: import('dlsms/api').components['schemas']['User']) => Promise<void>} enter
 * @property {() => void} leave is called when the forms are no longer needed
 */

const introTextKeys = /** @type {const} */ ({
  request: 'reset.enter-id',
  sent: 'reset.on-its-way',
  'has-code': 'reset.has-code',
  'no-email': 'reset.by-contact',
  staff: 'reset.staff',
});

/** @param {SubmitEvent} event */
function readSubmittedForm(event) {
  event.preventDefault();
  return Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.target)));
}

const typedId = () => /** @type {HTMLInputElement | null} */ (document.querySelector('[name=student_id]'))?.value ?? '';

/** Focuses the first empty field, or else the button, because the control that had the focus is gone. */
function focusFirstEmptyField() {
  [...document.querySelectorAll('.sign-in form :is(input, button)')]
    .map((each) => /** @type {HTMLInputElement} */ (each))
    .find((each) => !each.value)
    ?.focus();
}

/** Moves the focus after the next frame, in which the page renders. */
const focusAfterRender = () => requestAnimationFrame(() => setTimeout(focusFirstEmptyField));

/** @param {import('../api/api.js').Problem} error @returns {never} */
function explainRefusal(error) {
  if (error.reason === 'CREDENTIALS_WRONG') {
    error.message = accountText('reset.wrong');
  } else if (error.details?.limit?.startsWith('passwordResets')) {
    error.message = accountText('reset.too-often');
  }
  throw error;
}

/**
 * Starts a reset, and returns the function that renders its current step.
 * @param {Host} host
 */
export async function createPasswordReset({ ways, idLabel, isForStaff, attempt, enter, leave }) {
  const { contact } = await ask('/v1/library', { token: '' });
  const passwordOptions = newPasswordOptions(ways, isForStaff);
  let id = typedId();
  /** @type {'request' | 'sent' | 'has-code' | 'no-email' | 'staff'} */
  let step = isForStaff ? 'staff' : ways.password_reset ? 'request' : 'no-email';

  const goTo = async (/** @type {typeof step} */ nextStep) => {
    id = typedId();
    step = nextStep;
    focusAfterRender();
  };
  const requestCode = (/** @type {SubmitEvent} */ event) => {
    const body = readSubmittedForm(event);
    return attempt(() =>
      ask('/v1/users:requestPasswordReset', { verb: 'POST', body }).then(() => goTo('sent'), explainRefusal),
    );
  };
  const redeem = (/** @type {SubmitEvent} */ event) =>
    signInWith(
      '/v1/sessions:redeem',
      readSubmittedForm(event),
      (work) => attempt(() => work().catch(explainRefusal)),
      (user) => enter(user).finally(leave),
    );
  const goBack = () =>
    attempt(async () => {
      leave();
      focusAfterRender();
    });

  focusAfterRender();
  return () => html`
    <form class="reset" aria-labelledby="reset-title" @submit=${step === 'request' ? requestCode : redeem}>
      <h2 id="reset-title">${accountText('reset.title')}</h2>
      <p role="status">${accountText(introTextKeys[step])}</p>
      <label class="field">${ways.password_reset && !isForStaff ? accountText('reset.id-or-address') : idLabel}
        <input name="student_id" autocomplete="username" autocapitalize="none" required .value=${id}></label>
      ${
        step === 'request'
          ? nothing
          : html`
        <label class="field">${accountText('reset.code')}
          <input name="code" dir="ltr" autocomplete="one-time-code" spellcheck="false" required></label>
        <label class="field">${passwordOptions.label}
          <input name="password" type="password" autocomplete="new-password" minlength=${passwordOptions.min}
            required></label>`
      }
      <button class="main wide">${step === 'request' ? accountText('reset.send') : say('enter.with-code')}</button>
      ${step === 'sent' ? html`<p class="small">${accountText('reset.not-received')}</p>` : nothing}
      ${ways.university || ways.directory ? html`<p class="small">${accountText('reset.university')}</p>` : nothing}
      ${contact ? html`<p class="small">${accountText('reset.contact', { contact })}</p>` : nothing}
    </form>
    ${
      step === 'request'
        ? html`
      <button class="quiet" @click=${() => attempt(() => goTo('has-code'))}>${accountText('reset.skip')}</button>`
        : nothing
    }
    <button class="quiet" @click=${goBack}>${accountText('reset.back')}</button>`;
}
