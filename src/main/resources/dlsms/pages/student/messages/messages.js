/** The user's message settings: their language and the subscribed topics. */

import { html } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { language, say } from '../../shared/base/words.js';
import { hasChannel, topics } from '../../shared/domain/message-topics.js';
import { attempt } from '../actions/attempt.js';
import { createReader } from '../state/reads.js';
import * as route from '../state/route.js';
import * as session from '../state/session.js';

/** @typedef {import('dlsms/api').components['schemas']['MessageSettings']} MessageSettings */
/** @typedef {import('dlsms/api').components['schemas']['MessageChoice']} MessageChoice */

const path = '/v1/users/me/messageSettings';

const readSettings = createReader(() => /** @type {Promise<MessageSettings>} */ (ask(path)));

export const settingsRead = () => readSettings({ version: route.visit });

/** @param {object} body */
async function change(body) {
  settingsRead().value = await ask(path, { verb: 'PATCH', body });
}

/**
 * Sets the language of the user's emails.
 * @param {string} languageTag
 */
export const setEmailLanguage = (languageTag) => ask(path, { verb: 'PATCH', body: { language: languageTag } });

/** Makes emails and push notifications use the page's language, unless the user has chosen a language for them. */
export const syncMessageLanguage = () => session.user?.language || change({ page_language: language }).catch(() => {});

/** @typedef {import('../../shared/domain/message-topics.js').Channel} Channel */

/**
 * Renders the topic switches for a channel.
 * @param {Channel} channel
 */
export const topicSwitches = (channel) =>
  settingsRead().value
  && html`
  <ul class="switches">${Object.entries(topics)
    .filter(([topic]) => hasChannel(topic, channel))
    .map(
      ([topic, text]) => html`
      <li><label>${say(text)}
        <input type="checkbox" role="switch" name=${topic} .checked=${isSubscribed(channel, topic)}
          @change=${(/** @type {Event} */ event) => choose(channel, topic, event)}></label></li>`,
    )}</ul>`;

/** @param {Channel} channel @param {string} topic */
const isSubscribed = (channel, topic) =>
  settingsRead().value?.choices?.find((each) => each.topic === topic)?.[channel] ?? false;

/** @param {Channel} channel @param {string} topic @param {Event} event */
async function choose(channel, topic, event) {
  const box = /** @type {HTMLInputElement} */ (event.target);
  const { checked } = box;
  await attempt(() => {
    const oldChoice = settingsRead().value?.choices?.find((each) => each.topic === topic);
    return change({ choices: [{ ...oldChoice, [channel]: checked }] });
  });
  box.checked = isSubscribed(channel, topic); // revert if the change was refused
}
