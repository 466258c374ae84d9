/** The page section in which visitors verify an allocation themselves. */

import { html, nothing } from '../lib/lit-html.js';
import { saveFile } from '../shared/base/save-file.js';
import { copyableText } from '../shared/ui/copy.js';
import { helpLink } from '../shared/ui/help.js';
import { canonicalNumber, decidingSource } from './list.js';
import { verifyDraw } from './verify.js';
import { formatNumber, sourceLink, drawText } from './words.js';

/** @typedef {'hash' | 'number'} Compared */

export class DrawCheck {
  /**
   * @param {import('./record.js').DrawRecord} record
   * @param {() => void} show renders the page
   */
  constructor(record, show) {
    this.record = record;
    this.show = show;
    this.isRunning = false;
    this.progress = 0;
    /** @type {import('./verify.js').Finding[]} */
    this.findings = [];
    this.failure = '';
    this.pasted = { hash: '', number: '' };
  }

  async run() {
    if (this.isRunning) {
      return;
    }
    Object.assign(this, { isRunning: true, progress: 0, findings: [], failure: '' });
    this.show();
    try {
      this.findings = await verifyDraw(this.record, (fractionDone) => {
        this.progress = fractionDone;
        this.show();
      });
    } catch (error) {
      this.failure = drawText('check.failed', { error: String(error) });
    }
    this.isRunning = false;
    this.show();
  }

  section() {
    const { draw, allocation, isDrawn } = this.record;
    return draw.list
      ? html`
      <section class="card" id="check" aria-labelledby="check-title">
        <h2 id="check-title">${drawText('check.title')}</h2>
        <p>${drawText(isDrawn ? 'check.about' : 'check.about-list')}</p>
        ${
          isSecureContext
            ? html`<button class="main wide" aria-disabled=${this.isRunning} @click=${() => this.run()}>
          ${drawText(isDrawn ? 'check.run' : 'check.run-list')}</button>`
            : html`<p class="warning">${drawText('check.needs-https')}</p>`
        }
        <div role="status">${this.verdict()}</div>
        ${
          this.isRunning
            ? html`<progress aria-label=${drawText('check.running')} value=${this.progress}></progress>`
            : nothing
        }
        ${
          this.findings.length
            ? html`<ul class="findings">${this.findings.map((each) => this.findingItem(each))}</ul>`
            : nothing
        }
        <h3>${drawText('compare.title')}</h3>
        <p>${drawText('compare.about')}</p>
        ${this.comparison('hash')}
        ${
          isDrawn
            ? html`${this.comparison('number')}
          <small>${drawText('compare.source')} ${sourceLink(decidingSource(allocation))}</small>`
            : nothing
        }
        ${this.downloads()}
      </section>`
      : nothing;
  }

  verdict() {
    if (this.isRunning || this.failure) {
      return html`<p class=${this.failure ? 'verdict differs' : ''}>${this.failure || drawText('check.running')}</p>`;
    }
    const isMatch = this.findings.every((each) => !each.differences.length);
    return this.findings.length
      ? html`<p class=${isMatch ? 'verdict agrees' : 'verdict differs'}>
      ${drawText(!isMatch ? 'check.differs' : this.record.isDrawn ? 'check.agrees' : 'check.list-agrees')}</p>`
      : nothing;
  }

  /** @param {import('./verify.js').Finding} finding */
  findingItem({ step, differences }) {
    const { list, draw } = this.record;
    const counts = {
      tickets: formatNumber(list.tickets.length),
      places: formatNumber(list.places.length),
      rounds: formatNumber(draw.rounds),
    };
    return differences.length
      ? html`
      <li class="differs" data-step=${step}><b>${drawText(`fails.${step}`)}</b>
        <ul>${differences.map((each) => html`<li>${each}</li>`)}</ul></li>`
      : html`<li class="agrees" data-step=${step}>${drawText(`holds.${step}`, counts)}</li>`;
  }

  /** @param {Compared} valueKind */
  comparison(valueKind) {
    const { allocation } = this.record;
    const source = decidingSource(allocation);
    const pastedText = this.pasted[valueKind];
    const value = canonicalNumber(pastedText, valueKind === 'hash' ? { ...source, count: 0 } : source);
    const isMatch = value === (valueKind === 'hash' ? allocation.list_sha256 : allocation.number);
    const invalidInputKey = valueKind === 'number' && source.count ? 'compare.not-whole' : 'compare.not-hex';
    const message = drawText(value ? `compare.${isMatch ? 'same' : 'other'}-${valueKind}` : invalidInputKey, {
      count: source.count,
    });
    return html`
      <div class="comparison" id=${`compare-${valueKind}`}>
        <label>${drawText(`compare.${valueKind}`)}<input autocomplete="off" autocapitalize="off" spellcheck="false"
          @input=${(/** @type {Event} */ event) => {
            this.pasted[valueKind] = /** @type {HTMLInputElement} */ (event.target).value;
            this.show();
          }}></label>
        <p role="status" class=${!value ? 'small' : isMatch ? 'agrees' : 'differs'}>
          ${pastedText.trim() ? message : nothing}</p>
      </div>`;
  }

  downloads() {
    const { draw, allocation, isDrawn } = this.record;
    const [list, record] = [`list-${allocation.id}.txt`, `draw-${allocation.id}.json`];
    return html`
      <h3>${drawText('files.title')}</h3>
      <p class="buttons">
        <button class="save-list" @click=${() => saveFile(list, new Blob([draw.list], { type: 'text/plain' }))}>
          ${drawText('files.list')}</button>
        <button class="save-record"
          @click=${() => saveFile(record, new Blob([JSON.stringify(draw)], { type: 'application/json' }))}>
          ${drawText('files.record')}</button>
      </p>
      <p>${drawText('files.hash')}${copyableText(`sha256sum ${list}`)}</p>
      ${
        isDrawn
          ? html`<p>${drawText('files.python')} ${helpLink('docs/using/check-draw.py', 'check-draw.py')}
            ${copyableText(`python3 check-draw.py ${record}`)}</p>`
          : nothing
      }`;
  }
}
