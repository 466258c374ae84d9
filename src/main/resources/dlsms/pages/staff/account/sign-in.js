/** The staff's sign-in page. On a new installation it also explains how to create the first account. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import {
  accountLinkForm,
  needsAccountLink,
  saveReturnFragment,
  signInMethods,
  signInWith,
  universityLinks,
} from '../../shared/api/session.js';
import { say } from '../../shared/base/words.js';
import { copyableText } from '../../shared/ui/copy.js';
import { nameAndLogo, legalLinks } from '../../shared/ui/library.js';
import { createPasswordReset } from '../../shared/ui/password-reset.js';
import { submittedValues, errorAlert } from '../common/components.js';
import { attempt, show } from '../common/desk.js';

/** @typedef {import('../../shared/api/session.js').SignInWays} SignInWays */
/** @typedef {import('../../shared/ui/password-reset.js').Host['enter']} Enter */

const pollMillis = 3_000;

/** How each kind of installation starts the command line tool. */
const toolCommands = /** @type {const} */ ([
  ['first.package', 'sudo dlsms'],
  ['first.compose', 'docker compose -f compose/compose.yaml exec n1 dlsms'],
  ['first.checkout', 'bin/dlsms'],
]);

/** @type {(() => unknown) | undefined} renders the forms for a forgotten password while they are open */
let renderPasswordReset;

let isPolling = false;

/** @param {Enter} enter */
export function signInPage(enter) {
  const methods = signInMethods(show);
  const submit = (/** @type {SubmitEvent} */ event) =>
    signInWith('/v1/sessions', submittedValues(event), attempt, enter);
  return html`
    <main class="sign-in">
      ${nameAndLogo()}
      <h1>${say('staff.desk')}</h1>
      ${methods?.needs_first_account && methods.passwords ? firstAccountCard(methods) : nothing}
      ${errorAlert()}
      ${
        methods?.university
          ? html`<p class="university" @click=${() => saveReturnFragment(location.hash)}>
            ${universityLinks(methods)}</p>`
          : nothing
      }
      ${
        needsAccountLink()
          ? accountLinkForm(submit)
          : methods?.passwords
            ? (renderPasswordReset?.() ?? passwordForm(methods, submit, enter))
            : nothing
      }
      ${legalLinks()}</main>`;
}

/** @param {SignInWays} methods @param {(event: SubmitEvent) => unknown} submit @param {Enter} enter */
const passwordForm = (methods, submit, enter) => html`
  <form @submit=${submit}>
    <label class="field">${say('staff.id')}
      <input name="student_id" autocomplete="username" required ?autofocus=${!methods.needs_first_account}></label>
    <label class="field">${say('staff.password')}
      <input name="password" type="password" autocomplete="current-password" required></label>
    <button class="main">${say('staff.sign-in')}</button>
  </form>
  <button class="quiet forgot" @click=${() => startPasswordReset(methods, enter)}>${say('enter.forgot')}</button>`;

/** @param {SignInWays} methods @param {Enter} enter */
const startPasswordReset = (methods, enter) =>
  attempt(async () => {
    renderPasswordReset = await createPasswordReset({
      ways: methods,
      idLabel: say('staff.id'),
      isForStaff: true,
      attempt,
      enter,
      leave: () => {
        renderPasswordReset = undefined;
      },
    });
  });

/** @param {SignInWays} methods */
function firstAccountCard(methods) {
  if (!isPolling) {
    isPolling = true;
    awaitFirstAccount(methods);
  }
  return html`
    <section class="card first-account">
      <h2>${say('first.title')}</h2>
      <p>${say('first.how', { id: 'librarian' })}</p>
      ${toolCommands.map(
        ([kind, tool]) => html`<p><small>${say(kind)}</small>${copyableText(`${tool} staff add librarian`)}</p>`,
      )}
    </section>`;
}

/** @param {SignInWays} methods */
async function awaitFirstAccount(methods) {
  while (methods.needs_first_account) {
    await new Promise((resolve) => setTimeout(resolve, pollMillis));
    methods.needs_first_account = (await ask('/v1/sessions:ways').catch(() => methods)).needs_first_account;
  }
  show();
}
