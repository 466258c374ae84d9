/** Watches the seats of a branch for an unattended screen, and reconnects after every failure. */

import { LiveSeats } from '../shared/api/live.js';
import { noteStatus, sessionToken } from './account.js';
import { reloadIfChanged } from './version.js';

const reconnectDelayMillis = 1_000;
const reconnectDelayMillisMax = 30_000;

/** The server sends data every 15 seconds, so a longer silence means that the connection is lost. */
const silenceMillisMax = 40_000;

// Streams seats with `fetch`, because EventSource can't send a token and would use the signed-in user's session.
export class ScreenSeats extends LiveSeats {
  pause() {
    this.abortController?.abort();
    this.abortController = undefined;
  }

  resume() {
    if (!this.abortController) {
      this.abortController = new AbortController();
      this.keepWatching(this.abortController.signal);
    }
  }

  /** @param {AbortSignal} stopSignal */
  async keepWatching(stopSignal) {
    let delayMillis = reconnectDelayMillis;
    while (!stopSignal.aborted) {
      try {
        await this.watch(stopSignal, () => {
          delayMillis = reconnectDelayMillis;
        });
      } catch {
        delayMillis = Math.min(2 * delayMillis, reconnectDelayMillisMax);
      }
      await sleep(delayMillis);
    }
  }

  /**
   * Reads the stream until it ends.
   * @param {AbortSignal} stopSignal
   * @param {() => void} onData is called whenever data arrives
   */
  async watch(stopSignal, onData) {
    const controller = new AbortController();
    const abortRequest = () => controller.abort();
    stopSignal.addEventListener('abort', abortRequest);
    let timer = setTimeout(abortRequest, silenceMillisMax);
    try {
      // Each stream starts with a full seat list and lasts at most half an hour, so time-dependent state is refreshed
      // regularly.
      const response = await fetch(`/v1/branches/${encodeURIComponent(this.branch)}/live`, {
        headers: { Authorization: `Bearer ${await sessionToken()}` },
        credentials: 'omit',
        signal: controller.signal,
      });
      noteStatus(response.status);
      if (!response.ok || !response.body) {
        throw new Error(`refused: ${response.status}`);
      }
      if (this.lastDataAt) {
        reloadIfChanged();
      }
      let text = '';
      const decoder = new TextDecoder();
      const reader = response.body.getReader();
      for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
        clearTimeout(timer);
        timer = setTimeout(abortRequest, silenceMillisMax);
        onData();
        text = this.applyEvents(text + decoder.decode(chunk.value, { stream: true }));
        this.lastDataAt = Date.now();
      }
    } finally {
      clearTimeout(timer);
      stopSignal.removeEventListener('abort', abortRequest);
    }
  }

  /**
   * @param {string} text
   * @returns {string} the trailing text of an incomplete event
   */
  applyEvents(text) {
    const events = text.split('\n\n');
    const rest = events.pop() ?? '';
    for (const event of events) {
      const data = event.split('\n').find((line) => line.startsWith('data:'));
      if (data) {
        this.applyChange(JSON.parse(data.slice('data:'.length)));
      }
    }
    return rest;
  }

  /**
   * Returns the time since data was last received.
   * @returns {number} in milliseconds
   */
  silentMillis() {
    return Date.now() - (this.lastDataAt ?? 0);
  }
}

/** @param {number} millis */
export const sleep = (millis) => new Promise((resolve) => setTimeout(resolve, millis));
