/** Loads the allocations and the user's applications and loans. */

import { ask, Problem } from '../../api.js';
import { page, show } from '../page.js';
import { attentionCount, entry } from './loan-hints.js';

/** @typedef {import('dlsms/api').components['schemas']['Allocation']} Allocation */
/** @typedef {import('dlsms/api').components['schemas']['Application']} Application */
/** @typedef {import('dlsms/api').components['schemas']['Loan']} Loan */
/** @typedef {import('dlsms/api').components['schemas']['LoanPlace']} Place */
/** @typedef {{allocations: Allocation[], applications: Application[], loans: Loan[], lacksMail: boolean}} Overview */

/** The refresh interval for loan hints on other pages. It is long because most users never open the loans page. */
const hintMillis = 300_000;

/** The page's state at the time of the latest request, used to decide when to reload. */
let asked = { user: 0, notice: '', refreshes: 0, at: 0, visit: 0 };

let problem = '';

/** Returns the error message of the latest request, or an empty string if it succeeded. */
export const loanProblem = () => problem;

export async function refreshLoans() {
  const user = page.user?.id ?? 0;
  const { refreshes, visit } = page;
  const request = { user, notice: page.told[0]?.id ?? '', refreshes, at: Date.now(), visit };
  asked = request;
  try {
    const [{ allocations }, { loans }] = await Promise.all([ask('/v1/allocations'), ask('/v1/users/me/loans')]);
    const { applications } = allocations.length ? await ask('/v1/users/me/applications') : { applications: [] };
    const lacksMail = allocations.length > 0 && page.tab === 'loans' && await getsNoMail();
    if (asked === request && user === page.user?.id) {
      page.loans = { allocations, applications, loans, lacksMail };
      problem = '';
    }
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    problem = asked === request ? error.message : problem;
    error.afterOutage(() => asked === request && page.user && refreshLoans());
  }
  show();
}

/** Whether the library sends email but has no working address for the user. */
async function getsNoMail() {
  const settings = await ask('/v1/users/me/messageSettings');
  return settings.sends_mail && (!settings.email || Boolean(settings.email_bounce_time));
}

/** Whether the loans need reloading. The page refreshes every minute and when the tab reappears. */
function isOld() {
  const isRenewed = asked.refreshes !== page.refreshes;
  return asked.user !== page.user?.id || asked.notice !== (page.told[0]?.id ?? '')
    || (page.loans && !['mine', 'loans'].includes(page.tab) ? isRenewed && Date.now() - asked.at > hintMillis
      : isRenewed || asked.visit !== page.visit);
}

/** Returns the cached loan data of this user, and reloads it in the background if it may be stale. */
export function overview() {
  if (isOld() && !page.asOf && !page.isBusy) {
    refreshLoans();
  }
  return page.loans;
}

function hasHints() {
  const all = overview();
  return Boolean(all && !page.asOf && (all.allocations.length || all.loans.length));
}

/** Counts the offers and overdue keys. */
export const loanCount = () => (page.overview?.loans_need_attention && hasHints() ? attentionCount() : 0);

/** Renders the card under "My seats" that links to the loans page. */
export const loanEntry = () => (hasHints() ? entry() : undefined);
