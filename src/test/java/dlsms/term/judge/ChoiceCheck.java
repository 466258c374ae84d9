package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Checks the seats that the system chooses: that they are usable ({@link Promise#GIVEN_SEATS_ARE_USABLE}), and that
 * accessible desks are left to those who need them ({@link Promise#EQUAL_CHANCES}).
 */
final class ChoiceCheck {

    private static final String ACCESSIBLE = SeatFeature.ACCESSIBLE.fieldName();

    private final Observations observations;

    ChoiceCheck(Observations seen) {
        this.observations = seen;
    }

    void check(Step step) {
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            if (change.before().isEmpty()) {
                Reservation given = change.record();
                requiredFeatures(step, given).ifPresent(features -> checkAssigned(step, given, features));
            }
        }
        for (Notifications.Notification told : observations.notifications.latest()) {
            if (!observations.isOvertaken(told)) {
                checkOffered(told);
            }
        }
        step.changes(Seat.class).forEach(change -> checkStillAccessible(step, change));
    }

    private void checkStillAccessible(Step step, Step.Change<Seat> change) {
        Seat seat = change.record();
        if (change.before().filter(Seat::isAccessible).isPresent() && !seat.isAccessible()) {
            observations
                    .state
                    .schedule(seat.id())
                    .orElseThrow()
                    .reservationsEndingAfter(step.time(), Short.MAX_VALUE)
                    .stream()
                    .filter(each -> each.status().isOpen() && !step.notifies(each.user()))
                    .forEach(each -> report(
                            "a reserved desk stops being accessible without a word",
                            each.user(),
                            "reservation " + each.id()));
        }
    }

    /** Returns the features that the user asked for, or empty if somebody chose the seat by hand. */
    private Optional<List<String>> requiredFeatures(Step step, Reservation given) {
        if (step.command() instanceof LibraryCommand.ReserveAny any) {
            return requiredFeatures(any.criteria(), given);
        }
        if (step.command() instanceof DrawCommand.ServeDraw) {
            return step.changes(DrawEntry.class).stream()
                    .filter(change -> change.cause() == Cause.DRAW_WON
                            && change.record().user().equals(given.user()))
                    .map(change -> change.record().criteria())
                    .filter(wish -> wish.slot().overlaps(given.slot())
                            && wish.party().people() == given.party().people())
                    .max(Comparator.comparing(wish -> wish.slot().equals(given.slot())))
                    .flatMap(wish -> requiredFeatures(wish, given));
        }
        boolean isReplacement = step.command() instanceof LibraryCommand.ReportProblem || step.takesSeats();
        return step.changes(Reservation.class).stream()
                .map(Step.Change::record)
                .filter(old -> isReplacement && old.stayId().equals(given.stayId()))
                .findFirst()
                .map(old -> observations.seat(old.seat()).features());
    }

    /** Returns the features of the first preference that the seat meets, or empty if that names the seat. */
    private Optional<List<String>> requiredFeatures(SeatCriteria wish, Reservation given) {
        Seat seat = observations.seat(given.seat());
        SeatPreference met = wish.preferences().stream()
                .filter(each -> each.seat()
                        .map(seat.id()::equals)
                        .orElse(each.place().contains(seat) && seat.features().containsAll(each.features())))
                .findFirst()
                .orElse(wish.preferences().getLast());
        if (observations.excuses(Exemption.SEAT_NAMED, met.seat().equals(Optional.of(seat.id())))) {
            return Optional.empty();
        }
        return Optional.of(met.near().equals(Optional.of(seat.id())) ? seat.features() : met.features());
    }

    private void checkAssigned(Step step, Reservation given, List<String> features) {
        String how = given.details().origin().isPresent()
                ? "a move gives"
                : step.command() instanceof LibraryCommand.ReserveAny ? "any seat gives" : "the draw gives";
        // Some seats may be refused for a start in the past, and others not, if they were in use until recently.
        // A seat whose report ends before the start looks free, but is no replacement for itself.
        Slot wanted = step.command() instanceof LibraryCommand.ReserveAny any
                ? any.criteria().slot()
                : given.slot();
        boolean couldSpare = wanted.start().isAfter(step.time().minusSeconds(60))
                && !(step.command() instanceof LibraryCommand.ReserveAny several && several.together() > 1)
                && step.changes(Seat.class).stream()
                        .noneMatch(reported -> reported.cause() == Cause.SEAT_REPORTED
                                && !reported.record().hasOpenReport(wanted));
        Seat seat = observations.seat(given.seat());
        var needs = new SeatRequirements(features, people(step, given), true);
        checkSeat(how, given.user(), seat, step.remainder(given.slot()), needs);
        checkAccessibleIsSpared(how, given.user(), seat, step.remainder(given.slot()), needs, couldSpare);
        if (step.command() instanceof DrawCommand.ServeDraw
                && given.slot().start().isBefore(step.time())) {
            report("the draw gives a seat whose start has passed", given.user(), given.id());
        }
    }

    /** A replacement holds the party, or else as many as the old seat, which staff may have chosen too small. */
    private int people(Step step, Reservation given) {
        int stated = given.party().people();
        return step.changes(Reservation.class).stream()
                .map(Step.Change::record)
                .filter(old -> isReplacedBy(old, given))
                .map(old -> observations.seat(old.seat()).details().people())
                .findFirst()
                .map(capacity -> stated == 1 || observations.excuses(Exemption.SMALL_SEAT_BY_STAFF, capacity < stated)
                        ? capacity
                        : stated)
                .orElse(stated);
    }

    /** If a closure takes only the later part of a stay, that part becomes a stay of its own. */
    private static boolean isReplacedBy(Reservation old, Reservation given) {
        return old.stayId().equals(given.stayId())
                ? !old.id().equals(given.id())
                : given.details().interrupted()
                        && old.user().equals(given.user())
                        && old.slot().end().equals(given.slot().start());
    }

    private void checkSeat(String how, UserId user, Seat seat, Slot slot, SeatRequirements needs) {
        if (observations.isReported(seat, slot)) {
            report(how + " a seat that was reported as unusable", user, "seat " + seat.id());
        }
        if (!needs.areMetBy(seat)) {
            report(how + " a seat that lacks what was asked for", user, "seat " + seat.id());
        }
    }

    private void checkAccessibleIsSpared(
            String how, UserId user, Seat seat, Slot slot, SeatRequirements needs, boolean couldSpare) {
        boolean isNeedless = seat.isAccessible()
                && !needs.features().contains(ACCESSIBLE)
                && observations.state.seats().stream()
                        .anyMatch(other -> Scope.of(other).equals(Scope.of(seat))
                                && !other.isAccessible()
                                && needs.areMetBy(other)
                                && observations.isFree(user, other, slot));
        if (isNeedless && !observations.excuses(Exemption.OTHER_DESK_UNSUITABLE, !couldSpare)) {
            observations.report(
                    Promise.EQUAL_CHANCES,
                    how + " an accessible desk away while another is free",
                    user,
                    "seat " + seat.id());
        }
    }

    private void checkOffered(Notifications.Notification told) {
        WaitlistEntry entry = told.entry();
        Seat seat = observations.seat(told.seat());
        // Naming a seat asks for its features.
        SeatRequirements needs = entry.seat().isPresent()
                ? new SeatRequirements(seat.features(), Waiting.party(entry).people(), true)
                : entry.requirements().orElse(new SeatRequirements(List.of(), 1, true));
        // A user who has a seat then may have to move, and the other desk must be free for that whole stay.
        boolean couldSpare = !observations.hasSeatDuring(entry.user(), told.slot());
        Slot slot = told.slot().from(entry.startIn(told.slot()));
        checkSeat("an offer gives", entry.user(), seat, slot, needs);
        // Another desk must also be free for the minimum length.
        Slot needed = slot.union(Waiting.wantedTime(observations, entry, seat.id(), slot));
        checkAccessibleIsSpared("an offer gives", entry.user(), seat, needed, needs, couldSpare);
    }

    private void report(String what, UserId user, Object details) {
        observations.report(Promise.GIVEN_SEATS_ARE_USABLE, what, user, details);
    }
}
