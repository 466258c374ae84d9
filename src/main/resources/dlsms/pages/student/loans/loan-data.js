/**
 * Loads the allocations and the user's applications and loans. The code and the texts that show them are loaded only if
 * there are any.
 */

import { ask, Problem } from '../../api.js';
import { nothing } from '../../lib/lit-html.js';
import { page, show } from '../page.js';

/** @typedef {import('dlsms/api').components['schemas']['Allocation']} Allocation */
/** @typedef {import('dlsms/api').components['schemas']['Application']} Application */
/** @typedef {import('dlsms/api').components['schemas']['Loan']} Loan */
/** @typedef {import('dlsms/api').components['schemas']['LoanPlace']} Place */
/** @typedef {{allocations: Allocation[], applications: Application[], loans: Loan[], lacksMail: boolean}} Overview */

/** Most people never open the page of loans, so the hints on other pages are renewed less often. */
const hintMillis = 300_000;

/** The newest request, and what the page had loaded at that time. */
let asked = { user: 0, notice: '', mine: page.mine, at: 0, visit: 0 };

/** @type {{user: number, overview: Overview} | undefined} */
let known;

let problem = '';

/** Says why the newest request has failed. It is empty if it hasn't. */
export const loanProblem = () => problem;

export async function refreshLoans() {
  const user = page.user?.id ?? 0;
  const request = { user, notice: page.told[0]?.id ?? '', mine: page.mine, at: Date.now(), visit: page.visit };
  asked = request;
  try {
    const [{ allocations }, { loans }] = await Promise.all([ask('/v1/allocations'), ask('/v1/users/me/loans')]);
    const { applications } = allocations.length ? await ask('/v1/users/me/applications') : { applications: [] };
    const lacksMail = allocations.length > 0 && page.tab === 'loans' && await getsNoMail();
    if (asked === request) {
      known = { user, overview: { allocations, applications, loans, lacksMail } };
      problem = '';
    }
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    problem = asked === request ? error.message : problem;
  }
  show();
}

/** Whether the library sends mails, but has no address of the user that works. */
async function getsNoMail() {
  const settings = await ask('/v1/users/me/messageSettings');
  return settings.sends_mail && (!settings.email || Boolean(settings.email_bounce_time));
}

/** `page.mine` is replaced every minute and whenever the browser's tab comes back. */
function isOld() {
  const isRenewed = asked.mine !== page.mine;
  return asked.user !== page.user?.id || asked.notice !== (page.told[0]?.id ?? '')
    || (page.tab === 'seats' ? isRenewed && Date.now() - asked.at > hintMillis
      : isRenewed || asked.visit !== page.visit);
}

/** Returns what is known for this user, and loads it again if it may have changed. */
export function overview() {
  if (isOld() && !page.asOf && !page.isBusy) {
    refreshLoans();
  }
  return known?.user === page.user?.id ? known?.overview : undefined;
}

/** @type {typeof import('./loan-hints.js') | undefined} */
let hints;

/** @param {'hint' | 'entry'} kind */
function drawn(kind) {
  const all = overview();
  if (!all || page.asOf || !(all.allocations.length || all.loans.length)) {
    return nothing;
  }
  if (!hints) {
    import('./loan-hints.js').then((loaded) => { hints = loaded; show(); }, () => {}); // the page works without it
  }
  return hints?.[kind](all) ?? nothing;
}

/** Returns a line for the first page if something needs the user's attention. */
export const loanHint = () => drawn('hint');

/** Returns the card under "My seats" that leads to the page of loans. */
export const loanEntry = () => drawn('entry');
