package dlsms.term.judge;

import dlsms.core.model.Cause;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.AbandonedSeat;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that a round asks exactly those who are still absent, and that staff learn which seats to clear. */
final class RoundCheck {

    /** The guide promises reports for a round that is finished within this time. */
    private static final Duration DELAY_MAX = Duration.ofHours(1);

    private final Observations observations;

    /**
     * The latest return to a seat.
     *
     * @param isUncertain true for a gate, which may report a return that happened much earlier, and for a check-in at a
     *     room that was checked in already
     */
    private record Return(Instant knownAt, boolean isUncertain) {}

    private final Map<ReservationId, Return> returns = new HashMap<>();
    private final Map<UserId, Instant> entriesKnownAt = new HashMap<>();

    RoundCheck(Observations observations) {
        this.observations = observations;
    }

    void check(Step step) {
        if (step.command() instanceof PresenceCommand.PassGate pass
                && pass.passage().entered()) {
            entriesKnownAt.put(pass.user(), step.time());
        }
        if (step.command() instanceof PresenceCommand.FinishRound round
                && !(step.outcome() instanceof Outcome.Rejected)) {
            step.changes(Reservation.class).stream()
                    .filter(change -> change.cause() == Cause.REPORTED_EMPTY)
                    .forEach(change -> checkReport(step, round, change.before().orElseThrow()));
            round.emptySeats().forEach(seen -> checkNotMissed(step, seen));
        }
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            if (change.cause() == Cause.CAME_BACK) {
                returns.put(
                        change.record().id(),
                        new Return(step.time(), step.command() instanceof PresenceCommand.PassGate));
            } else if (change.cause() == Cause.PARTY_PRESENCE_CHANGED && hasNobodyLeft(change)) {
                returns.put(change.record().id(), new Return(step.time(), true));
            } else if (change.cause() == Cause.STAYED_AWAY
                    && change.before().orElseThrow().isReportedEmpty()) {
                checkListed(step, change.record());
            }
        }
    }

    private static boolean hasNobodyLeft(Step.Change<Reservation> change) {
        List<UserId> before = change.before().orElseThrow().party().present();
        return change.record().party().present().containsAll(before);
    }

    private void checkReport(Step step, PresenceCommand.FinishRound round, Reservation before) {
        Optional<PresenceCommand.EmptySeat> seen = round.emptySeats().stream()
                .filter(each -> each.reservation().equals(before.id()) || isFollowedBy(each, before))
                .findFirst();
        if (seen.isEmpty()) {
            report(Promise.NO_UNFAIR_PENALTY, "a round reports a holder whom staff didn't miss", before);
        } else if (before.isAway()) {
            report(Promise.NO_UNFAIR_PENALTY, "a round reports a seat on a break", before);
        } else if (returnSince(seen.get()).filter(back -> !back.isUncertain()).isPresent()) {
            report(Promise.NO_UNFAIR_PENALTY, "a round reports a holder who has returned", before);
        }
        if (!step.notifies(before.user(), PersonalNotice.Kind.REPORTED_EMPTY)) {
            report(Promise.MESSAGES_ARE_TRUE, "a round doesn't tell a holder to return", before);
        }
    }

    private boolean isFollowedBy(PresenceCommand.EmptySeat seen, Reservation next) {
        return observations
                .state
                .reservation(seen.reservation())
                .filter(held -> held.user().equals(next.user())
                        && held.seat().equals(next.seat())
                        && held.slot().end().equals(next.slot().start()))
                .isPresent();
    }

    private void checkNotMissed(Step step, PresenceCommand.EmptySeat seen) {
        observations
                .state
                .reservation(seen.reservation())
                .filter(held -> held.status() == Reservation.Status.CHECKED_IN
                        && !held.isAway()
                        && held.slot().contains(step.time())
                        && returnSince(seen).isEmpty()
                        && held.members().stream()
                                .allMatch(member -> entriesKnownAt
                                        .getOrDefault(member, Instant.MIN)
                                        .isBefore(seen.time()))
                        && step.time().isBefore(seen.time().plus(DELAY_MAX)))
                .ifPresent(held -> report(Promise.NO_SEAT_IS_WASTED, "a round leaves an empty seat unreported", held));
    }

    private Optional<Return> returnSince(PresenceCommand.EmptySeat seen) {
        return Optional.ofNullable(returns.get(seen.reservation()))
                .filter(back -> !back.knownAt().isBefore(seen.time()));
    }

    /** A holder who gets the seat back in the same step leaves nothing to clear. */
    private void checkListed(Step step, Reservation released) {
        boolean isBack = step.added(Reservation.class).stream()
                .anyMatch(next ->
                        next.user().equals(released.user()) && next.seat().equals(released.seat()));
        if (!isBack
                && observations
                        .state
                        .schedule(released.seat())
                        .flatMap(schedule -> AbandonedSeat.of(schedule, step.time()))
                        .isEmpty()) {
            report(Promise.NO_SEAT_IS_WASTED, "staff aren't told to clear a released seat", released);
        }
    }

    private void report(Promise promise, String what, Reservation reservation) {
        observations.report(promise, what, reservation.user(), "reservation " + reservation.id());
    }
}
