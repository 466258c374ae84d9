/**
 * An allocation's public page at `/draw/N`, and the list of all allocations at `/draw`. Neither requires sign-in or
 * shows personal names.
 */

import { html, nothing, render } from '../lib/lit-html.js';
import { ask, Problem } from '../shared/api/api.js';
import { nameAndLogo, languageButtons, legalLinks, loadLibrary } from '../shared/ui/library.js';
import { announcementSection, historySection } from './announcement.js';
import { DrawCheck } from './check.js';
import { DrawRecord } from './record.js';
import { TicketsView } from './tickets.js';
import { loanPeriodText, stageText, drawText } from './words.js';

/** @typedef {import('./list.js').Allocation} Allocation */

const root = /** @type {HTMLElement} */ (document.getElementById('draw'));
const allocationId = location.pathname.split('/')[2];

/** A longer request timeout, because thousands of applicants open the page at the same time. */
const requestMillisMax = 20_000;

/** @type {{record: DrawRecord, tickets: TicketsView, check: DrawCheck} | undefined} */
let currentDraw;
/** @type {Allocation[] | undefined} */
let allAllocations;
/** @type {Problem | undefined} */
let problem;
/**
 * The branches and their areas, with names in the user's language.
 * @type {import('dlsms/api').components['schemas']['FreePlace'][]}
 */
let branches = [];

const branchOf = (/** @type {string | undefined} */ id) => branches.find((each) => each.id === id);

/** @param {{branch?: string, area: string}} place */
const areaName = ({ branch, area }) => branchOf(branch)?.areas?.find((each) => each.id === area)?.name || area;

async function load() {
  problem = undefined;
  show();
  try {
    if (allocationId) {
      const record = new DrawRecord(
        await ask(`/v1/allocations/${allocationId}/draw`, { token: '', millisMax: requestMillisMax }),
        areaName,
      );
      currentDraw = { record, tickets: new TicketsView(record, show), check: new DrawCheck(record, show) };
    } else {
      allAllocations = (await ask('/v1/allocations', { token: '' })).allocations;
    }
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    problem = error;
    error.afterOutage(() => problem === error && load());
  }
  showLinkedTicket();
}

/** Loads the names of branches and areas. If that fails, the page shows their ids instead. */
async function loadBranches() {
  const response = await ask('/v1/free', { token: '' }).catch(() => ({ branches: [] }));
  ({ branches } = response);
  show();
}

/** Shows the ticket that is named in the URL fragment. */
function showLinkedTicket() {
  currentDraw?.tickets.choose([...new URLSearchParams(location.hash.slice(1)).keys()].join(''));
  show();
  scrollToSection('ticket');
}

function show() {
  const title = currentDraw?.record.allocation.terms.title ?? drawText('title');
  document.title = title;
  render(
    html`
    <main>
      ${nameAndLogo()}
      ${allocationId ? html`<a class="back" href="/draw">${drawText('all')}</a>` : nothing}
      <h1>${title}</h1>
      ${
        currentDraw
          ? allocationPage(currentDraw)
          : allAllocations
            ? overview(allAllocations)
            : problem
              ? failureAlert(problem)
              : html`<p role="status">${drawText('loading')}</p>`
      }
      ${languageButtons()}
      ${legalLinks()}
    </main>`,
    root,
  );
}

/** @param {Problem} failure */
const failureAlert = (failure) =>
  failure.isOutage || failure.status === 429
    ? html`
  <p class="alert" role="alert">${failure.message}</p><button @click=${load}>${drawText('again')}</button>`
    : html`<p class="alert" role="alert">${failure.status < 500 ? drawText('unknown') : failure.message}</p>`;

/** @param {Allocation} allocation */
const branchAndPeriod = (allocation) =>
  html`<small>${
    branchOf(allocation.terms.branch)?.name || allocation.terms.branch
  } · ${loanPeriodText(allocation)}</small>`;

/** @param {Allocation[]} allocations */
const overview = (allocations) => html`
  <p>${drawText('about')}</p>
  ${
    allocations.length
      ? html`<ul class="allocations">${allocations.map(
          (each) => html`
    <li class="card"><h2><a href=${`/draw/${each.id}`}>${each.terms.title}</a></h2>
      ${branchAndPeriod(each)}<p>${stageText(each)}</p></li>`,
        )}</ul>`
      : html`<p class="card">${drawText('none')}</p>`
  }`;

/** Renders the table of contents. It uses buttons instead of links because the URL fragment names a ticket. */
const tableOfContents = () => html`
  <nav class="buttons" aria-label=${drawText('contents')}>${
    /** @type {const} */ ([
      ['check', 'check.title'],
      ['tickets', 'contents.tickets'],
      ['places', 'terms.places'],
      ['changes', 'contents.changes'],
      ['terms', 'terms.title'],
    ]).map(([id, text]) => html`<button class="chip" @click=${() => scrollToSection(id)}>${drawText(text)}</button>`)
  }</nav>`;

/** @param {string} id */
function scrollToSection(id) {
  const section = document.getElementById(id);
  section?.setAttribute('tabindex', '-1');
  section?.focus({ preventScroll: true });
  section?.scrollIntoView();
}

/** @param {NonNullable<typeof currentDraw>} parts */
const allocationPage = ({ record: { allocation, draw }, tickets, check }) => html`
  ${branchAndPeriod(allocation)}
  <p class="stage" data-stage=${allocation.stage}>${stageText(allocation)}</p>
  ${allocation.stage === 'OPEN' ? html`<a class="main" href="/#loans">${drawText('apply')}</a>` : nothing}
  ${tickets.chosenTicketView()}
  ${draw.list ? tableOfContents() : announcementSection(allocation)}
  ${historySection(allocation)}
  ${check.section()}
  ${tickets.changeList()}
  ${tickets.ticketList()}
  ${tickets.placeList()}
  ${draw.list ? announcementSection(allocation) : nothing}
  <section class="card" id="method" aria-labelledby="method-title">
    <h2 id="method-title">${drawText('method.title')}</h2>
    <ol>${
      /** @type {const} */ (['list', 'number', 'order', 'places', 'rounds']).map(
        (step) => html`
      <li>${drawText(`method.${step}`)}</li>`,
      )
    }</ol>
    <p>${drawText('method.limits')}</p>
  </section>`;

window.addEventListener('hashchange', showLinkedTicket);

// Clicking a link to the current ticket fires no `hashchange` event, so handle that click here.
root.addEventListener('click', ({ target }) => {
  if (target instanceof HTMLAnchorElement && target.hash && target.href === location.href) {
    setTimeout(showLinkedTicket);
  }
});

load();
loadLibrary(show);
loadBranches();
