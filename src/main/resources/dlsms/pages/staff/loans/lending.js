/** The menu entry for loans. The rest of the URL fragment selects a tab: loans, places or allocations. */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../../words.js';
import { allocationPage } from './allocation.js';
import { allocations } from './allocations.js';
import { announcement } from './announce.js';
import { close, desk, may } from '../desk.js';
import { loanPlaces } from './loan-places.js';
import { loans } from './loans.js';
import { tabs } from '../parts.js';
import { load } from '../view-state.js';

/** @typedef {import('./part.js').Part} Part */

const parts = /** @type {const} */ ([
  ['#loans', 'lending.loans'],
  ['#loans/places', 'lending.places'],
  ['#loans/allocations', 'lending.allocations'],
]);

/** @returns {{part: Part, tab: string, detail: string}} */
function route() {
  const [, asked = '', id = ''] = location.hash.split('/');
  const name = asked === 'overdue' || may('manage') || !desk.user ? asked : '';
  if (name === 'announce' || name === 'allocations') {
    const part = name === 'announce' ? announcement : /^\d+$/.test(id) ? allocationPage : allocations;
    return { part, tab: '#loans/allocations', detail: id };
  }
  return name === 'places'
    ? { part: loanPlaces, tab: '#loans/places', detail: '' }
    : { part: loans, tab: '#loans', detail: name };
}

let shown = { ...route(), hash: '' };

/** Whether the URL still names this page. The page stays visible briefly after another menu entry is selected. */
const isCurrentPage = () => location.hash.split('/')[0] === '#loans';

function enter() {
  if (isCurrentPage() && shown.hash !== location.hash) {
    shown = { ...route(), hash: location.hash };
    shown.part.arrive?.(shown.detail);
  }
  if (desk.branch) {
    load(shown.part.read);
  }
}

// Handle navigation between tabs here, because the menu only reacts to a change of menu entry.
addEventListener('hashchange', () => {
  if (!isCurrentPage()) {
    shown.hash = '';
  } else if (desk.page === lending && desk.user && shown.hash !== location.hash) {
    enter();
    close(); // also renders the tab, and restores the focus if the link is gone
    scrollTo(0, 0);
  }
});

/** @type {import('../desk.js').Page} */
export const lending = {
  enter,
  view: () => html`
    <div class="title"><h1>${shown.part.title?.() ?? say('lending.title')}</h1>
      ${shown.part.buttons?.() ?? nothing}</div>
    ${may('manage') ? tabs(say('lending.title'), parts, shown.tab) : nothing}
    ${shown.part.view()}`,
  drawn: () => shown.part.drawn?.(),
};
