/** The keys of programs and devices that a person owns, and their actions. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatFullDate } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { form } from '../common/components.js';
import { attempt, desk, dismissDialog, loadOptional, showDialog } from '../common/desk.js';
import { mayChangeAccount, staffRoleName } from './roles.js';

/** @typedef {import('../common/desk.js').User} User */

const programsMax = 1_000;

/**
 * Loads the programs and devices that have a valid key of this person, and returns the functions that render them.
 * @param {User} owner
 */
export function ownedKeys(owner) {
  /** @type {User[]} */
  let programs = [];
  const load = async () => {
    programs = (await ask(`/v1/users?key_issuer=${owner.id}&page_size=${programsMax}`)).users;
  };
  loadOptional(load);

  /** @param {User} program */
  const adopt = (program) =>
    attempt(
      async () => {
        await ask(`/v1/users/${program.id}:adoptKeys`, { verb: 'POST', body: {} });
        await load();
      },
      say('staff.said-adopted', { name: program.name ?? '' }),
    );

  /** @param {User} program @param {boolean} offersRevoking */
  const item = (program, offersRevoking) => html`<li>
    <span class="grow"><b>${program.name}</b> ${staffRoleName(program)}<br>
      <small>${say('staff.key-until', { day: formatFullDate(lastExpiry(program, owner)) })}</small></span>
    ${
      mayChangeAccount(program) && hasRights(program) && owner.id !== desk.user?.id
        ? html`<button type="button" class="quiet adopt" @click=${() => adopt(program)}>
      ${say('staff.adopt-keys')}</button>`
        : nothing
    }
    ${
      mayChangeAccount(program) && offersRevoking
        ? html`<button type="button" class="quiet" @click=${() => revokeKeys(program)}>
      ${say('staff.revoke-keys')}</button>`
        : nothing
    }</li>`;

  return {
    list: () =>
      programs.length
        ? html`<h3>${say('staff.issued-keys')}</h3>
      <ul class="seats-of issued-keys">${programs.map((each) => item(each, true))}</ul>`
        : nothing,
    /** Names the programs that would lose rights together with the person. */
    warning: () =>
      programs.some(hasRights)
        ? html`<p class="warning">${say('staff.keys-lose-rights', { name: owner.name ?? '' })}</p>
      <ul class="seats-of affected-keys">${programs.filter(hasRights).map((each) => item(each, false))}</ul>`
        : nothing,
  };
}

/** @param {User} program */
const hasRights = ({ permissions = [], keys = [] }) =>
  permissions.length > 0 || keys.some((key) => key.kind === 'CALENDAR_WITH_NAMES');

/** @param {User} program @param {User} owner */
const lastExpiry = ({ keys = [] }, owner) =>
  new Date(Math.max(...keys.filter((key) => key.owner_id === owner.id).map((key) => Date.parse(key.expire_time))));

/** @param {User} program */
const revokeKeys = (program) =>
  showDialog(() =>
    form(say('staff.revoke-keys'), html`<p>${say('staff.revoke-keys-what', { name: program.name ?? '' })}</p>`, {
      text: say('staff.revoke-keys'),
      said: say('staff.said-revoked', { name: program.name ?? '' }),
      send: async () => {
        await ask(`/v1/users/${program.id}:signOut`, { verb: 'POST', body: {} });
        dismissDialog();
      },
    }),
  );
