/**
 * Scans the QR code of a desk or screen with the camera, if the browser supports it. Users can also type a seat's name.
 */

import { html, nothing } from '../../lib/lit-html.js';
import { ask } from '../../shared/api/api.js';
import { comparisonKey, toSearchText, say } from '../../shared/base/words.js';
import { labelCharsMax, seatLabel } from '../../shared/domain/availability.js';
import { attempt } from '../actions/attempt.js';
import * as feedback from '../state/feedback.js';
import { openFromUrl } from '../state/navigation.js';
import * as place from '../state/place.js';
import { handleScanUrl } from '../state/proof.js';
import { show } from '../state/render.js';
import * as route from '../state/route.js';

/** @typedef {import('../state/types.js').Seat} Seat */
/** @typedef {{detect: (image: HTMLVideoElement) => Promise<{rawValue: string}[]>}} Detector */

/** @type {{BarcodeDetector?: new (how: {formats: string[]}) => Detector}} */
const browser = /** @type {any} */ (window);

const scanIntervalMillis = 200;

/** @type {MediaStream | undefined} */
let camera;
let isCameraRefused = false;

/** @param {string} path the URL path from the code of a desk or screen */
function openScanned(path) {
  stopCamera();
  history.pushState(null, '', path);
  handleScanUrl();
  openFromUrl();
}

/** Turns the camera off. */
function stopCamera() {
  camera?.getTracks().forEach((each) => each.stop());
  camera = undefined;
}

async function startCamera() {
  const { BarcodeDetector } = browser;
  if (!BarcodeDetector) {
    return;
  }
  try {
    camera = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment' } });
  } catch {
    isCameraRefused = true;
    show();
    return;
  }
  show();
  const detector = new BarcodeDetector({ formats: ['qr_code'] });
  const detectCode = async () => {
    const video = document.querySelector('video');
    if (!camera || route.tab !== 'scan' || !video) {
      stopCamera();
      return;
    }
    video.srcObject ??= camera;
    const codes = await detector.detect(video).catch(() => []);
    const path = codes.map((each) => each.rawValue.match(/\/(s\/\d{1,10}|#here\/[\w.-]+)$/)).find((each) => each);
    if (path) {
      openScanned(path[0]);
    } else {
      setTimeout(detectCode, scanIntervalMillis);
    }
  };
  requestAnimationFrame(detectCode);
}

/**
 * Finds a seat by its label, or by its id if it has no label. If no name matches, it tries again without accents.
 * @param {string} name
 * @param {Seat[]} shownSeats preferred to other seats with the same label
 * @param {() => Promise<Seat[]>} loadAllSeats
 */
export async function findByName(name, shownSeats, loadAllSeats) {
  const find = (/** @type {Seat[]} */ seats, /** @type {(text: string) => string} */ normalize) =>
    seats.find((each) => normalize(seatLabel(each)) === normalize(name));
  const shownSeat = find(shownSeats, comparisonKey);
  if (shownSeat) {
    return shownSeat;
  }
  const seats = [...shownSeats, ...(await loadAllSeats())];
  return find(seats, comparisonKey) ?? find(seats, toSearchText);
}

/** @param {SubmitEvent} event */
function openTypedSeat(event) {
  event.preventDefault();
  const name = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('seat')).trim();
  attempt(async () => {
    const shownSeats = [...(place.live?.seats.values() ?? [])];
    const seat = await findByName(name, shownSeats, async () => (await ask('/v1/branches/-/seats')).seats);
    if (seat) {
      openScanned(`/s/${seat.id}`);
    } else {
      feedback.showNotice(say('scan.unknown', { seat: name }));
    }
  });
}

export function scanTab() {
  const canScan = browser.BarcodeDetector && navigator.mediaDevices && !isCameraRefused;
  return html`
    <main class="reads scan">
      <h1>${say('scan.title')}</h1>
      <p>${canScan ? say('scan.how') : isCameraRefused ? say('scan.refused') : say('scan.by-phone')}</p>
      ${
        camera
          ? html`<video autoplay muted playsinline aria-label=${say('scan.camera')}></video>`
          : canScan
            ? html`<button class="main wide" @click=${startCamera}>${say('scan.start')}</button>`
            : nothing
      }
      <form @submit=${openTypedSeat}>
        <label>${say('scan.seat')} <input name="seat" required autocomplete="off" autocapitalize="characters"
          maxlength=${labelCharsMax}></label>
        <button class=${canScan ? 'wide' : 'main wide'}>${say('scan.show')}</button>
      </form>
    </main>`;
}
