/** Renders one booking rule: its label, its input, and where its value comes from. */

import { html, nothing } from '../../lib/lit-html.js';
import { isoDate, formatFullDate, libraryNow, parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { inputValue } from '../common/components.js';
import { show } from '../common/desk.js';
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
} from '../common/rule-catalogue.js';
import {
  changedFields,
  draft,
  editRule,
  editsOf,
  fallbackOf,
  isLimitedToDays,
  layersOn,
  savedRulesOf,
  savedValueText,
  scopeName,
  ruleChangeTime,
  definingLayer,
} from './rule-draft.js';

/** @typedef {import('../common/rule-catalogue.js').Value} Value */
/** @typedef {import('../common/rule-catalogue.js').Unit} Unit */
/** @typedef {import('./rule-draft.js').Rules} Rules */
/** @typedef {import('./rule-draft.js').Typed} Typed */

/** @param {string} name */
export const focusRule = (name) => document.getElementById(`rule-${name}`)?.focus();

/** @param {string} name @param {Rules[]} layers the rules of the selected scope, and those that it inherits */
export function ruleRow(name, layers) {
  const { choices, example } = catalogue[name];
  const ownValue = layers[0][name];
  const parent = definingLayer(name, layers.slice(1));
  const fallback = fallbackOf(name, layers);
  const inheritedValue = fallback.value;
  const isChanged = changedFields().includes(name);
  const error = valueError(name, ownValue);
  const warning = error || noEffectReason(name, layers);
  return html`
    <li data-rule=${name} class=${isChanged ? 'is-changed' : ownValue === undefined ? 'is-inherited' : ''}>
      <div><label id="label-${name}" for="rule-${name}">${ruleLabel(name)}</label>
        <p class="small" id="hint-${name}">${ruleHint(name)} ${example && say('rules.example', { example })}</p></div>
      <div class="rule-value ${isText(name) ? 'is-list' : ''}">
        ${choices ? choice(name, ownValue, fallback.text, layers) : input(name, ownValue, inheritedValue)}</div>
      <p class="small rule-origin"><span id="origin-${name}">${origin(name, layers)}</span>
        ${
          isChanged
            ? action(name, say('staff.undo'), savedRulesOf()?.[name])
            : ownValue !== undefined
              ? action(name, say('staff.remove'), undefined)
              : nothing
        }
        ${
          isText(name) && parent?.[name] && ownValue === undefined ? action(name, say('rules.turn-off'), '') : nothing
        }</p>
      <p class="small rule-warning ${error ? 'is-error' : ''}" id="warning-${name}" ?hidden=${!warning}>${warning}</p>
    </li>`;
}

/**
 * Explains why a rule has no effect at the moment.
 * @param {string} name @param {Rules[]} layers
 */
function noEffectReason(name, layers) {
  const { needs: requiredRule } = catalogue[name];
  if (requiredRule && layers[0][name] && !definingLayer(requiredRule, layers)) {
    return say('rules.needs', { rule: ruleLabel(requiredRule) });
  }
  const todaySource = isLimitedToDays(draft.scope) ? undefined : definingLayer(name, layersOn(isoDate(libraryNow())));
  return todaySource && isLimitedToDays(todaySource)
    ? say('rules.overridden', { value: valueText(name, todaySource[name]), scope: scopeName(todaySource) })
    : '';
}

/**
 * Says where a value comes from, or what applies if the field is empty.
 * @param {string} name @param {Rules[]} layers
 */
function origin(name, layers) {
  const fallback = fallbackOf(name, layers);
  const parent = definingLayer(name, layers.slice(1));
  const isSet = layers[0][name] !== undefined;
  // A list of choices shows the effect itself, and so does the placeholder of a field if there is a value.
  const effect = isSet || catalogue[name].choices || fallback.value !== undefined ? '' : fallback.text;
  let source = '';
  if (changedFields().includes(name)) {
    source = say('rules.was', { value: savedValueText(name) });
  } else if (isSet) {
    const setAt = ruleChangeTime(name, draft.scope);
    source = setAt ? say('rules.since', { day: formatFullDate(parseTime(setAt)) }) : '';
  } else if (parent) {
    const isForAll = !parent.branch && !parent.group && !isLimitedToDays(parent);
    source = isForAll ? say('rules.from-all') : say('rules.from', { scope: scopeName(parent) });
  } else if (fallback.value !== undefined) {
    source = say('rules.default');
  }
  return [effect, source].filter(Boolean).join(' · ');
}

/** @param {string} name @param {string} text @param {Value} newValue */
const action = (name, text, newValue) => html`
  <button type="button" class="rule-link" aria-describedby="label-${name}"
    @click=${() => {
      change(name, newValue);
      focusRule(name);
    }}>${text}</button>`;

/** @param {string} name @param {Value} newValue @param {Typed} [rawInput] */
function change(name, newValue, rawInput) {
  editRule(name, newValue, rawInput);
  show();
}

/** @param {string} name */
const describedByIds = (name) => `unit-${name} hint-${name} origin-${name} warning-${name}`;

/** @param {string} name @param {Value} ownValue @param {string} unsetText @param {Rules[]} layers */
function choice(name, ownValue, unsetText, layers) {
  const { choices = [], needs: requiredRule, brings: suggestedValues = {} } = catalogue[name];
  const choose = (/** @type {Event} */ event) => {
    const newValue = choices.find((each) => String(each) === inputValue(event));
    if (newValue && requiredRule && !definingLayer(requiredRule, layers)) {
      Object.keys(suggestedValues)
        .filter((other) => !definingLayer(other, layers))
        .forEach((other) => editRule(other, suggestedValues[other]));
    }
    change(name, newValue);
  };
  return html`
    <select id="rule-${name}" name=${name} aria-describedby=${describedByIds(name)} @input=${choose}>
      <option value="" .selected=${ownValue === undefined}>(${unsetText})</option>
      ${choices.map(
        (each) => html`
        <option value=${String(each)} .selected=${ownValue === each}>${valueText(name, each)}</option>`,
      )}</select>`;
}

/** @param {string} name @param {Value} ownValue @param {Value} inheritedValue */
function input(name, ownValue, inheritedValue) {
  const { kind, max, units = [] } = catalogue[name];
  const rawInput = editsOf()?.typed[name];
  const unit = rawInput?.unit ?? bestUnit(name, ownValue ?? inheritedValue);
  const toFieldValue = (/** @type {Value} */ each) =>
    String(typeof each === 'number' ? Number((each / unitSize(name, unit)).toFixed(2)) : (each ?? ''));
  const text = rawInput?.text ?? toFieldValue(ownValue);
  const amount = Number(text || toFieldValue(inheritedValue)) || undefined;
  const enter = (/** @type {Typed} */ newInput) => change(name, parse(name, newInput), newInput);
  return html`
    <input id="rule-${name}" name=${name} inputmode=${kind === 'number' ? 'decimal' : nothing} autocomplete="off"
      dir=${isText(name) ? 'auto' : nothing} maxlength=${kind === 'text' ? max : nothing}
      aria-describedby=${describedByIds(name)} aria-invalid=${Boolean(valueError(name, ownValue))} .value=${text}
      placeholder=${(ownValue ?? inheritedValue) === '' ? say('rules.off') : toFieldValue(inheritedValue)}
      @input=${(/** @type {Event} */ event) => enter({ text: inputValue(event), unit })}>
    ${
      units.length > 1
        ? html`
      <select name="${name}-unit" aria-label=${say('rules.unit', { rule: ruleLabel(name) })}
          @input=${(/** @type {Event} */ event) => enter({ text, unit: /** @type {Unit} */ (inputValue(event)) })}>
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
 * @param {string} name @param {Typed} rawInput
 */
function parse(name, rawInput) {
  const { kind } = catalogue[name];
  if (kind === 'text') {
    return rawInput.text.trim() || undefined;
  }
  const text = (kind === 'list' ? rawInput.text.replace(/[，、；،]/g, ',') : rawInput.text.normalize('NFKC')).trim();
  // Accept at most two decimal places, because in "1,000" or "1.000" the mark could be a thousands separator.
  if (kind === 'number' && /^\d+([.,]\d{0,2})?$/.test(text)) {
    return Number((Number(text.replace(',', '.')) * unitSize(name, rawInput.unit)).toFixed(2));
  }
  return (kind === 'time' ? text.replace(/^\d:/, '0$&') : text) || undefined;
}
