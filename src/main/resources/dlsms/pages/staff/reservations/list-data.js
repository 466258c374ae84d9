/** Loads the rows of the list of reservations, and keeps track of those that staff have ticked. */

import { ask, Problem } from '../../shared/api/api.js';
import { askLong } from '../../shared/api/long-read.js';
import { toInstant } from '../../shared/base/times.js';
import { daysAfter } from '../../shared/domain/slots.js';
import { reportRows } from '../../shared/ui/progress.js';
import { Read } from '../../shared/ui/view-state.js';
import { branchPath, desk, fetchAllHours, loadOptional, zoneOf } from '../common/desk.js';
import { allLibraries, filter } from './list-filter.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */
/** @typedef {import('../common/desk.js').Reservation & {zone?: string}} Row with `zone` in a list of all libraries */

/**
 * @typedef {object} Rows one page of the list, which has either reservations or totals
 * @property {Row[]} reservations
 * @property {Schemas['ReservationTotal'][]} totals
 * @property {number} size how many rows were asked for
 * @property {number} count the number of rows on all pages
 * @property {string} nextToken
 */

const rowsPerStep = 100;

/** The API's limit for one list of changes. */
export const tickedMax = 1_000;

/** The most rows that are shown or printed. It is the API's largest page. */
export const shownMax = 5_000;

/** The rows of one filter. */
class List {
  /** @param {string} path */
  constructor(path) {
    this.path = path;
    this.size = filter?.series ? tickedMax : rowsPerStep;
    /** @type {Set<number>} */
    this.tickedIds = new Set();
    /** The reservation whose box was clicked last, or 0. */
    this.lastClickedId = 0;
    /** @type {Read<Rows>} */
    this.read = new Read(() => this.load(this.size), { run: loadOptional, isShown: () => this === list });
    /** Settles when the first rows have loaded. */
    this.loaded = this.read.start();
  }

  /** @param {number} size @returns {Promise<Rows>} */
  async load(size, token = '') {
    const [page, hours] = await Promise.all([
      (size > rowsPerStep ? askLong : ask)(`${this.path}&page_size=${size}&page_token=${token}`),
      this.path.startsWith(branchPath('-')) ? fetchAllHours() : undefined,
    ]);
    /** @type {Row[]} */
    const reservations = page.reservations ?? [];
    return {
      reservations: reservations.map((each) => ({ ...each, zone: hours && (zoneOf(hours, each.branch) ?? 'UTC') })),
      totals: page.totals ?? [],
      size,
      count: page.total_size,
      nextToken: page.next_page_token,
    };
  }

  get reservations() {
    return this.read.value?.reservations ?? [];
  }

  get ticked() {
    return this.reservations.filter((each) => this.tickedIds.has(each.id));
  }

  /** Shows this many rows from now on. @param {number} size */
  async resize(size) {
    this.size = size;
    do {
      await this.read.start(); // a refresh may overtake it
    } while (!this.read.problem && this.read.value?.size !== this.size);
    if (this.read.problem) {
      throw new Problem(400, { detail: this.read.problem });
    }
  }

  showMore() {
    return this.resize(Math.min(shownMax, 2 * this.size));
  }

  /** Also ticks the rows that are not shown yet, up to `tickedMax`. */
  async tickAll() {
    if (this.read.value?.nextToken && this.size < tickedMax) {
      await this.resize(tickedMax);
    }
    this.tickedIds = new Set(this.reservations.slice(0, tickedMax).map((each) => each.id));
  }

  /**
   * @param {number} id @param {boolean} isTicked
   * @param {boolean} isRange whether to include the rows up to the one that was clicked last, or else the first
   */
  tick(id, isTicked, isRange) {
    const ids = this.reservations.map((each) => each.id);
    const ends = [ids.indexOf(id), Math.max(0, ids.indexOf(isRange ? this.lastClickedId : id))];
    for (const each of ids.slice(Math.min(...ends), Math.max(...ends) + 1)) {
      this.tickedIds[isTicked ? 'add' : 'delete'](each);
    }
    this.lastClickedId = id;
  }

  /**
   * Loads all rows, and keeps only their cells, because there can be hundreds of thousands.
   * @param {(rows: Rows) => string[][]} toCells
   */
  async allCells(toCells) {
    const cells = [];
    let token = '';
    do {
      const rows = await this.load(shownMax, token);
      cells.push(...toCells(rows));
      reportRows(cells.length, rows.count);
      token = rows.nextToken;
    } while (token);
    return cells;
  }
}

/** @type {List | undefined} */
let list;

/** Returns the filter's area, unless it belongs to a library that was chosen before. */
export function chosenArea() {
  const area = filter?.area ?? '';
  const exists = area === allLibraries ? desk.branches.length > 1 : desk.areas.some((each) => each.id === area);
  return exists ? area : '';
}

function currentPath() {
  const { from, until, person, status, series, isByPerson } = filter ?? {};
  const area = chosenArea();
  const query = new URLSearchParams({
    over: 'true',
    omit_continued: 'true',
    order_by_start: 'true',
    ...(from && { start_time: toInstant(from, '00:00').toISOString() }),
    ...(until && { end_time: toInstant(daysAfter(until, 1), '00:00').toISOString() }),
    ...(area && area !== allLibraries && { area }),
    ...(person && { user: String(person.id) }),
    ...(status && { statuses: status }),
    ...(series && { series_id: String(series) }),
  });
  const branch = branchPath(area === allLibraries ? '-' : desk.branch);
  return `${branch}/${isByPerson ? 'reservationTotals' : 'reservations'}?${query}`;
}

/** Returns the list for the current filter. A new filter starts to load, with nothing ticked. */
export function currentList() {
  const path = currentPath();
  if (list?.path !== path) {
    list = new List(path);
  }
  return list;
}

export const reloadList = () => (filter ? list?.read.start() : undefined);

export function forgetList() {
  list = undefined;
}
