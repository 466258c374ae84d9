/** Shows the audit log as sentences, searchable by user, seat and date. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { askLong } from '../../shared/api/long-read.js';
import {
  formatClock,
  isoDate,
  formatDay,
  dayMillis,
  libraryNow,
  toInstant,
  parseTime,
  isoTime,
} from '../../shared/base/times.js';
import { sayCount, toSearchText, say } from '../../shared/base/words.js';
import { labelCharsMax } from '../../shared/domain/availability.js';
import { reportRows } from '../../shared/ui/progress.js';
import { field, submittedValues, findPeople, saveTable } from '../common/components.js';
import { areaName, attempt, desk, may, branchPath, seatName, branchSeats, anyPlaceName } from '../common/desk.js';
import { isLoaded, loadPageData, withPageData } from '../common/view-state.js';
import { describeEntry } from './entry-texts.js';
import { serverLogPage } from './server-log.js';

/** @typedef {import('../common/desk.js').Schemas['AuditEntry']} Entry */
/** @typedef {import('./entry-texts.js').Told & {entry: Entry}} Line */
/** @typedef {{id: number, text: string}} Choice */

const pageSize = 200;

/** The largest page that the server returns. */
const downloadPageSize = 1_000;

/** The maximum number of entries shown. More would slow the page down; staff can narrow the search instead. */
const entriesMax = 5_000;

/** The number of days that a search covers if no start date is given. */
const defaultSearchDays = 31;

const state = {
  /**
   * The values entered in the search form.
   * @type {Record<string, string>}
   */
  typed: {},
  /**
   * The user and the seat to filter by.
   * @type {{user?: Choice, seat_id?: Choice}}
   */
  chosen: {},
  /**
   * The users or seats that match an ambiguous input.
   * @type {{of: 'user' | 'seat_id', all: Choice[]} | undefined}
   */
  choices: undefined,
  /** The message that explains why the search did not run. */
  hint: '',
  /** The parameters of the current search. */
  search: new URLSearchParams(),
  /**
   * The result lines, newest first.
   * @type {Line[] | undefined}
   */
  lines: undefined,
  next: '',
  keptSince: '',
  /**
   * The areas by branch, for the branches in the loaded entries.
   * @type {Map<string, {id?: string, name?: string}[]>}
   */
  areas: new Map(),
};

/** @type {import('./entry-texts.js').PlaceName} */
const placeName = (branch, area, omitsBranch) =>
  [
    area && (state.areas.get(branch)?.find((each) => each.id === area)?.name ?? area),
    !omitsBranch && anyPlaceName({ branch }),
  ]
    .filter(Boolean)
    .join(' · ');

/** @param {Entry[]} entries */
function loadAreas(entries) {
  const branchIds = new Set(
    entries.map(
      (each) => (each.seat ?? each.loan_place)?.branch ?? JSON.parse(each.after || each.before || '{}').branch,
    ),
  );
  return Promise.all(
    desk.branches
      .map(({ id = '' }) => id)
      .filter((id) => branchIds.has(id) && !state.areas.has(id))
      .map(async (id) => state.areas.set(id, (await ask(`${branchPath(id)}/areas`)).areas)),
  );
}

/**
 * Whether two entries belong to the same move. A move has one entry per seat but is shown as one sentence.
 * @param {Entry} one
 * @param {Entry} [other]
 */
const isSameMove = (one, other) =>
  Boolean(one.previous_seat)
  && one.index === other?.index
  && Boolean(one.before)
  && !other?.before
  && one.previous_seat?.id === other?.previous_seat?.id
  && one.person?.id === other?.person?.id;

/**
 * Reads one page of results.
 * @param {URLSearchParams} search
 * @param {{size: number, token: string, previous?: Line}} position `previous` is the last line of the previous page
 * @returns {Promise<{lines: Line[], next: string, keptSince: string}>}
 */
async function readPage(search, { size, token, previous }) {
  const page = await askLong(`/v1/auditEntries?${search}&page_size=${size}&page_token=${token}`);
  /** @type {Entry[]} */
  const entries = page.entries;
  await loadAreas(entries);
  const lines = entries
    .filter((each, at) => !isSameMove(each, entries[at - 1] ?? previous?.entry))
    .map((entry) => ({ entry, ...describeEntry(entry, placeName) }));
  return { lines, next: page.next_page_token, keptSince: page.kept_since ?? '' };
}

/** @param {Line[]} visibleLines the lines already shown, to which the next page is appended */
async function read(visibleLines) {
  const { search } = state;
  const token = visibleLines.length ? state.next : '';
  const page = await readPage(search, { size: pageSize, token, previous: visibleLines[visibleLines.length - 1] });
  if (search === state.search) {
    Object.assign(state, page, { lines: [...visibleLines, ...page.lines] });
  }
}

/** @param {string} searchText @returns {Promise<Choice[]>} */
async function findUserChoices(searchText) {
  const users = await findPeople(searchText);
  const exactMatches = users.filter((each) =>
    [each.student_id, each.card].some((id) => toSearchText(id ?? '') === toSearchText(searchText)),
  );
  return (exactMatches.length ? exactMatches : users).map((each) => ({
    id: each.id ?? 0,
    text: `${each.name} (${each.student_id})`,
  }));
}

/** @param {string} searchText @returns {Choice[]} */
const findSeatChoices = (searchText) =>
  branchSeats()
    .filter((seat) => toSearchText(seatName(seat)) === toSearchText(searchText))
    .map((seat) => ({ id: seat.id ?? 0, text: `${seatName(seat)} · ${areaName(seat.area)}` }));

/** Runs the search, unless the entered user or seat is unknown or ambiguous. */
async function search() {
  const { typed: formValues, chosen: chosenFilters } = state;
  Object.assign(state, { choices: undefined, hint: '', search: new URLSearchParams() });
  for (const [filterName, text] of /** @type {const} */ ([
    ['user', formValues.who],
    ['seat_id', formValues.seat],
  ])) {
    if (text && !chosenFilters[filterName]) {
      const matches = filterName === 'user' ? await findUserChoices(text) : findSeatChoices(text);
      if (matches.length !== 1) {
        const noMatchText = say(filterName === 'user' ? 'log.no-person' : 'log.no-seat', {
          text,
          branch: placeName(desk.branch),
        });
        Object.assign(state, {
          lines: undefined,
          choices: { of: filterName, all: matches },
          hint: matches.length ? say('log.which') : noMatchText,
        });
        return;
      }
      chosenFilters[filterName] = matches[0];
    }
  }
  const end = formValues.last || formValues.first ? toInstant(formValues.last || formValues.first, '24:00') : undefined;
  const start = formValues.first
    ? toInstant(formValues.first, '00:00')
    : new Date((end ?? libraryNow()).getTime() - defaultSearchDays * dayMillis);
  if (end && end <= start) {
    Object.assign(state, { lines: undefined, hint: say('log.days-reversed') });
    return;
  }
  state.search = new URLSearchParams({
    reason: formValues.reason ?? '',
    user: String(chosenFilters.user?.id ?? ''),
    seat_id: String(chosenFilters.seat_id?.id ?? 0),
    start_time: start.toISOString(),
    end_time: (end ?? new Date(libraryNow().getTime() + dayMillis)).toISOString(),
  });
  await read([]);
}

/** @param {Record<string, string>} formValues */
function searchFor(formValues) {
  Object.assign(state, { typed: formValues, chosen: {} });
  return search();
}

const searchForm = () => html`
  <form class="card log-search" role="search" @reset=${() => loadPageData(() => searchFor({}))}
      @submit=${(/** @type {SubmitEvent} */ event) => {
        const formValues = submittedValues(event);
        return loadPageData(() => searchFor(formValues));
      }}>
    ${field(say('log.person'), 'who', '', { max: 100, hint: say('staff.who-hint') })}
    ${field(say('staff.seat'), 'seat', '', { max: labelCharsMax, hint: 'A5' })}
    ${field(say('staff.day'), 'first', '', { type: 'date' })}
    ${field(say('log.last-day'), 'last', '', { type: 'date' })}
    ${field(say('log.words'), 'reason')}
    <div class="row"><button class="main">${say('staff.log-search')}</button>
      <button type="reset" class="quiet">${say('log.show-all')}</button></div></form>`;

/** Describes the search criteria and the number of results. */
function summary() {
  const { lines, chosen: chosenFilters, typed: formValues } = state;
  if (!lines) {
    return state.hint;
  }
  const countText = state.next
    ? say('log.newest', { count: lines.length })
    : lines.length
      ? sayCount('log.found', lines.length)
      : say('log.none');
  const days = [formValues.first, formValues.last]
    .filter(Boolean)
    .map((each) => formatDay(toInstant(each, '12:00')))
    .join(' – ');
  const defaultPeriodText = formValues.last
    ? say('log.days-until', { count: defaultSearchDays, day: days })
    : say('log.last-days', { count: defaultSearchDays });
  return [countText, chosenFilters.user?.text, chosenFilters.seat_id?.text, formValues.first ? days : defaultPeriodText]
    .filter(Boolean)
    .join(' · ');
}

/** @param {{of: 'user' | 'seat_id', all: Choice[]}} choices */
const choiceButtons = ({ of: filterName, all: matches }) =>
  html`<div class="tools log-choices">${matches.map(
    (each) => html`
  <button @click=${() =>
    attempt(() => {
      state.chosen[filterName] = each;
      document.getElementById('log-summary')?.focus(); // the focused button is about to disappear
      return search();
    })}>${each.text}</button>`,
  )}</div>`;

/** Maps each dot colour to its events. The colours are only a visual aid; the sentence has the same information. */
const eventsByColour = {
  came: /^(CheckedIn|SatDown|CameBack|GivenAgain|Approved)$/,
  booked: /^(Reserved|Moved|Undone|Extended|Shortened|OfferTaken|WaiterNotified)$/,
  missed: /^(NoShow|NoShowCounted|StayedAway|NotConfirmed|NotApproved|ApprovalRefused|ReportedEmpty|Gap)$/,
};

/** @param {Line} line */
const row = ({ entry, parts, where, details }) => html`
  <li class=${Object.entries(eventsByColour).find(([, events]) => events.test(entry.event ?? ''))?.[0] ?? ''}>
    <time datetime=${entry.create_time}>${formatClock(parseTime(entry.create_time))}</time>
    <div><p>${parts.map(({ text, isName }) => (isName ? html`<b><bdi>${text}</bdi></b>` : text))}
      ${where ? html`<small>${where}</small>` : nothing}</p>
      ${details.map((each) => html`<small>${each}</small>`)}</div></li>`;

/** @param {Line[]} lines */
function daySections(lines) {
  /** @type {Map<string, Line[]>} */
  const days = new Map();
  for (const line of lines) {
    const key = isoDate(parseTime(line.entry.create_time));
    days
      .set(key, days.get(key) ?? [])
      .get(key)
      ?.push(line);
  }
  return [...days.values()].map(
    (dayLines) => html`
    <section class="card happened"><h2>${formatDay(parseTime(dayLines[0].entry.create_time))}</h2>
      <ol>${dayLines.map(row)}</ol></section>`,
  );
}

/** Caches the rendered lines, so that live seat updates don't rebuild them. */
let renderCache = { lines: /** @type {Line[]} */ ([]), days: daySections([]) };

/**
 * Returns a note if the search reaches back further than the server's events, or else an empty string.
 * @param {URLSearchParams} search
 * @param {string} keptSince
 */
const truncationNote = (search, keptSince) =>
  keptSince && parseTime(keptSince) > parseTime(search.get('start_time') ?? '')
    ? say('log.kept-since', { day: formatDay(parseTime(keptSince)) })
    : '';

/** @param {Line[]} lines */
function list(lines) {
  renderCache = renderCache.lines === lines ? renderCache : { lines, days: daySections(lines) };
  const note = state.next ? '' : truncationNote(state.search, state.keptSince);
  return html`${renderCache.days}
    ${note ? html`<p class="lead">${note}</p>` : nothing}
    ${
      !state.next
        ? nothing
        : lines.length < entriesMax
          ? html`<p><button @click=${() => attempt(() => read(lines))}>${say('staff.more')}</button></p>`
          : html`<p class="lead">${say('log.too-many')}</p>`
    }`;
}

/** @param {Line} line */
const exportRow = ({ entry, parts, where, details }) => [
  isoDate(parseTime(entry.create_time)),
  isoTime(parseTime(entry.create_time)),
  parts.map((each) => each.text).join(''),
  [where, ...details].filter(Boolean).join(' · '),
  entry.index ?? '',
];

/** Saves all results of the current search, including those that are not shown yet. */
async function download() {
  const { search, lines = [] } = state;
  const header = [say('staff.day'), say('staff.time'), say('staff.what'), say('log.details'), say('staff.entry')];
  const rows = [header, ...lines.map(exportRow)];
  let page = { lines, next: state.next, keptSince: state.keptSince };
  while (page.next) {
    reportRows(rows.length - 1);
    const previous = page.lines[page.lines.length - 1];
    page = await readPage(search, { size: downloadPageSize, token: page.next, previous });
    rows.push(...page.lines.map(exportRow));
  }
  const note = truncationNote(search, page.keptSince);
  saveTable('log.csv', note ? [...rows, ['', '', note, '', '']] : rows);
}

/** @type {import('../common/desk.js').Page} */
export const auditLogPage = {
  enter() {
    if (!may('administer')) {
      serverLogPage.enter?.();
      return;
    }
    // Keep the input if the form is still shown, as after switching branches. A newly rendered form is empty.
    const formValues = document.querySelector('.log-search') ? state.typed : {};
    Object.assign(state, { typed: formValues, lines: undefined, hint: '', areas: new Map() });
    loadPageData(() => searchFor(state.typed));
  },
  view: () =>
    !may('administer')
      ? serverLogPage.view()
      : html`
    <div class="title"><h1>${say('staff.log')}</h1>
      <button ?disabled=${!isLoaded() || !state.lines} @click=${() => attempt(download)}
        >${say('staff.save-codes')}</button>
      <button @click=${() => loadPageData(search)}>${say('staff.look-again')}</button></div>
    ${searchForm()}
    <p id="log-summary" role="status" tabindex="-1">${isLoaded() ? summary() : nothing}</p>
    ${state.choices?.all.length ? choiceButtons(state.choices) : nothing}
    ${withPageData(() => (state.lines ? list(state.lines) : nothing))}`,
};
