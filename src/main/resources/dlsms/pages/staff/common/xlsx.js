/** Writes XLSX workbooks. Every cell is stored as text, so that leading zeros are preserved in every locale. */

const namespace = 'http://schemas.openxmlformats.org/';
const sheetTypes = 'application/vnd.openxmlformats-officedocument.spreadsheetml.';
const xmlDeclaration = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>';

/** @param {string} text */
const escapeXml = (text) =>
  text
    // eslint-disable-next-line no-control-regex -- XML can't hold these
    .replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f]/g, '')
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/>/g, '&gt;');

/** @param {string} kind @param {string} target */
const relationshipXml = (
  kind,
  target,
) => `${xmlDeclaration}<Relationships xmlns="${namespace}package/2006/relationships">
  <Relationship Id="rId1" Type="${namespace}officeDocument/2006/relationships/${kind}" Target="${target}"/>
  </Relationships>`;

/** @param {string[][]} rows */
const workbookFiles = (rows) => ({
  '[Content_Types].xml': `${xmlDeclaration}<Types xmlns="${namespace}package/2006/content-types">
    <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
    <Override PartName="/xl/workbook.xml" ContentType="${sheetTypes}sheet.main+xml"/>
    <Override PartName="/xl/worksheets/sheet1.xml" ContentType="${sheetTypes}worksheet+xml"/></Types>`,
  '_rels/.rels': relationshipXml('officeDocument', 'xl/workbook.xml'),
  'xl/workbook.xml': `${xmlDeclaration}<workbook xmlns="${namespace}spreadsheetml/2006/main"
    xmlns:r="${namespace}officeDocument/2006/relationships">
    <sheets><sheet name="DL-SMS" sheetId="1" r:id="rId1"/></sheets></workbook>`,
  'xl/_rels/workbook.xml.rels': relationshipXml('worksheet', 'worksheets/sheet1.xml'),
  'xl/worksheets/sheet1.xml': `${xmlDeclaration}<worksheet xmlns="${namespace}spreadsheetml/2006/main"><sheetData>${rows
    .map(
      (row) =>
        `<row>${row
          .map((text) => `<c t="inlineStr"><is><t xml:space="preserve">${escapeXml(text)}</t></is></c>`)
          .join('')}</row>`,
    )
    .join('')}</sheetData></worksheet>`,
});

/**
 * Computes the CRC-32 checksum that the zip format requires.
 * @param {Uint8Array} bytes
 */
function crc32(bytes) {
  let sum = -1;
  for (const byte of bytes) {
    sum ^= byte;
    for (let bit = 0; bit < 8; bit += 1) {
      sum = (sum >>> 1) ^ (sum & 1 ? 0xedb88320 : 0);
    }
  }
  return ~sum >>> 0;
}

/**
 * Encodes `[size in bytes, value]` pairs as little-endian bytes.
 * @param {[number, number][]} fields
 */
const littleEndian = (fields) =>
  Uint8Array.from(
    fields.flatMap(([size, number]) => Array.from({ length: size }, (_, at) => Math.floor(number / 256 ** at) % 256)),
  );

/**
 * Returns the rows as a workbook, which is an uncompressed zip file.
 * @param {string[][]} rows
 */
export function toXlsx(rows) {
  const encoder = new TextEncoder();
  const files = [];
  const directory = [];
  let offset = 0;
  for (const [path, text] of Object.entries(workbookFiles(rows))) {
    const name = encoder.encode(path);
    const content = encoder.encode(text);
    /**
     * The shared zip header fields: version 2.0, UTF-8 names, no compression, dated 1 January 1980.
     * @type {[number, number][]}
     */
    const headerFields = [
      [2, 20],
      [2, 0x800],
      [2, 0],
      [2, 0],
      [2, 0x21],
      [4, crc32(content)],
      [4, content.length],
      [4, content.length],
      [2, name.length],
      [2, 0],
    ];
    files.push(littleEndian([[4, 0x04034b50], ...headerFields]), name, content);
    directory.push(
      littleEndian([[4, 0x02014b50], [2, 20], ...headerFields, [2, 0], [2, 0], [2, 0], [4, 0], [4, offset]]),
      name,
    );
    offset += 30 + name.length + content.length;
  }
  const size = directory.reduce((sum, each) => sum + each.length, 0);
  const count = directory.length / 2;
  const end = littleEndian([
    [4, 0x06054b50],
    [2, 0],
    [2, 0],
    [2, count],
    [2, count],
    [4, size],
    [4, offset],
    [2, 0],
  ]);
  return new Blob([...files, ...directory, end], { type: `${sheetTypes}sheet` });
}
