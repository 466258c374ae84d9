/** The page "Messages". Administrators choose what students get; operators see the queue and connect systems. */

import { html, nothing } from '../../lib/lit-html.js';
import { saveButton } from '../common/components.js';
import { may } from '../common/desk.js';
import { loadPageData, withPageData } from '../common/view-state.js';
import { defaultsChannels, defaultsForm, loadDefaults } from './defaults.js';
import { checkMail, deliveryCard, loadQueue, queueChannels } from './delivery.js';
import { exampleCard, loadExamples } from './examples.js';
import { loadWebhooks, webhooksCard } from './webhooks.js';

const read = () =>
  Promise.all([
    ...(may('administer') ? [loadDefaults(), loadExamples()] : []),
    ...(may('operate') ? [loadQueue(), loadWebhooks()] : []),
  ]);

/** @type {import('../common/desk.js').Page} */
export const messagesPage = {
  enter() {
    loadPageData(read);
    if (may('operate')) {
      checkMail();
    }
  },
  saveButtons: () => (may('administer') ? saveButton('message-defaults') : nothing),
  view: () =>
    withPageData(
      () => html`
    <div class="messages-page">
      <div>${deliveryCard(may('operate') ? queueChannels() : defaultsChannels())}
        ${may('administer') ? defaultsForm() : nothing}
        ${may('operate') ? webhooksCard() : nothing}</div>
      ${may('administer') ? exampleCard() : nothing}</div>`,
    ),
};
