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
 * @param {string[][]} rows the first row is the header
 * @param {string} separator German Excel expects semicolons
 */
export const toCsv = (rows, separator = ',') => rows.map((row) => `${row.map(quoteCell).join(separator)}\n`).join('');

/** @param {string[][]} rows */
export const toImportRequest = (rows) => ({
  file: btoa(Array.from(new TextEncoder().encode(toCsv(rows)), (byte) => String.fromCharCode(byte)).join('')),
  encoding: 'UTF-8',
});
