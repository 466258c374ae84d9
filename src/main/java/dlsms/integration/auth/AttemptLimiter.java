package dlsms.integration.auth;

import dlsms.core.seat.value.TypedText;
import dlsms.net.gate.CallerAddress;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Slows down password guessing and mass registration. Only failed sign-ins count, so a whole campus can sign in from
 * one address. Other people's failures can't lock an owner out at an address that the account has used before: every
 * password from that address is checked, but responses are delayed after many failures. Thread-safe.
 */
public final class AttemptLimiter {

    /** An upper bound on the length of real student IDs. All longer IDs share one key. */
    private static final int STUDENT_ID_CHARS_MAX = 64;

    /** The maximum number of accounts or addresses in each table. A full table takes a few megabytes. */
    private static final int KEYS_MAX = 50_000;

    /**
     * How long to delay a wrong-password response after many failures from an address that the account has used before.
     */
    public static final Duration LATE = Duration.ofSeconds(2);

    private static final long BUSY_RETRY_MILLIS = 500;

    private final RateLimiter<CallerAddress> failuresOfAddress;
    private final RateLimiter<Pair> failuresOfPair;
    private final RateLimiter<String> failuresOfAccount;
    private final RateLimiter<CallerAddress> registrations;
    private final RateLimiter<CallerAddress> resetsOfAddress;
    private final RateLimiter<String> resetsOfAccount;
    private final RateLimiter.RecentKeys<Pair, Boolean> used = new RateLimiter.RecentKeys<>(KEYS_MAX);
    private final Map<Object, Integer> underWay = new ConcurrentHashMap<>();
    private final Map<Limit, LongAdder> refused = new EnumMap<>(Limit.class);

    /** The attempt limits, named as in docs/api/api.md. */
    public enum Limit {
        /** Wrong passwords for one account from one address. */
        LOGIN_FAILURES("loginFailuresMax", 10, Duration.ofSeconds(30)),
        /** Wrong passwords from one address. */
        LOGIN_FAILURES_PER_ADDRESS("loginFailuresPerAddressMax", 100, Duration.ofSeconds(3)),
        /** Wrong passwords for one account. */
        LOGIN_FAILURES_PER_ACCOUNT("loginFailuresPerAccountMax", 100, Duration.ofSeconds(10)),
        /** New accounts from one address. */
        REGISTRATIONS_PER_ADDRESS("registrationsPerAddressMax", 200, Duration.ofSeconds(30)),
        /** Requests for a reset code for one student ID. A code outlives the interval, so its owner always has one. */
        RESETS("passwordResetsMax", 3, Duration.ofMinutes(20)),
        /** Requests for reset codes from one address. */
        RESETS_PER_ADDRESS("passwordResetsPerAddressMax", 30, Duration.ofMinutes(1)),
        /**
         * Concurrent password checks from one address. An account that has been used from that address is counted
         * separately.
         */
        PASSWORDS_PER_ADDRESS("passwordsPerAddressMax", 12, Duration.ZERO);

        private final String text;
        private final int atOnce;
        private final Duration each;

        Limit(String text, int atOnce, Duration each) {
            this.text = text;
            this.atOnce = atOnce;
            this.each = each;
        }

        public String text() {
            return text;
        }

        public int atOnce() {
            return atOnce;
        }

        /** Returns the interval after which one more attempt is allowed. */
        public Duration each() {
            return each;
        }
    }

    private record Pair(String studentId, CallerAddress address) {

        /** Creates a key with a normalized student ID, so that all spellings of an ID share one limit. */
        static Pair of(String studentId, CallerAddress address) {
            return new Pair(studentId.length() > STUDENT_ID_CHARS_MAX ? "" : TypedText.key(studentId), address);
        }
    }

    /** @param nanoClock a clock like {@link System#nanoTime} */
    public AttemptLimiter(LongSupplier nanoClock) {
        failuresOfAddress = budget(nanoClock, Limit.LOGIN_FAILURES_PER_ADDRESS);
        failuresOfPair = budget(nanoClock, Limit.LOGIN_FAILURES);
        failuresOfAccount = budget(nanoClock, Limit.LOGIN_FAILURES_PER_ACCOUNT);
        registrations = budget(nanoClock, Limit.REGISTRATIONS_PER_ADDRESS);
        resetsOfAddress = budget(nanoClock, Limit.RESETS_PER_ADDRESS);
        resetsOfAccount = budget(nanoClock, Limit.RESETS);
        for (Limit limit : Limit.values()) {
            refused.put(limit, new LongAdder());
        }
    }

    private static <K> RateLimiter<K> budget(LongSupplier nanoClock, Limit limit) {
        return new RateLimiter<>(nanoClock, limit.atOnce(), limit.each(), KEYS_MAX);
    }

    /** The decision on an attempt: either allowed or refused. */
    public sealed interface Begun {}

    /**
     * A refused attempt.
     *
     * @param retryMillis the delay before a retry
     */
    public record Refused(Limit limit, long retryMillis) implements Begun {}

    /** An allowed attempt. Must be closed when it has ended. */
    public final class Try implements Begun, AutoCloseable {

        private final Pair pair;
        private final boolean isKnown;
        private final boolean isFirst;
        private volatile boolean isLookedAt;

        private Try(Pair pair, boolean isKnown) {
            this.pair = pair;
            this.isKnown = isKnown;
            this.isFirst = isKnown && failuresOfPair.waitMillis(pair) == 0;
        }

        /**
         * Returns whether this attempt has priority, because the account has been used from this address before and has
         * few failures.
         */
        public boolean isFirst() {
            return isFirst;
        }

        /**
         * Records that the expensive password check has started.
         *
         * @return always true
         */
        public boolean look() {
            isLookedAt = true;
            return true;
        }

        /** Returns whether the expensive password check has started. */
        public boolean isLookedAt() {
            return isLookedAt;
        }

        public void succeeded() {
            uses(pair.studentId(), pair.address());
        }

        /**
         * Records a failure, unless the password was never checked. Returns whether the answer must be delayed by
         * {@link #LATE}.
         */
        public boolean failed() {
            if (!isLookedAt) {
                return false;
            }
            boolean many = failuresOfPair.waitMillis(pair) > 0;
            failuresOfPair.spend(pair);
            if (!isKnown) {
                failuresOfAddress.spend(pair.address());
                failuresOfAccount.spend(pair.studentId());
            }
            return many;
        }

        @Override
        public void close() {
            underWay.computeIfPresent(key(pair, isKnown), (key, count) -> count == 1 ? null : count - 1);
        }
    }

    private static Object key(Pair pair, boolean isKnown) {
        return isKnown ? pair : pair.address();
    }

    /** Decides whether to allow a sign-in attempt. Call this before the expensive password check. */
    public Begun logIn(String studentId, CallerAddress from) {
        var pair = Pair.of(studentId, from);
        boolean isKnown = isUsed(pair);
        if (!isKnown) {
            long ofPair = failuresOfPair.waitMillis(pair);
            long ofAddress = failuresOfAddress.waitMillis(from);
            long ofAccount = failuresOfAccount.waitMillis(pair.studentId());
            if (ofPair > 0) {
                return refuse(Limit.LOGIN_FAILURES, ofPair);
            }
            if (ofAddress > 0) {
                return refuse(Limit.LOGIN_FAILURES_PER_ADDRESS, ofAddress);
            }
            if (ofAccount > 0) {
                return refuse(Limit.LOGIN_FAILURES_PER_ACCOUNT, ofAccount);
            }
        }
        return begin(pair, isKnown);
    }

    private Begun begin(Pair pair, boolean isKnown) {
        int max = Limit.PASSWORDS_PER_ADDRESS.atOnce();
        int now = underWay.merge(key(pair, isKnown), 1, Integer::sum);
        var begun = new Try(pair, isKnown);
        if (now > max) {
            begun.close();
            return refuse(Limit.PASSWORDS_PER_ADDRESS, BUSY_RETRY_MILLIS);
        }
        return begun;
    }

    /** Decides whether to allow a registration. Call this before the expensive hashing of the password. */
    public Begun register(CallerAddress from) {
        long millis = registrations.waitMillis(from);
        if (millis > 0) {
            return refuse(Limit.REGISTRATIONS_PER_ADDRESS, millis);
        }
        Begun begun = begin(new Pair("", from), false);
        if (begun instanceof Try) {
            registrations.spend(from);
        }
        return begun;
    }

    /** Counts a request for a reset code, or refuses it. Unknown student IDs count like known ones. */
    public synchronized Optional<Refused> requestReset(String studentId, CallerAddress from) {
        String account = Pair.of(studentId, from).studentId();
        long ofAddress = resetsOfAddress.waitMillis(from);
        long ofAccount = resetsOfAccount.waitMillis(account);
        if (ofAddress > 0) {
            return Optional.of(refuse(Limit.RESETS_PER_ADDRESS, ofAddress));
        }
        if (ofAccount > 0) {
            return Optional.of(refuse(Limit.RESETS, ofAccount));
        }
        resetsOfAddress.spend(from);
        resetsOfAccount.spend(account);
        return Optional.empty();
    }

    /** Forgets an account's wrong passwords, after its owner has set a new one from this address. */
    public void forgive(String studentId, CallerAddress from) {
        var pair = Pair.of(studentId, from);
        failuresOfPair.forget(pair);
        failuresOfAccount.forget(pair.studentId());
        uses(studentId, from);
    }

    private Refused refuse(Limit limit, long retryMillis) {
        refused.get(limit).increment();
        return new Refused(limit, retryMillis);
    }

    /**
     * Records that a signed-in user made a request from this address. The sign-in itself may have happened on another
     * node or up to a day ago.
     */
    public void uses(String studentId, CallerAddress from) {
        var pair = Pair.of(studentId, from);
        synchronized (used) {
            used.put(pair, true);
        }
    }

    private boolean isUsed(Pair pair) {
        synchronized (used) {
            return used.get(pair) != null;
        }
    }

    /** Returns the number of attempts that this limit has refused since the node started. */
    public long refused(Limit limit) {
        return refused.get(limit).sum();
    }
}
