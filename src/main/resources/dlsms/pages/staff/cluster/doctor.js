/** The results of the health checks, as `dlsms doctor` prints them. Topics that need attention are first, and open. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatClock, libraryNow } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { helpLink } from '../../shared/ui/help.js';
import { refreshInBackground, show } from '../common/desk.js';
import { health, doctorText } from './health.js';

/** @typedef {import('../common/desk.js').Schemas['Finding']} Finding */

/** The request timeout. It allows for the up to eight seconds that a node waits for responses from the other nodes. */
const requestMillisMax = 12_000;

/** @type {Record<string, string>} */
const severitySymbols = { problem: '✕', warning: '!', ok: '✓', off: '–' };

const state = { findings: /** @type {Finding[]} */ ([]), time: '', isRunning: false };

/** Runs the checks. The page does not repeat them periodically, because they sign in to external servers. */
export const diagnose = () =>
  refreshInBackground(async () => {
    state.isRunning = true;
    show();
    try {
      state.findings = (await ask('/v1/cluster/diagnosis', { millisMax: requestMillisMax })).findings;
      health.findings = state.findings;
      state.time = formatClock(libraryNow());
    } finally {
      state.isRunning = false;
    }
  });

/** @param {Finding} finding */
const severityRank = (finding) => Object.keys(severitySymbols).indexOf(finding.severity);

export function diagnosisView() {
  const sortedFindings = [...state.findings].sort((one, other) => severityRank(one) - severityRank(other));
  const topics = [...new Set(sortedFindings.map((each) => each.topic))];
  return html`
    <section class="card doctor">
      <div class="row"><h2 class="grow">${say('doctor.title')}</h2>
        <span class="small" role="status">${
          state.isRunning ? say('doctor.running') : state.time && say('doctor.checked', { time: state.time })
        }</span>
        <button @click=${() => state.isRunning || diagnose()}>${say('doctor.again')}</button></div>
      <p class="small">${say('doctor.hint')}</p>
      ${topics.map((name) => topicSection(sortedFindings.filter((each) => each.topic === name)))}
    </section>`;
}

/** @param {Finding[]} findings those of one topic, the most severe first */
function topicSection(findings) {
  const [worstFinding] = findings;
  const needsAttention = ['problem', 'warning'].includes(worstFinding.severity);
  return html`
    <details class=${worstFinding.severity} ?open=${needsAttention}>
      <summary>${doctorText(worstFinding.topic)}
        <span><span aria-hidden="true">${
          severitySymbols[worstFinding.severity]
        }</span> ${doctorText(worstFinding.severity)}</span></summary>
      <ul lang="en">${findings.map(
        (each) => html`
        <li>${each.nodes.length ? html`<b>${each.nodes.join(', ')}:</b>` : nothing} ${withHelpLinks(each.text)}</li>`,
      )}</ul>
    </details>`;
}

/**
 * Turns the paths of the manual in a finding's text into links.
 * @param {string} text
 */
const withHelpLinks = (text) =>
  text.split(/\b(docs\/[a-z/-]+\.md(?:#[a-z0-9-]+)?)/).map((part, index) => (index % 2 ? helpLink(part, part) : part));
