package dlsms.sim;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.rules.SeatChanges;
import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Generates a client's commands: reservations of uncontended and contended slots, and occasional cancellations. */
final class Wishes {
    static final int SEATS = 3;
    static final int USERS = 3;
    static final int CLIENTS_MAX = 8;

    /** The user for whom staff reserve uncontended seats. */
    static final UserId VISITOR = new UserId(USERS + 1);

    private static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "client");
    private static final Instant SHARED = Instant.parse("2026-02-01T00:00:00Z");
    private static final Instant OWN = Instant.parse("2026-03-01T00:00:00Z");
    private static final int SHARED_SLOTS = 12;
    static final String BRANCH = "Main Library";

    private final int client;
    private final RandomGenerator dice;
    private final Deque<SeatCommand> first;
    private int ownSlots;

    Wishes(int client, RandomGenerator dice) {
        this.client = client;
        this.dice = dice;
        this.first = client == 0 ? founding() : new ArrayDeque<>();
    }

    /** A command and the actor who sends it. */
    record Wish(Actor actor, SeatCommand command) {}

    /** Returns the setup commands. The rules come first, so that they apply to all later commands. */
    private static Deque<SeatCommand> founding() {
        var commands = new ArrayDeque<SeatCommand>();
        commands.add(new SeatCommand.RaiseLevel(Level.NEWEST, 0));
        commands.add(new SeatCommand.SetOpeningHours(
                Scope.ALL,
                Optional.empty(),
                new TreeMap<>(Map.of(
                        LibraryInvariants.DAY,
                        new SpecialDay(List.of(new OpenSpan(0, 180), new OpenSpan(240, 1_440)), "Cleaning"))),
                new TreeSet<>(),
                false));
        commands.add(new SeatCommand.SetBookingRules(
                Scope.ALL,
                new TreeMap<>(Map.of(
                        BookingRule.HOLD_MINUTES,
                        1,
                        BookingRule.AWAY_MINUTES,
                        10,
                        BookingRule.OPEN_RESERVATIONS_MAX,
                        LibraryInvariants.OPEN_MAX))));
        for (int user = 1; user <= USERS + 1; user++) {
            commands.add(new SeatCommand.Register("S" + user, "Student " + user, "hash", Role.STUDENT));
        }
        for (int seat = 1; seat <= SEATS; seat++) {
            commands.add(new SeatCommand.AddSeat(BRANCH, "Silent Study Zone", true, false, false));
        }
        return commands;
    }

    /** @param own the reservations that the client may cancel or change */
    Wish next(List<Reservation> own) {
        return first.isEmpty() ? drawn(own) : new Wish(STAFF, first.poll());
    }

    /** Returns whether this client is still creating the rules, users and seats that other clients need. */
    boolean isFounding() {
        return !first.isEmpty();
    }

    /** Returns whether the command is a setup command, which must be retried until it is applied. */
    boolean insistsOn(SeatCommand command) {
        return command instanceof SeatCommand.Register
                || command instanceof SeatCommand.AddSeat
                || command instanceof SeatCommand.RaiseLevel
                || command instanceof SeatCommand.SetOpeningHours
                || command instanceof SeatCommand.SetBookingRules;
    }

    private Wish drawn(List<Reservation> own) {
        var seat = new SeatId(1 + dice.nextInt(SEATS));
        var user = new UserId(1 + dice.nextInt(USERS));
        return switch (dice.nextInt(12)) {
            case 0, 1, 2 -> own.isEmpty() ? new Wish(STAFF, new SeatCommand.Tick()) : changed(own, seat);
            case 3 -> by(user, waiting(user, seat));
            case 4 -> new Wish(STAFF, dice.nextInt(3) == 0 ? closing(seat) : new SeatCommand.Tick());
            case 5 -> new Wish(STAFF, new SeatCommand.Operation("x".repeat(dice.nextInt(1, 400)), "simulator"));
            case 6, 7, 8 -> by(user, new SeatCommand.Reserve(user, seat, shared()));
            case 9 -> by(user, new SeatCommand.ReserveSeveral(user, List.of(at(1), at(2))));
            default -> {
                ownSlots += 1;
                yield by(user, new SeatCommand.Reserve(user, seat, ownHour()));
            }
        };
    }

    /** Closes or reopens a seat. It is refused if the seat is reserved, so clients never lose a reservation. */
    private SeatCommand closing(SeatId seat) {
        Slot slot = dice.nextBoolean() ? shared() : new Slot(SHARED, SHARED);
        return new SeatCommand.ChangeSeat(seat, SeatChanges.closed(slot, "Painters"), SeatCommand.WhenReserved.REFUSE);
    }

    /** Joins the waitlist, either for a specific seat at any time or for any seat at a specific time. */
    private SeatCommand waiting(UserId user, SeatId seat) {
        if (dice.nextBoolean()) {
            return new SeatCommand.JoinWaitlist(user, Optional.of(seat), "", Optional.empty());
        }
        Slot span = shared();
        return new SeatCommand.JoinWaitlist(
                user, Optional.empty(), BRANCH, Optional.of(span.start()), Optional.of(span.end()));
    }

    private Wish changed(List<Reservation> own, SeatId seat) {
        Reservation made = own.get(dice.nextInt(own.size()));
        Duration by = Duration.ofMinutes(15L * dice.nextInt(1, 5));
        return by(
                made.user(),
                switch (dice.nextInt(4)) {
                    case 0 -> new SeatCommand.Cancel(made.id());
                    case 1 -> new SeatCommand.Move(made.id(), seat);
                    case 2 ->
                        new SeatCommand.Move(
                                made.id(),
                                dice.nextBoolean() ? seat : made.seat(),
                                Optional.empty(),
                                Optional.of(new Slot(
                                        made.slot().start().plus(by),
                                        made.slot().end().plus(by))));
                    default ->
                        new SeatCommand.ChangeEnd(made.id(), made.slot().start().plus(by));
                });
    }

    private static Wish by(UserId user, SeatCommand command) {
        return new Wish(new Actor(user, Role.STUDENT, "student " + user), command);
    }

    /** Returns an uncontended slot for the seat. Seat 1 starts a new hour, which the next seat shares. */
    private SeatCommand.SeatTime at(int seat) {
        ownSlots += seat == 1 ? 1 : 0;
        return new SeatCommand.SeatTime(new SeatId(seat), ownHour());
    }

    private Slot ownHour() {
        return hour(OWN, ownSlots * CLIENTS_MAX + client);
    }

    /** Returns one of the contended slots, which partly overlap each other. */
    private Slot shared() {
        Instant start = SHARED.plus(Duration.ofMinutes(30L * dice.nextInt(SHARED_SLOTS)));
        return new Slot(start, start.plus(Duration.ofMinutes(30L * dice.nextInt(1, 5))));
    }

    private static Slot hour(Instant first, int number) {
        Instant start = first.plus(Duration.ofHours(number));
        return new Slot(start, start.plus(Duration.ofHours(1)));
    }
}
