/** Lets staff set the default channels of messages, and the early reminder. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { hasChannel, topics } from '../../shared/domain/message-topics.js';
import { attempt, show } from '../common/desk.js';
import { Draft } from '../common/draft.js';

/** @typedef {Record<string, string | boolean>} Fields `hours`, and a field such as `OFFERS-mail` for each box */
/** @typedef {keyof typeof topics} Topic */

const hoursMax = 168;
const channels = /** @type {const} */ (['mail', 'phone']);

/** @type {import('./delivery.js').Channels} */
let availableChannels = { mail: true, push: true };

export const defaultsChannels = () => availableChannels;

/** @param {import('../common/desk.js').Schemas['MessageDefaults']} defaults @returns {Fields} */
function useDefaults({ choices = [], early_reminder_hours: hours, sends_mail: mail, sends_push: push }) {
  const boxes = choices.flatMap((choice) =>
    channels.map((channel) => [`${choice.topic}-${channel}`, Boolean(choice[channel])]),
  );
  availableChannels = { mail: Boolean(mail), push: Boolean(push) };
  return { ...Object.fromEntries(boxes), hours: String(hours || '') };
}

const draft = new Draft(async () => {
  const defaults = await ask('/v1/messageDefaults');
  return { fields: useDefaults(defaults), revision: defaults.revision };
});

export const loadDefaults = () => draft.load();

export const defaultsForm = () => html`
  <form id="message-defaults" class="card message-defaults" novalidate @input=${onInput} @submit=${save}>
    <h2 id="defaults-title">${say('staff.defaults-title')}</h2>
    <p class="small">${say('staff.defaults-how')}</p>
    <table aria-labelledby="defaults-title">
      <thead><tr><td></td>
        ${channels.map((each) => html`<th scope="col">${say(`staff.channel-${each}`)}</th>`)}</tr></thead>
      <tbody>${/** @type {Topic[]} */ (Object.keys(topics)).map(topicRow)}</tbody></table>
    <label class="row">${say('staff.remind-before')}
      <input name="hours" type="number" min="0" max=${hoursMax} placeholder="–" .value=${String(draft.values.hours)}>
      ${say('staff.remind-after')}</label>
    ${
      Number(draft.values.hours) && !draft.values['REMINDERS-mail']
        ? html`<p class="warning">${say('staff.early-reminder-no-mail')}</p>`
        : nothing
    }
    <p class="small">${say('staff.defaults-always')}</p>
  </form>`;

/** @param {Topic} topic */
const topicRow = (topic) => html`
  <tr><th scope="row">${say(topics[topic])}</th>${channels.map(
    (channel) =>
      html`<td>${
        hasChannel(topic, channel)
          ? html`<input type="checkbox" name="${topic}-${channel}"
      .checked=${Boolean(draft.values[`${topic}-${channel}`])}
      aria-label="${say(topics[topic])}: ${say(`staff.channel-${channel}`)}">`
          : nothing
      }</td>`,
  )}</tr>`;

/** @param {Event} event */
function onInput(event) {
  const { name, type, checked, value } = /** @type {HTMLInputElement} */ (event.target);
  draft.edit(name, type === 'checkbox' ? checked : value);
  show();
}

/** @param {SubmitEvent} event */
function save(event) {
  event.preventDefault();
  const isValid = /** @type {HTMLFormElement} */ (event.target).checkValidity();
  return attempt(async () => {
    if (!isValid) {
      throw new Problem(400, { detail: say('staff.early-reminder-wrong', { max: hoursMax }) });
    }
    // Only the hours can conflict: two people who change the same box give it the same value.
    await draft.save(send, (_, hours) => [say('staff.early-reminder'), hours]);
  }, say('staff.said-defaults'));
}

/** @param {object} precondition */
async function send(precondition) {
  const { values } = draft;
  const choices = Object.keys(topics).map((topic) => ({
    topic,
    mail: values[`${topic}-mail`],
    phone: values[`${topic}-phone`],
  }));
  const body = { choices, early_reminder_hours: Number(values.hours), ...precondition };
  return useDefaults(await ask('/v1/messageDefaults:set', { verb: 'POST', body }));
}
