package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Cause;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatProblem;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the checks share: the library's settings and pages, the reservations so far, and the findings. */
final class Observations {

    final SeatState state;
    final Facts facts;
    final SortedMap<String, Finding> findings = new TreeMap<>();

    private final Map<UserId, SortedMap<ReservationId, Reservation>> reservations = new TreeMap<>();
    private final Map<SeatId, Slot> reported = new TreeMap<>();
    private final Set<ReservationId> givenBackLate = new TreeSet<>();
    private final Set<ReservationId> interruptedByLibrary = new TreeSet<>();
    private Instant now = Instant.EPOCH;
    private Instant settingsSince = Instant.EPOCH;

    Observations(SeatState state, Facts facts) {
        this.state = state;
        this.facts = facts;
    }

    void record(Step step) {
        now = step.time();
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation reservation = change.record();
            reservation
                    .members()
                    .forEach(member -> reservations
                            .computeIfAbsent(member, any -> new TreeMap<>())
                            .put(reservation.id(), reservation));
            change.before()
                    .filter(before -> (change.cause() == Cause.ENDED || change.cause() == Cause.CANCELLED)
                            && !before.details().interrupted())
                    .map(Reservation::staySlot)
                    .filter(stay -> now.isAfter(stay.start().plus(stay.length().dividedBy(2))))
                    .ifPresent(stay -> givenBackLate.add(reservation.id()));
            if (reservation.details().interrupted() && !step.isBy(reservation.user())) {
                interruptedByLibrary.add(reservation.stayId());
            }
            if (change.cause() == Cause.PROBLEM_REPORTED) {
                reported.put(reservation.seat(), new Slot(now, endOfReport(reservation)));
            } else if (reservation.status() == Reservation.Status.CHECKED_IN && isSeatedByHand(step)) {
                reported.remove(reservation.seat());
            }
        }
        if (step.command() instanceof SeatCommand.EndSeatReport end) {
            reported.remove(end.seat());
        }
        if (!step.changes(BookingRules.class).isEmpty()
                || !step.changes(OpeningHours.class).isEmpty()
                || step.changes(User.class).stream().anyMatch(Observations::changesGroup)) {
            settingsSince = now;
        }
    }

    private static boolean changesGroup(Step.Change<User> change) {
        return !User.groupOf(change.before()).equals(User.groupOf(change.after()));
    }

    private static boolean isSeatedByHand(Step step) {
        return step.command() instanceof SeatCommand.CheckIn
                || step.command() instanceof SeatCommand.SitDown
                || step.command() instanceof SeatCommand.Move;
    }

    private Instant endOfReport(Reservation reservation) {
        Calendar calendar = calendar(reservation.seat());
        return reservation.details().problem().orElseThrow().kind() == SeatProblem.Kind.OCCUPIED
                ? now.plus(Duration.ofHours(1))
                : calendar.beginOfOpeningDay(calendar.openingDay(now).plusDays(1));
    }

    /** Notes a broken promise. Only the first finding of each kind is kept. */
    void found(Promise promise, String what, UserId user, Object details) {
        var finding = new Finding(promise, what, user, now, String.valueOf(details));
        findings.putIfAbsent(finding.kind(), finding);
    }

    /** Returns when staff last changed rules, opening hours or somebody's group. */
    Instant settingsSince() {
        return settingsSince;
    }

    /** Returns the latest version of each reservation that the user has hosted or confirmed. */
    Collection<Reservation> reservationsOf(UserId user) {
        return reservations.getOrDefault(user, Collections.emptySortedMap()).values();
    }

    /** Returns whether the user checked out in the second half of a stay that the library had left alone. */
    boolean wasGivenBackLate(Reservation reservation) {
        return givenBackLate.contains(reservation.id());
    }

    /** Returns whether the page has shown the stay as interrupted after something that its user didn't do. */
    boolean wasInterruptedByLibrary(Reservation reservation) {
        return interruptedByLibrary.contains(reservation.stayId());
    }

    /** Returns whether somebody has told the system that the seat can't be used then. */
    boolean isReported(Seat seat, Slot slot) {
        return seat.isReported(slot)
                || reported.containsKey(seat.id()) && reported.get(seat.id()).overlaps(slot);
    }

    /** Returns whether the page shows the seat as free, and nobody has a report or an offer for it. */
    boolean isFree(Seat seat, Slot slot) {
        return !seat.maintenance()
                && !state.schedule(seat.id()).orElseThrow().isTaken(slot)
                && !isReported(seat, slot)
                && state.offersOf(seat.id()).stream()
                        .noneMatch(entry -> entry.offer().orElseThrow().slot().overlaps(slot));
    }

    Seat seat(SeatId id) {
        return state.seat(id).orElseThrow();
    }

    Calendar calendar(SeatId seat) {
        return state.calendars().at(seat(seat));
    }

    Scope scope(UserId user, SeatId seat) {
        return Scope.of(seat(seat)).of(User.groupOf(state.user(user)));
    }

    /** Returns the settings for a user at a seat, on the opening day of a moment. */
    BookingRules settings(UserId user, SeatId seat, Instant moment) {
        return state.rules().at(scope(user, seat), calendar(seat).openingDay(moment));
    }

    AccountStanding standing(UserId user) {
        return state.accounts().orErased(user).standing();
    }
}
