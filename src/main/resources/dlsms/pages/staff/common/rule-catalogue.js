/** Describes each booking rule: its topic, the values that it accepts, and how to display them. */

import { formatMinutes, formatWeekday } from '../../shared/base/times.js';
import { locale, toSearchText, say, texts } from '../../shared/base/words.js';
import { ranges } from './rule-ranges.js';

/** @typedef {import('../../shared/base/words.js').Text} Text */
/** @typedef {string | number | boolean | undefined} Value */
/** @typedef {'minute' | 'hour' | 'day'} Unit */

/**
 * @typedef {object} Rule
 * @property {'number' | 'time' | 'list' | 'text' | 'choice'} kind
 * @property {number} [min]
 * @property {number} [max]
 * @property {Unit[]} [units] the units of a duration, beginning with the one that the API uses
 * @property {Unit} [unit] the unit of an empty field
 * @property {Value[]} [choices]
 * @property {string} [example]
 * @property {string} [needs] the rule without which this one has no effect
 * @property {Record<string, string | number>} [brings] the values to suggest if it is enabled while `needs` is unset
 * @property {Value} [byDefault] the value that applies if no scope sets one
 * @property {boolean} [showsDefault] whether the page lists the rule while its default is in effect
 * @property {Text} [unset] what applies if there is neither a value nor a default; otherwise the rule is off
 * @property {boolean} [zeroIsUnset] whether 0 has the same effect as no value
 * @property {string} [replacedBy] the rule that takes precedence if it is on
 */

const unitMinutes = { minute: 1, hour: 60, day: 1_440 };

/** @param {Unit[]} [units] @param {Unit} [unit] @returns {Rule} */
const numberIn = (units, unit) => ({ kind: 'number', units, unit });

const number = numberIn();
const shortDuration = numberIn(['minute', 'hour'], 'minute');
const seatTime = numberIn(['minute', 'hour'], 'hour');
const leadTime = numberIn(['minute', 'hour', 'day'], 'minute');
const hours = numberIn(['hour', 'day'], 'hour');
const days = numberIn(['day'], 'day');

/** @param {Value[]} choices @returns {Rule} */
const oneOf = (...choices) => ({ kind: 'choice', choices });
const flag = { ...oneOf(true, false), byDefault: false };

/** @param {Rule} rule @returns {Rule} */
const limit = (rule) => ({ ...rule, unset: 'rules.no-limit' });

/** @param {Rule} rule @returns {Rule} */
const zeroOrUnset = (rule) => ({ ...rule, zeroIsUnset: true });

/** @param {Value} byDefault */
const shownDefault = (byDefault) => ({ byDefault, showsDefault: true });

/** @param {string} example @returns {Rule} */
const list = (example) => ({ kind: 'list', example });

/** @type {Record<string, Record<string, Rule>>} */
export const topics = {
  length: {
    minutes_min: zeroOrUnset(limit(shortDuration)),
    minutes_max: { ...seatTime, byDefault: 1_440 },
    slots: list('08:00-13:00, 13:00-18:00'),
    start_step_minutes: shortDuration,
    length_step_minutes: shortDuration,
    extend_within_minutes: { ...shortDuration, unset: 'rules.any-time', zeroIsUnset: true },
    extensions_max: limit(number),
    extra_minutes: { ...seatTime, needs: 'minutes_max', zeroIsUnset: true },
  },
  limits: {
    day_minutes_max: limit(seatTime),
    day_reservations_max: limit(number),
    week_minutes_max: limit(seatTime),
    week_reservations_max: limit(number),
    week_start: { ...oneOf(1, 2, 3, 4, 5, 6, 7), byDefault: 1 },
    month_minutes_max: limit(seatTime),
    month_reservations_max: limit(number),
    term_minutes_max: limit(seatTime),
    term_reservations_max: limit(number),
    term_starts: { ...list('04-01, 10-01'), byDefault: '01-01' },
    open_reservations_max: { ...number, ...shownDefault(100) },
    open_minutes_max: limit(seatTime),
    seats_at_a_time_max: { ...number, ...shownDefault(1) },
    gap_minutes: zeroOrUnset(shortDuration),
    sitting_down_is_free: flag,
    no_shows_use_quota: flag,
  },
  ahead: {
    ahead_days_max: { ...days, byDefault: 366 },
    ahead_from: { kind: 'time', needs: 'ahead_days_max', ...shownDefault('00:00') },
    daily_draw: { ...flag, needs: 'ahead_days_max', brings: { ahead_days_max: 1, ahead_from: '18:00' } },
    ahead_hours_max: { ...hours, byDefault: 8_784 },
    reserve_before_minutes: zeroOrUnset(leadTime),
    reserve_before_days: zeroOrUnset(days),
    cancel_before_minutes: zeroOrUnset(leadTime),
    only_for_now: flag,
    reservation_needed: flag,
  },
  'check-in': {
    check_in_late_minutes: {
      ...shortDuration,
      ...shownDefault(15),
      zeroIsUnset: true,
      replacedBy: 'no_check_in',
    },
    check_in_early_minutes: { ...shortDuration, byDefault: 0 },
    no_check_in: flag,
    presence: { ...oneOf('none', 'network', 'code', 'desk'), byDefault: 'none' },
    networks: { ...list('192.0.2.0/24, 2001:db8:7::/48'), needs: 'presence' },
    presence_on_return: { ...flag, needs: 'presence', ...shownDefault(false) },
  },
  breaks: {
    away_minutes: { ...shortDuration, unset: 'rules.no-breaks' },
    meal_away_minutes: shortDuration,
    meal_from: { kind: 'time', needs: 'meal_away_minutes', ...shownDefault('00:00'), replacedBy: 'mealtimes' },
    meal_until: { kind: 'time', needs: 'meal_away_minutes', ...shownDefault('24:00'), replacedBy: 'mealtimes' },
    mealtimes: { ...list('11:00-13:00, 17:00-19:00'), needs: 'meal_away_minutes' },
  },
  'no-shows': {
    no_shows_max: number,
    no_show_days: { ...days, needs: 'no_shows_max', ...shownDefault(30) },
    pause_days: { ...days, needs: 'no_shows_max', ...shownDefault(7) },
    further_pause_days: { ...list('14, 30'), needs: 'no_shows_max' },
    late_return_counts: flag,
    late_cancel_counts: flag,
    leaving_counts: flag,
    pause_only_here: { ...flag, needs: 'no_shows_max' },
  },
  waitlist: {
    hold_minutes: zeroOrUnset(shortDuration),
    offer_minutes: { ...shortDuration, byDefault: 15, replacedBy: 'hold_minutes' },
  },
  groups: {
    groups_only: { ...list('doctoral, staff'), unset: 'lending.everybody' },
    groups_excluded: list('guest'),
    limits_for_desk_staff: { ...flag, byDefault: true },
  },
  rooms: {
    people_min: limit(number),
    confirmations_min: zeroOrUnset(number),
    confirm_minutes: { ...leadTime, needs: 'confirmations_min', unset: 'rules.until-start' },
    approval_hours: zeroOrUnset(hours),
    turnover_minutes: zeroOrUnset(shortDuration),
    limits_for_guests: flag,
    room_question: { kind: 'text', max: 100 },
  },
};

/** @type {Record<string, Rule>} */
export const catalogue = Object.fromEntries(
  Object.values(topics)
    .flatMap((rules) => Object.entries(rules))
    .map(([name, rule]) => [name, { ...rule, ...ranges[name] }]),
);

export const ruleNames = Object.keys(catalogue);

/** Whether the rule's value is a text or a list. An empty one turns the rule off. @param {string} name */
export const isText = (name) => ['list', 'text'].includes(catalogue[name].kind);

/** @param {string} topic */
export const topicTitle = (topic) => say(/** @type {Text} */ (`rules.topic-${topic}`));

/** @param {string} name */
export const ruleLabel = (name) => (name in catalogue ? say(/** @type {Text} */ (`rules.label-${name}`)) : name);

/** @param {string} name */
export const ruleHint = (name) => texts[`rules.hint-${name}`] ?? '';

/**
 * Returns the factor that converts a value in `unit` to the unit that the API uses for the rule. For example, returns
 * 60 for hours if the API uses minutes.
 * @param {string} name @param {Unit} [unit]
 */
export function unitSize(name, unit) {
  const { units } = catalogue[name];
  return units && unit ? unitMinutes[unit] / unitMinutes[units[0]] : 1;
}

/**
 * Returns the largest unit in which a duration is a whole number.
 * @param {string} name @param {Value} value
 */
export const bestUnit = (name, value) =>
  value
    ? catalogue[name].units?.filter((unit) => Number(value) % unitSize(name, unit) === 0).pop()
    : catalogue[name].unit;

/** @type {Record<string, Intl.NumberFormat>} */
const formats = {};

/** @param {Unit} [unit] */
const format = (unit) =>
  (formats[unit ?? ''] ??= new Intl.NumberFormat(locale, unit && { style: 'unit', unit, unitDisplay: 'long' }));

/** @param {Unit} unit @param {number} amount selects the plural form */
export const unitName = (unit, amount = 10) =>
  format(unit)
    .formatToParts(amount)
    .filter((part) => part.type === 'unit')
    .map((part) => part.value)
    .join(' ');

/** @param {string} name @param {Value} value */
export function valueText(name, value) {
  const { kind } = catalogue[name];
  if (kind === 'number') {
    const unit = bestUnit(name, value);
    const amount = Number(value) / unitSize(name, unit);
    return unit === 'minute' || unit === 'hour'
      ? formatMinutes(amount * unitMinutes[unit])
      : format(unit).format(amount);
  }
  if (kind === 'choice') {
    return name === 'week_start' ? formatWeekday(Number(value)) : say(/** @type {Text} */ (`rules.choice-${value}`));
  }
  return String(value) || say('rules.off');
}

/**
 * Returns what applies if a rule has the given value, or none.
 * @param {string} name
 * @param {Value} value
 * @param {(name: string) => Value} valueOf returns the value that the scope sets or inherits for another rule
 * @returns {{value: Value, text: string}} `value` is undefined if the effect isn't one of the rule's values
 */
export function ruleEffect(name, value, valueOf) {
  const { byDefault, needs, replacedBy, unset = 'rules.off', zeroIsUnset } = catalogue[name];
  if (value !== undefined && !(value === 0 && zeroIsUnset)) {
    return { value, text: valueText(name, value) };
  }
  const lacksNeeded =
    needs && ((valueOf(needs) ?? 'none') === 'none' || (!valueOf(needs) && catalogue[needs].zeroIsUnset));
  if (lacksNeeded || (replacedBy && valueOf(replacedBy))) {
    return { value: undefined, text: say('rules.off') };
  }
  return { value: byDefault, text: byDefault === undefined ? say(unset) : valueText(name, byDefault) };
}

/**
 * Returns an error message, or an empty string if the value is valid. Only the server validates lists.
 * @param {string} name @param {Value} value
 */
export function valueError(name, value) {
  const { kind, min = 0, max = 0 } = catalogue[name];
  if (value === undefined) {
    return '';
  }
  if (kind === 'number' && !(Number.isInteger(value) && Number(value) >= min && Number(value) <= max)) {
    return say('rules.range', { min: valueText(name, min), max: valueText(name, max) });
  }
  return kind === 'time' && !/^(([01]\d|2[0-3]):[0-5]\d|24:00)$/.test(String(value)) ? say('rules.time-wrong') : '';
}

/**
 * Searches the rules. Splits the query at commas and, for each part, returns the rules that match the largest number of
 * its words. Numbers and single letters are ignored, so that staff can type a policy such as "4 hours a day".
 * The texts `rules.words-NAME` have other words that librarians use for a rule or a topic.
 * @param {string} query
 */
export function findRules(query) {
  const searchTexts = Object.entries(topics).flatMap(([topic, rules]) =>
    Object.entries(rules).map(([name, { unit }]) =>
      toSearchText(
        [
          ruleLabel(name),
          ruleHint(name),
          topicTitle(topic),
          unit && unitName(unit),
          texts[`rules.words-${name}`],
          texts[`rules.words-${topic}`],
        ].join(' '),
      ),
    ),
  );
  return toSearchText(query)
    .split(',')
    .flatMap((phrase) => {
      const words = phrase.split(/[^\p{L}\p{M}]+/u).filter((word) => !/^[a-z]?$/.test(word));
      const scores = searchTexts.map((text) => words.filter((word) => text.includes(word)).length);
      const bestScore = Math.max(1, ...scores);
      return ruleNames.filter((name, index) => scores[index] === bestScore || name === phrase.trim());
    });
}
