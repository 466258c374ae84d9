package dlsms.bench;

import java.util.List;

/** A running system under measurement. Not thread-safe. */
interface SystemUnderTest extends AutoCloseable {
    String name();

    /** Samples the resource usage of each server, always in the same order. Blocks. */
    List<Sample> samples();

    /** Returns whether the servers use a JIT compiler and thus need a long warm-up. */
    default boolean usesJit() {
        return false;
    }

    /** Stops the servers that this contender started. */
    @Override
    void close();
}
