package dlsms.sim;

import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Guest;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.User;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.sim.ClientCommandGenerator.ClientCommand;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Generates the next command of the {@link PresenceClients}: first their accounts, seats and rules, then their daily
 * use.
 */
final class PresenceCommandGenerator {
    static final String BRANCH = "Science Library";

    /** The area in which a check-in needs a code. */
    static final Scope DESKS = new Scope(BRANCH, "Desks");

    /** The area in which a reservation needs one confirmed guest and approval by staff. */
    static final Scope ROOMS = new Scope(BRANCH, "Rooms");

    /**
     * No-shows are stored only under a limit, which no run reaches. A run lasts only seconds, so its no-shows are late
     * cancellations.
     */
    static final Map<BookingRule, Integer> PENALTIES =
            Map.of(BookingRule.NO_SHOWS_MAX, 100, BookingRule.LATE_CANCEL_COUNTS, 1);

    static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, PresenceClients.NAME);

    private static final List<String> STUDENT_IDS = List.of("R1", "R2", "R3", "R4");
    private static final Duration STAY_LENGTH = Duration.ofHours(2);
    private static final int RECENT_MAX = 8;
    private static final int ACCOUNT_EXPIRY_INTERVAL_STEPS = 12;

    private final RandomGenerator random;
    private final List<PresenceCommand.PassGate> passages = new ArrayList<>();
    private final List<ReservationId> seenReservations = new ArrayList<>();
    private List<UserId> users = List.of();
    private int steps;

    PresenceCommandGenerator(RandomGenerator dice) {
        this.random = dice;
    }

    /** Returns whether the users and seats of {@link ClientCommandGenerator} exist. They must get the first ids. */
    static boolean isReady(LibraryState state) {
        return state.user(ClientCommandGenerator.VISITOR).isPresent()
                && state.seats().size() >= ClientCommandGenerator.SEATS;
    }

    static List<User> users(LibraryState state) {
        return STUDENT_IDS.stream()
                .flatMap(id -> state.userByStudentId(id).stream())
                .toList();
    }

    static List<Reservation> openReservations(LibraryState state) {
        return users(state).stream()
                .flatMap(user -> state.reservationsOf(user.id()).stream())
                .filter(each -> each.status().isOpen())
                .toList();
    }

    ClientCommand next(LibraryState state, Instant now) {
        users = users(state).stream().map(User::id).toList();
        List<Seat> seats = state.seats().stream()
                .filter(seat -> seat.branch().equals(BRANCH))
                .toList();
        List<LibraryCommand> missing = missingSetup(state, seats);
        if (!missing.isEmpty()) {
            // Callers take different steps, because a run with many faults commits only a few dozen commands.
            steps += 1;
            return byStaff(missing.get(steps % missing.size()));
        }
        steps += 1;
        if (steps % ACCOUNT_EXPIRY_INTERVAL_STEPS == 0) {
            return byStaff(accountExpiryCommand(state));
        }
        return random.nextInt(6) == 0 ? deviceCommand(now) : seatCommand(pick(seats), openReservations(state), now);
    }

    /** Repeatedly creates and ends the account of one extra user. */
    private LibraryCommand accountExpiryCommand(LibraryState state) {
        Optional<User> leaver = state.userByStudentId("leaver");
        if (leaver.isEmpty()) {
            return new LibraryCommand.ImportUsers(List.of(account("leaver")), 1);
        }
        List<UserId> one = List.of(leaver.get().id());
        if (leaver.get().lifecycle().expiresAt().isEmpty()) {
            return new AccountCommand.EndAccounts(one, 0);
        }
        return random.nextInt(3) == 0 ? new AccountCommand.NoteUse(one) : new AccountCommand.ReviewAccounts(one);
    }

    private List<LibraryCommand> missingSetup(LibraryState state, List<Seat> seats) {
        var missing = new ArrayList<LibraryCommand>();
        if (users.isEmpty()) {
            missing.add(new LibraryCommand.ImportUsers(
                    STUDENT_IDS.stream().map(PresenceCommandGenerator::account).toList(), 1));
        }
        if (seats.isEmpty()) {
            missing.add(new LibraryCommand.ImportSeats(
                    List.of(seat(DESKS, "D1"), seat(DESKS, "D2"), seat(ROOMS, "G1"), seat(ROOMS, "G2"))));
            return missing;
        }
        rules().stream()
                .filter(wanted -> state.rules().all().stream()
                        .noneMatch(set -> set.scope().equals(wanted.scope())))
                .forEach(missing::add);
        return missing;
    }

    private static LibraryCommand.UserRow account(String studentId) {
        return new LibraryCommand.UserRow(
                studentId,
                UserChange.ofBasicFields(Optional.of("Regular " + studentId), Optional.empty(), Optional.empty()),
                "hash");
    }

    private static LibraryCommand.SeatRow seat(Scope area, String label) {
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
        return new LibraryCommand.SeatRow(Optional.empty(), area.branch(), area.area(), change);
    }

    private static List<LibraryCommand.SetBookingRules> rules() {
        var code = new RuleTerms(new TreeMap<>(Map.of(BookingRule.PRESENCE, "code")), Optional.empty(), "");
        var rooms = new TreeMap<>(Map.of(BookingRule.CONFIRMATIONS_MIN, 1, BookingRule.APPROVAL_HOURS, 1));
        rooms.putAll(PENALTIES);
        return List.of(
                new LibraryCommand.SetBookingRules(DESKS, new TreeMap<>(), code),
                new LibraryCommand.SetBookingRules(ROOMS, rooms));
    }

    private ClientCommand deviceCommand(Instant now) {
        return switch (random.nextInt(8)) {
            case 0 -> byStaff(new PresenceCommand.SuspendPresence(DESKS));
            case 1, 2 -> byStaff(new PresenceCommand.SeeScreen(random.nextBoolean() ? DESKS : new Scope(BRANCH, "")));
            case 3, 4 -> passages.isEmpty() ? passGate(pick(users), true, now) : byStaff(pick(passages));
            case 5 -> byStaff(new LibraryCommand.Tick());
            default -> passGate(pick(users), random.nextInt(3) == 0, now);
        };
    }

    private ClientCommand seatCommand(Seat seat, List<Reservation> open, Instant now) {
        boolean isRoom = Scope.of(seat).equals(ROOMS);
        Optional<Reservation> found =
                open.stream().filter(each -> each.seat().equals(seat.id())).findFirst();
        if (found.isEmpty()) {
            return takeSeat(seat.id(), isRoom, now);
        }
        if (!seenReservations.contains(found.get().id())) {
            seenReservations.add(found.get().id());
        }
        return isRoom ? roomCommand(found.get(), now) : deskCommand(found.get(), now);
    }

    private ClientCommand takeSeat(SeatId seat, boolean isRoom, Instant now) {
        UserId user = pick(users);
        if (!isRoom && random.nextInt(4) == 0) {
            return by(user, new LibraryCommand.SitDown(user, seat, now.plus(STAY_LENGTH), proof()));
        }
        Instant start = random.nextInt(3) == 0 ? now.minus(TimingInvariants.GRACE) : now;
        var slot = new Slot(start, start.plus(STAY_LENGTH));
        return by(user, new LibraryCommand.Reserve(user, seat, slot, false, isRoom ? party(user) : PartyRequest.ALONE));
    }

    private ClientCommand deskCommand(Reservation taken, Instant now) {
        UserId user = taken.user();
        boolean isThere = taken.status() == Reservation.Status.CHECKED_IN && !taken.isAway();
        if (!isThere) {
            return switch (random.nextInt(5)) {
                case 0 -> arrive(user, now);
                case 1 -> passGate(user, true, now);
                default -> by(user, new LibraryCommand.CheckIn(taken.id(), proof()));
            };
        }
        return switch (random.nextInt(8)) {
            case 0, 1 -> by(pick(users), new PresenceCommand.ReportEmpty(taken.seat(), proof()));
            case 4 ->
                byStaff(new PresenceCommand.FinishRound(
                        DESKS, now, 2, 1, List.of(new PresenceCommand.EmptySeat(taken.id(), recentTime(now))), 0));
            case 5 -> byStaff(new PresenceCommand.ClearSeat(taken.seat()));
            case 2 -> passGate(user, false, now);
            case 3 -> by(user, new LibraryCommand.End(taken.id()));
            default -> by(user, new LibraryCommand.Cancel(taken.id()));
        };
    }

    private ClientCommand roomCommand(Reservation taken, Instant now) {
        UserId host = taken.user();
        if (taken.status() == Reservation.Status.CHECKED_IN) {
            return by(host, new LibraryCommand.Cancel(taken.id()));
        }
        UserId guest = pick(taken.party().guests()).user();
        return switch (random.nextInt(13)) {
            case 0, 1, 2, 3 -> by(guest, new PartyCommand.AnswerInvitation(taken.id(), guest, random.nextInt(4) > 0));
            case 4, 5, 6 -> byStaff(new PartyCommand.DecideApproval(taken.id(), random.nextInt(6) > 0));
            case 7 -> by(host, new PartyCommand.ChangeParty(taken.id(), party(host)));
            case 8 -> random.nextBoolean() ? arrive(host, now) : passGate(host, true, now);
            case 9 -> by(host, new LibraryCommand.Cancel(taken.id()));
            default -> by(host, new LibraryCommand.CheckIn(taken.id()));
        };
    }

    private PartyRequest party(UserId host) {
        var others = new ArrayList<>(users);
        others.remove(host);
        others.remove(random.nextInt(others.size()));
        return new PartyRequest(
                0, others.stream().map(guest -> Guest.invited(guest, false)).toList());
    }

    /** Picks a random proof of presence. The network address is not sufficient for the desks. */
    private Optional<Proof> proof() {
        return pick(List.of(Optional.empty(), Optional.of(Proof.NETWORK), Optional.of(Proof.CODE)));
    }

    private ClientCommand arrive(UserId user, Instant now) {
        return by(user, new PresenceCommand.Arrive(user, new Scope(BRANCH, ""), recentTime(now), recentReservations()));
    }

    private ClientCommand passGate(UserId user, boolean enters, Instant now) {
        var passage = new Passage(BRANCH, recentTime(now), passages.size(), enters);
        passages.add(new PresenceCommand.PassGate(user, passage, recentReservations()));
        return byStaff(passages.getLast());
    }

    /** Returns a recent time. Some scans and passages are reported late, and thus out of order. */
    private Instant recentTime(Instant now) {
        return switch (random.nextInt(6)) {
            case 0 -> now.minusMillis(random.nextLong(1_500));
            case 1 -> now.minusSeconds(random.nextLong(600));
            default -> now;
        };
    }

    private List<ReservationId> recentReservations() {
        return List.copyOf(
                seenReservations.subList(Math.max(0, seenReservations.size() - RECENT_MAX), seenReservations.size()));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static ClientCommand by(UserId user, LibraryCommand command) {
        return new ClientCommand(new Actor(user, Role.STUDENT, PresenceClients.NAME), command);
    }

    private static ClientCommand byStaff(LibraryCommand command) {
        return new ClientCommand(STAFF, command);
    }
}
