package dlsms.feature.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Simulates two weeks of use in the branch "Lane" by advancing a node's clock. The branch is open from 9:00 to 17:00
 * Tokyo time, except on Sundays, and has four seats in one area and two in another.
 */
public final class ReportScenario {

    public static final String HALL = "Hall";
    public static final String ATTIC = "Attic <b>&";

    private static final ZoneId ZONE = ZoneId.of("Asia/Tokyo");

    /** The Monday of the second week. */
    public final LocalDate monday;

    private final WebNode node;
    private final LaneLibrary lane;
    private final List<Integer> seats = new ArrayList<>();

    public ReportScenario(WebNode node) {
        this.node = node;
        lane = new LaneLibrary(node);
        monday = LocalDate.ofInstant(node.testNode.clock.now(), ZONE)
                .plusDays(15)
                .with(TemporalAdjusters.next(DayOfWeek.MONDAY));
        IntStream.range(0, 6).forEach(at -> seats.add(lane.addSeat("'area':'%s'".formatted(at < 4 ? HALL : ATTIC))));
        lane.postAsStaff("/v1/openingHours:set", """
                {'branch':'Lane','time_zone':'Asia/Tokyo','week':[{'opens':'9:00','closes':'17:00',
                 'days':['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY']}]}""");
        change("/v1/users/5", "{'group':'law'}");
        change("/v1/users/1", "{'group':'law'}");
        simulate();
    }

    /**
     * Runs the scenario. The second week has 60 hours of use in the hall and 8 in the attic, minus 19 minutes for two
     * late check-ins.
     */
    private void simulate() {
        stay(-7, 9, 17, 0, 1, 2);
        stay(0, 9, 17, 0, 1);
        miss(1, 9, 5, 6);
        stay(1, 10, 16, 0, 1, 2);
        miss(2, 9, 5);
        stay(2, 13, 15, 0, 1, 2, 3, 4);
        stay(2, 15, 17, 0);
        miss(3, 9, 5);
        stay(3, 10, 16, 0, 4);
        comeLate(4, 7);
        comeLate(5, 12);
        moveTo(at(7, 8));
    }

    /** Reserves each seat for the user with the matching number, who checks in before the start. */
    private void stay(int day, int from, int until, int... places) {
        lane.setRules("'check_in_early_minutes':30");
        moveTo(at(day, from).minus(Duration.ofMinutes(20)));
        for (int place : places) {
            int user = from == 15 ? 7 : place + 1; // At 15:00, user 1 is still in the seat.
            checkIn(user, reserve(user, place, at(day, from), at(day, until)));
        }
    }

    /** Has the users reserve an hour in the attic and not show up. */
    private void miss(int day, int from, int... users) {
        moveTo(at(day, from).minus(Duration.ofHours(1)));
        List<String> reserved = IntStream.of(users)
                .mapToObj(user -> reserve(user, user - 1, at(day, from), at(day, from + 1)))
                .toList();
        moveTo(at(day, from).plus(Duration.ofMinutes(20)));
        reserved.forEach(each -> lane.advanceAndAwait(0, each, "NO_SHOW"));
    }

    /** Has user 1 reserve from 11:00 to 16:00 and check in late. Reports count the minute of the check-in as missed. */
    private void comeLate(int day, int minutes) {
        moveTo(at(day, 10));
        String reserved = reserve(1, 0, at(day, 11), at(day, 16));
        moveTo(at(day, 11).plus(Duration.ofMinutes(minutes - 1L)).plusSeconds(1));
        checkIn(1, reserved);
    }

    private String reserve(int user, int place, Instant start, Instant end) {
        String body = "{'seat_id':%d,'start_time':'%s','end_time':'%s'}".formatted(seats.get(place), start, end);
        return LaneLibrary.path(lane.postAs(user, "/v1/reservations", body));
    }

    private void checkIn(int user, String reservation) {
        JsonObject answer = lane.postAs(user, reservation + ":checkIn", "{}");
        assertThat(LaneLibrary.resultOf(answer)).isEqualTo("CHECKED_IN");
    }

    public void change(String path, String body) {
        var answer = node.send(WebNode.patch(node.byStaff(path), body.replace('\'', '"')));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    private Instant at(int day, int hour) {
        return monday.plusDays(day).atTime(hour, 0).atZone(ZONE).toInstant();
    }

    private void moveTo(Instant moment) {
        node.testNode.clock.advance(Duration.between(node.testNode.clock.now(), moment));
    }
}
