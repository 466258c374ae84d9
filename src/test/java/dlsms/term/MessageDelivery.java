package dlsms.term;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Actor;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import dlsms.core.notification.RuleChange;
import dlsms.engine.raft.LogPosition;
import dlsms.feature.messages.delivery.Mailroom;
import dlsms.feature.messages.text.MessageContent;
import dlsms.integration.language.Translations;
import dlsms.term.judge.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Queues and sends the product's emails and push notifications, as a leader does. The mail server takes only a few
 * emails a minute, and is sometimes down. Push notifications are never delayed.
 *
 * <p>To keep a term fast, only the {@link MessageReader}s have an address, and the queue is worked on only after a
 * command and at each step.
 */
final class MessageDelivery {

    /** A reminder is due at most this long before a start, or has become due since the previous step. */
    private static final Duration REMINDER_DISTANCE_MAX = Duration.ofMinutes(16);

    private final SimulatedService service;
    private final TermLog story;
    private final Defect defect;
    private final Mailroom mailroom;
    private final int emailsPerMinute;
    private final Map<UserId, MessageReader> readers = new TreeMap<>();
    private final Deque<Instant> emailsOfLastMinute = new ArrayDeque<>();
    private Instant mailDownUntil = Instant.EPOCH;
    private long index;

    MessageDelivery(SimulatedService service, TermLog story, TermSpec spec) {
        this.service = service;
        this.story = story;
        this.defect = spec.defect();
        this.mailroom = new Mailroom(
                service.state(), Translations.bundled(), service.now(), (command, _) -> service.propose(command));
        this.emailsPerMinute = new SeededRandom(spec.seed(), "mail", 0).oneOf(1, 2, 30);
    }

    void register(UserId user, MessageReader reader) {
        readers.put(user, reader);
    }

    List<Participant> actions() {
        return List.of(new RandomEvent(
                "mail outages", 3, dice -> failFor(dice.chance(60) ? dice.minutes(5, 60) : dice.minutes(60, 600))));
    }

    private void failFor(Duration time) {
        mailDownUntil = Collections.max(List.of(mailDownUntil, service.now().plus(time)));
        story.add(service.now(), Actor.SYSTEM.user(), () -> "the mail server is down for " + time);
    }

    void sendMessagesAbout(Step step) {
        var entry = new OutboxEntry(new LogPosition(1, ++index), step.time(), step.actor(), step.events());
        boolean concernsReaders =
                step.notices().stream().map(PersonalNotice::user).anyMatch(readers::containsKey)
                        || RuleChange.of(entry).isPresent();
        if (concernsReaders && !defect.silences(step)) {
            mailroom.record(entry);
            mailroom.queue(service.now());
        }
        if (!(step.command() instanceof MessagingCommand)) {
            sendWhatIsDue();
        }
    }

    /** Sends the reminders that are due. Only the readers of push notifications get any. */
    void sendReminders(Person person) {
        if (person.kind() != Person.Kind.READS_PUSH || service.isDown()) {
            return;
        }
        for (Reservation each : service.reservations().agendaOf(person.id())) {
            if (isNear(each.slot().start()) || isNear(each.slot().end())) {
                mailroom.queue(service.now());
                sendWhatIsDue();
                return;
            }
        }
    }

    private boolean isNear(Instant moment) {
        long seconds = moment.getEpochSecond() - service.now().getEpochSecond();
        return seconds <= REMINDER_DISTANCE_MAX.toSeconds() && seconds >= -SimulatedTerm.STEP.toSeconds();
    }

    void sendWhatIsDue() {
        MessageQueue queue = service.state().messages();
        if (queue.size() == 0 || service.isDown()) {
            return;
        }
        Instant now = service.now();
        if (queue.size(MessageChannel.PHONE) > 0) {
            mailroom.sendQueued(MessageChannel.PHONE, now, Integer.MAX_VALUE).forEach(this::deliver);
        }
        emailsOfLastMinute.removeIf(time -> !time.plusSeconds(60).isAfter(now));
        if (queue.size(MessageChannel.MAIL) > 0 && !now.isBefore(mailDownUntil)) {
            for (Mailroom.Letter letter :
                    mailroom.sendQueued(MessageChannel.MAIL, now, emailsPerMinute - emailsOfLastMinute.size())) {
                emailsOfLastMinute.add(now);
                deliver(letter);
            }
        }
        mailroom.dropObsolete(now);
    }

    private void deliver(Mailroom.Letter letter) {
        for (MessageContent part : letter.content().parts()) {
            readers.get(part.recipient().id()).deliver(letter.channel(), defect.injectInto(part));
        }
    }
}
