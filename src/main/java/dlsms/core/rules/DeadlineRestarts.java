package dlsms.core.rules;

import dlsms.core.model.Actor;
import dlsms.core.model.Application;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.StateRecord;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.context.DelayedMessages;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.loans.PlaceOfferDeadlines;
import dlsms.core.rules.presence.DeadlineExtensions;
import dlsms.core.rules.waitlist.OfferDeadlines;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives the reader of a delayed message the full time to act from the moment that it is sent. The message is written
 * with the result of {@code whenTold}, and the rules store that result when they learn that it was sent.
 */
public final class DeadlineRestarts {

    private final RuleContext context;

    public DeadlineRestarts(LibraryState state, Instant now) {
        this.context = new RuleContext(state, Actor.SYSTEM, now);
    }

    /** Returns the events that follow from the delayed messages that the command removes or may replace. */
    List<LibraryEvent> after(MessagingCommand command) {
        List<PersonalNotice> delayed = affectedBy(command)
                .filter(this::restartsDeadlines)
                .map(QueuedMessage::notice)
                .distinct()
                .toList();
        Map<StateRecord, StateRecord> restarted = new LinkedHashMap<>();
        for (PersonalNotice notice : delayed) {
            candidates(notice)
                    .forEach(each -> restarted.put(each, restart(notice, restarted.getOrDefault(each, each))));
        }
        List<LibraryEvent> events = new ArrayList<>();
        restarted.forEach((before, after) -> {
            if (!after.equals(before)) {
                events.add(LibraryEvent.Changed.updated(Cause.MESSAGE_DELAYED, before, after));
            }
        });
        return events;
    }

    private Stream<QueuedMessage> affectedBy(MessagingCommand command) {
        if (command instanceof MessagingCommand.QueueMessages queue) {
            return queue.messages().stream().map(QueuedMessage::notice).flatMap(this::queuedAboutSameStay);
        }
        if (!(command instanceof MessagingCommand.SettleMessages settle)) {
            return Stream.empty();
        }
        // A confirmation expires with its stay, whose deadline for checking in can be later. That is not a no-show.
        Stream<QueuedMessage> expired = queued(settle.dropped()).filter(message -> message.isExpiredAt(context.now()));
        return Stream.concat(queued(settle.sent()), expired);
    }

    /** A new message can replace these. It isn't delayed itself, so it would not hold up the deadline as they did. */
    private Stream<QueuedMessage> queuedAboutSameStay(PersonalNotice newer) {
        if (newer.kind().isReminder()) {
            return Stream.empty();
        }
        return newer.reservation().stream()
                .flatMap(stay -> context.state()
                        .messages()
                        .queuedFor(newer.user())
                        .filter(older -> DelayedMessages.isAbout(older.notice(), stay)));
    }

    private Stream<QueuedMessage> queued(List<String> ids) {
        return ids.stream().flatMap(id -> context.state().messages().get(id).stream());
    }

    /** Returns whether {@code whenTold} applies to the message's notice if it is sent now. */
    public boolean restartsDeadlines(QueuedMessage message) {
        return DelayedMessages.isDelayed(context, message);
    }

    /** Returns the records whose deadline the notice may state. */
    private Stream<? extends StateRecord> candidates(PersonalNotice notice) {
        LibraryState state = context.state();
        if (notice.loan().isPresent()) {
            return state.loans().applications(notice.loan().get().allocation()).of(notice.user()).stream();
        }
        return notice.reservation().isPresent()
                ? state.reservationsOf(notice.reservation().get().user()).stream()
                : state.waitlistOf(notice.user()).stream();
    }

    private StateRecord restart(PersonalNotice notice, StateRecord record) {
        return switch (record) {
            case Reservation reservation -> whenTold(notice, reservation);
            case WaitlistEntry entry -> whenTold(notice, entry);
            case Application application -> whenTold(notice, application);
            default -> record;
        };
    }

    /** Returns the reservation as it will be once the delayed notice is sent. */
    public Reservation whenTold(PersonalNotice notice, Reservation reservation) {
        return DelayedMessages.isAbout(notice, reservation)
                ? new DeadlineExtensions(context.state().policy()).restartFor(context, reservation, notice)
                : reservation;
    }

    /** Returns the entry as it will be once the delayed notice is sent. */
    public WaitlistEntry whenTold(PersonalNotice notice, WaitlistEntry entry) {
        return DelayedMessages.isAbout(notice, entry) ? OfferDeadlines.restart(context, entry) : entry;
    }

    /** Returns the application as it will be once the delayed notice is sent. */
    public Application whenTold(PersonalNotice notice, Application application) {
        return DelayedMessages.isAbout(notice, application)
                ? PlaceOfferDeadlines.restart(context, application)
                : application;
    }
}
