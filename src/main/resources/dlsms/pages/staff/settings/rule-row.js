/** Renders one booking rule: its label, its input, and where its value comes from. */

import { html, nothing } from '../../lib/lit-html.js';
import { date, fullDate, libraryNow, time } from '../../times.js';
import { say } from '../../words.js';
import { show } from '../desk.js';
import { value } from '../parts.js';
import {
  bestUnit,
  catalogue,
  isText,
  ruleHint,
  ruleLabel,
  unitName,
  unitSize,
  valueError,
  valueText,
} from './rule-catalogue.js';
import {
  changedFields,
  draft,
  edit,
  editsOf,
  isLimitedToDays,
  layersOn,
  saved,
  scopeName,
  setTime,
  sourceOf,
} from './rule-draft.js';

/** @typedef {import('./rule-catalogue.js').Value} Value */
/** @typedef {import('./rule-catalogue.js').Unit} Unit */
/** @typedef {import('./rule-draft.js').Rules} Rules */
/** @typedef {import('./rule-draft.js').Typed} Typed */

/** @param {string} name */
export const focusRule = (name) => document.getElementById(`rule-${name}`)?.focus();

/** @param {string} name @param {Rules[]} layers the rules of the selected scope, and those that it inherits */
export function ruleRow(name, layers) {
  const { choices, byDefault, example } = catalogue[name];
  const own = layers[0][name];
  const parent = sourceOf(name, layers.slice(1));
  const inherited = parent?.[name] ?? byDefault;
  const isChanged = changedFields().includes(name);
  const error = valueError(name, own);
  const warning = error || noEffectReason(name, layers);
  return html`
    <li data-rule=${name} class=${isChanged ? 'is-changed' : own === undefined ? 'is-inherited' : ''}>
      <div><label id="label-${name}" for="rule-${name}">${ruleLabel(name)}</label>
        <p class="small" id="hint-${name}">${ruleHint(name)} ${example && say('rules.example', { example })}</p></div>
      <div class="rule-value ${isText(name) ? 'is-list' : ''}">
        ${choices ? choice(name, own, inherited, layers) : input(name, own, inherited)}</div>
      <p class="small rule-origin"><span id="origin-${name}">${origin(name, own, parent)}</span>
        ${
          isChanged
            ? action(name, say('staff.undo'), saved()?.[name])
            : own !== undefined
              ? action(name, say('staff.remove'), undefined)
              : nothing
        }
        ${isText(name) && inherited && own === undefined ? action(name, say('rules.turn-off'), '') : nothing}</p>
      <p class="small rule-warning ${error ? 'is-error' : ''}" id="warning-${name}" ?hidden=${!warning}>${warning}</p>
    </li>`;
}

/**
 * Explains why a rule has no effect at the moment.
 * @param {string} name @param {Rules[]} layers
 */
function noEffectReason(name, layers) {
  const { needs } = catalogue[name];
  if (needs && layers[0][name] && !sourceOf(needs, layers)) {
    return say('rules.needs', { rule: ruleLabel(needs) });
  }
  const today = isLimitedToDays(draft.scope) ? undefined : sourceOf(name, layersOn(date(libraryNow())));
  return today && isLimitedToDays(today)
    ? say('rules.overridden', { value: valueText(name, today[name]), scope: scopeName(today) })
    : '';
}

/** @param {string} name @param {Value} own @param {Rules} [parent] */
function origin(name, own, parent) {
  const { byDefault } = catalogue[name];
  if (changedFields().includes(name)) {
    const before = saved()?.[name] ?? parent?.[name] ?? byDefault;
    return before === undefined ? say('rules.new') : say('rules.was', { value: valueText(name, before) });
  }
  if (own !== undefined) {
    const since = setTime(name, draft.scope);
    return since ? say('rules.since', { day: fullDate(time(since)) }) : '';
  }
  if (parent) {
    return parent.branch || parent.group || isLimitedToDays(parent)
      ? say('rules.from', { scope: scopeName(parent) })
      : say('rules.from-all');
  }
  return say(byDefault === undefined ? 'rules.not-set' : 'rules.default');
}

/** @param {string} name @param {string} text @param {Value} next */
const action = (name, text, next) => html`
  <button type="button" class="rule-link" aria-describedby="label-${name}"
    @click=${() => {
      change(name, next);
      focusRule(name);
    }}>${text}</button>`;

/** @param {string} name @param {Value} next @param {Typed} [typed] */
function change(name, next, typed) {
  edit(name, next, typed);
  show();
}

/** @param {string} name */
const describedByIds = (name) => `unit-${name} hint-${name} origin-${name} warning-${name}`;

/** @param {string} name @param {Value} own @param {Value} inherited @param {Rules[]} layers */
function choice(name, own, inherited, layers) {
  const { choices = [], needs, brings = {} } = catalogue[name];
  const choose = (/** @type {Event} */ event) => {
    const next = choices.find((each) => String(each) === value(event));
    if (next && needs && !sourceOf(needs, layers)) {
      Object.keys(brings)
        .filter((other) => !sourceOf(other, layers))
        .forEach((other) => edit(other, brings[other]));
    }
    change(name, next);
  };
  return html`
    <select id="rule-${name}" name=${name} aria-describedby=${describedByIds(name)} @input=${choose}>
      <option value="" .selected=${own === undefined}>${
        inherited === undefined ? '–' : `(${valueText(name, inherited)})`
      }</option>
      ${choices.map(
        (each) => html`
        <option value=${String(each)} .selected=${own === each}>${valueText(name, each)}</option>`,
      )}</select>`;
}

/** @param {string} name @param {Value} own @param {Value} inherited */
function input(name, own, inherited) {
  const { kind, max, units = [] } = catalogue[name];
  const typed = editsOf()?.typed[name];
  const unit = typed?.unit ?? bestUnit(name, own ?? inherited);
  const toFieldValue = (/** @type {Value} */ each) =>
    String(typeof each === 'number' ? Number((each / unitSize(name, unit)).toFixed(2)) : (each ?? ''));
  const text = typed?.text ?? toFieldValue(own);
  const amount = Number(text || toFieldValue(inherited)) || undefined;
  const enter = (/** @type {Typed} */ next) => change(name, parse(name, next), next);
  return html`
    <input id="rule-${name}" name=${name} inputmode=${kind === 'number' ? 'decimal' : nothing} autocomplete="off"
      dir=${isText(name) ? 'auto' : nothing} maxlength=${kind === 'text' ? max : nothing}
      aria-describedby=${describedByIds(name)} aria-invalid=${Boolean(valueError(name, own))} .value=${text}
      placeholder=${(own ?? inherited) === '' ? say('rules.off') : toFieldValue(inherited)}
      @input=${(/** @type {Event} */ event) => enter({ text: value(event), unit })}>
    ${
      units.length > 1
        ? html`
      <select name="${name}-unit" aria-label=${say('rules.unit', { rule: ruleLabel(name) })}
          @input=${(/** @type {Event} */ event) => enter({ text, unit: /** @type {Unit} */ (value(event)) })}>
        ${units.map(
          (each) => html`
          <option value=${each} .selected=${each === unit}>${unitName(each, amount)}</option>`,
        )}</select>`
        : unit
          ? html`<span id="unit-${name}">${unitName(unit, amount)}</span>`
          : nothing
    }`;
}

/**
 * Converts an input to the API's value. Text that is not a number is returned as it is, and fails validation.
 * @param {string} name @param {Typed} typed
 */
function parse(name, typed) {
  const { kind } = catalogue[name];
  if (kind === 'text') {
    return typed.text.trim() || undefined;
  }
  const text = (kind === 'list' ? typed.text.replace(/[，、；،]/g, ',') : typed.text.normalize('NFKC')).trim();
  // Three decimals are not accepted, because "1,000" and "1.000" are ambiguous.
  if (kind === 'number' && /^\d+([.,]\d{0,2})?$/.test(text)) {
    return Number((Number(text.replace(',', '.')) * unitSize(name, typed.unit)).toFixed(2));
  }
  return (kind === 'time' ? text.replace(/^\d:/, '0$&') : text) || undefined;
}
