/** Parses an allocation's frozen list, and derives the list's expected lines from the announcement. */

/** @typedef {import('dlsms/api').components['schemas']} Schemas */
/** @typedef {Schemas['Allocation']} Allocation */
/** @typedef {Schemas['Draw']} Draw */
/** @typedef {Schemas['NumberSource']} NumberSource */

/**
 * A ticket as it appears in the frozen list.
 * @typedef {object} Listed
 * @property {string} code
 * @property {number} weight
 * @property {number[]} wishes place ids in order of preference
 * @property {boolean} anyOther whether the applicant accepts any other place if no wish is available
 */

/** @param {string} text */
export function parseFrozenList(text) {
  const lines = text.split('\n').filter(Boolean);
  const placeLines = lines.filter((line) => line.startsWith('place '));
  return {
    termLines: lines.filter((line) => !line.startsWith('place ') && !line.startsWith('ticket ')),
    placeLines,
    places: placeLines.map((line) => Number(line.split(' ')[1])),
    tickets: lines.filter((line) => line.startsWith('ticket ')).map(readTicket),
  };
}

/** @typedef {ReturnType<typeof parseFrozenList>} List */

/** @param {string} line @returns {Listed} */
function readTicket(line) {
  const [, code, weight, ...wishes] = line.split(' ');
  return {
    code,
    weight: Number(weight),
    wishes: wishes.filter((wish) => wish !== 'any').map(Number),
    anyOther: wishes.includes('any'),
  };
}

/** @param {unknown[]} values */
const line = (...values) => values.join(' ').replace(/[\r\n]/g, ' ');

/**
 * Splits a string into lines. A trailing line break does not add an empty line.
 * @param {string} text
 */
const linesOf = (text) => text.split(/\r\n|[\r\n]/).filter((each, at, all) => each || at < all.length - 1);

/** @param {NumberSource} source */
const numberValues = (source) => [source.time, source.count || 'hex', source.url, source.name];

/**
 * Returns the lines that the frozen list must contain for the announced terms.
 * @param {Allocation} allocation
 */
export const termLines = ({ id, terms }) => [
  line('allocation', id, terms.title),
  line('branch', terms.branch),
  ...linesOf(terms.note).map((each) => line('note', each)),
  line('period', terms.first_day, terms.last_day),
  line('apply-until', terms.apply_until_time),
  line('accounts', terms.unconfirmed_accounts ? 'all' : 'confirmed'),
  ...terms.groups.map((group) => line('group', group)),
  ...terms.weights.map(({ weight, group }) => line('weight', weight, group)),
  line('number', ...numberValues(terms.number)),
  line('substitute', ...numberValues(terms.substitute)),
  line('answer-hours', terms.answer_hours),
  line('extension-days', terms.extension_days),
];

/**
 * Returns the lines that the frozen list must contain for the allocation's places.
 * @param {Allocation} allocation
 */
export const placeLines = ({ places }) => places.map(({ id, area, label }) => line('place', id, area, '/', label));

/**
 * Returns the source of the public number that decides the draw.
 * @param {Allocation} allocation
 */
export const decidingSource = ({ terms, substituted }) => (substituted ? terms.substitute : terms.number);

/**
 * Whether the source published its number before the list was frozen.
 * @param {Allocation} allocation
 * @param {NumberSource} source
 */
export const isFrozenAfter = ({ freeze_time: freezeTime }, source) =>
  Date.parse(freezeTime ?? '') >= Date.parse(source.time);

/**
 * Returns the canonical form of a public number, or an empty string if the input is not valid for this source.
 * @param {string} pastedText
 * @param {NumberSource} source
 */
export function canonicalNumber(pastedText, { count }) {
  const text = pastedText
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
    .replace(/\s+/g, ' ')
    .toLowerCase();
  if (!count) {
    const digits = /"randomness" ?: ?"([^"]*)"/.exec(text)?.[1] ?? text;
    return /^(?:0x)?([0-9a-f]{64})$/.exec(digits.replace(/[ "]/g, ''))?.[1] ?? '';
  }
  const parts = text.split(/[ ,;.|/+、·•\p{Pd}]+/u).filter(Boolean);
  return parts.length === count && parts.every((part) => /^[0-9]{1,18}$/.test(part))
    ? parts
        .map(BigInt)
        .sort((one, other) => Number(one - other))
        .join('-')
    : '';
}
