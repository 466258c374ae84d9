/** Moves between the views, and keeps the browser's address equal to the open one. */

import * as feedback from './feedback.js';
import { linkedStayId, linkedView } from './linked-view.js';
import { show } from './render.js';
import * as route from './route.js';
import * as selection from './selection.js';

/** @typedef {import('./types.js').Tab} Tab */

function leaveCurrentPage() {
  route.countVisit();
  selection.leaveView();
  feedback.leaveView();
  document.querySelector('.page')?.scrollTo(0, 0); // with large text, the whole page scrolls
}

/** @param {Tab} tab */
export function goToTab(tab) {
  leaveCurrentPage();
  route.setView(tab);
  feedback.clearNotice();
  feedback.clearConfirmation();
  const targetUrl = tab === 'seats' ? '/' : `/#${tab}`;
  if (location.pathname + location.hash !== targetUrl) {
    history[history.state?.isSheet ? 'replaceState' : 'pushState'](null, '', targetUrl);
  }
  show();
}

/** Opens the page for the current URL. */
export function openFromUrl() {
  leaveCurrentPage();
  const desk = location.pathname.match(/^\/s\/(\d+)$/);
  const tab = linkedStayId() ? 'mine' : linkedView();
  route.setView(
    tab === 'mine' || tab === 'scan' || tab === 'me' || tab === 'here' || tab === 'loans' ? tab : 'seats',
    desk ? Number(desk[1]) : undefined,
  );
  show();
}
