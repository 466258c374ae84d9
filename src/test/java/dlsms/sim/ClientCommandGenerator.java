package dlsms.sim;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.SeatChanges;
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
final class ClientCommandGenerator {
    static final int SEATS = 3;
    static final int USERS = 3;
    static final int CLIENTS_MAX = 8;

    /** The user for whom staff reserve uncontended seats. */
    static final UserId VISITOR = new UserId(USERS + 1);

    private static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "client");
    private static final Instant CONTENDED_START = Instant.parse("2026-02-01T00:00:00Z");
    private static final Instant UNCONTENDED_START = Instant.parse("2026-03-01T00:00:00Z");
    private static final int CONTENDED_SLOTS = 12;
    static final String BRANCH = "Main Library";

    private final int client;
    private final RandomGenerator random;
    private final Deque<LibraryCommand> pendingSetup;
    private int uncontendedSlots;

    ClientCommandGenerator(int client, RandomGenerator dice) {
        this.client = client;
        this.random = dice;
        this.pendingSetup = client == 0 ? setupCommands() : new ArrayDeque<>();
    }

    /** A command and the actor who sends it. */
    record ClientCommand(Actor actor, LibraryCommand command) {}

    /** Returns the setup commands. The rules come first, so that they apply to all later commands. */
    private static Deque<LibraryCommand> setupCommands() {
        var commands = new ArrayDeque<LibraryCommand>();
        commands.add(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));
        commands.add(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.empty(),
                new TreeMap<>(Map.of(
                        LibraryInvariants.CLOSURE_DAY,
                        new SpecialDay(List.of(new OpenSpan(0, 180), new OpenSpan(240, 1_440)), "Cleaning"))),
                new TreeSet<>(),
                false));
        commands.add(new LibraryCommand.SetBookingRules(
                Scope.ALL,
                new TreeMap<>(Map.of(
                        BookingRule.HOLD_MINUTES,
                        1,
                        BookingRule.AWAY_MINUTES,
                        10,
                        BookingRule.SEATS_AT_A_TIME_MAX,
                        LibraryInvariants.OPEN_RESERVATIONS_MAX,
                        BookingRule.OPEN_RESERVATIONS_MAX,
                        LibraryInvariants.OPEN_RESERVATIONS_MAX))));
        for (int user = 1; user <= USERS + 1; user++) {
            commands.add(new LibraryCommand.Register("S" + user, "Student " + user, "hash", Role.STUDENT));
        }
        for (int seat = 1; seat <= SEATS; seat++) {
            commands.add(new LibraryCommand.AddSeat(BRANCH, "Silent Study Zone", true, false, false));
        }
        return commands;
    }

    /** @param own the reservations that the client may cancel or change */
    ClientCommand next(List<Reservation> own) {
        return pendingSetup.isEmpty() ? randomCommand(own) : new ClientCommand(STAFF, pendingSetup.poll());
    }

    /** Returns whether this client is still creating the rules, users and seats that other clients need. */
    boolean isSettingUp() {
        return !pendingSetup.isEmpty();
    }

    /** Returns whether the command is a setup command, which must be retried until it is applied. */
    boolean isSetupCommand(LibraryCommand command) {
        return command instanceof LibraryCommand.Register
                || command instanceof LibraryCommand.AddSeat
                || command instanceof LibraryCommand.RaiseLevel
                || command instanceof LibraryCommand.SetOpeningHours
                || command instanceof LibraryCommand.SetBookingRules;
    }

    private ClientCommand randomCommand(List<Reservation> own) {
        var seat = new SeatId(1 + random.nextInt(SEATS));
        var user = new UserId(1 + random.nextInt(USERS));
        return switch (random.nextInt(12)) {
            case 0, 1, 2 ->
                own.isEmpty() ? new ClientCommand(STAFF, new LibraryCommand.Tick()) : changeReservation(own, seat);
            case 3 -> by(user, joinWaitlist(user, seat));
            case 4 -> new ClientCommand(STAFF, random.nextInt(3) == 0 ? closeSeat(seat) : new LibraryCommand.Tick());
            case 5 ->
                new ClientCommand(STAFF, new LibraryCommand.Operation("x".repeat(random.nextInt(1, 400)), "simulator"));
            case 6, 7, 8 -> by(user, new LibraryCommand.Reserve(user, seat, contendedSlot()));
            case 9 ->
                by(
                        user,
                        new LibraryCommand.ReserveSeveral(
                                user, List.of(uncontendedSeatTime(1), uncontendedSeatTime(2))));
            default -> {
                uncontendedSlots += 1;
                yield by(user, new LibraryCommand.Reserve(user, seat, uncontendedHour()));
            }
        };
    }

    /** Closes or reopens a seat. It is refused if the seat is reserved, so clients never lose a reservation. */
    private LibraryCommand closeSeat(SeatId seat) {
        Slot slot = random.nextBoolean() ? contendedSlot() : new Slot(CONTENDED_START, CONTENDED_START);
        return new LibraryCommand.ChangeSeat(
                seat, SeatChanges.closed(slot, "Painters"), LibraryCommand.WhenReserved.REFUSE);
    }

    /** Joins the waitlist, either for a specific seat at any time or for any seat at a specific time. */
    private LibraryCommand joinWaitlist(UserId user, SeatId seat) {
        if (random.nextBoolean()) {
            return new LibraryCommand.JoinWaitlist(user, Optional.of(seat), "", Optional.empty());
        }
        Slot span = contendedSlot();
        return new LibraryCommand.JoinWaitlist(
                user, Optional.empty(), BRANCH, Optional.of(span.start()), Optional.of(span.end()));
    }

    private ClientCommand changeReservation(List<Reservation> own, SeatId seat) {
        Reservation made = own.get(random.nextInt(own.size()));
        Duration by = Duration.ofMinutes(15L * random.nextInt(1, 5));
        return by(
                made.user(),
                switch (random.nextInt(4)) {
                    case 0 -> new LibraryCommand.Cancel(made.id());
                    case 1 -> new LibraryCommand.Move(made.id(), seat);
                    case 2 ->
                        new LibraryCommand.Move(
                                made.id(),
                                random.nextBoolean() ? seat : made.seat(),
                                Optional.empty(),
                                Optional.of(new Slot(
                                        made.slot().start().plus(by),
                                        made.slot().end().plus(by))));
                    default ->
                        new LibraryCommand.ChangeEnd(
                                made.id(), made.slot().start().plus(by));
                });
    }

    private static ClientCommand by(UserId user, LibraryCommand command) {
        return new ClientCommand(new Actor(user, Role.STUDENT, "student " + user), command);
    }

    /** Returns an uncontended slot for the seat. Seat 1 starts a new hour, which the next seat shares. */
    private LibraryCommand.SeatTime uncontendedSeatTime(int seat) {
        uncontendedSlots += seat == 1 ? 1 : 0;
        return new LibraryCommand.SeatTime(new SeatId(seat), uncontendedHour());
    }

    private Slot uncontendedHour() {
        return hour(UNCONTENDED_START, uncontendedSlots * CLIENTS_MAX + client);
    }

    /** Returns one of the contended slots, which partly overlap each other. */
    private Slot contendedSlot() {
        Instant start = CONTENDED_START.plus(Duration.ofMinutes(30L * random.nextInt(CONTENDED_SLOTS)));
        return new Slot(start, start.plus(Duration.ofMinutes(30L * random.nextInt(1, 5))));
    }

    private static Slot hour(Instant first, int number) {
        Instant start = first.plus(Duration.ofHours(number));
        return new Slot(start, start.plus(Duration.ofHours(1)));
    }
}
