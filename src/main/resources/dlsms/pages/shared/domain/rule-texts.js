/** Describes each of the user's booking rules in a sentence, with the rule's start date and reason. */

import { html, nothing } from '../../lib/lit-html.js';
import { formatTimesOfDay, isoDate, formatMinutes, parseTime, formatWeekday, weekdayList } from '../base/times.js';
import { sayCount, locale, say } from '../base/words.js';
import { isWalkInOnly, splitList } from './slots.js';

/** @typedef {import('./booking-rules.js').BookingRules} BookingRules */

/**
 * The sentences by rule name. A rule without a sentence is not shown.
 * @typedef {Partial<Record<keyof BookingRules, string | false | 0>>} Sentences
 */

/** The least restrictive value of each rule. A rule with this value is not shown. */
const unrestrictedValues = {
  minutes_max: 1_440,
  start_step_minutes: 1,
  ahead_days_max: 366,
  ahead_hours_max: 8_784,
  seats_at_a_time_max: 1_000,
  open_reservations_max: 1_000,
  open_minutes_max: 527_040,
  day_minutes_max: 1_500,
  day_reservations_max: 1_000,
  week_minutes_max: 10_080,
  week_reservations_max: 1_000,
  month_minutes_max: 44_640,
  month_reservations_max: 1_000,
  term_minutes_max: 527_040,
  term_reservations_max: 10_000,
  extensions_max: 100,
  no_shows_max: 100,
  length_step_minutes: 1,
  people_min: 1,
};

/** With this value of `check_in_late_minutes`, no seat is ever released. */
const noDeadlineMinutes = 1_440;

const proofTextKeys = /** @type {const} */ ({
  network: 'rule.presence-network',
  code: 'rule.presence-code',
  desk: 'rule.presence-desk',
});

/** @param {import('../base/words.js').Text} text @param {number | undefined} minutes */
const durationSentence = (text, minutes) => minutes && say(text, { span: formatMinutes(minutes) });

/** @param {import('../base/words.js').Text} text @param {number} [number] */
const countSentence = (text, number) => number && sayCount(text, number);

/** @param {import('../base/words.js').Text} text @param {number} minutes */
const inMinutes = (text, minutes) => sayCount(text, minutes, { minutes });

/** @param {string} day such as `2026-12-24` @param {'numeric'} [year] */
const formatDate = (day, year) =>
  new Intl.DateTimeFormat(locale, { day: 'numeric', month: 'long', year, timeZone: 'UTC' }).format(new Date(day));

/** @param {string} list such as `08:00-13:00, 13:00-18:00` */
const periods = (list) => ({ periods: formatTimesOfDay(list).replace(/-/g, '–') });

/**
 * Names the first of the user's groups that the rules exclude, if there is one.
 * @param {{groups_excluded?: string}} rules @param {string[]} groups
 */
export function exclusionText(rules, groups) {
  const group = groups.find((each) => splitList(rules.groups_excluded).includes(each));
  return group && say('rule.group-excluded', { group });
}

/**
 * @param {BookingRules} rules
 * @param {string[]} groups the user's groups
 * @returns {Sentences}
 */
const peopleSentences = (rules, groups) => ({
  groups_only: rules.groups_only && say('rule.groups-only', { groups: rules.groups_only }),
  groups_excluded: exclusionText(rules, groups),
  people_min: !(rules.people_min === 1 && rules.confirmations_min) && countSentence('rule.people', rules.people_min),
  confirmations_min: countSentence('rule.confirm', rules.confirmations_min),
  confirm_minutes: rules.confirmations_min && durationSentence('rule.confirm-within', rules.confirm_minutes),
  approval_hours: durationSentence('rule.approval', (rules.approval_hours ?? 0) * 60),
});

/** A reservation that staff have approved can't be extended. @param {BookingRules} rules */
const allowsExtensions = (rules) => rules.extensions_max !== 0 && !rules.approval_hours;

/** Users who sit down always check in themselves. @param {BookingRules} rules */
const isCheckInAutomatic = (rules) => rules.no_check_in && !isWalkInOnly(rules);

/** @param {BookingRules} rules @returns {Sentences} */
const lengthSentences = (rules) => ({
  slots: rules.slots && say('rule.slots', periods(rules.slots)),
  minutes_max: durationSentence('rule.longest', rules.minutes_max),
  extra_minutes: allowsExtensions(rules) && rules.minutes_max && durationSentence('rule.extra', rules.extra_minutes),
  minutes_min: durationSentence('rule.shortest', rules.minutes_min),
  length_step_minutes: durationSentence('rule.length-step', rules.length_step_minutes),
  extend_within_minutes: allowsExtensions(rules) && durationSentence('rule.extend-within', rules.extend_within_minutes),
  extensions_max:
    rules.extensions_max === 0
      ? say('rule.no-extension')
      : allowsExtensions(rules) && countSentence('rule.extensions', rules.extensions_max),
  reservation_needed: rules.reservation_needed && say('rule.reservation-needed'),
  turnover_minutes: durationSentence('rule.turnover', rules.turnover_minutes),
});

/** @param {BookingRules} rules @returns {Sentences} */
const startSentences = ({ ahead_days_max: days, ...rules }) =>
  rules.only_for_now
    ? { only_for_now: say(isWalkInOnly(rules) ? 'rule.only-sitting-down' : 'rule.only-for-now') }
    : {
        start_step_minutes:
          rules.start_step_minutes
          && say('rule.start-step', { minutes: rules.start_step_minutes, count: rules.start_step_minutes }),
        ahead_days_max:
          days === 0
            ? say('rule.same-day')
            : days && sayCount('rule.days-ahead', days, { time: formatTimesOfDay(rules.ahead_from ?? '00:00') }),
        daily_draw:
          rules.daily_draw
          && days !== undefined
          && say('rule.daily-draw', { time: formatTimesOfDay(rules.ahead_from ?? '00:00') }),
        ahead_hours_max: durationSentence('rule.hours-ahead', (rules.ahead_hours_max ?? 0) * 60),
        reserve_before_minutes: durationSentence('rule.reserve-before', rules.reserve_before_minutes),
        reserve_before_days: countSentence('rule.days-before', rules.reserve_before_days),
        cancel_before_minutes: durationSentence('rule.cancel-before', rules.cancel_before_minutes),
      };

/** @param {BookingRules} rules @returns {Sentences} */
function limitSentences(rules) {
  const quotaSentences = {
    day_minutes_max: durationSentence('rule.day-minutes', rules.day_minutes_max),
    day_reservations_max: countSentence('rule.day', rules.day_reservations_max),
    week_minutes_max: durationSentence('rule.week-minutes', rules.week_minutes_max),
    week_reservations_max: countSentence('rule.week', rules.week_reservations_max),
    month_minutes_max: durationSentence('rule.month-minutes', rules.month_minutes_max),
    month_reservations_max: countSentence('rule.month', rules.month_reservations_max),
    term_minutes_max: durationSentence('rule.term-minutes', rules.term_minutes_max),
    term_reservations_max: countSentence('rule.term', rules.term_reservations_max),
  };
  const hasQuota = Object.values(quotaSentences).some(Boolean);
  // Use 2000, a leap year, so that 02-29 is a valid date.
  const terms = splitList(rules.term_starts || '01-01').map((each) => formatDate(`2000-${each}`));
  return {
    seats_at_a_time_max: countSentence('rule.at-a-time', rules.seats_at_a_time_max),
    open_reservations_max: countSentence('rule.open', rules.open_reservations_max),
    open_minutes_max: durationSentence('rule.open-minutes', rules.open_minutes_max),
    gap_minutes: durationSentence('rule.gap', rules.gap_minutes),
    ...quotaSentences,
    week_start:
      (rules.week_minutes_max || rules.week_reservations_max)
      && rules.week_start
      && say('rule.week-start', { day: formatWeekday(rules.week_start) }),
    term_starts:
      (rules.term_minutes_max || rules.term_reservations_max) && say('rule.term-starts', { days: terms.join(', ') }),
    sitting_down_is_free: rules.sitting_down_is_free && hasQuota && say('rule.walk-ins-free'),
    no_shows_use_quota: rules.no_shows_use_quota && hasQuota && say('rule.missed-counts'),
    limits_for_guests: rules.limits_for_guests && hasQuota && say('rule.guests-count'),
    limits_for_desk_staff: rules.limits_for_desk_staff && say('rule.desk-staff'),
  };
}

/** @param {BookingRules} rules @returns {Sentences} */
function presenceSentences(rules) {
  const proof = /** @type {import('../base/words.js').Text | undefined} */ (
    proofTextKeys[/** @type {'code'} */ (rules.presence)]
  );
  const mealMinutes = rules.meal_away_minutes;
  const hasBreaks = rules.away_minutes || mealMinutes;
  const needsCheckIn = !rules.no_check_in && !isWalkInOnly(rules); // sitting down includes the check-in
  return {
    no_check_in: isCheckInAutomatic(rules) && say('rule.no-check-in'),
    check_in_early_minutes:
      needsCheckIn && rules.check_in_early_minutes && inMinutes('rule.early', rules.check_in_early_minutes),
    check_in_late_minutes:
      needsCheckIn
      && rules.check_in_late_minutes !== noDeadlineMinutes
      && inMinutes('rule.late', rules.check_in_late_minutes || 15),
    presence: !isCheckInAutomatic(rules) && proof && say(proof),
    away_minutes: durationSentence('rule.away', rules.away_minutes),
    meal_away_minutes:
      mealMinutes
      && (rules.mealtimes
        ? say('rule.mealtimes', { span: formatMinutes(mealMinutes), ...periods(rules.mealtimes) })
        : say('rule.meal', {
            span: formatMinutes(mealMinutes),
            from: formatTimesOfDay(rules.meal_from ?? '00:00'),
            until: formatTimesOfDay(rules.meal_until ?? '24:00'),
          })),
    presence_on_return: proof && hasBreaks && rules.presence_on_return && say('rule.presence-on-return'),
  };
}

/** @param {BookingRules} rules @returns {Sentences} */
const noShowSentences = (rules) =>
  rules.no_shows_max
    ? {
        no_shows_max: sayCount('rule.suspension', rules.no_shows_max, {
          period: sayCount('span.days', rules.no_show_days ?? 30),
          span: sayCount('span.days', rules.pause_days ?? 7),
        }),
        further_pause_days:
          rules.further_pause_days
          && sayCount('rule.further-pauses', Number(splitList(rules.further_pause_days).pop()), {
            days: splitList(rules.further_pause_days).join(say('rule.then')),
          }),
        ...(!rules.no_check_in && {
          late_return_counts: rules.late_return_counts && say('rule.late-return'),
          late_cancel_counts: rules.late_cancel_counts && say('rule.late-cancel'),
          leaving_counts: rules.leaving_counts && say('rule.not-back'),
        }),
        pause_only_here: rules.pause_only_here && say('rule.only-here'),
      }
    : {};

/** @param {BookingRules} rules @returns {Sentences} */
const waitlistSentences = (rules) => ({
  hold_minutes: durationSentence('rule.held', rules.hold_minutes),
  offer_minutes:
    !rules.hold_minutes
    && (rules.offer_minutes === 0
      ? say('rule.offered-once')
      : durationSentence('rule.offer-expires', rules.offer_minutes)),
});

/**
 * Describes when a rule applies and why.
 * @param {import('dlsms/api').components['schemas']['RuleSource']} [source]
 */
function describeSource(source) {
  const { first_day: first, last_day: last, weekdays, set_time: setTime, explanation } = source ?? {};
  return [
    first && last
      ? say('rule.days', { first: formatDate(first, 'numeric'), last: formatDate(last, 'numeric') })
      : setTime && say('rule.since', { day: formatDate(isoDate(parseTime(setTime)), 'numeric') }),
    weekdays?.length && say('rule.weekdays', { days: weekdayList(weekdays) }),
    explanation && say('news.reason', { reason: explanation }),
  ]
    .filter(Boolean)
    .join(' ');
}

/**
 * Returns the rules' sentences, each with the name of its rule.
 * @param {BookingRules} allRules
 * @param {string[]} groups the user's groups
 * @param {boolean} [includesUnrestricted] whether to include values that restrict nothing
 */
function sentencesOf(allRules, groups, includesUnrestricted) {
  /** @type {BookingRules} */
  const rules = Object.fromEntries(
    Object.entries(allRules).filter(
      ([name, value]) =>
        includesUnrestricted || value !== unrestrictedValues[/** @type {keyof typeof unrestrictedValues} */ (name)],
    ),
  );
  return [
    peopleSentences,
    lengthSentences,
    startSentences,
    limitSentences,
    presenceSentences,
    noShowSentences,
    waitlistSentences,
  ]
    .flatMap((part) => Object.entries(part(rules, groups)))
    .filter(([, each]) => each);
}

/** Returns the sentences of the quotas that are set for the area itself. @param {BookingRules} rules */
export const areaQuotas = (rules) =>
  sentencesOf(rules, [])
    .filter(
      ([name]) =>
        /^(day|week|month|term)_.*_max$/.test(name) && rules.sources?.some(({ rule, area }) => rule === name && area),
    )
    .map(([, text]) => text);

/**
 * Renders the rules as lists, grouped by dates and reason so that each is stated only once.
 * @param {BookingRules} rules
 * @param {string[]} groups the user's groups
 * @param {string} [from] the first day of a later period; only the rules that begin then are shown
 * @param {string[]} weekdays the weekdays to which that period's rules are limited
 */
export function ruleLists(rules, groups, from, weekdays = []) {
  const sourceOf = (/** @type {string} */ name) => rules.sources?.find((each) => each.rule === name);
  const startingRules =
    rules.sources?.filter((each) => from && each.first_day === from && String(each.weekdays ?? '') === String(weekdays))
    ?? [];
  // Find the sentences that describe this period's rules. Because a sentence can mention several rules, build the
  // sentences both with and without the period's rules, and keep the sentences that differ.
  const otherRules = Object.fromEntries(
    Object.entries(rules).filter(([name]) => !startingRules.some((each) => each.rule === name)),
  );
  const unchangedSentences = from ? sentencesOf(otherRules, groups, true).map(([, each]) => each) : [];
  const sentences = sentencesOf(rules, groups, Boolean(from)).filter(([, each]) => !unchangedSentences.includes(each));
  /** @type {Map<string, unknown[]>} */
  const lists = new Map();
  for (const [name, sentence] of sentences) {
    const note = describeSource(
      from ? (startingRules.find((each) => each.rule === name) ?? startingRules[0]) : sourceOf(name),
    );
    lists.set(note, [...(lists.get(note) ?? []), sentence]);
  }
  return [...lists].map(
    ([note, list]) => html`
    <div class="rules">
      <ul>${list.map((each) => html`<li>${each}</li>`)}</ul>
      ${note ? html`<p class="small">${note}</p>` : nothing}
    </div>`,
  );
}
