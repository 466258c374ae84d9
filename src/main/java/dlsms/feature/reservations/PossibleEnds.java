package dlsms.feature.reservations;

import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.eligibility.EndChoices;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Finds the ends that a reservation can get. */
final class PossibleEnds {

    /** How many reservations one read decides on. */
    private static final int DECISIONS_PER_READ = 24;

    private final Trials trials;

    /** @param refusal present if there is no end */
    record Ends(List<Instant> times, Optional<Failure> refusal) {}

    PossibleEnds(Trials trials) {
        this.trials = trials;
    }

    /** Returns the later ends that all of the reservations can get together. */
    Ends laterEnds(List<Reservation> group) {
        Reservation first = group.getFirst();
        EndChoices choices =
                choices(first, first.seat(), first.slot().start(), first.slot().end());
        return possibleEnds(
                choices,
                group.size(),
                end -> group.size() == 1
                        ? new LibraryCommand.ChangeEnd(first.id(), end)
                        : new ChangeReservations(
                                group.stream().map(each -> withEnd(each, end)).toList()));
    }

    private static ChangeReservations.Change withEnd(Reservation reservation, Instant end) {
        return new ChangeReservations.Edit(
                reservation.id(), Optional.empty(), false, Optional.empty(), Optional.of(end), false);
    }

    Ends endsAfterMove(Reservation reservation, SeatId seat, Instant start) {
        return possibleEnds(
                choices(reservation, seat, start, start),
                1,
                end -> new LibraryCommand.Move(
                        reservation.id(), seat, Optional.empty(), Optional.of(new Slot(start, end))));
    }

    private EndChoices choices(Reservation reservation, SeatId id, Instant start, Instant after) {
        return trials.read(state -> {
            Seat seat = state.seat(id).orElseThrow(() -> new FailureException(Refusal.SEAT_UNKNOWN));
            return new EndChoices(
                    LibraryRules.rulesFor(state, seat, reservation.user(), start),
                    state.calendars().at(seat),
                    after);
        });
    }

    private Ends possibleEnds(EndChoices choices, int seatCount, Function<Instant, LibraryCommand> commandFor) {
        int perRead = Math.max(1, DECISIONS_PER_READ / seatCount);
        BiFunction<LibraryState, Instant, Optional<Instant>> ifAccepted =
                (state, end) -> trials.accepts(state, commandFor.apply(end)) ? Optional.of(end) : Optional.empty();
        List<Instant> coarse = choices.coarse();
        List<Instant> ends =
                new ArrayList<>(trials.inReads(coarse, perRead, ifAccepted).toList());
        Instant latest = ends.isEmpty() ? choices.after() : ends.getLast();
        Optional<Instant> next = coarse.stream().filter(latest::isBefore).findFirst();
        next.flatMap(refused -> trials.inReads(choices.between(latest, refused), perRead, ifAccepted)
                        .findFirst())
                .ifPresent(ends::add);
        Optional<Failure> refusal = ends.isEmpty()
                ? next.flatMap(end -> trials.read(
                        state -> trials.tryOut(state, commandFor.apply(end)).refusal()))
                : Optional.empty();
        return new Ends(List.copyOf(ends), refusal);
    }
}
