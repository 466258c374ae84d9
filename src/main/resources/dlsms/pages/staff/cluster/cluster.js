/** The page for servers: their status and the health checks. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { idleMinutes } from '../../shared/api/session.js';
import { sayCount, say } from '../../shared/base/words.js';
import { attempt, desk, refreshInBackground } from '../common/desk.js';
import { isLoaded, loadPageData, withPageData } from '../common/view-state.js';
import { diagnose, diagnosisView } from './doctor.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */

const pollMillis = 5_000;

/**
 * In a strict installation, downloading a backup requires a recent sign-in, so this handler first asks for the password
 * if necessary. Otherwise the browser could save the server's error response as the backup file.
 * @param {MouseEvent} event
 */
function onBackupClick(event) {
  if (idleMinutes()) {
    event.preventDefault();
    const link = /** @type {HTMLElement} */ (/** @type {HTMLElement} */ (event.currentTarget).cloneNode());
    attempt(async () => {
      if (
        !(await ask('/v1/sessions/current')).needs_recent_sign_in
        || (await (await import('../../shared/ui/credentials.js')).signInAgain())
      ) {
        link.click();
      }
    });
  }
}

const state = {
  /** @type {Schemas['Node'] | undefined} */
  node: undefined,
  /** @type {Schemas['Member'][]} */
  members: [],
};

async function read() {
  const [node, { members }] = await Promise.all([ask('/v1/node'), ask('/v1/members')]);
  Object.assign(state, { node, members });
}

const refresh = () => refreshInBackground(read);

setInterval(() => desk.page === clusterPage && !document.hidden && !desk.isBusy && refresh(), pollMillis);

/** @type {import('../common/desk.js').Page} */
export const clusterPage = {
  enter: () => {
    loadPageData(read);
    diagnose();
  },
  view: () => html`
    <div class="title"><h1>${say('staff.cluster')}</h1>
      <a class="button" href="/v1/node/backup" download="dlsms.backup" @click=${onBackupClick}>${say(
        'staff.backup',
      )}</a>
    </div>
    ${withPageData(() => (state.node ? summary(state.node) : nothing))}${diagnosisView()}
    ${isLoaded() && state.node ? table(state.node) : nothing}`,
};

/** @param {Schemas['Node']} node */
function summary(node) {
  const { answering = 0, needed = 0, total = 0, away = [] } = node.voters ?? {};
  const areAllReachable = answering === total;
  const values = { away: away.join(', '), answering, needed, total, count: answering >= needed ? total : needed };
  return html`
    <ul class="states"><li class="card ${
      areAllReachable ? '' : 'bad'
    }"><b aria-hidden="true">${areAllReachable ? '✓' : '!'}</b>
      ${
        areAllReachable
          ? sayCount('staff.nodes-answer', total)
          : say(answering >= needed ? 'staff.nodes-away' : 'staff.nodes-few', values)
      }</li></ul>`;
}

/** @param {Schemas['Node']} node */
const table = (node) => html`
  <div class="sheets" tabindex="0" role="region" aria-label=${say('staff.cluster')}><table class="table">
    <thead><tr><th scope="col">${say('staff.node')}</th><th scope="col">${say('staff.address')}</th>
      <th scope="col">${say('staff.standing')}</th></tr></thead>
    <tbody>${state.members.map(
      (each) => html`<tr><th scope="row">${each.id}</th><td>${each.address}</td>
      <td>${[
        each.id === node.leader ? say('staff.is-leader') : '',
        node.voters?.away?.includes(each.id ?? '') ? say('staff.does-not-answer') : say('staff.answers'),
        each.role === 'voter' ? '' : say('staff.catches-up'),
      ]
        .filter(Boolean)
        .join(', ')}</td></tr>`,
    )}</tbody></table></div>`;
