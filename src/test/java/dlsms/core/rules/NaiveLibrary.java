package dlsms.core.rules;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.Stay;
import dlsms.core.seat.User;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.command.LendingCommand;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A reference model of the rules, written for simplicity: it keeps everything in lists and searches them linearly. The
 * real implementation must give the same answers.
 */
final class NaiveLibrary {

    final Policy policy;
    final List<User> users = new ArrayList<>();
    final List<Seat> seats = new ArrayList<>();
    final List<Reservation> reservations = new ArrayList<>();
    final NaiveWaitlist waitlist;
    final NaiveSpans spans = new NaiveSpans(this);
    final NaiveOffers offers = new NaiveOffers(this);
    final NaiveReserving reserving = new NaiveReserving(this);
    final NaiveStays stays = new NaiveStays(this);
    final NaiveCharges charges = new NaiveCharges(this);
    final NaiveChanges changes = new NaiveChanges(this);
    private final NaiveClosing closing = new NaiveClosing(this);
    private final NaiveAccounts accounts = new NaiveAccounts(this);
    private final NaiveImports imports = new NaiveImports(this);
    final NaiveBookingRules rules = new NaiveBookingRules(this);
    final NaiveOpeningHours hours = new NaiveOpeningHours(this);
    final NaiveRuleBook book = new NaiveRuleBook(this);
    final NaiveTimes times = new NaiveTimes(this);
    final NaivePeriods periods = new NaivePeriods(this);
    final NaiveNoShows noShows = new NaiveNoShows(this);
    final NaiveDeadlines deadlines = new NaiveDeadlines(this);
    final NaiveParties parties = new NaiveParties(this);
    final NaiveProofs proofs = new NaiveProofs(this);
    private final NaiveArrivals arrivals = new NaiveArrivals(this);
    private final NaiveHistory history = new NaiveHistory(this);
    final NaiveNames names = new NaiveNames(this);
    final NaivePlaces places = new NaivePlaces(this);
    private final NaiveTerms terms = new NaiveTerms(this);
    private final NaiveBranchStaff branchStaff = new NaiveBranchStaff(this);
    Level level = Level.ZERO;

    /** The number of reservations before the current command. */
    int madeBefore;

    /** The reservation that the current command moves, extends or resumes, from level 3 on. */
    Optional<Reservation> changing = Optional.empty();

    int removedUsers;

    NaiveLibrary(Policy policy) {
        this.policy = policy;
        this.waitlist = new NaiveWaitlist(policy, this);
    }

    Outcome does(Actor asks, Instant now, SeatCommand command) {
        madeBefore = reservations.size();
        changing = Optional.empty();
        return spans.after(
                now,
                () -> charges.after(now, command, () -> decide(branchStaff.withRights(asks, command), now, command)));
    }

    private Outcome decide(Actor actor, Instant now, SeatCommand command) {
        if (terms.refuses(actor, command)) {
            return Refusal.TERMS_NOT_ACCEPTED.rejected();
        }
        return switch (command) {
            case SeatCommand.InitializeCluster found -> new Outcome.Done();
            case SeatCommand.Register register -> accounts.register(actor, now, register);
            case SeatCommand.AddSeat addSeat -> addSeat(actor, addSeat);
            case SeatCommand.Reserve reserve ->
                offers.asMove(actor, now, reserve)
                        .map(move -> takeOffer(actor, now, move, reserve.party()))
                        .orElseGet(() -> reserving.reserve(actor, now, reserve));
            case SeatCommand.CheckIn checkIn -> reserving.checkIn(actor, now, checkIn);
            case SeatCommand.ChangeEnd change -> changes.changeEnd(actor, now, change);
            case SeatCommand.ReserveAny any -> throw new IllegalArgumentException("DailyDrawProperties checks " + any);
            case SeatCommand.ReportProblem report -> closing.relocate(actor, now, report);
            case SeatCommand.Undo undo -> changes.undo(actor, now, undo);
            case SeatCommand.Move move -> changes.move(actor, now, move);
            case SeatCommand.ReserveSeveral several -> changes.reserveSeveral(actor, now, several);
            case SeatCommand.Cancel(ReservationId id) -> reserving.cancel(actor, now, id);
            case SeatCommand.JoinWaitlist join -> waitlist.join(actor, now, join);
            case SeatCommand.LeaveWaitlist(WaitlistId id) -> waitlist.leave(actor, now, id);
            case SeatCommand.Notify notify -> waitlist.notify(actor, now, notify);
            case SeatCommand.Operation operation -> execute(actor, operation.text());
            case SeatCommand.Tick tick -> tick(actor, now);
            case SeatCommand.SetRetention(int days) -> history.setRetention(actor, days);
            case SeatCommand.DropHistory drop -> history.drop(actor, now);
            case SeatCommand.SetTimeBack(Instant to) ->
                deadlines.timeSetBack(NaiveHistory.setTimeBack(actor, now, to), to);
            case SeatCommand.SitDown sitDown -> stays.sitDown(actor, now, sitDown);
            case SeatCommand.StepAway(ReservationId id) -> stays.stepAway(actor, now, id);
            case SeatCommand.End(ReservationId id) -> stays.end(actor, now, id);
            case SeatCommand.ChangeSeat change -> closing.changeSeat(actor, now, change);
            case SeatCommand.SetPassword(UserId user, String hash) -> stays.setPassword(actor, now, user, hash);
            case SeatCommand.SetBookingRules set -> book.set(actor, now, set);
            case SeatCommand.SetTexts _ -> actor.staff() ? new Outcome.Done() : Refusal.NOT_ALLOWED.rejected();
            case SeatCommand.ChangePlace change -> places.change(actor, change);
            case SeatCommand.EraseUser(UserId user) -> closing.erase(actor, now, user);
            case SeatCommand.SignOut(UserId user) -> stays.signOut(actor, now, user);
            case SeatCommand.LinkPerson link -> accounts.link(actor, now, link);
            case SeatCommand.SetCode code -> imports.setCode(actor, now, code);
            case SeatCommand.ImportUsers list -> imports.users(actor, now, list);
            case SeatCommand.ImportSeats list -> imports.seats(actor, now, list);
            case SeatCommand.ChangeUser(UserId user, UserChange change) -> stays.changeUser(actor, now, user, change);
            case SeatCommand.SetOpeningHours set -> hours.set(actor, now, set);
            case SeatCommand.RenewTimeZone(ZoneOffsets zone) -> hours.renew(actor, zone);
            case SeatCommand.OfFeature feature -> decideFeature(actor, now, feature);
            case SeatCommand.RaiseLevel raise -> raiseLevel(actor, raise.level());
        };
    }

    private Outcome decideFeature(Actor actor, Instant now, SeatCommand.OfFeature command) {
        return switch (command) {
            case SeatCommand.OwnMessages own -> accounts.messages(actor, now, own);
            case MessagingCommand messages -> actor.staff() ? new Outcome.Done() : Refusal.NOT_ALLOWED.rejected();
            case NamesCommand old -> names.decide(actor, now, old);
            case PresenceCommand presence -> arrivals.decide(actor, now, presence);
            case PartyCommand party -> parties.decide(actor, now, party);
            case ImportReservations list -> history.take(actor, now, list);
            case PrivacyCommand.SetTerms set -> terms.set(actor, set);
            case PrivacyCommand.AcceptTerms accept -> terms.accept(actor, now, accept);
            case PrivacyCommand privacy -> new NaiveAccounts(this).privacy(actor, now, privacy);
            case AccountCommand ends -> new NaiveAccountEnds(this, now).decide(actor, ends);
            case DrawCommand draw -> throw new IllegalArgumentException("DailyDrawProperties checks " + draw);
            case LendingCommand lending -> throw new IllegalArgumentException("LendingProperties checks " + lending);
        };
    }

    private static Outcome execute(Actor actor, String text) {
        return actor.staff() ? new Outcome.Executed(text.isEmpty() ? "noop" : text) : Refusal.NOT_ALLOWED.rejected();
    }

    private Outcome addSeat(Actor actor, SeatCommand.AddSeat command) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        if (isFullOfSeats()) {
            return Refusal.limitReached("seatsMax", policy.seatsMax());
        }
        seats.add(new Seat(
                new SeatId(seats.size() + 1),
                branch(command.branch()),
                area(command.area()),
                command.power(),
                command.monitor(),
                command.maintenance(),
                "",
                SeatDetails.USUAL));
        return new Outcome.SeatAdded(seats.getLast());
    }

    boolean isFullOfSeats() {
        return seats.stream()
                        .filter(each -> isBelowLevelTwo() || !each.details().retired())
                        .count()
                >= policy.seatsMax();
    }

    boolean isFullOfUsers() {
        return users.stream()
                        .filter(each -> isBelowLevelTwo() || !NaiveAccountEnds.isErased(each))
                        .count()
                >= policy.usersMax();
    }

    UserId nextUser() {
        return new UserId(users.size() + removedUsers + 1);
    }

    /** Returns whether the rules of the first two releases apply. */
    boolean isBelowLevelTwo() {
        return level.compareTo(Level.TWO) < 0;
    }

    boolean isAtLevelThree() {
        return level.compareTo(Level.THREE) >= 0;
    }

    boolean isFree(SeatId seat, Slot slot) {
        return reservations.stream()
                .noneMatch(each -> each.seat().equals(seat)
                        && each.status().blocks()
                        && each.slot().overlaps(slot));
    }

    private Outcome raiseLevel(Actor actor, Level known) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        level = known.compareTo(level) > 0 ? known : level;
        return new Outcome.Done();
    }

    boolean areSame(String one, String other) {
        return one.equals(other) || level != Level.ZERO && one.strip().equalsIgnoreCase(other.strip());
    }

    String branch(String typed) {
        return named(typed, seats.stream().map(Seat::branch));
    }

    String area(String typed) {
        return named(typed, seats.stream().map(Seat::area));
    }

    /** Returns the existing spelling of a name, or the typed spelling if the name is new. */
    private String named(String typed, Stream<String> names) {
        List<String> inUse = names.toList();
        return inUse.contains(typed)
                ? typed
                : first(inUse, name -> areSame(name, typed)).orElse(level == Level.ZERO ? typed : typed.strip());
    }

    /** Builds the reservation for a request that has passed all checks. */
    Reservation made(SeatCommand.Reserve command, Instant now) {
        return new Reservation(
                new ReservationId(reservations.size() + 1),
                command.user(),
                command.seat(),
                command.slot(),
                Status.CONFIRMED,
                now,
                Optional.empty(),
                rules.checkInDeadline(command, now),
                ReservationDetails.USUAL.withNoCheckIn(book.of(command).isOn(BookingRule.NO_CHECK_IN)));
    }

    private Outcome takeOffer(Actor actor, Instant now, SeatCommand.Move move, PartyWish wish) {
        Outcome moved = changes.move(actor, now, move);
        if (!(moved instanceof Outcome.Changed(Reservation there))) {
            return moved;
        }
        return new Outcome.Reserved(
                there.id().equals(move.reservation()) ? there : replace(parties.withRoomAnswer(there, wish)));
    }

    /** Returns the reservation with its part in a stay, which only level 3 records. */
    Reservation with(Reservation reservation, Stay stay) {
        return isAtLevelThree() ? reservation.with(reservation.details().with(stay)) : reservation;
    }

    Reservation continued(Reservation old) {
        return with(
                old, new Stay(old.details().stay().start(), old.details().stay().givenBack(), Optional.empty(), true));
    }

    Reservation continuing(Reservation old, Reservation next, Instant now) {
        return with(
                next.with(next.details().withInterrupted(NaiveClosing.staysInterrupted(old, next.slot(), now))),
                new Stay(Optional.of(stayStart(old)).filter(now::isAfter), Optional.empty(), Optional.empty(), false));
    }

    Reservation givenBack(Actor actor, Instant now, Reservation open, Reservation over) {
        Optional<Instant> end =
                Optional.of(open.slot().end()).filter(any -> actor.user().equals(open.user()));
        return with(over, new Stay(open.details().stay().start(), Optional.of(now), end, false));
    }

    static Instant stayStart(Reservation reservation) {
        return reservation.details().stay().start().orElse(reservation.slot().start());
    }

    Reservation add(Reservation made) {
        reservations.add(made);
        return made;
    }

    Optional<Outcome> full(Instant now) {
        long live = reservations.stream()
                .filter(each -> each.status().blocks())
                .filter(each -> each.status() != Status.COMPLETED
                        || now.isBefore(each.slot().end().plus(Duration.ofHours(24))))
                .count();
        return live == policy.liveReservationsMax()
                ? Optional.of(Refusal.limitReached("liveReservationsMax", policy.liveReservationsMax()))
                : Optional.empty();
    }

    /**
     * Applies {@code change} to a reservation, after checking the actor's permission and processing any due deadline.
     */
    Outcome own(Actor actor, Instant now, ReservationId id, Function<Reservation, Outcome> change) {
        return own(actor, now, id, false, change);
    }

    Outcome own(Actor actor, Instant now, ReservationId id, boolean guestsToo, Function<Reservation, Outcome> change) {
        Optional<Reservation> found = first(kept(), each -> each.id().equals(id));
        if (found.isEmpty()) {
            return Refusal.RESERVATION_UNKNOWN.rejected();
        }
        if (!actor.mayActFor(found.get().user()) && !(guestsToo && parties.mayCheckIn(actor.user(), found.get()))) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        Reservation current = endedIfDue(found.get(), now);
        changing = Optional.of(current).filter(any -> isAtLevelThree());
        return change.apply(current);
    }

    /** Returns whether {@link #endedIfDue} would leave the reservation open. */
    boolean isOpenAt(Reservation reservation, Instant now) {
        if (!reservation.status().isOpen()) {
            return false;
        }
        boolean isCheckedInNow = (deadlines.entered(reservation).isPresent() || deadlines.needsNoCheckIn(reservation))
                && !now.isBefore(reservation.slot().start());
        return now.isBefore(isCheckedInNow ? reservation.slot().end() : dueAt(deadlines.extended(reservation, now)));
    }

    Reservation endedIfDue(Reservation before, Instant now) {
        Reservation reservation = deadlines
                .checkedIn(before, now, now)
                .or(() -> deadlines.started(before, now))
                .orElseGet(() -> replace(deadlines.extended(before, now)));
        if (now.isBefore(dueAt(reservation))) {
            return reservation;
        }
        if (reservation.isAway()) {
            Reservation over = replace(NaiveStays.cut(reservation, now));
            if (now.isBefore(reservation.slot().end())
                    && (book.of(over).isOn(BookingRule.LATE_RETURN_COUNTS) || hasLeft(reservation))) {
                noShows.missed(over, now);
            }
            waitlist.tellAWaiter(reservation, now);
            return over;
        }
        if (reservation.status() == Status.CHECKED_IN) {
            return replace(reservation.with(Status.COMPLETED));
        }
        boolean isPending = NaiveParties.isPending(reservation);
        boolean isExcused = isPending || deadlines.wasCutShort(reservation);
        Reservation unused = replace(reservation.with(isExcused ? Status.CANCELLED : Status.NO_SHOW));
        if (!isExcused && (isBelowLevelTwo() || releasedAt(reservation).isAfter(reservation.created()))) {
            noShows.missed(unused, now);
            charges.missed(unused, unused.slot());
        }
        waitlist.tellAWaiter(unused, now);
        return unused;
    }

    private boolean hasLeft(Reservation away) {
        return book.of(away).isOn(BookingRule.LEAVING_COUNTS)
                && user(away.user()).flatMap(user -> user.standing().history().passage()).stream()
                        .anyMatch(last -> !last.entered()
                                && last.branch().equals(branchOf(away.seat()))
                                && !away.checkedIn().orElseThrow().isAfter(last.time()));
    }

    /** Returns the time until which the user must check in for the first time. */
    static Instant releasedAt(Reservation reservation) {
        return reservation.checkInDeadline().orElse(reservation.slot().start().plus(Duration.ofMinutes(15)));
    }

    private Instant dueAt(Reservation reservation) {
        if (deadlines.entered(reservation).isPresent()
                || deadlines.needsNoCheckIn(reservation)
                        && reservation.details().noCheckIn()) {
            return reservation.slot().start();
        }
        return switch (reservation.status()) {
            case CONFIRMED ->
                Stream.concat(Stream.of(releasedAt(reservation)), NaiveParties.deadlines(reservation.party()).stream())
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
            case CHECKED_IN ->
                reservation
                        .checkInDeadline()
                        .filter(by -> by.isBefore(reservation.slot().end()))
                        .orElse(reservation.slot().end());
            case COMPLETED, CANCELLED, NO_SHOW -> Instant.MAX;
        };
    }

    private Outcome tick(Actor actor, Instant now) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        int expired = waitlist.offersOver(now, policy.duePerTickMax());
        List<Reservation> due = reservations.stream()
                .filter(each -> !now.isBefore(dueAt(each)))
                .sorted(Comparator.comparing(this::dueAt).thenComparing(Reservation::id))
                .limit(policy.duePerTickMax() - expired)
                .toList();
        due.forEach(reservation -> endedIfDue(reservation, now));
        return new Outcome.Done();
    }

    /** Returns all reservations that retention has not deleted. */
    List<Reservation> kept() {
        return reservations.stream().skip(history.dropped).filter(names::isKept).toList();
    }

    Reservation replace(Reservation changed) {
        Reservation before = reservations.set(changed.id().value() - 1, changed);
        if (changed.status() == Status.COMPLETED && before.status() != Status.COMPLETED) {
            periods.over(changed, Optional.empty());
        }
        return changed;
    }

    User replace(User changed) {
        users.replaceAll(each -> each.id().equals(changed.id()) ? changed : each);
        return changed;
    }

    boolean hasAccount(UserId id) {
        return user(id).filter(user -> !isAtLevelThree() || !user.isErased()).isPresent();
    }

    Optional<User> user(UserId id) {
        return first(users, user -> user.id().equals(id));
    }

    /**
     * Returns the account with exactly this ID, or else the only account that matches when case and padding are
     * ignored.
     */
    Optional<User> byStudentId(String typed) {
        List<User> alike = users.stream()
                .filter(each -> each.studentId().strip().equalsIgnoreCase(typed.strip()))
                .toList();
        return first(alike, each -> each.studentId().equals(typed))
                .or(() -> alike.size() == 1 ? Optional.of(alike.getFirst()) : Optional.empty());
    }

    Optional<Seat> seat(SeatId id) {
        return first(seats, seat -> seat.id().equals(id));
    }

    String branchOf(SeatId id) {
        return seat(id).orElseThrow().branch();
    }

    Scope areaOf(SeatId id) {
        return new Scope(branchOf(id), seat(id).orElseThrow().area());
    }

    static <T> Optional<T> first(List<T> all, Predicate<T> wanted) {
        return all.stream().filter(wanted).findFirst();
    }
}
