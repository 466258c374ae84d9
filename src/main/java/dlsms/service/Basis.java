package dlsms.service;

/** Records the state on which the answer to a call is based, as its steps complete. Thread-safe. */
public final class Basis {

    private long index;
    private boolean hasProposed;
    private boolean hasWritten;
    private boolean isReplayed;

    /** Returns the log index of the call's last write, or else of its newest read; 0 before the first step. */
    public synchronized long index() {
        return index;
    }

    /**
     * Returns whether the last write returned the stored outcome of an earlier identical request. The state may have
     * changed since.
     */
    public synchronized boolean isReplayed() {
        return isReplayed;
    }

    /** Returns whether a write of the call was accepted. */
    synchronized boolean hasWritten() {
        return hasWritten;
    }

    /** Records a read. Use it outside {@link Gateway} only for an answer that several calls share. */
    public synchronized void recordRead(long readIndex) {
        if (!hasProposed) {
            index = Math.max(index, readIndex);
        }
    }

    /** Records a log entry. Use it outside {@link Gateway} only for a write that took another way into the log. */
    public synchronized void recordWrite(long writeIndex, boolean isAccepted, boolean isReplay) {
        index = writeIndex;
        hasProposed = true;
        hasWritten |= isAccepted;
        isReplayed = isReplay;
    }
}
