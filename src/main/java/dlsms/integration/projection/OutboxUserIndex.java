package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Reservation;
import dlsms.core.storage.Outbox;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Maps users to the outbox entries that mention them, so that a search reads only those. A part of the outbox is
 * indexed when a search first reaches it. A mention takes 8 bytes. Thread-safe.
 */
final class OutboxUserIndex {

    private final Outbox outbox;
    private final NavigableMap<Long, Chunk> chunksByLastIndex = new TreeMap<>();

    /**
     * The mentions in the log entries {@code first} to {@code last}, newest first: the user, and the entry's distance
     * from {@code last}.
     */
    private record Chunk(long first, long last, int[] users, int[] distances) {

        static Chunk of(long first, long last, List<OutboxEntry> entries) {
            record Mention(int user, int distance) {}
            List<Mention> mentions = entries.stream()
                    .flatMap(entry -> usersOf(entry)
                            .map(user -> new Mention(
                                    user,
                                    Math.toIntExact(last - entry.position().index()))))
                    .toList();
            return new Chunk(
                    first,
                    last,
                    mentions.stream().mapToInt(Mention::user).toArray(),
                    mentions.stream().mapToInt(Mention::distance).toArray());
        }

        Stream<Long> indexesOf(int user) {
            return IntStream.range(0, users.length)
                    .filter(at -> users[at] == user)
                    .mapToObj(at -> last - distances[at]);
        }
    }

    OutboxUserIndex(Outbox outbox) {
        this.outbox = outbox;
    }

    /**
     * Returns the log indexes from {@code lastIndex} down to {@code afterIndex + 1} whose entries have mentioned the
     * user. They are found lazily, and some entries may be deleted.
     */
    Stream<Long> find(int user, long afterIndex, long lastIndex) {
        if (lastIndex <= afterIndex) {
            return Stream.empty();
        }
        // A chunk must not cover entries that are yet to be written.
        Optional<Chunk> newest = outbox.backwardsFrom(lastIndex, 1).stream()
                .findFirst()
                .flatMap(entry -> chunkAt(entry.position().index(), afterIndex));
        return Stream.iterate(
                        newest,
                        Optional::isPresent,
                        chunk -> chunkAt(chunk.orElseThrow().first() - 1, afterIndex))
                .flatMap(chunk -> chunk.orElseThrow().indexesOf(user))
                .filter(index -> afterIndex < index && index <= lastIndex);
    }

    /** Returns the chunk that covers the index, or empty if the entry was deleted or isn't after {@code afterIndex}. */
    private synchronized Optional<Chunk> chunkAt(long index, long afterIndex) {
        long completeAfter = outbox.completeAfter();
        chunksByLastIndex.headMap(completeAfter, true).clear();
        if (index <= Math.max(afterIndex, completeAfter)) {
            return Optional.empty();
        }
        return Optional.ofNullable(chunksByLastIndex.ceilingEntry(index))
                .map(Map.Entry::getValue)
                .filter(chunk -> chunk.first() <= index)
                .or(() -> Optional.of(
                        addChunk(index, Objects.requireNonNullElse(chunksByLastIndex.lowerKey(index), completeAfter))));
    }

    private Chunk addChunk(long last, long afterIndex) {
        List<OutboxEntry> entries = outbox.backwardsFrom(last, OutboxSearch.CHUNK_BYTES).stream()
                .takeWhile(entry -> entry.position().index() > afterIndex)
                .toList();
        long first = entries.isEmpty()
                ? afterIndex + 1
                : entries.getLast().position().index();
        Chunk chunk = Chunk.of(first, last, entries);
        chunksByLastIndex.put(last, chunk);
        return chunk;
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
