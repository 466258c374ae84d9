/** The fields that filter the list of reservations. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatDate, isoDate, libraryNow } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { areaChoices, findPeople, inputValue, moreMatchesHint } from '../common/components.js';
import { areaName, branchName, desk, refreshInBackground, show } from '../common/desk.js';
import { statuses, statusText } from './list-columns.js';
import { chosenArea } from './list-data.js';
import { allLibraries, changeFilter, filter } from './list-filter.js';

/** @typedef {import('./list-filter.js').Filter} Filter */
/** @typedef {import('../common/desk.js').User} User */

const debounceMillis = 200;

const search = {
  /** @type {string | undefined} what staff have typed, until they choose a person or leave the field */
  text: undefined,
  /** @type {User[] | undefined} undefined until `text` has been searched for */
  people: undefined,
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  timer: undefined,
};

/** @type {Pick<Filter, 'until' | 'area'> | undefined} what choosing a person has widened */
let narrowFilter;

/** @param {Partial<Filter>} values */
function change(values) {
  narrowFilter = undefined;
  changeFilter(values);
  show();
}

/** @param {Filter} shown */
export const filterFields = (shown) => html`
  ${dateField('from', shown.from)}${dateField('until', shown.until)}
  ${choiceField('staff.area', 'area', chosenArea(), [
    { id: '', text: say('list.all-areas') },
    ...areaChoices(),
    ...(desk.branches.length > 1 ? [{ id: allLibraries, text: say('staff.all-libraries') }] : []),
  ])}
  ${personField(shown)}
  ${choiceField('staff.standing', 'status', shown.status, [
    { id: '', text: say('list.any-status') },
    ...statuses.map((id) => ({ id, text: statusText(id) })),
  ])}
  ${
    shown.series
      ? html`<button class="chip one-series" aria-pressed="true" @click=${leaveSeries}
        >${say('list.one-series')} <span aria-hidden="true">✕</span></button>`
      : nothing
  }`;

function leaveSeries() {
  change({ series: 0, from: filter?.from || isoDate(libraryNow()) });
  document.getElementById('content')?.focus({ preventScroll: true });
}

/** Describes the filter, for the printed list. @param {Filter} shown */
export function filterText({ from, until, person, status, series }) {
  const area = chosenArea();
  const days = from === until ? [from] : [from, until];
  return [
    area === allLibraries ? say('staff.all-libraries') : branchName(),
    area !== allLibraries && areaName(area),
    days.map((day) => day && formatDate(day)).join(' – '),
    person?.name,
    status && statusText(status),
    series && say('list.one-series'),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** The field also reports the incomplete dates that occur while somebody types. @param {'from' | 'until'} name */
const dateField = (name, date = '') => html`
  <label class="field">${say(`staff.${name}`)}
    <input type="date" name=${name} min="1970-01-01" max="2999-12-31" .value=${date}
      @change=${(/** @type {Event} */ event) =>
        /** @type {HTMLInputElement} */ (event.target).validity.valid
        && change({ [name]: inputValue(event) })}></label>`;

/**
 * @param {import('../../shared/base/words.js').Text} label @param {'area' | 'status'} name @param {string} chosen
 * @param {{id: string, text: string}[]} choices
 */
const choiceField = (label, name, chosen, choices) => html`
  <label class="field">${say(label)}
    <select name=${name} @change=${(/** @type {Event} */ event) => change({ [name]: inputValue(event) })}>${choices.map(
      ({ id, text }) => html`<option value=${id} .selected=${id === chosen}>${text}</option>`,
    )}</select></label>`;

/** @param {Filter} shown */
const personField = (shown) => html`
  <div class="list-person" @focusout=${onFocusOut}>
    <label class="field">${say('staff.for-whom')}
      <input name="person" type="search" autocomplete="off" placeholder=${say('staff.who-hint')}
        .value=${search.text ?? shown.person?.name ?? ''} @input=${onInput}></label>
    <div class="matches" role="status">${matches(search.people)}</div>
  </div>`;

/** A press on a match leaves the focus in the field. @param {User[] | undefined} people */
const matches = (people) =>
  !people || people.length === 1
    ? nothing
    : html`
  <ul class="people" @mousedown=${(/** @type {Event} */ event) => event.preventDefault()}>${people.map(
    (each) =>
      html`<li><button @click=${() => chooseMatch(each)}>${each.name} <small>${each.student_id}</small></button></li>`,
  )}</ul>
  <small>${people.length ? moreMatchesHint(people) : say('today.found-none')}</small>`;

/** The only match is chosen without a click. @param {Event} event */
function onInput(event) {
  const text = inputValue(event);
  endSearch();
  search.text = text;
  if (text.trim().length < 2) {
    choosePerson(undefined);
    show();
    return;
  }
  const find = async () => {
    const people = await findPeople(text.trim());
    if (text === search.text) {
      search.people = people;
      choosePerson(people.length === 1 ? people[0] : undefined);
      if (!document.activeElement?.closest('.list-person')) {
        endSearch();
      }
    }
  };
  search.timer = setTimeout(() => refreshInBackground(find), debounceMillis);
  show();
}

function endSearch() {
  clearTimeout(search.timer);
  Object.assign(search, { text: undefined, people: undefined });
}

/** Once the search is over, the field shows whom the list is about. @param {FocusEvent} event */
function onFocusOut({ currentTarget, relatedTarget }) {
  const isSearching = !search.people && (search.text ?? '').trim().length > 1;
  if (!isSearching && !(/** @type {Element} */ (currentTarget).contains(/** @type {Node} */ (relatedTarget)))) {
    endSearch();
    queueMicrotask(show); // the focus may have left because of a render
  }
}

/** @param {User} user */
function chooseMatch(user) {
  /** @type {HTMLElement | null} */ (document.querySelector('.list-person input'))?.focus();
  endSearch();
  choosePerson(user);
  show();
}

/**
 * A list that is still about today widens to all that the person has reserved from today on. Without the person
 * it narrows again, or a mistyped name would list everybody's reservations.
 * @param {User | undefined} user
 */
function choosePerson(user) {
  if (!filter) {
    return;
  }
  const today = isoDate(libraryNow());
  const widens = user && filter.from === today && filter.until === today;
  if (user && !filter.person) {
    narrowFilter = widens ? { until: filter.until, area: filter.area } : undefined;
  }
  changeFilter({
    person: user && { id: user.id ?? 0, name: user.name ?? '' },
    ...(widens && { until: '', area: chosenArea() || allLibraries }),
    ...(!user && filter.person && narrowFilter),
  });
}
