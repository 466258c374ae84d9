package dlsms.term.judge;

import dlsms.core.seat.Cause;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.Offer;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.SeatNeeds;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the seats that the system chooses: that they are usable ({@link Promise#GIVEN_SEATS_ARE_USABLE}), and that
 * accessible desks are left to those who need them ({@link Promise#EQUAL_CHANCES}).
 */
final class ChoiceCheck {

    private static final String ACCESSIBLE = SeatFeature.ACCESSIBLE.field();

    /** The refusals that make an offer worthless, whenever they begin to apply. */
    private static final Set<Refusal> UNAVAILABLE = EnumSet.of(
            Refusal.SEAT_TAKEN,
            Refusal.OFFERED,
            Refusal.SEAT_IN_MAINTENANCE,
            Refusal.SEAT_CLOSED_THEN,
            Refusal.SEAT_LENT,
            Refusal.NOT_FOR_GROUP,
            Refusal.CLOSED);

    /** The refusals of a new offer that its user can overcome: by naming guests, waiting seconds, or a proof. */
    private static final Set<Refusal> SURMOUNTABLE = EnumSet.of(
            Refusal.TOO_FEW_GUESTS,
            Refusal.DRAW_UNDER_WAY,
            Refusal.NETWORK_NEEDED,
            Refusal.CODE_NEEDED,
            Refusal.DESK_NEEDED,
            Refusal.CHECK_IN_FIRST);

    private final Observations seen;

    ChoiceCheck(Observations seen) {
        this.seen = seen;
    }

    void check(Step step) {
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            if (change.before().isEmpty()) {
                Reservation given = change.record();
                needs(step, given).ifPresent(features -> checkGiven(step, given, features));
            }
        }
        for (SeatEvent event : step.events()) {
            if (event instanceof SeatEvent.WaiterNotified told
                    && told.entry().span().isPresent()
                    && !isWithdrawn(told)) {
                checkNewOffer(step, told);
            }
        }
        if (!step.events().isEmpty()) {
            seen.state.waitlist().all().stream()
                    .filter(entry -> entry.offer().isPresent() && entry.span().isPresent())
                    .forEach(entry -> checkOpenOffer(step, entry));
        }
    }

    /** Returns the features that the user asked for, or empty if somebody chose the seat by hand. */
    private Optional<List<String>> needs(Step step, Reservation given) {
        if (step.command() instanceof SeatCommand.ReserveAny any) {
            return needs(any.wish());
        }
        if (step.command() instanceof DrawCommand.ServeDraw) {
            return step.changes(DrawEntry.class).stream()
                    .filter(change -> change.cause() == Cause.DRAW_WON
                            && change.record().user().equals(given.user()))
                    .map(change -> change.record().wish())
                    .filter(wish -> wish.slot().overlaps(given.slot())
                            && wish.party().people() == given.party().people())
                    .max(Comparator.comparing(wish -> wish.slot().equals(given.slot())))
                    .flatMap(ChoiceCheck::needs);
        }
        boolean isReplacement = step.command() instanceof SeatCommand.ReportProblem
                || step.command() instanceof SeatCommand.ChangeSeat
                || step.command() instanceof SeatCommand.EndSeatReport;
        return step.changes(Reservation.class).stream()
                .map(Step.Change::record)
                .filter(old -> isReplacement && old.stayId().equals(given.stayId()))
                .findFirst()
                .map(old -> seen.seat(old.seat()).features());
    }

    private static Optional<List<String>> needs(SeatWish wish) {
        SeatPreference last = wish.preferences().getLast();
        return wish.preferences().size() == 1 && last.seat().isEmpty()
                ? Optional.of(last.features())
                : Optional.empty();
    }

    private void checkGiven(Step step, Reservation given, List<String> features) {
        String how = given.details().origin().isPresent()
                ? "a move gives"
                : step.command() instanceof SeatCommand.ReserveAny ? "any seat gives" : "the draw gives";
        // Some seats may be refused for a start in the past, and others not, if they were in use until recently.
        // A seat whose report ends before the start looks free, but is no replacement for itself.
        Slot wanted = step.command() instanceof SeatCommand.ReserveAny any
                ? any.wish().slot()
                : given.slot();
        boolean couldSpare = wanted.start().isAfter(step.time().minusSeconds(60))
                && step.changes(Seat.class).stream()
                        .noneMatch(reported -> reported.cause() == Cause.SEAT_REPORTED
                                && !reported.record().isReported(wanted));
        checkSeat(
                how,
                given.user(),
                seen.seat(given.seat()),
                step.rest(given.slot()),
                new SeatNeeds(features, people(step, given), true),
                couldSpare);
        if (step.command() instanceof DrawCommand.ServeDraw
                && given.slot().start().isBefore(step.time())) {
            found("the draw gives a seat whose start has passed", given.user(), given.id());
        }
    }

    /** A replacement holds the party, or else as many as the old seat, which staff may have chosen too small. */
    private int people(Step step, Reservation given) {
        int stated = given.party().people();
        return step.changes(Reservation.class).stream()
                .map(Step.Change::record)
                .filter(old -> old.stayId().equals(given.stayId()) && !old.id().equals(given.id()))
                .map(old -> seen.seat(old.seat()).details().people())
                .findFirst()
                .map(capacity -> stated > 1 ? Math.min(stated, capacity) : capacity)
                .orElse(stated);
    }

    private void checkSeat(String how, UserId user, Seat seat, Slot slot, SeatNeeds needs, boolean couldSpare) {
        if (seen.isReported(seat, slot)) {
            found(how + " a seat that was reported as unusable", user, "seat " + seat.id());
        }
        if (!needs.areMetBy(seat)) {
            found(how + " a seat that lacks what was asked for", user, "seat " + seat.id());
        }
        boolean isNeedless = couldSpare
                && seat.isAccessible()
                && !needs.features().contains(ACCESSIBLE)
                && seen.state.seats().stream()
                        .anyMatch(other -> Scope.of(other).equals(Scope.of(seat))
                                && !other.isAccessible()
                                && needs.areMetBy(other)
                                && seen.isFree(other, slot));
        if (isNeedless) {
            seen.found(
                    Promise.EQUAL_CHANCES,
                    how + " an accessible desk away while another is free",
                    user,
                    "seat " + seat.id());
        }
    }

    /** A draw can make an offer and then withdraw it, because a later entry of the same user has won. */
    private boolean isWithdrawn(SeatEvent.WaiterNotified told) {
        return seen.state
                .waitlistEntry(told.entry().id())
                .filter(entry -> entry.notified().isEmpty())
                .isPresent();
    }

    private void checkNewOffer(Step step, SeatEvent.WaiterNotified told) {
        WaitlistEntry entry = told.entry();
        Slot slot = step.rest(entry.span().orElseThrow());
        // A user who has a seat then may have to move, and the other desk must be free for that whole stay.
        boolean couldSpare = entry.seat().isEmpty()
                && entry.offer().isPresent()
                && seen.state.reservationsOf(entry.user()).stream()
                        .noneMatch(own -> own.status().isOpen() && own.slot().overlaps(slot));
        checkSeat(
                "an offer gives",
                entry.user(),
                seen.seat(told.seat()),
                slot,
                entry.needs().orElse(new SeatNeeds(List.of(), 1, true)),
                couldSpare);
        refusal(entry, told.seat(), slot)
                .filter(why -> !SURMOUNTABLE.contains(why) && !UNAVAILABLE.contains(why))
                .ifPresent(why -> found("an offer can't be taken: " + why, entry.user(), "seat " + told.seat()));
    }

    private void checkOpenOffer(Step step, WaitlistEntry entry) {
        Offer offer = entry.offer().orElseThrow();
        refusal(entry, offer.seat(), step.rest(offer.slot()))
                .filter(UNAVAILABLE::contains)
                .ifPresent(why ->
                        found("an offer stays after its seat is gone", entry.user(), why + " at seat " + offer.seat()));
    }

    private Optional<Refusal> refusal(WaitlistEntry entry, SeatId seat, Slot slot) {
        var party = new PartyWish(entry.needs().map(SeatNeeds::people).orElse(1), List.of());
        return seen.facts.answerTo(entry.user(), new SeatCommand.Reserve(entry.user(), seat, slot, false, party))
                        instanceof Outcome.Rejected why
                ? Optional.of(why.refusal())
                : Optional.empty();
    }

    private void found(String what, UserId user, Object details) {
        seen.found(Promise.GIVEN_SEATS_ARE_USABLE, what, user, details);
    }
}
