package dlsms.sim;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Simulated users who each want a different seat right now. Some check in on time, some too early and some never, and
 * some request a slot in the past. A user whose request is lost gives up.
 */
final class TimingClients {
    private static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "visitor");
    private static final long ARRIVAL_GAP_MICROS_MAX = 3_000_000;
    private static final Duration STAY_LENGTH = Duration.ofHours(2);

    private final World world;
    private final RetryingProposer proposer;
    private final TimingInvariants timing;
    private final RandomGenerator random;

    TimingClients(World world, RandomGenerator dice) {
        this.world = world;
        this.proposer = new RetryingProposer("visitor", world, dice);
        this.timing = world.invariants().timing();
        this.random = dice;
    }

    void start() {
        world.timeline().scheduleIn(random.nextLong(ARRIVAL_GAP_MICROS_MAX), () -> {
            if (!proposer.isStopped()) {
                propose(new LibraryCommand.AddSeat("Annex", "Hall", false, false, false), this::onSeatAdded);
                start();
            }
        });
    }

    void stop() {
        proposer.stop();
    }

    private void onSeatAdded(Outcome outcome) {
        if (!(outcome instanceof Outcome.SeatAdded(var seat))) {
            return;
        }
        if (random.nextInt(5) == 0) {
            sitDown(seat.id());
            return;
        }
        Duration before = switch (random.nextInt(4)) {
            case 0 -> STAY_LENGTH.minusMillis(random.nextLong(6_000, 30_000)); // just before the end
            case 1 -> Duration.ofMinutes(5);
            case 2 -> Duration.ofMinutes(-10);
            default -> STAY_LENGTH.plusMinutes(30);
        };
        Instant start = timing.now().minus(before);
        var slot = new Slot(start, start.plus(STAY_LENGTH));
        Instant since = timing.now();
        propose(new LibraryCommand.Reserve(ClientCommandGenerator.VISITOR, seat.id(), slot), answer -> {
            timing.checkReserveAnswer(slot, new TimingInvariants.Span(since, timing.now()), answer);
            if (answer instanceof Outcome.Reserved(Reservation reservation)) {
                onReserved(reservation);
            }
        });
    }

    private void sitDown(SeatId seat) {
        propose(
                new LibraryCommand.SitDown(
                        ClientCommandGenerator.VISITOR, seat, timing.now().plus(STAY_LENGTH)),
                answer -> {
                    if (answer instanceof Outcome.Reserved(Reservation reservation)) {
                        onCheckedIn(reservation);
                    }
                });
    }

    private void onReserved(Reservation reservation) {
        if (random.nextInt(3) == 0) {
            timing.expectExpiry(reservation);
            return;
        }
        Instant since = timing.now();
        propose(new LibraryCommand.CheckIn(reservation.id()), answer -> {
            timing.checkCheckInAnswer(reservation, new TimingInvariants.Span(since, timing.now()), answer);
            if (answer instanceof Outcome.CheckedIn checkedIn) {
                onCheckedIn(checkedIn.reservation());
            }
        });
    }

    private void onCheckedIn(Reservation reservation) {
        ReservationId id = reservation.id();
        switch (random.nextInt(3)) {
            case 0 -> propose(new LibraryCommand.End(id), ended -> {});
            case 1 ->
                propose(new LibraryCommand.StepAway(id), away -> propose(new LibraryCommand.CheckIn(id), back -> {}));
            default -> timing.expectExpiry(reservation); // stays until the reservation ends
        }
    }

    private void propose(LibraryCommand command, Consumer<Outcome> then) {
        proposer.propose(STAFF, command, then);
    }
}
