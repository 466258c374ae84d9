/** The seats of a branch, updated live. */

/** @typedef {import('dlsms/api').components['schemas']['Seat']} Seat */

const staleAfterMillis = 2_000;

/** The time to wait for the stream's response. It doubles after each timeout, so that a slow server can answer. */
const responseMillisMin = 6_000;
const responseMillisMax = 48_000;

/** Watches the seats of one branch through server-sent events. */
export class LiveSeats {
  /**
   * @param {string} branch
   * @param {() => void} changed is called after each change
   * @param {() => void} [onOwnDataChange] is called when the user's own data may have changed: a notice arrived, or the
   *   connection
   *     is back
   * @param {() => void} [onSettingsChange] is called when opening hours, booking rules or areas may have changed
   */
  constructor(branch, changed, onOwnDataChange = () => {}, onSettingsChange = () => {}) {
    this.branch = branch;
    this.changed = changed;
    this.onOwnChange = onOwnDataChange;
    this.onSettingsChange = onSettingsChange;
    /**
     * Changes with the opening hours, booking rules and areas. A page loads them while the stream opens, so the first
     * version counts as a change only if the stream was interrupted before it.
     * @type {string | undefined}
     */
    this.settingsVersion = undefined;
    /** @type {Map<number, Seat>} */
    this.seats = new Map();
    this.index = '0';
    /** Whether any seat data has been received yet. */
    this.isKnown = false;
    /**
     * The time at which the connection was lost, or undefined while connected.
     * @type {number | undefined}
     */
    this.lostAt = Date.now();
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    this.retryTimer = undefined;
    this.responseMillis = responseMillisMin;
    /** A counter that is incremented whenever a seat is added, removed or moved. */
    this.layout = 0;
    /** @type {EventSource | undefined} */
    this.events = undefined;
    this.syncStream = () => (document.hidden ? this.pause() : this.resume());
    document.addEventListener('visibilitychange', this.syncStream);
    this.syncStream();
  }

  /** Whether the seats may be stale. Outages of up to two seconds are ignored. */
  mayBeStale() {
    return this.lostAt !== undefined && Date.now() - this.lostAt > staleAfterMillis;
  }

  /** Closes a broken connection and reconnects. */
  reconnect() {
    this.markLost();
    this.pause();
    this.syncStream();
  }

  markLost() {
    this.lostAt ??= Date.now();
    setTimeout(() => this.changed(), staleAfterMillis + 1);
    clearTimeout(this.retryTimer);
    this.retryTimer = setTimeout(() => {
      if (this.lostAt !== undefined && this.events) {
        // Reconnect, because a server may accept the connection but never respond.
        this.responseMillis = Math.min(2 * this.responseMillis, responseMillisMax);
        this.pause();
        this.syncStream();
      }
    }, this.responseMillis);
  }

  // Closes the stream. Hidden pages do this because browsers limit the number of connections per host.
  pause() {
    this.events?.close();
    this.events = undefined;
    this.settingsVersion ??= '';
  }

  resume() {
    if (this.events) {
      return;
    }
    this.events = new EventSource(`/v1/branches/${encodeURIComponent(this.branch)}/live?after_index=${this.index}`);
    this.markLost();
    this.events.onopen = () => {
      this.lostAt = undefined;
      this.responseMillis = responseMillisMin;
      this.onOwnChange();
      this.changed();
    };
    this.events.onmessage = (event) => this.applyChange(JSON.parse(event.data));
    this.events.onerror = () => {
      this.settingsVersion ??= '';
      this.markLost();
      // The browser reconnects by itself, unless the request was refused.
      if (this.events?.readyState === EventSource.CLOSED) {
        this.pause();
        setTimeout(this.syncStream, 3000);
      }
    };
  }

  /** @param {import('dlsms/api').components['schemas']['SeatsChange']} change */
  applyChange(change) {
    if (change.notices?.length) {
      this.onOwnChange();
      return;
    }
    this.isKnown = true;
    if (change.complete) {
      this.seats.clear();
    }
    for (const seat of change.seats ?? []) {
      const id = seat.id ?? 0;
      if (positionKey(seat) !== positionKey(this.seats.get(id))) {
        this.layout += 1;
      }
      if (seat.retired) {
        this.seats.delete(id);
      } else {
        this.seats.set(id, seat);
      }
    }
    this.index = change.index ?? this.index;
    const knownVersion = this.settingsVersion ?? change.settings_version;
    this.settingsVersion = change.settings_version;
    if (knownVersion !== this.settingsVersion) {
      this.onSettingsChange();
    }
    this.changed();
  }

  close() {
    document.removeEventListener('visibilitychange', this.syncStream);
    this.pause();
  }
}

/**
 * Returns a string that identifies a seat's area and position.
 * @param {Seat | undefined} seat
 */
const positionKey = (seat) => seat && !seat.retired && [seat.area, seat.position?.x, seat.position?.y].join();
