/**
 * Provides the browser globals that the scripts need in order to load. There is no DOM: what a page shows is tested in
 * a real browser. Load this file with `node --import`.
 */

import { registerHooks } from 'node:module';
import { mock } from 'node:test';
import { load, resolve } from './hooks.js';

registerHooks({ load, resolve });

/** As in a browser, the keys are the object's own properties. */
class Storage {
  getItem(key) {
    return Object.hasOwn(this, key) ? this[key] : null;
  }

  setItem(key, value) {
    this[key] = String(value);
  }

  removeItem(key) {
    delete this[key];
  }

  clear() {
    Object.keys(this).forEach((key) => this.removeItem(key));
  }
}

const ignore = () => {};

Object.defineProperty(globalThis, 'navigator', { value: { languages: ['en-GB'], language: 'en-GB', onLine: true } });
Object.assign(globalThis, {
  window: globalThis,
  document: Object.assign(new EventTarget(), {
    documentElement: { dataset: { texts: 'hall staff' } },
    getElementById: () => null,
    cookie: '',
    createTreeWalker: ignore,
  }),
  location: new URL('https://seats.example.org/'),
  localStorage: new Storage(),
  sessionStorage: new Storage(),
  addEventListener: ignore,
  requestAnimationFrame: ignore,
  setInterval: ignore,
  MutationObserver: class {
    observe = ignore;
    disconnect = ignore;
  },
});

/** Imports a copy of a script as a browser with the given locale would. The user may have chosen another language. */
export async function importIn(locale, path, chosen = '') {
  Object.assign(navigator, { languages: [locale], language: locale });
  localStorage.setItem('dlsms.language', chosen);
  return import(`${path}?${locale},${chosen}`);
}

const now = mock.method(Date, 'now');

/** Stops the clock at the given time. */
export const setNow = (time) => now.mock.mockImplementation(() => Date.parse(time));

/** Replaces the special spaces of formatted times, and the commas that differ between versions of ICU. */
export const simplified = (text) => text.replace(/\s+/g, ' ').replace(/,/g, '').trim();

/** Returns the markup of a lit-html template, with its values filled in and without event handlers. */
export function markupOf(value) {
  if (Array.isArray(value)) {
    return value.map(markupOf).join('');
  }
  if (value?.strings) {
    return value.strings.map((text, at) => text + markupOf(value.values[at])).join('');
  }
  return ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : '';
}
