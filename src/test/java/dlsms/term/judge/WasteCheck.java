package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.WaitlistMark;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks {@link Promise#NO_SEAT_IS_WASTED} whenever a seat becomes free or somebody begins to wait. That includes the
 * end of a closure, a loan, a notified user's turn, a suspension and a quota, which need no command.
 *
 * <p>It doesn't look at an entry that has an offer ({@link PromiseLimit#OPEN_OFFER}).
 */
final class WasteCheck {

    private static final Set<Refusal> LIMITS_THAT_END = EnumSet.of(
            Refusal.PAUSED,
            Refusal.PAUSED_HERE,
            Refusal.TOO_MANY_OPEN,
            Refusal.OPEN_TOO_LONG,
            Refusal.DAY_TOO_LONG,
            Refusal.DAY_HAS_ENOUGH,
            Refusal.WEEK_TOO_LONG,
            Refusal.WEEK_HAS_ENOUGH,
            Refusal.MONTH_TOO_LONG,
            Refusal.MONTH_HAS_ENOUGH,
            Refusal.TERM_TOO_LONG,
            Refusal.TERM_HAS_ENOUGH);

    private final Observations observations;
    private final TreeMap<Instant, List<Runnable>> laterChecks = new TreeMap<>();

    /** The entries that wait for a notification. Most of the waitlist is spent or over. */
    private final Map<WaitlistId, WaitlistEntry> waiting = new TreeMap<>();

    /** The ends of limits that are still to be checked. */
    private final Set<LimitEnd> limitEnds = new HashSet<>();

    /** The entries that have had an offer, and may have missed other time meanwhile. */
    private final Set<WaitlistId> offeredEntries = new HashSet<>();

    /** When the rules last ended each entry's turn, which can be before the latest time that {@link Turns} allows. */
    private final Map<WaitlistId, EndedTurn> endedTurns = new TreeMap<>();

    /** @param nextEntries the entries that were waiting then, and that no other offer kept from the seat */
    private record EndedTurn(Instant time, List<WaitlistId> nextEntries) {}

    private record LimitEnd(WaitlistId entry, SeatId seat, Instant time) {}

    private enum Occasion {
        RELEASE("a released seat"),
        END_OF_RESERVATION("a seat whose reservation is over"),
        END_OF_OFFER("a seat whose offer has ended"),
        END_OF_TURN("a seat that is free after the time to answer"),
        END_OF_CLOSURE("a seat whose closure or report has ended"),
        END_OF_LOAN("a seat whose loan is over"),
        END_OF_LIMIT("a seat that is free when a suspension or a quota ends"),
        NEW_MATCH("a free seat");

        final String subject;

        Occasion(String subject) {
            this.subject = subject;
        }
    }

    private record Vacancy(Occasion occasion, SeatId seat, Slot slot, Optional<UserId> previousHolder) {}

    WasteCheck(Observations seen) {
        this.observations = seen;
    }

    void check(Step step) {
        List<Step.Change<WaitlistEntry>> entries = step.changes(WaitlistEntry.class);
        for (Step.Change<WaitlistEntry> change : entries) {
            waiting.remove(change.record().id());
            if (change.cause() == Cause.TURN_ENDED) {
                recordEndOfTurn(change.before().orElseThrow(), step.time());
            }
            change.record()
                    .offer()
                    .ifPresent(_ -> offeredEntries.add(change.record().id()));
            change.after()
                    .filter(entry -> entry.notified().isEmpty())
                    .ifPresent(entry -> waiting.put(entry.id(), entry));
        }
        step.changes(Reservation.class).forEach(this::checkReservation);
        step.changes(Seat.class).forEach(this::checkSeat);
        entries.forEach(this::checkEntry);
        for (Notifications.Notification told : observations.notifications.latestTurns()) {
            checkAt(told.time(), () -> checkEndOfTurn(told));
        }
    }

    private void recordEndOfTurn(WaitlistEntry ended, Instant time) {
        WaitlistMark.Turn turn = ended.turn().orElseThrow();
        Seat seat = observations.seat(turn.seat());
        List<WaitlistId> nextEntries = waiting.values().stream()
                .filter(entry -> entry.end().isEmpty() && Waiting.matches(entry, seat))
                .filter(entry -> !OfferLimits.areExceeded(
                        observations,
                        entry,
                        seat.id(),
                        Waiting.wantedTime(observations, entry, seat.id(), turn.slot())))
                .map(WaitlistEntry::id)
                .toList();
        endedTurns.put(ended.id(), new EndedTurn(time, nextEntries));
    }

    Instant nextCheckTime() {
        return laterChecks.isEmpty() ? Instant.MAX : laterChecks.firstKey();
    }

    void checkWhatIsDue() {
        while (!nextCheckTime().isAfter(observations.now())) {
            laterChecks.pollFirstEntry().getValue().forEach(Runnable::run);
        }
    }

    private void checkAt(Instant time, Runnable check) {
        laterChecks.computeIfAbsent(time, any -> new ArrayList<>()).add(check);
    }

    private void checkReservation(Step.Change<Reservation> change) {
        change.before().filter(before -> before.status().isOpen()).ifPresent(before -> {
            Reservation after = change.record();
            Optional<UserId> holder = Optional.of(before.user());
            if (change.cause() == Cause.COMPLETED) {
                check(new Vacancy(Occasion.END_OF_RESERVATION, before.seat(), thisMoment(), holder));
            } else {
                (after.status().occupiesSeat() ? before.slot().without(after.slot()) : Stream.of(before.slot()))
                        .forEach(freed -> check(new Vacancy(Occasion.RELEASE, before.seat(), freed, holder)));
            }
        });
    }

    private void checkSeat(Step.Change<Seat> change) {
        Seat seat = change.record();
        Seat before = change.before().orElse(seat);
        if (before.isClosed(thisMoment()) && !seat.isClosed(thisMoment())
                || change.cause() == Cause.SEAT_REPORT_ENDED) {
            checkReopened(seat.id(), Occasion.END_OF_CLOSURE);
        }
        if (!change.before().equals(change.after())) {
            waiting.values().stream()
                    .filter(entry -> entry.end().isPresent())
                    .forEach(entry -> checkMatch(entry, seat));
        }
        seat.details()
                .unavailablePeriods()
                .filter(closed -> closed.end().isAfter(observations.now())
                        && before.details().unavailablePeriods().noneMatch(closed::equals))
                .forEach(closed -> checkAt(closed.end(), () -> {
                    if (observations
                            .seat(seat.id())
                            .details()
                            .unavailablePeriods()
                            .anyMatch(closed::equals)) {
                        checkReopened(
                                seat.id(),
                                seat.details().lent().contains(closed)
                                        ? Occasion.END_OF_LOAN
                                        : Occasion.END_OF_CLOSURE);
                    }
                }));
    }

    private void checkReopened(SeatId seat, Occasion occasion) {
        check(new Vacancy(occasion, seat, thisMoment(), Optional.empty()));
    }

    private void checkEntry(Step.Change<WaitlistEntry> change) {
        WaitlistEntry entry = change.record();
        Optional<Offer> after = change.after().flatMap(WaitlistEntry::offer);
        if (after.stream().allMatch(Offer::isPassedOn)) {
            Occasion occasion = after.isEmpty() ? Occasion.END_OF_OFFER : Occasion.END_OF_TURN;
            change.before()
                    .flatMap(WaitlistEntry::offer)
                    .filter(offer -> !offer.isPassedOn())
                    .ifPresent(offer -> check(
                            offer.slot().end().isAfter(observations.now())
                                    ? new Vacancy(occasion, offer.seat(), offer.slot(), Optional.of(entry.user()))
                                    : new Vacancy(Occasion.NEW_MATCH, offer.seat(), thisMoment(), Optional.empty())));
        }
        if (entry.equals(waiting.get(entry.id())) && !change.before().equals(change.after())) {
            observations.state.seats().forEach(seat -> checkMatch(entry, seat));
        }
    }

    private void checkMatch(WaitlistEntry entry, Seat seat) {
        check(
                entry,
                new Vacancy(
                        Occasion.NEW_MATCH, seat.id(), new Slot(observations.now(), Instant.MAX), Optional.empty()));
    }

    /** A turn can become shorter when its message is sent, so a long one is looked at again and again. */
    private void checkEndOfTurn(Notifications.Notification told) {
        boolean isUnanswered = observations
                .state
                .waitlistEntry(told.entry().id())
                .filter(entry -> entry.notified().equals(told.entry().notified())
                        && entry.offer().isPresent() == told.entry().offer().isPresent()
                        && entry.offer().stream().noneMatch(Offer::isPassedOn))
                .isPresent();
        if (!isUnanswered) {
            return;
        }
        Instant end = observations.notifications.endOfTurn(told);
        if (end.isAfter(observations.now())) {
            Instant next = observations.now().plus(Turns.DEFAULT_LENGTH);
            checkAt(end.isBefore(next) ? end : next, () -> checkEndOfTurn(told));
        } else {
            // An entry without a period is offered the seat only at the moment when the turn ends.
            Optional<EndedTurn> ended = Optional.ofNullable(
                            endedTurns.get(told.entry().id()))
                    .filter(turn -> told.time().isBefore(turn.time()));
            check(
                    new Vacancy(
                            Occasion.END_OF_TURN,
                            told.seat(),
                            told.slot(),
                            Optional.of(told.entry().user())),
                    entry -> entry.end().isPresent()
                            || ended.stream()
                                    .allMatch(turn -> turn.nextEntries().contains(entry.id())));
        }
    }

    private void check(Vacancy vacancy) {
        check(vacancy, _ -> true);
    }

    private void check(Vacancy vacancy, Predicate<WaitlistEntry> isConcerned) {
        if (vacancy.slot().end().isAfter(observations.now())) {
            waiting.values().removeIf(entry -> Waiting.isOver(entry, observations.now()));
            waiting.values().stream().filter(isConcerned).forEach(entry -> check(entry, vacancy));
        }
    }

    private void check(WaitlistEntry entry, Vacancy vacancy) {
        Seat seat = observations.seat(vacancy.seat());
        Slot freed = vacancy.slot().from(observations.now());
        if (!Waiting.matches(entry, seat) || Waiting.isOver(entry, observations.now())) {
            return;
        }
        Slot wanted = Waiting.wantedTime(observations, entry, seat.id(), freed);
        boolean isFreed = entry.end().isPresent()
                ? withTurnovers(vacancy, freed).overlaps(wanted)
                : freed.contains(wanted.start());
        wanted = afterTurnover(entry, seat.id(), wanted, freed);
        if (isFreed
                && wanted.length().isPositive()
                && observations.isVacant(entry.user(), seat, wanted)
                && !isExcused(entry, vacancy, wanted)) {
            observations.report(
                    Promise.NO_SEAT_IS_WASTED,
                    vacancy.occasion().subject + " is not offered"
                            + (entry.end().isEmpty() ? " to an entry without a period" : ""),
                    entry.user(),
                    "seat " + seat.id() + ", entry " + entry.id() + ", " + wanted);
        }
    }

    private Slot withTurnovers(Vacancy vacancy, Slot freed) {
        boolean wasReserved =
                vacancy.occasion() == Occasion.RELEASE || vacancy.occasion() == Occasion.END_OF_RESERVATION;
        return wasReserved ? observations.turnovers.around(vacancy.seat(), freed) : freed;
    }

    /**
     * Returns what the user can have once the seat's last user has left and the turnover has passed. A turnover doesn't
     * hide closed hours, a closure, a report or another user's offer, whose end leads to the offer.
     */
    private Slot afterTurnover(WaitlistEntry entry, SeatId seat, Slot wanted, Slot freed) {
        if (!observations.calendar(seat).isOpen(wanted.start(), wanted.end())
                || observations.seat(seat).isClosed(wanted)
                || observations.isReported(observations.seat(seat), wanted)
                || observations.notifications.isSomebodysTurn(seat, wanted)) {
            return wanted;
        }
        Slot rest = observations.turnovers.afterFinished(entry.user(), seat, wanted);
        return entry.end().isEmpty()
                        && freed.contains(rest.start())
                        && rest.length().isPositive()
                ? new Slot(rest.start(), rest.start().plus(wanted.length()))
                : entry.end().isEmpty() ? wanted : rest;
    }

    private boolean isExcused(WaitlistEntry entry, Vacancy vacancy, Slot wanted) {
        SeatId seat = vacancy.seat();
        if (entry.end().isEmpty() && isExcusedWithoutPeriod(entry, vacancy)) {
            return true;
        }
        Slot offerable = entry.end().isEmpty() ? wanted.union(vacancy.slot()) : wanted;
        return observations.excuses(
                        Exemption.OFFERED_TO_ANOTHER, observations.notifications.isSomebodysTurn(seat, offerable))
                || observations.excuses(
                        Exemption.SEAT_REPORTED, observations.isReported(observations.seat(seat), wanted))
                || observations.excuses(Exemption.MAY_NOT_RESERVE, isRefused(entry, vacancy, wanted))
                || observations.excuses(
                        Exemption.HAS_ANOTHER_OFFER, OfferLimits.areExceeded(observations, entry, seat, wanted))
                || observations.isExemptFromRules(entry.user())
                || observations.excuses(Exemption.ALREADY_OFFERED, hasOpenOffer(entry.user(), seat, wanted));
    }

    /** Returns whether the rules refuse the seat. If a limit says when it ends, the seat is checked again then. */
    private boolean isRefused(WaitlistEntry entry, Vacancy vacancy, Slot wanted) {
        if (!(observations.dryRun(entry.user(), Waiting.reserve(entry, vacancy.seat(), wanted))
                instanceof Outcome.Rejected why)) {
            return false;
        }
        if (vacancy.occasion() == Occasion.END_OF_LIMIT && !LIMITS_THAT_END.contains(why.refusal())) {
            // The limit is over, so an end that it had before a change no longer means anything.
            limitEnds.removeIf(
                    end -> end.entry().equals(entry.id()) && end.seat().equals(vacancy.seat()));
        }
        // While a turnover keeps the seat, the rules count the limit with the entry's whole period. No time is lost.
        boolean awaitsTurnover = entry.requestedPeriod()
                .filter(period -> period.from(observations.now()).start().isBefore(wanted.start()))
                .isPresent();
        why.possibleFrom()
                .filter(end -> LIMITS_THAT_END.contains(why.refusal()) && end.isAfter(observations.now()))
                .map(end -> awaitsTurnover && end.isBefore(wanted.start()) ? wanted.start() : end)
                .filter(vacancy.slot().end()::isAfter)
                .map(end -> new LimitEnd(entry.id(), vacancy.seat(), end))
                .filter(limitEnds::add)
                .ifPresent(end -> checkAt(end.time(), () -> checkEndOfLimit(end, vacancy.slot())));
        return true;
    }

    private void checkEndOfLimit(LimitEnd end, Slot free) {
        if (limitEnds.remove(end)
                && waiting.get(end.entry()) instanceof WaitlistEntry entry
                && (entry.end().isPresent() || !offeredEntries.contains(entry.id()))) {
            check(entry, new Vacancy(Occasion.END_OF_LIMIT, end.seat(), free, Optional.empty()));
        }
    }

    private boolean hasOpenOffer(UserId user, SeatId seat, Slot wanted) {
        return observations.state.waitlistOf(user).stream()
                .flatMap(entry -> entry.offer().stream())
                .anyMatch(offer -> offer.seat().equals(seat)
                        && wanted.without(offer.slot()).findAny().isEmpty());
    }

    private boolean isExcusedWithoutPeriod(WaitlistEntry entry, Vacancy vacancy) {
        return observations.excuses(Exemption.ALREADY_FREE, vacancy.occasion() == Occasion.NEW_MATCH)
                || observations.excuses(Exemption.ENDED_ON_TIME, vacancy.occasion() == Occasion.END_OF_RESERVATION)
                || observations.excuses(
                        Exemption.GAVE_SEAT_UP, vacancy.previousHolder().equals(Optional.of(entry.user())));
    }

    private Slot thisMoment() {
        return new Slot(observations.now(), observations.now().plusNanos(1_000));
    }
}
