/**
 * The controls for mapping a spreadsheet to import fields. Staff choose what each column means, what cell values such
 * as statuses mean, and fixed values that apply to every row.
 */

import { html, nothing } from '../../lib/lit-html.js';
import { featureName, isOwnFeature } from '../../shared/domain/features.js';
import { say } from '../../shared/base/words.js';
import { inputValue } from '../common/components.js';
import { weekdayName, weekdays } from '../common/weekdays.js';

/** @typedef {import('../common/desk.js').Schemas['ImportReport']} ImportReport */
/** @typedef {{column: string, word: string, meaning: string}} Word */
/**
 * The mapping that staff have chosen. Each change creates a new object.
 * @typedef {{columns: Record<string, string>, fixed: Record<string, string>, words: Word[], titleRow?: number}} Mapping
 *   `titleRow` is 0 if no row has titles
 */
/** @typedef {(edit: (mapping: Mapping) => Partial<Mapping>) => unknown} Change */

/** @type {Mapping} */
export const noMapping = { columns: {}, fixed: {}, words: [] };

/**
 * The display names of the import columns.
 * @type {Record<string, import('../../shared/base/words.js').Text>}
 */
const columnNames = {
  branch: 'staff.column-branch',
  area: 'staff.column-area',
  date: 'staff.column-date',
  last_day: 'staff.column-last-day',
  first_day: 'lending.first-day',
  kind: 'lending.kind',
  out_of_order: 'lending.place-broken',
  extension_days: 'lending.extension-days',
  key: 'lending.key',
  key_status: 'staff.column-key-status',
  rule: 'staff.column-rule',
  value: 'staff.column-value',
  explanation: 'staff.explanation',
  time_zone: 'staff.time-zone',
  day: 'staff.column-day',
  weekday: 'staff.column-weekday',
  weekdays: 'staff.column-weekday',
  number: 'staff.column-number',
  first_name: 'staff.column-first-name',
  last_name: 'staff.column-last-name',
  capacity: 'staff.column-capacity',
  active: 'staff.column-active',
  plan_x: 'staff.column-plan-x',
  plan_y: 'staff.column-plan-y',
  closed_zone: 'staff.time-zone',
  closed_from: 'staff.column-closed-from',
  closed_until: 'staff.column-closed-until',
  closed_reason: 'staff.column-closed-reason',
  start: 'staff.from',
  end: 'staff.until',
  source_id: 'staff.column-source-id',
  created: 'staff.column-created',
  checked_in: 'staff.column-checked-in',
  checked_out: 'staff.column-checked-out',
  container: 'staff.column-container',
  check_in_proof: 'staff.column-proof',
  seat_released: 'staff.column-released',
  continued_by_move: 'staff.column-continued',
  party_size: 'staff.column-party-size',
  opens: 'staff.opens',
  closes: 'staff.closes',
  reason: 'staff.why',
  status: 'staff.standing',
  group: 'staff.group',
  closed: 'staff.closed',
  student_id: 'field.student_id',
  name: 'field.name',
  card: 'field.card',
  blocked: 'field.blocked',
  block_causes: 'staff.column-block-causes',
  valid_until: 'staff.column-valid-until',
  blocked_until: 'staff.column-blocked-until',
  email: 'field.email',
  language: 'field.language',
  messages: 'field.messages',
  label: 'field.label',
  retired: 'field.retired',
  people: 'field.people',
  note: 'field.note',
  power: 'staff.has-power',
  monitor: 'staff.has-monitor',
  window: 'staff.has-window',
  quiet: 'staff.has-quiet',
  accessible: 'staff.has-accessible',
  standing: 'staff.has-standing',
  group_room: 'staff.has-group_room',
};

const booleanColumns = [
  'active',
  'closed',
  'retired',
  'blocked',
  'power',
  'monitor',
  'window',
  'quiet',
  'accessible',
  'standing',
  'group_room',
  'out_of_order',
];

/** @param {string} column */
export const isBooleanColumn = (column) => booleanColumns.includes(column) || isOwnFeature(column);

/** @param {string} column */
export function columnTitle(column) {
  if (isOwnFeature(column)) {
    return featureName(column);
  }
  const days = column.split('_to_').map((day) => weekdays.findIndex((each) => each === day.toUpperCase()));
  return columnNames[column]
    ? say(columnNames[column])
    : days.includes(-1)
      ? column
      : days.map((at) => weekdayName(at)).join('–');
}

/**
 * Returns the values that a column can have, or none if it takes any text.
 * @param {string} kind
 * @param {string} column
 */
export function allowedValues(kind, column) {
  if (column === 'kind') {
    return [
      { id: 'locker', text: say('lending.kind-LOCKER') },
      { id: 'carrel', text: say('lending.kind-CARREL') },
      { id: 'seat', text: say('lending.kind-SEAT') },
    ];
  }
  if (column === 'key_status') {
    return [
      { id: 'issued', text: say('lending.key-OUT') },
      { id: 'code', text: say('lending.code-OUT') },
      { id: 'none', text: say('lending.key-NOT_GIVEN') },
    ];
  }
  if (kind === 'users' && column === 'status') {
    return [
      { id: 'active', text: columnTitle('active') },
      { id: 'blocked', text: columnTitle('blocked') },
    ];
  }
  if (kind === 'reservations' && column === 'status') {
    return /** @type {const} */ (['confirmed', 'completed', 'no-show', 'cancelled']).map((id) => ({
      id,
      text: say(`mapping.status-${id}`),
    }));
  }
  return isBooleanColumn(column)
    ? [
        { id: 'yes', text: say('rules.choice-true') },
        { id: 'no', text: say('rules.choice-false') },
      ]
    : [];
}

/** @param {Record<string, string>} all @param {(key: string, text: string) => boolean} predicate */
const filterEntries = (all, predicate) =>
  Object.fromEntries(Object.entries(all).filter(([key, text]) => predicate(key, text)));

/**
 * Returns the mapping as fields of an import request.
 * @param {Mapping} mapping
 */
export const mappingFields = ({ columns, fixed, words, titleRow }) => ({
  title_row: titleRow,
  no_title_row: titleRow === 0,
  columns: Object.entries(columns).map(([title, name]) => ({ title, name })),
  fixed_values: filterEntries(fixed, (column, text) => Boolean(column && text)),
  words,
});

/**
 * Returns what still applies of a mapping after staff have chosen another file, such as the corrected one.
 * @param {Mapping} mapping
 * @param {ImportReport} before the previous file's preview, with the mapping
 * @param {ImportReport} after the new file's preview, without a mapping
 * @returns {Mapping}
 */
export function carryOver(mapping, before, after) {
  const titleRowText = before.title_row_choices?.find(({ row }) => row === mapping.titleRow)?.text;
  const titleRow = after.title_row_choices?.find(({ text }) => text === titleRowText)?.row;
  if (titleRow && titleRow !== after.title_row) {
    return { ...mapping, titleRow };
  }
  if (mapping.titleRow === 0) {
    const isSameList = after.title_row_choices?.some(({ row, text }) =>
      before.title_row_choices?.some((each) => each.row === row && each.text === text),
    );
    return after.title_row_in_doubt && isSameList ? mapping : noMapping;
  }
  const [oldTitles, titles] = [before, after].map(({ columns = [] }) => columns.map((each) => each.title));
  if (mapping === noMapping || 2 * oldTitles.filter((title) => titles.includes(title)).length < oldTitles.length) {
    return noMapping;
  }
  const addedColumns = after.columns?.filter((each) => !oldTitles.includes(each.title)).map((each) => each.name);
  return {
    columns: filterEntries(mapping.columns, (title) => titles.includes(title)),
    fixed: filterEntries(mapping.fixed, (column) => !addedColumns?.includes(column)),
    words: mapping.words,
    titleRow,
  };
}

/**
 * Renders a drop-down list that always shows `chosen`, even after user input, because a choice in one list can change
 * another.
 * @param {string} label
 * @param {string} name
 * @param {{id: string, text: string}[]} choices
 * @param {string} chosen
 * @param {(id: string) => void} choose
 */
const selectField = (label, name, choices, chosen, choose) => html`
  <label class="field">${label}
    <select name=${name} @change=${(/** @type {Event} */ event) => choose(inputValue(event))}>${choices.map(
      (each) => html`
      <option value=${each.id} .selected=${each.id === chosen}>${each.text}</option>`,
    )}</select></label>`;

/** @param {string} label @param {string} name @param {string} text @param {(text: string) => void} choose */
function textField(label, name, text, choose) {
  const commitInput = (/** @type {Event} */ event) => {
    event.preventDefault(); // Enter updates the preview, and must not start the import
    choose(inputValue(event).trim());
  };
  return html`
    <label class="field">${label}
      <input name=${name} .value=${text} maxlength="200" autocomplete="off" @change=${commitInput}
        @keydown=${(/** @type {KeyboardEvent} */ event) =>
          event.key === 'Enter' && !event.isComposing && commitInput(event)}>
    </label>`;
}

/** @param {string} kind @param {ImportReport} report @param {Mapping} mapping @param {Change} change */
export const mappingChoices = (kind, report, mapping, change) =>
  report.columns?.length
    ? html`
  ${titleQuestion(report, change)}
  <details class="columns" ?open=${mapping !== noMapping || needsMapping(kind, report)}>
    <summary>${say('staff.which-column')}</summary>
    ${titleRowChoice(report, mapping, change)}
    <div class="mapping">${fixedValues(kind, report, mapping, change)}</div>
    ${mapping.titleRow === 0 ? html`<p class="small">${report.title_row_choices?.[0]?.text}</p>` : nothing}
    <div class="mapping">${columnChoices(report, mapping, change)}</div>
    <div class="mapping">${valueMappingControls(kind, report, mapping, change)}</div>
  </details>
  ${proposal(report, change)}`
    : nothing;

/**
 * Lets staff say which row has the titles. The columns that were matched belong to the previous row, and are dropped.
 * @param {ImportReport} report @param {Mapping} mapping @param {Change} change
 */
const titleRowChoice = ({ title_row: titleRow, title_row_choices: rows = [] }, mapping, change) =>
  rows.length > 1 || mapping.titleRow === 0
    ? selectField(
        say('mapping.title-row'),
        'title-row',
        [
          ...rows.map(({ row = 0, text }) => ({ id: String(row), text: `${say('staff.row', { row })} ${text}` })),
          { id: '0', text: say('mapping.no-title-row') },
        ],
        String(mapping.titleRow ?? titleRow),
        (row) => change(() => ({ titleRow: Number(row), columns: {} })),
      )
    : nothing;

/**
 * Asks about a row that was read as the titles, but may be the first entry of a list without titles.
 * @param {ImportReport} report @param {Change} change
 */
const titleQuestion = ({ title_row: row, title_row_choices: rows = [], title_row_in_doubt: isInDoubt }, change) =>
  isInDoubt
    ? html`
  <div class="warning review title-question">
    <p>${say('mapping.title-question', { row: row ?? 0 })}<br><b>${rows.find((each) => each.row === row)?.text}</b></p>
    <div class="row review">
      <button type="button" name="is-titles" @click=${() => change(() => ({ titleRow: row }))}
        >${say('mapping.is-titles')}</button>
      <button type="button" name="is-entry" @click=${() => change(() => ({ titleRow: 0, columns: {} }))}
        >${say('mapping.is-entry')}</button></div></div>`
    : nothing;

/**
 * Offers to read the ignored columns whose meaning is likely.
 * @param {ImportReport} report @param {Change} change
 */
function proposal({ proposed_columns: proposed = [] }, change) {
  const pairs = proposed.map(({ title = '', name = '' }) => [title, name]);
  const accept = () => change(({ columns }) => ({ columns: { ...columns, ...Object.fromEntries(pairs) } }));
  const list = pairs.map(([title, name]) => `${title} → ${columnTitle(name)}`).join(', ');
  return pairs.length
    ? html`
  <div class="warning row review proposal"><span class="grow">${say('mapping.proposal', { columns: list })}</span>
    <button type="button" name="accept-proposal" @click=${accept}>${say('mapping.accept-proposal')}</button></div>`
    : nothing;
}

/** @param {string} kind @param {ImportReport} report */
const needsMapping = (kind, { columns = [], problems = [] }) =>
  problems.some(
    (each) => !each.row || allowedValues(kind, each.column ?? '').length > 0 || columns.some((column) => !column.name),
  );

/** @param {ImportReport} report @param {Mapping} mapping @param {Change} change */
function columnChoices({ columns: fileColumns = [], known_columns: knownColumns = [] }, mapping, change) {
  const choices = [
    { id: '', text: say('staff.column-none') },
    ...knownColumns.map((id) => ({ id, text: columnTitle(id) })),
  ];
  const labelOf = (/** @type {string} */ title) =>
    mapping.titleRow === 0 && /^[A-Z]+$/.test(title) ? say('mapping.column', { letter: title }) : title;
  return fileColumns.map(({ title = '', name = '' }) =>
    selectField(labelOf(title), `column-${title}`, choices, mapping.columns[title] ?? name, (chosen) =>
      change(({ columns, fixed }) => ({
        columns: { ...columns, [title]: chosen },
        fixed: filterEntries(fixed, (column) => column !== chosen),
      })),
    ),
  );
}

/** @param {string} kind @param {ImportReport} report @param {Mapping} mapping @param {Change} change */
function fixedValues(kind, { columns: fileColumns = [], known_columns: knownColumns = [] }, mapping, change) {
  const defaultColumns = knownColumns.filter(
    (column) => ['branch', 'area', 'group'].includes(column) && fileColumns.every((each) => each.name !== column),
  );
  const visibleColumns = [...new Set([...defaultColumns, ...Object.keys(mapping.fixed)])];
  const emptyChoice = { id: '', text: '–' };
  const field = (/** @type {string} */ column) => {
    const label = say('mapping.fixed', { column: columnTitle(column) });
    const choices = allowedValues(kind, column);
    const setValue = (/** @type {string} */ text) =>
      change(({ columns, fixed }) => ({
        fixed: { ...fixed, [column]: text },
        columns: filterEntries(columns, (title) => columns[title] !== column),
      }));
    return choices.length
      ? selectField(label, `fixed-${column}`, [emptyChoice, ...choices], mapping.fixed[column] ?? '', setValue)
      : textField(label, `fixed-${column}`, mapping.fixed[column] ?? '', setValue);
  };
  // Adds a field for the chosen column and removes all other empty fields. Otherwise, moving through the drop-down list
  // with the arrow keys would leave an empty field for every column passed.
  const add = (/** @type {string} */ column) =>
    change(({ fixed }) => ({
      fixed: filterEntries({ ...fixed, [column]: fixed[column] ?? '' }, (name, text) =>
        Boolean(name === column ? name : text),
      ),
    }));
  return html`
    ${visibleColumns.map(field)}
    ${selectField(
      say('mapping.add-fixed'),
      'add-fixed',
      [emptyChoice, ...knownColumns.map((id) => ({ id, text: columnTitle(id) }))],
      '',
      add,
    )}`;
}

/**
 * Renders the mapping controls for the values of status columns, and of other columns with unrecognised values.
 * @param {string} kind @param {ImportReport} report @param {Mapping} mapping @param {Change} change
 */
function valueMappingControls(kind, { words: fileWords = [], problems = [] }, mapping, change) {
  const mappableColumns = ['status', 'active', ...[...problems, ...mapping.words].map((each) => each.column)];
  return fileWords.map(({ column = '', word = '', meaning = '' }) => {
    const choices = allowedValues(kind, column);
    if (
      !mappableColumns.includes(column)
      || !(choices.length || ['branch', 'area', 'group', 'language'].includes(column))
    ) {
      return nothing;
    }
    const label = say(word ? 'mapping.word' : 'mapping.empty', { column: columnTitle(column), word });
    const setValue = (/** @type {string} */ text) =>
      change(({ words }) => ({
        words: [
          ...words.filter((each) => each.column !== column || each.word !== word),
          { column, word, meaning: text },
        ],
      }));
    const standardChoices = [...choices, { id: '', text: say('staff.column-none') }];
    const customChoices = standardChoices.some((each) => each.id === meaning.toLowerCase())
      ? []
      : [{ id: meaning, text: meaning }];
    return choices.length
      ? selectField(
          label,
          `word-${column}-${word}`,
          [...standardChoices, ...customChoices],
          customChoices.length ? meaning : meaning.toLowerCase(),
          setValue,
        )
      : textField(label, `word-${column}-${word}`, meaning, setValue);
  });
}
