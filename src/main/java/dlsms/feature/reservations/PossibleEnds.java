package dlsms.feature.reservations;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.eligibility.EndChoices;
import dlsms.service.DryRun;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the ends that a reservation or a walk-in can get. */
final class PossibleEnds {

    /** How many reservations one read decides on. */
    private static final int DECISIONS_PER_READ = 6;

    /** The refusals after which no later end is possible either. */
    private static final Set<Refusal> FINAL_REFUSALS = Set.of(
            Refusal.SEAT_TAKEN,
            Refusal.SEAT_TURNOVER,
            Refusal.OFFERED,
            Refusal.SEAT_LENT,
            Refusal.SEAT_CLOSED_THEN,
            Refusal.SEAT_IN_MAINTENANCE,
            Refusal.CLOSED,
            Refusal.DAY_NOT_OPEN_YET,
            Refusal.LONGER_THAN_ALLOWED,
            Refusal.TOO_LONG,
            Refusal.OTHERS_WAIT,
            Refusal.EXTENDED_ENOUGH,
            Refusal.TOO_EARLY_TO_EXTEND);

    private final Trials trials;

    /** @param refusal present if there is no end */
    record Ends(List<Instant> times, Optional<Failure> refusal) {}

    private record Attempt(Instant end, Optional<Failure> refusal) {

        boolean isAccepted() {
            return refusal.isEmpty();
        }

        boolean isRefusedFor(Set<Refusal> reasons) {
            return refusal.orElse(null) instanceof Failure.Rejected(Outcome.Rejected rejection)
                    && reasons.contains(rejection.refusal());
        }
    }

    PossibleEnds(Trials trials) {
        this.trials = trials;
    }

    /** Returns the later ends that all of the reservations can get. */
    Ends laterEnds(List<Reservation> group) {
        Reservation first = group.getFirst();
        EndChoices choices = choices(
                first.user(), first.seat(), first.slot().start(), first.slot().end());
        // During an upgrade there are no lists of changes yet, so a client changes one reservation at a time.
        boolean isOneList = group.size() > 1 && trials.read(state -> state.has(Behaviour.CHANGE_LISTS));
        return possibleEnds(
                choices,
                group.size(),
                end -> isOneList
                        ? Stream.of(new ChangeReservations(
                                group.stream().map(each -> withEnd(each, end)).toList()))
                        : group.stream().map(each -> new LibraryCommand.ChangeEnd(each.id(), end)));
    }

    private static ChangeReservations.Change withEnd(Reservation reservation, Instant end) {
        return new ChangeReservations.Edit(
                reservation.id(), Optional.empty(), false, Optional.empty(), Optional.of(end), false);
    }

    Ends endsAfterMove(Reservation reservation, SeatId seat, Instant start) {
        Function<Instant, LibraryCommand> move = end ->
                new LibraryCommand.Move(reservation.id(), seat, Optional.empty(), Optional.of(new Slot(start, end)));
        Ends ends = possibleEnds(choices(reservation.user(), seat, start, start), 1, move.andThen(Stream::of));
        // Fewer rules apply if the times stay the same, so the present end may be possible when no other is.
        Slot present = reservation.slot();
        return start.equals(present.start()) && trials.read(state -> trials.accepts(state, move.apply(present.end())))
                ? new Ends(
                        Stream.concat(ends.times().stream(), Stream.of(present.end()))
                                .distinct()
                                .sorted()
                                .toList(),
                        Optional.empty())
                : ends;
    }

    /** Returns the ends with which the caller can sit down at a seat now. */
    Ends walkInEnds(SeatId seat) {
        UserId user = trials.actor().user();
        return possibleEnds(
                choices(user, seat, trials.now(), trials.now()),
                1,
                end -> Stream.of(new LibraryCommand.SitDown(user, seat, end)));
    }

    private EndChoices choices(UserId user, SeatId id, Instant start, Instant after) {
        return trials.read(state -> {
            Seat seat = state.seat(id).orElseThrow(() -> new FailureException(Refusal.SEAT_UNKNOWN));
            return new EndChoices(
                    LibraryRules.rulesFor(state, seat, user, start),
                    state.calendars().at(seat),
                    start,
                    after,
                    trials.now());
        });
    }

    /** Tries the regular ends, and then the minutes after the last one that isn't too late. */
    private Ends possibleEnds(
            EndChoices choices, int seatCount, Function<Instant, Stream<LibraryCommand>> commandsFor) {
        int perRead = Math.max(1, DECISIONS_PER_READ / seatCount);
        BiFunction<LibraryState, Instant, Optional<Attempt>> attempt =
                (state, end) -> Optional.of(new Attempt(end, firstRefusal(state, commandsFor.apply(end))));
        List<Instant> regular = choices.regular();
        List<Attempt> attempts = trials.inReads(regular, perRead, attempt)
                .takeWhile(each -> !each.isRefusedFor(FINAL_REFUSALS))
                .toList();
        Instant latest = attempts.reversed().stream()
                .filter(each -> each.isAccepted() || each.isRefusedFor(Set.of(Refusal.TOO_SHORT)))
                .map(Attempt::end)
                .findFirst()
                .orElse(choices.after());
        Optional<Instant> next = regular.stream().filter(latest::isBefore).findFirst();
        Optional<Attempt> lastMinute =
                next.flatMap(refused -> trials.inReads(choices.between(latest, refused), perRead, attempt)
                        .filter(Attempt::isAccepted)
                        .findFirst());
        List<Instant> ends = Stream.concat(attempts.stream().filter(Attempt::isAccepted), lastMinute.stream())
                .map(Attempt::end)
                .toList();
        Optional<Failure> refusal = ends.isEmpty()
                ? trials.read(state -> firstRefusal(state, commandsFor.apply(next.orElse(latest.plusSeconds(60)))))
                : Optional.empty();
        return new Ends(ends, refusal);
    }

    private Optional<Failure> firstRefusal(LibraryState state, Stream<LibraryCommand> commands) {
        return commands.map(command -> trials.tryOut(state, command))
                .filter(run -> !run.isAcceptedWithPresence())
                .findFirst()
                .flatMap(DryRun::refusal);
    }
}
