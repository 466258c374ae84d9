/** The sign-in page. Users sign in with a password or a library-issued code, or register. */

import { html, nothing } from '../../lib/lit-html.js';
import {
  saveReturnFragment,
  accountLinkForm,
  needsAccountLink,
  newPasswordOptions,
  signInMethods,
  signInWith,
  universityLinks,
} from '../../shared/api/session.js';
import { say } from '../../shared/base/words.js';
import { nameAndLogo, languageButtons, legalLinks } from '../../shared/ui/library.js';
import { createPasswordReset } from '../../shared/ui/password-reset.js';
import { attempt } from '../actions/attempt.js';
import * as feedback from '../state/feedback.js';
import { loadFirstViewWithRetries } from '../state/load.js';
import { show } from '../state/render.js';
import * as route from '../state/route.js';
import { chosenRoomText, freeByArea, generalNotices, totalFreeText, welcomeTitle } from './welcome.js';

/** @typedef {'password' | 'code' | 'new'} Way */

/** @type {Way} */
let selectedMethod = 'password';

/** Whether the user has opened the password form, which is hidden at first if university sign-in is available. */
let isPasswordFormOpen = false;

/** Whether the user wants to stay signed in. It is never preselected, because the computer may be shared. */
let wantsToStaySignedIn = false;

/** @type {(() => unknown) | undefined} renders the forms for a forgotten password while they are open */
let renderPasswordReset;

const methodForms = /** @type {const} */ ({
  password: { path: '/v1/sessions', button: 'enter.sign-in' },
  code: { path: '/v1/sessions:redeem', button: 'enter.with-code' },
  new: { path: '/v1/users:register', button: 'enter.register' },
});

/** @param {SubmitEvent} event */
function submit(event) {
  event.preventDefault();
  const body = Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.target)));
  return signInWith(
    methodForms[selectedMethod].path,
    { ...body, stay_signed_in: wantsToStaySignedIn || undefined },
    attempt,
    enter,
  );
}

const enter = () => loadFirstViewWithRetries();

/** @param {Way} method @param {string} text */
const methodButton = (method, text) => html`
  <button class="quiet" type="button" @click=${() => {
    selectedMethod = method;
    feedback.clearNotice();
    show();
  }}>${text}</button>`;

/** @param {import('../../shared/api/session.js').SignInWays} methods */
const startPasswordReset = (methods) =>
  attempt(async () => {
    renderPasswordReset = await createPasswordReset({
      ways: methods,
      idLabel: say('me.student-id'),
      attempt,
      enter,
      leave: () => {
        renderPasswordReset = undefined;
      },
    });
  });

/** @param {Event} event */
function onStaySignedInChange(event) {
  wantsToStaySignedIn = /** @type {HTMLInputElement} */ (event.target).checked;
  show();
}

/** @param {import('../../shared/api/session.js').SignInWays} methods */
const staySignedInBox = (methods) =>
  methods.stay_signed_in_days
    ? html`
  <label class="tick stay"><input type="checkbox" .checked=${wantsToStaySignedIn} @change=${onStaySignedInChange}>
    <span>${say('enter.stay')} <small>${say('enter.stay-where')}</small></span></label>`
    : nothing;

/** @param {unknown} notice */
export function signInPage(notice) {
  const methods = signInMethods(show);
  return html`
  <main class="sign-in">
    ${nameAndLogo()}
    <h1>${welcomeTitle()}</h1>
    <p class="free-now">${chosenRoomText() || totalFreeText()}</p>
    ${generalNotices()}
    ${notice}
    ${needsAccountLink() ? accountLinkForm(submit) : nothing}
    ${
      methods?.university
        ? html`
      ${staySignedInBox(methods)}
      <p class="university" @click=${() => saveReturnFragment(route.tab === 'here' ? '' : location.hash)}>
        ${universityLinks(methods, location.pathname, wantsToStaySignedIn)}</p>
      ${
        methods.passwords && !isPasswordFormOpen
          ? html`
        <button class="quiet" @click=${() => {
          isPasswordFormOpen = true;
          show();
        }}>${say('enter.back')}</button>`
          : nothing
      }`
        : nothing
    }
    ${
      methods?.passwords && (isPasswordFormOpen || !methods.university)
        ? (renderPasswordReset?.() ?? passwordForm(methods))
        : nothing
    }
    ${freeByArea()}
    ${methods?.needs_first_account ? html`<a href="/staff">${say('enter.set-up')}</a>` : nothing}
    ${languageButtons()}
    ${legalLinks()}
  </main>`;
}

/** @param {import('../../shared/api/session.js').SignInWays} methods */
const passwordForm = (methods) => html`
    <form @submit=${submit}>
      <label>${say('me.student-id')}
        <input name="student_id" autocomplete="username" autocapitalize="none" required></label>
      ${
        selectedMethod === 'new'
          ? html`
        <label>${say('enter.name')} <input name="name" autocomplete="name" required></label>`
          : nothing
      }
      ${
        selectedMethod === 'code'
          ? html`
        <label>${say('enter.code')} <input name="code" autocomplete="one-time-code" required></label>`
          : nothing
      }
      <label>${selectedMethod === 'password' ? say('enter.password') : newPasswordOptions(methods).label}
        <input name="password" type="password" required minlength=${
          selectedMethod === 'password' ? 1 : newPasswordOptions(methods).min
        }
          autocomplete=${selectedMethod === 'password' ? 'current-password' : 'new-password'}></label>
      ${methods.university ? nothing : staySignedInBox(methods)}
      <button class="main wide">${say(methodForms[selectedMethod].button)}</button>
    </form>
    ${
      selectedMethod === 'password'
        ? html`
      <button class="quiet forgot" @click=${() => startPasswordReset(methods)}>${say('enter.forgot')}</button>
      ${methods.registration ? methodButton('new', say('enter.is-new')) : nothing}
      ${methodButton('code', say('enter.has-code'))}`
        : methodButton('password', say('enter.back'))
    }`;
