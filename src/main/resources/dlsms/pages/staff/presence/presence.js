/** Shows whether proof of presence works in each area, and creates the keys for screens and gates. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../api.js';
import { calendarDay, date, time } from '../../times.js';
import { say } from '../../words.js';
import { areaName, attempt, desk, may, open, path, show } from '../desk.js';
import { areaChoices, field, form, select, value } from '../parts.js';
import { dayAndTime } from '../reservations/reservation.js';
import { draft } from '../settings/rule-draft.js';

/** @typedef {import('../desk.js').Schemas} Schemas */

/** @type {Partial<Schemas['PresenceStatus']>} */
let status = {};

export async function refreshPresence() {
  const { branch } = desk;
  const answer = await ask(`${path(branch)}/presence`);
  if (branch === desk.branch) {
    status = answer;
  }
}

export function presenceCheck() {
  const areas = (status.areas ?? []).filter((each) => !draft.scope.area || each.area === draft.scope.area);
  return html`
    <div class="presence"><h3>${say('staff.presence-today')}</h3>
      <p>${say('staff.your-address', { address: status.caller_address ?? '' })}</p>
      <ul>${areas.map((each) => html`
        <li class=${each.suspend_time ? 'off' : ''}><b>${areaName(each.area)}</b> · ${standing(each)}</li>`)}</ul>
      <p class="small">${say('staff.networks-how')}</p>
      <div class="adding">
        <button type="button" @click=${() => attempt(refreshPresence)}>${say('staff.look-again')}</button>
        ${may('administer') ? html`
          <button type="button" @click=${makeKey}>${say('staff.make-key')}</button>` : nothing}</div></div>`;
}

/** @param {Schemas['AreaPresence']} area */
function standing(area) {
  const screens = area.suspend_time ? say('staff.screens-silent', { time: dayAndTime(area.suspend_time) })
    : area.screen_time ? say('staff.screens-seen', { time: dayAndTime(area.screen_time) })
      : area.presence === 'code' ? say('staff.screens-unseen') : '';
  const network = area.caller_in_networks ? say('staff.in-networks')
    : area.presence === 'network' ? say('staff.not-in-networks') : '';
  const rule = area.presence === 'desk' ? say('staff.desk-needed')
    : area.presence === 'none' ? say('staff.no-proof-needed') : '';
  return [rule, network, screens].filter(Boolean).join(' ');
}

function makeKey() {
  let kind = 'SCREEN';
  const kinds = [{ id: 'SCREEN', text: say('staff.device-screen') }, { id: 'GATE', text: say('staff.device-gate') }];
  const places = [{ id: '', text: say('staff.whole-library') }, ...areaChoices()];
  open(() => form(say('staff.make-key'), html`
    ${field(say('staff.device-name'), 'name', '', { isNeeded: true, max: 60, focus: true })}
    ${select(say('staff.device'), 'kind', kinds, kind, (event) => { kind = value(event); show(); })}
    ${kind === 'SCREEN' ? select(say('staff.device-area'), 'area', places, draft.scope.area) : nothing}
    ${field(say('staff.key-days'), 'days', 365, { type: 'number', least: 1, isNeeded: true })}`, {
    text: say('staff.make-key-now'),
    send: async ({ name, area, days }) => {
      const body = { name, kind, branch: desk.branch, area, days: Number(days) };
      const made = await ask('/v1/deviceKeys', { verb: 'POST', body });
      open(() => keyOf(name, kind === 'SCREEN', made));
      /** @type {HTMLElement | null} */ (document.querySelector('dialog .close'))?.focus();
    },
  }));
}

/** @param {string} name @param {boolean} isScreen @param {Schemas['DeviceKey']} made */
const keyOf = (name, isScreen, { key = '', expire_time: expires }) => form(say('staff.key-of', { name }), html`
  <p>${say(isScreen ? 'staff.screen-key-how' : 'staff.gate-key-how')}</p>
  <code class="device-key">${isScreen ? `${location.origin}/hall/here.html#key=${key}` : key}</code>
  <p>${say('staff.key-once', { day: calendarDay(date(time(expires))) })}</p>
  <p>${say('staff.key-withdraw', { account: `api:${name}` })}</p>`);
