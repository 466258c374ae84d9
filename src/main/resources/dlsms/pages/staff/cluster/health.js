/** Shows the problems of the latest health checks on every page, to those who may operate the cluster. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { say } from '../../shared/base/words.js';
import { loadOptional, may } from '../common/desk.js';

/** @typedef {import('../common/desk.js').Schemas['Finding']} Finding */

const pollMillis = 300_000;

export const health = { findings: /** @type {Finding[]} */ ([]), askedAt: 0 };

/** @param {string} word a topic or a severity */
export const doctorText = (word) => say(/** @type {import('../../shared/base/words.js').Text} */ (`doctor.${word}`));

export function refreshHealth() {
  if (may('operate') && Date.now() - health.askedAt >= pollMillis) {
    health.askedAt = Date.now();
    loadOptional(async () => {
      health.findings = (await ask('/v1/cluster/diagnosis?latest=true')).findings;
    });
  }
}

export function healthNotice() {
  const problems = may('operate') ? health.findings.filter((each) => each.severity === 'problem') : [];
  const topics = [...new Set(problems.map((each) => doctorText(each.topic)))];
  return topics.length
    ? html`<p class="health no-print">
    ${say('doctor.notice', { topics: topics.join(', ') })} <a href="#cluster">${say('doctor.details')}</a></p>`
    : nothing;
}

setInterval(() => !document.hidden && refreshHealth(), pollMillis / 5);
