package dlsms.integration.auth;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dlsms.core.seat.value.TypedText;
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
 * Hashes and checks passwords with bcrypt at cost 12, which takes a third of a second of a processor core. So it uses a
 * small thread pool with a bounded queue, and refuses at once if that is full. Thread-safe.
 */
public final class Passwords implements AutoCloseable {

    /** The work factor of new hashes. */
    private static final int COST = 12;

    /** The most bytes in UTF-8 that bcrypt uses. */
    public static final int PASSWORD_BYTES_MAX = 72;

    /** The fewest characters of a password. */
    public static final int PASSWORD_CHARS_MIN = 8;

    /** Waiting passwords for each thread and lane: about five seconds of work. */
    public static final int WAITING_PER_THREAD_MAX = 16;

    // Checked if there is no such user, so that the answer takes the same time.
    private static final String NOBODY = "$2b$%02d$Kxv4aDbP0mAEQqMM3VQxJem80gIxp1Xg9kN99lU2Gk73qdbR16TSi";

    private final SecureRandom dice = new SecureRandom();
    private final ThreadPoolExecutor pool;
    private final int waitingMax;
    private final int cost;
    private final AtomicLong tasks = new AtomicLong();
    private final Map<Lane, AtomicInteger> waiting = new EnumMap<>(Map.of(
            Lane.FIRST, new AtomicInteger(),
            Lane.ANYBODY, new AtomicInteger()));

    /** Each lane has its own part of the queue, so that one can't block the other. */
    public enum Lane {
        /** For users that the node knows and for the node itself. Has priority over the other lane. */
        FIRST,
        /** For everybody else. */
        ANYBODY
    }

    /** @param order the lowest one runs next */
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

    /** @param threads at least one; half of the cores is sufficient */
    public Passwords(int threads) {
        this(threads, COST);
    }

    /** @param cost a lower work factor, for tests that sign in often */
    Passwords(int threads, int cost) {
        this.cost = cost;
        waitingMax = threads * WAITING_PER_THREAD_MAX;
        pool = new ThreadPoolExecutor(
                threads,
                threads,
                0,
                TimeUnit.SECONDS,
                new PriorityBlockingQueue<>(),
                Thread.ofPlatform().name("passwords-", 1).daemon().factory());
    }

    /**
     * Checks a password against a hash. Without a hash it takes the same time and answers false. Completes on a thread
     * of the pool.
     *
     * @param wanted false if the caller has gone; then nothing is checked, and the answer is false
     * @return empty if too many are waiting
     */
    public Optional<CompletableFuture<Boolean>> matches(
            Lane lane, String password, Optional<String> hash, BooleanSupplier wanted) {
        return submit(
                lane,
                () -> wanted.getAsBoolean()
                        && Stream.of(password, usual(password)).distinct().anyMatch(each -> check(each, hash)));
    }

    /**
     * Normalizes a password before hashing, so that full-width letters or a blank at the end don't matter. The first
     * release hashed passwords as they were typed.
     */
    private static String usual(String password) {
        String clean = TypedText.clean(password);
        return clean.codePointCount(0, clean.length()) >= PASSWORD_CHARS_MIN
                        && clean.getBytes(StandardCharsets.UTF_8).length <= PASSWORD_BYTES_MAX
                ? clean
                : password;
    }

    /**
     * Creates a hash to store. The same {@code repeatable} and password give the same hash, so that a repeated request
     * has the same body. Completes on a thread of the pool.
     *
     * @param repeatable secret source of the salt, different for each user; empty for a random salt
     * @return empty if too many are waiting
     */
    public Optional<CompletableFuture<String>> hash(Lane lane, String password, Optional<byte[]> repeatable) {
        byte[] bytes = usual(password).getBytes(StandardCharsets.UTF_8);
        byte[] salt = repeatable.orElseGet(this::random);
        return submit(
                lane,
                () -> new String(
                        BCrypt.with(BCrypt.Version.VERSION_2B)
                                .hash(cost, Arrays.copyOf(salt, BCrypt.SALT_LENGTH), bytes),
                        StandardCharsets.US_ASCII));
    }

    /** The salt of a repeatable hash, which can't be guessed without the secret. */
    public static byte[] salt(byte[] secret, String whose, String requestId) {
        return Hmac.of(secret, "password salt\n" + whose + "\n" + requestId);
    }

    /** Stops the pool; waiting work is dropped. */
    @Override
    public void close() {
        pool.shutdownNow();
    }

    private boolean check(String typed, Optional<String> hash) {
        byte[] password = typed.getBytes(StandardCharsets.UTF_8);
        boolean fits = password.length <= PASSWORD_BYTES_MAX;
        byte[] looked = fits ? password : Arrays.copyOf(password, PASSWORD_BYTES_MAX);
        boolean verified = BCrypt.verifyer()
                .verify(
                        looked,
                        hash.orElseGet(() -> String.format(Locale.ROOT, NOBODY, cost))
                                .getBytes(StandardCharsets.US_ASCII))
                .verified;
        return verified && fits && hash.isPresent();
    }

    private byte[] random() {
        byte[] salt = new byte[BCrypt.SALT_LENGTH];
        dice.nextBytes(salt);
        return salt;
    }

    private <T> Optional<CompletableFuture<T>> submit(Lane lane, Supplier<T> work) {
        AtomicInteger others = waiting.get(lane);
        if (others.getAndUpdate(now -> now < waitingMax ? now + 1 : now) >= waitingMax) {
            return Optional.empty();
        }
        var done = new CompletableFuture<T>();
        // A task can be overtaken by a limited number of others, so it doesn't wait forever.
        long order = tasks.getAndIncrement() + (lane == Lane.FIRST ? 0 : waitingMax);
        try {
            pool.execute(new Task(order, () -> {
                others.decrementAndGet();
                done.completeAsync(work, Runnable::run);
            }));
            return Optional.of(done);
        } catch (RejectedExecutionException e) {
            return Optional.empty(); // the pool is closed
        }
    }
}
