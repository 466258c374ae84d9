package dlsms.service;

import dlsms.core.model.HistoryQuery;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.Seat;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.statemachine.LibraryMachine;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Searches all reservations: the live ones in a snapshot of the state, and the past ones in the history's index. A
 * search yields summaries, so that only the wanted reservations are read. Don't search on the main loop. Thread-safe.
 *
 * @param lastId the newest reservation's number
 */
public record ReservationSnapshot(LibraryMachine machine, Timetable timetable, int lastId) {

    /** The period that every reservation overlaps. */
    public static final Slot ALWAYS = new Slot(Instant.EPOCH, Instant.MAX);

    /** Must be called on the main loop's thread. */
    public static ReservationSnapshot of(LibraryMachine machine, LibraryState state) {
        return new ReservationSnapshot(
                machine, state.timetable(), state.lastIds().reservation());
    }

    /** Passes each reservation of these seats that overlaps the period to the consumer once, in no particular order. */
    public void search(Predicate<Seat> isWanted, Slot period, SummaryConsumer consumer) {
        search(isWanted, period, Integer.MAX_VALUE, consumer);
    }

    /** @param pastMax roughly how many of the newest past reservations to search; 0 for none */
    public void search(Predicate<Seat> isWanted, Slot period, int pastMax, SummaryConsumer consumer) {
        search(isWanted, period, period.start(), pastMax, consumer);
    }

    /**
     * Searches all seats and times, but stops in the history where reservations were made too early to last until
     * {@code moment}. So it also finds many that ended before.
     */
    public void searchBackTo(Instant moment, SummaryConsumer consumer) {
        search(_ -> true, ALWAYS, moment, Integer.MAX_VALUE, consumer);
    }

    private void search(Predicate<Seat> isWanted, Slot period, Instant backTo, int pastMax, SummaryConsumer consumer) {
        var once = new EachOnce(consumer);
        Set<SeatId> seats = new HashSet<>();
        for (SeatSchedule schedule : timetable.seats()) {
            if (isWanted.test(schedule.seat())) {
                seats.add(schedule.seat().id());
                schedule.summarize(period, once);
            }
        }
        if (pastMax > 0) {
            var query = new HistoryQuery(
                    seats, period, PastReservations.earliestCreation(machine, backTo), lastId, pastMax);
            machine.history().summarize(query, once);
        }
    }

    /** A reservation that ends during the search is also in the history. The version in the snapshot counts. */
    private record EachOnce(SummaryConsumer next, BitSet seenIds) implements SummaryConsumer {

        EachOnce(SummaryConsumer next) {
            this(next, new BitSet());
        }

        @Override
        public boolean inspect(
                int id, int user, int series, Reservation.Status status, boolean isContinued, long start, long end) {
            if (seenIds.get(id)) {
                return false;
            }
            seenIds.set(id);
            return next.inspect(id, user, series, status, isContinued, start, end);
        }

        @Override
        public void accept(ReservationSummary summary) {
            next.accept(summary);
        }
    }

    /** Returns the reservation that a search has found, or empty if it has been deleted since. */
    public Optional<Reservation> read(ReservationSummary found) {
        for (Reservation live :
                timetable.seat(new SeatId(found.seat())).orElseThrow().reservationsDuring(found.slot())) {
            if (live.number() == found.id()) {
                return Optional.of(live);
            }
        }
        return machine.readPastReservation(new ReservationId(found.id()));
    }
}
