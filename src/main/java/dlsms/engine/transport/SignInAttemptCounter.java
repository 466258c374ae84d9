package dlsms.engine.transport;

import com.google.protobuf.ByteString;
import dlsms.engine.hash.Sha256;
import dlsms.wire.raft.CountAttemptRequest;
import dlsms.wire.raft.CountAttemptResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Counts sign-in attempts while this node is the leader. The counts are not replicated, so they restart after a leader
 * change. Thread-safe.
 */
public final class SignInAttemptCounter {

    /** The maximum number of accounts tracked (a few megabytes). The least recently used account is evicted first. */
    private static final int ACCOUNTS_MAX = 50_000;

    private final LongSupplier nanoClock;
    private final Map<ByteString, Count> counts = new LinkedHashMap<>(16, 0.75f, true) {

        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ByteString, Count> eldest) {
            return size() > ACCOUNTS_MAX;
        }
    };

    private record Count(int attemptCount, long lastAttemptNanos) {}

    /**
     * A sign-in attempt, which must be counted before the credentials are checked.
     *
     * @param attemptsMax the number of attempts allowed before the caller must wait; 0 resets the account's count
     */
    public record Attempt(String account, int attemptsMax, Duration lockout) {

        CountAttemptRequest toRequest() {
            return CountAttemptRequest.newBuilder()
                    .setAccount(ByteString.copyFrom(hash()))
                    .setAttemptsMax(attemptsMax)
                    .setPauseMillis(lockout.toMillis())
                    .build();
        }

        private byte[] hash() {
            return Sha256.of(account);
        }
    }

    /** @param nanoClock a clock like {@link System#nanoTime} */
    SignInAttemptCounter(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Counts an attempt, or returns how long to wait. A refused attempt isn't counted, so further tries don't extend
     * the wait.
     */
    synchronized CountAttemptResponse count(CountAttemptRequest request) {
        if (request.getAttemptsMax() == 0) {
            counts.remove(request.getAccount());
            return CountAttemptResponse.getDefaultInstance();
        }
        long now = nanoClock.getAsLong();
        long lockoutNanos = TimeUnit.MILLISECONDS.toNanos(request.getPauseMillis());
        Count previousCount = counts.get(request.getAccount());
        long waitNanos = previousCount == null ? 0 : previousCount.lastAttemptNanos + lockoutNanos - now;
        int attemptCount = waitNanos > 0 ? previousCount.attemptCount : 0;
        if (attemptCount >= request.getAttemptsMax()) {
            return CountAttemptResponse.newBuilder()
                    .setWaitMillis(TimeUnit.NANOSECONDS.toMillis(waitNanos) + 1)
                    .build();
        }
        counts.put(request.getAccount(), new Count(attemptCount + 1, now));
        return CountAttemptResponse.getDefaultInstance();
    }
}
