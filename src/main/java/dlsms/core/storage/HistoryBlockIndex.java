package dlsms.core.storage;

import dlsms.core.model.HistoryQuery;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Caches the time range of each block of past reservations and the seat of each reservation, so that a search skips
 * other days and other branches. A block is indexed when it is first read. Thread-safe.
 */
final class HistoryBlockIndex {
    private static final int IDS_PER_BLOCK = 1_000;

    private final Map<Integer, Block> blocks = new ConcurrentHashMap<>();

    /** Reads the past reservations whose ids are in an inclusive range and pass the filter. */
    interface Reader {
        List<Reservation> read(ReservationId first, ReservationId last, Predicate<ReservationId> filter);
    }

    /** Must be called before the reservation is written to the history. */
    void add(Reservation reservation) {
        block(reservation.number() / IDS_PER_BLOCK).include(reservation);
    }

    /** Makes the next search read the reservation's block again, to update its size. */
    void remove(Reservation reservation) {
        block(reservation.number() / IDS_PER_BLOCK).markUnread();
    }

    /** See {@link StoredHistory#search}. */
    boolean search(Reader reader, HistoryQuery query, Consumer<Reservation> consumer) {
        int searched = 0;
        for (int number = query.newestId() / IDS_PER_BLOCK; number >= 0; number--) {
            Block block = block(number);
            if (block.mayOverlap(query.period())) {
                read(reader, number, query.seats()).stream()
                        .filter(query::matches)
                        .forEach(consumer);
            }
            if (block.wasNumberedBefore(query.earliestCreation())) {
                return true;
            }
            searched += block.size();
            if (searched >= query.searchedMax() && number > 0) {
                return block.startsBefore(query.period().start());
            }
        }
        return true;
    }

    private List<Reservation> read(Reader reader, int number, Set<SeatId> seats) {
        Block block = block(number);
        var first = new ReservationId(number * IDS_PER_BLOCK);
        var last = new ReservationId((int) Math.min(Integer.MAX_VALUE, first.value() + IDS_PER_BLOCK - 1L));
        if (block.wasRead()) {
            return reader.read(first, last, id -> block.mayBeAt(id, seats));
        }
        List<Reservation> all = reader.read(first, last, _ -> true);
        block.onRead(all);
        return all;
    }

    private Block block(int number) {
        return blocks.computeIfAbsent(number, _ -> new Block());
    }

    /** The range never shrinks, so a reservation that is written while the block is being read stays covered. */
    private static final class Block {
        private static final int[] NO_SEATS = {};

        private Optional<Slot> range = Optional.empty();
        private Instant firstNumberedAt = Instant.MAX;
        private boolean wasRead;
        private int size;
        private int[] seatNumbers = NO_SEATS; // by position in the block; 0 if unknown

        synchronized void include(Reservation reservation) {
            range = Optional.of(range.orElse(reservation.slot()).union(reservation.slot()));
            if (reservation.wasNumberedBefore(firstNumberedAt)) {
                firstNumberedAt = reservation.created();
            }
            if (wasRead) {
                if (seatNumbers.length == 0) {
                    seatNumbers = new int[IDS_PER_BLOCK];
                }
                int position = reservation.number() % IDS_PER_BLOCK;
                size += seatNumbers[position] == 0 ? 1 : 0;
                seatNumbers[position] = reservation.seat().value();
            }
        }

        synchronized void onRead(List<Reservation> all) {
            wasRead = true;
            all.forEach(this::include);
        }

        synchronized void markUnread() {
            wasRead = false;
            size = 0;
            seatNumbers = NO_SEATS;
        }

        synchronized boolean wasRead() {
            return wasRead;
        }

        synchronized boolean mayOverlap(Slot period) {
            return !wasRead || range.filter(period::overlaps).isPresent();
        }

        synchronized boolean mayBeAt(ReservationId id, Set<SeatId> seats) {
            int seat = seatNumbers.length == 0 ? 0 : seatNumbers[id.value() % IDS_PER_BLOCK];
            return seat == 0 || seats.contains(new SeatId(seat));
        }

        synchronized boolean startsBefore(Instant moment) {
            return range.filter(slot -> slot.start().isBefore(moment)).isPresent();
        }

        synchronized boolean wasNumberedBefore(Instant moment) {
            return firstNumberedAt.isBefore(moment);
        }

        synchronized int size() {
            return size;
        }
    }
}
