package dlsms.feature.account;

import dlsms.core.model.Reservation;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.service.PastReservations;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Knows who has a recent or upcoming reservation in each branch. Reading half a year of history is too slow for a
 * search as you type, so this reads it once an hour, and otherwise only the reservations made since. Thread-safe.
 */
final class ReservingUsers {

    /** A reservation counts for this long after its end. */
    private static final Duration HISTORY_PERIOD = Duration.ofDays(180);

    private static final Duration REREAD_INTERVAL = Duration.ofHours(1);
    private static final int SEARCHED_RESERVATIONS_MAX = 2_000_000;

    private final Map<String, BitSet> usersByBranch = new HashMap<>();
    private int newestNumber;
    private Instant rereadAt = Instant.MIN;

    /**
     * Returns the numbers of the users in the branches to which the rights apply. Reads the disk, so don't call it on
     * the main loop.
     *
     * @param lastNumber the number of the newest reservation when the timetable was taken
     */
    synchronized BitSet find(LibraryMachine machine, Timetable timetable, int lastNumber, Rights rights, Instant now) {
        if (now.isAfter(rereadAt)) {
            reread(machine, timetable, lastNumber, now);
        } else if (lastNumber > newestNumber) {
            addNewer(machine, timetable, lastNumber, now);
        }
        var users = new BitSet();
        usersByBranch.forEach((branch, numbers) -> {
            if (rights.appliesTo(branch)) {
                users.or(numbers);
            }
        });
        return users;
    }

    private void reread(LibraryMachine machine, Timetable timetable, int lastNumber, Instant now) {
        usersByBranch.clear();
        Map<SeatId, String> branches = addLive(timetable);
        var period =
                new Slot(now.minus(HISTORY_PERIOD), now.plus(machine.policy().aheadMax()));
        machine.history()
                .search(
                        PastReservations.query(
                                machine, branches.keySet(), period, lastNumber, SEARCHED_RESERVATIONS_MAX),
                        past -> add(branches.get(past.seat()), past));
        newestNumber = lastNumber;
        rereadAt = now.plus(REREAD_INTERVAL);
    }

    private void addNewer(LibraryMachine machine, Timetable timetable, int lastNumber, Instant now) {
        Map<SeatId, String> branches = addLive(timetable);
        Instant cutoff = now.minus(HISTORY_PERIOD);
        PastReservations.scan(machine, lastNumber, SEARCHED_RESERVATIONS_MAX, batch -> {
            batch.stream()
                    .filter(past -> past.slot().end().isAfter(cutoff))
                    .forEach(past -> add(branches.get(past.seat()), past));
            return batch.stream().anyMatch(past -> past.number() <= newestNumber);
        });
        newestNumber = lastNumber;
    }

    /** Adds the reservations in memory, and returns the branch of each seat. */
    private Map<SeatId, String> addLive(Timetable timetable) {
        Map<SeatId, String> branches = new HashMap<>();
        for (SeatSchedule schedule : timetable.seats()) {
            String branch = schedule.seat().branch();
            branches.put(schedule.seat().id(), branch);
            schedule.reservationsEndingAfter(Instant.EPOCH, Integer.MAX_VALUE).forEach(live -> add(branch, live));
        }
        return branches;
    }

    private void add(String branch, Reservation reservation) {
        usersByBranch
                .computeIfAbsent(branch, _ -> new BitSet())
                .set(reservation.user().value());
    }
}
