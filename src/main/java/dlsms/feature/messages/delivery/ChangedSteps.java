package dlsms.feature.messages.delivery;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.CheckInTerms;
import dlsms.core.model.Groups;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Slot;
import dlsms.core.notification.RuleChange;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the people whose next step has changed, because other rules or opening hours now apply to their reservation.
 * This can be everybody, so it is done in steps, of which only {@link #keepAffected} needs the main loop, for a part of
 * the reservations at a time.
 *
 * <p>A step changes when new rules or hours, the user's new group or the seat's new area change whether, when or how to
 * check in, or what missing that costs. The notice counts as a change by staff or rules.
 *
 * <p>Events cause the same kind of notice, with the new deadline, in these cases: a gate starts a break, an outage
 * postpones a check-in deadline, a break no longer carries over, or an approval leaves a guest less time to answer. If
 * a check-in was expected to carry over to the desk's next reservation and doesn't, the notice follows at the start.
 */
final class ChangedSteps {

    /** The rules that {@link CheckInTerms} and {@link ReturnTerms} read. Changing others needs no search. */
    private static final Set<BookingRule> STEP_RULES = EnumSet.of(
            BookingRule.NO_CHECK_IN,
            BookingRule.CHECK_IN_EARLY_MINUTES,
            BookingRule.NO_SHOWS_MAX,
            BookingRule.PRESENCE,
            BookingRule.PRESENCE_ON_RETURN,
            BookingRule.LATE_RETURN_COUNTS,
            BookingRule.LEAVING_COUNTS);

    private final LibraryState state;
    private final RuleChange change;
    private RuleBook formerRules;
    private Calendars formerHours;

    private ChangedSteps(LibraryState state, RuleChange change) {
        this.state = state;
        this.change = change;
        formerRules = state.rules();
        formerHours = state.calendars();
        change.records().reversed().forEach(this::revert);
    }

    private void revert(LibraryEvent.Changed changed) {
        if (changed.record() instanceof BookingRules rules) {
            formerRules = formerRules.copyWith(rules.number(), changed.before().map(BookingRules.class::cast));
        } else if (changed.before().orElse(null) instanceof OpeningHours old) {
            formerHours = formerHours.with(old);
        } else {
            formerHours = formerHours.without(changed.record().number());
        }
    }

    /**
     * Returns the reservations that the change reaches and that await a check-in or a return, earliest first. A pending
     * room is left out, because its members learn about the check-in when it is confirmed.
     */
    static List<Reservation> candidates(Timetable timetable, RuleChange change) {
        List<Reach> places = change.records().stream()
                .filter(ChangedSteps::mayChangeSteps)
                .map(changed -> Reach.of(changed, change.time()))
                .toList();
        return timetable.seats().stream()
                .flatMap(seat -> reachedReservations(seat, change, places).stream())
                .filter(each -> (each.isAway() || awaitsCheckIn(each))
                        && !each.created().isAfter(change.time())
                        && !change.changedReservations().contains(each.id()))
                .sorted(Comparator.comparing(each -> each.slot().start()))
                .toList();
    }

    /** The place and the period to which changed rules or hours apply. */
    private record Reach(Scope place, Slot period) {

        static Reach of(LibraryEvent.Changed changed, Instant time) {
            Slot period = changed.record() instanceof OpeningHours
                    ? OpeningHours.affectedPeriod(
                            changed.before().map(OpeningHours.class::cast),
                            changed.after().map(OpeningHours.class::cast),
                            time)
                    : new Slot(time, Instant.MAX);
            return new Reach(((PlaceRecord) changed.record()).scope(), period);
        }
    }

    private static List<Reservation> reachedReservations(SeatSchedule schedule, RuleChange change, List<Reach> places) {
        Seat seat = schedule.seat();
        Optional<Slot> period = places.stream()
                .filter(each -> each.place().contains(seat))
                .map(Reach::period)
                .reduce(Slot::union);
        boolean endsBreak =
                change.endedBreaks().stream().anyMatch(away -> away.seat().equals(seat.id()));
        if (change.formerSeats().containsKey(seat.id())
                || period.isPresent() && (endsBreak || !change.formerGroups().isEmpty())) {
            return schedule.reservationsEndingAfter(change.time(), Integer.MAX_VALUE);
        }
        if (period.isPresent()) {
            return schedule.reservationsDuring(period.get().from(change.time()));
        }
        if (endsBreak) {
            return schedule.reservationsEndingAfter(change.time(), Integer.MAX_VALUE).stream()
                    .filter(each -> change.formerGroups().containsKey(each.user()) || change.endsBreakBefore(each))
                    .toList();
        }
        return change.formerGroups().isEmpty()
                ? List.of()
                : schedule.reservationsOf(change.formerGroups()::containsKey, change.time());
    }

    private static boolean mayChangeSteps(LibraryEvent.Changed changed) {
        if (!(changed.record() instanceof BookingRules)) {
            return true;
        }
        var before = (BookingRules) changed.before().orElse(BookingRules.NONE);
        var after = (BookingRules) changed.after().orElse(BookingRules.NONE);
        return before.rulesThatDifferFrom(after).anyMatch(STEP_RULES::contains);
    }

    private static boolean awaitsCheckIn(Reservation reservation) {
        return reservation.status() == Reservation.Status.CONFIRMED
                && !reservation.isPending()
                && !reservation.startsAutomatically();
    }

    static List<Reservation> keepAffected(LibraryState state, RuleChange change, List<Reservation> candidates) {
        return candidates.stream()
                .filter(new ChangedSteps(state, change)::isAffected)
                .toList();
    }

    private boolean isAffected(Reservation reservation) {
        Seat seat = state.seat(reservation.seat()).orElseThrow();
        Seat formerSeat = change.formerSeats().getOrDefault(seat.id(), seat);
        Groups groups = User.groupsOf(state.user(reservation.user()));
        Groups formerGroups = change.formerGroups().getOrDefault(reservation.user(), groups);
        Instant start = reservation.slot().start();
        BookingRules now = state.rules().at(state.rules().scopeFor(Scope.of(seat), groups), start);
        BookingRules before = formerRules.at(formerRules.scopeFor(Scope.of(formerSeat), formerGroups), start);
        if (reservation.isAway()) {
            return !ReturnTerms.of(now, reservation).equals(ReturnTerms.of(before, reservation));
        }
        return change.endsBreakBefore(reservation)
                || CheckInTerms.of(now, state.policy()).changesStepComparedTo(CheckInTerms.of(before, state.policy()))
                || !reopening(state.calendars(), seat, reservation)
                        .equals(reopening(formerHours, formerSeat, reservation));
    }

    /** Staff can reserve a time at which the place is closed. The check-in then waits for the place to open. */
    private Optional<Instant> reopening(Calendars calendars, Seat seat, Reservation reservation) {
        Instant end = reservation.slot().end();
        return state.policy()
                .reopeningForCheckIn(reservation, calendars.at(seat))
                .map(time -> time.isBefore(end) ? time : end);
    }

    /** What the rules say about returning to a seat. The deadline was fixed when the break began. */
    private record ReturnTerms(PresenceRequirement proof, boolean canBeNoShow) {

        static ReturnTerms of(BookingRules rules, Reservation away) {
            boolean needsProof = away.isReportedEmpty() || rules.isEnabled(BookingRule.PRESENCE_ON_RETURN);
            return new ReturnTerms(
                    needsProof ? PresenceRequirement.of(rules) : PresenceRequirement.NONE,
                    rules.has(BookingRule.NO_SHOWS_MAX)
                            && (rules.isEnabled(BookingRule.LATE_RETURN_COUNTS)
                                    || rules.isEnabled(BookingRule.LEAVING_COUNTS)));
        }
    }

    /** Returns a notice for each member. */
    static List<IdentifiedNotice> notices(RuleChange change, List<Reservation> affected) {
        return affected.stream()
                .flatMap(reservation -> reservation.members().stream()
                        .map(member -> new IdentifiedNotice(
                                PersonalNotice.of(
                                        change.id(),
                                        member,
                                        PersonalNotice.Kind.NEXT_STEP_CHANGED,
                                        change.time(),
                                        reservation),
                                change.id() + "-" + reservation.id() + "-" + member)))
                .toList();
    }
}
