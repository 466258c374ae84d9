package dlsms.core.storage;

import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * Remembers the time range of each block of past reservations, so that a search for one day skips most of the history.
 * The index is kept in memory, and learns a block's range when it first reads the block. Thread-safe.
 */
final class HistoryBlockIndex {
    private static final int IDS_PER_BLOCK = 1_000;

    private final Map<Integer, Block> blocks = new ConcurrentHashMap<>();

    /** Must be called before the reservation is written to the history. */
    void add(Reservation reservation) {
        block(reservation.number() / IDS_PER_BLOCK).include(reservation.slot());
    }

    /** Makes the next search read the reservation's block again, to update its size. */
    void remove(Reservation reservation) {
        block(reservation.number() / IDS_PER_BLOCK).markUnread();
    }

    /**
     * See {@link StoredHistory#pastDuring}.
     *
     * @param reader reads the past reservations in a range of ids
     */
    List<Reservation> find(
            BiFunction<ReservationId, ReservationId, List<Reservation>> reader,
            Slot period,
            int newestId,
            int searchedMax) {
        List<Reservation> found = new ArrayList<>();
        int searched = 0;
        for (int number = newestId / IDS_PER_BLOCK; number >= 0 && searched < searchedMax; number--) {
            Block block = block(number);
            if (block.mayOverlap(period)) {
                int first = number * IDS_PER_BLOCK;
                int last = (int) Math.min(Integer.MAX_VALUE, first + IDS_PER_BLOCK - 1L);
                List<Reservation> all = reader.apply(new ReservationId(first), new ReservationId(last));
                block.onRead(all);
                all.stream().filter(each -> each.slot().overlaps(period)).forEach(found::add);
            }
            searched += block.size();
        }
        return found;
    }

    private Block block(int number) {
        return blocks.computeIfAbsent(number, _ -> new Block());
    }

    /** The range never shrinks, so a reservation that is written while the block is being read stays covered. */
    private static final class Block {
        private Optional<Slot> range = Optional.empty();
        private boolean wasRead;
        private int size; // as of the latest read

        synchronized void include(Slot slot) {
            range = Optional.of(range.orElse(slot).union(slot));
        }

        synchronized void onRead(List<Reservation> all) {
            all.forEach(each -> include(each.slot()));
            size = all.size();
            wasRead = true;
        }

        synchronized void markUnread() {
            wasRead = false;
        }

        synchronized boolean mayOverlap(Slot period) {
            return !wasRead || range.filter(period::overlaps).isPresent();
        }

        synchronized int size() {
            return size;
        }
    }
}
