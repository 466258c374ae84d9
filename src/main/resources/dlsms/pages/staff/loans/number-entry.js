/** Lets staff enter the public number of an allocation. Two staff members must enter the same number. */

import { html, nothing } from '../../lib/lit-html.js';
import { parseTime } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { submittedValues } from '../common/components.js';
import { attempt } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { submitChange, formatDateTime } from './loan-parts.js';
import { isOtherRound, sourceLink } from './number-source.js';

/** @typedef {import('../common/desk.js').Schemas['Allocation']} Allocation */
/** @typedef {import('../common/desk.js').Schemas['NumberEntries']['entries']} Entries */

/** @param {Allocation} allocation */
const decidingSource = ({ terms, substituted }) => (substituted ? terms.substitute : terms.number);

/** @param {Allocation} allocation @param {Entries} entries */
export function publicNumberForm(allocation, entries) {
  if (parseTime(allocation.freeze_time) >= parseTime(allocation.terms.substitute.time)) {
    return html`<p class="alert">${say('lending.frozen-too-late')}</p>`;
  }
  const source = decidingSource(allocation);
  const substituteTime = formatDateTime(allocation.terms.substitute.time);
  return html`<section class="card number-entry"><h2>${say('lending.enter-number')}</h2>
    ${
      allocation.substituted
        ? html`
      <p class="warning substituted">${say('lending.is-substituted')}</p>`
        : nothing
    }
    <p>${say('lending.look-up')} ${sourceLink(source)} · ${formatDateTime(source.time)}</p>
    <form @submit=${(/** @type {SubmitEvent} */ event) => submitNumber(allocation, event)}>
      <label class="field">
        ${source.count ? say('lending.paste-numbers', { count: source.count }) : say('lending.paste')}
        <textarea name="number" required rows="2" maxlength="2000" spellcheck="false"></textarea></label>
      <p><button class="main">${say('lending.enter-now')}</button></p>
    </form>
    <div role="status">${entryStatus(entries)}</div>
    ${
      entries.length
        ? html`<ul class="entries">${entries.map(
            (each) => html`<li>
      ${each.user_name} · ${formatDateTime(each.time)}
      ${each.number ? html`<code class="device-key">${each.number}</code>` : nothing}</li>`,
          )}</ul>`
        : nothing
    }
    <p class="small">${
      allocation.substituted ? say('lending.substitute-late') : say('lending.number-late', { time: substituteTime })
    }</p>
  </section>`;
}

/**
 * Renders the status of the numbers that staff have entered. If there are several, they all differ, because two
 * matching numbers would have started the draw.
 * @param {Entries} entries
 */
function entryStatus(entries) {
  if (entries.length > 1) {
    return html`<p class="alert differ">${say('lending.entries-differ')}</p>`;
  }
  const [first] = entries;
  return html`<p>${say(!first ? 'lending.no-entry' : first.number ? 'lending.own-entry' : 'lending.other-entry')}</p>`;
}

/** @param {Allocation} allocation @param {SubmitEvent} event */
function submitNumber(allocation, event) {
  const { number } = submittedValues(event);
  const formElement = /** @type {HTMLFormElement} */ (event.target);
  return attempt(async () => {
    if (isOtherRound(decidingSource(allocation), number)) {
      feedback.showProblem(say('lending.other-round'));
      return;
    }
    const { drawn: isDrawn } = await submitChange(`/v1/allocations/${allocation.id}:enterNumber`, {
      number,
      substitute: allocation.substituted,
    });
    formElement.reset();
    feedback.confirm(say(isDrawn ? 'lending.said-drawn' : 'lending.said-entered'));
  });
}
