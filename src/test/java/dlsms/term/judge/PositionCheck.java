package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.Offer;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.WaitlistMark;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks one part of {@link Promise#LOSSES_COST_NOTHING}: the position on the waitlist, also of a displaced winner. */
final class PositionCheck {

    private final Observations observations;
    private final Set<ReservationId> wins = new HashSet<>();
    private final Set<WaitlistId> losers = new HashSet<>();
    private final Set<WaitlistId> displacedWinners = new TreeSet<>();

    PositionCheck(Observations observations) {
        this.observations = observations;
    }

    void check(Step step) {
        if (step.command() instanceof DrawCommand.ServeDraw) {
            step.added(Reservation.class).forEach(won -> wins.add(won.stayId()));
            step.added(WaitlistEntry.class).forEach(entry -> losers.add(entry.id()));
        }
        step.changes(WaitlistEntry.class).forEach(change -> checkEnd(step, change));
        observations.notifications.withoutOffer().forEach(told -> checkTakenByAnother(step, told));
        for (Losses.Loss loss : observations.losses.latest()) {
            boolean isTakenAway = loss.kind() == Losses.Kind.CLOSED || loss.kind() == Losses.Kind.ENDED_BY_STAFF;
            if (isTakenAway && wins.contains(loss.after().stayId())) {
                checkDisplacedWinner(step, loss);
            }
        }
        observations.notifications.latest().forEach(told -> checkOrder(step, told));
    }

    /** An entry may end only through its user, or with its period. */
    private void checkEnd(Step step, Step.Change<WaitlistEntry> change) {
        WaitlistEntry entry = change.before().orElse(change.record());
        boolean isAnswered = change.cause() == Cause.OFFER_TAKEN
                || change.cause() == Cause.WAIT_FULFILLED
                || change.cause() == Cause.WAITER_NOTIFIED
                        && (!(step.command() instanceof LibraryCommand.Notify)
                                || observations.excuses(
                                        Exemption.NOTIFIED_BY_STAFF, entry.end().isEmpty()));
        boolean isRemoved = step.command() instanceof LibraryCommand.LeaveWaitlist
                || step.command() instanceof LibraryCommand.EraseUser
                || change.cause() == Cause.WAITLIST_LEFT && step.isBy(entry.user());
        boolean ends =
                !Waiting.isSpent(entry) && change.after().map(Waiting::isSpent).orElse(true);
        if (ends
                && !isAnswered
                && !isRemoved
                && !Waiting.isOver(entry, step.time())
                && !observations.excuses(
                        Exemption.OFFER_IGNORED,
                        change.cause() == Cause.OFFER_OVER
                                && entry.offer().flatMap(Offer::deadline).isPresent()
                                && observations.notifications.of(entry).isRuled())
                && !observations.excuses(
                        Exemption.SEATS_RETIRED,
                        observations.state.seats().stream()
                                .filter(seat -> Waiting.matches(entry, seat))
                                .allMatch(seat -> seat.details().retired()))
                && !observations.excuses(Exemption.ENTRIES_MERGED, Waiting.hasTwin(observations, entry))) {
            report("a waitlist position is lost through " + change.cause(), entry);
        }
    }

    private void checkTakenByAnother(Step step, Notifications.Notification told) {
        boolean isTaken = step.added(Reservation.class).stream()
                .anyMatch(each -> each.seat().equals(told.seat()) && each.slot().overlaps(told.slot()));
        if (isTaken && !observations.hasSeatDuring(told.entry().user(), told.slot())) {
            observations
                    .state
                    .waitlistEntry(told.entry().id())
                    .filter(Waiting::isSpent)
                    .filter(entry -> !observations.excuses(Exemption.ORIGINAL_API, !entry.getsStandingOffers()))
                    .ifPresent(entry -> report("an entry is spent although somebody else took the seat", entry));
        }
    }

    private void checkDisplacedWinner(Step step, Losses.Loss loss) {
        if (observations.losses.isReplaced(loss)) {
            return;
        }
        Reservation won = loss.before();
        Slot rest = step.remainder(won.slot());
        List<Slot> lost = loss.after().status().isOpen()
                ? rest.without(loss.after().slot()).toList()
                : List.of(rest);
        List<WaitlistId> entries = observations.state.waitlistOf(won.user()).stream()
                .filter(entry -> !Waiting.isSpent(entry)
                        && entry.requestedPeriod().filter(rest::overlaps).isPresent())
                .map(WaitlistEntry::id)
                .toList();
        step.added(WaitlistEntry.class).stream()
                .map(WaitlistEntry::id)
                .filter(entries::contains)
                .forEach(displacedWinners::add);
        if (entries.isEmpty()
                && !observations.excuses(
                        Exemption.WINNER_MAY_NOT_WAIT, lost.stream().noneMatch(part -> mayWait(won, part)))
                && !observations.excuses(Exemption.WIN_ON_OTHER_DAY, isOnDayWithoutDraw(won))
                && !observations.isExemptFromRules(won.user())) {
            observations.report(
                    Promise.LOSSES_COST_NOTHING,
                    "a winner whose seat is taken away must queue behind the losers",
                    won.user(),
                    "reservation " + won.id());
        }
    }

    private boolean isOnDayWithoutDraw(Reservation won) {
        Seat seat = observations.seat(won.seat());
        LocalDate day =
                observations.calendar(seat.id()).openingDay(won.slot().end().minusMillis(1));
        return observations.state.draws().result(seat.branch(), day).entryCount() == 0
                && observations.state.draws().drawTime(Scope.of(seat), day).isEmpty();
    }

    private boolean mayWait(Reservation won, Slot lost) {
        return lost.length().compareTo(Waiting.USEFUL_TIME_MIN) >= 0
                && observations.mayHaveSeatLike(
                        won.user(),
                        won.seat(),
                        lost,
                        new PartyRequest(won.party().people(), List.of()));
    }

    private void checkOrder(Step step, Notifications.Notification told) {
        Seat seat = observations.seat(told.seat());
        boolean needsThisDesk = told.entry()
                .requirements()
                .filter(needs -> needs.features().contains(SeatFeature.ACCESSIBLE.fieldName()))
                .isPresent();
        if (!losers.contains(told.entry().id()) || needsThisDesk) {
            return;
        }
        displacedWinners.removeIf(id -> observations
                .state
                .waitlistEntry(id)
                .filter(entry -> entry.notified().isEmpty())
                .isEmpty());
        for (WaitlistId id : displacedWinners) {
            WaitlistEntry winner = observations.state.waitlistEntry(id).orElseThrow();
            Slot wanted = Waiting.wantedTime(observations, winner, seat.id(), told.slot());
            if (Waiting.matches(winner, seat)
                    && wanted.without(told.slot()).findAny().isEmpty()
                    && !observations.turnovers.isNearReservation(winner.user(), seat.id(), wanted)
                    && !observations.excuses(
                            Exemption.WINNER_MAY_NOT_WAIT,
                            !observations.mayHaveSeatLike(winner.user(), seat.id(), wanted, Waiting.party(winner)))
                    && !observations.excuses(
                            Exemption.HAS_ANOTHER_OFFER,
                            OfferLimits.areExceeded(observations, winner, seat.id(), wanted))
                    && !observations.excuses(Exemption.GAVE_SEAT_UP, hasGivenUp(step, winner.user(), seat.id()))
                    && !observations.isExemptFromRules(winner.user())) {
                report("a loser of the draw is served before a displaced winner", winner);
            }
        }
    }

    private static boolean hasGivenUp(Step step, UserId user, SeatId seat) {
        if (step.changes(WaitlistEntry.class).stream()
                .anyMatch(change -> change.cause() == Cause.WAIT_CHANGED
                        && change.before().orElseThrow().user().equals(user))) {
            return false;
        }
        return step.changes(Reservation.class).stream()
                        .flatMap(change -> change.before().stream())
                        .anyMatch(own -> own.user().equals(user) && own.seat().equals(seat))
                || step.changes(WaitlistEntry.class).stream()
                        .flatMap(change -> change.before().stream())
                        .anyMatch(own -> own.user().equals(user)
                                && own.offer()
                                        .map(Offer::seat)
                                        .or(() -> own.turn().map(WaitlistMark.Turn::seat))
                                        .equals(Optional.of(seat)));
    }

    private void report(String what, WaitlistEntry entry) {
        observations.report(Promise.LOSSES_COST_NOTHING, what, entry.user(), "entry " + entry.id());
    }
}
