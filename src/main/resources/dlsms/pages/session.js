/**
 * Remembers whether somebody is signed in in this browser. The session itself is in a cookie that scripts can't read.
 */

import { ask } from './api.js';
import { html } from './lib/lit-html.js';
import { sentence } from './refusals.js';
import { say } from './words.js';

const key = 'dlsms.signed-in';

/** Says that a sign-in service of the university has sent somebody here, who may still be signed in there. */
const fromUniversity = 'dlsms.from-university';

/** This tab keeps the part of the address after `#` while the user signs in at another site. */
const wantedPart = 'dlsms.wanted-part';

/** Notes where the user goes on after signing in at the university. @param {string} part such as `#loans`, or empty */
export const comeBackTo = (part) => sessionStorage.setItem(wantedPart, part);

export const mayHaveSession = () => localStorage.getItem(key) !== null;

/** Whether the university has confirmed somebody who must still show that the account with their ID is theirs. */
let isUnlinked = false;

export const needsLink = () => isUnlinked;

export function sessionBegins() {
  isUnlinked = false;
  localStorage.setItem(key, 'yes');
}

export const sessionEnds = () => localStorage.removeItem(key);

/**
 * Notes that somebody came back from the university's account service, signed in or refused. An invalid ID token is not
 * reported to people who are signed in already, through another tab or before they pressed the back button.
 *
 * @returns {string} why they were refused; empty: they were not
 */
export function comeBack() {
  const told = new URLSearchParams(location.search);
  const refused = told.get('refused');
  const reason = refused === 'ID_TOKEN_INVALID' && mayHaveSession() ? '' : refused;
  if (told.has('signed-in')) {
    sessionBegins();
    localStorage.setItem(fromUniversity, 'yes');
  }
  isUnlinked = refused === 'LINK_NEEDS_PASSWORD';
  if (told.has('signed-in') || refused) {
    history.replaceState(null, '', location.pathname + (sessionStorage.getItem(wantedPart) || location.hash));
    sessionStorage.removeItem(wantedPart);
  }
  return reason ? sentence({ reason }) : '';
}

/**
 * Signs somebody out at the university's service too, after the session here has ended. Else the next person at this
 * computer would be signed in as they were. The service sends the browser back to this page.
 */
export function leaveUniversity() {
  if (localStorage.getItem(fromUniversity)) {
    localStorage.removeItem(fromUniversity);
    location.assign(`/sign-out?to=${encodeURIComponent(location.pathname)}`);
  }
}

/** The latest input of somebody who signs in, until it is answered; else empty. */
let typed = '';

/** Sends the input until the newest one is answered: people correct a mistake before the library has answered. */
async function answer() {
  for (;;) {
    const tried = typed;
    const { path, body } = JSON.parse(tried);
    try {
      const { user } = await ask(path, { verb: 'POST', body });
      if (JSON.parse(typed).body.student_id === body.student_id) {
        return user;
      }
    } catch (error) {
      if (tried === typed) {
        throw error;
      }
    }
  }
}

/**
 * Signs somebody in. What is typed before the answer comes replaces the earlier input.
 *
 * @param {string} path
 * @param {object} body
 * @param {(work: () => Promise<void>) => Promise<void>} attempt runs work that may be refused, and shows why it was
 * @param {(user: import('dlsms/api').components['schemas']['User']) => Promise<void>} enter
 */
export async function signInWith(path, body, attempt, enter) {
  const isUnderWay = typed !== '';
  typed = JSON.stringify({ path, body: { ...body, cookie: true } });
  if (!isUnderWay) {
    try {
      await attempt(async () => enter(await answer()));
    } finally {
      typed = '';
    }
  }
}

/** @typedef {import('dlsms/api').components['schemas']['SignInWays']} SignInWays */

/** @type {SignInWays | undefined} */
let ways;
let isAsked = false;

const againMillis = 3_000;

/** How people can sign in here; undefined: not known yet. @param {() => void} known is called once it is */
export function signInWays(known) {
  if (!isAsked) {
    isAsked = true;
    ask('/v1/sessions:ways').catch(() => {
      // Until then, passwords are assumed: most libraries have them.
      setTimeout(() => { isAsked = false; known(); }, againMillis);
      return { passwords: true };
    }).then((answer) => { ways = answer; known(); });
  }
  return ways;
}

/** The texts name the links if the university has several sign-in services. */
const services = /** @type {const} */ ({
  '/sign-in': 'enter.university',
  '/sign-in/cas': 'enter.cas',
  '/sign-in/proxy': 'enter.institution',
});

/**
 * The form that links an account. The browser keeps in a cookie who the university says it is.
 *
 * @param {(event: SubmitEvent) => unknown} submit posts the fields to `/v1/sessions`
 */
export const linkForm = (submit) => html`
  <form class="link" @submit=${submit}>
    <label class="field">${say('enter.own-password')}
      <input name="password" type="password" autocomplete="current-password" required></label>
    <button class="main wide">${say('enter.sign-in')}</button>
  </form>`;

/**
 * Links to the university's sign-in services, which lead back to a page.
 *
 * @param {SignInWays} here
 * @param {string} [page] this one, unless another is named
 */
export const universityLinks = ({ university_pages: found = ['/sign-in'] }, page = location.pathname) =>
  found.map((each) => html`
    <a class="main" href=${`${each}?to=${encodeURIComponent(page)}`}>${
      say(found.length > 1 ? services[/** @type {'/sign-in'} */ (each)] : 'enter.university')}</a>`);
