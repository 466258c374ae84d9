package dlsms.integration.auth;

import dlsms.core.model.User;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.UserId;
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
public final class CalendarFileNames {

    private static final int SIGNATURE_BYTES = 16;
    private static final Pattern FILE_NAME = Pattern.compile("([1-9][0-9]{0,9})-[0-9a-f]{32}\\.ics");

    private final byte[] secret;

    /** @param secret the cluster's secret */
    public CalendarFileNames(byte[] secret) {
        this.secret = secret.clone();
    }

    /** Returns the user's secret calendar file name. */
    public String fileName(User user) {
        long signedOutMicros = user.details().signedOutTime().map(Micros::of).orElse(0L);
        int renewals = user.details().access().calendarRenewals();
        byte[] signature = Hmac.of(
                secret, "calendar\n" + user.number() + "\n" + signedOutMicros + (renewals == 0 ? "" : "\n" + renewals));
        return user.number() + "-" + HexFormat.of().formatHex(signature, 0, SIGNATURE_BYTES) + ".ics";
    }

    /** Returns the user id in a calendar's file name, without verifying the name. Use {@link #matches} to verify it. */
    public static Optional<UserId> parseUserId(String name) {
        Matcher parts = FILE_NAME.matcher(name);
        return parts.matches()
                ? Optional.of(Long.parseLong(parts.group(1)))
                        .filter(number -> number <= Integer.MAX_VALUE)
                        .map(number -> new UserId(number.intValue()))
                : Optional.empty();
    }

    /** Returns whether this is the file name of the user's calendar. Compares in constant time. */
    public boolean matches(User user, String name) {
        return MessageDigest.isEqual(
                fileName(user).getBytes(StandardCharsets.US_ASCII), name.getBytes(StandardCharsets.US_ASCII));
    }
}
