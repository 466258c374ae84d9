package dlsms.sim;

import dlsms.engine.port.DiskException;
import java.util.random.RandomGenerator;

/** The injected write failures and hangs of one node's disk. */
final class DiskFaultState {
    private final SimulatedClock clock;
    private final RandomGenerator random;
    private long failsUntilMicros;
    private boolean failed;
    private long hangMicros;

    DiskFaultState(SimulatedClock clock, RandomGenerator dice) {
        this.clock = clock;
        this.random = dice;
    }

    void failUntil(long micros) {
        failsUntilMicros = micros;
    }

    /** Makes the next write succeed only after the given delay. */
    void hang(long micros) {
        hangMicros = micros;
    }

    /** Returns and clears the extra delay for the next write. */
    long nextHangMicros() {
        long micros = hangMicros;
        hangMicros = 0;
        return micros;
    }

    boolean isFailing() {
        return clock.micros() < failsUntilMicros;
    }

    /** @throws DiskException if writes currently fail; {@code what} names the operation */
    void check(String what) {
        if (isFailing()) {
            throw failure(what);
        }
    }

    /** Records a failure of the operation {@code what}, and returns the exception to throw. */
    DiskException failure(String what) {
        failed = true;
        return new DiskException(what + " fails", new IllegalStateException("simulated"));
    }

    /** Returns whether a write has failed since the disk was opened, so that memory and disk may differ. */
    boolean hasFailed() {
        return failed;
    }

    void onOpen() {
        failed = false;
    }

    boolean persistsFailedWrite() {
        return random.nextBoolean();
    }

    /** Returns a random number of unsynced writes that survive a crash. */
    int survivingWrites(int unsynced) {
        return random.nextInt(unsynced + 1);
    }
}
