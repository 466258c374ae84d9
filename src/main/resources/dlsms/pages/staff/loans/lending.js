/** The menu entry for loans. The rest of the URL fragment selects a tab: loans, places or allocations. */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../../shared/base/words.js';
import { tabs } from '../common/components.js';
import { dismissDialog, desk, may } from '../common/desk.js';
import { loadPageData } from '../common/view-state.js';
import { allocationPage } from './allocation.js';
import { allocationsPage } from './allocations.js';
import { announcementPage } from './announce.js';
import { loanPlacesPage } from './loan-places.js';
import { loansPage } from './loans.js';

/** @typedef {import('./part.js').Part} Part */

const tabLinks = /** @type {const} */ ([
  ['#loans', 'lending.loans'],
  ['#loans/places', 'lending.places'],
  ['#loans/allocations', 'lending.allocations'],
]);

/** @returns {{part: Part, tab: string, detail: string}} */
function route() {
  const [, requestedTab = '', id = ''] = location.hash.split('/');
  const name = requestedTab === 'overdue' || may('manage') || !desk.user ? requestedTab : '';
  if (name === 'announce' || name === 'allocations') {
    const part = name === 'announce' ? announcementPage : /^\d+$/.test(id) ? allocationPage : allocationsPage;
    return { part, tab: '#loans/allocations', detail: id };
  }
  return name === 'places'
    ? { part: loanPlacesPage, tab: '#loans/places', detail: '' }
    : { part: loansPage, tab: '#loans', detail: name };
}

let currentRoute = { ...route(), hash: '' };

/** Whether the URL still names this page. The page stays visible briefly after another menu entry is selected. */
const isCurrentPage = () => location.hash.split('/')[0] === '#loans';

function enter() {
  if (isCurrentPage() && currentRoute.hash !== location.hash) {
    currentRoute = { ...route(), hash: location.hash };
    currentRoute.part.arrive?.(currentRoute.detail);
  }
  if (desk.branch) {
    loadPageData(currentRoute.part.read);
  }
}

// Handle navigation between tabs here, because the menu only reacts to a change of menu entry.
addEventListener('hashchange', () => {
  if (!isCurrentPage()) {
    currentRoute.hash = '';
  } else if (desk.page === lendingPage && desk.user && currentRoute.hash !== location.hash) {
    enter();
    dismissDialog(); // also renders the tab, and restores the focus if the link is gone
    scrollTo(0, 0);
  }
});

/** @type {import('../common/desk.js').Page} */
export const lendingPage = {
  enter,
  view: () => html`
    <div class="title"><h1>${currentRoute.part.title?.() ?? say('lending.title')}</h1>
      ${currentRoute.part.buttons?.() ?? nothing}</div>
    ${may('manage') ? tabs(say('lending.title'), tabLinks, currentRoute.tab) : nothing}
    ${currentRoute.part.view()}`,
  drawn: () => currentRoute.part.drawn?.(),
};
