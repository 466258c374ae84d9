package dlsms.chaos;

/**
 * One call in a history.
 *
 * @param start the local time in nanoseconds before the first attempt was sent
 * @param end the local time after the answer arrived; {@link #NEVER} if the outcome is unknown
 * @param index the log index of the write or of the state that was read; 0 if unknown
 */
record Call(
        String client, int seat, long start, long end, SeatOperation operation, OperationResult result, long index) {
    static final long NEVER = Long.MAX_VALUE;

    Call {
        if (start > end || !result.isKnown() && end != NEVER) {
            throw new IllegalArgumentException("from " + start + " to " + end + ": " + operation + " " + result);
        }
    }

    /** Returns a copy of this call with an unknown outcome. */
    Call unanswered() {
        return new Call(client, seat, start, NEVER, operation, new OperationResult.Unknown(), 0);
    }

    /** Returns whether this call ended before the other one started. */
    boolean precedes(Call other) {
        return end < other.start;
    }

    /** @param zero the origin of the printed times */
    String format(long zero) {
        var until = end == NEVER ? "        ?" : "%9.3f".formatted((end - zero) / 1e6);
        var at = index == 0 ? "" : " @" + index;
        return "%9.3f .. %s ms %s seat %d: %s -> %s%s"
                .formatted((start - zero) / 1e6, until, client, seat, operation, result, at);
    }
}
