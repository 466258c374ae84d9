/** The user's account page: the hours that are left, and a list of settings with their values. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import {
  isFromUniversity,
  endSession,
  signOut,
  newPasswordOptions,
  signInMethods,
  staysSignedIn,
} from '../../shared/api/session.js';
import { formatLastDay, parseTime } from '../../shared/base/times.js';
import { sayCount, language, languages, say, switchLanguage } from '../../shared/base/words.js';
import { formatGroups } from '../../shared/domain/groups.js';
import { addSecondFactor } from '../../shared/ui/credentials.js';
import { helpLink } from '../../shared/ui/help.js';
import { nameAndLogo, legalLinks, loadLibrary } from '../../shared/ui/library.js';
import { attempt } from '../actions/attempt.js';
import { settingsRead, setEmailLanguage } from '../messages/messages.js';
import { isPushOn, pushSettings } from '../messages/phone.js';
import * as feedback from '../state/feedback.js';
import * as mine from '../state/mine.js';
import { areaOf, locationText } from '../state/names.js';
import { onDemand } from '../state/on-demand.js';
import * as place from '../state/place.js';
import { loadingStatus } from '../state/reads.js';
import { show } from '../state/render.js';
import * as route from '../state/route.js';
import * as session from '../state/session.js';
import { suspensionTexts } from './barred.js';
import { hoursLeft, quotasRead } from './hours-left.js';
import { currentRulesView, laterRulesView, laterRulesRead } from './later-rules.js';
import { setting } from './setting.js';
import { termsCard, termsRead } from './terms-card.js';

/** @typedef {Partial<import('../state/types.js').Schemas['User']>} User */

/** @param {SubmitEvent} event */
function setPassword(event) {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (event.target);
  attempt(async () => {
    const body = Object.fromEntries(new FormData(form));
    try {
      await ask('/v1/users/me:setPassword', { verb: 'POST', body });
    } catch (error) {
      if (error instanceof Problem && error.reason === 'CREDENTIALS_WRONG') {
        feedback.showNotice(say('me.old-wrong'));
        return;
      }
      throw error;
    }
    // Setting a password has ended all sessions, including this one.
    const credentials = { student_id: session.user?.student_id, password: body.password, cookie: true };
    await ask('/v1/sessions', {
      verb: 'POST',
      body: { ...credentials, stay_signed_in: staysSignedIn() || undefined },
    }).catch((error) => {
      error.message = `${say('me.password-set')} ${error.message}`;
      throw error;
    });
    feedback.confirm(say('me.password-set'));
    form.reset();
  });
}

const setUpSecondFactor = () =>
  attempt(async () => {
    if (await addSecondFactor(session.user?.student_id ?? '')) {
      session.setUser((await ask('/v1/sessions/current')).user);
      feedback.confirm(say('me.factor-on'));
    }
  });

const removeSecondFactor = () =>
  attempt(async () => {
    await ask('/v1/users/me:removeSecondFactor', { verb: 'POST', body: {} });
    endSession();
  });

/**
 * Switches the UI language, and tries to save it as the user's email language.
 * @param {Event} event
 */
async function chooseLanguage(event) {
  const newLanguage = /** @type {HTMLSelectElement} */ (event.target).value;
  await setEmailLanguage(newLanguage).catch(() => {});
  switchLanguage(newLanguage);
}

/**
 * The number of times that each section has been closed. The count is part of the cache key for the section's data, so
 * reopening a section loads its data again.
 */
const closeCounts = { subscription: 0, 'my-data': 0 };

/**
 * Renders a section whose content is loaded when the user opens it.
 * @param {keyof closeCounts} name @param {string} title @param {(subject: string) => unknown} content
 */
function section(name, title, content) {
  const onToggle = (/** @type {Event} */ event) => {
    closeCounts[name] += Number(!(/** @type {HTMLDetailsElement} */ (event.target).open));
    show();
  };
  const isOpen = document.querySelector(`.${name}[open]`);
  return setting({ name, title, onToggle }, isOpen ? content([route.visit, closeCounts[name]].join()) : nothing);
}

let isLogoRequested = false;

export function accountTab() {
  if (!isLogoRequested && !mine.cachedAt) {
    isLogoRequested = true;
    loadLibrary(show);
  }
  /** @type {User} */
  const user = session.user ?? {};
  const noShowCount = user.no_show_times?.length ?? 0;
  const lastDay = user.valid_until_time && formatLastDay(parseTime(user.valid_until_time));
  return html`
    <main class="reads me">
      ${nameAndLogo()}
      <h1 class="unseen">${say('me.title')}</h1>
      <div><h2 class="name">${user.name}</h2>
        <small>${[user.student_id, settingsRead().value?.email].filter(Boolean).join(' · ')}</small></div>
      ${suspensionTexts().map((each) => html`<p class="alert">${each}</p>`)}
      ${lastDay ? html`<p class="expiry">${say('me.valid-until', { day: lastDay })}</p>` : nothing}
      ${noShowCount ? html`<p>${sayCount('me.missed', noShowCount)}</p>` : nothing}
      ${hoursLeft()}
      <div class="settings">
        ${messagesSetting()}
        ${section('subscription', say('me.calendar'), (subject) => onDemand((views) => views.subscription(subject)))}
        <label class="entry"><span>${say('me.language')}</span>
          <select name="language" @change=${chooseLanguage}>${Object.entries(languages).map(
            ([key, name]) => html`
            <option value=${key} lang=${key} ?selected=${key === language}>${name}</option>`,
          )}</select></label>
      </div>
      <h2>${say('me.library')}</h2>
      <div class="settings">${librarySettings(user)}</div>
      <h2>${say('me.security')}</h2>
      <div class="settings">
        ${signInSettings(user)}
        ${section('my-data', say('me.data'), (subject) => onDemand(({ myDataView }) => myDataView(subject)))}
      </div>
      ${loadingStatus(quotasRead(), laterRulesRead(), settingsRead(), termsRead())}
      ${feedback.statusMessage ? html`<p class="done">${feedback.statusMessage}</p>` : nothing}
      <button class="sign-out" @click=${() => attempt(signOut)}>${say('sign-out')}</button>
      <button class="quiet" aria-describedby="ends-calendar" @click=${() => attempt(() => signOut(true))}>
        ${say('me.everywhere')}</button>
      <small id="ends-calendar">${say('me.calendar-ends')}</small>
      ${legalLinks()}
    </main>`;
}

function messagesSetting() {
  const settings = settingsRead().value;
  const { sends_mail: sendsMail, email, email_bounce_time: bounceTime } = settings ?? {};
  const emailSettings = settings && sendsMail ? onDemand((views) => views.emailSettings(settings)) : nothing;
  const controls = [emailSettings, pushSettings()].filter((each) => each !== nothing);
  const channels = [
    sendsMail && email && say(bounceTime ? 'messages.paused' : 'messages.title'),
    isPushOn() && say('phone.title'),
  ];
  const value = channels.filter(Boolean).join(' · ') || (settings && say('me.off'));
  return controls.length ? setting({ name: 'channels', title: say('me.messages'), value }, controls) : nothing;
}

/** @param {User} user */
function librarySettings({ groups = [], card }) {
  const contact = areaOf()?.contact || place.branches.find((each) => each.id === place.branch)?.contact;
  const fact = (/** @type {string} */ title, /** @type {string} */ value) =>
    html`<p class="entry acts"><span>${title}</span><small>${value}</small></p>`;
  return [
    setting(
      { name: 'booking-rules', title: say('me.rules') },
      html`<small>${locationText({ branch: place.branch, area: place.area })}</small>
        ${currentRulesView(groups)}${laterRulesView(groups)}`,
    ),
    helpLink('docs/students.md', html`<span class="grow">${say('help')}</span>`, 'entry'),
    contact
      ? setting({ name: 'contact', title: say('me.ask'), value: contact }, say('me.contact', { contact }))
      : nothing,
    termsCard(),
    fact(say('me.card'), card || say('me.no-card')),
    groups.length ? fact(say(groups.length > 1 ? 'me.groups' : 'me.group'), formatGroups(groups)) : nothing,
  ];
}

/** @param {User} user */
function signInSettings(user) {
  const methods = mine.cachedAt ? undefined : signInMethods(show);
  const password = newPasswordOptions(methods, Boolean(user.permissions?.length));
  const hasNoPassword = isFromUniversity() || (methods?.directory && user.linked_services?.length);
  const passwordForm = html`
    <form @submit=${setPassword}>
      <input name="user" type="hidden" autocomplete="username" value=${user.student_id ?? ''} disabled>
      <label>${say('me.old-password')}
        <input name="old_password" type="password" autocomplete="current-password" required></label>
      <label>${password.label}
        <input name="password" type="password" autocomplete="new-password" minlength=${password.min} required></label>
      <p class="small">${say('me.signs-out')}</p>
      <button class="main">${say('me.set-password')}</button>
    </form>`;
  const secondFactor = setting(
    { name: 'second-factor', title: say('me.factor'), value: say(user.second_factor ? 'me.on' : 'me.off') },
    html`
      <p>${say(user.second_factor ? 'me.factor-on' : 'me.factor-off')} ${say('me.signs-out')}</p>
      <button @click=${user.second_factor ? removeSecondFactor : setUpSecondFactor}>
        ${say(user.second_factor ? 'me.factor-remove' : 'me.factor-add')}</button>`,
  );
  return [
    setting({ name: 'password', title: say('me.change-password') }, passwordForm),
    hasNoPassword && !user.second_factor ? nothing : secondFactor,
  ];
}
