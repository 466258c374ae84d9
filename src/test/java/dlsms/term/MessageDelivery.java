package dlsms.term;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.RuleChange;
import dlsms.engine.raft.LogPosition;
import dlsms.feature.messages.delivery.Mailroom;
import dlsms.feature.messages.text.MessageContent;
import dlsms.integration.language.Translations;
import dlsms.term.judge.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sends the product's emails and push notifications to the {@link MessageReader}s, without delay or loss. To keep a
 * term fast, it skips the commands and times that concern none of them.
 */
final class MessageDelivery {

    /** A reminder is due at most this long before a start, or has become due since the previous step. */
    private static final Duration REMINDER_DISTANCE_MAX = Duration.ofMinutes(16);

    private final SimulatedService service;
    private final Defect defect;
    private final Mailroom mailroom;
    private final Map<UserId, MessageReader> readers = new TreeMap<>();
    private long index;

    MessageDelivery(SimulatedService service, Defect defect) {
        this.service = service;
        this.defect = defect;
        this.mailroom = new Mailroom(service.state(), Translations.bundled(), service.now());
    }

    void register(UserId user, MessageReader reader) {
        readers.put(user, reader);
    }

    void sendMessagesAbout(Step step) {
        var entry = new OutboxEntry(new LogPosition(1, ++index), step.time(), step.actor(), step.events());
        if (step.notices().stream().map(PersonalNotice::user).anyMatch(readers::containsKey)
                || RuleChange.of(entry).isPresent()) {
            mailroom.record(entry);
            send();
        }
    }

    /** Sends the reminders that are due. Only the readers of push notifications get any. */
    void sendReminders(Person person) {
        if (person.kind() != Person.Kind.READS_PUSH || service.isDown()) {
            return;
        }
        for (Reservation each : service.reservations().agendaOf(person.id())) {
            if (isNear(each.slot().start()) || isNear(each.slot().end())) {
                send();
                return;
            }
        }
    }

    private boolean isNear(Instant moment) {
        long seconds = moment.getEpochSecond() - service.now().getEpochSecond();
        return seconds <= REMINDER_DISTANCE_MAX.toSeconds() && seconds >= -SimulatedTerm.STEP.toSeconds();
    }

    private void send() {
        for (Mailroom.Letter letter : mailroom.send(service.now())) {
            for (MessageContent part : letter.content().parts()) {
                readers.get(part.recipient().id()).read(letter.channel(), defect.injectInto(part));
            }
        }
    }
}
