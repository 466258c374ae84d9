package dlsms.integration.auth;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.User;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.ActionLink.Action;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Creates and verifies links that perform one action for one user without a sign-in. A link doesn't create a session.
 * It contains the account, the action, its target and an expiry time, and is signed with the cluster's secret. Signing
 * out everywhere or setting a new password invalidates all of a user's links. Thread-safe.
 */
public final class ActionLinks {

    /** The path prefix of the page that describes a link's action and has the button to perform it. */
    public static final String PATH_PREFIX = "/do/";

    private static final int SIGNATURE_BYTES = 16;
    private static final int RADIX = 36;
    private static final Pattern LINK_PATTERN =
            Pattern.compile("([a-z])([1-9][0-9]{0,9})-([0-9]{1,10})-([0-9a-z]{1,11})-([0-9a-z]{1,11})-[0-9a-f]{32}");

    private final Supplier<byte[]> secret;

    /** @param secret the cluster's secret */
    public ActionLinks(Supplier<byte[]> secret) {
        this.secret = secret;
    }

    /** Returns the action links that this notice's message offers if they would work, most popular action first. */
    public static List<ActionLink> linksFor(PersonalNotice notice) {
        return switch (notice.kind()) {
            case SEAT_FREE -> offerLinks(notice);
            case DRAW_WON, EARLY_REMINDER, MOVED -> reservationLinks(notice, Action.GIVE_BACK);
            case RESERVED, OWN_RESERVED, CHECK_IN_SOON -> reservationLinks(notice, Action.CHECK_IN, Action.GIVE_BACK);
            case MEETING_SOON -> reservationLinks(notice, Action.CHECK_IN);
            case NEXT_STEP_CHANGED ->
                awaitsAnswer(notice) ? invitationLinks(notice) : reservationLinks(notice, Action.CHECK_IN);
            case MEETING_CHANGED -> awaitsAnswer(notice) ? invitationLinks(notice) : List.of();
            case ENDS_SOON -> reservationLinks(notice, Action.STAY_LONGER);
            case INVITED, MEETING_MOVED -> invitationLinks(notice);
            default -> List.of();
        };
    }

    private static boolean awaitsAnswer(PersonalNotice notice) {
        return notice.reservation().stream().anyMatch(room -> room.party().awaitsAnswerOf(notice.user()));
    }

    private static List<ActionLink> invitationLinks(PersonalNotice notice) {
        return reservationLinks(notice, Action.ACCEPT_INVITATION, Action.DECLINE_INVITATION);
    }

    /** The links outlast the offered period, because a deadline can be postponed, and an offer becomes a stay. */
    private static List<ActionLink> offerLinks(PersonalNotice notice) {
        Instant deadline = notice.until().orElse(notice.time());
        Instant expiresAt = notice.period()
                .map(Slot::end)
                .filter(deadline::isBefore)
                .orElse(deadline)
                .plus(ActionLink.GRACE_PERIOD);
        return notice.since().stream()
                .flatMap(sinceTime -> Stream.of(Action.TAKE_SEAT, Action.LEAVE_WAITLIST)
                        .map(action -> new ActionLink(
                                action,
                                notice.user(),
                                notice.seat().orElseThrow().value(),
                                sinceTime,
                                expiresAt)))
                .toList();
    }

    private static List<ActionLink> reservationLinks(PersonalNotice notice, Action... actions) {
        return notice.reservation().stream()
                .flatMap(reservation -> Stream.of(actions)
                        .map(action -> new ActionLink(
                                action,
                                notice.user(),
                                notice.isForSeries() ? reservation.stayId().value() : reservation.number(),
                                reservation.slot().end(),
                                reservation.slot().end().plus(ActionLink.GRACE_PERIOD))))
                .toList();
    }

    /** Returns the URL path of the link. */
    public String path(ActionLink link, User user) {
        return PATH_PREFIX + encode(link, user);
    }

    private String encode(ActionLink link, User user) {
        String payload = link.action().letter()
                + String.join(
                        "-",
                        link.user().toString(),
                        Integer.toString(link.target()),
                        Long.toString(Micros.of(link.targetTime()), RADIX),
                        Long.toString(Micros.of(link.expiresAt()), RADIX));
        long sinceTime = user.details().signedOutTime().map(Micros::of).orElse(0L);
        byte[] signature = Hmac.of(secret.get(), "action link\n" + payload + "\n" + sinceTime);
        return payload + "-" + HexFormat.of().formatHex(signature, 0, SIGNATURE_BYTES);
    }

    /** Parses a link without verifying it. The caller must then check it with {@link #isValid}. */
    public static Optional<ActionLink> parse(String text) {
        Matcher parts = LINK_PATTERN.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long user = Long.parseLong(parts.group(2));
        long target = Long.parseLong(parts.group(3));
        if (user > Integer.MAX_VALUE || target > Integer.MAX_VALUE) {
            return Optional.empty();
        }
        return Stream.of(Action.values())
                .filter(action -> action.letter() == text.charAt(0))
                .findFirst()
                .map(action -> new ActionLink(
                        action,
                        new UserId((int) user),
                        (int) target,
                        parseTime(parts.group(4)),
                        parseTime(parts.group(5))));
    }

    private static Instant parseTime(String micros) {
        return Micros.toInstant(Long.parseLong(micros, RADIX));
    }

    /** Returns whether this cluster signed the link for this user and the link is still valid. */
    public boolean isValid(String text, User user, Instant now) {
        return parse(text)
                .filter(link -> link.user().equals(user.id()) && now.isBefore(link.expiresAt()))
                .filter(link -> MessageDigest.isEqual(
                        encode(link, user).getBytes(StandardCharsets.US_ASCII),
                        text.getBytes(StandardCharsets.US_ASCII)))
                .isPresent();
    }
}
