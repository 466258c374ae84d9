/** A paginated list with a search field. */

import { html, nothing } from '../lib/lit-html.js';
import { formatNumber, drawText } from './words.js';

const rowsPerPage = 20;

/** @template Row */
export class Pager {
  /** @param {string} id the id of the list's section @param {(query: string) => Row[]} find @param {() => void} show */
  constructor(id, find, show) {
    this.id = id;
    this.find = find;
    this.show = show;
    this.query = '';
    this.page = 0;
    this.rows = find('');
  }

  /** @param {string} query */
  search(query) {
    Object.assign(this, { query, page: 0, rows: this.find(query) });
  }

  /**
   * Switches to the page that contains the given row.
   * @param {Row} row
   */
  goToRow(row) {
    this.search('');
    this.page = Math.floor(this.rows.indexOf(row) / rowsPerPage);
  }

  /** @param {number} page */
  goToPage(page) {
    this.page = page;
    this.show();
    const countElement = /** @type {HTMLElement} */ (document.querySelector(`#${this.id} .count`));
    countElement.focus({ preventScroll: true });
    countElement.scrollIntoView({ block: 'nearest' });
  }

  /** @param {string} label */
  searchField(label) {
    return html`<label>${label}<input type="search" autocomplete="off" spellcheck="false" .value=${this.query}
      @input=${(/** @type {Event} */ event) => {
        this.search(/** @type {HTMLInputElement} */ (event.target).value);
        this.show();
      }}></label>`;
  }

  /** @param {(row: Row) => unknown} renderRow renders a row as an `li` */
  list(renderRow) {
    const firstRowIndex = this.page * rowsPerPage;
    const visibleRows = this.rows.slice(firstRowIndex, firstRowIndex + rowsPerPage);
    const lastPage = Math.ceil(this.rows.length / rowsPerPage) - 1;
    const range = {
      from: formatNumber(firstRowIndex + 1),
      to: formatNumber(firstRowIndex + visibleRows.length),
      all: formatNumber(this.rows.length),
    };
    const button = (/** @type {'first' | 'previous' | 'next' | 'last'} */ name, /** @type {number} */ page) => html`
      <button class=${name} ?disabled=${page < 0 || page > lastPage || page === this.page}
        @click=${() => this.goToPage(page)}>${drawText(`pages.${name}`)}</button>`;
    return html`
      <p class="count small" role="status" tabindex="-1">${drawText(
        visibleRows.length ? 'pages.range' : 'pages.none',
        range,
      )}</p>
      <ul class="rows">${visibleRows.map(renderRow)}</ul>
      ${
        lastPage > 0
          ? html`<p class="buttons turns">${button('first', 0)}${button('previous', this.page - 1)}
        ${button('next', this.page + 1)}${button('last', lastPage)}</p>`
          : nothing
      }`;
  }
}
