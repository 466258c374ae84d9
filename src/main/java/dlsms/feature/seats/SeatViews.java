package dlsms.feature.seats;

import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatOccupancy;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Slot;
import dlsms.integration.cache.CachedAnswer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes the views of seats at the time {@code now}. Thread-safe. */
record SeatViews(Instant now, Calendars calendars) {

    /** Returns the current views of the seats, including their {@link SeatTimes}. */
    List<Seats.SeatView> viewsWithTimes(List<SeatSchedule> seats) {
        var open = new OpeningHoursCheck(calendars, now, Optional.empty());
        var periods = new HashMap<SeatTimes.TakenPeriod, SeatTimes.TakenPeriod>();
        return seats.stream()
                .map(seat -> view(
                        seat,
                        seat.occupancyAt(now),
                        Optional.empty(),
                        Optional.of(SeatTimes.of(seat, now, Optional.empty(), periods)),
                        open.isOpen(seat.seat())))
                .toList();
    }

    private Seats.SeatView view(
            SeatSchedule schedule,
            SeatOccupancy occupancy,
            Optional<Slot> window,
            Optional<SeatTimes> times,
            boolean open) {
        Seat seat = schedule.seat();
        boolean isTaken = window.map(schedule::isTaken)
                .orElseGet(() -> occupancy.reservation().isPresent() || schedule.isUnavailable(now));
        return new Seats.SeatView(seat, status(schedule, occupancy), open && !isTaken && !seat.maintenance(), times);
    }

    private Seats.Status status(SeatSchedule schedule, SeatOccupancy occupancy) {
        Seat seat = schedule.seat();
        if (seat.isClosed(new Slot(now, now.plusNanos(1)))) {
            return seat.isClosedByStaff(now) ? Seats.Status.MAINTENANCE : Seats.Status.LENT;
        }
        boolean isOccupied = occupancy
                .reservation()
                .filter(reservation -> reservation.status() == Reservation.Status.CHECKED_IN)
                .isPresent();
        return isOccupied || SeatTimes.isUsedEarly(schedule, now) ? Seats.Status.OCCUPIED : Seats.Status.AVAILABLE;
    }

    /**
     * Returns the matching seats of the range, ordered by id. The answer expires when a seat is taken or freed, or a
     * place opens or closes.
     */
    CachedAnswer<SeatList> find(Timetable timetable, SeatQuery.Find query, long version) {
        var found = new ArrayList<Seats.SeatView>();
        Instant validFrom = Instant.MIN;
        Instant validUntil = Instant.MAX;
        var open = new OpeningHoursCheck(calendars, now, query.window());
        var periods = new HashMap<SeatTimes.TakenPeriod, SeatTimes.TakenPeriod>();
        for (SeatSchedule seat : timetable.seats()) {
            if (found.size() == query.range().seatsMax()) {
                break;
            }
            if (seat.seat().number() <= query.range().afterId()
                    || !query.filter().matches(seat.seat())) {
                continue;
            }
            SeatOccupancy occupancy = seat.occupancyAt(now);
            Slot stablePeriod = occupancy.period();
            validFrom = stablePeriod.start().isAfter(validFrom) ? stablePeriod.start() : validFrom;
            validUntil = stablePeriod.end().isBefore(validUntil) ? stablePeriod.end() : validUntil;
            Optional<SeatTimes> times = query.includesTimes()
                    ? Optional.of(SeatTimes.of(seat, now, query.window(), periods))
                    : Optional.empty();
            Seats.SeatView view = view(seat, occupancy, query.window(), times, open.isOpen(seat.seat()));
            if (view.available() || !query.filter().availableOnly()) {
                found.add(view);
            }
        }
        if (open.nextChange().isBefore(validUntil)) {
            validFrom = now;
            validUntil = open.nextChange();
        }
        return new CachedAnswer<>(new SeatList.Matches(List.copyOf(found)), version, validFrom, validUntil);
    }

    /** Returns all branches, ordered by name. The answer is valid until a seat is added. */
    static CachedAnswer<SeatList> listBranches(Timetable timetable, long version) {
        SortedMap<String, Seats.Branch> branches = new TreeMap<>();
        for (SeatSchedule each : timetable.seats()) {
            Seat seat = each.seat();
            if (seat.details().retired()) {
                continue;
            }
            var before = branches.getOrDefault(seat.branch(), new Seats.Branch(seat.branch(), 0, 0, 0));
            branches.put(seat.branch(), before.plus(seat));
        }
        var found = new SeatList.Branches(List.copyOf(branches.values()));
        return new CachedAnswer<>(found, version, Instant.MIN, Instant.MAX);
    }
}
