package dlsms.engine.raft;

/** The result of a read. */
public sealed interface ReadAnswer {

    /** Returns the ticket of the {@link Input.Read}. */
    long ticket();

    /** The read is linearizable if it is served from the state at {@code index} or later. */
    record Confirmed(long ticket, long index) implements ReadAnswer {}

    /** No leader confirmed the read; it may be tried again. */
    record Failed(long ticket) implements ReadAnswer {}
}
