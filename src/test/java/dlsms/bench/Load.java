package dlsms.bench;

/** A load that sends calls until it is closed. Not thread-safe. */
interface Load extends AutoCloseable {
    Meter meter();

    /** Returns the number of calls that are due but unanswered. The meter does not include them yet. */
    long backlog();

    /** Stops sending and waits for the outstanding answers. */
    @Override
    void close();
}
