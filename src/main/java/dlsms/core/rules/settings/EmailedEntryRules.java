package dlsms.core.rules.settings;

import dlsms.core.model.CalendarEffect;
import dlsms.core.model.EmailedEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.state.EmailedEntries;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Records and deletes each {@link EmailedEntry}. */
public final class EmailedEntryRules {

    /** How long a record outlasts its stay's end or removal, so that an undo or a restored seat is still emailed. */
    private static final Duration RETENTION = Duration.ofDays(1);

    private static final int EXPIRED_PER_COMMAND_MAX = 1_000;

    private EmailedEntryRules() {}

    /** Returns the event that records the entries of newly queued emails, and deletes the expired records. */
    public static Optional<LibraryEvent> afterQueueing(LibraryState state, List<QueuedMessage> queued, Instant now) {
        if (!state.has(Behaviour.EMAILED_ENTRIES)) {
            return Optional.empty();
        }
        EmailedEntries known = state.messages().emailedEntries();
        SortedMap<EmailedEntry.Key, EmailedEntry> changed = new TreeMap<>();
        for (QueuedMessage message : queued) {
            PersonalNotice notice = message.notice();
            CalendarEffect effect = CalendarEffect.of(notice);
            if (message.channel() != MessageChannel.MAIL || effect == CalendarEffect.NONE || isErased(state, notice)) {
                continue;
            }
            var key = EmailedEntry.Key.of(notice);
            if (effect == CalendarEffect.UPDATE) {
                Instant end = notice.reservation().orElseThrow().slot().end();
                changed.put(key, new EmailedEntry(key, end.plus(RETENTION)));
            } else if (known.contains(key) || changed.containsKey(key)) {
                changed.put(key, new EmailedEntry(key, now.plus(RETENTION)));
            }
        }
        List<EmailedEntry.Key> expired = known.expiredAt(now)
                .map(EmailedEntry::key)
                .filter(key -> !changed.containsKey(key))
                .limit(EXPIRED_PER_COMMAND_MAX)
                .toList();
        return toEvent(List.copyOf(changed.values()), expired);
    }

    private static boolean isErased(LibraryState state, PersonalNotice notice) {
        return state.user(notice.user()).filter(user -> !user.isErased()).isEmpty();
    }

    public static Optional<LibraryEvent> removeEntriesOf(LibraryState state, UserId user) {
        return toEvent(
                List.of(),
                state.messages().emailedEntries().all().stream()
                        .map(EmailedEntry::key)
                        .filter(key -> key.user().equals(user))
                        .toList());
    }

    private static Optional<LibraryEvent> toEvent(List<EmailedEntry> put, List<EmailedEntry.Key> removed) {
        return put.isEmpty() && removed.isEmpty()
                ? Optional.empty()
                : Optional.of(LibraryEvent.MessagesChanged.ofEmailedEntries(put, removed));
    }
}
