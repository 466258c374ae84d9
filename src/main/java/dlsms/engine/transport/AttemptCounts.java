package dlsms.engine.transport;

import com.google.protobuf.ByteString;
import dlsms.wire.raft.CountAttemptRequest;
import dlsms.wire.raft.CountAttemptResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The attempts to sign in that this node has counted while it led. They aren't in the log: after a change of leader the
 * count begins anew. Thread-safe.
 */
public final class AttemptCounts {

    /** The accounts remembered, which take a few megabytes. The least recently used one is dropped. */
    private static final int ACCOUNTS_MAX = 50_000;

    private final LongSupplier nanoClock;
    private final Map<ByteString, Count> counts = new LinkedHashMap<>(16, 0.75f, true) {

        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ByteString, Count> eldest) {
            return size() > ACCOUNTS_MAX;
        }
    };

    private record Count(int attempts, long lastNanos) {}

    /**
     * An attempt that must be counted before it is made.
     *
     * @param attemptsMax how many are allowed without a pause; 0 forgets those of the account
     */
    public record Attempt(String account, int attemptsMax, Duration pause) {

        CountAttemptRequest request() {
            return CountAttemptRequest.newBuilder()
                    .setAccount(ByteString.copyFrom(hash()))
                    .setAttemptsMax(attemptsMax)
                    .setPauseMillis(pause.toMillis())
                    .build();
        }

        private byte[] hash() {
            try {
                return MessageDigest.getInstance("SHA-256").digest(account.getBytes(StandardCharsets.UTF_8));
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e); // every JDK has it
            }
        }
    }

    /** @param nanoClock a clock like {@link System#nanoTime} */
    AttemptCounts(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** An attempt that isn't allowed isn't counted, so the pause ends although somebody goes on trying. */
    synchronized CountAttemptResponse count(CountAttemptRequest request) {
        if (request.getAttemptsMax() == 0) {
            counts.remove(request.getAccount());
            return CountAttemptResponse.getDefaultInstance();
        }
        long now = nanoClock.getAsLong();
        long pauseNanos = TimeUnit.MILLISECONDS.toNanos(request.getPauseMillis());
        Count before = counts.get(request.getAccount());
        long waitNanos = before == null ? 0 : before.lastNanos + pauseNanos - now;
        int attempts = waitNanos > 0 ? before.attempts : 0;
        if (attempts >= request.getAttemptsMax()) {
            return CountAttemptResponse.newBuilder()
                    .setWaitMillis(TimeUnit.NANOSECONDS.toMillis(waitNanos) + 1)
                    .build();
        }
        counts.put(request.getAccount(), new Count(attempts + 1, now));
        return CountAttemptResponse.getDefaultInstance();
    }
}
