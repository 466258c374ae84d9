package dlsms.integration.auth;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.User;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.UserId;
import dlsms.integration.auth.ActionLink.Action;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes and reads links that do one thing for one user, without signing in. They are no session: their text names the
 * account, the action, its target and the end of its validity, and is signed with the cluster's secret. All links of a
 * user end when they sign out everywhere or set a new password. Thread-safe.
 */
public final class ActionLinks {

    /** The page that shows what a link does and has the button for it. The link follows. */
    public static final String PAGE = "/do/";

    /** For this long a link whose action is over can still say why. */
    private static final Duration VALID_AFTERWARDS = Duration.ofDays(1);

    private static final int KEY_BYTES = 16;
    private static final int RADIX = 36;
    private static final Pattern FORM =
            Pattern.compile("([a-z])([1-9][0-9]{0,9})-([0-9]{1,10})-([0-9a-z]{1,11})-([0-9a-z]{1,11})-[0-9a-f]{32}");

    private final Supplier<byte[]> secret;

    /** @param secret the cluster's secret */
    public ActionLinks(Supplier<byte[]> secret) {
        this.secret = secret;
    }

    /** The links for a message about this notice. The first one is for what most people want. */
    public static List<ActionLink> of(PersonalNotice notice) {
        return switch (notice.kind()) {
            case SEAT_FREE -> ofOffer(notice);
            case CHECK_IN_SOON -> ofReservation(notice, Action.CHECK_IN, Action.GIVE_BACK);
            case ENDS_SOON -> ofReservation(notice, Action.STAY_LONGER);
            case INVITED -> ofReservation(notice, Action.ACCEPT_INVITATION, Action.DECLINE_INVITATION);
            default -> List.of();
        };
    }

    private static List<ActionLink> ofOffer(PersonalNotice notice) {
        Instant until = notice.until().orElse(notice.time()).plus(VALID_AFTERWARDS);
        return notice.since().stream()
                .flatMap(since -> Stream.of(Action.TAKE_SEAT, Action.LEAVE_WAITLIST)
                        .map(action -> new ActionLink(
                                action,
                                notice.user(),
                                notice.seat().orElseThrow().value(),
                                since,
                                until)))
                .toList();
    }

    private static List<ActionLink> ofReservation(PersonalNotice notice, Action... actions) {
        return notice.reservation().stream()
                .flatMap(reservation -> Stream.of(actions)
                        .map(action -> new ActionLink(
                                action,
                                notice.user(),
                                reservation.number(),
                                reservation.slot().end(),
                                reservation.slot().end().plus(VALID_AFTERWARDS))))
                .toList();
    }

    /** The path on the library's pages. */
    public String path(ActionLink link, User user) {
        return PAGE + text(link, user);
    }

    private String text(ActionLink link, User user) {
        String said = link.action().letter()
                + String.join(
                        "-",
                        link.user().toString(),
                        Integer.toString(link.target()),
                        Long.toString(Micros.of(link.moment()), RADIX),
                        Long.toString(Micros.of(link.until()), RADIX));
        long since = user.standing().signedOut().map(Micros::of).orElse(0L);
        byte[] key = Hmac.of(secret.get(), "action link\n" + said + "\n" + since);
        return said + "-" + HexFormat.of().formatHex(key, 0, KEY_BYTES);
    }

    /** Reads what a link says. Its user must still be compared by {@link #isValid}. */
    public static Optional<ActionLink> read(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long user = Long.parseLong(parts.group(2));
        long target = Long.parseLong(parts.group(3));
        return Stream.of(Action.values())
                .filter(action -> action.letter() == text.charAt(0))
                .filter(action -> user <= Integer.MAX_VALUE && target <= Integer.MAX_VALUE)
                .findFirst()
                .map(action -> new ActionLink(
                        action, new UserId((int) user), (int) target, moment(parts.group(4)), moment(parts.group(5))));
    }

    private static Instant moment(String micros) {
        return Micros.toInstant(Long.parseLong(micros, RADIX));
    }

    /** Whether this cluster has written the link for the user, and it is still valid. */
    public boolean isValid(String text, User user, Instant now) {
        return read(text)
                .filter(link -> link.user().equals(user.id()) && now.isBefore(link.until()))
                .filter(link -> MessageDigest.isEqual(
                        text(link, user).getBytes(StandardCharsets.US_ASCII), text.getBytes(StandardCharsets.US_ASCII)))
                .isPresent();
    }
}
