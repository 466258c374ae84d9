/**
 * Computes SHA-256. Browsers provide it only over HTTPS or on localhost, so this file includes an implementation of
 * FIPS 180-4 as a fallback.
 */

const encoder = new TextEncoder();

/**
 * Returns the hash as 64 lowercase hex digits, as `sha256sum` prints it.
 * @param {string} text
 */
export async function sha256(text) {
  const bytes = encoder.encode(text);
  const hash = new DataView(crypto.subtle ? await crypto.subtle.digest('SHA-256', bytes) : digest(bytes));
  return Array.from({ length: 8 }, (_, at) =>
    hash
      .getUint32(4 * at)
      .toString(16)
      .padStart(8, '0'),
  ).join('');
}

/** @type {number[]} */
const primes = [];
for (let number = 2; primes.length < 64; number++) {
  if (primes.every((prime) => number % prime)) {
    primes.push(number);
  }
}

/**
 * Returns the first 32 bits of the fractional part of a root. SHA-256 defines its constants this way.
 * @param {number} root
 */
const fraction = (root) => ((root % 1) * 2 ** 32) | 0;

const constants = primes.map((prime) => fraction(Math.cbrt(prime))); // FIPS 180-4 §4.2.2
const initialState = primes.slice(0, 8).map((prime) => fraction(Math.sqrt(prime))); // §5.3.3

/** @param {number} word @param {number} bits */
const rotateRight = (word, bits) => (word >>> bits) | (word << (32 - bits));

/** @param {Uint8Array} bytes */
function digest(bytes) {
  const padded = new Uint8Array(Math.ceil((bytes.length + 9) / 64) * 64); // §5.1.1
  padded.set(bytes);
  padded[bytes.length] = 0x80;
  const message = new DataView(padded.buffer);
  message.setBigUint64(padded.length - 8, BigInt(bytes.length * 8));
  let state = initialState;
  for (let block = 0; block < padded.length; block += 64) {
    state = compress(state, message, block);
  }
  const hash = new DataView(new ArrayBuffer(32));
  state.forEach((word, at) => hash.setInt32(4 * at, word));
  return hash.buffer;
}

const words = new Int32Array(64);

/**
 * Processes one 64-byte block (FIPS 180-4 §6.2.2).
 * @param {number[]} state
 * @param {DataView} message
 * @param {number} block
 */
function compress(state, message, block) {
  let [a, b, c, d, e, f, g, h] = state;
  for (let t = 0; t < 64; t++) {
    if (t < 16) {
      words[t] = message.getInt32(block + 4 * t);
    } else {
      const x = words[t - 15];
      const y = words[t - 2];
      words[t] =
        words[t - 16]
        + (rotateRight(x, 7) ^ rotateRight(x, 18) ^ (x >>> 3))
        + words[t - 7]
        + (rotateRight(y, 17) ^ rotateRight(y, 19) ^ (y >>> 10));
    }
    const first =
      h
      + (rotateRight(e, 6) ^ rotateRight(e, 11) ^ rotateRight(e, 25))
      + ((e & f) ^ (~e & g))
      + constants[t]
      + words[t];
    const second = (rotateRight(a, 2) ^ rotateRight(a, 13) ^ rotateRight(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
    [a, b, c, d, e, f, g, h] = [(first + second) | 0, a, b, c, (d + first) | 0, e, f, g];
  }
  return [a, b, c, d, e, f, g, h].map((word, at) => (word + state[at]) | 0);
}
