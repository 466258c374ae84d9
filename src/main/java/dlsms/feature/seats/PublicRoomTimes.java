package dlsms.feature.seats;

import dlsms.core.hours.Calendar;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PublicNotice;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.eligibility.BookingRuleChecks;
import dlsms.feature.seats.SharedRead.StateCopy;
import dlsms.service.Call;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The free times of group rooms, for callers who are not signed in. It lists only when a room is free or closed, so it
 * can't reveal who has a room, why it is closed, or where one reservation ends and the next begins. Thread-safe.
 */
public final class PublicRoomTimes {

    private static final int DAYS_SHOWN = 7;

    /** The students' page offers no shorter stay, so a shorter gap would only show where two reservations meet. */
    private static final Duration FREE_LENGTH_MIN = Duration.ofMinutes(15);

    private final SharedRead<Library> times;

    public PublicRoomTimes(Gateway gateway) {
        this.times = new SharedRead<>(gateway, PublicRoomTimes::compute);
    }

    record Library(PlaceDetails details, List<Branch> branches, List<PublicNotice> notices) {

        int roomCount() {
            return branches.stream().mapToInt(each -> each.rooms().size()).sum();
        }
    }

    /** @param openPeriods when the area of at least one room is open */
    record Branch(
            PlaceDetails details, String timeZone, List<LocalDate> days, List<Slot> openPeriods, List<Room> rooms) {}

    /**
     * @param closedPeriods the parts of the branch's open periods in which the room or its area is closed
     * @param restrictedDays the days on which a user without a group may not reserve the room
     */
    record Room(Seat seat, List<Slot> freePeriods, List<Slot> closedPeriods, List<LocalDate> restrictedDays) {}

    Library current(Call call) {
        return times.get(call.basis());
    }

    private static Library compute(StateCopy state, Instant now) {
        var roomsByBranch = state.seats().seats().stream()
                .filter(each -> each.seat().isRoom() && !each.seat().details().retired())
                .collect(Collectors.groupingBy(each -> each.seat().branch(), TreeMap::new, Collectors.toList()));
        RuleBook rules = RuleBook.copyOf(state.rules());
        List<Branch> branches = roomsByBranch.keySet().stream()
                .map(id -> state.details(new Scope(id, "")))
                .filter(PlaceDetails::hasPublicRoomTimes)
                .map(details -> branch(
                        state, rules, details, roomsByBranch.get(details.scope().branch()), now))
                .toList();
        // No notice may end while this answer is cached.
        List<PublicNotice> notices = PublicNotice.shownAt(
                now.plus(SharedRead.CACHE_TTL), state.places().all());
        return new Library(state.details(Scope.ALL), branches, notices);
    }

    private static Branch branch(
            StateCopy state, RuleBook rules, PlaceDetails details, List<SeatSchedule> rooms, Instant now) {
        Calendar calendar = state.calendars().at(details.scope());
        LocalDate today = calendar.day(now);
        LocalDate end = today.plusDays(DAYS_SHOWN);
        var shown = new Slot(now.truncatedTo(ChronoUnit.MINUTES), calendar.startOfDay(end));
        List<LocalDate> days = today.datesUntil(end).toList();
        var wholeDays = new Slot(calendar.startOfDay(today), shown.end());
        List<Slot> openPeriods = wholeDays.withoutAll(wholeDays.withoutAll(rooms.stream()
                .flatMap(room -> openParts(state, room.seat(), wholeDays).stream())
                .distinct()
                .toList()));
        return new Branch(
                details,
                calendar.zone().zone(),
                days,
                openPeriods,
                rooms.stream()
                        .map(room -> new Room(
                                room.seat(),
                                freePeriods(state, room, shown),
                                closedPeriods(state, room.seat(), openPeriods),
                                restrictedDays(rules, room.seat(), days)))
                        .toList());
    }

    private static List<Slot> openParts(StateCopy state, Seat room, Slot period) {
        return LibraryRules.openParts(state.calendars().at(room), period);
    }

    private static List<Slot> closedPeriods(StateCopy state, Seat room, List<Slot> branchOpenPeriods) {
        if (room.maintenance()) {
            return branchOpenPeriods;
        }
        List<Slot> closures = room.details().closings().stream()
                .map(SeatDetails.Closure::slot)
                .toList();
        return branchOpenPeriods.stream()
                .flatMap(period -> period
                        .withoutAll(openParts(state, room, period).stream()
                                .flatMap(open -> open.withoutAll(closures).stream())
                                .toList())
                        .stream())
                .toList();
    }

    private static List<Slot> freePeriods(StateCopy state, SeatSchedule room, Slot shown) {
        if (room.seat().maintenance()) {
            return List.of();
        }
        return openParts(state, room.seat(), shown).stream()
                .flatMap(open -> SeatTimes.freeParts(room, open).stream())
                .map(PublicRoomTimes::wholeMinutes)
                .filter(free -> free.length().compareTo(FREE_LENGTH_MIN) >= 0)
                .toList();
    }

    private static List<LocalDate> restrictedDays(RuleBook rules, Seat room, List<LocalDate> days) {
        return days.stream()
                .filter(day -> BookingRuleChecks.checkGroup(rules.at(Scope.of(room), day))
                        .isPresent())
                .toList();
    }

    /** Shrinks a period to whole minutes. Seconds would show that somebody has sat down or left early. */
    private static Slot wholeMinutes(Slot free) {
        return new Slot(
                free.start().minusNanos(1).truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES),
                free.end().truncatedTo(ChronoUnit.MINUTES));
    }
}
