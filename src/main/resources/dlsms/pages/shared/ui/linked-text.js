/** Turns the web addresses in a plain text into links. */

import { html } from '../../lib/lit-html.js';

/** An address ends at a space, a quotation mark or an invisible character, and at Chinese, which has no spaces. */
const addressPattern = /(https?:\/\/[^\s<>"\p{Pi}\p{Pf}„‚\p{C}\p{Script=Han}\u3000-\u30ff\uff00-\uffef]+)/iu;

/** @param {string} text @param {string} character */
const count = (text, character) => text.split(character).length - 1;

/**
 * Removes the punctuation of the sentence around an address. A bracket stays if the address has opened it.
 * @param {string} address
 * @returns {string}
 */
function withoutPunctuation(address) {
  const last = address.slice(-1);
  const opening = '(['[')]'.indexOf(last)];
  const isPunctuation = opening ? count(address, last) > count(address, opening) : /[.,;:!?'…]/.test(last);
  return isPunctuation ? withoutPunctuation(address.slice(0, -1)) : address;
}

/** @param {string} address */
function isValid(address) {
  try {
    return Boolean(new URL(address));
  } catch {
    return false;
  }
}

/** @param {string} candidate an address, and any punctuation that follows it */
function link(candidate) {
  const address = withoutPunctuation(candidate);
  const rest = candidate.slice(address.length);
  return isValid(address)
    ? html`<a href=${address} target="_blank" rel="noopener noreferrer" dir="ltr">${address}</a>${rest}`
    : candidate;
}

/** @param {string} text */
export const linkedText = (text) => text.split(addressPattern).map((part, index) => (index % 2 ? link(part) : part));
