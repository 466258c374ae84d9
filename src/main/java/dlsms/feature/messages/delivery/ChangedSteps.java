package dlsms.feature.messages.delivery;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRules;
import dlsms.core.model.CheckInTerms;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.state.Timetable;
import dlsms.core.statemachine.RuleChange;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the people whose next step new rules or opening hours have changed. This can be everybody, so it is done in
 * steps, of which only {@link #keepAffected} needs the main loop, for a part of the reservations at a time.
 */
final class ChangedSteps {

    private ChangedSteps() {}

    /**
     * Returns the reservations in the changed place that await a check-in, earliest first. A pending room is left out,
     * because its members learn about the check-in when it is confirmed.
     */
    static List<Reservation> candidates(Timetable timetable, RuleChange change) {
        return timetable.seats().stream()
                .filter(seat -> change.record().scope().of("").contains(seat.seat()))
                .flatMap(seat -> seat.reservationsEndingAfter(change.time(), Integer.MAX_VALUE).stream())
                .filter(each -> each.status() == Reservation.Status.CONFIRMED
                        && !each.isPending()
                        && !each.startsAutomatically()
                        && !each.created().isAfter(change.time())
                        && !change.changedReservations().contains(each.id()))
                .sorted(Comparator.comparing(each -> each.slot().start()))
                .toList();
    }

    static List<Reservation> keepAffected(LibraryState state, RuleChange change, List<Reservation> candidates) {
        return candidates.stream()
                .filter(change.record() instanceof OpeningHours ? byHours(state, change) : byRules(state, change))
                .toList();
    }

    /** Staff can reserve a time at which the place is closed. The check-in then waits for the place to open. */
    private static Predicate<Reservation> byHours(LibraryState state, RuleChange change) {
        Calendars hoursBefore = change.before()
                .map(old -> state.calendars().with((OpeningHours) old))
                .orElseGet(() -> state.calendars().without(change.record().number()));
        return each -> !reopening(state, state.calendars(), each).equals(reopening(state, hoursBefore, each));
    }

    private static Optional<Instant> reopening(LibraryState state, Calendars calendars, Reservation reservation) {
        Calendar calendar = calendars.at(state.seat(reservation.seat()).orElseThrow());
        Instant end = reservation.slot().end();
        return state.policy().reopeningForCheckIn(reservation, calendar).map(time -> time.isBefore(end) ? time : end);
    }

    private static Predicate<Reservation> byRules(LibraryState state, RuleChange change) {
        RuleBook rulesBefore =
                state.rules().copyWith(change.record().number(), change.before().map(BookingRules.class::cast));
        return each -> terms(state, state.rules(), each).changesStepComparedTo(terms(state, rulesBefore, each));
    }

    private static CheckInTerms terms(LibraryState state, RuleBook ruleBook, Reservation reservation) {
        Scope scope =
                Scope.of(state.seat(reservation.seat()).orElseThrow()).of(User.groupOf(state.user(reservation.user())));
        return CheckInTerms.of(ruleBook.at(scope, reservation.slot().start()), state.policy());
    }

    /** Returns a notice for each member. The holder of a series gets one, whose message lists the dates. */
    static List<IdentifiedNotice> notices(RuleChange change, List<Reservation> affected) {
        Set<Integer> notifiedSeries = new LinkedHashSet<>();
        return affected.stream()
                .flatMap(reservation -> {
                    boolean isCovered = SeriesConfirmations.isOriginalDate(reservation)
                            && !notifiedSeries.add(
                                    reservation.details().series().orElseThrow().value());
                    return reservation.members().stream()
                            .filter(member -> !(isCovered && member.equals(reservation.user())))
                            .map(member -> new IdentifiedNotice(
                                    PersonalNotice.of(
                                            change.id(),
                                            member,
                                            PersonalNotice.Kind.NEXT_STEP_CHANGED,
                                            change.time(),
                                            reservation),
                                    change.id() + "-" + reservation.id() + "-" + member));
                })
                .toList();
    }
}
