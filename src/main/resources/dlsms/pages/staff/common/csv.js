/** Writes small tables as CSV that the API can import. */

/**
 * Quotes a cell. A value that starts like a formula gets an apostrophe, so that a spreadsheet doesn't evaluate it. A
 * formula after a separator gets a word joiner, because a spreadsheet may expect that separator and split the cell.
 * @param {string} text
 */
function quoteCell(text) {
  const escaped = text.replace(/([;,\t|]\s*)(?=[=+\-@])/g, '$1\u2060');
  return `"${(/^'*[=+\-@]/.test(escaped) ? `'${escaped}` : escaped).replace(/"/g, '""')}"`;
}

/**
 * Keeps a spreadsheet from turning an ID into a number, which would lose its leading zeros or, from 12 digits on, show
 * it with an exponent. Imports and the sign-in ignore the word joiner that this adds.
 * @param {string} text
 */
export const keepDigits = (text) => (/^(0\d+|\d{12,})$/.test(text) ? `\u2060${text}` : text);

/**
 * @param {string[][]} rows the first row is the header
 * @param {string} separator German Excel expects semicolons
 */
export const toCsv = (rows, separator = ',') => rows.map((row) => `${row.map(quoteCell).join(separator)}\n`).join('');

/** @param {string[][]} rows */
export const toImportRequest = (rows) => ({
  file: btoa(Array.from(new TextEncoder().encode(toCsv(rows)), (byte) => String.fromCharCode(byte)).join('')),
  encoding: 'UTF-8',
});
