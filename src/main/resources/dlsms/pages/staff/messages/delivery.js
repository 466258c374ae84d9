/** The state of email and push, and for operators the queue of unsent messages. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatClock, formatShortDay, parseTime } from '../../shared/base/times.js';
import { sayCount, say } from '../../shared/base/words.js';
import { attempt, may, refreshInBackground, show } from '../common/desk.js';

/** @typedef {{mail: boolean, push: boolean}} Channels */

/** @type {import('../common/desk.js').Schemas['ListWaitingMessagesResponse']} */
let queue;

let mailProblem = '';

export async function loadQueue() {
  queue = await ask('/v1/waitingMessages');
}

/** @returns {Channels} */
export const queueChannels = () => ({ mail: !queue.mail_off, push: Boolean(queue.sends_push) });

/**
 * Checks the mail server. A node waits up to 8 seconds for it, so the check has its own request and a longer timeout.
 */
export async function checkMail() {
  const checkResult = await ask('/v1/waitingMessages?check_mail_server=true', { millisMax: 12_000 }).catch(() => ({}));
  mailProblem = checkResult.mail_problem ?? '';
  show();
}

/** @param {Channels} channels */
export function deliveryCard({ mail, push }) {
  const problem = may('operate') ? mailProblem : '';
  const failed = may('operate') ? queue.messages.filter((each) => each.attempts) : [];
  const sentences = [say(mail ? 'staff.mail-on' : 'staff.mail-off'), say(push ? 'staff.push-on' : 'staff.push-off')];
  return html`
    <section class="card delivery ${mail ? '' : 'mail-off'}">
      <div class="row"><i class=${mail && !problem && !failed.length ? 'works' : ''}></i>
        <div class="grow"><p>${mail && push ? say('staff.mail-and-push-on') : sentences.join(' ')}</p>
          ${may('operate') ? totals() : nothing}</div>
        ${failed.length ? html`<button @click=${retry}>${say('staff.messages-retry')}</button>` : nothing}</div>
      ${
        problem
          ? html`<p class="alert" role="alert"><span><strong>${say('staff.mail-down')}</strong>
        <span lang="en">${problem}</span></span></p>`
          : nothing
      }
      ${failed.length ? failureTable(failed) : nothing}</section>`;
}

const totals = () => html`
  <p class="small totals">${queue.total ? sayCount('staff.messages-wait', queue.total) : say('staff.messages-none')}
    ${say('staff.messages-totals', { sent: Number(queue.sent ?? 0), dropped: Number(queue.dropped ?? 0) })}</p>`;

const retry = () =>
  attempt(async () => {
    let sentCount;
    do {
      sentCount = (await ask('/v1/waitingMessages:retry', { verb: 'POST', body: {} })).messages;
    } while (sentCount);
    await refreshInBackground(loadQueue);
    checkMail();
  }, say('staff.said-retry'));

/** @param {string | undefined} text */
const formatTime = (text) => `${formatShortDay(parseTime(text))} ${formatClock(parseTime(text))}`;

/** @param {import('../common/desk.js').Schemas['WaitingMessage'][]} failed */
const failureTable = (failed) => html`
  <div class="sheets" tabindex="0" role="region" aria-label=${say('staff.messages')}><table class="table">
    <thead><tr><th scope="col">${say('staff.message-by')}</th><th scope="col">${say('staff.message-next')}</th>
      <th scope="col">${say('staff.message-problem')}</th></tr></thead>
    <tbody>${failed.map(
      (each) => html`<tr><td>${each.channel}</td><td>${formatTime(each.next_attempt_time)}</td>
      <td>${each.problem}</td></tr>`,
    )}</tbody></table></div>`;
