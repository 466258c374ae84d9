package dlsms.sim;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Simulated users who each want a different seat right now. Some check in on time, some too early and some never, and
 * some request a slot in the past. A user whose request is lost gives up.
 */
final class Visitors {
    private static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "visitor");
    private static final long BETWEEN_MICROS_MAX = 3_000_000;
    private static final Duration STAY = Duration.ofHours(2);

    private final World world;
    private final Questions questions;
    private final Punctuality right;
    private final RandomGenerator dice;

    Visitors(World world, RandomGenerator dice) {
        this.world = world;
        this.questions = new Questions("visitor", world, dice);
        this.right = world.invariants().punctuality();
        this.dice = dice;
    }

    void start() {
        world.timeline().in(dice.nextLong(BETWEEN_MICROS_MAX), () -> {
            if (!questions.isStopped()) {
                ask(new SeatCommand.AddSeat("Annex", "Hall", false, false, false), this::comes);
                start();
            }
        });
    }

    void stop() {
        questions.stop();
    }

    private void comes(Outcome outcome) {
        if (!(outcome instanceof Outcome.SeatAdded(var seat))) {
            return;
        }
        if (dice.nextInt(5) == 0) {
            sitsDown(seat.id());
            return;
        }
        Duration before = switch (dice.nextInt(4)) {
            case 0 -> Punctuality.GRACE.minusMillis(dice.nextLong(6_000, 30_000)); // just before the deadline
            case 1 -> Duration.ofMinutes(5);
            case 2 -> Duration.ofMinutes(-10);
            default -> STAY.plusMinutes(30);
        };
        Instant start = right.now().minus(before);
        var slot = new Slot(start, start.plus(STAY));
        Instant since = right.now();
        ask(new SeatCommand.Reserve(Wishes.VISITOR, seat.id(), slot), answer -> {
            right.answeredReserve(slot, new Punctuality.Span(since, right.now()), answer);
            if (answer instanceof Outcome.Reserved(Reservation reservation)) {
                has(reservation);
            }
        });
    }

    private void sitsDown(SeatId seat) {
        ask(new SeatCommand.SitDown(Wishes.VISITOR, seat, right.now().plus(STAY)), answer -> {
            if (answer instanceof Outcome.Reserved(Reservation reservation)) {
                isThere(reservation.id());
            }
        });
    }

    private void has(Reservation reservation) {
        Slot slot = reservation.slot();
        if (dice.nextInt(3) == 0) {
            right.reserved(reservation, slot.start().plus(Punctuality.GRACE));
            return;
        }
        Instant since = right.now();
        ask(new SeatCommand.CheckIn(reservation.id()), answer -> {
            right.answeredCheckIn(slot, new Punctuality.Span(since, right.now()), answer);
            if (answer instanceof Outcome.CheckedIn) {
                isThere(reservation.id());
            }
        });
    }

    private void isThere(ReservationId id) {
        switch (dice.nextInt(3)) {
            case 0 -> ask(new SeatCommand.End(id), ended -> {});
            case 1 -> ask(new SeatCommand.StepAway(id), away -> ask(new SeatCommand.CheckIn(id), back -> {}));
            default -> {} // stays until the reservation ends
        }
    }

    private void ask(SeatCommand command, Consumer<Outcome> then) {
        questions.ask(STAFF, command, then);
    }
}
