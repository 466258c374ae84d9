/**
 * Turns a refusal into a sentence that tells the user what to do next. src/test/resources/refusals.md lists all
 * sentences.
 */

import {
  formatClock,
  formatMinutes,
  formatOpenTimes,
  isoDate,
  libraryNow,
  formatShortDay,
  parseTime,
} from '../base/times.js';
import { locale, say, sayCount, texts } from '../base/words.js';

/** @typedef {import('../base/words.js').Text} Text */

/**
 * An error response of the API.
 * @typedef {object} Refused
 * @property {string} [reason]
 * @property {string} [detail] one line in English, for reasons that are newer than this page
 * @property {Record<string, string>} [details]
 * @property {number} [retry_after_ms]
 */

const minutesPerHour = 60;

/**
 * Maps each limit with a dedicated message to that message's key suffix.
 * @type {Record<string, string>}
 */
const limitKeySuffixes = {
  directoryFailuresMax: 'directory',
  emailCodesMax: 'code',
  wrongEmailCodesMax: 'code',
  wrongScreenCodesMax: 'screen',
  mailServer: 'mail',
  testNotificationsMax: 'tests',
  'disk-reserve': 'fault',
  clocksApartMax: 'fault',
  DLSMS_HEAP: 'memory',
  unknownGuestsMax: 'guests',
  guestsMax: 'guests',
  wishesMax: 'wishes',
  allocationPlacesMax: 'places',
};

/** @param {Refused} refusal @returns {string} */
export function refusalText(refusal) {
  const { reason = '', detail, details = {} } = refusal;
  const text = findTextKey(reason, details);
  if (!text && detail) {
    return detail;
  }
  const count = details.max ?? details.limit ?? details.people_min ?? details.confirmations_min ?? details.people;
  const values = {
    detail: detail ?? '',
    count,
    wait: formatWaitTime(refusal.retry_after_ms),
    ...formatDetails(details),
  };
  const message = say(text ?? 'NO_ANSWER', values);
  if (detail && /\{\w+\}/.test(message)) {
    // the response lacks a value that the sentence needs
    return detail;
  }
  const sentences = [message];
  if (details.item) {
    sentences.unshift(say('refusal-item', values));
  }
  const mentionsTime = !text || text.endsWith('DRAW_UNDER_WAY') || texts[text]?.includes('{{possible_from_time}}');
  if (details.possible_from_time && !mentionsTime) {
    sentences.push(say('refusal-from', values));
  }
  if (details.open_times) {
    sentences.push(say('refusal-open-times', { times: formatOpenTimes(details.open_times) }));
  }
  return sentences.join(' ');
}

/** Says briefly that a period doesn't fit a day's hours. @param {string} openTimes as the API gives them */
export const outsideHoursText = (openTimes) => say('refusal-outside-hours', { times: formatOpenTimes(openTimes) });

/** @param {string} reason @param {Record<string, string>} details @returns {Text | undefined} */
function findTextKey(reason, details) {
  const isPassword = details.field?.endsWith('password') || details.limit?.startsWith('loginFailures');
  const keySuffix = details.account ?? (isPassword ? 'password' : limitKeySuffixes[details.limit]);
  const textKey = [`${reason}-${keySuffix}`, reason].find((each) => each in texts || `${each}_other` in texts);
  return /** @type {Text | undefined} */ (textKey);
}

/**
 * Formats the details of a refusal for display.
 * @param {Record<string, string>} details
 */
const formatDetails = (details) =>
  Object.fromEntries(
    Object.entries(details).map(([name, value]) => [name, formatDetail(name, value, details.start_time)]),
  );

/**
 * @param {string} name
 * @param {string} value
 * @param {string} [start] the start time, used to format an end time
 */
function formatDetail(name, value, start) {
  if (name.endsWith('_time')) {
    return formatTimeNear(parseTime(value), name === 'end_time' && start ? parseTime(start) : libraryNow());
  }
  if (name === 'status') {
    return say(/** @type {Text} */ (`was-${value}`));
  }
  if (name === 'field') {
    const fieldKey = `field-${value}`;
    return fieldKey in texts ? say(/** @type {Text} */ (fieldKey)) : value;
  }
  if (/minutes|hours/.test(name)) {
    return formatMinutes(Number(value) * (name.includes('minutes') ? 1 : minutesPerHour));
  }
  return name.includes('days') ? sayCount('span.days', Number(value)) : value;
}

/**
 * Formats a time, adding the date if it is not on the same day as `referenceTime`.
 * @param {Date} moment
 * @param {Date} referenceTime
 */
const formatTimeNear = (moment, referenceTime) =>
  isoDate(moment) === isoDate(referenceTime)
    ? formatClock(moment)
    : say('refusal-moment', { day: formatShortDay(moment), clock: formatClock(moment) });

/**
 * Formats a waiting time, such as “in 30 seconds”.
 * @param {number} [millis]
 */
function formatWaitTime(millis = 0) {
  const seconds = Math.max(Math.ceil(millis / 1000), 1);
  const format = new Intl.RelativeTimeFormat(locale);
  return seconds > 90 ? format.format(Math.ceil(seconds / 60), 'minute') : format.format(seconds, 'second');
}
