package dlsms.integration.auth;

import dlsms.core.seat.User;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.UserId;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates the secret file names in users' calendar URLs. The name changes when the user renews it, signs out everywhere
 * or sets a new password, so that a leaked URL stops working.
 */
public final class CalendarAddresses {

    private static final int KEY_BYTES = 16;
    private static final Pattern ADDRESS = Pattern.compile("([1-9][0-9]{0,9})-[0-9a-f]{32}\\.ics");

    private final byte[] secret;

    /** @param secret the cluster's secret */
    public CalendarAddresses(byte[] secret) {
        this.secret = secret.clone();
    }

    /** Returns the user's secret calendar file name. */
    public String of(User user) {
        long since = user.standing().signedOut().map(Micros::of).orElse(0L);
        int renewals = user.standing().access().calendarRenewals();
        byte[] key =
                Hmac.of(secret, "calendar\n" + user.number() + "\n" + since + (renewals == 0 ? "" : "\n" + renewals));
        return user.number() + "-" + HexFormat.of().formatHex(key, 0, KEY_BYTES) + ".ics";
    }

    /** Returns the user id in a calendar's file name, without verifying the name. Use {@link #isOf} to verify it. */
    public static Optional<UserId> user(String address) {
        Matcher parts = ADDRESS.matcher(address);
        return parts.matches()
                ? Optional.of(Long.parseLong(parts.group(1)))
                        .filter(number -> number <= Integer.MAX_VALUE)
                        .map(number -> new UserId(number.intValue()))
                : Optional.empty();
    }

    /** Returns whether this is the file name of the user's calendar. Compares in constant time. */
    public boolean isOf(User user, String address) {
        return MessageDigest.isEqual(
                of(user).getBytes(StandardCharsets.US_ASCII), address.getBytes(StandardCharsets.US_ASCII));
    }
}
