/** The menu's entry for long loans. The rest of the address chooses a part: loans, places or allocations. */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../../words.js';
import { allocationPage } from './allocation.js';
import { allocations } from './allocations.js';
import { announcement } from './announce.js';
import { close, desk } from '../desk.js';
import { loanPlaces } from './loan-places.js';
import { loans } from './loans.js';

/**
 * @typedef {object} Part
 * @property {(detail: string) => void} [arrive] when its address is opened; it gets the end of the address
 * @property {() => unknown} load after that, after each change, and when another branch is chosen
 * @property {() => string} [title]
 * @property {() => import('../desk.js').Drawn} [buttons] they stand beside the title
 * @property {() => import('../desk.js').Drawn} view
 * @property {() => void} [drawn]
 */

const tabs = /** @type {const} */ ([
  ['#loans', 'lending.loans'], ['#loans/places', 'lending.places'], ['#loans/allocations', 'lending.allocations']]);

/** @returns {{part: Part, tab: string, detail: string}} */
function route() {
  const [, name = '', id = ''] = location.hash.split('/');
  if (name === 'announce' || name === 'allocations') {
    const part = name === 'announce' ? announcement : /^\d+$/.test(id) ? allocationPage : allocations;
    return { part, tab: '#loans/allocations', detail: id };
  }
  return name === 'places' ? { part: loanPlaces, tab: '#loans/places', detail: '' }
    : { part: loans, tab: '#loans', detail: name };
}

let shown = { ...route(), hash: '' };

/** The page is still drawn for a moment after somebody has chosen another entry of the menu. */
const isChosen = () => location.hash.split('/')[0] === '#loans';

function enter() {
  if (isChosen() && shown.hash !== location.hash) {
    shown = { ...route(), hash: location.hash };
    shown.part.arrive?.(shown.detail);
  }
  if (desk.branch) {
    shown.part.load();
  }
}

// The menu notices only a change of its entry, not one of the part.
addEventListener('hashchange', () => {
  if (!isChosen()) {
    shown.hash = '';
  } else if (desk.page === lending && desk.user && shown.hash !== location.hash) {
    enter();
    close(); // this also draws the part, and finds a place for the focus if its link is gone
    scrollTo(0, 0);
  }
});

/** @type {import('../desk.js').Page} */
export const lending = {
  enter,
  view: () => html`
    <div class="title"><h1>${shown.part.title?.() ?? say('lending.title')}</h1>
      ${shown.part.buttons?.() ?? nothing}</div>
    <nav class="tabs" aria-label=${say('lending.title')}>${tabs.map(([address, title]) => html`
      <a href=${address} aria-current=${address === shown.tab ? 'true' : nothing}>${say(title)}</a>`)}</nav>
    ${shown.part.view()}`,
  drawn: () => shown.part.drawn?.(),
};
