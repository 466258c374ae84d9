/** Watches the seats of a branch for an unattended screen, and reconnects after every failure. */

import { LiveSeats } from '../live.js';
import { discardToken, token } from './account.js';
import { reloadIfChanged } from './version.js';

const pauseMillis = 1_000;
const pauseMillisMax = 30_000;

/** The server sends data every 15 seconds, so a longer silence means that the connection is lost. */
const silenceMillisMax = 40_000;

// Streams seats with `fetch`, because EventSource can't send a token and would use the signed-in user's session.
export class ScreenSeats extends LiveSeats {
  pause() {
    this.stopper?.abort();
    this.stopper = undefined;
  }

  resume() {
    if (!this.stopper) {
      this.stopper = new AbortController();
      this.keepWatching(this.stopper.signal);
    }
  }

  /** @param {AbortSignal} stop */
  async keepWatching(stop) {
    let pause = pauseMillis;
    while (!stop.aborted) {
      try {
        await this.watch(stop, () => {
          pause = pauseMillis;
        });
      } catch {
        pause = Math.min(2 * pause, pauseMillisMax);
      }
      await sleep(pause);
    }
  }

  /**
   * Reads the stream until it ends.
   * @param {AbortSignal} stop
   * @param {() => void} heard is called whenever data arrives
   */
  async watch(stop, heard) {
    const controller = new AbortController();
    const end = () => controller.abort();
    stop.addEventListener('abort', end);
    let timer = setTimeout(end, silenceMillisMax);
    try {
      // Each stream starts with a full seat list and lasts at most half an hour, so time-dependent state is refreshed
      // regularly.
      const response = await fetch(`/v1/branches/${encodeURIComponent(this.branch)}/live`, {
        headers: { Authorization: `Bearer ${await token()}` },
        credentials: 'omit',
        signal: controller.signal,
      });
      if (!response.ok || !response.body) {
        discardToken();
        throw new Error(`refused: ${response.status}`);
      }
      if (this.heardAt) {
        reloadIfChanged();
      }
      let text = '';
      const decoder = new TextDecoder();
      const reader = response.body.getReader();
      for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
        clearTimeout(timer);
        timer = setTimeout(end, silenceMillisMax);
        heard();
        text = this.takeEvents(text + decoder.decode(piece.value, { stream: true }));
        this.heardAt = Date.now();
      }
    } finally {
      clearTimeout(timer);
      stop.removeEventListener('abort', end);
    }
  }

  /**
   * @param {string} text
   * @returns {string} the trailing text of an incomplete event
   */
  takeEvents(text) {
    const events = text.split('\n\n');
    const rest = events.pop() ?? '';
    for (const event of events) {
      const data = event.split('\n').find((line) => line.startsWith('data:'));
      if (data) {
        this.take(JSON.parse(data.slice('data:'.length)));
      }
    }
    return rest;
  }

  /**
   * Returns the time since data was last received.
   * @returns {number} in milliseconds
   */
  silentMillis() {
    return Date.now() - (this.heardAt ?? 0);
  }
}

/** @param {number} millis */
export const sleep = (millis) => new Promise((resolve) => setTimeout(resolve, millis));
