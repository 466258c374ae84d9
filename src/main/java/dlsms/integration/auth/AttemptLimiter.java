package dlsms.integration.auth;

import dlsms.core.model.value.TypedText;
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
 * one address. An account is never locked out at an address from which it has been used before, so others cannot lock
 * out its owner. Repeated failures from such an address only delay the responses. Thread-safe.
 */
public final class AttemptLimiter {

    /** An upper bound on the length of real student IDs. All longer IDs share one key. */
    private static final int STUDENT_ID_CHARS_MAX = 64;

    /** The maximum number of accounts or addresses in each table. A full table takes a few megabytes. */
    private static final int KEYS_MAX = 50_000;

    /**
     * The delay of the response to a wrong password. It applies after many failures for one account from one address,
     * if the account has been used from that address before.
     */
    public static final Duration FAILURE_DELAY = Duration.ofSeconds(2);

    private static final long BUSY_RETRY_MILLIS = 500;

    private final RateLimiter<CallerAddress> failuresByAddress;
    private final RateLimiter<AccountAddress> failuresByAccountAndAddress;
    private final RateLimiter<String> failuresByAccount;
    private final RateLimiter<CallerAddress> registrationsByAddress;
    private final RateLimiter<CallerAddress> resetsByAddress;
    private final RateLimiter<String> resetsByAccount;
    private final RateLimiter.LruMap<AccountAddress, Boolean> knownAccountAddresses =
            new RateLimiter.LruMap<>(KEYS_MAX);
    private final Map<Object, Integer> runningCheckCounts = new ConcurrentHashMap<>();
    private final Map<Limit, LongAdder> refusalCounts = new EnumMap<>(Limit.class);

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
        /**
         * Requests for a reset code for one student ID. A code is valid for longer than the refill interval, so the
         * limit never leaves the owner without a valid code.
         */
        RESETS("passwordResetsMax", 3, Duration.ofMinutes(20)),
        /** Requests for reset codes from one address. */
        RESETS_PER_ADDRESS("passwordResetsPerAddressMax", 30, Duration.ofMinutes(1)),
        /**
         * Concurrent password checks from one address. If an account has been used from the address before, the checks
         * for that account are counted separately.
         */
        PASSWORDS_PER_ADDRESS("passwordsPerAddressMax", 12, Duration.ZERO);

        private final String apiName;
        private final int burstMax;
        private final Duration refillInterval;

        Limit(String apiName, int burstMax, Duration refillInterval) {
            this.apiName = apiName;
            this.burstMax = burstMax;
            this.refillInterval = refillInterval;
        }

        public String apiName() {
            return apiName;
        }

        public int burstMax() {
            return burstMax;
        }

        /** Returns the interval after which one more attempt is allowed. */
        public Duration refillInterval() {
            return refillInterval;
        }
    }

    private record AccountAddress(String studentId, CallerAddress address) {

        /** Creates a key with a normalized student ID, so that all spellings of an ID share one limit. */
        static AccountAddress of(String studentId, CallerAddress address) {
            return new AccountAddress(
                    studentId.length() > STUDENT_ID_CHARS_MAX ? "" : TypedText.comparisonKey(studentId), address);
        }
    }

    /** @param nanoClock a clock like {@link System#nanoTime} */
    public AttemptLimiter(LongSupplier nanoClock) {
        failuresByAddress = createLimiter(nanoClock, Limit.LOGIN_FAILURES_PER_ADDRESS);
        failuresByAccountAndAddress = createLimiter(nanoClock, Limit.LOGIN_FAILURES);
        failuresByAccount = createLimiter(nanoClock, Limit.LOGIN_FAILURES_PER_ACCOUNT);
        registrationsByAddress = createLimiter(nanoClock, Limit.REGISTRATIONS_PER_ADDRESS);
        resetsByAddress = createLimiter(nanoClock, Limit.RESETS_PER_ADDRESS);
        resetsByAccount = createLimiter(nanoClock, Limit.RESETS);
        for (Limit limit : Limit.values()) {
            refusalCounts.put(limit, new LongAdder());
        }
    }

    private static <K> RateLimiter<K> createLimiter(LongSupplier nanoClock, Limit limit) {
        return new RateLimiter<>(nanoClock, limit.burstMax(), limit.refillInterval(), KEYS_MAX);
    }

    /** The decision on an attempt: either allowed or refused. */
    public sealed interface AttemptDecision {}

    /**
     * A refused attempt.
     *
     * @param retryMillis the delay before a retry
     */
    public record Refused(Limit limit, long retryMillis) implements AttemptDecision {}

    /** An allowed attempt. Must be closed when it has ended. */
    public final class AllowedAttempt implements AttemptDecision, AutoCloseable {

        private final AccountAddress accountAddress;
        private final boolean isKnownAddress;
        private final boolean hasPriority;
        private volatile boolean isCheckStarted;

        private AllowedAttempt(AccountAddress accountAddress, boolean isKnownAddress) {
            this.accountAddress = accountAddress;
            this.isKnownAddress = isKnownAddress;
            this.hasPriority = isKnownAddress && failuresByAccountAndAddress.waitMillis(accountAddress) == 0;
        }

        /**
         * Returns whether this attempt has priority, because the account has been used from this address before and has
         * few failures.
         */
        public boolean hasPriority() {
            return hasPriority;
        }

        /**
         * Records that the expensive password check has started.
         *
         * @return always true
         */
        public boolean markCheckStarted() {
            isCheckStarted = true;
            return true;
        }

        /** Returns whether the expensive password check has started. */
        public boolean isCheckStarted() {
            return isCheckStarted;
        }

        public void recordSuccess() {
            recordUse(accountAddress.studentId(), accountAddress.address());
        }

        /**
         * Records a failure, unless the password was never checked. Returns whether the answer must be delayed by
         * {@link #FAILURE_DELAY}.
         */
        public boolean recordFailure() {
            if (!isCheckStarted) {
                return false;
            }
            boolean isOverLimit = failuresByAccountAndAddress.waitMillis(accountAddress) > 0;
            failuresByAccountAndAddress.consume(accountAddress);
            if (!isKnownAddress) {
                failuresByAddress.consume(accountAddress.address());
                failuresByAccount.consume(accountAddress.studentId());
            }
            return isOverLimit;
        }

        @Override
        public void close() {
            runningCheckCounts.computeIfPresent(
                    concurrencyKey(accountAddress, isKnownAddress), (key, count) -> count == 1 ? null : count - 1);
        }
    }

    private static Object concurrencyKey(AccountAddress accountAddress, boolean isKnownAddress) {
        return isKnownAddress ? accountAddress : accountAddress.address();
    }

    /** Decides whether to allow a sign-in attempt. Call this before the expensive password check. */
    public AttemptDecision beginSignIn(String studentId, CallerAddress from) {
        var accountAddress = AccountAddress.of(studentId, from);
        boolean isKnownAddress = isKnownAccountAddress(accountAddress);
        if (!isKnownAddress) {
            long pairWaitMillis = failuresByAccountAndAddress.waitMillis(accountAddress);
            long addressWaitMillis = failuresByAddress.waitMillis(from);
            long accountWaitMillis = failuresByAccount.waitMillis(accountAddress.studentId());
            if (pairWaitMillis > 0) {
                return refuse(Limit.LOGIN_FAILURES, pairWaitMillis);
            }
            if (addressWaitMillis > 0) {
                return refuse(Limit.LOGIN_FAILURES_PER_ADDRESS, addressWaitMillis);
            }
            if (accountWaitMillis > 0) {
                return refuse(Limit.LOGIN_FAILURES_PER_ACCOUNT, accountWaitMillis);
            }
        }
        return begin(accountAddress, isKnownAddress);
    }

    private AttemptDecision begin(AccountAddress accountAddress, boolean isKnownAddress) {
        int max = Limit.PASSWORDS_PER_ADDRESS.burstMax();
        int runningCheckCount =
                runningCheckCounts.merge(concurrencyKey(accountAddress, isKnownAddress), 1, Integer::sum);
        var decision = new AllowedAttempt(accountAddress, isKnownAddress);
        if (runningCheckCount > max) {
            decision.close();
            return refuse(Limit.PASSWORDS_PER_ADDRESS, BUSY_RETRY_MILLIS);
        }
        return decision;
    }

    /** Decides whether to allow a registration. Call this before the expensive hashing of the password. */
    public synchronized AttemptDecision beginRegistration(CallerAddress from) {
        long millis = registrationsByAddress.waitMillis(from);
        if (millis > 0) {
            return refuse(Limit.REGISTRATIONS_PER_ADDRESS, millis);
        }
        AttemptDecision decision = begin(new AccountAddress("", from), false);
        if (decision instanceof AllowedAttempt) {
            registrationsByAddress.consume(from);
        }
        return decision;
    }

    /** Counts a request for a reset code, or refuses it. Unknown student IDs count like known ones. */
    public synchronized Optional<Refused> requestReset(String studentId, CallerAddress from) {
        String account = AccountAddress.of(studentId, from).studentId();
        long addressWaitMillis = resetsByAddress.waitMillis(from);
        long accountWaitMillis = resetsByAccount.waitMillis(account);
        if (addressWaitMillis > 0) {
            return Optional.of(refuse(Limit.RESETS_PER_ADDRESS, addressWaitMillis));
        }
        if (accountWaitMillis > 0) {
            return Optional.of(refuse(Limit.RESETS, accountWaitMillis));
        }
        resetsByAddress.consume(from);
        resetsByAccount.consume(account);
        return Optional.empty();
    }

    /**
     * Resets the count of an account's failed sign-ins. Called after the owner has set a new password from this
     * address.
     */
    public void resetFailures(String studentId, CallerAddress from) {
        var accountAddress = AccountAddress.of(studentId, from);
        failuresByAccountAndAddress.reset(accountAddress);
        failuresByAccount.reset(accountAddress.studentId());
        recordUse(studentId, from);
    }

    private Refused refuse(Limit limit, long retryMillis) {
        refusalCounts.get(limit).increment();
        return new Refused(limit, retryMillis);
    }

    /**
     * Records that a signed-in user made a request from this address. The sign-in itself may have happened on another
     * node or up to a day ago.
     */
    public void recordUse(String studentId, CallerAddress from) {
        var accountAddress = AccountAddress.of(studentId, from);
        synchronized (knownAccountAddresses) {
            knownAccountAddresses.put(accountAddress, true);
        }
    }

    private boolean isKnownAccountAddress(AccountAddress accountAddress) {
        synchronized (knownAccountAddresses) {
            return knownAccountAddresses.get(accountAddress) != null;
        }
    }

    /** Returns the number of attempts that this limit has refused since the node started. */
    public long refusalCount(Limit limit) {
        return refusalCounts.get(limit).sum();
    }
}
