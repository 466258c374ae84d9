/** The notices for students on the "Today" page, and the form that writes one. */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { formatDeadline, isoDate, isoTime, libraryNow, parseTime, toInstant } from '../../shared/base/times.js';
import { say } from '../../shared/base/words.js';
import { linkedText } from '../../shared/ui/linked-text.js';
import { noticesOf } from '../../shared/ui/public-notices.js';
import { field, form, inputValue, select } from '../common/components.js';
import { attempt, branchName, desk, dismissDialog, may, show, showDialog, worksEverywhere } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { conflictText, guardedSave } from '../common/guarded-save.js';

/** @typedef {import('../../shared/ui/public-notices.js').PublicNotice} PublicNotice */

/** The server's limit, `TextRule.PUBLIC_NOTICE`. */
const textCharactersMax = 200;

/** @type {PublicNotice[]} */
let notices = [];

export async function loadPublicNotices() {
  notices = (await ask('/v1/publicNotices')).public_notices;
}

/** @param {string} branch empty for the whole library */
const mayWriteFor = (branch) => may('manage') && (Boolean(branch) || worksEverywhere());

/** @param {string} branch */
const placeName = (branch) => (branch ? branchName() : say('staff.all-libraries'));

export function publicNoticesCard() {
  const current = noticesOf(notices, ['', desk.branch]);
  const unusedPlace = [desk.branch, ''].find((each) => mayWriteFor(each) && !noticesOf(notices, [each]).length);
  return current.length || unusedPlace !== undefined
    ? html`
    <section class="card public-notices"><h2>${say('notice.title')}</h2>
      <ul>${current.map(noticeItem)}${
        unusedPlace === undefined
          ? nothing
          : html`<li><button class="write" @click=${() => openForm(unusedPlace)}>${say('notice.write')}</button></li>`
      }</ul></section>`
    : nothing;
}

/** @param {PublicNotice} notice */
function noticeItem({ branch, text, end_time: end }) {
  const id = `notice-of-${branch ? 'branch' : 'library'}`;
  const remove = () => attempt(() => noticeSaver()({ branch, text: '' }), say('notice.said-removed'));
  return html`
    <li><h3 id=${id} dir="auto">${linkedText(text)}</h3>
      <p class="small">${say('notice.shown', { place: placeName(branch), time: formatDeadline(end) })}</p>
      ${
        mayWriteFor(branch)
          ? html`<div class="row">
        <button aria-describedby=${id} @click=${() => openForm(branch)}>${say('staff.change')}</button>
        <button class="remove" aria-describedby=${id} @click=${remove}>${say('staff.remove')}</button></div>`
          : nothing
      }</li>`;
}

/** @typedef {(body: {branch: string, text: string, end_time?: Date}) => Promise<void>} Save empty text removes it */

/**
 * Returns the function that saves a notice. It warns before it replaces one that a colleague writes from now on.
 * @returns {Save}
 */
function noticeSaver() {
  let seen = notices;
  return async (body) => {
    const reload = async () => {
      await loadPublicNotices();
      const [before, text] = [seen, notices].map((all) => noticesOf(all, [body.branch])[0]?.text);
      const isConflict = text && text !== before && text !== body.text;
      seen = notices;
      return { conflict: conflictText(isConflict ? [[say('notice.text'), text]] : []) };
    };
    const saved = await guardedSave(reload, () => ask('/v1/publicNotices:set', { verb: 'POST', body }));
    notices = [...notices.filter(({ branch }) => branch !== saved.branch), saved];
  };
}

/** Opens the form for a place, with its current notice if it has one. @param {string} firstBranch */
function openForm(firstBranch) {
  const [opened] = noticesOf(notices, [firstBranch]);
  const end = opened ? parseTime(opened.end_time) : toInstant(isoDate(libraryNow()), '23:59');
  const places = (opened ? [firstBranch] : [desk.branch, ''].filter(mayWriteFor)).map((id) => ({
    id,
    text: placeName(id),
  }));
  const save = noticeSaver();
  let branch = firstBranch;
  const choosePlace = (/** @type {Event} */ event) => {
    branch = inputValue(event);
    show();
  };
  showDialog(() => {
    // The other place may have a notice, or a colleague may have written one since the form was opened.
    const replaced = noticesOf(notices, [branch]).find(({ text }) => text !== opened?.text);
    return form(
      say('notice.title'),
      html`
      ${field(say('notice.text'), 'text', opened?.text, {
        isNeeded: true,
        max: textCharactersMax,
        hint: say('notice.example'),
      })}
      <p class="small">${say('notice.is-public', { max: textCharactersMax })}</p>
      ${select(say('notice.place'), 'branch', places, firstBranch, choosePlace)}
      <div class="pair">
        ${field(say('notice.end-date'), 'date', isoDate(end), { type: 'date', isNeeded: true })}
        ${field(say('staff.time'), 'time', isoTime(end), { type: 'time', isNeeded: true })}</div>
      <div role="status">${
        replaced ? html`<p class="warning">${say('notice.replaces', { text: replaced.text })}</p>` : nothing
      }</div>`,
      { text: say('notice.publish'), send: (values) => publish(values, save) },
    );
  });
}

/** @param {Record<string, string>} values @param {Save} save */
async function publish({ branch, text, date, time }, save) {
  const end = /^\d{4}-/.test(date) && toInstant(date, time); // a date field allows longer years
  if (!text) {
    feedback.showProblem(say('notice.text-missing'));
  } else if (!end || end <= libraryNow()) {
    feedback.showProblem(say('notice.end-past'));
  } else {
    await save({ branch, text, end_time: end });
    feedback.confirm(say('notice.said-published'));
    dismissDialog();
  }
}
