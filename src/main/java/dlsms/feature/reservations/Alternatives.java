package dlsms.feature.reservations;

import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Neighbours;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.seating.SeatPreferences;
import dlsms.service.Blocking;
import dlsms.service.FailureException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds what the caller can have instead of some seats or a period. Free seats are looked up in a snapshot outside the
 * main loop. Only the dry runs of the candidates run on it, a few at a time.
 */
final class Alternatives {

    /** More than one, so that a page has another when somebody takes the first. */
    private static final int SEATS_MAX = 5;

    /** The neighbours of the wanted seat are determined among this many seats around it. */
    private static final int SURROUNDING_SEATS = 200;

    private static final int AREAS_PER_READ = 100;

    private final Trials trials;
    private final AlternativeTrials candidates;
    private final WantedSeats wanted;
    private final Snapshot snapshot;

    /** The branch's seats by area, without retired ones. */
    private final SortedMap<String, List<SeatSchedule>> areas;

    private final Predicate<Seat> isSuitable;

    /** @param besideWanted the neighbours of the wanted seat */
    record Found(
            List<Alternative> seats,
            Optional<Alternative> shorter,
            Optional<Alternative> later,
            Optional<Alternative> twoSeats,
            List<Area> areas,
            List<SeatId> besideWanted) {}

    record Area(String name, int freeCount) {}

    private record OtherArea(String name, FreeSeats seats, int freeCount) {}

    /** @param seat the wanted seat */
    private record Snapshot(
            Timetable timetable, Scope area, PlaceDetails details, Optional<Seat> seat, AlternativeTimes times) {}

    private Alternatives(Trials trials, WantedSeats wanted, Snapshot snapshot) {
        this.trials = trials;
        this.candidates = new AlternativeTrials(trials, wanted);
        this.wanted = wanted;
        this.snapshot = snapshot;
        this.areas = snapshot.timetable().seats().stream()
                .filter(each -> each.seat().branch().equals(snapshot.area().branch()))
                .filter(each -> !each.seat().details().retired())
                .collect(Collectors.groupingBy(each -> each.seat().area(), TreeMap::new, Collectors.toList()));
        this.isSuitable = suitability();
    }

    static Found find(Trials trials, WantedSeats wanted) {
        Snapshot snapshot = trials.read(state -> snapshot(state, wanted));
        return Blocking.compute(() -> new Alternatives(trials, wanted, snapshot))
                .find();
    }

    private static Snapshot snapshot(LibraryState state, WantedSeats wanted) {
        SeatPreferences.check(state, wanted.criteria()).ifPresent(refusal -> {
            throw new FailureException(refusal);
        });
        Optional<Seat> seat = wanted.seat().flatMap(state::seat);
        Scope area = SeatPreferences.placeOf(
                        state, wanted.criteria().preferences().getLast())
                .orElseThrow();
        Seat anySeat = seat.orElseGet(() -> state.seatIndex()
                .firstOfEachArea(state.seatIndex().seatsIn(area))
                .min(Comparator.comparing(Seat::area)) // the scope of the seats without an area is the whole branch
                .orElseThrow());
        return new Snapshot(
                state.timetable(),
                area,
                state.places().detailsOf(area),
                seat,
                AlternativeTimes.of(state, anySeat, wanted.criteria()));
    }

    /** Somebody who wants a room gets no desk. A single person who wants a desk gets no room. */
    private Predicate<Seat> suitability() {
        List<String> features = wanted.preference().features();
        var requirements = new SeatRequirements(features, wanted.people(), true);
        List<Seat> all = wantedArea().stream().map(SeatSchedule::seat).toList();
        List<Seat> matching = all.stream().filter(requirements::areMetBy).toList();
        boolean wantsRoom = snapshot.seat()
                .map(Seat::isRoom)
                .orElseGet(() -> features.contains(SeatFeature.GROUP_ROOM.fieldName())
                        || !all.isEmpty()
                                && (matching.isEmpty() ? all : matching)
                                        .stream().allMatch(Seat::isRoom));
        return seat -> requirements.areMetBy(seat)
                && (seat.isRoom() == wantsRoom || seat.isRoom() && wanted.people() > 1)
                && (wanted.onlySeats().isEmpty() || wanted.onlySeats().contains(seat.id()));
    }

    private Found find() {
        FreeSeats here = Blocking.compute(() ->
                FreeSeats.of(search(snapshot.times().range()), wantedArea(), snapshot.details(), snapshot.seat()));
        List<Alternative> seats = forWholePeriod(here);
        Optional<Alternative> shorterAtSeat = wanted.seat().isPresent()
                ? shorter(Blocking.compute(() -> here.only(this::isWantedSeat)), wanted.period())
                : Optional.empty();
        if (seats.stream().anyMatch(each -> each.condition() != Alternative.Condition.WALK_IN)) {
            return new Found(seats, shorterAtSeat, Optional.empty(), Optional.empty(), List.of(), besideWanted());
        }
        Optional<Alternative> shorter = shorterAtSeat.or(() -> shorter(here, wanted.period()));
        List<OtherArea> others = otherAreas();
        return new Found(
                seats.isEmpty() && wanted.seat().isPresent() ? inFirstPossible(others) : seats,
                shorter,
                later(here).or(() -> shorter.isPresent() ? Optional.empty() : laterForAnyLength(here)),
                twoSeats(here),
                possibleAreas(others),
                besideWanted());
    }

    private List<Alternative> forWholePeriod(FreeSeats seats) {
        return candidates
                .acceptedOrWalkIn(Blocking.compute(
                        () -> seats.only(seat -> !isWantedSeat(seat)).candidates(wanted.period(), SEATS_MAX)))
                .limit(SEATS_MAX)
                .toList();
    }

    private Optional<Alternative> shorter(FreeSeats seats, Slot period) {
        return firstPeriod(seats, () -> AlternativeTimes.shorterThan(period));
    }

    private Optional<Alternative> later(FreeSeats seats) {
        return firstPeriod(seats, snapshot.times()::later);
    }

    private Optional<Alternative> laterForAnyLength(FreeSeats seats) {
        return firstPeriod(seats, () -> snapshot.times().shortestLater(trials.now()))
                .map(shortest -> {
                    Instant start = shortest.period().start();
                    return shorter(
                                    seats,
                                    new Slot(start, start.plus(wanted.period().length())))
                            .orElse(shortest);
                });
    }

    private Optional<Alternative> firstPeriod(FreeSeats seats, Supplier<List<Slot>> periods) {
        return wanted.keepsTimes()
                ? Optional.empty()
                : candidates.firstAccepted(Blocking.compute(periods), period -> seats.candidates(period, 1));
    }

    /** Two seats aren't offered if one is free, because they would only get round a limit on the length. */
    private Optional<Alternative> twoSeats(FreeSeats seats) {
        if (wanted.moved().isPresent() || wanted.together() > 1 || wanted.people() > 1) {
            return Optional.empty();
        }
        FreeSeats desks = Blocking.compute(() -> seats.only(seat -> !seat.isRoom()));
        List<Instant> changes = Blocking.compute(
                () -> desks.during(wanted.period()).isEmpty() ? snapshot.times().changes() : List.of());
        return candidates.firstAccepted(changes, change -> desks.pairs(wanted.period(), change));
    }

    /** Returns the other areas that have a free seat, with the most free seats first. */
    private List<OtherArea> otherAreas() {
        List<Scope> scopes = areas.keySet().stream()
                .map(name -> new Scope(snapshot.area().branch(), name))
                .filter(scope -> !scope.equals(snapshot.area()))
                .toList();
        List<Map.Entry<String, PlaceDetails>> details = trials.inReads(
                        scopes,
                        AREAS_PER_READ,
                        (state, scope) -> Optional.of(
                                Map.entry(scope.area(), state.places().detailsOf(scope))))
                .toList();
        return Blocking.compute(() -> details.stream()
                .map(each -> otherArea(each.getKey(), each.getValue()))
                .filter(area -> area.freeCount() > 0)
                .sorted(Comparator.comparingInt(OtherArea::freeCount).reversed())
                .toList());
    }

    private OtherArea otherArea(String name, PlaceDetails details) {
        FreeSeats seats = FreeSeats.of(search(wanted.period()), areas.get(name), details, Optional.empty());
        return new OtherArea(name, seats, seats.during(wanted.period()).size());
    }

    private List<Alternative> inFirstPossible(List<OtherArea> others) {
        return others.stream()
                .map(area -> forWholePeriod(area.seats()))
                .filter(seats -> !seats.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** Two seats of each kind are tried, because somebody may have taken the first since the snapshot. */
    private List<Area> possibleAreas(List<OtherArea> others) {
        Map<String, List<Alternative>> accepted = candidates
                .accepted(Blocking.compute(() -> others.stream()
                        .flatMap(area -> area.seats().candidates(wanted.period(), 2).stream())
                        .toList()))
                .collect(Collectors.groupingBy(each -> each.firstSeat().area()));
        return Blocking.compute(() -> others.stream()
                .filter(area -> accepted.containsKey(area.name()))
                .map(area -> new Area(
                        area.name(), area.seats().countFreeOfSameKind(accepted.get(area.name()), wanted.period())))
                .sorted(Comparator.comparingInt(Area::freeCount).reversed())
                .toList());
    }

    private List<SeatId> besideWanted() {
        return snapshot.seat()
                .map(seat -> Blocking.compute(() -> neighboursOf(seat)))
                .orElse(List.of());
    }

    private List<SeatId> neighboursOf(Seat seat) {
        List<Seat> surroundings = wantedArea().stream()
                .map(SeatSchedule::seat)
                .sorted(Comparator.comparingDouble(other ->
                        seat.distanceTo(other, snapshot.details().picture().file())))
                .limit(SURROUNDING_SEATS)
                .sorted(Comparator.comparing(Seat::id))
                .toList();
        return new Neighbours(surroundings, snapshot.details())
                .of(seat).stream()
                        .map(Seat::id)
                        .filter(id -> !id.equals(seat.id()))
                        .toList();
    }

    private FreeSeats.Search search(Slot range) {
        return new FreeSeats.Search(wanted, isSuitable, range, trials.now());
    }

    private List<SeatSchedule> wantedArea() {
        return areas.getOrDefault(snapshot.area().area(), List.of());
    }

    private boolean isWantedSeat(Seat seat) {
        return wanted.seat().equals(Optional.of(seat.id()));
    }
}
