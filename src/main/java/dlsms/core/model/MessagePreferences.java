package dlsms.core.model;

import dlsms.core.model.value.MessageChannel;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user's preferred message channels for each {@link Group}. The page always shows all notices. {@link
 * ProfileField#MESSAGES} stores the preferences as a string such as {@code offers:mail reminders:none}. It
 * contains only the groups for which the user has made a choice. The others follow the {@link MessageDefaults}.
 */
public final class MessagePreferences {

    private static final String ENTRY_PATTERN =
            "(offers|reminders|changes|reservations|account):(none|mail|phone|mail\\+phone)";

    /** A regular expression for the stored string: space-separated preferences, at most one per group. */
    static final String PATTERN = "(?!.*\\b([a-z]+):.*\\b\\1:)" + ENTRY_PATTERN + "( " + ENTRY_PATTERN + ")*";

    private MessagePreferences() {}

    /** A group of notices that share one channel preference. The constant names appear in the stored string. */
    public enum Group {
        /** Notices about the user's waitlist entries. */
        OFFERS(MessageChannel.MAIL, MessageChannel.PHONE),
        /**
         * Reminders about reservations. They are not emailed by default, because they are sent for every reservation.
         */
        REMINDERS(MessageChannel.PHONE),
        /** Somebody else, or a rule, has changed or ended the user's reservation. */
        CHANGES(MessageChannel.MAIL, MessageChannel.PHONE),
        /** Confirmations of the user's own reservations, changes and cancellations, for the user's calendar. */
        RESERVATIONS(),
        /** Notices about the account, such as suspensions, blocks and password changes. */
        ACCOUNT(MessageChannel.MAIL, MessageChannel.PHONE);

        private final Set<MessageChannel> builtInChannels;

        Group(MessageChannel... builtInChannels) {
            this.builtInChannels = Collections.unmodifiableSet(new TreeSet<>(List.of(builtInChannels)));
        }

        Set<MessageChannel> builtInChannels() {
            return builtInChannels;
        }

        private String prefix() {
            return name().toLowerCase(Locale.ROOT) + ":";
        }

        private static Group of(PersonalNotice.Kind kind) {
            return switch (kind) {
                case DRAW_WON, DRAW_LOST, DRAW_REFUSED, DRAW_STOPPED -> OFFERS;
                case DRAW_CHANGED, DRAW_SKIPPED, DRAW_PARTY_WON, WAIT_CHANGED -> OFFERS;
                case WAIT_EXPIRED, OFFER_TIME_OVER, WAIT_SEAT_CLOSED, WAIT_SEAT_CHANGED, WAIT_NO_MATCH -> OFFERS;
                case DRAW_DAY_HAS_ENTRY -> OFFERS;
                case SEAT_FREE, WAITS_ON, CLOSED_THEN, WAIT_ENDED, TAKEN_OFF_WAITLIST, OFFER_OVER, WAIT_HAS_SEAT ->
                    OFFERS;
                case CHECK_IN_SOON, MEETING_SOON, ENDS_SOON, CLOSES_SOON, EARLY_REMINDER -> REMINDERS;
                case OWN_RESERVED, OWN_CHANGED, OWN_CANCELLED, OWN_ACCEPTED, OWN_DECLINED -> RESERVATIONS;
                case OWN_CHECKED_IN, OWN_CHECKED_OUT, CALENDAR_UPDATE -> RESERVATIONS;
                case RESERVED, CANCELLED, MOVED, CHANGED, NO_SHOW, STAYED_AWAY, SEAT_RESTORED, NO_SHOW_WITHDRAWN ->
                    CHANGES;
                case INVITED, MEETING_MOVED, MEETING_CANCELLED, GUEST_DECLINED, GUESTS_CONFIRMED -> CHANGES;
                case MEETING_CHANGED, MEETING_CONFIRMED, APPROVAL_REQUESTED -> CHANGES;
                case NOT_CONFIRMED, APPROVED, APPROVAL_REFUSED, NOT_APPROVED, REPORTED_EMPTY, LOAN -> CHANGES;
                case LENT_SEAT_CLOSED, ACCESSIBILITY_LOST, ROOM_TOO_SMALL, REPORTED_BROKEN, NEXT_STEP_CHANGED ->
                    CHANGES;
                case PAUSED, PAUSED_HERE, PAUSE_LIFTED, BLOCKED, UNBLOCKED, PASSWORD_SET, ACCOUNT_ENDS -> ACCOUNT;
            };
        }
    }

    /**
     * Returns the channels for a notice. Emails about loans can't be turned off, because they are receipts or set
     * deadlines. Receipts are never sent as push notifications. An accepted offer or invitation is also confirmed
     * wherever offers or invitations are sent.
     */
    public static Set<MessageChannel> channelsFor(User user, PersonalNotice notice, MessageDefaults defaults) {
        Set<MessageChannel> chosen = new TreeSet<>(channelsFor(user, notice.kind(), defaults));
        if (notice.details().acceptsOffer()) {
            chosen.addAll(channelsFor(user, Group.OFFERS, defaults));
        }
        if (notice.kind() == PersonalNotice.Kind.OWN_ACCEPTED) {
            chosen.addAll(channelsFor(user, PersonalNotice.Kind.INVITED, defaults));
        }
        return notice.loan()
                .<Set<MessageChannel>>map(update ->
                        chosen.contains(MessageChannel.PHONE) && !update.step().isReceipt()
                                ? EnumSet.of(MessageChannel.MAIL, MessageChannel.PHONE)
                                : EnumSet.of(MessageChannel.MAIL))
                .orElse(chosen);
    }

    /** Returns the user's channels for this kind of notice. An empty set means the notice appears only on the page. */
    public static Set<MessageChannel> channelsFor(User user, PersonalNotice.Kind kind, MessageDefaults defaults) {
        if (kind.isOnlyForWebhooks() || kind == PersonalNotice.Kind.CALENDAR_UPDATE) {
            return EnumSet.noneOf(MessageChannel.class);
        }
        // Nobody can turn off warnings that an account ends or that somebody has set its password.
        boolean isMandatory = kind == PersonalNotice.Kind.ACCOUNT_ENDS || kind == PersonalNotice.Kind.PASSWORD_SET;
        return isMandatory ? Group.ACCOUNT.builtInChannels : channelsFor(user, Group.of(kind), defaults);
    }

    /** Returns the channels that the user chose for a group, or else the library's default channels. */
    public static Set<MessageChannel> channelsFor(User user, Group group, MessageDefaults defaults) {
        return findChoice(user.details().profile().get(ProfileField.MESSAGES), group)
                .orElseGet(() -> defaults.channelsFor(group));
    }

    /** Returns whether the user has an address in the channel. An email address that has bounced doesn't count. */
    public static boolean canReceive(User user, MessageChannel channel) {
        return switch (channel) {
            case MAIL ->
                !user.details().profile().get(ProfileField.EMAIL).isEmpty()
                        && user.details().profile().bouncedAt().isEmpty();
            case PHONE -> !user.details().subscriptions().isEmpty();
            case WEBHOOK -> false;
        };
    }

    static Optional<Set<MessageChannel>> findChoice(String preferences, Group group) {
        return Stream.of(preferences.split(" "))
                .filter(choice -> choice.startsWith(group.prefix()))
                .findFirst()
                .map(choice -> parseChannels(choice.substring(group.prefix().length())));
    }

    /** Merges two preference strings. Entries in {@code changed} override those in {@code before}. */
    public static String merge(String before, String changed) {
        return Stream.of(Group.values())
                .flatMap(group -> Stream.of(changed, before)
                        .flatMap(text -> Stream.of(text.split(" ")))
                        .filter(choice -> choice.startsWith(group.prefix()))
                        .limit(1))
                .collect(Collectors.joining(" "));
    }

    /** Formats choices for storage. Only the channels {@code MAIL} and {@code PHONE} can be chosen. */
    public static String format(Map<Group, Set<MessageChannel>> choices) {
        return choices.entrySet().stream()
                .map(choice -> choice.getKey().prefix() + format(choice.getValue()))
                .collect(Collectors.joining(" "));
    }

    private static String format(Set<MessageChannel> channels) {
        String text = Stream.of(MessageChannel.MAIL, MessageChannel.PHONE)
                .filter(channels::contains)
                .map(channel -> channel.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining("+"));
        return text.isEmpty() ? "none" : text;
    }

    private static Set<MessageChannel> parseChannels(String text) {
        Set<MessageChannel> chosen = EnumSet.noneOf(MessageChannel.class);
        if (text.contains("mail")) {
            chosen.add(MessageChannel.MAIL);
        }
        if (text.contains("phone")) {
            chosen.add(MessageChannel.PHONE);
        }
        return chosen;
    }
}
