package dlsms.engine.node;

/** The outcome of a read. */
public sealed interface ReadResult<R> {

    /**
     * A successful read.
     *
     * @param appliedIndex the last applied entry of the state from which {@code value} was read
     */
    record Value<R>(R value, long appliedIndex) implements ReadResult<R> {}

    /** No leader confirmed the read before the deadline, or the state had not reached the requested index. */
    record NotConfirmed<R>(String reason) implements ReadResult<R> {}

    /**
     * The read was refused because the limit named in {@code limit} is reached.
     *
     * @param retryMillis delay after which the read may be retried
     */
    record Busy<R>(String limit, long retryMillis) implements ReadResult<R> {}
}
