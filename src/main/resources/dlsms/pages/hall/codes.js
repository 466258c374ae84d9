/** Prints a sheet with a QR code for each desk. Scanning a code opens that seat's page. */

import { html, nothing, render } from '../lib/lit-html.js';
import { ask, Problem } from '../shared/api/api.js';
import { say } from '../shared/base/words.js';
import { textContext, isRoom, seatLabel } from '../shared/domain/availability.js';
import { findPlace } from '../shared/domain/places.js';
import { baseUrlField, printedBaseUrl, loopbackWarning } from '../shared/ui/printed-address.js';
import { displayWidth } from '../shared/ui/seat-plan.js';

/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */
/** @typedef {{id: string, name: string}} Place */

const root = /** @type {HTMLElement} */ (document.getElementById('codes'));
const urlParameters = new URLSearchParams(location.search);

const page = {
  /** @type {Place[]} */
  branches: [],
  /** @type {Place[]} */
  areas: [],
  /** @type {Seat[]} */
  seats: [],
  branch: urlParameters.get('branch') ?? '',
  area: urlParameters.get('area') ?? '',
  notice: '',
  isKnown: false,
  isSignedOut: false,
};

async function load() {
  try {
    page.branches = (await ask('/v1/branches')).branches;
    page.branch = (findPlace(page.branches, page.branch) ?? page.branches[0])?.id ?? '';
    const branchPath = `/v1/branches/${encodeURIComponent(page.branch)}`;
    page.areas = (await ask(`${branchPath}/areas`)).areas;
    page.area = findPlace(page.areas, page.area)?.id ?? '';
    page.seats = (await ask(`${branchPath}/seats?${new URLSearchParams({ area: page.area })}`)).seats;
    page.notice = '';
  } catch (error) {
    if (!(error instanceof Problem)) {
      throw error;
    }
    page.isSignedOut = error.isSignedOut;
    page.notice = page.isSignedOut ? say('codes-sign-in') : error.message;
    error.afterOutage(load);
  }
  page.isKnown = true;
  show();
}

function show() {
  document.title = say('codes-title');
  const address = printedBaseUrl()?.origin;
  render(
    html`<main>
    <h1>${say('codes-title')}</h1>
    ${
      page.notice
        ? html`<p class="alert" role="alert">${page.notice}
      ${page.isSignedOut ? html`<a href="/">${say('codes-to-sign-in')}</a>` : nothing}</p>`
        : optionsForm(address)
    }
    ${page.isKnown && !page.notice && !page.seats.length ? html`<p>${say('codes-none')}</p>` : nothing}
    ${
      address && page.seats.length
        ? html`<ul class="codes">${page.seats.map((seat) => qrCodeItem(seat, address))}</ul>`
        : nothing
    }</main>`,
    root,
  );
}

/** Waits for the images first, because an image keeps showing its previous QR code until the new one has loaded. */
async function printCodes() {
  await Promise.allSettled([...document.images].map((image) => image.decode()));
  print();
}

/** @param {string | undefined} address */
function optionsForm(address) {
  return html`
    <p>${say('codes-hint')}</p>
    <form @submit=${(/** @type {SubmitEvent} */ event) => event.preventDefault()}>
      <label>${say('codes-branch')} ${placeSelect(page.branches, page.branch, (id) => choose(id, ''))}</label>
      <label>${say('codes-area')}
        ${placeSelect([{ id: '', name: say('codes-all') }, ...page.areas], page.area, (id) =>
          choose(page.branch, id),
        )}</label>
      ${baseUrlField(show)}
      <button class="main" type="button" ?disabled=${!address || !page.seats.length} @click=${printCodes}>
        ${say('codes-print')}</button>
    </form>`;
}

/** @param {Place[]} places @param {string} selectedId @param {(id: string) => void} choosePlace */
const placeSelect = (places, selectedId, choosePlace) => html`
  <select @change=${(/** @type {Event} */ event) => choosePlace(/** @type {HTMLSelectElement} */ (event.target).value)}>
    ${places.map(
      ({ id, name }) => html`<option value=${id} ?selected=${id === selectedId}>${name}</option>`,
    )}</select>`;

/** @param {string} branch @param {string} area */
function choose(branch, area) {
  page.branch = branch;
  page.area = area;
  history.replaceState(null, '', `?${new URLSearchParams({ branch, ...(area && { area }) })}`);
  load();
}

/** @param {Seat} seat @param {string} address */
function qrCodeItem(seat, address) {
  const label = seatLabel(seat);
  const lengthClass = displayWidth(label) > 32 ? 'very-long' : displayWidth(label) > 9 ? 'long' : '';
  const pictureUrl = `/code.svg?${new URLSearchParams({ address: `${address}/s/${seat.id}` })}`;
  return html`
    <li data-seat=${seat.id}><strong class=${lengthClass}>${label}</strong><img src=${pictureUrl}
      alt=${say('codes-seat', { label, context: textContext(isRoom(seat)) })}>
      <small>${say('codes-scan')}</small>${loopbackWarning()}
      <small>${page.areas.find((each) => each.id === seat.area)?.name ?? seat.area}</small></li>`;
}

show();
await load();
