/** The form fields for a user's role and its branches. */

import { html, nothing } from '../../lib/lit-html.js';
import { Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { checkbox, select, inputValue } from '../common/components.js';
import { desk, may, show } from '../common/desk.js';

/** @typedef {import('../common/desk.js').User} User */

const branchRoles = ['DESK', 'ANALYST', 'MANAGER'];
const libraryRoles = [...branchRoles, 'ADMINISTRATOR'];

/** Returns the role that determines a user's rights. @param {{effective_role?: string}} user */
const roleOf = (user) => user.effective_role ?? 'STUDENT';

/** @param {string} role */
const roleName = (role) => say(/** @type {'staff.role-desk'} */ (`staff.role-${role.toLowerCase()}`));

export const allRoles = () =>
  ['STUDENT', ...libraryRoles, 'OPERATOR', 'STAFF'].map((id) => ({ id, text: roleName(id) }));

/**
 * Returns the name of a user's role, or an empty string for a student.
 * @param {User} user
 */
export const staffRoleName = (user) => (roleOf(user) === 'STUDENT' ? '' : roleName(roleOf(user)));

/**
 * Returns whether the signed-in user may change an account. Only full staff may change operators and full staff.
 * @param {User} user
 */
export const mayChangeAccount = (user) => may(user.role === 'STUDENT' ? 'administer' : 'full');

/**
 * Creates the role fields for one dialog. Returns functions that render them, check their values, and convert those
 * to request fields.
 * @param {Partial<User>} user
 */
export function roleFields(user = {}) {
  let role = roleOf(user);
  let isForAllBranches = Boolean(user.staff_of_all_branches) && branchRoles.includes(role);
  const branchIds = desk.branches.map((each) => each.id ?? '');
  const choices = ['STUDENT', ...libraryRoles, ...(may('full') ? ['OPERATOR', 'STAFF'] : [])];
  const branchFields = () => html`<fieldset><legend>${say('staff.staff-of')}</legend>
    ${checkbox(say('staff.all-libraries'), 'all-branches', isForAllBranches, () => {
      isForAllBranches = !isForAllBranches;
      show();
    })}
    ${
      isForAllBranches
        ? nothing
        : desk.branches.map((each, at) =>
            checkbox(
              each.name || branchIds[at],
              `branch-${at}`,
              user.staff_branches?.length ? user.staff_branches.includes(branchIds[at]) : branchIds[at] === desk.branch,
            ),
          )
    }</fieldset>`;
  return {
    view: () => html`
      ${select(
        say('staff.role'),
        'role',
        choices.map((id) => ({ id, text: roleName(id) })),
        role,
        (event) => {
          role = inputValue(event);
          show();
        },
      )}
      <p class="small">${say(/** @type {'staff.may-desk'} */ (`staff.may-${role.toLowerCase()}`))}</p>
      ${
        user.role === 'STUDENT' && ['OPERATOR', 'STAFF'].includes(role)
          ? html`<p class="small">${say('staff.promotion-ends')}</p>`
          : nothing
      }
      ${branchRoles.includes(role) ? branchFields() : nothing}`,
    /** Refuses a role without a branch, which the API would take for no role. @param {Record<string, string>} values */
    check(values) {
      const hasBranch = values['all-branches'] || branchIds.some((_, at) => values[`branch-${at}`]);
      if (branchRoles.includes(role) && !hasBranch) {
        document.getElementById('dialog-title')?.scrollIntoView();
        throw new Problem(400, { detail: say('staff.role-needs-library', { role: roleName(role) }) });
      }
    },
    /** @param {Record<string, string>} values */
    changes: (values) => ({
      role: libraryRoles.includes(role) ? 'STUDENT' : role,
      staff_of: {
        branches: branchIds.filter((_, at) => values[`branch-${at}`]),
        role: libraryRoles.includes(role) ? role : undefined,
        all_branches: Boolean(values['all-branches']),
      },
    }),
  };
}
