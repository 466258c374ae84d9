package dlsms.bench;

/** A kind of call that clients make repeatedly. Thread-safe unless noted otherwise. */
interface Workload {
    String name();

    /** Sends one call asynchronously and passes its result to {@code reply}. */
    void send(AnswerCallback reply);

    /** Applies the settings that this workload needs, which another workload may have changed. Blocks. */
    default void prepare() {}

    /** Returns whether {@link #makeRoom} must be called soon. */
    default boolean isFull() {
        return false;
    }

    /** Removes the data that this workload's calls have created. Blocks; no calls may be in flight. */
    default void makeRoom() throws InterruptedException {}
}
