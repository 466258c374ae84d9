/** Turns audit log entries into sentences. */

import { featureText } from '../../shared/domain/features.js';
import {
  formatDate,
  formatClock,
  formatDayAndTime,
  isoDate,
  shownDeadline,
  parseTime,
  mapWeek,
  weekdayList,
} from '../../shared/base/times.js';
import { languageName, say } from '../../shared/base/words.js';
import { isEndless } from '../../shared/domain/availability.js';
import { topics } from '../../shared/domain/message-topics.js';
import { seatName } from '../common/desk.js';
import { catalogue, ruleLabel, ruleNames, valueText } from '../common/rule-catalogue.js';
import { weekdayName, weekdays } from '../common/weekdays.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */
/** @typedef {Schemas['AuditEntry']} Entry */
/** @typedef {import('../../shared/base/words.js').Text} Text */
/** @typedef {Record<string, any>} Row a record with the columns that it has in PostgreSQL */
/** @typedef {(branch: string, area?: string, omitsBranch?: boolean) => string} PlaceName */

/**
 * @typedef {object} Told
 * @property {{text: string, isName: boolean}[]} parts the parts of the sentence
 * @property {string} where the seat's area and branch
 * @property {string[]} details the changed fields, and other facts that are not in the sentence
 */

/**
 * Maps each record type to a field that identifies records of that type. The entries are tried in order, and the first
 * one whose field is present in a record determines the record's type.
 */
export const recordKinds = {
  DrawEntry: 'preferences',
  DrawResult: 'without_seat',
  OwnTexts: 'text_count',
  User: 'staff',
  Seat: 'has_power',
  Reservation: 'starts_at',
  WaitlistEntry: 'desired_at',
  BookingRules: 'minutes_max',
  OpeningHours: 'week',
  PlaceDetails: 'contact',
  LoanPlace: 'out_of_order',
  Allocation: 'apply_until_at',
  Loan: 'key_state',
  Application: 'left_because',
};

/** The fields omitted from change lists, because they never change or another field covers them. */
export const unlistedFields = [
  'id',
  'created_at',
  'branch',
  'plan_y',
  'lent',
  'closed_from',
  'closed_until',
  'closed_reason',
  'more_closures',
  'other_names',
  'report',
  'reported_until',
  'keys',
  'descriptions',
];

/** The events whose changed fields are listed. */
const eventsWithFieldList = [
  'UserChanged',
  'MessagesChosen',
  'SeatChanged',
  'PlaceChanged',
  'PictureSet',
  'OpeningHoursSet',
  'TermsSet',
];

/** The fields whose values are not human-readable. The page only says that they changed. */
const opaqueFields = ['plan', 'plan_x', 'messages'];

/** The sentence placeholders that hold names. */
const namePlaceholders = ['actor', 'person', 'seat', 'from', 'lent'];

/**
 * The events that occur when an allocation's places are reassigned because one applicant's ticket has changed. The
 * audit entry's reason is about that applicant, not about those who get a better place, so these events are shown
 * without the reason.
 */
const reassignmentEvents = ['PlacesComputed', 'PlaceOffered', 'PlaceImproved', 'LoanMoved', 'PlaceKept'];

/**
 * Maps each event with several sentence variants to a function that picks the variant from the changed record.
 * @type {Record<string, (after: Row) => string | false>}
 */
const variantSelectors = {
  Undone: (after) => after.continued && 'old',
  KeyPassedOn: (after) => after.key_state !== 'OUT' && 'old',
  LoanPlaceChanged: (after) => !after.out_of_order && 'repaired',
  AllocationChanged: (after) => after.last_change?.startsWith('PUT_BACK') && 'back',
  ApplicationLeft: (after) =>
    !['DECLINED', 'GAVE_BACK', 'GAVE_BACK_AT_DESK'].includes(after.left_because) && after.left_because,
  PictureSet: (after) => 'has_power' in after && 'seat',
  KeyGiven: (after) => after.is_code && 'code',
  KeyReturned: (after) => after.is_code && 'code',
};

/**
 * Returns the translated text for a key, or an empty string if the key is unknown.
 * @param {string} key
 * @param {Record<string, string>} [values]
 */
function optionalText(key, values) {
  const text = say(/** @type {Text} */ (key), values);
  return text === key ? '' : text;
}

/** @param {Partial<Schemas['NamedPerson']>} person */
export const personName = ({ id = 0, name, student_id: studentId, erased }) =>
  erased ? say(id ? 'did.erased-person' : 'staff.imported-nameless', { id }) : name || studentId || '';

/** @param {Entry} entry */
function actorName({ actor = '', actor_id: id = 0 }) {
  if (id) {
    return actor || say('did.erased-person', { id });
  }
  return optionalText(`did.actor-${actor}`) || actor || say('did.somebody');
}

/** @param {string} moment */
const dayAndTime = (moment) => formatDayAndTime(parseTime(moment));

/**
 * Formats a time, adding the date if it is not on the same day as `referenceTime`.
 * @param {string} moment
 * @param {string} [referenceTime]
 */
const formatTimeNear = (moment, referenceTime) =>
  isoDate(parseTime(moment)) === isoDate(parseTime(referenceTime))
    ? formatClock(parseTime(moment))
    : dayAndTime(moment);

/** @param {string} start @param {string} end @param {string} [referenceTime] */
const formatPeriod = (start, end, referenceTime) =>
  `${formatTimeNear(start, referenceTime)} – ${formatTimeNear(end, start)}`;

/**
 * Returns an event's sentence key, followed by the changed fields that the sentence already covers.
 * @param {string} event
 * @param {Row} before
 * @param {Row} after
 * @returns {string[]}
 */
function chooseSentence(event, before, after) {
  const hasChanged = (/** @type {string} */ name) => before[name] !== after[name];
  if (event === 'SeatChanged' && hasChanged('retired') && after.retired) {
    return ['SeatRetired', 'retired', 'maintenance'];
  }
  const closure = event === 'SeatChanged' && addedClosure(before, after);
  if (closure) {
    return isEndless(closure[1]) ? ['SeatClosedFrom', 'maintenance'] : ['SeatClosedFor'];
  }
  if (event === 'SeatChanged' && (hasChanged('maintenance') || closures(after).length < closures(before).length)) {
    return [after.maintenance ? 'SeatClosed' : 'SeatOpened', 'maintenance'];
  }
  if (event === 'UserChanged' && hasChanged('blocked')) {
    return [after.blocked ? 'UserBlocked' : 'UserUnblocked', 'blocked'];
  }
  if (event === 'PlaceChanged' && hasChanged('seat_features')) {
    return ['OwnFeaturesChanged'];
  }
  if (event === 'PlaceChanged' && !(after.branch ?? before.branch)) {
    return ['LibraryChanged'];
  }
  if (event === 'OperationExecuted' && after.text === 'download of a backup') {
    return ['BackupDownloaded'];
  }
  if (event === 'NamesKept' && !after.days) {
    return ['NamesKeptForEver'];
  }
  if (event in variantSelectors) {
    return [[event, variantSelectors[event](after)].filter(Boolean).join('-')];
  }
  return [event === 'RetentionSet' && !after.days ? 'RetentionOff' : event];
}

/**
 * Returns the start and end of each closure in a seat's row.
 * @param {Row} row
 * @returns {string[][]}
 */
const closures = (row) =>
  row.closed_from
    ? [
        [row.closed_from, row.closed_until],
        ...[...(row.more_closures ?? '').matchAll(/^(\S+Z)\/(\S+Z) /gm)].map((line) => line.slice(1)),
      ]
    : [];

/** @param {Row} before @param {Row} after */
const addedClosure = (before, after) =>
  closures(after).find(
    (each) => !closures(before).some((old) => old.every((at, i) => Date.parse(at) === Date.parse(each[i]))),
  );

/** @param {Entry} entry @param {Row} row @param {PlaceName} placeName @returns {Record<string, string>} */
function placeholderValues(entry, row, placeName) {
  const referenceTime = entry.create_time;
  const at = (/** @type {string | undefined} */ moment) => (moment ? formatTimeNear(moment, referenceTime) : '');
  const place = row.branch ? placeName(row.branch, row.area) : say('staff.all-libraries');
  const seat = seatName(entry.seat);
  const [start, end] = [row.starts_at, row.ends_at];
  return {
    actor: actorName(entry),
    person: entry.person ? personName(entry.person) : say('did.somebody'),
    seat,
    from: seatName(entry.previous_seat),
    place,
    wish: row.seat_id ? seat : say('did.any-seat', { place }),
    when: start ? formatPeriod(start, end, referenceTime) : '',
    start: at(start),
    end: at(end),
    release: at(row.release_at),
    time: row.time ? dayAndTime(row.time) : '',
    number: String(row.level ?? ''),
    span: say('span.days', { count: row.days ?? 0 }),
    text: row.text ?? '',
    language: languageName(row.language ?? ''),
    ...loanValues(entry, row, placeName),
  };
}

/** @param {Entry} entry @param {Row} row @param {PlaceName} placeName */
function loanValues(entry, row, placeName) {
  const { branch, area, label } = 'out_of_order' in row ? row : (entry.loan_place ?? {});
  return {
    lent: label ? `${placeName(branch, area, true)} / ${label}` : say('did.removed-place'),
    title: entry.allocation_title ?? '',
    days: row.last_day ? `${formatDate(row.first_day)} – ${formatDate(row.last_day)}` : '',
    last: row.last_day ? formatDate(row.last_day) : '',
    deadline: row.answer_by_at ? dayAndTime(shownDeadline(parseTime(row.answer_by_at)).toISOString()) : '',
  };
}

/** @param {string} name @param {any} value @param {string} branch @param {PlaceName} placeName @returns {string} */
function formatValue(name, value, branch, placeName) {
  if (typeof value === 'boolean') {
    return say(value ? 'staff.choice-true' : 'staff.choice-false');
  }
  if (value === null || value === undefined || value === '') {
    return say('did.nothing');
  }
  /** @type {Record<string, () => string>} */
  const formatters = {
    area: () => placeName(branch, value),
    features: () =>
      value
        .split(',')
        .map((/** @type {string} */ each) => featureText(each, 'staff.has-'))
        .join(', '),
    language: () => languageName(value),
    default_language: () => languageName(value),
    message_channels: () => value.split(' ').map(describeChannels).join('; '),
    more_groups: () => value.split('\n').join('; '),
    page_language: () => languageName(value),
    terms_language: () => languageName(value),
    presence: () => optionalText(`staff.choice-${value}`),
    blocked_until_at: () => dayAndTime(value),
    ends_at: () => dayAndTime(value),
    notice_end_time: () => dayAndTime(value),
    paused_in: () =>
      value
        .split(', ')
        .map((/** @type {string} */ each) => placeName(each))
        .join(', '),
    paused_until_at: () => dayAndTime(value),
    staff_branches: () =>
      value
        .split('\n')
        .map((/** @type {string} */ each) => placeName(each))
        .join(', '),
    staff_role: () => optionalText(`staff.role-${value}`),
  };
  return formatters[name]?.() ?? String(value);
}

/** @param {string} choice a topic's stored channels, such as `reminders:mail+phone` */
function describeChannels(choice) {
  const [topic, channels] = choice.split(':');
  const names = channels.split('+').map((channel) => optionalText(`staff.channel-${channel}`) || say('did.nothing'));
  return `${say(topics[/** @type {keyof typeof topics} */ (topic.toUpperCase())])} (${names.join(', ')})`;
}

/**
 * Lists the days whose opening hours have changed.
 * @param {string | null} before
 * @param {string | null} after
 */
function describeChangedDays(before, after) {
  const [oldHours, newHours] = [before, after].map(
    (text) =>
      new Map((text ? text.split(', ') : []).map((day) => [day.split(' ')[0], day.slice(day.indexOf(' ') + 1)])),
  );
  return [...new Set([...mapWeek((day) => day), ...newHours.keys(), ...oldHours.keys()])]
    .filter((day) => oldHours.get(day) !== newHours.get(day))
    .map((day) => {
      const weekday = weekdays.indexOf(/** @type {'MONDAY'} */ (day));
      const hours = newHours.get(day)?.replace('closed', say('did.closed')).replace(/-/g, '–') ?? say('did.as-usual');
      return say('did.value', { name: weekday < 0 ? formatDate(day) : weekdayName(weekday), value: hours });
    });
}

/**
 * Lists the library's own seat features that were added, renamed or removed.
 * @param {string | null} before
 * @param {string | null} after
 */
function describeChangedFeatures(before, after) {
  const [oldFeatures, newFeatures] = [before, after].map((json) => JSON.parse(json ?? '{}'));
  const namesText = (/** @type {Schemas['SeatFeature']} */ { name, names }) =>
    [name, ...Object.entries(names).map(([tag, text]) => `${text} (${languageName(tag)})`)].join(' / ');
  return Object.keys({ ...oldFeatures, ...newFeatures }).flatMap((id) => {
    const [from, to] = [oldFeatures[id], newFeatures[id]].map((each) => each && namesText(each));
    const value = from ? `${from} → ${to ?? say('did.removed')}` : to;
    return from === to ? [] : [say('did.value', { name: `${say('field.seat_features')} ${id}`, value })];
  });
}

/** @param {Row} before @param {Row} after @param {string[]} coveredFields @param {PlaceName} placeName */
function describeChangedFields(before, after, coveredFields, placeName) {
  const hasChanged = (/** @type {string} */ name) => (before[name] || '') !== (after[name] || '');
  const branch = after.branch ?? before.branch;
  const formatField = (/** @type {string} */ name, /** @type {Row} */ row) =>
    formatValue(name, row[name], branch, placeName);
  return Object.keys({ ...before, ...after })
    .filter(
      (name) =>
        !unlistedFields.includes(name) && !coveredFields.includes(name) && (name !== 'area' || 'has_power' in after),
    )
    .filter((name) => hasChanged(name) || (name === 'plan_x' && hasChanged('plan_y')))
    .flatMap((name) => {
      const [, translatedField, tag] = name.match(/^(name|description)_(.+)/) ?? [];
      const title = tag
        ? optionalText(`field.${translatedField}-in`, { language: languageName(tag) })
        : optionalText(`field.${name}`);
      if (name === 'picture') {
        const value = say(!before.picture ? 'did.added' : after.picture ? 'did.replaced' : 'did.removed');
        return [say('did.value', { name: title, value })];
      }
      if (name === 'seat_features') {
        return describeChangedFeatures(before[name], after[name]);
      }
      if (name === 'week' || name === 'special_days') {
        return describeChangedDays(before[name], after[name]);
      }
      const showsOldValue =
        before[name] && typeof before[name] !== 'boolean' && !['terms_text', 'terms_translations'].includes(name);
      const from = showsOldValue ? `${formatField(name, before)} → ` : '';
      const value = opaqueFields.includes(name) ? say('did.changed') : from + formatField(name, after);
      return title ? [say('did.value', { name: title, value })] : [];
    });
}

/** @param {Row} before @param {Row} after */
function describeChangedRules(before, after) {
  const row = { ...before, ...after };
  const formatField = (/** @type {string} */ name, /** @type {any} */ value) =>
    say('rules.with-value', {
      rule: ruleLabel(name),
      value:
        catalogue[name].kind === 'time' ? new Date(value * 60_000).toISOString().slice(11, 16) : valueText(name, value),
    });
  return [
    row.user_group && say('staff.group-named', { group: row.user_group }),
    row.first_day && `${formatDate(row.first_day)} – ${formatDate(row.last_day)}`,
    row.weekdays && weekdayList(row.weekdays.split(', ')),
    ...ruleNames
      .filter((name) => (before[name] ?? null) !== (after[name] ?? null))
      .map((name) =>
        (after[name] ?? null) === null
          ? say('did.rule-removed', { rule: formatField(name, before[name]) })
          : formatField(name, after[name]),
      ),
    after.explanation !== before.explanation && after.explanation,
  ];
}

/**
 * Parses a record, and gives each translated name and description a field of its own.
 * @param {string} [json]
 * @returns {Row}
 */
function parseRow(json) {
  const row = JSON.parse(json || '{}');
  const names = Object.entries(JSON.parse(row.other_names ?? '{}')).map(([tag, name]) => [`name_${tag}`, name]);
  const descriptions = [...(row.descriptions ?? '').matchAll(/^([\w-]+): (.*)/gm)].map(([, tag, text]) => [
    `description_${tag}`,
    text,
  ]);
  return { ...row, ...Object.fromEntries([...names, ...descriptions]) };
}

/** @param {Entry} entry @param {PlaceName} placeName @returns {Told} */
export function describeEntry(entry, placeName) {
  const [before, after] = [entry.before, entry.after].map(parseRow);
  const row = { ...before, ...after };
  const event = entry.event ?? '';
  const closure = addedClosure(before, after);
  const values = placeholderValues(
    entry,
    closure ? { ...row, starts_at: closure[0], ends_at: closure[1] } : row,
    placeName,
  );
  const isRetimed = event === 'Moved' && entry.previous_seat && entry.previous_seat.id === entry.seat?.id;
  const [name, ...coveredFields] = isRetimed ? ['Retimed'] : chooseSentence(event, before, after);
  const isByOther = entry.actor_id
    ? entry.actor_id !== entry.person?.id
    : !['system', 'anonymous', ''].includes(entry.actor ?? '');
  const kind = Object.entries(recordKinds).find(([, field]) => field in row)?.[0];
  // Fall back to generic sentences, because a newer server may send events that this page doesn't know.
  const sentence =
    (isByOther && optionalText(`did.${name}-by`))
    || optionalText(`did.${name}`)
    || optionalText(`did.some-${kind}`)
    || say('did.something');
  const fullSentence =
    entry.reason && !reassignmentEvents.includes(event) ? say('did.because', { what: sentence }) : sentence;
  const parts = fullSentence
    .split(/\{\{(\w+)\}\}/)
    .map((text, at) =>
      at % 2
        ? { text: text === 'reason' ? (entry.reason ?? '') : values[text], isName: namePlaceholders.includes(text) }
        : { text, isName: false },
    );
  const details = [
    ...(eventsWithFieldList.includes(event) ? describeChangedFields(before, after, coveredFields, placeName) : []),
    ...(event === 'BookingRulesSet' ? describeChangedRules(before, after) : []),
    event === 'AllocationFrozen' && `SHA-256: ${row.list_sha256}`,
    event === 'AllocationDrawn' && row.public_number,
    event.startsWith('Key') && row.key_name && say('did.key', { key: row.key_name }),
    isByOther && !sentence.includes('{actor}') && say('did.set-off-by', { actor: values.actor }),
  ];
  const where = entry.seat
    ? placeName(entry.seat.branch ?? '', entry.seat.area)
    : entry.loan_place
      ? placeName(entry.loan_place.branch ?? '')
      : '';
  return { parts, where, details: details.filter(Boolean) };
}
