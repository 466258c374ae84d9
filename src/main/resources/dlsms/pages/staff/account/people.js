/** Lets staff find users, and add them individually or from a spreadsheet. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { formatGroups, parseGroups } from '../../shared/domain/groups.js';
import { currentSuspensions } from '../../shared/domain/suspensions.js';
import { codesView, hasCodes, showCodes } from '../common/codes.js';
import { field, form, formValues } from '../common/components.js';
import { toImportRequest } from '../common/csv.js';
import { dismissDialog, loadOptional, may, show, showDialog, worksEverywhere } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { loadPageData, withPageData, loading, updatePageData } from '../common/view-state.js';
import { exportLink } from '../imports/export.js';
import { importTable } from '../imports/tables.js';
import { groupsField, openPerson } from './person.js';
import { allRoles, staffRoleName, roleFields } from './roles.js';

/** @typedef {import('../common/desk.js').User} User */
/** @typedef {import('../common/desk.js').Schemas['NewAccount']} NewAccount */

const debounceMillis = 120;
const pageSize = 50;
const sharedCardUsersMax = 1_000;

const state = {
  /** The search and the filters, as parameters of the request. Empty ones are left out. */
  search: /** @type {Record<string, string>} */ ({}),
  /** @type {User[]} */
  users: [],
  nextPageToken: '',
  /** The search that produced `users`. Undefined if the user typed again before the first response arrived. */
  loadedSearch: /** @type {Record<string, string> | undefined} */ (undefined),
  /**
   * The users who share their card number with another account.
   * @type {User[]}
   */
  sharedCardUsers: [],
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  debounceTimer: undefined,
};

async function loadUsers(pageToken = '') {
  const { search } = state;
  const query = new URLSearchParams({ page_size: String(pageSize), ...search, page_token: pageToken });
  const answer = await ask(`/v1/users?${query}`);
  if (search === state.search) {
    // Skip erased users, who have only an id.
    const users = answer.users.filter((/** @type {User} */ each) => each.name);
    state.users = pageToken ? [...state.users, ...users] : users;
    state.nextPageToken = answer.next_page_token;
    state.loadedSearch = search;
  }
}

const refresh = (pageToken = '') => updatePageData(() => loadUsers(pageToken));

/** @type {import('../common/desk.js').Page} */
export const peoplePage = {
  enter: () =>
    loadPageData(() => {
      loadOptional(async () => {
        state.sharedCardUsers = (await ask(`/v1/users?shared_cards=true&page_size=${sharedCardUsersMax}`)).users;
        state.sharedCardUsers.sort((one, other) => (one.card ?? '').localeCompare(other.card ?? ''));
      });
      return loadUsers();
    }),
  view: () =>
    hasCodes()
      ? codesView()
      : html`
    <div class="title"><h1>${say('staff.people')}</h1>
      ${
        may('administer')
          ? html`
        <button @click=${() => importTable('users', onImported)}>${say('staff.import')}</button>
        ${exportLink('users')}
        <a class="button" href="#accounts">${say('ends.title')}</a>
        <button class="main" @click=${() => openAddUserDialog()}>${say('staff.add-person')}</button>`
          : nothing
      }</div>
    ${state.sharedCardUsers.length ? sharedCards() : nothing}
    ${worksEverywhere() ? nothing : html`<p class="small">${say('staff.only-own-people')}</p>`}
    ${searchForm()}
    ${withPageData(
      state.loadedSearch ? results : loading,
      state.loadedSearch === state.search && !state.users.length ? noResultsText(state.search) : '',
    )}`,
};

const searchForm = () => html`
  <form class="people-search" role="search" @input=${onSearchInput} @submit=${onSearchInput}>
    <input type="search" class="search" name="query" autocomplete="off" value=${state.search.query ?? ''}
      aria-label=${say('staff.who-hint')} placeholder=${say('staff.who-hint')}>
    <select name="with_role" aria-label=${say('staff.role')}><option value="">${say('staff.any-role')}</option>
      ${allRoles().map(
        ({ id, text }) => html`
        <option value=${id} ?selected=${id === state.search.role}>${text}</option>`,
      )}
    </select>
    <input name="in_group" maxlength="50" autocomplete="off" value=${state.search.group ?? ''}
      aria-label=${say('staff.group')} placeholder=${say('staff.group')}>
    <label class="box"><input type="checkbox" name="suspended" value="true" ?checked=${Boolean(state.search.suspended)}>
      ${say('staff.only-suspended')}</label>
  </form>`;

/** @param {Event} event */
function onSearchInput(event) {
  event.preventDefault();
  const {
    query,
    with_role: role,
    in_group: group,
    suspended,
  } = formValues(/** @type {HTMLFormElement} */ (event.currentTarget));
  state.search = Object.fromEntries(Object.entries({ query, role, group, suspended }).filter(([, text]) => text));
  clearTimeout(state.debounceTimer);
  state.debounceTimer = setTimeout(() => {
    refresh();
    show();
  }, debounceMillis);
}

/** @param {Record<string, string>} search */
function noResultsText({ query = '', ...filters }) {
  return Object.keys(filters).length ? say('staff.nobody-matches') : say('staff.nobody-found', { text: query });
}

const sharedCards = () => html`
  <details class="shared-cards"><summary class="alert">${say('staff.shared-cards')}</summary>
    ${table(state.sharedCardUsers, say('staff.shared-cards'))}</details>`;

/** @param {User[]} users @param {string} label */
const table = (users, label) => html`
  <div class="sheets" tabindex="0" role="region" aria-label=${label}><table class="table">
    <thead><tr><th scope="col">${say('staff.name')}</th><th scope="col">${say('staff.id')}</th>
      <th scope="col">${say('staff.card')}</th><th scope="col">${say('staff.groups')}</th>
      <th scope="col">${say('staff.standing')}</th></tr></thead>
    <tbody>${users.map(
      (each) => html`<tr>
      <td><button class="name" @click=${() => openPerson(each)}>${each.name}</button></td>
      <td>${each.student_id}</td><td>${each.card}</td><td>${formatGroups(each.groups)}</td>
      <td>${accountStatus(each)}</td></tr>`,
    )}</tbody>
  </table></div>`;

const results = () => html`
  <div class="searching">${state.loadedSearch === state.search || feedback.problem ? nothing : loading()}</div>
  ${table(state.users, say('staff.people'))}
  ${
    state.nextPageToken
      ? html`<p><button @click=${() => refresh(state.nextPageToken)}>${say('staff.more')}</button></p>`
      : nothing
  }`;

/** @param {User} each */
const accountStatus = (each) =>
  [
    staffRoleName(each),
    each.blocked ? say('staff.blocked') : '',
    currentSuspensions(each).length ? say('staff.paused') : '',
    each.end_time ? say('ends.soon') : '',
  ]
    .filter(Boolean)
    .join(', ');

function openAddUserDialog() {
  const roles = roleFields();
  /**
   * Set once the account exists, so that a retry only assigns the role and the groups.
   * @type {NewAccount | undefined}
   */
  let account;
  /** @type {string[]} */
  let groups = [];
  /** @param {Record<string, string>} values */
  async function send(values) {
    const isRetry = Boolean(account);
    roles.check(values);
    groups = isRetry ? groups : parseGroups(values.group);
    // Only the first group is imported, so that the university's list doesn't replace the others.
    account ??= await createAccount({ ...values, group: formatGroups(groups.slice(0, 1)) });
    if (!account) {
      return;
    }
    try {
      if (isRetry || values.role !== 'STUDENT' || groups.length > 1) {
        const user = encodeURIComponent(`student:${account.student_id}`);
        await ask(`/v1/users/${user}`, { verb: 'PATCH', body: { ...roles.changes(values), groups } });
      }
      dismissDialog();
    } finally {
      // Show the new account's sign-in code even if assigning the role failed, because the server sends the code only
      // once.
      onImported({ new_accounts: [account] });
    }
  }
  showDialog(() =>
    form(
      say('staff.add-person'),
      html`${account ? html`<p><b>${account.name}</b> ${account.student_id}</p>` : accountFields()}${roles.view()}`,
      { text: say('staff.add'), send },
    ),
  );
}

const accountFields = () => html`
  <p>${say('staff.add-person-how')}</p>
  ${field(say('staff.name'), 'name', '', { isNeeded: true, focus: true })}
  <div class="pair">${field(say('staff.id'), 'student_id', '', { isNeeded: true, max: 64 })}
    ${field(say('staff.card'), 'card', '', { max: 64 })}</div>
  ${field(say('staff.email'), 'email', '', { type: 'email' })}
  ${groupsField()}`;

/**
 * Adds a user via a one-row import, or shows why not. The user gets a sign-in code, so staff never see a password.
 * @param {Record<string, string>} values
 * @returns {Promise<NewAccount | undefined>}
 */
async function createAccount(values) {
  const columns = ['student_id', 'name', 'card', 'email', 'group'].filter((each) => values[each]);
  const body = toImportRequest([columns, columns.map((each) => values[each])]);
  // An import would overwrite the account of somebody who already has this ID.
  const dryRunReport = await ask('/v1/users:import', { verb: 'POST', body: { ...body, validate_only: true } });
  const report = dryRunReport.added ? await ask('/v1/users:import', { verb: 'POST', body }) : dryRunReport;
  if (!report.new_accounts?.length) {
    feedback.showProblem(report.problems?.[0]?.text ?? say('staff.is-there', { id: values.student_id }));
  }
  return report.new_accounts?.[0];
}

/** @param {{new_accounts?: NewAccount[]}} report */
function onImported(report) {
  showCodes(report);
  refresh();
}
