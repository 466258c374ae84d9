package dlsms.engine.raft;

/** The result of a read. */
public sealed interface ReadAnswer {

    /** The ticket of the {@link Input.Read}. */
    long ticket();

    /** The state at {@code index} or later answers the read linearizably. */
    record At(long ticket, long index) implements ReadAnswer {}

    /** No leader confirmed the read; it may be tried again. */
    record Failed(long ticket) implements ReadAnswer {}
}
