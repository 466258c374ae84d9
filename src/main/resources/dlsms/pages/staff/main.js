/** Entry point of the staff pages: sign-in, the menu and the selected page. */

import { html, nothing, render } from '../lib/lit-html.js';
import { ask, Problem } from '../shared/api/api.js';
import { handleSignInRedirect, mayHaveSession, signOut, watchSession } from '../shared/api/session.js';
import { formatClock } from '../shared/base/times.js';
import { languages, language, say, switchLanguage } from '../shared/base/words.js';
import { openDialog } from '../shared/ui/dialog.js';
import { helpLink } from '../shared/ui/help.js';
import { loadLibrary } from '../shared/ui/library.js';
import '../shared/ui/prompts.js';
import { idleWarning } from './account/idle-warning.js';
import { openPerson } from './account/person.js';
import './account/scanned-person.js';
import { signInPage } from './account/sign-in.js';
import { capacityNotice, refreshCapacity } from './cluster/capacity.js';
import { healthNotice, refreshHealth } from './cluster/health.js';
import { refreshRetentionReminder, retentionReminder, trialLabel } from './cluster/reminders.js';
import { refreshAttention } from './common/attention.js';
import { errorAlert, tabs, inputValue } from './common/components.js';
import './common/date-pairs.js';
import {
  attempt,
  branchName,
  selectBranch,
  dismissDialog,
  desk,
  setRenderer,
  startSession,
  isStaff,
  awaitPendingReads,
  may,
  show,
  switchPage,
  markSlow,
  markKnown,
  forgetUser,
} from './common/desk.js';
import * as feedback from './common/feedback.js';
import { zoneNotice } from './common/time-zone.js';
import { hasFailedWith, isLoaded } from './common/view-state.js';
import { setPersonOpener } from './reservations/find.js';
import { openLinkedRequest } from './reservations/linked-request.js';
import { attentionCount } from './reservations/needs.js';
import { todayPage } from './reservations/today.js';
import { firstStepsPage, refreshSteps, refreshStepsAfterAction, stepList, stepsLink } from './settings/first-steps.js';

watchSession();
setPersonOpener(openPerson);

/** @typedef {import('./common/desk.js').Page} Page */

/** After this time without a response, the page reports that the server is slow. */
const slowResponseMillis = 1_500;

const root = /** @type {HTMLElement} */ (document.getElementById('app'));

const groups = /** @type {const} */ (['desk', 'insights', 'setup']);

/**
 * A menu entry. Its page is loaded when it is first opened.
 * @typedef {object} Entry
 * @property {import('../shared/base/words.js').Text} title
 * @property {string} help its part of the manual
 * @property {() => Page | Promise<Page>} page
 * @property {import('./common/desk.js').Permission[]} needs the permissions of which the user must have one
 * @property {boolean} [isOfLibrary] whether the page needs at least one branch
 * @property {boolean} [isUnlisted] whether the menu lists it only while it is open
 * @property {string} [tabOf] the entry under which it is a tab
 * @property {import('../shared/base/words.js').Text} [menuTitle] the common title of this entry and its tabs
 * @property {typeof groups[number]} [group] its section of the menu, by default `setup`
 * @property {() => number | undefined} [count]
 */

/** @type {Record<string, Entry>} */
const pages = {
  start: { title: 'steps.title', help: 'docs/guide/first-steps.md', page: () => firstStepsPage, needs: ['administer'] },
  today: {
    title: 'staff.today',
    help: 'docs/guide/reservations.md',
    page: () => todayPage,
    needs: ['desk'],
    isOfLibrary: true,
    group: 'desk',
    count: attentionCount,
  },
  round: {
    title: 'round.title',
    help: 'docs/guide/rounds.md',
    page: async () => (await import('./reservations/round.js')).roundPage,
    needs: ['desk'],
    isOfLibrary: true,
    isUnlisted: true,
    group: 'desk',
  },
  seats: {
    title: 'staff.seats',
    help: 'docs/guide/seats.md',
    page: async () => (await import('./seats/seats.js')).seatsPage,
    needs: ['manage'],
  },
  hours: {
    title: 'staff.hours',
    help: 'docs/guide/hours.md',
    page: async () => (await import('./settings/hours.js')).hoursPage,
    needs: ['manage'],
    isOfLibrary: true,
  },
  rules: {
    title: 'staff.rules',
    help: 'docs/guide/rules.md',
    page: async () => (await import('./settings/rules.js')).rulesPage,
    needs: ['manage'],
    isOfLibrary: true,
  },
  messages: {
    title: 'staff.messages',
    help: 'docs/guide/messages.md',
    page: async () => (await import('./messages/messages.js')).messagesPage,
    needs: ['administer', 'operate'],
  },
  screens: {
    title: 'screens.title',
    help: 'docs/guide/screens.md',
    page: async () => (await import('./presence/screens.js')).screensPage,
    needs: ['manage'],
    isOfLibrary: true,
  },
  waiting: {
    title: 'staff.waiting',
    help: 'docs/guide/waitlist.md',
    page: async () => (await import('./reservations/waiting.js')).waitlistPage,
    needs: ['desk'],
    isOfLibrary: true,
    group: 'desk',
    count: () => desk.waiting,
  },
  loans: {
    title: 'lending.title',
    help: 'docs/guide/lockers.md',
    page: async () => (await import('./loans/lending.js')).lendingPage,
    needs: ['desk'],
    isOfLibrary: true,
    group: 'desk',
  },
  people: {
    title: 'staff.people',
    help: 'docs/guide/accounts.md',
    page: async () => (await import('./account/people.js')).peoplePage,
    needs: ['manage'],
    group: 'desk',
  },
  accounts: {
    title: 'ends.title',
    help: 'docs/guide/accounts.md',
    page: async () => (await import('./account/account-ends.js')).accountExpiryPage,
    needs: ['administer'],
    isUnlisted: true,
    group: 'desk',
  },
  reports: {
    title: 'staff.reports',
    help: 'docs/guide/reports.md',
    page: async () => (await import('./reports/reports.js')).reportsPage,
    needs: ['reports'],
    isOfLibrary: true,
    group: 'insights',
  },
  library: {
    title: 'staff.library',
    help: 'docs/guide/branding.md',
    page: async () => (await import('./settings/library.js')).libraryPage,
    needs: ['administer'],
    menuTitle: 'staff.library-and-texts',
  },
  terms: {
    title: 'staff.terms',
    help: 'docs/guide/branding.md',
    page: async () => (await import('./settings/terms.js')).termsPage,
    needs: ['administer'],
    tabOf: 'library',
  },
  texts: {
    title: 'texts.title',
    help: 'docs/guide/branding.md',
    page: async () => (await import('./settings/texts.js')).textsPage,
    needs: ['administer'],
    tabOf: 'library',
  },
  import: {
    title: 'transfer.title',
    help: 'docs/guide/importing.md',
    page: async () => (await import('./imports/transfer.js')).importExportPage,
    needs: ['administer'],
  },
  log: {
    title: 'staff.log',
    help: 'docs/guide/reports.md#find-out-who-changed-something',
    page: async () => (await import('./audit/log.js')).auditLogPage,
    needs: ['administer', 'operate'],
    group: 'insights',
  },
  retention: {
    title: 'names.title',
    help: 'docs/guide/data-requests.md',
    page: async () => (await import('./cluster/retention.js')).retentionPage,
    needs: ['operate'],
  },
  cluster: {
    title: 'staff.cluster',
    help: 'docs/runbook.md#health-checks',
    page: async () => (await import('./cluster/cluster.js')).clusterPage,
    needs: ['operate'],
  },
};

/** Former names of pages, which bookmarks may still have, and their current names. */
const formerNames = new Map([['emails', 'messages']]);

/** @param {Entry} page */
const isPermitted = (page) => page.needs.some(may);

/**
 * Returns the page that the URL fragment names. If the fragment is not a page's name, such as `#approvals`, returns the
 * user's start page.
 */
function requestedPage() {
  const [fragment] = location.hash.slice(1).split('/');
  const name = formerNames.get(fragment) ?? fragment;
  const isAvailable = name in pages && (isPermitted(pages[name]) || !desk.user);
  return isAvailable ? name : (['today', 'reports', 'cluster'].find((each) => isPermitted(pages[each])) ?? 'today');
}

/** The name of the visible page. A newly selected page may still be loading. */
let visiblePage = requestedPage();

const hasStaffAccess = () => isStaff() || may('operate');

async function showRequestedPage() {
  const name = requestedPage();
  const page = await pages[name].page();
  if (name === requestedPage() && desk.page !== page) {
    switchPage(page);
    visiblePage = name;
    document.title = say(pages[name].title);
    if (hasStaffAccess()) {
      page.enter?.();
    }
  }
  show();
  refreshAttention();
  refreshSteps();
  refreshCapacity();
  refreshHealth();
  refreshRetentionReminder();
  if (may('desk')) {
    await openLinkedRequest();
  }
}

setRenderer(() => {
  render(
    hasStaffAccess()
      ? workspace()
      : desk.user
        ? accessDeniedPage()
        : desk.isKnown
          ? signInPage(onSignedIn)
          : desk.isSlow
            ? loadingPage()
            : nothing,
    root,
  );
  openDialog(root.querySelector('dialog'));
  desk.page?.drawn?.();
  refreshStepsAfterAction();
});

const loadingPage = () => html`
  <main class="sign-in"><h1>${say('staff.desk')}</h1><p role="status">${say('slow')}</p></main>`;

const onSignOut = () => attempt(() => awaitPendingReads().then(() => signOut()));

/** @param {import('./common/desk.js').User} user */
async function onSignedIn(user) {
  await startSession(user);
  await showRequestedPage(); // this user may have a different start page
}

const accessDeniedPage = () => html`
  <main class="sign-in">
    <h1>${say('staff.desk')}</h1>
    <p>${say('staff.only-staff')}</p>
    <p><a href="/">${say('staff.find-a-seat')}</a></p>
    <button @click=${onSignOut}>${say('staff.sign-out')}</button>
  </main>`;

const welcome = () => html`
  <h1>${say('staff.welcome')}</h1>
  <p class="lead">${say('staff.no-branch')}
    ${isPermitted(pages.seats) ? html`<a href="#seats">${say('staff.seats')}</a>` : nothing}</p>
  ${isPermitted(pages.start) ? stepList() : nothing}`;

/** @param {Event} event */
const chooseBranch = (event) =>
  attempt(async () => {
    await selectBranch(inputValue(event));
    refreshSteps();
    await refreshAttention();
  });

/** Whether the menu is expanded. This matters only on narrow screens, because wide ones always show it. */
let isMenuOpen = false;

function toggleMenu() {
  isMenuOpen = !isMenuOpen;
  show();
}

/** @param {MouseEvent | KeyboardEvent} event */
function collapseMenu(event) {
  const shouldCollapse = 'key' in event ? event.key === 'Escape' : /** @type {Element} */ (event.target).closest('a');
  if (isMenuOpen && shouldCollapse) {
    toggleMenu();
    document.getElementById('menu-button')?.focus();
  }
}

/** @param {string} name */
const entryOf = (name) => pages[name].tabOf ?? name;

/** Whether the page has no title of its own, because it is a form or a tab. */
const hasSharedHead = () =>
  Boolean(desk.page?.saveButtons || pages[entryOf(visiblePage)].menuTitle)
  && Boolean(desk.branch || !pages[visiblePage].isOfLibrary);

/** Renders the title with the buttons that save, and the tabs of a menu entry that has several pages. */
function pageHead() {
  const { menuTitle, title } = pages[entryOf(visiblePage)];
  const names = Object.keys(pages).filter((name) => entryOf(name) === entryOf(visiblePage));
  return html`
    <div class="page-head"><div class="title"><h1>${say(menuTitle ?? title)}</h1>
      ${isLoaded() ? desk.page?.saveButtons?.() : nothing}</div>${pageAlert()}</div>
    ${
      menuTitle
        ? tabs(
            say(menuTitle),
            names.map((name) => [`#${name}`, pages[name].title]),
            `#${visiblePage}`,
          )
        : nothing
    }`;
}

function pageAlert() {
  if (desk.dialog) {
    return nothing;
  }
  if (desk.live?.mayBeStale()) {
    return html`<p class="alert" role="status">
      ${say('hall-stale', { time: formatClock(new Date(desk.live.lostAt ?? 0)) })}</p>`;
  }
  return hasFailedWith(feedback.problem) ? nothing : errorAlert();
}

/** @param {typeof groups[number]} group */
function menuGroup(group) {
  const entries = Object.entries(pages).filter(
    ([name, page]) =>
      (page.group ?? 'setup') === group
      && name !== 'start'
      && !page.tabOf
      && isPermitted(page)
      && (name === visiblePage || !page.isUnlisted),
  );
  return entries.length
    ? html`
    <div role="group" aria-labelledby="menu-${group}"><p id="menu-${group}">${say(`staff.menu-${group}`)}</p>
      ${entries.map(
        ([name, page]) => html`
        <a href="#${name}" aria-current=${name === entryOf(visiblePage) ? 'page' : nothing}>
          ${say(page.menuTitle ?? page.title)} <small>${page.count?.() || nothing}</small></a>`,
      )}</div>`
    : nothing;
}

const workspace = () => html`
  <a class="skip" href="#content" @click=${(/** @type {Event} */ event) => {
    event.preventDefault();
    document.getElementById('content')?.focus();
  }}>${say('staff.skip')}</a>
  <aside class="menu ${isMenuOpen ? '' : 'collapsed'}" @click=${collapseMenu} @keydown=${collapseMenu}>
    ${trialLabel()}
    ${
      desk.branches.length > 1
        ? html`
      <div class="place several"><span aria-hidden="true">${branchName()}</span>
      <select class="branch" aria-label=${say('staff.branch')} @change=${chooseBranch}>
        ${desk.branches.map(
          (each) => html`
          <option value=${each.id} .selected=${each.id === desk.branch}>${each.name || each.id}</option>`,
        )}
      </select></div>`
        : html`<p class="place">${branchName() || say('staff.desk')}</p>`
    }
    <button id="menu-button" aria-expanded=${isMenuOpen} @click=${toggleMenu}>${say('staff.menu')}</button>
    <nav aria-label=${say('staff.menu')}>${groups.map(menuGroup)}</nav>
    <footer>
      ${helpLink(pages[visiblePage].help, say('help'), 'to-help')}
      ${isPermitted(pages.start) ? stepsLink(visiblePage === 'start') : nothing}
      <a class="to-students" href="/">${say('staff.student-view')}</a>
      <select aria-label=${say('staff.language')} lang=${language}
          @change=${(/** @type {Event} */ event) => switchLanguage(inputValue(event))}>
        ${Object.entries(languages).map(
          ([id, name]) => html`
          <option value=${id} lang=${id} ?selected=${id === language}>${name}</option>`,
        )}</select>
      <button class="quiet" @click=${onSignOut}>${say('staff.sign-out')}</button>
    </footer>
  </aside>
  <main id="content" tabindex="-1" class=${visiblePage === 'today' && desk.branch ? 'at-today' : nothing}>
    ${hasSharedHead() ? nothing : pageAlert()}
    ${capacityNotice()}
    ${visiblePage === 'cluster' ? nothing : healthNotice()}
    ${visiblePage === 'retention' ? nothing : retentionReminder()}
    ${['start', 'today', 'seats', 'hours'].includes(visiblePage) ? zoneNotice() : nothing}
    ${hasSharedHead() ? pageHead() : nothing}
    ${!desk.branch && pages[visiblePage].isOfLibrary ? welcome() : desk.page?.view()}
  </main>
  <p class="said" role="status">${desk.dialog || desk.isDialogJustClosed ? '' : feedback.statusMessage}</p>
  ${
    desk.dialog
      ? html`
    <dialog aria-labelledby="dialog-title" @cancel=${(/** @type {Event} */ event) => {
      event.preventDefault();
      dismissDialog();
    }}>${desk.dialog()}<p class="said" role="status">${feedback.statusMessage}</p>${idleWarning()}</dialog>`
      : idleWarning()
  }`;

async function start() {
  const refusalMessage = handleSignInRedirect();
  loadLibrary(show);
  const slowResponseTimer = setTimeout(() => {
    markSlow();
    show();
  }, slowResponseMillis);
  while (mayHaveSession()) {
    try {
      await startSession((await ask('/v1/sessions/current')).user);
      break;
    } catch (error) {
      if (!(error instanceof Problem)) {
        throw error;
      }
      forgetUser(); // user data is incomplete
      if (!error.isOutage) {
        break;
      }
      await new Promise((resolve) => setTimeout(resolve, slowResponseMillis));
    }
  }
  clearTimeout(slowResponseTimer);
  markKnown();
  await showRequestedPage();
  feedback.showProblem(feedback.problem || refusalMessage);
  show();
}

// Ignore navigation during startup. Startup opens the requested page, and opening it twice would discard any input.
addEventListener('hashchange', () => desk.isKnown && showRequestedPage());
start();
