/** Lets staff set the default channels of messages, and the early reminder. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { hasChannel, topics } from '../../shared/domain/message-topics.js';
import { checkbox, field, mailOffNotice } from '../common/components.js';
import { attempt, show } from '../common/desk.js';
import { mergeDraft } from '../common/draft.js';
import { loadPageData, withPageData } from '../common/view-state.js';

/** @typedef {Record<string, string | boolean>} Fields `hours`, and a field such as `OFFERS-mail` for each box */

const hoursMax = 168;
const channels = /** @type {const} */ (['mail', 'phone']);

const state = {
  sendsMail: true,
  /** @type {Fields | undefined} */
  saved: undefined,
  /** @type {Partial<Fields>} */
  draft: {},
  /** The id of the user whose draft it is. */
  editor: /** @type {number | undefined} */ (undefined),
};

/** @param {import('../common/desk.js').Schemas['MessageDefaults']} defaults */
function useDefaults({ choices = [], early_reminder_hours: hours, sends_mail: sendsMail }) {
  const boxes = choices.flatMap((choice) =>
    channels.map((channel) => [`${choice.topic}-${channel}`, Boolean(choice[channel])]),
  );
  state.sendsMail = Boolean(sendsMail);
  mergeDraft(state, { ...Object.fromEntries(boxes), hours: String(hours || '') });
}

const read = async () => useDefaults(await ask('/v1/messageDefaults'));

/** @type {import('../common/desk.js').Page} */
export const messageDefaultsPage = {
  enter: () => loadPageData(read),
  view: () => html`
    <p class="lead">${say('staff.defaults-how')}</p>
    ${withPageData(editor)}`,
};

const editor = () => html`
  <form class="message-defaults" novalidate @input=${onInput} @submit=${save}>
    ${state.sendsMail ? nothing : mailOffNotice()}
    <section class="card"><h2>${say('staff.defaults-channels')}</h2>
      ${Object.entries(topics).map(([topic, text]) => topicRow(topic, say(text)))}
      <p class="small">${say('staff.defaults-always')}</p></section>
    <section class="card columns"><h2>${say('staff.early-reminder')}</h2>
      <p>${say('staff.early-reminder-how')}</p>
      ${field(say('staff.early-reminder-hours'), 'hours', String(state.draft.hours ?? ''), {
        type: 'number',
        least: 0,
        most: hoursMax,
      })}
      ${
        Number(state.draft.hours) && !state.draft['REMINDERS-mail']
          ? html`<p class="warning">${say('staff.early-reminder-no-mail')}</p>`
          : nothing
      }</section>
    <div><button class="main">${say('staff.save')}</button></div>
  </form>`;

/** @param {string} topic @param {string} title */
const topicRow = (topic, title) => html`
  <div class="topic" role="group" aria-labelledby="topic-${topic}"><span id="topic-${topic}">${title}</span>
    ${channels
      .filter((channel) => hasChannel(topic, channel))
      .map((channel) =>
        checkbox(say(`staff.channel-${channel}`), `${topic}-${channel}`, Boolean(state.draft[`${topic}-${channel}`])),
      )}</div>`;

/** @param {Event} event */
function onInput(event) {
  const { name, type, checked, value } = /** @type {HTMLInputElement} */ (event.target);
  state.draft = { ...state.draft, [name]: type === 'checkbox' ? checked : value };
  show();
}

/** @param {SubmitEvent} event */
function save(event) {
  event.preventDefault();
  const { draft } = state;
  const isValid = /** @type {HTMLFormElement} */ (event.target).checkValidity();
  return attempt(async () => {
    if (!isValid) {
      throw new Problem(400, { detail: say('staff.early-reminder-wrong', { max: hoursMax }) });
    }
    const choices = Object.keys(topics).map((topic) => ({
      topic,
      mail: draft[`${topic}-mail`],
      phone: draft[`${topic}-phone`],
    }));
    const body = { choices, early_reminder_hours: Number(draft.hours) };
    const saved = await ask('/v1/messageDefaults:set', { verb: 'POST', body });
    state.draft = {};
    useDefaults(saved);
  }, say('staff.said-defaults'));
}
