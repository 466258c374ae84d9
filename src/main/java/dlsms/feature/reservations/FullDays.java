package dlsms.feature.reservations;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import dlsms.service.Blocking;
import dlsms.service.FailureException;
import java.time.LocalDate;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * Finds the days on which the rules allow the caller some stay in an area, but no suitable seat is free for any. A
 * free seat counts even if a quota keeps the caller from it, or if its time isn't released yet: that day isn't full.
 *
 * <p>The main loop only takes a snapshot, which is searched on another thread.
 */
final class FullDays {

    private static final Comparator<Slot> BY_START = Comparator.comparing(Slot::start);

    private final Trials trials;
    private final UserId user;

    /** @param together how many seats must be free at once. Whether they are adjacent isn't checked */
    record Query(Scope area, SeatRequirements requirements, int together, LocalDate first, int dayCount) {}

    private record Day(LocalDate date, Slot period, Supplier<List<Slot>> stays) {}

    private record Snapshot(
            String area, BitSet seats, Timetable timetable, List<Day> days, List<WaitlistEntry> waits) {}

    FullDays(Trials trials) {
        this.trials = trials;
        this.user = trials.actor().user();
    }

    List<LocalDate> find(Query query) {
        Snapshot snapshot = trials.read(state -> snapshot(state, query));
        return Blocking.compute(() -> {
            // The scope of the seats without an area encloses the whole branch.
            List<SeatSchedule> seats = snapshot.seats().stream()
                    .mapToObj(number ->
                            snapshot.timetable().seat(new SeatId(number)).orElseThrow())
                    .filter(each -> each.seat().area().equals(snapshot.area()))
                    .toList();
            return snapshot.days().stream()
                    .filter(day -> isFull(day, seats, snapshot.waits(), query.together()))
                    .map(Day::date)
                    .toList();
        });
    }

    private Snapshot snapshot(LibraryState state, Query query) {
        Scope area = state.places().find(query.area()).orElseThrow(() -> new FailureException(Refusal.BRANCH_UNKNOWN));
        if (!state.hasPlace(area)) {
            throw new FailureException(Refusal.AREA_UNKNOWN);
        }
        state.ownFeatures()
                .checkDefined(SeatFeature.allOf(query.requirements().features()))
                .ifPresent(unknown -> {
                    throw new FailureException(unknown);
                });
        Calendar calendar = state.calendars().at(area);
        Scope scope = state.rules().scopeFor(area, user);
        List<Day> days = query.first()
                .datesUntil(query.first().plusDays(query.dayCount()))
                .map(date -> new Day(
                        date,
                        new Slot(calendar.startOfOpeningDay(date), calendar.startOfOpeningDay(date.plusDays(1))),
                        LibraryRules.shortestStays(state, scope, date, trials.now())))
                .toList();
        return new Snapshot(
                area.area(),
                state.seatIndex().seatsIn(area, query.requirements()),
                state.timetable(),
                days,
                List.copyOf(state.waitlistOf(user)));
    }

    private boolean isFull(Day day, List<SeatSchedule> seats, List<WaitlistEntry> waits, int together) {
        List<Slot> stays = day.stays().get();
        return !stays.isEmpty()
                && !hasFreeSeats(seats, stays, together)
                && seats.stream().anyMatch(each -> isInService(each.seat(), stays))
                && seats.stream().noneMatch(each -> waits.stream().anyMatch(entry -> isAwaited(each, entry, day)));
    }

    /** Seats that staff have closed don't make a day full. */
    private static boolean isInService(Seat seat, List<Slot> stays) {
        return !seat.maintenance()
                && stays.stream().anyMatch(stay -> seat.closureIn(stay).isEmpty());
    }

    /** A waiting user may take a seat that is held for them, or the rest of their period whatever its length. */
    private boolean isAwaited(SeatSchedule seat, WaitlistEntry entry, Day day) {
        return entry.offer()
                        .filter(offer -> offer.seat().equals(seat.seat().id())
                                && offer.slot().overlaps(day.period()))
                        .isPresent()
                || entry.isForPlaceOf(seat.seat())
                        && entry.requestedPeriod()
                                .filter(period -> period.contains(trials.now())
                                        && day.period().contains(trials.now()))
                                .filter(period -> !seat.isInUse(period.from(trials.now())))
                                .isPresent();
    }

    /** @param stays ordered by start, which is distinct */
    private boolean hasFreeSeats(List<SeatSchedule> seats, List<Slot> stays, int together) {
        Slot span = stays.stream().reduce(Slot::union).orElseThrow();
        int[] freeCounts = new int[stays.size()];
        for (SeatSchedule seat : seats) {
            for (Slot free : seat.freePeriodsFor(user, span, trials.now(), _ -> false)) {
                int found = Collections.binarySearch(stays, free, BY_START);
                for (int at = found < 0 ? -found - 1 : found;
                        at < stays.size() && free.contains(stays.get(at).start());
                        at++) {
                    if (!stays.get(at).end().isAfter(free.end()) && ++freeCounts[at] == together) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
