package dlsms.integration.auth;

import dlsms.core.seat.Scope;
import dlsms.core.seat.value.Micros;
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

    /** How long the ticket issued for a scanned code is valid. It leaves the user time to sign in. */
    public static final Duration TICKET = Duration.ofMinutes(10);

    /** A code is accepted in its own step and the next two, which is 90 seconds. */
    private static final int STEPS_ACCEPTED = 3;

    /** The number of time steps during which an expired code is reported as too old rather than wrong. */
    private static final int STEPS_KNOWN = 40;

    private static final int DIGITS_VALUES = 1_000_000;

    private final Supplier<byte[]> secret;
    private final SignedTexts scanned;
    private final SignedTexts tickets;

    public PresenceCodes(Supplier<byte[]> secret) {
        this.secret = secret;
        this.scanned = new SignedTexts(secret, "screen code");
        this.tickets = new SignedTexts(secret, "scan ticket");
    }

    /** The result of checking a code or a ticket. */
    public sealed interface Check {

        /**
         * The code is valid.
         *
         * @param time when the user saw the screen
         */
        record Valid(Scope place, Instant time) implements Check {}

        record TooOld() implements Check {}

        record Wrong() implements Check {}
    }

    private static long step(Instant moment) {
        return moment.toEpochMilli() / STEP.toMillis();
    }

    /** Returns the time until the next code. */
    public static Duration left(Instant now) {
        return STEP.minusMillis(now.toEpochMilli() % STEP.toMillis());
    }

    /** Returns the six-digit code that users type. */
    public String digits(Scope place, Instant now) {
        return digits(place, step(now));
    }

    private String digits(Scope place, long step) {
        byte[] mac = Hmac.of(secret.get(), String.join("\n", "screen digits", place.branch(), place.area(), "" + step));
        String value =
                Long.toString(DIGITS_VALUES + Math.floorMod(ByteBuffer.wrap(mac).getLong(), DIGITS_VALUES));
        return value.substring(1);
    }

    /**
     * Returns the code that users scan. It is too long to guess, so it can be checked before the user has signed in.
     */
    public String scanCode(Scope place, Instant now) {
        return scanned.write(List.of(place.branch(), place.area(), Long.toString(step(now))), "");
    }

    /** Checks typed digits, a scanned code or a ticket against the area's screens and the branch-wide screens. */
    public Check check(String code, Scope area, CallerAddress from, Instant now) {
        if (code.indexOf('.') < 0) {
            return checkDigits(Normalizer.normalize(code, Normalizer.Form.NFKC).replaceAll("[\\s-]", ""), area, now);
        }
        Check asScanned = checkScanned(code, now);
        Check found = asScanned instanceof Check.Wrong ? checkTicket(code, from, now) : asScanned;
        return found instanceof Check.Valid valid && !valid.place().holds(area) ? new Check.Wrong() : found;
    }

    private Check checkDigits(String typed, Scope area, Instant now) {
        // The clock of the node that created the code may be slightly ahead.
        long newest = step(now.plusSeconds(1));
        for (long step = newest; step > newest - STEPS_KNOWN; step--) {
            for (Scope place : List.of(area, new Scope(area.branch(), ""))) {
                if (digits(place, step).equals(typed)) {
                    return step > step(now) - STEPS_ACCEPTED ? new Check.Valid(place, now) : new Check.TooOld();
                }
            }
        }
        return new Check.Wrong();
    }

    public Check checkScanned(String code, Instant now) {
        if (!scanned.isSigned(code, "")) {
            return new Check.Wrong();
        }
        List<String> parts = SignedTexts.read(code);
        return Long.parseLong(parts.get(2)) > step(now) - STEPS_ACCEPTED
                ? new Check.Valid(new Scope(parts.get(0), parts.get(1)), now)
                : new Check.TooOld();
    }

    /**
     * Issues a ticket for a scanned code. The ticket is valid only from the scanning IP address, so that it can't be
     * passed to a friend at home.
     */
    public String ticket(Check.Valid scan, CallerAddress from) {
        return tickets.write(
                List.of(scan.place().branch(), scan.place().area(), Long.toString(Micros.of(scan.time()))),
                from.toString());
    }

    public Check checkTicket(String ticket, CallerAddress from, Instant now) {
        if (!tickets.isSigned(ticket, from.toString())) {
            return new Check.Wrong();
        }
        List<String> parts = SignedTexts.read(ticket);
        Instant time = Micros.toInstant(Long.parseLong(parts.get(2)));
        return now.isBefore(time.plus(TICKET))
                ? new Check.Valid(new Scope(parts.get(0), parts.get(1)), time)
                : new Check.TooOld();
    }
}
