/** The notices that staff write for everybody, such as "The lift is out of order". */

import { html } from '../../lib/lit-html.js';
import { libraryNow, parseTime } from '../base/times.js';
import { linkedText } from './linked-text.js';

/** @typedef {import('dlsms/api').components['schemas']['PublicNotice']} PublicNotice */

/**
 * Returns the notices of some places that haven't ended. A page may keep a response for longer than a notice lasts.
 * @param {readonly PublicNotice[] | undefined} notices undefined until they are loaded
 * @param {string[]} branches an empty id stands for the whole library
 */
export const noticesOf = (notices, branches) =>
  (notices ?? []).filter((each) => branches.includes(each.branch) && parseTime(each.end_time) > libraryNow());

/**
 * @param {readonly PublicNotice[] | undefined} notices
 * @param {string[]} branches as for {@link noticesOf}
 * @param {(text: string) => unknown} renderText
 */
export const noticeBanners = (notices, branches, renderText = linkedText) =>
  noticesOf(notices, branches).map(
    (each) => html`<p class="public-notice" role="status" dir="auto">${renderText(each.text)}</p>`,
  );
