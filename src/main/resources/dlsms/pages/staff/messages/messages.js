/** Shows the queue of unsent messages, and the webhooks that notify the university's systems. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask, Problem } from '../../shared/api/api.js';
import { formatClock, toInstant, formatShortDay, parseTime } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { copyableText } from '../../shared/ui/copy.js';
import { checkbox, field, form, mailOffNotice } from '../common/components.js';
import { attempt, dismissDialog, refreshInBackground, showDialog, show } from '../common/desk.js';
import { loadPageData, withPageData } from '../common/view-state.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */
/** @typedef {Schemas['Webhook']} Webhook */

const state = {
  /** @type {Schemas['WaitingMessage'][]} */
  waiting: [],
  total: 0,
  sent: 0,
  dropped: 0,
  /** @type {Webhook[]} */
  webhooks: [],
  mailProblem: '',
  isMailOff: false,
};

async function read() {
  const [queue, webhookResponse] = await Promise.all([ask('/v1/waitingMessages'), ask('/v1/webhooks')]);
  Object.assign(state, { waiting: queue.messages, total: queue.total, webhooks: webhookResponse.webhooks });
  state.isMailOff = queue.mail_off;
  Object.assign(state, { sent: Number(queue.sent ?? 0), dropped: Number(queue.dropped ?? 0) });
}

const refresh = () => refreshInBackground(read);

/**
 * Checks the mail server. A node waits up to 8 seconds for it, so the check has its own request and a longer timeout.
 */
async function checkMail() {
  const checkResult = await ask('/v1/waitingMessages?check_mail_server=true', { millisMax: 12_000 }).catch(() => ({}));
  state.mailProblem = checkResult.mail_problem ?? '';
  show();
}

/** @type {import('../common/desk.js').Page} */
export const messagesPage = {
  enter: () => {
    loadPageData(read);
    checkMail();
  },
  view: () => html`
    <div class="title"><h1>${say('staff.messages')}</h1>
      ${
        failedMessages().length
          ? html`<button class="main" @click=${retry}>${say('staff.messages-retry')}</button>`
          : nothing
      }
    </div>
    ${
      state.mailProblem
        ? html`<p class="alert" role="alert"><span><strong>${say('staff.mail-down')}</strong>
      <span lang="en">${state.mailProblem}</span></span></p>`
        : nothing
    }
    ${withPageData(
      () => html`
      ${state.isMailOff ? mailOffNotice() : nothing}
      <p class="lead">${state.total ? sayCount('staff.messages-wait', state.total) : say('staff.messages-none')}</p>
      <p class="totals">${say('staff.messages-totals', { sent: state.sent, dropped: state.dropped })}</p>
      ${failedMessages().length ? queue() : nothing}
      ${webhooks()}`,
    )}`,
};

const failedMessages = () => state.waiting.filter((each) => each.attempts);

const retry = () =>
  attempt(async () => {
    let sentCount;
    do {
      sentCount = (await ask('/v1/waitingMessages:retry', { verb: 'POST', body: {} })).messages;
    } while (sentCount);
    await refresh();
    checkMail();
  }, say('staff.said-retry'));

/** @param {string | undefined} text */
const formatTime = (text) => `${formatShortDay(parseTime(text))} ${formatClock(parseTime(text))}`;

const queue = () => html`
  <div class="sheets" tabindex="0" role="region" aria-label=${say('staff.messages')}><table class="table">
    <thead><tr><th scope="col">${say('staff.message-by')}</th><th scope="col">${say('staff.message-next')}</th>
      <th scope="col">${say('staff.message-problem')}</th></tr></thead>
    <tbody>${failedMessages().map(
      (each) => html`<tr><td>${each.channel}</td><td>${formatTime(each.next_attempt_time)}</td>
      <td>${each.problem}</td></tr>`,
    )}</tbody></table></div>`;

const webhooks = () => html`
  <section class="webhooks"><div class="title"><h2 class="grow">${say('staff.webhooks')}</h2>
    <button @click=${() => showDialog(() => webhookForm())}>${say('staff.webhook-add')}</button></div>
    <p class="small">${say('staff.webhooks-how')}</p>
    <ul class="states">${state.webhooks.map(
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
        const kinds = state.webhooks.find((each) => each.name === name)?.extra_kinds; // kept if it is added again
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
