package dlsms.core.rules.seating;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.Party;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.state.DrawBook;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.accounts.UserRules;
import dlsms.core.rules.context.BookingAttempt;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.OpeningPeriods;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import dlsms.core.rules.eligibility.BookingRuleChecks;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the replacement of a reserved seat must offer.
 *
 * @param seat the reserved seat, before any change
 * @param slot the period for which another seat is needed
 * @param features the features that the replacement must have
 */
record SeatNeed(Reservation reservation, Seat seat, Slot slot, List<String> features) {

    private static final List<BookingRule> ADMISSION_RULES = List.of(
            BookingRule.GROUPS_ONLY,
            BookingRule.GROUPS_EXCLUDED,
            BookingRule.PEOPLE_MIN,
            BookingRule.CONFIRMATIONS_MIN,
            BookingRule.APPROVAL_HOURS,
            BookingRule.ONLY_FOR_NOW);

    /** The groups of needs, in the order in which they are served. */
    enum Priority {
        ACCESSIBLE_DESK,
        REQUESTED_COMFORT,
        OTHER
    }

    SeatNeed(Reservation reservation, Seat seat, Slot slot) {
        this(reservation, seat, slot, seat.features());
    }

    /**
     * The order within a priority. The needs that the fewest seats meet come first, then the earliest start, and
     * then the oldest reservation.
     */
    static int compare(SeatNeed one, SeatNeed other) {
        int order = Integer.compare(other.people(), one.people());
        if (order == 0) {
            order = Integer.compare(other.features.size(), one.features.size());
        }
        if (order == 0) {
            order = Slot.ORDER.compare(one.slot, other.slot);
        }
        return order == 0 ? one.reservation.stayId().compareTo(other.reservation.stayId()) : order;
    }

    Priority priority() {
        if (seat.isAccessible()) {
            return Priority.ACCESSIBLE_DESK;
        }
        return reservation.details().requestedFeatures().isEmpty() ? Priority.OTHER : Priority.REQUESTED_COMFORT;
    }

    /** Returns the need without the comforts that the user didn't ask for, or empty if the seat has no such comfort. */
    Optional<SeatNeed> relaxed() {
        List<String> required = new ArrayList<>(features);
        for (SeatFeature comfort : SeatFeature.COMFORTS) {
            if (!reservation.details().requestedFeatures().contains(comfort)) {
                required.remove(comfort.fieldName());
            }
        }
        return required.equals(features)
                ? Optional.empty()
                : Optional.of(new SeatNeed(reservation, seat, slot, required));
    }

    /** Returns how many features of the reserved seat the other one lacks. */
    long countLostFeatures(Seat other) {
        return seat.details().features().stream()
                .filter(feature -> !other.details().features().contains(feature))
                .count();
    }

    /** If no party size was given, the party may need the room's full capacity. */
    int people() {
        int stated = reservation.party().people();
        int capacity = seat.details().people();
        return stated > 1 ? Math.min(stated, capacity) : capacity;
    }

    boolean isMetBy(Seat other) {
        return other.isRoom() == seat.isRoom()
                && other.details().people() >= people()
                && other.features().containsAll(features);
    }

    /**
     * Returns whether the user may sit in the other seat's area, and its seats aren't kept for walk-ins or a draw. A
     * condition doesn't count if the user fails it at the reserved seat too, because staff have waived it or it is
     * newer than the reservation. Limits on time never count.
     */
    boolean isAdmittedTo(RuleContext context, Seat other) {
        List<Outcome.Rejected> unmet = unmetConditions(context, other);
        return unmet.isEmpty() || unmetConditions(context, seat).containsAll(unmet);
    }

    private List<Outcome.Rejected> unmetConditions(RuleContext context, Seat at) {
        List<Outcome.Rejected> unmet = new ArrayList<>();
        UserRules.checkMayReserve(context, reservation.user(), at).ifPresent(unmet::add);
        if (awaitsDraw(context, at)) {
            unmet.add(Refusal.DRAW_UNDER_WAY.rejected());
        }
        if (!hasAdmissionRules(context)) {
            return unmet;
        }
        Party party = reservation.party();
        int confirmations =
                Math.max(party.confirmationsNeeded(), party.confirmedGuests().size());
        var request = new SeatRequest(BookingPath.WAIT, reservation.user(), slot);
        for (BookingAttempt day : BookingAttempt.of(context.asUser(reservation.user()), at, request)
                .splitByDay()) {
            BookingRules rules = day.rules();
            BookingRuleChecks.checkGroup(rules).ifPresent(unmet::add);
            rules.value(BookingRule.PEOPLE_MIN)
                    .filter(min -> party.people() < min)
                    .ifPresent(min -> unmet.add(Refusal.TOO_FEW_PEOPLE.rejected(min)));
            rules.value(BookingRule.CONFIRMATIONS_MIN)
                    .filter(min -> confirmations < min)
                    .ifPresent(min -> unmet.add(Refusal.TOO_FEW_GUESTS.rejected(min)));
            if (rules.isEnabled(BookingRule.APPROVAL_HOURS)) {
                unmet.add(Refusal.APPROVAL_NEEDED.rejected());
            }
            if (rules.isEnabled(BookingRule.ONLY_FOR_NOW) && slot.start().isAfter(context.now())) {
                unmet.add(Refusal.ONLY_FOR_NOW.rejected());
            }
            if (rules.allowsOnlyWalkIns()) {
                unmet.add(Refusal.ONLY_SITTING_DOWN.rejected());
            }
        }
        return unmet;
    }

    private boolean awaitsDraw(RuleContext context, Seat at) {
        if (!context.state().rules().isSet(BookingRule.DAILY_DRAW)) {
            return false;
        }
        DrawBook draws = context.state().draws();
        LocalDate day = OpeningPeriods.lastOpeningDay(context.calendar(at), slot);
        Instant now = context.now();
        return draws.drawTime(Scope.of(at), day)
                .filter(time -> time.isAfter(now) || draws.isDue(now) && draws.isInProgress(at.branch(), day, now))
                .isPresent();
    }

    private static boolean hasAdmissionRules(RuleContext context) {
        for (BookingRule rule : ADMISSION_RULES) {
            if (context.state().rules().isSet(rule)) {
                return true;
            }
        }
        return false;
    }
}
