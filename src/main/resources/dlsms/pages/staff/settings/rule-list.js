/** Lists the booking rules that apply to the selected scope, and lets staff find the others. */

import { html, nothing } from '../../lib/lit-html.js';
import { isoDate, libraryNow } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { inputValue } from '../common/components.js';
import { show } from '../common/desk.js';
import {
  catalogue,
  findRules,
  ruleLabel,
  ruleNames,
  topics,
  topicTitle,
  ruleEffect,
} from '../common/rule-catalogue.js';
import { draft, editRule, editsOf, isLimitedToDays, layersOf, layersOn, definingLayer } from './rule-draft.js';
import { focusRule, ruleRow } from './rule-row.js';

/** The rules that are offered without a search. */
const suggestedRules = ['day_minutes_max', 'minutes_max', 'ahead_days_max', 'away_minutes', 'no_shows_max'];

const filter = { query: '', showsAll: false };

export const clearFilter = () => Object.assign(filter, { query: '', showsAll: false });

export const ruleSearch = () => html`
  <input type="search" id="rule-search" autocomplete="off" maxlength="200" aria-label=${say('rules.search')}
    placeholder=${say('rules.search')} .value=${filter.query} @keydown=${focusFirstResult}
    @input=${(/** @type {Event} */ event) => {
      filter.query = inputValue(event);
      show();
    }}>`;

/** @param {KeyboardEvent} event */
function focusFirstResult(event) {
  if (event.key === 'Enter' && !event.isComposing) {
    event.preventDefault(); // Enter would save the form
    focusRule(findRules(filter.query)[0]);
  }
}

/** Renders the rules by topic. Hidden rules leave a placeholder, so that inputs keep the focus when a rule appears. */
export function ruleList() {
  const ruleLayers = layersOf();
  const isSearching = Boolean(filter.query.trim());
  const visibleRules = new Set(
    isSearching ? matchingRules(ruleLayers) : filter.showsAll ? ruleNames : relevantRules(ruleLayers),
  );
  const isFiltered = isSearching || filter.showsAll;
  const toggle = () => {
    Object.assign(filter, { query: '', showsAll: !isFiltered });
    show();
  };
  return html`
    <div class="rule-offers">
      <span class="small ${isSearching ? '' : 'unseen'}" role="status">${
        isSearching ? sayCount('rules.found', visibleRules.size) : ''
      }</span>
      ${suggestedRules.map((name) =>
        isSearching || visibleRules.has(name)
          ? nothing
          : html`
        <button type="button" class="chip" value=${name} @click=${() => add(name)}>+ ${ruleLabel(name)}</button>`,
      )}
      <button type="button" class="rule-link" @click=${toggle}>${say(
        isFiltered ? 'rules.show-applying' : 'rules.show-all',
      )}</button></div>
    ${Object.entries(topics).map(([topic, rules]) =>
      Object.keys(rules).some((name) => visibleRules.has(name))
        ? html`
      <section class="card rule-topic"><h2>${topicTitle(topic)}</h2>
        <ul>${Object.keys(rules).map((name) => (visibleRules.has(name) ? ruleRow(name, ruleLayers) : nothing))}</ul>
      </section>`
        : nothing,
    )}`;
}

/**
 * Returns the rules that match the search, followed by related rules from `relevantRules`. A rule is related if it
 * depends on a matching rule, or if enabling a matching rule suggests a value for it.
 * @param {import('./rule-draft.js').Rules[]} ruleLayers
 */
function matchingRules(ruleLayers) {
  const matches = findRules(filter.query);
  const isRelevant = (/** @type {string} */ name) =>
    matches.includes(catalogue[name].needs ?? '') || matches.some((each) => catalogue[each].brings?.[name]);
  return [...matches, ...relevantRules(ruleLayers).filter(isRelevant)];
}

/**
 * Returns the rules that have a value, that staff have edited, or whose default value is in effect.
 * @param {import('./rule-draft.js').Rules[]} ruleLayers
 */
function relevantRules(ruleLayers) {
  const valueOf = (/** @type {string} */ name) => definingLayer(name, ruleLayers)?.[name];
  const todayLayers = isLimitedToDays(draft.scope) ? [] : layersOn(isoDate(libraryNow()));
  return ruleNames.filter(
    (name) =>
      definingLayer(name, [...ruleLayers, ...todayLayers])
      || name in (editsOf()?.typed ?? {})
      || (catalogue[name].showsDefault && ruleEffect(name, undefined, valueOf).value !== undefined)
      || (name === 'networks' && valueOf('presence') === 'network'),
  );
}

/** @param {string} name */
function add(name) {
  editRule(name, undefined);
  show();
  focusRule(name);
}
