/** Formatting helpers and UI components shared by the loan and allocation pages. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDate, formatClock, isoDate, dayMillis, shownDeadline, parseTime } from '../../shared/base/times.js';
import { byName, say } from '../../shared/base/words.js';
import { refreshAttention } from '../common/attention.js';
import { field, inputValue } from '../common/components.js';
import { areaName, dismissDialog, desk, show, anyPlaceName } from '../common/desk.js';
import { reloadPageData, updatePageData } from '../common/view-state.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */
/** @typedef {import('../common/desk.js').Drawn} Drawn */
/** @typedef {import('../../shared/base/words.js').Text} Text */
/** @typedef {Schemas['LoanPlace']} Place */
/** @typedef {{name: string, places: Place[]}} Group the places of one kind in one area */

/** The API's limits. */
const loanDaysMax = 731;
const extensionDaysMax = 366;
const pageSizeMax = 2_000;

const pageSize = 50;
const debounceMillis = 120;

/** @param {string} day @param {number} days */
export const daysAfter = (day, days) => new Date(Date.parse(day) + days * dayMillis).toISOString().slice(0, 10);

/** @param {{first_day: string, last_day: string}} term */
export const formatTerm = (term) => `${formatDate(term.first_day)} – ${formatDate(term.last_day)}`;

/** @param {string | undefined} text a timestamp from the API */
export const formatDateTime = (text) => `${formatDate(isoDate(parseTime(text)))}, ${formatClock(parseTime(text))}`;

/** @param {string | undefined} text a deadline from the API */
export const formatLoanDeadline = (text) => formatDateTime(shownDeadline(parseTime(text)).toISOString());

/**
 * Returns the translated label of an API enum constant.
 * @param {string} keyPrefix
 * @param {string} constant
 */
export const enumLabel = (keyPrefix, constant) => say(/** @type {Text} */ (`lending.${keyPrefix}-${constant}`));

/** @param {Place} place */
export const placeName = (place) => `${enumLabel('kind', place.kind)} ${place.label}`;

/** @param {Place} place */
export const placeInArea = (place) => `${placeName(place)} · ${anyPlaceName(place)}`;

/** Describes places for the picker. @param {Place[]} places */
export const placeChoices = (places) =>
  groupPlaces(places)
    .flatMap((group) => group.places)
    .map((each) => ({ id: each.id, name: placeName(each), more: anyPlaceName(each) }));

/** @param {{user_name: string}} record a loan or an application */
export const holderName = (record) => record.user_name || say('lending.no-name');

/**
 * Groups places by area and kind, sorted by label.
 * @param {Place[]} places
 * @returns {Group[]}
 */
export function groupPlaces(places) {
  /** @type {Map<string, Group>} */
  const groups = new Map();
  for (const place of [...places].sort((one, other) => byName(one.label, other.label))) {
    const name = `${areaName(place.area)} · ${enumLabel('kinds', place.kind)}`;
    const group = groups.get(name) ?? { name, places: [] };
    group.places.push(place);
    groups.set(name, group);
  }
  return [...groups.values()].sort((one, other) => byName(one.name, other.name));
}

/**
 * Sends a change, closes the dialog and reloads the page's data.
 * @param {string} address
 * @param {object} body
 */
export async function submitChange(address, body = {}) {
  const answer = await post(address, body);
  afterChange();
  return answer;
}

/** @param {string} address @param {object} body */
export const post = (address, body) => ask(address, { verb: 'POST', body });

export function afterChange() {
  if (desk.dialog) {
    dismissDialog();
  }
  reloadPageData();
  refreshAttention();
}

// Forms --------------------------------------------------------------------------------------------------------------

/** Renders the reason field, with a warning that the reason appears on the allocation's public page. */
export const publicReasonField = () => html`
  <label class="field">${say('staff.reason')}
    <span class="warning">${say('lending.reason-public')}</span>
    <input name="reason" required maxlength="200" autocomplete="off"></label>`;

/** @param {string} label @param {string} name @param {number} defaultValue @param {[number, number]} range */
export const numberField = (label, name, defaultValue, [min, max]) => html`
  <label class="field">${label}
    <input name=${name} type="number" required value=${defaultValue} min=${min} max=${max}></label>`;

export const extensionField = () =>
  numberField(say('lending.extension-days'), 'extension_days', 0, [0, extensionDaysMax]);

/** @param {string} first the default first day */
export const termFields = (first) => html`
  <div class="pair">${field(say('lending.first-day'), 'first_day', first, { type: 'date', isNeeded: true })}
    ${field(say('lending.last-day'), 'last_day', '', { type: 'date', isNeeded: true })}</div>`;

/**
 * Validates a loan's dates. Returns an error message, or an empty string if they are valid.
 * @param {Record<string, string>} values
 */
export const termError = ({ first_day: first, last_day: last }) =>
  last < first || last >= daysAfter(first, loanDaysMax)
    ? say('lending.bad-term', { days: loanDaysMax, count: loanDaysMax })
    : '';

/**
 * Renders a list of labels and values, omitting rows without a value.
 * @param {[Text, Drawn | string][]} rows
 */
export const factList = (rows) => html`
  <dl class="facts">${rows
    .filter(([, fact]) => fact)
    .map(
      ([name, fact]) => html`
    <div><dt>${say(name)}</dt><dd>${fact}</dd></div>`,
    )}</dl>`;

/**
 * Renders a group of filter buttons, one of which is active.
 * @param {string} keyPrefix the prefix of the text keys
 * @param {string[]} choices
 * @param {string} chosen
 * @param {(choice: string) => void} choose
 */
export const filterButtons = (keyPrefix, choices, chosen, choose) => html`
  <div class="scopes" role="group" aria-label=${say('lending.filter')}>${choices.map(
    (each) => html`
    <button data-filter=${each} aria-pressed=${each === chosen} @click=${() => choose(each)}>${enumLabel(
      keyPrefix,
      each,
    )}</button>`,
  )}</div>`;

/**
 * Renders a table with an extra last column for buttons.
 * @param {string} label
 * @param {Text[]} titles
 * @param {Drawn[]} rows
 */
export const table = (label, titles, rows) => html`
  <div class="sheets" tabindex="0" role="region" aria-label=${label}><table class="table lent">
    <thead><tr>${titles.map((title) => html`<th scope="col">${say(title)}</th>`)}
      <th scope="col"><span class="unseen">${say('staff.what-to-do')}</span></th></tr></thead>
    <tbody>${rows}</tbody></table></div>`;

/**
 * A list with server-side search, filtering and pagination.
 * @template Item
 */
export class PagedList {
  query = '';
  /** @type {Item[]} */
  items = [];
  nextPageToken = '';
  /** The URL from which the current items were loaded. */
  loadedUrl = '';
  /** Requests are numbered, so that a late response doesn't overwrite a newer one. */
  requestCount = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  searchTimer = undefined;

  /**
   * @param {string} name the name of the list in the response
   * @param {string} filter
   * @param {(filter: string) => string} source returns the URL, which ends in ? or &
   */
  constructor(name, filter, source) {
    this.name = name;
    this.filter = filter;
    this.source = source;
  }

  get address() {
    return `${this.source(this.filter)}query=${encodeURIComponent(this.query.trim())}`;
  }

  /** Whether the items belong to the current branch or allocation, even if the search or filter has changed since. */
  get isKnown() {
    return this.loadedUrl.split('?')[0] === this.address.split('?')[0];
  }

  /** Reloads the visible items or, given a page token, loads the next page. */
  async read(token = '') {
    clearTimeout(this.searchTimer);
    const { address } = this;
    const requestNumber = ++this.requestCount;
    const isSameQuery = address === this.loadedUrl;
    const size = isSameQuery && !token ? Math.min(Math.max(this.items.length, pageSize), pageSizeMax) : pageSize;
    const answer = await ask(`${address}&page_size=${size}&page_token=${encodeURIComponent(isSameQuery ? token : '')}`);
    if (requestNumber === this.requestCount) {
      this.items = isSameQuery && token ? [...this.items, ...answer[this.name]] : answer[this.name];
      this.nextPageToken = answer.next_page_token;
      this.loadedUrl = address;
    }
  }

  refresh(token = '') {
    return updatePageData(() => this.read(token));
  }

  /** @param {string} filter */
  setFilter(filter) {
    this.filter = filter;
    this.refresh();
  }

  /**
   * @param {string} label
   * @param {(item: Item) => void} [openSingleResult] called on Enter if there is exactly one result
   */
  searchField(label, openSingleResult) {
    const onInput = (/** @type {Event} */ event) => {
      this.query = inputValue(event);
      clearTimeout(this.searchTimer);
      this.searchTimer = setTimeout(() => this.refresh(), debounceMillis);
      show();
    };
    // A scanner types the card number and presses Enter. Select the text, so that the next scan replaces it.
    const onKeyDown = async (/** @type {KeyboardEvent} */ event) => {
      if (event.key === 'Enter' && !event.isComposing) {
        /** @type {HTMLInputElement} */ (event.target).select();
        await this.refresh();
        if (this.loadedUrl === this.address && this.items.length === 1) {
          openSingleResult?.(this.items[0]);
        }
      }
    };
    return html`<label class="field search">${label}
      <input type="search" maxlength="100" .value=${this.query} @input=${onInput} @keydown=${onKeyDown}></label>`;
  }

  /**
   * Renders the number of items shown, and a button for the next page.
   * @param {string} emptyText the text for an empty list
   */
  footer(emptyText) {
    const countText = say(this.nextPageToken ? 'lending.shown-first' : 'lending.shown-all', {
      count: this.items.length,
    });
    return html`<div class="row list-end" aria-busy=${this.loadedUrl !== this.address}>
      <p class="small" role="status">${!this.isKnown ? '' : this.items.length ? countText : emptyText}</p>
      ${
        this.isKnown && this.nextPageToken
          ? html`
        <button id="more" @click=${() => this.refresh(this.nextPageToken)}>${say('staff.more')}</button>`
          : nothing
      }</div>`;
  }
}
