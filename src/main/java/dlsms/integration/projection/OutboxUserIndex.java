package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Reservation;
import dlsms.core.storage.Outbox;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Knows which entries of the outbox mention a user, so that a search reads only those. Each search first adds the
 * entries that are new, so the first one reads the whole outbox. A mention takes 8 bytes. Thread-safe.
 */
final class OutboxUserIndex {

    private static final int CHUNK_ENTRIES_MAX = 2_000;
    private static final long CHUNK_BYTES_MAX = 512 << 10;

    private final Outbox outbox;
    private final List<Chunk> chunks = new ArrayList<>();
    private long indexedAfter;
    private long indexedThrough;

    /** The mentions in consecutive entries: the user, and the entry's distance from the log index {@code last}. */
    private record Chunk(long last, int[] users, int[] distances) {}

    OutboxUserIndex(Outbox outbox) {
        this.outbox = outbox;
    }

    /** Returns the log indexes of the entries that have mentioned the user, newest first. Some may be deleted. */
    synchronized List<Long> find(int user) {
        catchUp();
        var indexes = new ArrayList<Long>();
        for (Chunk chunk : chunks) {
            int[] users = chunk.users();
            for (int at = 0; at < users.length; at++) {
                if (users[at] == user) {
                    indexes.add(chunk.last() - chunk.distances()[at]);
                }
            }
        }
        return indexes.reversed();
    }

    private void catchUp() {
        long completeAfter = outbox.completeAfter();
        if (completeAfter < indexedAfter) { // a snapshot has brought an outbox that goes further back
            chunks.clear();
            indexedThrough = completeAfter;
        }
        indexedAfter = completeAfter;
        chunks.removeIf(chunk -> chunk.last() <= completeAfter);
        for (List<OutboxEntry> entries = readNext(); !entries.isEmpty(); entries = readNext()) {
            add(entries);
        }
    }

    private List<OutboxEntry> readNext() {
        return outbox.after(indexedThrough, CHUNK_ENTRIES_MAX, CHUNK_BYTES_MAX).entries();
    }

    private void add(List<OutboxEntry> entries) {
        record Mention(int user, int distance) {}
        long last = entries.getLast().position().index();
        List<Mention> mentions = entries.stream()
                .flatMap(entry -> usersOf(entry)
                        .map(user -> new Mention(
                                user, Math.toIntExact(last - entry.position().index()))))
                .toList();
        chunks.add(new Chunk(
                last,
                mentions.stream().mapToInt(Mention::user).toArray(),
                mentions.stream().mapToInt(Mention::distance).toArray()));
        indexedThrough = last;
    }

    private static Stream<Integer> usersOf(OutboxEntry entry) {
        return Stream.concat(
                        Stream.of(entry.actor().user().value()),
                        entry.events().stream().flatMap(OutboxUserIndex::ownersAndGuests))
                .distinct();
    }

    static Stream<Integer> ownersAndGuests(LibraryEvent event) {
        Stream<Integer> guests =
                event.recordChange().map(LibraryEvent.Changed::record).orElse(null) instanceof Reservation room
                        ? room.party().guests().stream()
                                .map(guest -> guest.user().value())
                        : Stream.empty();
        return Stream.concat(OutboxSearch.affectedUserIds(event), guests);
    }
}
