package dlsms.feature.reservations;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.seating.MatchingFreeSeats;
import dlsms.service.FailureException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the areas of a branch in which the caller can reserve. */
final class PossibleAreas {

    private static final int AREAS_PER_READ = 4;

    private final Trials trials;

    record Area(String name, int freeCount) {}

    PossibleAreas(Trials trials) {
        this.trials = trials;
    }

    /**
     * Returns the areas in which a request would be accepted, with the most free seats first.
     *
     * @param criteria has one preference, for a branch
     * @param moved the reservation that would move, instead of a new one being made
     */
    List<Area> areas(SeatCriteria criteria, int together, Optional<Reservation> moved) {
        SeatPreference preference = criteria.preferences().getFirst();
        List<Scope> areas = trials.read(state -> {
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
        return trials.inReads(areas, AREAS_PER_READ, (state, area) -> {
                    SeatCriteria inArea = criteria.with(List.of(preference.withPlace(area)));
                    return tryArea(state, inArea, area, together, moved);
                })
                .sorted(Comparator.comparingInt(Area::freeCount).reversed())
                .toList();
    }

    private Optional<Area> tryArea(
            LibraryState state, SeatCriteria criteria, Scope area, int together, Optional<Reservation> moved) {
        // The scope of the seats without an area encloses the whole branch.
        List<Seat> free = MatchingFreeSeats.of(state, criteria, trials.now()).stream()
                .filter(seat -> seat.area().equals(area.area()))
                .toList();
        if (free.isEmpty()) {
            return Optional.empty();
        }
        LibraryCommand command = moved.isPresent()
                ? move(moved.get(), free.getFirst().id(), criteria.slot())
                : new LibraryCommand.ReserveAny(criteria, together, false);
        return trials.accepts(state, command) ? Optional.of(new Area(area.area(), free.size())) : Optional.empty();
    }

    /** A stay that has begun keeps its times. */
    private LibraryCommand move(Reservation reservation, SeatId seat, Slot period) {
        boolean keepsTimes = !reservation.slot().start().isAfter(trials.now())
                && period.end().equals(reservation.slot().end());
        return new LibraryCommand.Move(
                reservation.id(), seat, Optional.empty(), keepsTimes ? Optional.empty() : Optional.of(period));
    }
}
