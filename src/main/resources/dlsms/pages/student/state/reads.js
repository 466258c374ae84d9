/** Loads the data of the student views. Each view calls its reader on every render. */

import { nothing } from '../../lib/lit-html.js';
import { whenLoaded, Read } from '../../shared/ui/view-state.js';
import * as mine from './mine.js';
import { show } from './render.js';
import * as route from './route.js';

/**
 * Creates a reader: a function that a view calls on every render to get its `Read`. The reader starts the request if
 * necessary. If its `subject` argument changes, the last response is discarded. If only its
 * `version` argument changes, the last response stays visible until the new one arrives.
 * @template T
 * @param {(subject: string) => Promise<T>} work
 * @returns {(key: {subject?: string, version?: unknown}) => Read<T>}
 */
export function createReader(work) {
  /** @type {{read: Read<T>, subject: string, version: unknown, occasion: string} | undefined} */
  let latestEntry;
  const currentViewKey = () => [route.visit, mine.refreshes].join();

  /** @param {string} subject */
  function create(subject) {
    /** @type {Read<T>} */
    const read = new Read(() => work(subject), {
      run: (request) => {
        show();
        return request().finally(show);
      },
      isShown: () =>
        latestEntry?.read === read && latestEntry.occasion === currentViewKey() && !mine.cachedAt && !document.hidden,
    });
    return read;
  }

  return ({ subject = '', version }) => {
    const previousEntry = latestEntry?.subject === subject ? latestEntry : undefined;
    latestEntry = {
      read: previousEntry?.read ?? create(subject),
      subject,
      version,
      occasion: currentViewKey(),
    };
    if (
      !previousEntry
      || previousEntry.version !== version
      || (previousEntry.read.problem && previousEntry.occasion !== latestEntry.occasion)
    ) {
      latestEntry.read.problem = '';
      latestEntry.read.start();
    }
    return latestEntry.read;
  };
}

/**
 * Renders a single loading or error message for a page's optional parts. Renders nothing offline, where those parts are
 * omitted.
 * @param {Read<any>[]} reads
 */
export function loadingStatus(...reads) {
  const unfinishedReads = reads.filter((each) => !each.isLoaded);
  const read = unfinishedReads.find((each) => each.problem) ?? unfinishedReads[0];
  return read && !mine.cachedAt ? whenLoaded(read, () => nothing) : nothing;
}
