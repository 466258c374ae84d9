/** The dialog for one user: their reservations, their loans and the actions available to staff. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { fetchPersonalData, savePersonalData } from '../../shared/api/personal-file.js';
import { formatDay, libraryNow, parseTime } from '../../shared/base/times.js';
import { languageName, languages, say } from '../../shared/base/words.js';
import { formatGroups, parseGroups } from '../../shared/domain/groups.js';
import { copyableText } from '../../shared/ui/copy.js';
import { checkbox, field, form, formValues, reasonField, select } from '../common/components.js';
import {
  anyPlaceName,
  attempt,
  dismissDialog,
  desk,
  loadOptional,
  refreshInBackground,
  may,
  showDialog,
} from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { changedValues } from '../common/guarded-save.js';
import { loading, reloadPageData } from '../common/view-state.js';
import { userLoanLists, loadUserLoans } from '../loans/person-loans.js';
import { openBookingForm } from '../reservations/booking.js';
import {
  checkIn,
  isFarAhead,
  isActive,
  openReservation,
  reservedSeatKind,
  reservedSeatName,
  roomAnswer,
  periodText,
  statusText,
} from '../reservations/reservation.js';
import { ownedKeys } from './keys.js';
import { mayChangeAccount, roleFields } from './roles.js';
import { blockFields, hasPenalties, standing } from './standing.js';

/** @typedef {import('../common/desk.js').User} User */
/** @typedef {import('../common/desk.js').Reservation} Reservation */

/** Past reservations fill the list up to this length. */
const reservationsShownMin = 6;
const upcomingReservationsMax = 1_000;

/** @param {User} user */
const post = (user, /** @type {string} */ method, body = {}) =>
  ask(`/v1/users/${user.id}:${method}`, { verb: 'POST', body });

/** @param {User} user @param {string} [matchDescription] says how the user was found, if not by card or name */
export function openPerson(user, matchDescription) {
  /** @type {Reservation[] | undefined} */
  let reservations;
  /** @type {import('../loans/person-loans.js').Lent | undefined} */
  let userLoans;
  const keys = may('administer') ? ownedKeys(user) : undefined;
  const canEditUser = mayChangeAccount(user);
  const mayHaveReservations = () => reservations?.some((each) => isActive(each) && each.user_id === user.id) ?? true;
  showDialog(() =>
    form(
      user.name ?? '',
      html`
    <p>${user.student_id}${user.card ? ` · ${say('staff.card-number', { card: user.card })}` : ''}${
      user.groups?.length ? ` · ${formatGroups(user.groups)}` : ''
    }</p>
    ${matchDescription ? html`<p><b>${matchDescription}</b></p>` : nothing}
    ${standing(user)}
    ${user.email_bounce_time ? bounceNotice(user, canEditUser) : nothing}
    <h3>${say('staff.seats-of')}</h3>
    ${
      reservations === undefined
        ? feedback.problem
          ? nothing
          : loading()
        : reservations.length
          ? html`<ul class="seats-of">${reservations.map(
              (each) => html`<li>
        <b id="seat-${each.id}"><span class="unseen">${reservedSeatKind(each)} </span>${reservedSeatName(each)}</b>
        <span class="grow" id="when-${each.id}">${periodText(each)} <br><small>${statusText(each)}
          ${each.branch === desk.branch ? '' : `· ${anyPlaceName({ branch: each.branch })}`}
          ${each.user_id === user.id ? '' : `· ${say('staff.guest-of', { name: each.user_name ?? '' })}`}
        ${roomAnswer(each)}</small></span>
        ${
          isActive(each)
            ? html`${
                (each.status === 'CONFIRMED' && !isFarAhead(each)) || each.away
                  ? html`
          <button type="button" data-check-in aria-describedby="seat-${each.id} when-${each.id}"
            @click=${async () => {
              await checkIn(each);
              if (!feedback.problem) {
                dismissDialog();
              }
            }}>
            ${say(each.away ? 'staff.is-back' : 'staff.check-in')}</button>`
                  : nothing
              }
          <button type="button" class="quiet" aria-describedby="seat-${each.id} when-${each.id}"
            @click=${() => (each.user_id === user.id ? openReservation(each) : openMeeting(each))}>
            ${say('staff.change')}</button>`
            : nothing
        }</li>`,
            )}</ul>`
          : html`<p class="small">${say('staff.no-seats-of')}</p>`
    }
    ${userLoanLists(userLoans)}
    ${keys?.list()}`,
      undefined,
      html`
    <button type="button" class="main" @click=${() => openBookingForm({ user })}>${say('staff.book')}</button>
    ${
      canEditUser
        ? html`
      <button type="button" @click=${() => openEditDialog(user, mayHaveReservations, keys?.warning)}
        >${say('staff.edit')}</button>
      <button type="button" @click=${() => createSignInCode(user)}>${say('staff.code')}</button>
      <button type="button" @click=${() => downloadPersonalData(user)}>${say('staff.save-data')}</button>`
        : nothing
    }`,
    ),
  );
  loadOptional(async () => {
    userLoans = await loadUserLoans(user);
  });
  refreshInBackground(async () => {
    reservations = await reservationsOf(user);
  }).then(() => {
    // Focus the check-in button, so that staff who have scanned a card can check the user in by pressing Enter.
    const firstButton =
      document.querySelector('dialog [data-check-in]') ?? document.querySelector('dialog .seats-of button');
    /** @type {HTMLElement | null} */ (firstButton)?.focus();
  });
}

/**
 * Returns the user's upcoming and latest reservations, followed by the meetings that they have confirmed as a guest.
 * @param {User} user
 * @returns {Promise<Reservation[]>}
 */
async function reservationsOf(user) {
  const [own, invitationResponse] = await Promise.all([ownReservations(user), ask(`/v1/users/${user.id}/invitations`)]);
  const isConfirmed = (/** @type {Reservation} */ each) => each.party?.guests[0]?.answer === 'CONFIRMED';
  const isReplaced = (/** @type {Reservation} */ each) => each.continued && each.status === 'CANCELLED';
  return [...own.filter((each) => !isReplaced(each)), ...invitationResponse.reservations.filter(isConfirmed)];
}

/** @param {User} user @returns {Promise<Reservation[]>} */
async function ownReservations({ id }) {
  const path = `/v1/users/${id}/reservations?page_size=`;
  const { reservations, next_page_token: hasMore } = await ask(path + reservationsShownMin);
  // Upcoming reservations come first.
  return hasMore && parseTime(reservations[reservations.length - 1].end_time) > libraryNow()
    ? (await ask(`${path}${upcomingReservationsMax}&upcoming_only=true`)).reservations
    : reservations;
}

/**
 * Opens the reservation to which the user is invited. The full reservation is fetched first, because the invitation has
 * only the fields that a guest may see.
 * @param {Reservation} invitation
 */
const openMeeting = ({ id }) => attempt(async () => openReservation(await ask(`/v1/reservations/${id}`)));

/** @param {User} user */
const removeSecondFactor = (user) =>
  showDialog(() =>
    form(
      say('staff.remove-factor'),
      html`
  <p>${say('staff.remove-factor-what', { name: user.name ?? '' })}</p>`,
      {
        text: say('staff.remove-factor'),
        said: say('staff.said-changed', { name: user.name ?? '' }),
        send: async () => {
          await post(user, 'removeSecondFactor');
          dismissDialog();
          reloadPageData();
        },
      },
    ),
  );

/** @param {User} user @param {boolean} mayResume */
const bounceNotice = (user, mayResume) => html`
  <p class="alert">${say('staff.bounced', {
    email: user.email ?? '',
    day: formatDay(parseTime(user.email_bounce_time)),
  })}</p>
  ${
    mayResume
      ? html`
    <p><button type="button" @click=${() => resumeMail(user)}>${say('staff.resume-mail')}</button></p>`
      : nothing
  }`;

/** @param {User} user */
const resumeMail = (user) =>
  attempt(
    async () => {
      await post(user, 'resumeMail');
      dismissDialog();
      reloadPageData();
    },
    say('staff.said-resumed', { email: user.email ?? '' }),
  );

/**
 * Returns the language options. They include the user's current language, which may be unsupported if it was imported.
 * @param {string} [currentLanguage]
 */
const languageChoices = (currentLanguage = '') => [
  { id: '', text: say('staff.language-unknown') },
  ...Object.entries(languages).map(([tag, text]) => ({ id: tag.toLowerCase(), text })),
  ...(currentLanguage && languageName(currentLanguage) === currentLanguage
    ? [{ id: currentLanguage, text: currentLanguage }]
    : []),
];

/** @param {string[]} [groups] */
export const groupsField = (groups) => html`
  ${field(say('staff.groups'), 'group', formatGroups(groups), { max: 1_100, hint: say('staff.groups-example') })}
  <p class="small">${say('staff.groups-how')}</p>`;

/** @param {User} user @param {() => boolean} hasReservations @param {() => unknown} [keysWarning] */
function openEditDialog(user, hasReservations, keysWarning) {
  const block = blockFields(user, hasReservations);
  const roles = roleFields(user);
  const isOwn = user.id === desk.user?.id; // users can't change their own role
  showDialog(() =>
    form(
      say('staff.edit-person'),
      html`
    ${field(say('staff.name'), 'name', user.name, { isNeeded: true, focus: true })}
    <div class="pair">${field(say('staff.id'), 'student_id', user.student_id, { isNeeded: true, max: 64 })}
      ${field(say('staff.card'), 'card', user.card, { max: 64 })}</div>
    ${groupsField(user.groups)}
    <div class="pair">${field(say('staff.email'), 'email', user.email, { type: 'email', max: 254 })}
      ${select(say('staff.message-language'), 'language', languageChoices(user.language), user.language)}</div>
    ${isOwn ? nothing : roles.view()}
    ${block.view()}
    ${isOwn ? nothing : keysWarning?.()}
    ${hasPenalties(user) ? checkbox(say('staff.forgive'), 'forgive') : nothing}
    ${user.linked_services?.length ? checkbox(say('staff.unlink'), 'unlink') : nothing}
    ${reasonField(say('staff.reason-may-be-shown'))}`,
      {
        text: say('staff.save'),
        said: say('staff.said-changed', { name: user.name ?? '' }),
        send: async (values) => {
          if (!isOwn) {
            roles.check(values);
          }
          const { name, student_id: id, card, email, language } = values;
          const groups = parseGroups(values.group);
          const body = {
            // Only what staff have changed, so that a colleague's change, such as a block, isn't undone.
            ...changedValues(user, { name, student_id: id, card, email, language }),
            ...(values.group === formatGroups(user.groups) ? {} : groups.length ? { groups } : { group: '' }),
            ...(isOwn || JSON.stringify(roles.changes(values)) === shownRoles ? {} : roles.changes(values)),
            reason: values.reason,
            ...block.changes(values),
            forgive_no_shows: Boolean(values.forgive),
            unlink: Boolean(values.unlink) || undefined,
          };
          /** @type {User} */
          const changedUser = await ask(`/v1/users/${user.id}`, { verb: 'PATCH', body });
          dismissDialog();
          reloadPageData();
          if (changedUser.removed_credentials?.length) {
            showRemovedCredentials(changedUser);
          }
        },
      },
      html`
    <button type="button" @click=${() =>
      attempt(
        async () => {
          await post(user, 'signOut');
        },
        say('staff.said-signed-out', { name: user.name ?? '' }),
      )}>${say('staff.sign-out-user')}</button>
    ${
      user.second_factor && !isOwn && may('operate')
        ? html`
      <button type="button" @click=${() => removeSecondFactor(user)}>${say('staff.remove-factor')}</button>`
        : nothing
    }
    <button type="button" class="danger" @click=${() => openEraseDialog(user, keysWarning)}>
      ${say('staff.erase')}</button>`,
    ),
  );
  const shownRoles = JSON.stringify(
    roles.changes(formValues(/** @type {HTMLFormElement} */ (document.querySelector('dialog form')))),
  );
}

/**
 * Shows what a promotion has removed, and offers a code with which the person can sign in again.
 * @param {User} user
 */
const showRemovedCredentials = (user) =>
  showDialog(() =>
    form(
      say('staff.promoted'),
      html`
  <p>${say('staff.promoted-removed', { name: user.name ?? '' })}</p>
  <ul class="removed-credentials">${user.removed_credentials?.map(
    (each) => html`<li>${say(`staff.credential-${each}`)}</li>`,
  )}</ul>`,
      undefined,
      user.removed_credentials?.includes('KEYS')
        ? undefined
        : html`<button type="button" class="main" @click=${() => createSignInCode(user)}>${say('staff.code')}</button>`,
    ),
  );

/**
 * Downloads a user's personal data for a subject access request.
 * @param {User} user
 */
const downloadPersonalData = (user) =>
  attempt(async () => {
    const data = await fetchPersonalData(user.id ?? 0);
    savePersonalData(data);
    if (data.incomplete?.length) {
      feedback.showProblem(say('staff.data-incomplete'));
    }
  });

/** @param {User} user */
const createSignInCode = (user) =>
  attempt(async () => {
    const signInCode = await post(user, 'createCode');
    showDialog(() =>
      form(
        say('staff.code'),
        html`
    <p>${say('staff.code-for', { name: user.name ?? '', day: formatDay(parseTime(signInCode.expire_time)) })}</p>
    ${copyableText(signInCode.code, 'code')}`,
      ),
    );
  });

/** @param {User} user @param {() => unknown} [keysWarning] */
const openEraseDialog = (user, keysWarning) =>
  showDialog(() =>
    form(
      say('staff.erase'),
      html`
  <p>${say('staff.erase-what', { name: user.name ?? '' })}</p>
  ${keysWarning?.()}
  ${reasonField(say('staff.for-the-log'))}`,
      {
        text: say('staff.erase-now'),
        said: say('staff.said-erased'),
        send: async (values) => {
          await post(user, 'erase', { reason: values.reason });
          dismissDialog();
          reloadPageData();
        },
      },
    ),
  );
