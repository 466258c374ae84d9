package dlsms.core.seat;

import dlsms.core.seat.value.MessageChannel;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Through which channels users want to hear of something. They choose for each {@link Group}; the page always shows
 * everything. {@link ProfileField#MESSAGES} stores the choices as a text such as {@code offers:mail reminders:none}.
 */
public final class MessageChoices {

    private static final String CHOICE =
            "(offers|reminders|changes|reservations|account):(none|mail|phone|mail\\+phone)";

    /** A regular expression for the stored text: choices with a space between them, at most one for each group. */
    static final String FORM = "(?!.*\\b([a-z]+):.*\\b\\1:)" + CHOICE + "( " + CHOICE + ")*";

    private MessageChoices() {}

    /** Notices for which users choose together. The names stand in the stored text. */
    public enum Group {
        /** A seat for which the user waits. */
        OFFERS(MessageChannel.MAIL, MessageChannel.PHONE),
        /** These come for every reservation, so they don't fill the mailbox unless the user asks for it. */
        REMINDERS(MessageChannel.PHONE),
        /** Somebody else, or a rule, has changed or ended the user's reservation. */
        CHANGES(MessageChannel.MAIL, MessageChannel.PHONE),
        /** The user reserves, changes or cancels something and wants it in their calendar. */
        RESERVATIONS(),
        /** Whether the user may reserve, and their password. */
        ACCOUNT(MessageChannel.MAIL, MessageChannel.PHONE);

        private final Set<MessageChannel> usual;

        Group(MessageChannel... usual) {
            this.usual = Collections.unmodifiableSet(new TreeSet<>(List.of(usual)));
        }

        private String prefix() {
            return name().toLowerCase(Locale.ROOT) + ":";
        }

        private static Group of(PersonalNotice.Kind kind) {
            return switch (kind) {
                case SEAT_FREE, WAITS_ON, CLOSED_THEN, WAIT_ENDED, TAKEN_OFF_WAITLIST, OFFER_OVER -> OFFERS;
                case CHECK_IN_SOON, ENDS_SOON, CLOSES_SOON -> REMINDERS;
                case OWN_RESERVED, OWN_CHANGED, OWN_CANCELLED -> RESERVATIONS;
                case RESERVED, CANCELLED, MOVED, CHANGED, NO_SHOW, STAYED_AWAY -> CHANGES;
                case INVITED, MEETING_MOVED, MEETING_CANCELLED, GUEST_DECLINED, GUESTS_CONFIRMED -> CHANGES;
                case NOT_CONFIRMED, APPROVED, APPROVAL_REFUSED, NOT_APPROVED, REPORTED_EMPTY, LOAN -> CHANGES;
                case PAUSED, BLOCKED, UNBLOCKED, PASSWORD_SET, ACCOUNT_ENDS -> ACCOUNT;
            };
        }
    }

    /**
     * Returns the channels for a notice. Mails about loans can't be turned off, because they are receipts or set
     * deadlines. A receipt needs no notification.
     */
    public static Set<MessageChannel> of(User user, PersonalNotice notice) {
        Set<MessageChannel> chosen = of(user, notice.kind());
        return notice.loan()
                .<Set<MessageChannel>>map(news ->
                        chosen.contains(MessageChannel.PHONE) && !news.step().isReceipt()
                                ? EnumSet.of(MessageChannel.MAIL, MessageChannel.PHONE)
                                : EnumSet.of(MessageChannel.MAIL))
                .orElse(chosen);
    }

    /** The channels that the user has chosen for such a notice. Empty: they see it on the page only. */
    public static Set<MessageChannel> of(User user, PersonalNotice.Kind kind) {
        // Somebody who doesn't use the pages must not lose their account without a word.
        return kind == PersonalNotice.Kind.ACCOUNT_ENDS ? Group.ACCOUNT.usual : of(user, Group.of(kind));
    }

    /** The channels that the user has chosen for a group, or its usual ones. */
    public static Set<MessageChannel> of(User user, Group group) {
        return Stream.of(user.standing().profile().get(ProfileField.MESSAGES).split(" "))
                .filter(choice -> choice.startsWith(group.prefix()))
                .findFirst()
                .map(choice -> channels(choice.substring(group.prefix().length())))
                .orElse(group.usual);
    }

    /** Returns the text to store if {@code changed} replaces some of the choices {@code before}. */
    public static String merged(String before, String changed) {
        return Stream.of(Group.values())
                .flatMap(group -> Stream.of(changed, before)
                        .flatMap(text -> Stream.of(text.split(" ")))
                        .filter(choice -> choice.startsWith(group.prefix()))
                        .limit(1))
                .collect(Collectors.joining(" "));
    }

    /** The text for some choices. Users can't choose other channels than mail and phone. */
    public static String text(Map<Group, Set<MessageChannel>> choices) {
        return choices.entrySet().stream()
                .map(choice -> choice.getKey().prefix() + text(choice.getValue()))
                .collect(Collectors.joining(" "));
    }

    private static String text(Set<MessageChannel> channels) {
        String text = Stream.of(MessageChannel.MAIL, MessageChannel.PHONE)
                .filter(channels::contains)
                .map(channel -> channel.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining("+"));
        return text.isEmpty() ? "none" : text;
    }

    private static Set<MessageChannel> channels(String text) {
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
