package dlsms.core.statemachine;

import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;

/** Generates random, mostly valid commands for a small library with few users. */
final class RandomCommands {

    /** A policy with limits so low that one log entry cannot evict or delete everything that is due. */
    static final Policy POLICY = new Policy(
            Duration.ofHours(24), Duration.ofDays(366), Duration.ofMinutes(15), 9, 8, 99, 20, 4, 3, 1, 30, 9);

    static final List<String> BRANCHES = List.of("Main", "Science", "Engineering");

    private final Random random;

    RandomCommands(Random random) {
        this.random = random;
    }

    /**
     * Returns the next random command.
     *
     * @param state must contain at least one seat and the users 1 and 2
     */
    LibraryCommand next(LibraryState state, Instant now) {
        return switch (random.nextInt(20)) {
            case 0 ->
                new LibraryCommand.AddSeat(
                        branch(), "Silent", random.nextBoolean(), random.nextBoolean(), random.nextInt(9) == 0);
            case 1 -> new LibraryCommand.Operation("probe", "");
            case 2, 3 -> new LibraryCommand.Tick();
            case 4 -> new LibraryCommand.DropHistory();
            case 5 -> new LibraryCommand.SetRetention(random.nextInt(4) == 0 ? 0 : 1);
            case 6, 7, 8, 9, 10, 11 -> new LibraryCommand.CheckIn(held(state, now, each -> mayCheckIn(each, now)));
            case 12 -> new LibraryCommand.Cancel(held(state, now, any -> true));
            case 13 -> new LibraryCommand.JoinWaitlist(new UserId(1), Optional.empty(), branch(), Optional.empty());
            default -> new LibraryCommand.Reserve(new UserId(1 + random.nextInt(2)), seat(state), slot(now));
        };
    }

    private String branch() {
        return BRANCHES.get(random.nextInt(BRANCHES.size()));
    }

    private SeatId seat(LibraryState state) {
        return new SeatId(1 + random.nextInt(state.seats().size()));
    }

    private static boolean mayCheckIn(Reservation reservation, Instant now) {
        return reservation.status() == Reservation.Status.CONFIRMED
                && now.isBefore(reservation.slot().start().plus(POLICY.noShowGrace()));
    }

    /** Returns the id of a current reservation that matches {@code wanted}, or a random id if there is none. */
    private ReservationId held(LibraryState state, Instant now, Predicate<Reservation> wanted) {
        List<ReservationId> held = state.seats().stream()
                .flatMap(seat -> state.findOverlapping(seat.id(), new Slot(now, now.plusMillis(1))).stream())
                .filter(wanted)
                .map(Reservation::id)
                .toList();
        return held.isEmpty() ? new ReservationId(1 + random.nextInt(20)) : held.get(random.nextInt(held.size()));
    }

    private Slot slot(Instant now) {
        Instant start = now.plus(Duration.ofMinutes(random.nextInt(20) - 10));
        return new Slot(start, start.plus(Duration.ofMinutes(20 + random.nextInt(100))));
    }
}
