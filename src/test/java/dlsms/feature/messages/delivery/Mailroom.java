package dlsms.feature.messages.delivery;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Actor;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.Slot;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.notification.RuleChange;
import dlsms.core.rules.LibraryRules;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageLinks;
import dlsms.integration.auth.ActionLinks;
import dlsms.integration.language.Translations;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Creates emails and push notifications as a leader does, for tests that have only a state. Everything but the log,
 * the threads and the senders is production code.
 */
public final class Mailroom {

    private static final URI SITE = URI.create("https://seats.uni.example");
    private static final Set<MessageChannel> CHANNELS = Set.of(MessageChannel.MAIL, MessageChannel.PHONE);

    private final LibraryState state;
    private final Translations translations;
    private final MessageLinks links;
    private final BiConsumer<MessagingCommand, Instant> log;
    private final List<OutboxEntry> unread = new ArrayList<>();
    private Instant remindedUntil;

    /** A message as its sender gets it. */
    public record Letter(MessageChannel channel, MessageContent content) {}

    /** Creates a mailroom that applies its commands to the state itself. */
    public Mailroom(LibraryState state, Translations translations, Instant start) {
        this(
                state,
                translations,
                start,
                (command, now) -> new LibraryRules(state.policy())
                        .decide(state, Actor.SYSTEM, now, command)
                        .events()
                        .forEach(state::apply));
    }

    /** @param log applies a command at a time */
    public Mailroom(
            LibraryState state, Translations translations, Instant start, BiConsumer<MessagingCommand, Instant> log) {
        this.log = log;
        this.state = state;
        this.translations = translations;
        this.links = new MessageLinks(SITE, new ActionLinks(() -> new byte[32]), () -> translations);
        this.remindedUntil = start;
    }

    /** Must be called after the state has applied the entry. */
    public void record(OutboxEntry entry) {
        unread.add(entry);
    }

    /** Queues the messages for the entries and reminders since the last call, and sends all that wait. */
    public List<Letter> send(Instant now) {
        queue(now);
        return Stream.of(MessageChannel.MAIL, MessageChannel.PHONE)
                .flatMap(channel -> sendQueued(channel, now, Integer.MAX_VALUE).stream())
                .toList();
    }

    /** Queues the messages for the entries and reminders since the last call. */
    public void queue(Instant now) {
        var factory = new MessageFactory(state, CHANNELS);
        List<QueuedMessage> created = Stream.concat(unread.stream().flatMap(this::notices), reminders(now))
                .flatMap(each -> factory.create(each.notice(), each.id()))
                .toList();
        unread.clear();
        var messages = Replacements.of(state.messages(), created, Set.of());
        if (!messages.added().isEmpty()) {
            log.accept(new MessagingCommand.QueueMessages(messages.added()), now);
        }
        settle(List.of(), messages.replaced(), now);
    }

    /** Sends the most urgent letters of a channel, and drops the obsolete messages before them. */
    public List<Letter> sendQueued(MessageChannel channel, Instant now, int lettersMax) {
        DueMessages due = dueMessages(now);
        List<Letter> letters = new ArrayList<>();
        DueMessages.Selection selection;
        do {
            int capacity = lettersMax - letters.size();
            selection = due.select(channel, Set.of(), _ -> capacity);
            settle(List.of(), selection.obsolete(), now);
            for (MessageContentLoader.AddressedMessage each : selection.toSend()) {
                letters.add(new Letter(channel, each.content()));
                settle(each.messages(), List.of(), now);
            }
        } while (!selection.toSend().isEmpty() || !selection.obsolete().isEmpty());
        return letters;
    }

    /** Drops the obsolete messages, as a leader does even while nothing can be sent. */
    public void dropObsolete(Instant now) {
        settle(
                List.of(),
                state.messages().all().stream()
                        .filter(dueMessages(now)::isObsolete)
                        .toList(),
                now);
    }

    private DueMessages dueMessages(Instant now) {
        return new DueMessages(
                state, now, new MessageContentLoader(state, now, translations, Optional.of(SITE), links));
    }

    private void settle(List<QueuedMessage> sent, List<QueuedMessage> dropped, Instant now) {
        if (!sent.isEmpty() || !dropped.isEmpty()) {
            log.accept(new MessagingCommand.SettleMessages(ids(sent), ids(dropped), List.of()), now);
        }
    }

    private static List<String> ids(List<QueuedMessage> messages) {
        return messages.stream().map(QueuedMessage::id).toList();
    }

    private Stream<IdentifiedNotice> notices(OutboxEntry entry) {
        List<PersonalNotice> ofEvents = PersonalNotices.forMessages(entry);
        Stream<IdentifiedNotice> ofRules = RuleChange.of(entry).stream()
                .flatMap(change -> Stream.of(
                        ChangedSteps.notices(
                                change,
                                ChangedSteps.keepAffected(
                                        state, change, ChangedSteps.candidates(state.timetable(), change))),
                        RenamedSeats.keepAffected(
                                state, translations, change, RenamedSeats.candidates(state.timetable(), change))))
                .flatMap(List::stream);
        return Stream.concat(
                ofEvents.stream()
                        .map(notice -> new IdentifiedNotice(notice, notice.id().toString())),
                ofRules);
    }

    private Stream<IdentifiedNotice> reminders(Instant now) {
        if (!now.isAfter(remindedUntil)) {
            return Stream.empty();
        }
        Instant earliest = now.minus(Reminders.LEAD_TIME);
        var period = new Slot(earliest.isAfter(remindedUntil) ? earliest : remindedUntil, now);
        remindedUntil = now;
        return Reminders.findAllDue(state.timetable(), period, NoticeId.after(0), state.messageDefaults());
    }
}
