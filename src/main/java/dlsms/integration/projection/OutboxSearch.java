package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Cause;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.DailyDrawRecord;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawResult;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.Offer;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.Outbox;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Searches the node's outbox as a substitute for the audit log when PostgreSQL is not used. Reads the disk. */
public final class OutboxSearch {

    /**
     * The number of bytes to read from disk at a time. Entries can be large: one log entry of an import has hundreds of
     * events.
     */
    static final long CHUNK_BYTES = 128 << 10;

    private final Outbox outbox;
    private final OutboxUserIndex userIndex;

    public OutboxSearch(Outbox outbox) {
        this.outbox = outbox;
        this.userIndex = new OutboxUserIndex(outbox);
    }

    /** Returns the time of the oldest retained event, or empty if no event has been deleted yet. */
    public Optional<Instant> oldestRetainedTime() {
        long lastDroppedIndex = outbox.completeAfter();
        return lastDroppedIndex == 0
                ? Optional.empty()
                : firstEntryAfter(lastDroppedIndex).map(OutboxEntry::stamp);
    }

    /**
     * Returns the matching events, newest first.
     *
     * @param appliedIndex the node's last applied log index
     * @param isErased the users whose names are neither searched nor returned
     */
    public List<AuditEntry> find(AuditQuery query, long appliedIndex, Predicate<Integer> isErased) {
        long lastDroppedIndex = outbox.completeAfter();
        long newestIndex = Math.min(
                appliedIndex, query.before().map(AuditQuery.RowPosition::index).orElse(appliedIndex));
        long lastIndex = lastIndexBefore(query.until(), lastDroppedIndex, newestIndex);
        return query.user()
                .map(user -> readMentions(user, lastIndexBefore(query.from(), lastDroppedIndex, lastIndex), lastIndex))
                .orElseGet(() -> readNewestFirst(lastDroppedIndex, lastIndex))
                .takeWhile(entry -> !entry.stamp().isBefore(query.from()))
                .flatMap(entry -> matchingRows(entry, query, isErased).reversed().stream())
                .limit(query.rowsMax())
                .toList();
    }

    /** Returns the newest audit rows about a user. */
    public PersonalAuditRow.Rows findByUser(UserId user, int rowsMax) {
        List<PersonalAuditRow> rows = readMentions(user.value(), 0, Long.MAX_VALUE)
                .flatMap(entry -> PersonalAuditRow.of(entry, user).reversed().stream())
                .limit(rowsMax + 1L)
                .toList();
        return PersonalAuditRow.Rows.of(rows, rowsMax);
    }

    /** Returns the entries of a range that may be about the user, newest first. They are read lazily. */
    private Stream<OutboxEntry> readMentions(int user, long afterIndex, long lastIndex) {
        return userIndex
                .find(user, afterIndex, lastIndex)
                .flatMap(index ->
                        firstEntryAfter(index - 1)
                                .filter(entry -> entry.position().index() == index)
                                .stream());
    }

    /** Finds the last index before a time by binary search, which works because time stamps increase with the index. */
    private long lastIndexBefore(Instant time, long oldestIndex, long newestIndex) {
        long low = oldestIndex;
        long high = newestIndex;
        while (low < high) {
            long middle = low + (high - low) / 2;
            if (firstEntryAfter(middle)
                    .filter(next -> next.stamp().isBefore(time))
                    .isPresent()) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return high;
    }

    private Optional<OutboxEntry> firstEntryAfter(long afterIndex) {
        return outbox.after(afterIndex, 1, Long.MAX_VALUE).entries().stream().findFirst();
    }

    /** Returns the entries from {@code lastIndex} down to {@code afterIndex + 1}. Chunks are read lazily. */
    private Stream<OutboxEntry> readNewestFirst(long afterIndex, long lastIndex) {
        if (lastIndex <= afterIndex) {
            return Stream.empty();
        }
        return Stream.iterate(
                        outbox.backwardsFrom(lastIndex, CHUNK_BYTES),
                        chunk -> !chunk.isEmpty(),
                        chunk -> outbox.backwardsFrom(chunk.getLast().position().index() - 1, CHUNK_BYTES))
                .flatMap(List::stream)
                .takeWhile(entry -> entry.position().index() > afterIndex);
    }

    private static List<AuditEntry> matchingRows(OutboxEntry entry, AuditQuery query, Predicate<Integer> isErased) {
        // All events of an entry share one reason. If any event is about an erased user, hide the reason, because it
        // may identify that user.
        boolean isAboutErasedUser =
                entry.events().stream().flatMap(OutboxSearch::affectedUserIds).anyMatch(isErased);
        String reason = isAboutErasedUser ? "" : entry.actor().reason();
        int end = query.before()
                .filter(place -> place.index() == entry.position().index())
                .map(place -> Math.min(place.ordinal(), entry.events().size()))
                .orElse(entry.events().size());
        return IntStream.range(0, end)
                .filter(ordinal -> matchesFilters(entry, entry.events().get(ordinal), query))
                .mapToObj(ordinal -> toAuditEntry(entry, ordinal, reason).withoutErasedUsers(isErased))
                .filter(row -> query.reasonWords().occurIn(row.reason()))
                .filter(row -> query.words().isEmpty() || query.words().occurIn(row.searchText()))
                .toList();
    }

    private static boolean matchesFilters(OutboxEntry entry, LibraryEvent event, AuditQuery query) {
        int actor = entry.actor().user().value();
        return entry.stamp().isBefore(query.until())
                && query.user()
                        .map(user -> user == actor || affectedUserIds(event).anyMatch(user::equals))
                        .orElse(true)
                && query.seat()
                        .map(seat -> affectedSeats(event).anyMatch(each -> each.value() == seat))
                        .orElse(true);
    }

    static Stream<Integer> affectedUserIds(LibraryEvent event) {
        return event.recordChange().stream().flatMap(changed -> switch (changed.record()) {
            case User user -> Stream.of(user.number());
            case Reservation reservation -> Stream.of(reservation.user().value());
            case WaitlistEntry entry -> Stream.of(entry.user().value());
            case LoanRecord loanRecord -> loanRecord.owner().stream().map(UserId::value);
            case DrawEntry entry -> Stream.of(entry.user().value());
            case Seat _, DrawResult _, CustomTexts _ -> Stream.empty();
            case PlaceRecord place -> Stream.empty();
        });
    }

    private static Stream<SeatId> affectedSeats(LibraryEvent event) {
        if (event instanceof LibraryEvent.WaiterNotified notified) {
            return Stream.of(notified.seat());
        }
        return event.recordChange().stream()
                .flatMap(changed -> Stream.concat(changed.before().stream(), changed.after().stream()))
                .flatMap(record -> switch (record) {
                    case Seat seat -> Stream.of(seat.id());
                    case Reservation reservation -> Stream.of(reservation.seat());
                    case WaitlistEntry entry ->
                        Stream.concat(entry.seat().stream(), entry.offer().map(Offer::seat).stream());
                    case LoanPlace place -> place.seat().stream();
                    case LoanRecord _, DailyDrawRecord _, CustomTexts _ -> Stream.empty();
                    case User user -> Stream.empty();
                    case PlaceRecord place -> Stream.empty();
                });
    }

    private static AuditEntry toAuditEntry(OutboxEntry entry, int ordinal, String reason) {
        AuditEvent text = AuditEvent.of(entry.events().get(ordinal));
        return new AuditEntry(
                new AuditQuery.RowPosition(entry.position().index(), ordinal),
                entry.stamp(),
                entry.actor().user().value(),
                entry.actor().name(),
                text.name(),
                text.before(),
                text.after(),
                reason,
                findOtherSeatOfMove(entry.events(), ordinal));
    }

    /** A move consists of two consecutive events: the old reservation ends, and the new reservation is added. */
    private static int findOtherSeatOfMove(List<LibraryEvent> events, int ordinal) {
        return events.get(ordinal)
                .recordChange()
                .filter(changed -> changed.cause() == Cause.MOVED)
                .map(changed -> ordinal + (changed.before().isPresent() ? 1 : -1))
                .filter(other -> other >= 0 && other < events.size())
                .flatMap(other -> affectedSeats(events.get(other)).findFirst())
                .map(SeatId::value)
                .orElse(0);
    }
}
