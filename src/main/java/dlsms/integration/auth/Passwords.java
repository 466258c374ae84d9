package dlsms.integration.auth;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dlsms.core.model.value.TypedText;
import dlsms.threads.Threads;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Hashes and checks passwords with bcrypt at cost 12, which takes a third of a second of CPU time, and estimates their
 * strength, which can take two seconds. The work runs on a small thread pool with a bounded queue, and is refused
 * immediately if the queue is full. Thread-safe.
 */
public final class Passwords implements AutoCloseable {

    /** The work factor of new hashes. */
    private static final int COST = 12;

    /** The maximum password length that bcrypt supports, in UTF-8 bytes. */
    public static final int PASSWORD_BYTES_MAX = 72;

    /** The minimum password length in characters. */
    public static final int PASSWORD_CHARS_MIN = 8;

    /** The maximum number of queued passwords per thread and lane, which is about five seconds of work. */
    public static final int QUEUED_PER_THREAD_MAX = 16;

    // A dummy hash that is checked for unknown users, so that the response time doesn't reveal whether a user exists.
    private static final String DUMMY_HASH = "$2b$%02d$Kxv4aDbP0mAEQqMM3VQxJem80gIxp1Xg9kN99lU2Gk73qdbR16TSi";

    private final SecureRandom secureRandom = new SecureRandom();
    private final ThreadPoolExecutor pool;
    private final int laneCapacity;
    private final int cost;
    private final AtomicLong taskSequence = new AtomicLong();
    private final Map<Lane, AtomicInteger> queueSizeByLane = new EnumMap<>(Map.of(
            Lane.FIRST, new AtomicInteger(),
            Lane.ANYBODY, new AtomicInteger()));

    /** The priority classes of the queue. Each lane has its own capacity, so that neither can block the other. */
    public enum Lane {
        /** The priority lane, for known users and for the node itself. */
        FIRST,
        /** The lane for all other callers. */
        ANYBODY
    }

    /**
     * A queued task.
     *
     * @param order the position in the queue; the lowest runs next
     */
    private record Task(long order, Runnable work) implements Runnable, Comparable<Task> {

        @Override
        public void run() {
            work.run();
        }

        @Override
        public int compareTo(Task other) {
            return Long.compare(order, other.order);
        }
    }

    /** @param threadCount the size of the pool, at least one; half the number of cores is enough */
    public Passwords(int threadCount) {
        this(threadCount, COST);
    }

    /** @param cost a lower work factor, for tests that sign in often */
    Passwords(int threadCount, int cost) {
        this.cost = cost;
        laneCapacity = threadCount * QUEUED_PER_THREAD_MAX;
        pool = new ThreadPoolExecutor(
                threadCount,
                threadCount,
                0,
                TimeUnit.SECONDS,
                new PriorityBlockingQueue<>(),
                Threads.named("passwords").factory());
    }

    /**
     * Checks a password against a hash. Without a hash, the check takes just as long and yields false. The future
     * completes on a pool thread.
     *
     * @param isStillNeeded returns false if the caller has disconnected, which skips the check and yields false
     * @return the future result, or empty if the queue is full
     */
    public Optional<CompletableFuture<Boolean>> matches(
            Lane lane, String password, Optional<String> hash, BooleanSupplier isStillNeeded) {
        return submit(
                lane,
                () -> isStillNeeded.getAsBoolean()
                        && Stream.of(password, normalize(password)).distinct().anyMatch(each -> check(each, hash)));
    }

    /**
     * Normalizes a password before hashing, so that full-width letters and trailing spaces don't matter. The first
     * release hashed passwords exactly as typed, so {@link #matches} tries both forms.
     */
    private static String normalize(String password) {
        String clean = TypedText.clean(password);
        return clean.codePointCount(0, clean.length()) >= PASSWORD_CHARS_MIN
                        && clean.getBytes(StandardCharsets.UTF_8).length <= PASSWORD_BYTES_MAX
                ? clean
                : password;
    }

    /**
     * Hashes a password for storage. The same {@code saltSource} and password give the same hash, so that a retried
     * request has the same body. The future completes on a pool thread.
     *
     * @param saltSource a secret source for the salt that differs for each user, or empty for a random salt
     * @return the future hash, or empty if the queue is full
     */
    public Optional<CompletableFuture<String>> hash(Lane lane, String password, Optional<byte[]> saltSource) {
        byte[] bytes = normalize(password).getBytes(StandardCharsets.UTF_8);
        byte[] salt = saltSource.orElseGet(this::randomSalt);
        return submit(
                lane,
                () -> new String(
                        BCrypt.with(BCrypt.Version.VERSION_2B)
                                .hash(cost, Arrays.copyOf(salt, BCrypt.SALT_LENGTH), bytes),
                        StandardCharsets.US_ASCII));
    }

    /** The result of {@link #checkStrength}. */
    public enum Strength {
        STRONG,
        WEAK,
        /** The queue was full, or the caller stopped waiting. */
        NOT_CHECKED
    }

    /**
     * Checks a new password with {@link StrongPasswords#isStrong}. The future completes on a pool thread.
     *
     * @param isStillNeeded returns false if the caller has stopped waiting, which skips the check
     */
    public CompletableFuture<Strength> checkStrength(
            Lane lane, String password, String studentId, BooleanSupplier isStillNeeded) {
        return submit(lane, () -> {
                    if (!isStillNeeded.getAsBoolean()) {
                        return Strength.NOT_CHECKED;
                    }
                    return StrongPasswords.isStrong(password, studentId) ? Strength.STRONG : Strength.WEAK;
                })
                .orElseGet(() -> CompletableFuture.completedFuture(Strength.NOT_CHECKED));
    }

    /** Derives the salt for a repeatable hash. The salt can't be guessed without the secret. */
    public static byte[] deriveSalt(byte[] secret, String owner, String requestId) {
        return Hmac.of(secret, "password salt\n" + owner + "\n" + requestId);
    }

    /** Stops the pool and drops all queued work. */
    @Override
    public void close() {
        pool.shutdownNow();
    }

    private boolean check(String enteredPassword, Optional<String> hash) {
        byte[] password = enteredPassword.getBytes(StandardCharsets.UTF_8);
        boolean isWithinLimit = password.length <= PASSWORD_BYTES_MAX;
        byte[] truncated = isWithinLimit ? password : Arrays.copyOf(password, PASSWORD_BYTES_MAX);
        boolean isVerified = BCrypt.verifyer()
                .verify(
                        truncated,
                        hash.orElseGet(() -> String.format(Locale.ROOT, DUMMY_HASH, cost))
                                .getBytes(StandardCharsets.US_ASCII))
                .verified;
        return isVerified && isWithinLimit && hash.isPresent();
    }

    private byte[] randomSalt() {
        byte[] salt = new byte[BCrypt.SALT_LENGTH];
        secureRandom.nextBytes(salt);
        return salt;
    }

    private <T> Optional<CompletableFuture<T>> submit(Lane lane, Supplier<T> work) {
        AtomicInteger queueSize = queueSizeByLane.get(lane);
        if (queueSize.getAndUpdate(count -> count < laneCapacity ? count + 1 : count) >= laneCapacity) {
            return Optional.empty();
        }
        var result = new CompletableFuture<T>();
        // Priority tasks can overtake other tasks only a bounded number of times, which prevents starvation.
        long order = taskSequence.getAndIncrement() + (lane == Lane.FIRST ? 0 : laneCapacity);
        try {
            pool.execute(new Task(order, () -> {
                queueSize.decrementAndGet();
                result.completeAsync(work, Runnable::run);
            }));
            return Optional.of(result);
        } catch (RejectedExecutionException e) {
            return Optional.empty(); // the pool is closed
        }
    }
}
