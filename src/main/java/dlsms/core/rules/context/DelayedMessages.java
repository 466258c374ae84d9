package dlsms.core.rules.context;

import dlsms.core.model.Application;
import dlsms.core.model.Guest;
import dlsms.core.model.MessagePreferences;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Finds the queued emails and push notifications that keep somebody from knowing about a deadline. */
public final class DelayedMessages {

    /** A message that is sent within this time changes no deadline. */
    private static final Duration DELAY_TOLERATED = Duration.ofSeconds(30);

    private DelayedMessages() {}

    /** Returns whether a message that hasn't been sent until now is late, and its reader depends on it. */
    public static boolean isDelayed(RuleContext context, QueuedMessage message) {
        return context.has(Behaviour.FAIR_DEADLINES)
                && message.notice().time().plus(DELAY_TOLERATED).isBefore(context.now())
                && isReliedOn(context, message);
    }

    /** One of several browsers can be unreachable for days, so a push notification counts only without an email. */
    private static boolean isReliedOn(RuleContext context, QueuedMessage message) {
        return switch (message.channel()) {
            case MAIL -> true;
            case PHONE ->
                context.state()
                        .user(message.notice().user())
                        .filter(user -> MessagePreferences.canReceive(user, MessageChannel.MAIL)
                                && MessagePreferences.channelsFor(
                                                user,
                                                message.notice(),
                                                context.state().messageDefaults())
                                        .contains(MessageChannel.MAIL))
                        .isEmpty();
            case WEBHOOK -> false;
        };
    }

    /** Returns whether the message with the entry's offer is still queued. An offer can last only seconds. */
    public static boolean includeOffer(RuleContext context, WaitlistEntry entry) {
        return context.has(Behaviour.FAIR_DEADLINES)
                && context.state()
                        .messages()
                        .queuedFor(entry.user())
                        .anyMatch(each -> isAbout(each.notice(), entry) && isReliedOn(context, each));
    }

    /** Returns whether the message with the application's offer is delayed. */
    public static boolean includeOffer(RuleContext context, Application application) {
        return delayedFor(context, application.user()).anyMatch(notice -> isAbout(notice, application));
    }

    /** Returns the delayed notices about a reservation to those who can keep it. */
    public static List<PersonalNotice> about(RuleContext context, Reservation reservation) {
        MessageQueue queue = context.state().messages();
        Stream<QueuedMessage> toParty = Stream.concat(
                        Stream.of(reservation.user()),
                        reservation.party().distinctGuests().stream().map(Guest::user))
                .flatMap(queue::queuedFor);
        return Stream.concat(toParty, queue.approvalRequestsOf(reservation.user()))
                .filter(message -> isAbout(message.notice(), reservation) && isDelayed(context, message))
                .map(QueuedMessage::notice)
                .toList();
    }

    private static Stream<PersonalNotice> delayedFor(RuleContext context, UserId user) {
        return context.state()
                .messages()
                .queuedFor(user)
                .filter(message -> isDelayed(context, message))
                .map(QueuedMessage::notice);
    }

    public static boolean isAbout(PersonalNotice notice, WaitlistEntry entry) {
        return notice.kind() == PersonalNotice.Kind.SEAT_FREE
                && notice.since().stream().allMatch(entry.created()::equals)
                && entry.offer()
                        .filter(offer -> notice.seat().orElseThrow().equals(offer.seat()))
                        .isPresent();
    }

    public static boolean isAbout(PersonalNotice notice, Application application) {
        return application.status() == Application.Status.OFFERED
                && notice.loan()
                        .filter(update -> update.isOffer() && update.allocation() == application.allocation())
                        .isPresent();
    }

    /** Reminders don't count, because they repeat what the reader was told. One request covers a pending series. */
    public static boolean isAbout(PersonalNotice notice, Reservation reservation) {
        return !notice.kind().isReminder()
                && notice.reservation()
                        .filter(told -> told.stayId().equals(reservation.stayId())
                                || reservation.isPending() && notice.isForSeries() && told.isInSeriesWith(reservation))
                        .isPresent();
    }
}
