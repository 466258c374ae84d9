/** The page for a branch's devices: the addresses of displays and kiosks, and the keys of screens and gates. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../api.js';
import { copyable } from '../../copy.js';
import { lastDay, time } from '../../times.js';
import { say } from '../../words.js';
import { areaName, attempt, desk, look, may, open, path, show } from '../desk.js';
import { areaChoices, field, form, select, value } from '../parts.js';
import { dayAndTime } from '../reservations/reservation.js';

/** @typedef {import('../desk.js').Schemas} Schemas */

/** @type {Schemas['PresenceStatus'] | undefined} */
let status;

/** The area whose plan the display shows, or empty for the free seats of all areas. */
let displayed = '';

async function refresh() {
  const { branch } = desk;
  const answer = branch ? await ask(`${path(branch)}/presence`) : undefined;
  if (branch === desk.branch) {
    status = answer;
  }
}

/** @type {import('../desk.js').Page} */
export const screens = {
  enter() {
    status = undefined;
    displayed = '';
    look(refresh);
  },
  view() {
    const branch = `branch=${encodeURIComponent(desk.branch)}`;
    return html`
      <div class="title"><h1>${say('screens.title')}</h1>
        <a class="button" href="/hall/codes.html?${branch}">${say('staff.desk-codes')}</a></div>
      <div class="devices">
        <section class="card"><h2>${say('screens.display')}</h2><p>${say('screens.display-how')}</p>
          ${select(say('staff.area'), 'displayed', places(), displayed,
            (event) => { displayed = value(event); show(); })}
          ${copyable(`${location.origin}/hall?${branch}${displayed && `&area=${encodeURIComponent(displayed)}`}`)}
        </section>
        <section class="card"><h2>${say('screens.kiosk')}</h2><p>${say('screens.kiosk-how')}</p>
          ${copyable(`${location.origin}/hall?kiosk&${branch}`)}</section>
        ${status ? presence(status) : nothing}</div>`;
  },
};

const places = () => [{ id: '', text: say('staff.whole-library') }, ...areaChoices()];

/** @param {Schemas['PresenceStatus']} known */
const presence = ({ areas, caller_address: address }) => html`
  <section class="card presence"><h2>${say('screens.presence')}</h2>
    <p>${say('screens.presence-how')} <a href="#rules">${say('staff.rules')}</a></p>
    <ul>${areas.map((each) => html`
      <li class=${each.suspend_time ? 'off' : ''}><b>${areaName(each.area)}</b> · ${standing(each)}</li>`)}</ul>
    <p class="small">${say('staff.your-address', { address })}
      ${areas.some((each) => each.presence === 'network') ? say('staff.networks-how') : nothing}</p>
    <div class="row">
      ${may('administer') ? html`<button class="main" @click=${makeKey}>${say('staff.make-key')}</button>`
        : html`<p class="small">${say('screens.ask-administrator')}</p>`}
      <button @click=${() => attempt(refresh)}>${say('staff.look-again')}</button></div></section>`;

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
  open(() => form(say('staff.make-key'), html`
    ${field(say('staff.device-name'), 'name', '', { isNeeded: true, max: 60, focus: true })}
    ${select(say('staff.device'), 'kind', kinds, kind, (event) => { kind = value(event); show(); })}
    ${kind === 'SCREEN' ? select(say('staff.device-area'), 'area', places()) : nothing}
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
  ${copyable(isScreen ? `${location.origin}/hall/here.html#key=${key}` : key, 'device-key')}
  <p>${say('staff.key-once', { day: lastDay(time(expires)) })}</p>
  <p>${say('staff.key-withdraw', { account: `api:${name}` })}</p>`);
