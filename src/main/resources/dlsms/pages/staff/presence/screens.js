/** The page for a branch's devices: the addresses of displays and kiosks, and the keys of all other devices. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatLastDay, parseTime } from '../../shared/base/times.js';
import { language, say } from '../../shared/base/words.js';
import { isRoom } from '../../shared/domain/availability.js';
import { copyableText } from '../../shared/ui/copy.js';
import { areaChoices, checkbox, field, form, seatChoices, select, inputValue } from '../common/components.js';
import { areaName, attempt, desk, may, showDialog, branchPath, show } from '../common/desk.js';
import { isLoaded, loadPageData, reloadPageData, withPageData } from '../common/view-state.js';
import { dayAndTime } from '../reservations/reservation.js';
import { deviceListCard, loadDevices } from './device-list.js';

/** @typedef {import('../common/desk.js').Schemas} Schemas */

/** @type {Schemas['PresenceStatus'] | undefined} */
let status;

/** @type {Schemas['Device'][]} */
let devices = [];

/** The area whose plan the display shows, or empty for the free seats of all areas. */
let displayedArea = '';

async function refresh() {
  const { branch } = desk;
  const answer = branch ? await ask(`${branchPath(branch)}/presence`) : undefined;
  const allDevices = may('administer') ? await loadDevices() : [];
  if (branch === desk.branch) {
    status = answer;
    devices = allDevices;
  }
}

/** @type {import('../common/desk.js').Page} */
export const screensPage = {
  enter() {
    displayedArea = '';
    loadPageData(refresh);
  },
  view() {
    const branch = `branch=${encodeURIComponent(desk.branch)}`;
    return html`
      <div class="title"><h1>${say('screens.title')}</h1>
        <a class="button" href="/hall/codes.html?${branch}">${say('staff.desk-codes')}</a></div>
      <div class="devices">
        <section class="card"><h2>${say('screens.display')}</h2><p>${say('screens.display-how')}</p>
          ${select(say('staff.area'), 'displayed', placeChoices(), displayedArea, (event) => {
            displayedArea = inputValue(event);
            show();
          })}
          ${copyableText(displayAddress())}
          ${
            may('administer')
              ? html`<p><button @click=${openDisplayKeyDialog}>${say('screens.display-key')}</button></p>`
              : html`<p class="small">${say('screens.ask-administrator')}</p>`
          }
        </section>
        <section class="card"><h2>${say('screens.kiosk')}</h2><p>${say('screens.kiosk-how')}</p>
          ${copyableText(`${location.origin}/hall?kiosk&${branch}`)}</section>
        ${withPageData(() => (status ? presenceCard(status) : nothing))}
        ${seatChoices(isRoom).length ? roomDevicesCard() : nothing}
        ${isLoaded() && devices.length ? deviceListCard(devices) : nothing}</div>`;
  },
};

const displayAddress = () =>
  `${location.origin}/hall?branch=${encodeURIComponent(desk.branch)}${
    displayedArea && `&area=${encodeURIComponent(displayedArea)}`
  }`;

/** A display reads what students see, so it gets an API key without staff rights. */
const openDisplayKeyDialog = () =>
  showDialog(() =>
    form(
      say('screens.display-key'),
      html`
    ${field(say('staff.device-name'), 'name', '', { isNeeded: true, max: 50, focus: true })}
    ${field(say('staff.key-days'), 'days', 365, { type: 'number', least: 1, isNeeded: true })}`,
      {
        text: say('staff.make-key-now'),
        send: async ({ name, days }) => {
          const body = { name: `display:${name}`, role: 'STUDENT', staff_of: {}, days: Number(days) };
          const { token, expire_time: expiry } = await ask('/v1/apiKeys', { verb: 'POST', body });
          showKey(name, expiry, { how: say('screens.display-key-how'), text: `${displayAddress()}#key=${token}` });
        },
      },
    ),
  );

const placeChoices = () => [{ id: '', text: say('staff.whole-library') }, ...areaChoices()];

/** @param {Schemas['PresenceStatus']} known */
const presenceCard = ({ areas, caller_address: address }) => html`
  <section class="card presence"><h2>${say('screens.presence')}</h2>
    <p>${say('screens.presence-how')} <a href="#rules">${say('staff.rules')}</a></p>
    <ul>${areas.map(
      (each) => html`
      <li class=${each.suspend_time ? 'off' : ''}><b>${areaName(each.area)}</b> · ${presenceStatus(each)}</li>`,
    )}</ul>
    <p class="small">${say('staff.your-address', { address })}
      ${areas.some((each) => each.presence === 'network') ? say('staff.networks-how') : nothing}</p>
    <div class="row">
      ${
        may('administer')
          ? html`<button class="main" @click=${openKeyDialog}>${say('staff.make-key')}</button>`
          : html`<p class="small">${say('screens.ask-administrator')}</p>`
      }
      <button @click=${() => attempt(refresh)}>${say('staff.look-again')}</button></div></section>`;

/** @param {Schemas['AreaPresence']} area */
function presenceStatus(area) {
  const screens = area.suspend_time
    ? say('staff.screens-silent', { time: dayAndTime(area.suspend_time) })
    : area.screen_time
      ? say('staff.screens-seen', { time: dayAndTime(area.screen_time) })
      : area.presence === 'code'
        ? say('staff.screens-unseen')
        : '';
  const network = area.caller_in_networks
    ? say('staff.in-networks')
    : area.presence === 'network'
      ? say('staff.not-in-networks')
      : '';
  const rule =
    area.presence === 'desk' ? say('staff.desk-needed') : area.presence === 'none' ? say('staff.no-proof-needed') : '';
  return [rule, network, screens].filter(Boolean).join(' ');
}

function openKeyDialog() {
  let kind = 'SCREEN';
  const kinds = [
    { id: 'SCREEN', text: say('staff.device-screen') },
    { id: 'GATE', text: say('staff.device-gate') },
  ];
  showDialog(() =>
    form(
      say('staff.make-key'),
      html`
    ${field(say('staff.device-name'), 'name', '', { isNeeded: true, max: 60, focus: true })}
    ${select(say('staff.device'), 'kind', kinds, kind, (event) => {
      kind = inputValue(event);
      show();
    })}
    ${kind === 'SCREEN' ? select(say('staff.device-area'), 'area', placeChoices()) : nothing}
    ${field(say('staff.key-days'), 'days', 365, { type: 'number', least: 1, isNeeded: true })}`,
      {
        text: say('staff.make-key-now'),
        send: ({ name, area, days }) => createKey({ name, kind, area, days: Number(days) }),
      },
    ),
  );
}

const roomDevicesCard = () => html`
  <section class="card room-devices"><h2>${say('screens.rooms')}</h2><p>${say('screens.rooms-how')}</p>
    ${
      may('administer')
        ? html`<div class="row">
      <button @click=${() => openRoomKeyDialog('DOOR')}>${say('screens.door-key')}</button>
      <button @click=${() => openRoomKeyDialog('CALENDAR')}>${say('screens.calendar')}</button></div>`
        : html`<p class="small">${say('screens.ask-administrator')}</p>`
    }</section>`;

/** @param {'DOOR' | 'CALENDAR'} kind */
function openRoomKeyDialog(kind) {
  const isDoor = kind === 'DOOR';
  showDialog(() =>
    form(
      say(isDoor ? 'screens.door-key' : 'screens.calendar'),
      html`
    ${field(say(isDoor ? 'staff.device-name' : 'screens.calendar-name'), 'name', '', {
      isNeeded: true,
      max: 60,
      focus: true,
    })}
    ${select(say('screens.room'), 'room', seatChoices(isRoom))}
    ${isDoor ? nothing : checkbox(say('screens.calendar-names'), 'names')}
    ${field(say('staff.key-days'), 'days', 365, { type: 'number', least: 1, isNeeded: true })}`,
      {
        text: say('staff.make-key-now'),
        send: ({ name, room, names, days }) =>
          createKey({ name, kind: names ? 'CALENDAR_WITH_NAMES' : kind, seat_id: Number(room), days: Number(days) }),
      },
    ),
  );
}

/** @param {{name: string, kind: string, days: number, area?: string, seat_id?: number}} device */
async function createKey(device) {
  const deviceKey = await ask('/v1/deviceKeys', { verb: 'POST', body: { ...device, branch: desk.branch } });
  showKey(device.name, deviceKey.expire_time, instructions(device.kind, deviceKey));
}

/** @param {string} name @param {string} expiry @param {{how: string, text: string}} instruction */
function showKey(name, expiry, { how, text }) {
  reloadPageData();
  showDialog(() =>
    form(
      say('staff.key-of', { name }),
      html`
    <p>${how}</p>
    ${copyableText(text, 'device-key')}
    <p>${say('staff.key-once', { day: formatLastDay(parseTime(expiry)) })}</p>`,
    ),
  );
  /** @type {HTMLElement | null} */ (document.querySelector('dialog .close'))?.focus();
}

/** @param {string} kind @param {Schemas['DeviceKey']} created */
function instructions(kind, { key = '', calendar_path: calendar }) {
  if (calendar) {
    return { how: say('screens.calendar-how'), text: `${location.origin}${calendar}?language=${language}` };
  }
  return kind === 'SCREEN'
    ? { how: say('staff.screen-key-how'), text: `${location.origin}/hall/here.html#key=${key}` }
    : { how: say(kind === 'DOOR' ? 'screens.door-key-how' : 'staff.gate-key-how'), text: key };
}
