/** Shows examples of the library's emails, which the server writes like real ones. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { language, say } from '../../shared/base/words.js';
import { inputValue } from '../common/components.js';
import { branchPath, desk, show } from '../common/desk.js';

/** @typedef {Required<import('../common/desk.js').Schemas['MessageExample']>} Example */

/** @type {Example[]} */
let examples = [];

let chosenTopic = '';

export async function loadExamples() {
  const path = `${branchPath(desk.branch)}/messageExamples?language=${language}`;
  examples = desk.branch ? (await ask(path)).examples : [];
}

export function exampleCard() {
  const example = examples.find((each) => each.topic === chosenTopic) ?? examples[0];
  const choose = (/** @type {Event} */ event) => {
    chosenTopic = inputValue(event);
    show();
  };
  return example
    ? html`
    <section class="card message-example">
      <div class="row"><h2 class="grow" id="example-title">${say('staff.example')}</h2>
        <select aria-labelledby="example-title" @change=${choose}>${examples.map(
          ({ topic }) => html`
          <option value=${topic} .selected=${topic === example.topic}>${say(
            /** @type {import('../../shared/base/words.js').Text} */ (`staff.example-${topic}`),
          )}</option>`,
        )}</select></div>
      ${email(example)}</section>`
    : nothing;
}

/** Renders the parts in the order of the server's MailHtml. @param {Example} example */
const email = (example) => html`
  <div class="email"><h3>${example.subject}</h3>
    ${example.advice ? html`<p>${example.advice}</p>` : nothing}
    ${example.next_step ? html`<p class="step">${example.next_step}</p>` : nothing}
    ${example.details.map((line) => html`<p class="small">${line}</p>`)}
    ${
      example.link_labels.length
        ? html`<p class="links">${example.link_labels.map((label) => html`<span>${label}</span>`)}</p>`
        : nothing
    }
    ${example.own_paragraph.map((line) => html`<p class="small">${line}</p>`)}</div>`;
