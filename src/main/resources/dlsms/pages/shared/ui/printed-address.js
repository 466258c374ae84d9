/**
 * The base URL for printed QR codes and slips. Printouts are used for years, so this must be the public URL, which may
 * differ from the URL that the printing computer uses.
 */

import { html, nothing } from '../../lib/lit-html.js';
import { say } from '../base/words.js';

const addressStorageKey = 'dlsms.codes-address';

/** The maximum host name length. A longer name makes the QR code too dense to scan from a chair. */
const hostCharsMax = 150;

const loopbackHost = /^(.*\.)?localhost\.?$|^127(\.\d+){3}$|^0\.0\.0\.0$|^\[::1?\]$/;

/** Private IP addresses, and names that only a local network resolves. */
const privateHost = [
  /^(10\.\d+|192\.168|169\.254|172\.(1[6-9]|2\d|3[01]))\.\d+\.\d+$/,
  /^\[(f[cd]..|fe80):/,
  /^[^.:]+$/,
  /\.(local|lan|internal|home\.arpa)$/,
];

const enteredAddress = () => localStorage.getItem(addressStorageKey) ?? location.origin;

/**
 * Returns the base URL to print, without a path.
 * @returns {URL | undefined} undefined if the input is not a valid web address
 */
export function printedBaseUrl() {
  try {
    const url = new URL(enteredAddress());
    return /^https?:$/.test(url.protocol) && url.host.length <= hostCharsMax ? new URL(url.origin) : undefined;
  } catch {
    return undefined;
  }
}

function findWarningKey() {
  const host = printedBaseUrl()?.hostname;
  return !host
    ? 'codes-bad-address'
    : loopbackHost.test(host)
      ? 'codes-local'
      : privateHost.some((each) => each.test(host))
        ? 'codes-network'
        : undefined;
}

/**
 * Renders the input field for the base URL, with a warning if the URL is unsuitable.
 * @param {() => void} changed
 */
export function baseUrlField(changed) {
  const warningKey = findWarningKey();
  const saveAddress = (/** @type {Event} */ event) => {
    localStorage.setItem(addressStorageKey, /** @type {HTMLInputElement} */ (event.target).value.trim());
    changed();
  };
  return html`
    <label class="field address">${say('codes-address')}
      <input type="url" name="address" .value=${enteredAddress()} aria-invalid=${!printedBaseUrl()}
        aria-describedby=${warningKey ? 'address-flaw' : nothing} @change=${saveAddress}></label>
    ${warningKey ? html`<p id="address-flaw" class="alert address" role="alert">${say(warningKey)}</p>` : nothing}`;
}

/**
 * Renders a warning for a printed QR code or sign-in code if the base URL is a loopback address. Such a URL works only
 * on this computer, so staff should not distribute the printout.
 */
export const loopbackWarning = () =>
  findWarningKey() === 'codes-local' ? html`<small class="trial">${say('codes-trial')}</small>` : nothing;
