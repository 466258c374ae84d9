package dlsms.feature.reports;

import static dlsms.feature.reports.ReportedLibrary.BRANCH;

import dlsms.http.WebNode;
import java.time.DayOfWeek;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A Monday and a Tuesday in Lagos, on which users 1 and 2 have both seats of the hall, and user 3 the only one of the
 * attic. Each day has a round of the hall, and Monday also one of the annexe, which has two seats.
 *
 * <p>The hall turns away five requests on each day from 10:00 to 12:00, except that one of them on Tuesday ends at
 * 11:00, and the attic one on Monday from 12:00 to 13:00. User 10 waits too, but misses a seat in the annexe.
 */
final class DemandScenario {

    static final String ATTIC = "Attic <b>&";

    final ReportedLibrary lane;

    /** The number of the Monday, as in {@link ReportedLibrary#at}. */
    final int monday;

    final List<Integer> seats;

    DemandScenario(WebNode node) {
        lane = new ReportedLibrary(node);
        monday = Math.floorMod(DayOfWeek.MONDAY.compareTo(lane.firstDay.getDayOfWeek()), 7);
        List<String> areas = List.of("Hall", "Hall", ATTIC, "Annexe", "Annexe");
        seats = IntStream.range(0, areas.size())
                .mapToObj(index -> lane.addSeat(areas.get(index), "S" + index))
                .toList();
        // Without daylight saving time, local time is always an hour ahead of the times below.
        lane.setHours("Africa/Lagos", "08:00", "20:00");
        runDay(monday);
        runDay(monday + 1);
    }

    private void runDay(int day) {
        boolean isMonday = day == monday;
        lane.waitUntil(lane.at(day, "08:00"));
        List<Integer> stays = IntStream.range(0, 3)
                .mapToObj(index -> sitDown(index + 1, seats.get(index), day))
                .toList();
        IntStream.rangeClosed(4, 8)
                .forEach(user -> join(user, 0, day, "09:00", user == 8 && !isMonday ? "10:00" : "11:00"));
        join(4, 1, day, "09:00", "11:00");
        if (isMonday) {
            join(9, 2, day, "11:00", "12:00");
            join(10, 0, day, "09:00", "11:00");
            lane.staff()
                    .ok(
                            "POST /v1/reservations",
                            "{'user':'10','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                                    .formatted(seats.get(3), lane.at(day, "09:00"), lane.at(day, "11:00")));
        }
        lane.waitUntil(lane.at(day, "09:30"));
        lane.waitUntil(lane.at(day, "13:00"));
        String empty = "{'reservation_id':%d,'seen_time':'%s'}".formatted(stays.getFirst(), lane.now());
        finishRound("Hall", "'seat_count':2,'checked_in_count':2,'empty_seats':[%s]".formatted(isMonday ? empty : ""));
        if (isMonday) {
            finishRound("Annexe", "'seat_count':2,'unreserved_count':1");
        }
        lane.waitUntil(lane.at(day, "20:00"));
    }

    private int sitDown(int user, int seat, int day) {
        return lane.staff()
                .ok(
                        "POST /v1/seats/" + seat + ":sitDown",
                        "{'user':'%d','end_time':'%s'}".formatted(user, lane.at(day, "15:00")))
                .get("id")
                .getAsInt();
    }

    private void join(int user, int seatIndex, int day, String from, String until) {
        lane.staff()
                .ok(
                        "POST /v1/waitlist",
                        "{'user':'%d','seat_id':%d,'desired_time':'%s','desired_end_time':'%s'}"
                                .formatted(user, seats.get(seatIndex), lane.at(day, from), lane.at(day, until)));
    }

    private void finishRound(String area, String counts) {
        lane.staff()
                .ok(
                        "POST " + BRANCH + "/rounds",
                        "{'area':'%s','start_time':'%s',%s}".formatted(area, lane.now(), counts));
    }
}
