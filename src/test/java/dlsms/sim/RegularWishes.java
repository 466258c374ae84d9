package dlsms.sim;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Guest;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatQuantity;
import dlsms.core.seat.User;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.sim.Wishes.Wish;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Generates the next command of the {@link Regulars}: first their accounts, seats and rules, then their daily use. */
final class RegularWishes {
    static final String BRANCH = "Science Library";

    /** The area in which a check-in needs a code. */
    static final Scope DESKS = new Scope(BRANCH, "Desks");

    /** The area in which a reservation needs one confirmed guest and approval by staff. */
    static final Scope ROOMS = new Scope(BRANCH, "Rooms");

    /** A no-show limit that no run reaches. It is set because no-shows are stored only if a rule counts them. */
    static final int NO_SHOWS_MAX = 100;

    static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, Regulars.NAME);

    private static final List<String> STUDENT_IDS = List.of("R1", "R2", "R3", "R4");
    private static final Duration STAY = Duration.ofHours(2);
    private static final int RECENT_MAX = 8;
    private static final int LEAVER_EVERY_STEPS = 12;

    private final RandomGenerator dice;
    private final List<PresenceCommand.PassGate> passages = new ArrayList<>();
    private final List<ReservationId> seen = new ArrayList<>();
    private List<UserId> users = List.of();
    private int steps;

    RegularWishes(RandomGenerator dice) {
        this.dice = dice;
    }

    /** Returns whether the users and seats of {@link Wishes} exist. They must get the first ids. */
    static boolean mayBegin(SeatState state) {
        return state.user(Wishes.VISITOR).isPresent() && state.seats().size() >= Wishes.SEATS;
    }

    static List<User> users(SeatState state) {
        return STUDENT_IDS.stream()
                .flatMap(id -> state.userByStudentId(id).stream())
                .toList();
    }

    static List<Reservation> open(SeatState state) {
        return users(state).stream()
                .flatMap(user -> state.reservationsOf(user.id()).stream())
                .filter(each -> each.status().isOpen())
                .toList();
    }

    Wish next(SeatState state, Instant now) {
        users = users(state).stream().map(User::id).toList();
        List<Seat> seats = state.seats().stream()
                .filter(seat -> seat.branch().equals(BRANCH))
                .toList();
        List<SeatCommand> missing = missing(state, seats);
        if (!missing.isEmpty()) {
            // Callers take different steps, because a run with many faults commits only a few dozen commands.
            steps += 1;
            return byStaff(missing.get(steps % missing.size()));
        }
        steps += 1;
        if (steps % LEAVER_EVERY_STEPS == 0) {
            return byStaff(leaving(state));
        }
        return dice.nextInt(6) == 0 ? byDevice(now) : at(any(seats), open(state), now);
    }

    /** Repeatedly creates and ends the account of one extra user. */
    private SeatCommand leaving(SeatState state) {
        Optional<User> leaver = state.userByStudentId("leaver");
        if (leaver.isEmpty()) {
            return new SeatCommand.ImportUsers(List.of(account("leaver")), 1);
        }
        List<UserId> one = List.of(leaver.get().id());
        if (leaver.get().life().ends().isEmpty()) {
            return new AccountCommand.EndAccounts(one, 0);
        }
        return dice.nextInt(3) == 0 ? new AccountCommand.NoteUse(one) : new AccountCommand.ReviewAccounts(one);
    }

    private List<SeatCommand> missing(SeatState state, List<Seat> seats) {
        var missing = new ArrayList<SeatCommand>();
        if (users.isEmpty()) {
            missing.add(new SeatCommand.ImportUsers(
                    STUDENT_IDS.stream().map(RegularWishes::account).toList(), 1));
        }
        if (seats.isEmpty()) {
            missing.add(new SeatCommand.ImportSeats(
                    List.of(seat(DESKS, "D1"), seat(DESKS, "D2"), seat(ROOMS, "G1"), seat(ROOMS, "G2"))));
            return missing;
        }
        rules().stream()
                .filter(wanted -> state.rules().all().stream()
                        .noneMatch(set -> set.scope().equals(wanted.scope())))
                .forEach(missing::add);
        return missing;
    }

    private static SeatCommand.UserRow account(String studentId) {
        return new SeatCommand.UserRow(
                studentId,
                UserChange.described(Optional.of("Regular " + studentId), Optional.empty(), Optional.empty()),
                "hash");
    }

    private static SeatCommand.SeatRow seat(Scope area, String label) {
        var change = new SeatChange(
                Optional.of(label),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(),
                new TreeMap<>(Map.of(SeatQuantity.PEOPLE, area.equals(ROOMS) ? 4 : 1)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>());
        return new SeatCommand.SeatRow(Optional.empty(), area.branch(), area.area(), change);
    }

    private static List<SeatCommand.SetBookingRules> rules() {
        var code = new RuleTerms(new TreeMap<>(Map.of(BookingRule.PRESENCE, "code")), Optional.empty(), "");
        var waits = Map.of(
                BookingRule.CONFIRMATIONS_MIN,
                1,
                BookingRule.APPROVAL_HOURS,
                1,
                BookingRule.NO_SHOWS_MAX,
                NO_SHOWS_MAX);
        return List.of(
                new SeatCommand.SetBookingRules(DESKS, new TreeMap<>(), code),
                new SeatCommand.SetBookingRules(ROOMS, new TreeMap<>(waits)));
    }

    private Wish byDevice(Instant now) {
        return switch (dice.nextInt(8)) {
            case 0 -> byStaff(new PresenceCommand.SuspendPresence(DESKS));
            case 1, 2 -> byStaff(new PresenceCommand.SeeScreen(dice.nextBoolean() ? DESKS : new Scope(BRANCH, "")));
            case 3, 4 -> passages.isEmpty() ? passes(any(users), true, now) : byStaff(any(passages));
            case 5 -> byStaff(new SeatCommand.Tick());
            default -> passes(any(users), dice.nextInt(3) == 0, now);
        };
    }

    private Wish at(Seat seat, List<Reservation> open, Instant now) {
        boolean isRoom = Scope.of(seat).equals(ROOMS);
        Optional<Reservation> found =
                open.stream().filter(each -> each.seat().equals(seat.id())).findFirst();
        if (found.isEmpty()) {
            return takes(seat.id(), isRoom, now);
        }
        if (!seen.contains(found.get().id())) {
            seen.add(found.get().id());
        }
        return isRoom ? inRoom(found.get(), now) : atDesk(found.get(), now);
    }

    private Wish takes(SeatId seat, boolean isRoom, Instant now) {
        UserId user = any(users);
        if (!isRoom && dice.nextInt(4) == 0) {
            return by(user, new SeatCommand.SitDown(user, seat, now.plus(STAY), proof()));
        }
        // A run lasts only seconds, so some reservations are made just before their release.
        Instant start = dice.nextInt(3) == 0 ? now.minus(Punctuality.GRACE).plusMillis(dice.nextLong(100, 1_500)) : now;
        var slot = new Slot(start, start.plus(STAY));
        return by(user, new SeatCommand.Reserve(user, seat, slot, false, isRoom ? party(user) : PartyWish.ALONE));
    }

    private Wish atDesk(Reservation taken, Instant now) {
        UserId user = taken.user();
        boolean isThere = taken.status() == Reservation.Status.CHECKED_IN && !taken.isAway();
        if (!isThere) {
            return switch (dice.nextInt(5)) {
                case 0 -> arrives(user, now);
                case 1 -> passes(user, true, now);
                default -> by(user, new SeatCommand.CheckIn(taken.id(), proof()));
            };
        }
        return switch (dice.nextInt(7)) {
            case 0, 1 -> by(any(users), new PresenceCommand.ReportEmpty(taken.seat(), proof()));
            case 2 -> passes(user, false, now);
            case 3 -> by(user, new SeatCommand.End(taken.id()));
            default -> by(user, new SeatCommand.Cancel(taken.id()));
        };
    }

    private Wish inRoom(Reservation taken, Instant now) {
        UserId host = taken.user();
        if (taken.status() == Reservation.Status.CHECKED_IN) {
            return by(host, new SeatCommand.Cancel(taken.id()));
        }
        UserId guest = any(taken.party().guests()).user();
        return switch (dice.nextInt(12)) {
            case 0, 1, 2, 3 -> by(guest, new PartyCommand.AnswerInvitation(taken.id(), guest, dice.nextInt(4) > 0));
            case 4, 5, 6 -> byStaff(new PartyCommand.DecideApproval(taken.id(), dice.nextInt(6) > 0));
            case 7 -> by(host, new PartyCommand.ChangeParty(taken.id(), party(host)));
            case 8 -> dice.nextBoolean() ? arrives(host, now) : passes(host, true, now);
            default -> by(host, new SeatCommand.CheckIn(taken.id()));
        };
    }

    private PartyWish party(UserId host) {
        var others = new ArrayList<>(users);
        others.remove(host);
        others.remove(dice.nextInt(others.size()));
        return new PartyWish(
                0, others.stream().map(guest -> Guest.invited(guest, false)).toList());
    }

    /** Picks a random proof of presence. The network address is not sufficient for the desks. */
    private Optional<Proof> proof() {
        return any(List.of(Optional.empty(), Optional.of(Proof.NETWORK), Optional.of(Proof.CODE)));
    }

    private Wish arrives(UserId user, Instant now) {
        return by(user, new PresenceCommand.Arrive(user, new Scope(BRANCH, ""), recently(now), recent()));
    }

    private Wish passes(UserId user, boolean enters, Instant now) {
        var passage = new Passage(BRANCH, recently(now), passages.size(), enters);
        passages.add(new PresenceCommand.PassGate(user, passage, recent()));
        return byStaff(passages.getLast());
    }

    /** Returns a recent time. Some scans and passages are reported late, and thus out of order. */
    private Instant recently(Instant now) {
        return switch (dice.nextInt(6)) {
            case 0 -> now.minusMillis(dice.nextLong(1_500));
            case 1 -> now.minusSeconds(dice.nextLong(600));
            default -> now;
        };
    }

    private List<ReservationId> recent() {
        return List.copyOf(seen.subList(Math.max(0, seen.size() - RECENT_MAX), seen.size()));
    }

    private <T> T any(List<T> choices) {
        return choices.get(dice.nextInt(choices.size()));
    }

    private static Wish by(UserId user, SeatCommand command) {
        return new Wish(new Actor(user, Role.STUDENT, Regulars.NAME), command);
    }

    private static Wish byStaff(SeatCommand command) {
        return new Wish(STAFF, command);
    }
}
