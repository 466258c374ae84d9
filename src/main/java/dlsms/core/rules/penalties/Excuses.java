package dlsms.core.rules.penalties;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.BookingAttempt;
import dlsms.core.rules.context.Interruptions;
import dlsms.core.rules.context.RuleContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides who is excused, and from what. It finds the reasons that apply to a reservation, a request or an offer, and
 * looks them up in the table {@link Excuse}. A reason is examined only if it could waive the consequence in question.
 */
public final class Excuses {

    private static final List<Excuse> ALL = List.of(Excuse.values());

    private final Predicate<Excuse> applies;

    private Excuses(Predicate<Excuse> applies) {
        this.applies = applies;
    }

    /** Returns the excuses that a reservation has now. */
    public static Excuses of(RuleContext context, Reservation reservation) {
        return new Excuses(excuse -> applies(excuse, context, reservation, Optional.empty()));
    }

    /** Returns these excuses without one of them. */
    public Excuses without(Excuse ignored) {
        return new Excuses(applies.and(excuse -> excuse != ignored));
    }

    /** Returns the excuses of a reservation that has just ended, including those that depend on why it ended. */
    public static Excuses ofEnded(RuleContext context, Reservation ended, Cause cause) {
        return new Excuses(excuse -> applies(excuse, context, ended, Optional.of(cause)));
    }

    /** Returns the excuses that a request inherits from the reservation that it replaces. */
    public static Excuses ofRequest(BookingAttempt attempt) {
        return new Excuses(excuse -> excuse == Excuse.INTERRUPTED
                && attempt.request()
                        .replaced()
                        .filter(old -> Interruptions.isInherited(attempt.context(), old, attempt.slot()))
                        .isPresent());
    }

    /** Returns the excuses for an offer that the library has withdrawn. */
    public static Excuses ofWithdrawnOffer() {
        return new Excuses(excuse -> excuse == Excuse.OFFER_WITHDRAWN);
    }

    /** Returns the excuses for an offer that ends unanswered. An entry whose own time is over needs none. */
    public static Excuses ofExpiredOffer(RuleContext context, WaitlistEntry entry) {
        boolean isStillWanted = entry.end().or(entry::desired).stream().allMatch(context.now()::isBefore);
        return new Excuses(excuse -> excuse == Excuse.OFFER_WITHOUT_DEADLINE && entry.isQueued() && isStillWanted);
    }

    /** Returns the reasons that waive the consequence, in the order of the table. */
    List<Excuse> reasonsToWaive(Consequence consequence) {
        List<Excuse> reasons = new ArrayList<>();
        for (Excuse excuse : ALL) {
            if (excuse.waives(consequence) && applies.test(excuse)) {
                reasons.add(excuse);
            }
        }
        return reasons;
    }

    public boolean waive(Consequence consequence) {
        return !reasonsToWaive(consequence).isEmpty();
    }

    /** @param end why the reservation has just ended, if it has */
    private static boolean applies(Excuse excuse, RuleContext context, Reservation reservation, Optional<Cause> end) {
        ReservationDetails details = reservation.details();
        return switch (excuse) {
            case INTERRUPTED -> details.interrupted();
            case SCREENS_OFFLINE -> wereScreensOffline(context, reservation);
            case SEAT_REPORTED -> context.seatOf(reservation).hasOpenReport(sinceStart(context, reservation));
            case OWN_SEAT_REPORT -> details.problem().isPresent();
            case PENDING -> reservation.isPending();
            case CONFIRMED_LATE -> reservation.party().confirmedLate();
            case LEFT_TO_GUESTS -> HostDepartures.wasLeftToGuests(context, reservation);
            case NO_CHECK_IN_NEEDED -> details.noCheckIn();
            case CHECK_IN_WAIVED ->
                context.has(Behaviour.WAIVED_RETURNS)
                        && reservation.isReportedEmpty()
                        && reservation.isCheckInWaivedBy(context.rules(reservation));
            case CHECK_IN_TIME_SHORTENED -> hadLessTimeToCheckIn(context, reservation);
            case MADE_AFTER_CANCELLATION_DEADLINE -> wasMadeAfterCancellationDeadline(context, reservation);
            case CANCELLED_BY_LIBRARY ->
                isOneOf(end, Cause.CANCELLED) && details.stay().resumableUntil().isEmpty();
            case NOT_APPROVED -> isOneOf(end, Cause.APPROVAL_REFUSED, Cause.NOT_APPROVED);
            case CHECK_IN_IMPOSSIBLE -> isOneOf(end, Cause.CHECK_IN_IMPOSSIBLE);
            case RELEASED_BY_MISTAKE ->
                isOneOf(end, Cause.NO_SHOW_WITHDRAWN)
                        && context.now().isBefore(reservation.slot().end());
            case OFFER_WITHDRAWN, OFFER_WITHOUT_DEADLINE -> false;
        };
    }

    private static boolean isOneOf(Optional<Cause> cause, Cause... causes) {
        return cause.filter(List.of(causes)::contains).isPresent();
    }

    private static boolean wereScreensOffline(RuleContext context, Reservation reservation) {
        return PresenceRequirement.of(context.rules(reservation)) == PresenceRequirement.CODE
                && context.state()
                        .places()
                        .details()
                        .get(Scope.of(context.seatOf(reservation)))
                        .flatMap(PlaceDetails::screenOutage)
                        .filter(outage -> outage.overlaps(sinceStart(context, reservation)))
                        .isPresent();
    }

    private static Slot sinceStart(RuleContext context, Reservation reservation) {
        return new Slot(reservation.slot().start(), context.now());
    }

    private static boolean hadLessTimeToCheckIn(RuleContext context, Reservation reservation) {
        boolean wasOverdue = context.state().policy().isCheckInOverdue(reservation, reservation.created());
        if (!context.has(Behaviour.CHECK_IN_FROM_RESERVING)) {
            return wasOverdue;
        }
        boolean countsFromStart = reservation.status() == Reservation.Status.CONFIRMED
                && reservation.checkInDeadline().isEmpty();
        return wasOverdue
                || countsFromStart
                        && reservation.created().isAfter(reservation.slot().start());
    }

    private static boolean wasMadeAfterCancellationDeadline(RuleContext context, Reservation reservation) {
        return context.rules(reservation)
                .positiveValue(BookingRule.CANCEL_BEFORE_MINUTES)
                .map(minutes -> reservation.slot().start().minus(Duration.ofMinutes(minutes)))
                .filter(ReservationDetails.Origin.of(reservation).created()::isAfter)
                .isPresent();
    }
}
