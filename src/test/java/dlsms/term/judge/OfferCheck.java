package dlsms.term.judge;

import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks one part of {@link Promise#GIVEN_SEATS_ARE_USABLE}: an offer can be taken, and gives what it says. */
final class OfferCheck {

    /** The refusals that make an offer worthless, whenever they begin to apply. */
    private static final Set<Refusal> UNAVAILABLE_REFUSALS = EnumSet.of(
            Refusal.SEAT_TAKEN,
            Refusal.SEAT_TURNOVER,
            Refusal.OFFERED,
            Refusal.SEAT_IN_MAINTENANCE,
            Refusal.SEAT_CLOSED_THEN,
            Refusal.SEAT_LENT,
            Refusal.NOT_FOR_GROUP,
            Refusal.CLOSED);

    /** The refusals of a new offer that its user can overcome: by naming guests, waiting seconds, or a proof. */
    private static final Set<Refusal> RECOVERABLE_REFUSALS = EnumSet.of(
            Refusal.TOO_FEW_GUESTS,
            Refusal.DRAW_UNDER_WAY,
            Refusal.NETWORK_NEEDED,
            Refusal.CODE_NEEDED,
            Refusal.DESK_NEEDED,
            Refusal.CHECK_IN_FIRST);

    /** The refusals that somebody who waits without a period can't avoid by choosing other times. */
    private static final Set<Refusal> PERSONAL_REFUSALS = EnumSet.of(
            Refusal.SEAT_TURNOVER,
            Refusal.BLOCKED,
            Refusal.PAUSED,
            Refusal.PAUSED_HERE,
            Refusal.NOT_FOR_GROUP,
            Refusal.ONLY_FOR_GROUPS,
            Refusal.TOO_MANY_OPEN);

    /** The time that somebody who waits without a period must be able to reserve. */
    private static final Duration OFFERED_TIME_MIN = Duration.ofMinutes(5);

    private final Observations observations;

    OfferCheck(Observations observations) {
        this.observations = observations;
    }

    void check(Step step) {
        for (Notifications.Notification told : observations.notifications.latest()) {
            if (!observations.isOvertaken(told)) {
                checkNew(told);
            }
        }
        for (SeatId seat : touchedSeats(step)) {
            observations.state.offersOf(seat).forEach(entry -> checkOpen(step, entry));
        }
        if (step.command() instanceof LibraryCommand.Reserve asked && !(step.outcome() instanceof Outcome.Rejected)) {
            checkAccepted(step, asked);
        }
    }

    private void checkNew(Notifications.Notification told) {
        WaitlistEntry entry = told.entry();
        refusal(
                        entry,
                        told.seat(),
                        Waiting.wantedTime(observations, entry, told.seat(), told.slot())
                                .intersection(told.slot()))
                .filter(why -> !observations.excuses(
                        Exemption.OTHER_TIMES_NEEDED, entry.end().isEmpty() && isAvoidable(why, told)))
                .filter(why -> !observations.excuses(Exemption.STEP_LEFT_TO_USER, RECOVERABLE_REFUSALS.contains(why)))
                .ifPresent(why -> report("an offer can't be taken: " + why, entry.user(), "seat " + told.seat()));
    }

    private boolean isAvoidable(Refusal why, Notifications.Notification told) {
        return !PERSONAL_REFUSALS.contains(why)
                || canMoveTo(told)
                || why == Refusal.SEAT_TURNOVER && canReserveBriefly(told);
    }

    /**
     * Returns whether the user can reserve the start of the offer. A request that exceeds their quota is tried as a
     * move of their running reservation, and a turnover may refuse that although it allows the offered time.
     */
    private boolean canReserveBriefly(Notifications.Notification told) {
        Instant start = Waiting.wantedTime(observations, told.entry(), told.seat(), told.slot())
                .start();
        Slot brief = new Slot(start, start.plus(OFFERED_TIME_MIN)).intersection(told.slot());
        return refusal(told.entry(), told.seat(), brief).isEmpty();
    }

    /** Returns whether the user can have the seat for the rest of a reservation of theirs, however short. */
    private boolean canMoveTo(Notifications.Notification told) {
        return observations.state.reservationsOf(told.entry().user()).stream()
                .filter(own -> own.status().isOpen() && own.slot().overlaps(told.slot()))
                .anyMatch(own -> refusal(told.entry(), told.seat(), own.slot().intersection(told.slot())).stream()
                        .allMatch(RECOVERABLE_REFUSALS::contains));
    }

    private Set<SeatId> touchedSeats(Step step) {
        Set<SeatId> seats = new TreeSet<>();
        if (step.changesSettings()) {
            observations.state.seats().forEach(seat -> seats.add(seat.id()));
        }
        step.changes(Seat.class).forEach(change -> seats.add(change.record().id()));
        step.changes(Reservation.class)
                .forEach(change -> seats.add(change.record().seat()));
        observations.notifications.latest().forEach(told -> seats.add(told.seat()));
        return seats;
    }

    private void checkOpen(Step step, WaitlistEntry entry) {
        Offer offer = entry.offer().orElseThrow();
        Slot rest = step.remainder(offer.slot());
        if (entry.end().isPresent()) {
            refusal(entry, offer.seat(), rest)
                    .filter(UNAVAILABLE_REFUSALS::contains)
                    .ifPresent(why -> report(
                            "an offer stays after its seat is gone", entry.user(), why + " at seat " + offer.seat()));
        } else if (rest.lengthMicros() > 0 && isGoneThroughout(offer.seat(), rest)) {
            report("an offer without a period stays after its seat is gone", entry.user(), "seat " + offer.seat());
        }
    }

    private boolean isGoneThroughout(SeatId seat, Slot slot) {
        return observations.seat(seat).isClosedThroughout(slot)
                || observations
                        .state
                        .findOverlapping(seat, slot)
                        .filter(other -> slot.without(other.slot()).findAny().isEmpty())
                        .isPresent();
    }

    private void checkAccepted(Step step, LibraryCommand.Reserve asked) {
        step.changes(WaitlistEntry.class).stream()
                .flatMap(change -> change.before().stream())
                .filter(entry -> entry.user().equals(asked.user()))
                .flatMap(entry -> entry.offer().stream())
                .filter(offer ->
                        offer.seat().equals(asked.seat()) && offer.slot().overlaps(asked.slot()))
                .map(offer -> step.remainder(offer.slot().intersection(asked.slot())))
                .filter(owed -> owed.lengthMicros() > 0
                        && step.changes(Reservation.class).stream()
                                .map(Step.Change::record)
                                .filter(got ->
                                        got.status().isOpen() && got.user().equals(asked.user()))
                                .noneMatch(got -> got.seat().equals(asked.seat())
                                        && owed.without(got.slot()).findAny().isEmpty()))
                .forEach(owed -> report("an accepted offer gives less than was offered", asked.user(), owed));
    }

    private Optional<Refusal> refusal(WaitlistEntry entry, SeatId seat, Slot slot) {
        return observations.dryRun(entry.user(), Waiting.reserve(entry, seat, slot)) instanceof Outcome.Rejected why
                ? Optional.of(why.refusal())
                : Optional.empty();
    }

    private void report(String what, UserId user, Object details) {
        observations.report(Promise.GIVEN_SEATS_ARE_USABLE, what, user, details);
    }
}
