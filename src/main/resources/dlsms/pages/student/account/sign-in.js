/** The sign-in page. Users sign in with a password or a library-issued code, or register. */

import { html, nothing } from '../../lib/lit-html.js';
import { brand, languageButtons, links } from '../../library.js';
import { passwordReset } from '../../password-reset.js';
import {
  comeBackTo,
  linkForm,
  needsLink,
  newPassword,
  sessionBegins,
  signInWays,
  signInWith,
  universityLinks,
} from '../../session.js';
import { say } from '../../words.js';
import { enterWithRetries } from '../data.js';
import { attempt, forgetKept, page, show } from '../page.js';
import { freeByArea, freeInAll, title } from './welcome.js';

/** @typedef {'password' | 'code' | 'new'} Way */

/** @type {Way} */
let way = 'password';

/** Whether the user has opened the password form, which is hidden at first if university sign-in is available. */
let isOther = false;

/** Whether the user wants to stay signed in. It is never preselected, because the computer may be shared. */
let stays = false;

/** @type {(() => unknown) | undefined} renders the forms for a forgotten password while they are open */
let reset;

const ways = /** @type {const} */ ({
  password: { path: '/v1/sessions', button: 'enter.sign-in' },
  code: { path: '/v1/sessions:redeem', button: 'enter.with-code' },
  new: { path: '/v1/users:register', button: 'enter.register' },
});

/** @param {SubmitEvent} event */
function submit(event) {
  event.preventDefault();
  const body = Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.target)));
  return signInWith(ways[way].path, { ...body, stay_signed_in: stays || undefined }, attempt, () => {
    way = 'password';
    stays = false;
    return enterAfterSignIn();
  });
}

function enterAfterSignIn() {
  forgetKept(); // it may be another user's
  sessionBegins();
  return enterWithRetries();
}

/** @param {Way} other @param {string} text */
const change = (other, text) => html`
  <button class="quiet" type="button" @click=${() => {
    way = other;
    page.notice = '';
    show();
  }}>${text}</button>`;

/** @param {import('../../session.js').SignInWays} here */
const forgot = (here) =>
  attempt(async () => {
    reset = await passwordReset({
      ways: here,
      idLabel: say('me.student-id'),
      attempt,
      enter: enterAfterSignIn,
      leave: () => {
        reset = undefined;
      },
    });
  });

/** @param {Event} event */
function chooseToStay(event) {
  stays = /** @type {HTMLInputElement} */ (event.target).checked;
  show();
}

/** @param {import('../../session.js').SignInWays} here */
const stayBox = (here) =>
  here.stay_signed_in_days
    ? html`
  <label class="tick stay"><input type="checkbox" .checked=${stays} @change=${chooseToStay}>
    <span>${say('enter.stay')} <small>${say('enter.stay-where')}</small></span></label>`
    : nothing;

/** @param {unknown} notice */
export function signIn(notice) {
  const here = signInWays(show);
  return html`
  <main class="sign-in">
    ${brand()}
    <h1>${title()}</h1>
    <p class="free-now">${freeInAll()}</p>
    ${notice}
    ${needsLink() ? linkForm(submit) : nothing}
    ${
      here?.university
        ? html`
      ${stayBox(here)}
      <p class="university" @click=${() => comeBackTo(['loans', 'mine'].includes(page.tab) ? location.hash : '')}>
        ${universityLinks(here, location.pathname, stays)}</p>
      ${
        here.passwords && !isOther
          ? html`
        <button class="quiet" @click=${() => {
          isOther = true;
          show();
        }}>${say('enter.back')}</button>`
          : nothing
      }`
        : nothing
    }
    ${here?.passwords && (isOther || !here.university) ? (reset?.() ?? withPassword(here)) : nothing}
    ${freeByArea()}
    ${here?.needs_first_account ? html`<a href="/staff">${say('enter.set-up')}</a>` : nothing}
    ${languageButtons()}
    ${links()}
  </main>`;
}

/** @param {import('../../session.js').SignInWays} here */
const withPassword = (here) => html`
    <form @submit=${submit}>
      <label>${say('me.student-id')}
        <input name="student_id" autocomplete="username" autocapitalize="none" required></label>
      ${
        way === 'new'
          ? html`
        <label>${say('enter.name')} <input name="name" autocomplete="name" required></label>`
          : nothing
      }
      ${
        way === 'code'
          ? html`
        <label>${say('enter.code')} <input name="code" autocomplete="one-time-code" required></label>`
          : nothing
      }
      <label>${way === 'password' ? say('enter.password') : newPassword(here).label}
        <input name="password" type="password" required minlength=${way === 'password' ? 1 : newPassword(here).min}
          autocomplete=${way === 'password' ? 'current-password' : 'new-password'}></label>
      ${here.university ? nothing : stayBox(here)}
      <button class="main wide">${say(ways[way].button)}</button>
    </form>
    ${
      way === 'password'
        ? html`
      <button class="quiet forgot" @click=${() => forgot(here)}>${say('enter.forgot')}</button>
      ${here.registration ? change('new', say('enter.is-new')) : nothing}
      ${change('code', say('enter.has-code'))}`
        : change('password', say('enter.back'))
    }`;
