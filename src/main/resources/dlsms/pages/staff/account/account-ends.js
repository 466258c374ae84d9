/**
 * Lets staff end accounts that are unused or missing from the university's list, and shows accounts due to end soon.
 */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDay, parseTime } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { formatGroups } from '../../shared/domain/groups.js';
import { capacity, formatNumber, usageTextValues } from '../cluster/capacity.js';
import { quoteBadValue } from '../common/bad-value.js';
import { submittedValues, form, saveButton, saveTable, select } from '../common/components.js';
import { attempt, dismissDialog, refreshInBackground, showDialog, show } from '../common/desk.js';
import { EncodingChoice } from '../common/encoding.js';
import * as feedback from '../common/feedback.js';
import { isMailOff, loadChannels } from '../common/recipients.js';
import { loadPageData, withPageData } from '../common/view-state.js';
import { progressBar, readTable, upload } from '../imports/upload.js';

/** @typedef {import('../common/desk.js').User} User */
/** @typedef {import('../common/desk.js').Schemas['AccountEnds']} AccountEnds */

const visibleRowsMax = 200;
const monthChoices = [6, 12, 18, 24, 36, 48];
const dayChoices = [7, 14, 30, 60, 90];

const state = {
  /** @type {User[]} */
  ending: [],
};

async function read() {
  const [accountSummary, endingResponse] = await Promise.all([
    ask('/v1/accountEnds'),
    ask('/v1/users:ending'),
    loadChannels(),
  ]);
  capacity.known = accountSummary;
  state.ending = endingResponse.users;
}

const refresh = () => refreshInBackground(read);

/** @type {import('../common/desk.js').Page} */
export const accountExpiryPage = {
  enter: () => loadPageData(read),
  saveButtons: () => saveButton('unused-accounts'),
  view: () => html`
    <p class="lead">${say('ends.expiry-how')}</p>
    ${withPageData(() =>
      capacity.known
        ? html`
      <p class=${isMailOff() ? 'warning mail-off' : 'lead'}>${say(isMailOff() ? 'ends.mail-off' : 'ends.by-mail')}</p>
      <div class="ends">${unusedAccountsCard(
        capacity.known,
      )}${missingAccountsCard()}${capacityCard(capacity.known)}</div>
      ${expiringAccountList(capacity.known)}`
        : nothing,
    )}`,
};

/** @param {AccountEnds} known */
function unusedAccountsCard({ unused_months: months = 0 }) {
  const choices = [...new Set([0, ...monthChoices, months])]
    .sort((one, other) => one - other)
    .map((id) => ({ id, text: id ? say('ends.after-months', { count: id }) : say('ends.never') }));
  const send = (/** @type {SubmitEvent} */ event) => {
    const body = { unused_months: Number(submittedValues(event).months) };
    return attempt(async () => {
      capacity.known = await ask('/v1/accountEnds', { verb: 'PATCH', body });
    }, say('ends.saved'));
  };
  return html`
    <form id="unused-accounts" class="card" @submit=${send}><h2>${say('ends.unused')}</h2>
      <p>${say('ends.unused-how')}</p>
      <div class="row">${select(say('ends.announce'), 'months', choices, months)}</div></form>`;
}

const missingAccountsCard = () => html`
  <section class="card"><h2>${say('ends.missing')}</h2>
    <p>${say('ends.missing-how')}</p>
    <div class="row"><button id="compare" @click=${compareWithFile}>${say('ends.compare')}</button></div></section>`;

/** @param {AccountEnds} accountSummary */
const capacityCard = (accountSummary) => html`
  <section class="card"><h2>${say('ends.room')}</h2>
    <p>${say('ends.expected', {
      count: formatNumber(accountSummary.expected_count),
      quantity: accountSummary.expected_count ?? 0,
    })}</p>
    <label class="filled">${say('ends.accounts', usageTextValues(accountSummary.user_count, accountSummary.users_max))}
      <progress max=${accountSummary.users_max ?? 1} value=${accountSummary.user_count ?? 0}></progress></label>
    <label class="filled">${say('ends.seats', usageTextValues(accountSummary.seat_count, accountSummary.seats_max))}
      <progress max=${accountSummary.seats_max ?? 1} value=${
        accountSummary.seat_count ?? 0
      }></progress></label></section>`;

/** @param {User[]} users @param {string} name */
const saveListButton = (users, name) =>
  html`<button type="button" @click=${() =>
    saveTable(name, [
      ['student_id', 'name', 'group', 'email'],
      ...users.map((each) => [each.student_id ?? '', each.name ?? '', formatGroups(each.groups), each.email ?? '']),
    ])}>${say('ends.save-list')}</button>`;

/** @param {number} total */
const truncationNote = (total) =>
  total > visibleRowsMax ? html`<p class="small">${say('ends.first-shown', { count: visibleRowsMax })}</p>` : nothing;

/** @param {User} user */
const bounceNote = (user) => (user.email_bounce_time ? html`<br><small>${say('ends.bounced')}</small>` : nothing);

/** @param {AccountEnds} known */
const expiringAccountList = ({ ending_count: total = 0 }) =>
  state.ending.length
    ? html`
  <div class="title ending"><h2 class="grow">${sayCount('ends.ending', total)}</h2>
    ${saveListButton(state.ending, 'ending-accounts.csv')}
    <button id="keep-all" @click=${() => keepAccounts(state.ending)}>${say('ends.keep-all')}</button></div>
  <div class="sheets" tabindex="0" role="region" aria-label=${say('ends.title')}><table class="table">
    <thead><tr><th scope="col">${say('staff.name')}</th><th scope="col">${say('staff.id')}</th>
      <th scope="col">${say('staff.group')}</th><th scope="col">${say('ends.mail')}</th>
      <th scope="col" colspan="2">${say('ends.on')}</th></tr></thead>
    <tbody>${state.ending.slice(0, visibleRowsMax).map(
      (each) => html`<tr>
      <td>${each.name}</td><td>${each.student_id}</td><td>${formatGroups(each.groups)}</td>
      <td>${each.email || say('ends.no-mail')}${bounceNote(each)}</td>
      <td>${formatDay(parseTime(each.end_time))}</td>
      <td><button aria-label=${say('ends.keep-of', { name: each.name ?? '' })} @click=${() => keepAccounts([each])}>
        ${say('ends.keep')}</button></td></tr>`,
    )}</tbody></table></div>
  ${truncationNote(total)}`
    : html`<p class="lead ending">${say('ends.none-ending')}</p>`;

/** @param {User[]} users */
const keepAccounts = (users) =>
  attempt(
    async () => {
      await ask('/v1/users:keep', { verb: 'POST', body: { user_ids: users.map((each) => each.id) } });
      await refresh();
      document.getElementById('content')?.focus(); // The focused button was removed with its row.
    },
    sayCount('ends.kept', users.length),
  );

/** Opens a dialog that lists the users missing from an uploaded file, and ends the accounts that staff select. */
function compareWithFile() {
  /** @type {{users: User[], total_count: number} | undefined} */
  let missingUsers;
  /** @type {Set<User>} */
  let selectedUsers = new Set();
  let file = '';
  let encoding = new EncodingChoice();
  const findMissing = async () => {
    missingUsers = undefined;
    missingUsers = await encoding
      .preview(() => upload('/v1/users:findMissing', { file, encoding: encoding.requested }))
      .catch(quoteBadValue('ends.file-refused'));
    selectedUsers = new Set(missingUsers?.users);
  };
  const onFileChosen = (/** @type {Event} */ event) =>
    attempt(async () => {
      const chosen = /** @type {HTMLInputElement} */ (event.target).files?.[0];
      missingUsers = undefined;
      encoding = new EncodingChoice(chosen);
      if (chosen) {
        file = await readTable(chosen);
        await findMissing();
      }
    });
  const send = async (/** @type {Record<string, string>} */ values) => {
    const body = { user_ids: [...selectedUsers].map((each) => each.id), days: Number(values.days) };
    await ask('/v1/users:end', { verb: 'POST', body });
    feedback.confirm(sayCount('ends.ending', selectedUsers.size));
    dismissDialog();
    await refresh();
  };
  showDialog(() =>
    form(
      say('ends.missing'),
      html`
    <p>${say('ends.file-how')}</p>
    <label class="field">${say('staff.file')}
      <input type="file" id="table" accept=".xlsx,.csv,.txt" required @change=${onFileChosen}></label>
    ${encoding.render(() => attempt(findMissing))}
    ${missingUsers ? missingList(missingUsers, selectedUsers) : progressBar()}`,
      missingUsers && selectedUsers.size ? { text: sayCount('ends.end', selectedUsers.size), send } : undefined,
      missingUsers?.users.length ? saveListButton(missingUsers.users, 'missing-accounts.csv') : nothing,
    ),
  );
}

/**
 * Renders a checkbox that selects or deselects the given accounts.
 * @param {string} label
 * @param {User[]} users
 * @param {Set<User>} selectedUsers
 */
const selectionBox = (label, users, selectedUsers) => html`
  <label class="box"><input type="checkbox" .checked=${users.some((each) => selectedUsers.has(each))}
    @change=${(/** @type {Event} */ event) => {
      const { checked } = /** @type {HTMLInputElement} */ (event.target);
      users.forEach((each) => (checked ? selectedUsers.add(each) : selectedUsers.delete(each)));
      show();
    }}>${label}</label>`;

/** @param {{users: User[], total_count: number}} found @param {Set<User>} selectedUsers */
function missingList({ users, total_count: total }, selectedUsers) {
  if (!users.length) {
    return html`<p role="status"><b>${say('ends.nobody-missing')}</b></p>`;
  }
  const groupsOf = (/** @type {User} */ user) => (user.groups?.length ? user.groups : ['']);
  const groups = [...new Set(users.flatMap(groupsOf))].map((name) => ({
    name,
    members: users.filter((each) => groupsOf(each).includes(name)),
  }));
  const withoutEmailCount = [...selectedUsers].filter((each) => !each.email || each.email_bounce_time).length;
  const mailNote = isMailOff() ? say('ends.mail-off') : withoutEmailCount && sayCount('ends.untold', withoutEmailCount);
  return html`
    <p role="status"><b>${sayCount('ends.missing-count', total)}</b> ${say('ends.untick')}</p>
    ${2 * total > (capacity.known?.user_count ?? 0) ? html`<p class="alert">${say('ends.most')}</p>` : nothing}
    ${
      groups.length > 1
        ? html`<div class="row groups">${groups.map(({ name, members }) =>
            selectionBox(`${name || say('ends.no-group')} (${formatNumber(members.length)})`, members, selectedUsers),
          )}</div>`
        : nothing
    }
    <div class="sheets preview" tabindex="0" role="region" aria-label=${say('staff.preview')}><table class="table">
      <thead><tr><th scope="col">${say('staff.name')}</th><th scope="col">${say('staff.id')}</th>
        <th scope="col">${say('staff.group')}</th></tr></thead>
      <tbody>${users.slice(0, visibleRowsMax).map(
        (each) => html`<tr><td>${selectionBox(each.name ?? '', [each], selectedUsers)}</td>
        <td>${each.student_id}</td><td>${formatGroups(each.groups)}</td></tr>`,
      )}</tbody></table></div>
    ${truncationNote(users.length)}
    ${mailNote ? html`<p>${mailNote}</p>` : nothing}
    ${select(
      say('ends.when'),
      'days',
      dayChoices.map((id) => ({ id, text: say('ends.in-days', { count: id }) })),
      30,
    )}`;
}
