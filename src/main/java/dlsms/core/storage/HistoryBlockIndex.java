package dlsms.core.storage;

import dlsms.core.model.HistoryQuery;
import dlsms.core.model.Reservation;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Caches the summaries of past reservations, in blocks of consecutive ids, so that a search needs no disk. The blocks
 * are read a segment at a time, when a search first reaches them, and then follow the writes. Thread-safe.
 *
 * <p>A reservation takes 33 bytes, and a segment has 250,000 ids.
 */
final class HistoryBlockIndex {

    /** The history is stored by user, so reading a segment costs a seek for each user. */
    private static final int BLOCKS_PER_SEGMENT = 250;

    private final int idsPerSegment;
    private final Map<Integer, Segment> segments = new ConcurrentHashMap<>();
    private final Map<Integer, HistoryBlock> blocks = new ConcurrentHashMap<>();

    /** Reads the past reservations whose ids are in an inclusive range. */
    interface Reader {
        void read(ReservationId first, ReservationId last, Consumer<Reservation> consumer);
    }

    /** Exists from before its first read, so that no write during the read is missed. Searches hold its lock. */
    private static final class Segment {
        volatile boolean wasRead;
    }

    HistoryBlockIndex() {
        this(BLOCKS_PER_SEGMENT);
    }

    HistoryBlockIndex(int blocksPerSegment) {
        this.idsPerSegment = blocksPerSegment * HistoryBlock.IDS;
    }

    /** Must be called after the reservation is written to the history, by the writing thread. */
    void add(Reservation reservation) {
        if (segments.containsKey(reservation.number() / idsPerSegment)) {
            blockOf(reservation).put(reservation);
        }
    }

    /** Must be called after the reservation is deleted, by the writing thread. */
    void remove(Reservation reservation) {
        Segment segment = segments.get(reservation.number() / idsPerSegment);
        if (segment != null) {
            boolean wasRead = segment.wasRead;
            HistoryBlock block = blockOf(reservation);
            block.delete(reservation.id());
            if (wasRead && block.size() == 0) {
                blocks.remove(reservation.number() / HistoryBlock.IDS);
            }
        }
    }

    /** See {@link StoredHistory#search}. The order is by id, which is roughly by time, and so cheap to sort. */
    boolean search(Reader reader, HistoryQuery query, SummaryConsumer consumer) {
        Deque<HistoryBlock> searched = new ArrayDeque<>();
        boolean isComplete = collectBlocks(reader, query, searched);
        var seats = new BitSet();
        query.seats().forEach(seat -> seats.set(seat.value()));
        for (HistoryBlock block : searched) {
            block.find(query, seats, consumer).forEach(consumer::accept);
        }
        return isComplete;
    }

    /** Returns the ids up to about {@code newestId} to which the user may have been invited, highest first. */
    List<ReservationId> findInvitations(Reader reader, UserId guest, int newestId) {
        return IntStream.rangeClosed(0, newestId / HistoryBlock.IDS)
                .boxed()
                .flatMap(number -> readBlock(reader, number).stream())
                .flatMap(block -> block.findInvitations(guest).stream())
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    private boolean collectBlocks(Reader reader, HistoryQuery query, Deque<HistoryBlock> searched) {
        int count = 0;
        for (int number = query.newestId() / HistoryBlock.IDS; number >= 0; number--) {
            Optional<HistoryBlock> found = readBlock(reader, number);
            if (found.isPresent()) {
                HistoryBlock block = found.get();
                searched.addFirst(block);
                if (block.wasNumberedBefore(query.earliestCreation())) {
                    return true;
                }
                count += block.size();
                if (count >= query.searchedMax() && number > 0) {
                    return block.startsBefore(query.period().start());
                }
            }
        }
        return true;
    }

    /** Returns empty if the block has no past reservations. */
    private Optional<HistoryBlock> readBlock(Reader reader, int number) {
        int segmentNumber = number * HistoryBlock.IDS / idsPerSegment;
        Segment segment = segments.computeIfAbsent(segmentNumber, _ -> new Segment());
        synchronized (segment) {
            if (!segment.wasRead) {
                int first = segmentNumber * idsPerSegment;
                int last = (int) Math.min(Integer.MAX_VALUE, first + (idsPerSegment - 1L));
                reader.read(
                        new ReservationId(first),
                        new ReservationId(last),
                        each -> blockOf(each).putIfUnknown(each));
                segment.wasRead = true;
            }
        }
        return Optional.ofNullable(blocks.get(number));
    }

    private HistoryBlock blockOf(Reservation reservation) {
        return blocks.computeIfAbsent(reservation.number() / HistoryBlock.IDS, HistoryBlock::new);
    }
}
