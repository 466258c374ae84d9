package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Cause;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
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

    final LibraryState state;
    final GroundTruth groundTruth;
    final SortedMap<String, Finding> findings = new TreeMap<>();

    private final Map<UserId, SortedMap<ReservationId, Reservation>> reservations = new TreeMap<>();
    private final Map<SeatId, Slot> reportedSeats = new TreeMap<>();
    private final Set<ReservationId> relinquishedLate = new TreeSet<>();
    private final Set<ReservationId> interruptedByLibrary = new TreeSet<>();
    private Instant now = Instant.EPOCH;
    private Instant settingsChangedAt = Instant.EPOCH;

    Observations(LibraryState state, GroundTruth facts) {
        this.state = state;
        this.groundTruth = facts;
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
                    .ifPresent(stay -> relinquishedLate.add(reservation.id()));
            if (reservation.details().interrupted() && !step.isBy(reservation.user())) {
                interruptedByLibrary.add(reservation.stayId());
            }
            if (change.cause() == Cause.PROBLEM_REPORTED) {
                reportedSeats.put(reservation.seat(), new Slot(now, endOfReport(reservation)));
            } else if (reservation.status() == Reservation.Status.CHECKED_IN && isManualCheckIn(step)) {
                reportedSeats.remove(reservation.seat());
            }
        }
        if (step.command() instanceof LibraryCommand.EndSeatReport end) {
            reportedSeats.remove(end.seat());
        }
        if (!step.changes(BookingRules.class).isEmpty()
                || !step.changes(OpeningHours.class).isEmpty()
                || step.changes(User.class).stream().anyMatch(Observations::changesGroup)) {
            settingsChangedAt = now;
        }
    }

    private static boolean changesGroup(Step.Change<User> change) {
        return !User.groupOf(change.before()).equals(User.groupOf(change.after()));
    }

    private static boolean isManualCheckIn(Step step) {
        return step.command() instanceof LibraryCommand.CheckIn
                || step.command() instanceof LibraryCommand.SitDown
                || step.command() instanceof LibraryCommand.Move;
    }

    private Instant endOfReport(Reservation reservation) {
        Calendar calendar = calendar(reservation.seat());
        return reservation.details().problem().orElseThrow().kind() == SeatProblem.Kind.OCCUPIED
                ? now.plus(Duration.ofHours(1))
                : calendar.startOfOpeningDay(calendar.openingDay(now).plusDays(1));
    }

    /** Notes a broken promise. Only the first finding of each kind is kept. */
    void report(Promise promise, String what, UserId user, Object details) {
        var finding = new Finding(promise, what, user, now, String.valueOf(details));
        findings.putIfAbsent(finding.kind(), finding);
    }

    /** Returns when staff last changed rules, opening hours or somebody's group. */
    Instant settingsChangedAt() {
        return settingsChangedAt;
    }

    /** Returns the latest version of each reservation that the user has hosted or confirmed. */
    Collection<Reservation> reservationsOf(UserId user) {
        return reservations.getOrDefault(user, Collections.emptySortedMap()).values();
    }

    /** Returns whether the user checked out in the second half of a stay that the library had left alone. */
    boolean wasRelinquishedLate(Reservation reservation) {
        return relinquishedLate.contains(reservation.id());
    }

    /** Returns whether the page has shown the stay as interrupted after something that its user didn't do. */
    boolean wasInterruptedByLibrary(Reservation reservation) {
        return interruptedByLibrary.contains(reservation.stayId());
    }

    /** Returns whether somebody has told the system that the seat can't be used then. */
    boolean isReported(Seat seat, Slot slot) {
        return seat.hasOpenReport(slot)
                || reportedSeats.containsKey(seat.id())
                        && reportedSeats.get(seat.id()).overlaps(slot);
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

    AccountDetails accountDetails(UserId user) {
        return state.accounts().getOrPlaceholder(user).details();
    }
}
