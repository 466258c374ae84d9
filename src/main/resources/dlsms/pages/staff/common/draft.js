/** The unsaved edits of a settings page, which survive visits to other pages. */

import { desk } from './desk.js';
import { changedValues, conflictingFields, conflictText, guardedSave } from './guarded-save.js';

/** @template {Record<string, string | boolean>} T */
export class Draft {
  /** @param {() => Promise<{fields: T, revision?: string}>} fetchSaved */
  constructor(fetchSaved) {
    this.fetchSaved = fetchSaved;
    /** @type {Partial<T>} */
    this.saved = {};
    /**
     * The saved fields with the edits applied.
     * @type {Partial<T>}
     */
    this.values = {};
    /**
     * The edited fields that a colleague has changed too, until this user has been told.
     * @type {Set<string>}
     */
    this.conflicts = new Set();
    /**
     * The id of the user whose draft it is.
     * @type {number | undefined}
     */
    this.editor = undefined;
  }

  /** The fields that this user has changed. */
  get edits() {
    return changedValues(this.saved, this.values);
  }

  /** @param {string} name @param {string | boolean} value */
  edit(name, value) {
    this.values = { ...this.values, [name]: value };
  }

  /** Loads the saved fields, and keeps the edits on top of them. Returns the revision. */
  async load() {
    const { fields, revision } = await this.fetchSaved();
    /** @type {Record<string, unknown>} */
    const edits = this.editor === desk.user?.id ? this.edits : {};
    const conflicts = [...this.conflicts, ...conflictingFields(edits, this.saved, fields)];
    this.conflicts = new Set(conflicts.filter((name) => name in edits && edits[name] !== fields[name]));
    Object.assign(this, { saved: fields, values: { ...fields, ...edits }, editor: desk.user?.id });
    return revision;
  }

  /**
   * Saves the edits on top of colleagues' changes to other fields. What staff type meanwhile remains as an edit.
   * @param {(precondition: object) => Promise<T>} write returns the saved fields
   * @param {(name: string, value: any) => [string, string]} describe returns a field's label, and the value as text
   * @param {{replacesAll?: boolean}} [options] whether the write also replaces the fields that weren't edited
   */
  async save(write, describe, { replacesAll = false } = {}) {
    const reload = async () => {
      const seen = this.saved;
      const revision = await this.load();
      const names = replacesAll ? Object.keys(changedValues(seen, this.saved)) : [...this.conflicts];
      this.conflicts.clear();
      return { revision, conflict: conflictText(names.map((name) => describe(name, this.saved[name]))) };
    };
    await guardedSave(reload, async (precondition) => {
      const sent = this.values;
      const saved = await write(precondition);
      Object.assign(this, { saved, values: { ...saved, ...changedValues(sent, this.values) } });
    });
  }
}
