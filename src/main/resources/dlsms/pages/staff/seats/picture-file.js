/** Turns a file that staff have chosen into a picture that is small enough to upload. */

import { toBase64 } from '../common/components.js';

/** @typedef {{pixels: number, bytes: number}} Budget */

/** The server's limit. */
const uploadBytesMax = 700_000;

/** The maximum file size. A larger file could exhaust the browser's memory. */
export const fileMegabytesMax = 60;

/** The maximum length of a picture's side. Some phones can't draw a larger canvas. */
const sidePixelsMax = 4_096;

/** The size limits by kind of picture. Plans get more, because users zoom in to read their labels. */
export const sizeLimits = { plan: { pixels: 6_000_000, bytes: 500_000 }, photo: { pixels: 1_000_000, bytes: 120_000 } };

/** The scales and qualities that are tried in turn, until a picture is within its budget. */
const encodingSteps = [
  [1, 0.85],
  [1, 0.65],
  [0.75, 0.65],
  [0.55, 0.6],
  [0.4, 0.5],
];

export const svgType = 'image/svg+xml';

/** A file that can't be used. */
export class UnusableFileError extends Error {
  /** @param {'unreadable' | 'too-large' | 'only-linked'} reason */
  constructor(reason) {
    super(reason);
    this.why = reason;
  }
}

/**
 * Keeps a small SVG file as SVG. Other files are re-encoded, which also removes a photo's location data.
 * @param {Blob} file
 * @param {Budget} budget
 * @returns {Promise<Blob>}
 * @throws {UnusableFileError}
 */
export async function prepareUpload(file, budget) {
  if (file.size > fileMegabytesMax * 1e6) {
    throw new UnusableFileError('too-large');
  }
  const start = await file.slice(0, 10_000).text().catch(throwUnreadable);
  const typedFile = /^\s*</.test(start) ? await withLightColours(file) : file;
  if (typedFile.type === svgType && typedFile.size <= uploadBytesMax) {
    await decodeImage(typedFile).catch(throwUnreadable);
    return typedFile;
  }
  return rasterise(typedFile, budget);
}

/**
 * Disables the dark colours of an SVG file that adapts to the colour scheme. They would vanish on the white background.
 * @param {Blob} file
 */
async function withLightColours(file) {
  const text = await file.text().catch(throwUnreadable);
  const lightText = text
    .replace(/prefers-color-scheme\s*:\s*dark/gi, 'max-width: 0')
    .replace(/prefers-color-scheme\s*:\s*light/gi, 'min-width: 0')
    .replace(/color-scheme\s*:\s*(light\s+dark|dark\s+light)/gi, 'color-scheme: light');
  return new Blob([lightText === text ? file : lightText], { type: svgType });
}

/** @returns {never} */
function throwUnreadable() {
  throw new UnusableFileError('unreadable');
}

/**
 * Returns a picture as a WebP or JPEG file.
 * @param {Blob} file
 * @param {Budget} budget
 * @returns {Promise<Blob>}
 * @throws {UnusableFileError}
 */
export async function rasterise(file, budget) {
  const image = await decodeImage(file).catch(throwUnreadable);
  const { naturalWidth: width, naturalHeight: height } = image;
  const scaleToFit = Math.min(
    Math.sqrt(budget.pixels / (width * height)),
    sidePixelsMax / Math.max(width, height),
    file.type === svgType ? Infinity : 1,
  );
  let result = file;
  for (const [scale, quality] of encodingSteps) {
    result = await encodeImage(image, scaleToFit * scale, quality).catch(throwUnreadable);
    if (result.size <= budget.bytes) {
      break;
    }
  }
  if (result.size > uploadBytesMax) {
    throw new UnusableFileError('too-large');
  }
  return result;
}

/**
 * Returns a `data:` address, because the content security policy forbids `blob:`.
 * @param {Blob} file
 */
export const dataUrl = async (file) => `data:${file.type};base64,${await toBase64(file)}`;

/**
 * Decodes a file with an image element, which applies the Exif orientation and runs no script of an SVG file.
 * @param {Blob} file
 * @returns {Promise<HTMLImageElement>}
 */
async function decodeImage(file) {
  const src = await dataUrl(file.type === svgType ? await withSize(file) : file);
  return new Promise((resolve, reject) => {
    const image = new Image();
    Object.assign(image, { onload: () => resolve(image), onerror: reject, src });
  });
}

/**
 * If an SVG file has no width and height, sets them from its view box, because browsers would otherwise guess a size.
 * @param {Blob} file
 */
async function withSize(file) {
  const text = await file.text();
  const root = text.match(/<(\w+:)?svg\s[^>]*>/)?.[0] ?? '';
  if (root.match(/\s(width|height)\s*=\s*["'][\d.]+(px|pt|pc|mm|cm|in)?["']/g)?.length === 2) {
    return file;
  }
  const [, , width, height] =
    root
      .match(/\sviewBox\s*=\s*["']\s*([^"']+)/)?.[1]
      .split(/[\s,]+/)
      .map(Number) ?? [];
  if (!(width > 0 && height > 0)) {
    throwUnreadable();
  }
  const scale = sidePixelsMax / Math.max(width, height);
  const rootWithSize = root
    .replace(/\s(width|height)\s*=\s*["'][^"']*["']/g, '')
    .replace(/\s/, ` width="${width * scale}" height="${height * scale}" `);
  return new Blob([text.replace(root, () => rootWithSize)], { type: svgType });
}

/** @param {HTMLImageElement} image @param {number} scale @param {number} quality @returns {Promise<Blob>} */
async function encodeImage(image, scale, quality) {
  const [width, height] = [image.naturalWidth, image.naturalHeight].map((length) =>
    Math.max(1, Math.round(length * scale)),
  );
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
  context.fillStyle = '#fff'; // JPEG would turn transparent pixels black
  context.fillRect(0, 0, width, height);
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, width, height);
  /** @type {(type: string) => Promise<Blob>} */
  const encodeAs = (type) =>
    new Promise((resolve, reject) => {
      canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('not encoded'))), type, quality);
    });
  const webp = await encodeAs('image/webp');
  return webp.type === 'image/webp' ? webp : encodeAs('image/jpeg'); // Safari returns a PNG file instead
}
