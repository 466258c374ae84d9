package dlsms.integration.auth;

import dlsms.core.model.Scope;
import dlsms.core.model.value.Micros;
import dlsms.net.gate.CallerAddress;
import java.nio.ByteBuffer;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/**
 * Creates and checks the codes that screens show as proof of presence. A code is derived from the cluster's secret, the
 * place and the time step, so every node can check it without storing anything. Thread-safe.
 */
public final class PresenceCodes {

    /** How long a screen shows one code. */
    public static final Duration STEP = Duration.ofSeconds(30);

    /**
     * How long a ticket is valid. A scanned code is exchanged for a ticket, which lasts longer than the code, so that
     * the user has time to sign in.
     */
    public static final Duration TICKET_LIFETIME = Duration.ofMinutes(10);

    /**
     * The number of time steps for which a code is accepted: the step in which it is shown and the next two, or 90
     * seconds in total.
     */
    private static final int CODE_LIFETIME_STEPS = 3;

    /** The number of time steps during which an expired code is reported as too old rather than wrong. */
    private static final int EXPIRED_CODE_LOOKBACK_STEPS = 40;

    private static final int CODE_MODULUS = 1_000_000;

    private final Supplier<byte[]> secret;
    private final SignedTokenCodec scanCodec;
    private final SignedTokenCodec ticketCodec;

    public PresenceCodes(Supplier<byte[]> secret) {
        this.secret = secret;
        this.scanCodec = new SignedTokenCodec(secret, "screen code");
        this.ticketCodec = new SignedTokenCodec(secret, "scan ticket");
    }

    /** The result of checking a code or a ticket. */
    public sealed interface CheckResult {

        /**
         * The code is valid.
         *
         * @param seenAt when the user saw the screen
         */
        record Valid(Scope place, Instant seenAt) implements CheckResult {}

        record TooOld() implements CheckResult {}

        record Wrong() implements CheckResult {}
    }

    private static long timeStepAt(Instant moment) {
        return moment.toEpochMilli() / STEP.toMillis();
    }

    /** Returns the time until the next code. */
    public static Duration timeToNextCode(Instant now) {
        return STEP.minusMillis(now.toEpochMilli() % STEP.toMillis());
    }

    /** Returns the six-digit code that users type. */
    public String digits(Scope place, Instant now) {
        return digits(place, timeStepAt(now));
    }

    private String digits(Scope place, long step) {
        byte[] mac = Hmac.of(secret.get(), String.join("\n", "screen digits", place.branch(), place.area(), "" + step));
        String value =
                Long.toString(CODE_MODULUS + Math.floorMod(ByteBuffer.wrap(mac).getLong(), CODE_MODULUS));
        return value.substring(1);
    }

    /**
     * Returns the code that users scan. It is too long to guess, so it can be checked before the user has signed in.
     */
    public String scanCode(Scope place, Instant now) {
        return scanCodec.encode(List.of(place.branch(), place.area(), Long.toString(timeStepAt(now))), "");
    }

    /** Checks typed digits, a scanned code or a ticket against the area's screens and the branch-wide screens. */
    public CheckResult check(String code, Scope area, CallerAddress callerAddress, Instant now) {
        if (code.indexOf('.') < 0) {
            return checkDigits(Normalizer.normalize(code, Normalizer.Form.NFKC).replaceAll("[\\s-]", ""), area, now);
        }
        CheckResult scanResult = checkScanned(code, now);
        CheckResult result =
                scanResult instanceof CheckResult.Wrong ? checkTicket(code, callerAddress, now) : scanResult;
        return result instanceof CheckResult.Valid valid && !valid.place().encloses(area)
                ? new CheckResult.Wrong()
                : result;
    }

    private CheckResult checkDigits(String enteredDigits, Scope area, Instant now) {
        // The clock of the node that created the code may be slightly ahead.
        long newestStep = timeStepAt(now.plusSeconds(1));
        for (long step = newestStep; step > newestStep - EXPIRED_CODE_LOOKBACK_STEPS; step--) {
            for (Scope place : List.of(area, new Scope(area.branch(), ""))) {
                if (digits(place, step).equals(enteredDigits)) {
                    return step > timeStepAt(now) - CODE_LIFETIME_STEPS
                            ? new CheckResult.Valid(place, now)
                            : new CheckResult.TooOld();
                }
            }
        }
        return new CheckResult.Wrong();
    }

    public CheckResult checkScanned(String code, Instant now) {
        if (!scanCodec.verify(code, "")) {
            return new CheckResult.Wrong();
        }
        List<String> parts = SignedTokenCodec.decodeUnverified(code);
        return Long.parseLong(parts.get(2)) > timeStepAt(now) - CODE_LIFETIME_STEPS
                ? new CheckResult.Valid(new Scope(parts.get(0), parts.get(1)), now)
                : new CheckResult.TooOld();
    }

    /**
     * Issues a ticket for a scanned code. The ticket is valid only from the scanning IP address, so that it can't be
     * passed to a friend at home.
     */
    public String issueTicket(CheckResult.Valid scan, CallerAddress callerAddress) {
        return ticketCodec.encode(
                List.of(scan.place().branch(), scan.place().area(), Long.toString(Micros.of(scan.seenAt()))),
                callerAddress.toString());
    }

    public CheckResult checkTicket(String ticket, CallerAddress callerAddress, Instant now) {
        if (!ticketCodec.verify(ticket, callerAddress.toString())) {
            return new CheckResult.Wrong();
        }
        List<String> parts = SignedTokenCodec.decodeUnverified(ticket);
        Instant time = Micros.toInstant(Long.parseLong(parts.get(2)));
        return now.isBefore(time.plus(TICKET_LIFETIME))
                ? new CheckResult.Valid(new Scope(parts.get(0), parts.get(1)), time)
                : new CheckResult.TooOld();
    }
}
