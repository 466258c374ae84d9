/** The dialogs that ask for a code from the authenticator app, set up that app, or ask for a password. */

import { html, nothing, render } from '../../lib/lit-html.js';
import { ask, Problem } from '../api/api.js';
import { isFromUniversity, signOut, staysSignedIn } from '../api/session.js';
import { loadTexts, say } from '../base/words.js';
import { closeDialog, openDialog } from './dialog.js';

/** @typedef {NonNullable<Parameters<typeof ask>[1]>} Request */

const accountText = await loadTexts('account');

/**
 * Shows a form until its input is accepted. Returns the result, or undefined if the user cancels.
 * @param {string} title
 * @param {unknown} fields
 * @param {(values: Record<string, any>) => Promise<any>} send
 * @returns {Promise<any>}
 */
const showForm = (title, fields, send, buttonLabel = accountText('factor.continue')) =>
  new Promise((resolve) => {
    const dialog = Object.assign(document.createElement('dialog'), { className: 'terms credentials' });
    const closeWithResult = (/** @type {unknown} */ result) => {
      resolve(result);
      closeDialog(dialog);
      dialog.remove();
    };
    const cancel = () => closeWithResult(undefined);
    const submit = async (/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      if (dialog.hasAttribute('aria-busy')) {
        return;
      }
      dialog.setAttribute('aria-busy', 'true');
      renderForm('');
      try {
        closeWithResult(await send(Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.target)))));
      } catch (error) {
        if (!(error instanceof Problem)) {
          throw error;
        }
        renderForm(error.reason === 'CREDENTIALS_WRONG' ? say('me.old-wrong') : error.message);
        dialog.querySelector('input')?.select();
      } finally {
        dialog.removeAttribute('aria-busy');
      }
    };
    const renderForm = (/** @type {string} */ problem) =>
      render(
        html`
    <form @submit=${submit}>
      <h2 id="credentials-title">${title}</h2>
      ${fields}
      ${problem ? html`<p class="alert" role="alert">${problem}</p>` : nothing}
      <button class="main wide">${buttonLabel}</button>
      <button class="quiet wide" type="button" @click=${cancel}>${accountText('factor.cancel')}</button>
    </form>`,
        dialog,
      );
    dialog.setAttribute('aria-labelledby', 'credentials-title');
    dialog.addEventListener('cancel', cancel);
    dialog.addEventListener('close', cancel);
    dialog.addEventListener('keydown', (event) => event.stopPropagation()); // keep Escape from the page's handler
    renderForm('');
    document.body.append(dialog);
    openDialog(dialog);
    dialog.querySelector('input')?.focus({ preventScroll: true });
  });

const codeField = () => html`
  <label class="field">${accountText('factor.code')}
    <input name="second_factor_code" dir="ltr" inputmode="numeric" autocomplete="one-time-code" required></label>`;

const passwordField = () => html`
  <label class="field">${say('enter.password')}
    <input name="password" type="password" autocomplete="current-password" required></label>`;

/** @param {string} introText */
const newPasswordFields = (introText) => html`
  <p>${introText}</p>
  <label class="field">${say('me.strong-password')}
    <input name="new_password" type="password" autocomplete="new-password" minlength="12" required></label>`;

/**
 * Sets up an authenticator app. Entering the app's first code starts a new session, which is returned.
 * @param {Request} request a sign-in with an ID and a password
 * @param {string} introText
 */
async function setUpAuthenticator(request, introText) {
  const signIn = /** @type {any} */ (request.body);
  const body = { student_id: signIn.student_id, password: signIn.password };
  const setup = await ask('/v1/sessions:beginSecondFactor', { ...request, body });
  return showForm(
    accountText('factor.set-up'),
    html`
    <p>${introText}</p>
    <img alt=${accountText('factor.picture')} src="data:image/svg+xml,${encodeURIComponent(setup.qr_code)}">
    <p>${accountText('factor.secret')} <code dir="ltr">${setup.secret.match(/.{4}/g).join(' ')}</code></p>
    ${codeField()}`,
    (values) =>
      ask('/v1/sessions', {
        ...request,
        body: {
          ...body,
          ...values,
          new_password: signIn.new_password,
          cookie: signIn.cookie,
          stay_signed_in: signIn.stay_signed_in,
          second_factor_setup_id: setup.setup_id,
        },
      }),
  );
}

/** Asks for the password of the signed-in user, and returns whether a new session has begun. */
export async function signInAgain() {
  if (isFromUniversity()) {
    await showForm(
      accountText('again.title'),
      html`<p>${accountText('again.university')}</p>`,
      () => signOut(),
      say('sign-out'),
    );
    return false;
  }
  const { user } = await ask('/v1/sessions/current');
  return Boolean(
    await showForm(
      accountText('again.title'),
      html`<p>${accountText('again.password')}</p>${passwordField()}`,
      (values) => ask('/v1/sessions', { verb: 'POST', body: { student_id: user.student_id, ...values, cookie: true } }),
    ),
  );
}

/**
 * Prompts for the credentials that a refused request lacks, retries it, and returns the response. Throws the refusal if
 * the user cancels.
 * @param {Problem} refusal
 * @param {string} path
 * @param {Request} request
 */
export async function retryWithCredentials(refusal, path, request) {
  const retryWith = (/** @type {object} */ values) => ask(path, { ...request, body: { ...request.body, ...values } });
  let response;
  if (refusal.reason === 'SIGN_IN_AGAIN') {
    response = (await signInAgain()) && (await ask(path, request));
  } else if (refusal.reason === 'PASSWORD_MUST_CHANGE') {
    response = await showForm(accountText('stronger.title'), newPasswordFields(refusal.message), retryWith);
  } else if (refusal.reason === 'SECOND_FACTOR_MISSING') {
    response = await setUpAuthenticator(request, accountText('factor.required'));
    if (path.endsWith(':redeem')) {
      // Redeeming the sign-in code has already set the password. Mention this in the error that the user sees after
      // cancelling the authenticator setup.
      refusal.message = `${say('me.password-set')} ${refusal.message}`;
    }
  } else {
    response = await showForm(
      accountText('factor.title'),
      html`${codeField()}<p class="small">${accountText('factor.lost')}</p>`,
      retryWith,
    );
  }
  if (!response) {
    throw refusal;
  }
  return response;
}

/**
 * Lets the signed-in user add an authenticator app. Returns whether they did.
 * @param {string} id
 */
export async function addSecondFactor(id) {
  const body = { student_id: id, cookie: true, stay_signed_in: staysSignedIn() || undefined };
  let session;
  await showForm(
    accountText('factor.set-up'),
    html`<p>${accountText('again.password')}</p>${passwordField()}`,
    async (values) => {
      session = await setUpAuthenticator({ verb: 'POST', body: { ...body, ...values } }, accountText('factor.how'));
    },
  );
  return Boolean(session);
}
