/** The webhooks that notify the university's systems. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { toInstant } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { copyableText } from '../../shared/ui/copy.js';
import { checkbox, field, form } from '../common/components.js';
import { attempt, dismissDialog, refreshInBackground, showDialog } from '../common/desk.js';

/** @typedef {import('../common/desk.js').Schemas['Webhook']} Webhook */

/** @type {Webhook[]} */
let webhooks = [];

export async function loadWebhooks() {
  ({ webhooks } = await ask('/v1/webhooks'));
}

const refresh = () => refreshInBackground(loadWebhooks);

export const webhooksCard = () => html`
  <section class="card webhooks"><div class="row">
    <div class="grow"><h2>${say('staff.webhooks')}</h2><p class="small">${say('staff.webhooks-how')}</p></div>
    <button @click=${() => showDialog(() => webhookForm())}>${say('staff.webhook-add')}</button></div>
    <ul class="states">${webhooks.map(
      (each) => html`
      <li class="card ${each.problem ? 'bad' : ''}"><div class="grow"><strong>${each.name}</strong>
        <p class="small">${each.url}</p>
        ${each.own_actions ? html`<p class="small">${say('staff.webhook-gets-own')}</p>` : nothing}
        ${each.problem ? html`<p>${say('staff.webhook-off', { problem: each.problem })}</p>` : nothing}</div>
        <div class="row"><button @click=${() => test(each)}>${say('staff.webhook-test')}</button>
          <button @click=${() => showDialog(() => webhookForm(each))}>${say('staff.webhook-again')}</button>
          ${
            each.problem
              ? nothing
              : html`<button @click=${() => showDialog(() => replayForm(each))}>${say('staff.webhook-replay')}</button>`
          }
          <button @click=${() => showDialog(() => removalForm(each))}>${say('staff.remove')}</button></div></li>`,
    )}</ul>
  </section>`;

/** @param {Webhook} webhook */
const path = (webhook) => `/v1/webhooks/${encodeURIComponent(webhook.name ?? '')}`;

/** @param {Webhook} webhook */
const test = (webhook) =>
  attempt(async () => {
    const { problem } = await ask(`${path(webhook)}:test`, { verb: 'POST', body: {} });
    if (problem) {
      throw new Problem(400, { detail: problem });
    }
  }, say('staff.said-test'));

/** @param {Webhook} [oldWebhook] the webhook to replace */
const webhookForm = (oldWebhook) =>
  form(
    say('staff.webhook-add'),
    [
      field(say('field.name'), 'name', oldWebhook?.name, { isNeeded: true, max: 50, focus: true, hint: 'sms' }),
      field(say('staff.address'), 'url', oldWebhook?.url, { isNeeded: true, type: 'url', max: 500, hint: 'https://' }),
      field(say('staff.webhook-token'), 'token', '', { max: 4096 }),
      checkbox(say('staff.webhook-own'), 'own', oldWebhook?.own_actions),
    ],
    {
      text: say('staff.webhook-add'),
      send: async ({ name, url, token, own: includesOwnActions }) => {
        const kinds = webhooks.find((each) => each.name === name)?.extra_kinds; // kept if it is added again
        const body = {
          name,
          url,
          extra_kinds: kinds,
          token: token || undefined,
          own_actions: Boolean(includesOwnActions),
        };
        const addedWebhook = await ask('/v1/webhooks', { verb: 'POST', body });
        await refresh();
        showDialog(() =>
          form(
            say('staff.webhook-key'),
            html`
      <p>${say('staff.webhook-key-how')}</p><p>${copyableText(addedWebhook.secret)}</p>`,
          ),
        );
      },
    },
  );

/** @param {Webhook} webhook */
const replayForm = (webhook) =>
  form(
    say('staff.webhook-replay'),
    [field(say('staff.from'), 'day', '', { isNeeded: true, type: 'date', focus: true })],
    {
      text: say('staff.webhook-replay'),
      send: async ({ day }) => {
        /** @type {string | undefined} */
        let from = toInstant(day, '00:00').toISOString();
        while (from) {
          from = (await ask(`${path(webhook)}:replay`, { verb: 'POST', body: { from_time: from } })).next_time;
        }
        dismissDialog();
      },
      said: say('staff.said-retry'),
    },
  );

/** @param {Webhook} webhook */
const removalForm = (webhook) =>
  form(say('staff.webhook-remove', { name: webhook.name ?? '' }), nothing, {
    text: say('staff.remove'),
    send: async () => {
      await ask(path(webhook), { verb: 'DELETE' });
      dismissDialog();
      await refresh();
    },
  });
