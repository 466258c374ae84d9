/** Loads the allocations and the user's applications and loans. */

import { ask } from '../../shared/api/api.js';
import { lacksEmail } from '../../shared/domain/message-topics.js';
import * as feedback from './feedback.js';
import { attentionCount, hintRows } from './loan-hints.js';
import { loadLoanTexts } from './loan-words.js';
import * as mine from './mine.js';
import { createReader } from './reads.js';
import * as route from './route.js';
import * as session from './session.js';

/** @typedef {import('dlsms/api').components['schemas']['Allocation']} Allocation */
/** @typedef {import('dlsms/api').components['schemas']['Application']} Application */
/** @typedef {import('dlsms/api').components['schemas']['Loan']} Loan */
/** @typedef {import('dlsms/api').components['schemas']['LoanPlace']} Place */
/** @typedef {import('./loan-hints.js').Overview} Overview */

/** The refresh interval for loan hints on other pages. It is long because most users never open the loans page. */
const hintRefreshMillis = 300_000;

/** The page's state at the time of the latest request, used to decide when to reload. */
let lastRequest = { user: 0, notice: '', refreshes: 0, at: 0, visit: 0 };

/** @type {import('../../shared/ui/view-state.js').Read<Overview> | undefined} */
let latestRead;

const readLoans = createReader(async () => {
  const [{ allocations }, { loans }] = await Promise.all([ask('/v1/allocations'), ask('/v1/users/me/loans')]);
  const { applications } = allocations.length ? await ask('/v1/users/me/applications') : { applications: [] };
  if (allocations.length || loans.length || route.tab === 'loans') {
    await loadLoanTexts();
  }
  const lacksMail =
    allocations.length > 0 && route.tab === 'loans' && lacksEmail(await ask('/v1/users/me/messageSettings'));
  return /** @type {Overview} */ ({ allocations, applications, loans, lacksMail });
});

/** Whether the loans need reloading. The page refreshes every minute and when the tab reappears. */
function isStale() {
  const wasRefreshed = lastRequest.refreshes !== mine.refreshes;
  return (
    lastRequest.user !== session.user?.id
    || lastRequest.notice !== (mine.notices[0]?.id ?? '')
    || (knownLoans() && !['mine', 'loans'].includes(route.tab)
      ? wasRefreshed && Date.now() - lastRequest.at > hintRefreshMillis
      : wasRefreshed || lastRequest.visit !== route.visit)
  );
}

/** Returns the request for the user's loans, and repeats it in the background if its data may be stale. */
export function loansRead() {
  if (isStale() && (lastRequest.user !== session.user?.id || (!mine.cachedAt && !feedback.isBusy))) {
    lastRequest = {
      user: session.user?.id ?? 0,
      notice: mine.notices[0]?.id ?? '',
      refreshes: mine.refreshes,
      at: Date.now(),
      visit: route.visit,
    };
  }
  latestRead = readLoans({ version: lastRequest });
  return latestRead;
}

export const refreshLoans = () => latestRead?.start();

/** Returns the user's loans if a page has loaded them. */
export const knownLoans = () => (lastRequest.user === session.user?.id ? latestRead?.value : undefined);

/** Counts the offers and overdue keys. */
export function loanAttentionCount() {
  const overview = mine.overview?.loans_need_attention && !mine.cachedAt && loansRead().value;
  return overview ? attentionCount(overview) : 0;
}

/** Renders the rows under "My seats" that link to the loans page. */
export function loanRows() {
  const overview = loansRead().value;
  return overview && !mine.cachedAt && (overview.allocations.length || overview.loans.length) ? hintRows(overview) : [];
}
