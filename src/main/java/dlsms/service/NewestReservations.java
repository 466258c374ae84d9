package dlsms.service;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Keeps the reservations with the highest numbers among those that a search finds. Not thread-safe. */
public final class NewestReservations {

    private static final Comparator<ReservationSummary> BY_ID = Comparator.comparingInt(ReservationSummary::id);

    private final PriorityQueue<ReservationSummary> oldestFirst = new PriorityQueue<>(BY_ID);
    private final int max;

    public NewestReservations(int max) {
        this.max = max;
    }

    public void add(ReservationSummary found) {
        if (oldestFirst.size() < max) {
            oldestFirst.add(found);
        } else if (found.id() > oldestFirst.element().id()) {
            oldestFirst.remove();
            oldestFirst.add(found);
        }
    }

    /** Returns the reservations, newest first, without the {@code skipped} newest. */
    public List<Reservation> read(ReservationSnapshot snapshot, int skipped) {
        return oldestFirst.stream()
                .sorted(BY_ID.reversed())
                .skip(skipped)
                .flatMap(found -> snapshot.read(found).stream())
                .toList();
    }
}
