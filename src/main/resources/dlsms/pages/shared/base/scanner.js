/** Recognizes a card scanner, which acts as a keyboard but types faster than a person. */

/** The longest average time between the keys of a scan. Fast typists need about twice as long. */
const keyMillisMax = 50;

/** A longer pause separates two inputs. */
const pauseMillis = 500;

const lengthMin = 4;

/** @typedef {Pick<KeyboardEvent, 'key' | 'timeStamp' | 'repeat'>} KeyPress */

export class ScanDetector {
  constructor() {
    this.text = '';
    this.firstKeyAt = 0;
    this.lastKeyAt = 0;
  }

  /**
   * Records a key press, and returns the scanned text if the key completes a scan.
   * @param {KeyPress} press
   * @returns {string | undefined}
   */
  read({ key, timeStamp, repeat }) {
    if (!this.text || repeat || timeStamp - this.lastKeyAt > pauseMillis) {
      this.text = '';
      this.firstKeyAt = timeStamp;
    }
    this.lastKeyAt = timeStamp;
    if (key !== 'Enter' && key !== 'Tab') {
      this.text += key?.length === 1 ? key : ''; // autofill sends events without a key
      return undefined;
    }
    const { text } = this;
    this.text = '';
    return text.length >= lengthMin && timeStamp - this.firstKeyAt <= text.length * keyMillisMax ? text : undefined;
  }
}
