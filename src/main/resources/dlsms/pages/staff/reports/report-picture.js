/** Draws the annual report image, and saves it as a self-contained SVG or PNG file. */

import { html } from '../../lib/lit-html.js';
import { saveFile } from '../../shared/base/save-file.js';
import { locale, say } from '../../shared/base/words.js';
import { attempt, branchName } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { weekdayName } from '../common/weekdays.js';
import { missingDataWarning, mainFigures, peakText, rankedAreas } from './report-answers.js';
import { dayScale, reportSection, weekGrid } from './report-charts.js';
import { dailyTotals, formatPercent, reportPeriod, shortDayName, occupancyOf, hourlyTotals } from './report-figures.js';

/** @typedef {import('./report-figures.js').Report} Report */
/** @typedef {import('../../shared/ui/library.js').Library} Library */

/** The image has A4 landscape proportions. The PNG fills an A4 sheet at 300 dpi. */
const [width, height, margin] = [1188, 840, 56];
const [pngWidth, pngHeight] = [3508, 2480];

const areasMax = 8;
const font = "Inter, 'Segoe UI', Helvetica, Arial, 'Noto Sans', sans-serif";
const [textColour, mutedColour, gridColour, defaultColour] = ['#17202e', '#566072', '#e7eaf0', '#1d4f91'];

const measuringContext = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));

/**
 * Escapes a string for XML, and drops the characters that XML forbids.
 * @param {string} content
 */
const escapeXml = (content) =>
  content.replace(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, '').replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/**
 * Returns an SVG text element. Text wider than the `room` option is shrunk, and truncated if it still doesn't fit.
 * @param {string} content
 * @param {number} x
 * @param {number} y
 * @param {{size?: number, weight?: number, fill?: string, anchor?: string, room?: number}} [how]
 */
function text(
  content,
  x,
  y,
  { size = 14, weight = 400, fill = mutedColour, anchor = 'start', room: widthMax = width } = {},
) {
  measuringContext.font = `${weight} ${size}px ${font}`;
  const scale = Math.max(Math.min(widthMax / measuringContext.measureText(content).width, 1), 0.7);
  let letters = [...content];
  while (letters.length > 1 && measuringContext.measureText(letters.join('')).width * scale > widthMax + 1) {
    letters = [...letters.slice(0, -2), '…'];
  }
  return (
    `<text x="${x}" y="${y}" font-size="${(size * scale).toFixed(1)}" font-weight="${weight}" fill="${fill}" `
    + `text-anchor="${anchor}">${escapeXml(letters.join(''))}</text>`
  );
}

/** @param {number[]} bounds left, top, width and height @param {string} fill @param {number} [opacity] */
function box(bounds, fill, opacity = 1) {
  const [x, y, boxWidth, boxHeight] = bounds.map((each) => each.toFixed(1));
  return (
    `<rect x="${x}" y="${y}" width="${boxWidth}" height="${boxHeight}" rx="2" fill="${fill}" `
    + `fill-opacity="${opacity.toFixed(2)}"/>`
  );
}

/** @param {string} content @param {number} x @param {number} y @param {number} widthMax */
const heading = (content, x, y, widthMax) =>
  text(content, x, y, { size: 17, weight: 700, fill: textColour, room: widthMax });

/** @param {Report} report @param {Library} library @param {string} colour */
function header(report, library, colour) {
  const widthMax = width - 2 * margin - (library.logo ? 190 : 0);
  const column = (width - 2 * margin) / 4;
  return [
    `<rect width="${width}" height="10" fill="${colour}"/>`,
    library.logo
      ? `<image x="${width - margin - 170}" y="44" width="170" height="72" `
        + `preserveAspectRatio="xMaxYMin meet" xlink:href="${escapeXml(library.logo)}"/>`
      : '',
    text(titleText(library), margin, 78, { size: 34, weight: 700, fill: textColour, room: widthMax }),
    text(`${say('report.picture-title')} · ${reportPeriod(report)}`, margin, 112, { size: 19, room: widthMax }),
    ...mainFigures(report).flatMap(([name, figure], at) => [
      box([margin + at * column, 148, 4, 78], colour),
      text(figure, margin + at * column + 18, 192, { size: 46, weight: 700, fill: textColour, room: column - 36 }),
      text(name, margin + at * column + 18, 220, { size: 15, room: column - 36 }),
    ]),
    text(peakText(report), margin, 266, { size: 17, fill: textColour, room: width - 2 * margin }),
  ];
}

/** @param {Report} report @param {string} colour */
function dailyChart(report, colour) {
  const days = dailyTotals(report);
  const { top, labelled: labelledIndexes } = dayScale(days);
  const [left, base, chartHeight] = [margin + 48, 470, 130];
  const columnWidth = (width - margin - left) / days.length;
  return [
    heading(say('report.by-day'), margin, 318, width - 2 * margin),
    ...[0, 0.5, 1].flatMap((part) => [
      box([left, base - part * chartHeight, width - margin - left, 1], gridColour),
      text(formatPercent(part * top), left - 8, base - part * chartHeight + 5, { size: 13, anchor: 'end' }),
    ]),
    ...days.map((each, at) =>
      box(
        [
          left + (at + 0.12) * columnWidth,
          base - (chartHeight * occupancyOf(each)) / top,
          0.76 * columnWidth,
          (chartHeight * occupancyOf(each)) / top,
        ],
        colour,
      ),
    ),
    ...labelledIndexes.map((at) =>
      text(shortDayName(days[at].day), left + (at + 0.5) * columnWidth, base + 20, { size: 13, anchor: 'middle' }),
    ),
  ];
}

/** @param {Report} report @param {string} colour */
function weekHeatMap(report, colour) {
  const { columns, rows } = weekGrid(hourlyTotals(report.areas), occupancyOf);
  const [left, top, rowHeight] = [margin + 48, 574, 28];
  const columnWidth = 510 / columns.length;
  const size = Math.min(12, columnWidth / 2.2);
  return [
    heading(say('report.by-hour'), margin, 540, 560),
    ...columns.map((hour, at) =>
      text(String(hour), left + (at + 0.5) * columnWidth - 1, top - 7, { size, anchor: 'middle' }),
    ),
    ...rows.flatMap(({ weekday, cells }, row) => [
      text(weekdayName(weekday - 1, 'short'), margin, top + row * rowHeight + 18, { size: 13 }),
      // Keep the cells light, so that dark digits are readable whatever the library's colour is.
      ...cells.flatMap((cell, at) =>
        cell
          ? [
              box(
                [left + at * columnWidth, top + row * rowHeight, columnWidth - 2, rowHeight - 2],
                colour,
                0.04 + 0.46 * cell.strength,
              ),
              text(
                String(Math.round(cell.value * 100)),
                left + (at + 0.5) * columnWidth - 1,
                top + row * rowHeight + 17,
                {
                  size,
                  fill: textColour,
                  anchor: 'middle',
                },
              ),
            ]
          : [],
      ),
    ]),
  ];
}

/** @param {Report} report @param {string} colour */
function areaChart(report, colour) {
  const areas = rankedAreas(report);
  const [left, right] = [664, width - margin];
  const rowHeight = Math.min(40, 216 / Math.min(areas.length, areasMax));
  return [
    heading(
      areas.length > areasMax
        ? say('report.fullest-areas', { count: areasMax, all: areas.length })
        : say('report.areas'),
      left,
      540,
      right - left,
    ),
    ...areas.slice(0, areasMax).flatMap((each, at) => [
      text(each.name, left, 578 + at * rowHeight, { size: 15, fill: textColour, room: 210 }),
      box([left + 220, 566 + at * rowHeight, 190, 14], gridColour),
      box([left + 220, 566 + at * rowHeight, 190 * Math.min(occupancyOf(each), 1), 14], colour),
      text(formatPercent(occupancyOf(each)), right, 578 + at * rowHeight, {
        size: 15,
        weight: 700,
        fill: textColour,
        anchor: 'end',
      }),
    ]),
  ];
}

/** @param {Library} library */
const titleText = (library) => [...new Set([library.name, branchName()])].filter(Boolean).join(' · ');

/**
 * Returns the image's alt text.
 * @param {Report} report
 * @param {Library} library
 */
const altText = (report, library) =>
  [
    `${titleText(library)}, ${reportPeriod(report)}`,
    ...mainFigures(report).map(([name, figure]) => `${name}: ${figure}`),
    peakText(report),
  ].join('. ');

/** @param {Report} report @param {Library} library */
function buildSvg(report, library) {
  const colour = escapeXml(library.colour || defaultColour);
  const note =
    `${missingDataWarning(report, 'report.gaps')} ${report.incomplete ? say('report.incomplete') : ''}`.trim();
  return [
    '<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="297mm" height="210mm" '
      + `viewBox="0 0 ${width} ${height}" font-family="${font}" role="img" xml:lang="${escapeXml(locale)}">`,
    `<title>${escapeXml(altText(report, library))}</title>`,
    `<rect width="${width}" height="${height}" fill="#ffffff"/>`,
    ...header(report, library, colour),
    ...dailyChart(report, colour),
    ...weekHeatMap(report, colour),
    ...areaChart(report, colour),
    text(say('report.use-method'), margin, 798, { size: 12, room: width - 2 * margin }),
    text(note, margin, 815, { size: 12, room: width - 2 * margin }),
    '</svg>',
  ].join('\n');
}

/**
 * Returns the SVG as a data URL, which the content security policy allows for images.
 * @param {string} svg
 */
const dataUrl = (svg) => `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;

/**
 * Converts the SVG to a PNG, or returns null if the browser can't.
 * @param {string} svg
 * @returns {Promise<Blob | null>}
 */
async function toPng(svg) {
  const image = Object.assign(new Image(), { src: dataUrl(svg) });
  await image.decode();
  const canvas = Object.assign(document.createElement('canvas'), { width: pngWidth, height: pngHeight });
  canvas.getContext('2d')?.drawImage(image, 0, 0, pngWidth, pngHeight);
  return new Promise((resolve) => canvas.toBlob(resolve, 'image/png'));
}

/** @param {Report} report @param {string} svg @param {string} format */
const save = (report, svg, format) =>
  attempt(async () => {
    const file = format === 'SVG' ? new Blob([svg], { type: 'image/svg+xml' }) : await toPng(svg).catch(() => null);
    if (!file) {
      feedback.showProblem(say('report.no-png'));
      return;
    }
    saveFile(`${report.branch} ${report.first_day} ${report.last_day}.${format.toLowerCase()}`, file);
  });

/** @param {Report} report @param {Library} library */
export function pictureSection(report, library) {
  const svg = buildSvg(report, library);
  return reportSection(
    'picture',
    say('report.picture-answer'),
    html`
    <div class="tools no-print">${['SVG', 'PNG'].map(
      (format) => html`
      <button @click=${() => save(report, svg, format)}>${say('report.save', { format })}</button>`,
    )}</div>
    <img class="annual" src=${dataUrl(svg)} width=${width} height=${height} alt=${altText(report, library)}>`,
  );
}
