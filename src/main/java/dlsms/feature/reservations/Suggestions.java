package dlsms.feature.reservations;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.eligibility.EndChoices;
import dlsms.core.rules.seating.MatchingFreeSeats;
import dlsms.service.DryRun;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Finds what one caller can have, by trying the commands that would take it. The work is spread over several short
 * reads, so that the main loop answers other calls in between.
 */
final class Suggestions {

    /** How many reservations one read decides on. */
    private static final int DECISIONS_PER_READ = 24;

    private static final int AREAS_PER_READ = 4;

    private final Reader reader;
    private final LibraryRules rules;
    private final Actor actor;
    private final Instant now;

    /** Runs a query on the state. */
    interface Reader {
        <R> R read(Function<LibraryState, R> query);
    }

    /** @param refusal present if there is no end */
    record Ends(List<Instant> times, Optional<Failure> refusal) {}

    record Area(String name, int freeCount) {}

    Suggestions(Reader reader, LibraryRules rules, Actor actor, Instant now) {
        this.reader = reader;
        this.rules = rules;
        this.actor = actor;
        this.now = now;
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
        return reader.read(state -> {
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
                (state, end) -> accepts(state, commandFor.apply(end)) ? Optional.of(end) : Optional.empty();
        List<Instant> coarse = choices.coarse();
        List<Instant> ends =
                new ArrayList<>(inReads(coarse, perRead, ifAccepted).toList());
        Instant latest = ends.isEmpty() ? choices.after() : ends.getLast();
        Optional<Instant> next = coarse.stream().filter(latest::isBefore).findFirst();
        next.flatMap(refused -> inReads(choices.between(latest, refused), perRead, ifAccepted)
                        .findFirst())
                .ifPresent(ends::add);
        Optional<Failure> refusal = ends.isEmpty()
                ? next.flatMap(end -> reader.read(
                        state -> tryOut(state, commandFor.apply(end)).refusal()))
                : Optional.empty();
        return new Ends(List.copyOf(ends), refusal);
    }

    /**
     * Returns the areas in which a request would be accepted, with the most free seats first.
     *
     * @param criteria has one preference, for a branch
     * @param moved the reservation that would move, instead of a new one being made
     */
    List<Area> areas(SeatCriteria criteria, int together, Optional<Reservation> moved) {
        SeatPreference preference = criteria.preferences().getFirst();
        List<Scope> areas = reader.read(state -> {
            String branch = state.places()
                    .findBranch(preference.place().branch())
                    .orElseThrow(() -> new FailureException(Refusal.BRANCH_UNKNOWN));
            Optional<Outcome.Rejected> unknownFeature = state.ownFeatures().checkDefined(criteria.features());
            if (unknownFeature.isPresent()) {
                throw new FailureException(unknownFeature.get());
            }
            return state.seatIndex()
                    .firstOfEachArea(state.seatIndex().seatsIn(new Scope(branch, "")))
                    .map(Scope::of)
                    .toList();
        });
        return inReads(areas, AREAS_PER_READ, (state, area) -> {
                    SeatCriteria inArea = criteria.with(List.of(preference.withPlace(area)));
                    return tryArea(state, inArea, area, together, moved);
                })
                .sorted(Comparator.comparingInt(Area::freeCount).reversed())
                .toList();
    }

    private Optional<Area> tryArea(
            LibraryState state, SeatCriteria criteria, Scope area, int together, Optional<Reservation> moved) {
        // The scope of the seats without an area encloses the whole branch.
        List<Seat> free = MatchingFreeSeats.of(state, criteria, now).stream()
                .filter(seat -> seat.area().equals(area.area()))
                .toList();
        if (free.isEmpty()) {
            return Optional.empty();
        }
        LibraryCommand command = moved.isPresent()
                ? move(moved.get(), free.getFirst().id(), criteria.slot())
                : new LibraryCommand.ReserveAny(criteria, together, false);
        return accepts(state, command) ? Optional.of(new Area(area.area(), free.size())) : Optional.empty();
    }

    /** A stay that has begun keeps its times. */
    private LibraryCommand move(Reservation reservation, SeatId seat, Slot period) {
        boolean keepsTimes = !reservation.slot().start().isAfter(now)
                && period.end().equals(reservation.slot().end());
        return new LibraryCommand.Move(
                reservation.id(), seat, Optional.empty(), keepsTimes ? Optional.empty() : Optional.of(period));
    }

    private <T, R> Stream<R> inReads(List<T> items, int perRead, BiFunction<LibraryState, T, Optional<R>> attempt) {
        return items.stream()
                .gather(Gatherers.windowFixed(perRead))
                .map(window -> reader.read(state -> window.stream()
                        .flatMap(item -> attempt.apply(state, item).stream())
                        .toList()))
                .flatMap(List::stream);
    }

    private boolean accepts(LibraryState state, LibraryCommand command) {
        return tryOut(state, command).isAcceptedWithPresence();
    }

    private DryRun tryOut(LibraryState state, LibraryCommand command) {
        return DryRun.of(rules, state, actor, now, command);
    }
}
