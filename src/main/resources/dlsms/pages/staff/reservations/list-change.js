/** The dialog that cancels or moves the ticked reservations, or withdraws their no-shows, after one preview. */

import { html, nothing } from '../../lib/lit-html.js';
import { Problem } from '../../shared/api/api.js';
import { refusalText } from '../../shared/api/refusals.js';
import { previewChanges, sendChanges } from '../../shared/api/reservation-changes.js';
import { formatDayAndTime, inZone, parseTime } from '../../shared/base/times.js';
import { say, sayCount } from '../../shared/base/words.js';
import { Read, whenLoaded } from '../../shared/ui/view-state.js';
import { form, inputValue, reasonField, select } from '../common/components.js';
import { anyPlaceName, desk, dismissDialog, loadOptional, show, showDialog } from '../common/desk.js';
import * as feedback from '../common/feedback.js';
import { recipientText, recipientsText } from '../common/recipients.js';
import { refusalLabel } from '../common/refusal-labels.js';
import { seatChoice, SeatPicker } from '../common/seat-picker.js';
import { seatText } from './list-columns.js';
import { reloadList } from './list-data.js';
import { deskLibrary, loadLibrary } from './reservation-change.js';
import { userName } from './reservation.js';

/** @typedef {'cancel' | 'move' | 'withdraw'} Kind */
/** @typedef {import('./list-data.js').Row} Row */
/** @typedef {import('../common/desk.js').Schemas['ChangeReservationsResponse']} Preview */
/** @typedef {Preview['previews'][0]} Entry */

/** @param {Kind} kind @param {Row[]} rows @param {() => void} onDone */
export function openListChange(kind, rows, onDone) {
  showDialog(new ListChange(kind, rows, onDone).view);
}

class ListChange {
  /** @param {Kind} kind @param {Row[]} rows @param {() => void} onDone */
  constructor(kind, rows, onDone) {
    this.kind = kind;
    this.rows = rows;
    this.onDone = onDone;
    this.isOnePerson = rows.every((each) => each.user_id === rows[0].user_id);
    /** @type {SeatPicker | undefined} undefined for any similar seat */
    this.picker = undefined;
    /** @type {{key: string, read: Read<Preview>} | undefined} */
    this.latest = undefined;
    /** The library in which staff can name a seat: that of the rows, if they have only one. */
    this.branch = rows.every((each) => each.branch === rows[0].branch) ? rows[0].branch : desk.branch;
    this.library = new Read(
      () => (this.branch === desk.branch ? Promise.resolve(deskLibrary()) : loadLibrary(this.branch)),
      {
        run: loadOptional,
        isShown: () => desk.dialog === this.view,
      },
    );
    this.view = () => this.render();
  }

  /** What happens to each reservation. Undefined until staff have chosen the seat. */
  get change() {
    if (this.kind !== 'move') {
      return this.kind === 'cancel' ? { cancel: true } : { withdraw_no_show: true };
    }
    if (!this.picker) {
      return { similar_seat: true };
    }
    return this.picker.chosen ? { seat_id: this.picker.chosen } : undefined;
  }

  /** @param {number[]} ids */
  changesOf(ids) {
    return ids.map((id) => ({ reservation_id: id, ...this.change }));
  }

  /** Returns the preview of the current choice, which starts to load when the choice changes. */
  currentPreview() {
    const key = JSON.stringify(this.change);
    if (!this.change) {
      this.latest = undefined;
    } else if (key !== this.latest?.key) {
      const changes = this.changesOf(this.rows.map((each) => each.id));
      /** @type {Read<Preview>} */
      const read = new Read(() => previewChanges(changes), {
        run: loadOptional,
        isShown: () => desk.dialog === this.view && read === this.latest?.read,
      });
      this.latest = { key, read };
      read.start();
    }
    return this.latest?.read;
  }

  render() {
    const { kind } = this;
    const read = this.currentPreview();
    const preview = read?.value;
    const allowedCount = preview?.previews.filter((each) => each.allowed).length ?? 0;
    const reason = reasonField(say(kind === 'cancel' ? 'list.cancel-reason-hint' : 'staff.reason-hint'));
    return form(
      sayCount(`list.${kind}`, this.rows.length),
      html`
        ${kind === 'move' ? this.targetFields() : nothing}${reason}
        <div class="list-preview" role="status" tabindex="0">
          ${read ? whenLoaded(read, (value) => this.effects(value)) : nothing}</div>
        <p class="small">${preview && allowedCount ? this.recipientsText(preview) : ''}</p>`,
      preview && allowedCount
        ? { text: sayCount(`list.${kind}`, allowedCount), send: (values) => this.send(preview, values.reason) }
        : undefined,
      html`<button type="button" @click=${dismissDialog}>${say('staff.back')}</button>`,
    );
  }

  targetFields() {
    const choices = [
      {
        id: 'similar',
        text: say(this.rows.every((each) => each.group_room) ? 'list.similar-room' : 'list.similar-seat'),
      },
      { id: 'named', text: say('list.named-seat', { library: anyPlaceName({ branch: this.branch }) }) },
    ];
    const choose = (/** @type {Event} */ event) => {
      this.picker = inputValue(event) === 'named' ? new SeatPicker() : undefined;
      if (this.picker) {
        this.library.start();
      }
      show();
    };
    const { picker } = this;
    const seatChoices = () => (this.library.value?.seats() ?? []).map((seat) => seatChoice(seat));
    return html`<div class="pair">${select(say('list.move-to'), 'target', choices, 'similar', choose)}
      ${picker ? whenLoaded(this.library, () => picker.render(say('staff.seat'), seatChoices())) : nothing}</div>`;
  }

  /** @param {Preview} preview */
  effects({ previews }) {
    const lines = previews.map((entry, at) => ({ entry, row: this.rows[at] }));
    const allowed = lines.filter(({ entry }) => entry.allowed);
    const named = this.kind === 'move' || !this.isOnePerson ? allowed : [];
    const refused = lines.filter(({ entry }) => !entry.allowed);
    const seatedCount = allowed.filter(({ row }) => row.status === 'CHECKED_IN').length;
    /** @param {string} title @param {typeof lines} listed */
    const group = (title, listed) => html`<p><b>${title}</b></p>
      ${listed.length ? html`<ul>${listed.map(({ entry, row }) => this.line(entry, row))}</ul>` : nothing}`;
    return html`
      ${seatedCount ? html`<p class="warning">${sayCount('list.checked-in', seatedCount)}</p>` : nothing}
      ${refused.length ? group(sayCount('list.stay', refused.length), refused) : nothing}
      ${allowed.length ? group(sayCount(`list.can-${this.kind}`, allowed.length), named) : nothing}`;
  }

  /** @param {Entry} entry @param {Row} row */
  line({ refusal, after, overridden }, row) {
    return inZone(row.zone, () => {
      const subject = [formatDayAndTime(parseTime(row.start_time)), seatText(row), !this.isOnePerson && userName(row)];
      const places = after && [
        after.area !== row.area && anyPlaceName(after),
        after.branch !== row.branch && anyPlaceName({ branch: after.branch }),
      ];
      const outcome = after
        ? say('list.moves-to', { seat: [seatText(after), ...(places ?? [])].filter(Boolean).join(' · ') })
        : refusal && refusalText({ ...refusal, detail: refusal.text });
      const rules = [...new Set(overridden.map((each) => refusalLabel(each.reason)))].join(', ');
      return html`<li>${subject.filter(Boolean).join(' · ')}${outcome ? `: ${outcome}` : ''}
        ${rules ? html`<span class="overrides">${say('staff.overrides', { rules })}</span>` : nothing}</li>`;
    });
  }

  /** @param {Preview} preview */
  recipientsText({ recipients }) {
    const [first] = this.rows;
    const count = recipients ? recipients.mail_count + recipients.push_only_count + recipients.page_only_count : 0;
    return recipients && count === 1 && this.isOnePerson && first.user_id
      ? recipientText(userName(first), recipients)
      : recipientsText(recipients);
  }

  /** Makes the changes that the preview allowed. If that is outdated, shows the new one. @param {Preview} preview */
  async send(preview, reason = '') {
    const ids = preview.previews.filter((each) => each.allowed).map((each) => each.reservation_id);
    try {
      await sendChanges(this.changesOf(ids), preview.preview_token, { reason });
    } catch (error) {
      if (error instanceof Problem && error.reason === 'PREVIEW_OUTDATED') {
        await this.latest?.read.start();
      }
      throw error;
    }
    this.onDone();
    dismissDialog();
    feedback.confirm(sayCount(`list.said-${this.kind}`, ids.length));
    await reloadList();
  }
}
