/** Lets staff find users, and add them individually or from a spreadsheet. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../api.js';
import { say } from '../../words.js';
import { importOf } from '../imports/csv.js';
import { close, desk, glance, look, may, open } from '../desk.js';
import { field, form, value } from '../parts.js';
import { codes, hasCodes, showCodes } from './codes.js';
import { openPerson } from './person.js';
import { jobOf, roleFields } from './roles.js';
import { importTable } from '../imports/tables.js';
import { load, loaded } from '../view-state.js';

/** @typedef {import('../desk.js').User} User */
/** @typedef {import('../desk.js').Schemas['NewAccount']} NewAccount */

const debounceMillis = 120;
const pageSize = 50;
const sharingMax = 1_000;

const state = {
  query: '',
  /** @type {User[]} */
  users: [],
  more: '',
  /** The query that `users` were found for. */
  found: '',
  /**
   * The users whose card another account has too.
   * @type {User[]}
   */
  sharing: [],
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  next: undefined,
};

async function read(token = '') {
  const { query } = state;
  const answer = await ask(
    `/v1/users?page_size=${pageSize}&query=${encodeURIComponent(query)}&page_token=${encodeURIComponent(token)}`);
  if (query === state.query) {
    // Skip erased users, who have only an id.
    const users = answer.users.filter((/** @type {User} */ each) => each.name);
    state.users = token ? [...state.users, ...users] : users;
    state.more = answer.next_page_token;
    state.found = query;
  }
}

const refresh = (token = '') => look(() => read(token));

/** @type {import('../desk.js').Page} */
export const people = {
  enter: () => load(() => {
    glance(async () => {
      state.sharing = (await ask(`/v1/users?shared_cards=true&page_size=${sharingMax}`)).users;
      state.sharing.sort((one, other) => (one.card ?? '').localeCompare(other.card ?? ''));
    });
    return read();
  }),
  view: () => (hasCodes() ? codes() : html`
    <div class="title"><h1>${say('staff.people')}</h1>
      ${may('administer') ? html`
        <button @click=${() => importTable('users', imported)}>${say('staff.import')}</button>
        <a class="button" href="/v1/users:export?format=XLSX" download>${say('staff.export')}</a>
        <a class="button" href="#accounts">${say('ends.title')}</a>
        <button class="main" @click=${() => add()}>${say('staff.add-person')}</button>` : nothing}</div>
    ${state.sharing.length ? sharedCards() : nothing}
    <p><input type="search" class="search" aria-label=${say('staff.who-hint')} placeholder=${say('staff.who-hint')}
      .value=${state.query} @input=${(/** @type {Event} */ event) => {
        state.query = value(event).trim();
        clearTimeout(state.next);
        state.next = setTimeout(refresh, debounceMillis);
      }}></p>
    ${loaded(results, state.users.length ? '' : say('staff.nobody-found', { text: state.found }))}`),
};

const sharedCards = () => html`
  <details class="shared-cards"><summary class="alert">${say('staff.shared-cards')}</summary>
    ${table(state.sharing, say('staff.shared-cards'))}</details>`;

/** @param {User[]} users @param {string} label */
const table = (users, label) => html`
  <div class="sheets" tabindex="0" role="region" aria-label=${label}><table class="table">
    <thead><tr><th scope="col">${say('staff.name')}</th><th scope="col">${say('staff.id')}</th>
      <th scope="col">${say('staff.card')}</th><th scope="col">${say('staff.group')}</th>
      <th scope="col">${say('staff.standing')}</th></tr></thead>
    <tbody>${users.map((each) => html`<tr>
      <td><button class="name" @click=${() => openPerson(each)}>${each.name}</button></td>
      <td>${each.student_id}</td><td>${each.card}</td><td>${each.group}</td><td>${standing(each)}</td></tr>`)}</tbody>
  </table></div>`;

const results = () => html`
  ${table(state.users, say('staff.people'))}
  ${state.more ? html`<p><button @click=${() => refresh(state.more)}>${say('staff.more')}</button></p>` : nothing}`;

/** @param {User} each */
const standing = (each) => [
  jobOf(each),
  each.blocked ? say('staff.blocked') : '',
  each.paused_until_time ? say('staff.paused') : '',
  each.end_time ? say('ends.soon') : '',
].filter(Boolean).join(', ');

// Opens the form that adds a user via a one-row import. The user gets a sign-in code, so staff never see a password.
const add = (roles = roleFields()) => open(() => form(say('staff.add-person'), html`
  <p>${say('staff.add-person-how')}</p>
  ${field(say('staff.name'), 'name', '', { isNeeded: true, focus: true })}
  <div class="pair">${field(say('staff.id'), 'student_id', '', { isNeeded: true, max: 64 })}
    ${field(say('staff.card'), 'card', '', { max: 64 })}</div>
  ${field(say('staff.email'), 'email', '', { type: 'email' })}
  ${field(say('staff.group'), 'group', '', { max: 50, hint: say('staff.group-hint') })}
  ${roles.view()}`, {
  text: say('staff.add'),
  send: async (values) => {
    const columns = ['student_id', 'name', 'card', 'email', 'group'].filter((each) => values[each]);
    const body = importOf([columns, columns.map((each) => values[each])]);
    // An import would overwrite the account of somebody who already has this ID.
    const trial = await ask('/v1/users:import', { verb: 'POST', body: { ...body, validate_only: true } });
    const report = trial.added ? await ask('/v1/users:import', { verb: 'POST', body }) : trial;
    if (!report.new_accounts?.length) {
      desk.problem = report.problems?.[0]?.text ?? say('staff.is-there', { id: values.student_id });
      return;
    }
    if (values.role !== 'STUDENT') {
      const user = encodeURIComponent(`student:${values.student_id}`);
      await ask(`/v1/users/${user}`, { verb: 'PATCH', body: roles.changes(values) });
    }
    close();
    imported(report);
  },
}));

/** @param {{new_accounts?: NewAccount[]}} report */
function imported(report) {
  showCodes(report);
  refresh();
}
