package dlsms.feature.reports;

import static dlsms.feature.reports.ReportedLibrary.BRANCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dlsms.http.SingleNodeTestBase;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what reports count as available. The branch starts with one seat in its hall, open from 8:00 to 20:00 UTC. */
class RecordedAvailabilityTest extends SingleNodeTestBase {

    private static final String OPEN = "open_minutes";
    private static final String USED = "used_minutes";

    private ReportedLibrary lane;
    private int seat;

    @BeforeEach
    void open() {
        lane = new ReportedLibrary(node);
        seat = lane.addSeat("Hall", "A1");
        lane.setHours("UTC", "08:00", "20:00");
    }

    private LocalDate day(int number) {
        return lane.firstDay.plusDays(number);
    }

    private String closure(int firstDay, String start, int lastDay, String end) {
        return "'closing':{'start_time':'%s','end_time':'%s'}"
                .formatted(lane.at(firstDay, start), lane.at(lastDay, end));
    }

    @Test
    void importedDayKeepsTheHoursAndSeatsOfItsFirstImport() {
        lane.importStay("Hall", "A1", day(-10), "08:00", "14:00");
        JsonObject before = lane.report(-10);
        assertThat(lane.occupancyPercent(-10)).isEqualTo(50);

        lane.setHours("Asia/Tokyo", "10:00", "14:00");
        lane.addSeat("Hall", "A2");
        assertThat(lane.report(-10)).isEqualTo(before);

        lane.setHours("UTC", "10:00", "14:00");
        lane.importStay("Hall", "A1", day(-10), "14:00", "17:00");
        lane.importStay("Hall", "A1", day(-9), "10:00", "11:00");
        assertThat(lane.occupancyPercent(-10)).isEqualTo(75);
        assertThat(lane.byArea(-9, OPEN)).isEqualTo(Map.of("Hall", 2 * 240));
        assertThat(lane.byArea(-8, OPEN)).isEmpty();
    }

    @Test
    void peopleCountInTheGroupThatTheyHadOnThatDay() {
        for (int user = 1; user <= Attendance.GROUP_PEOPLE_MIN; user++) {
            lane.waitUntil(lane.at(0, (10 + user) + ":00"));
            lane.staff().ok("PATCH /v1/users/" + user, "{'groups':['bachelor','law']}");
            lane.sitDown(user, seat, lane.at(0, (10 + user) + ":30"));
        }
        lane.waitUntil(lane.at(1, "09:00"));
        JsonObject before = lane.report(0);
        assertThat(before.get("groups").toString()).contains("bachelor").doesNotContain("law");
        assertThat(before.getAsJsonArray("groups")
                        .get(0)
                        .getAsJsonObject()
                        .get("used_minutes")
                        .getAsInt())
                .isEqualTo(Attendance.GROUP_PEOPLE_MIN * 30);

        lane.staff().ok("PATCH /v1/users/1", "{'group':'master'}");
        lane.staff().ok("PATCH /v1/users/2", "{'groups':['law','bachelor']}");
        assertThat(lane.report(0)).isEqualTo(before);
    }

    @Test
    void importIntoRecordedDaysAddsNoLaterSeats() {
        lane.waitUntil(lane.at(2, "09:00"));
        lane.addSeat("Hall", "A2");

        lane.importStay("Hall", "A1", day(0), "08:00", "14:00");

        assertThat(lane.occupancyPercent(0)).isEqualTo(50);
    }

    @Test
    void seatThatWasUsedOutsideTheHoursWasAvailableThen() {
        lane.importStay("Hall", "A1", day(-1), "06:00", "22:00");

        assertThat(lane.byArea(-1, OPEN)).isEqualTo(Map.of("Hall", 16 * 60)).isEqualTo(lane.byArea(-1, USED));
    }

    @Test
    void closedSeatIsNotAvailableBeforeDuringOrAfterItsClosure() {
        lane.changeSeat(lane.addSeat("Annexe", "B1"), closure(1, "00:00", 2, "14:00"));

        for (int today : new int[] {0, 2, 9}) {
            lane.waitUntil(lane.at(today, "12:00"));
            assertThat(lane.byArea(1, OPEN)).isEqualTo(Map.of("Hall", 720, "Annexe", 0));
            assertThat(lane.byArea(1, "seats")).isEqualTo(Map.of("Hall", 1, "Annexe", 0));
            assertThat(lane.byArea(2, OPEN)).isEqualTo(Map.of("Hall", 720, "Annexe", 360));
        }
    }

    @Test
    void changesCountFromTheMinuteInWhichTheyAreMade() {
        lane.waitUntil(lane.at(0, "10:30").plusSeconds(20));
        int second = lane.addSeat("Hall", "A2");
        lane.waitUntil(lane.at(0, "12:00"));
        lane.changeSeat(seat, "'area':'Annexe'");
        lane.waitUntil(lane.at(0, "13:00"));
        lane.changeSeat(second, "'retired':true");
        lane.waitUntil(lane.at(0, "15:00"));
        lane.setHours("UTC", "10:00", "14:00");
        lane.waitUntil(lane.at(5, "00:00"));

        assertThat(lane.byArea(0, OPEN)).isEqualTo(Map.of("Hall", 240 + 150, "Annexe", 180));
        assertThat(lane.byArea(0, "seats")).isEqualTo(Map.of("Hall", 2, "Annexe", 1));
        assertThat(lane.byArea(3, OPEN)).isEqualTo(Map.of("Hall", 0, "Annexe", 240));
    }

    @Test
    void useKeepsItsAreaAndLocalTimeWhenItBecomesAnonymous() {
        lane.waitUntil(lane.at(0, "17:00"));
        lane.sitDown(1, seat, lane.at(0, "19:00"));
        lane.waitUntil(lane.at(1, "02:00"));
        JsonObject before = lane.report(0);
        assertThat(lane.byArea(0, USED)).isEqualTo(Map.of("Hall", 120));

        lane.changeSeat(seat, "'area':'Annexe'");
        lane.setHours("Asia/Tokyo", "08:00", "20:00");
        assertThat(lane.report(0)).isEqualTo(before);

        lane.staff().ok("PATCH /v1/settings", "{'keep_names_days':1}");
        lane.waitUntil(lane.at(4, "00:00"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> lane.staff()
                                .get(BRANCH + "/report")
                                .get("nameless_reservations")
                                .getAsInt()
                        == 1);
        assertThat(ReportedLibrary.removeFiguresFromNames(lane.report(0)))
                .isEqualTo(ReportedLibrary.removeFiguresFromNames(before));
    }

    @Test
    void zoneInWhichItIsStillYesterdayDoesNotReopenThatDay() {
        lane.waitUntil(lane.at(1, "00:00").plusSeconds(30));
        JsonObject before = lane.report(0);

        lane.setHours("Pacific/Honolulu", "08:00", "20:00");
        lane.sitDown(1, seat, lane.at(1, "02:00"));
        lane.waitUntil(lane.at(3, "00:00"));

        assertThat(lane.report(0)).isEqualTo(before);
        assertThat(lane.byArea(1, "used")).isEqualTo(Map.of("Hall", 1));
    }

    @Test
    void importInAnotherZoneDoesNotMoveTheBranchsFirstDay() {
        lane.waitUntil(lane.at(0, "09:00"));
        lane.sitDown(1, seat, lane.at(0, "11:00"));
        lane.waitUntil(lane.at(2, "00:00"));
        lane.setHours("Pacific/Auckland", "08:00", "20:00");
        lane.staff().ok("PATCH /v1/settings", "{'keep_names_days':1}");
        lane.waitUntil(lane.at(5, "00:00"));
        await().until(() -> lane.report(0).get("people").getAsInt() == 0);
        JsonObject before = lane.report(0);

        lane.importStay("Hall", "A1", day(-10), "08:00", "14:00");

        assertThat(lane.report(0)).isEqualTo(before);
    }

    @Test
    void reservationThatIsMadeAfterMidnightDoesNotCountForYesterday() {
        lane.setHours("UTC", "00:00", "24:00");
        lane.waitUntil(lane.at(1, "00:05"));
        JsonObject before = lane.report(0);

        lane.staff()
                .ok(
                        "POST /v1/reservations",
                        "{'user':'1','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                                .formatted(seat, lane.at(0, "23:55"), lane.at(1, "01:00")));

        assertThat(lane.report(0)).isEqualTo(before);
        assertThat(lane.byArea(1, "reservations")).isEqualTo(Map.of("Hall", 1));
    }

    @Test
    void waitingTimeOutlastsThePersonAndCountsOnce() {
        lane.waitUntil(lane.at(0, "09:00"));
        lane.sitDown(1, seat, lane.at(0, "19:00"));
        lane.staff().ok("POST /v1/waitlist", "{'user':'2','seat_id':%d}".formatted(seat));
        lane.waitUntil(lane.at(0, "09:40"));
        lane.staff().ok("POST /v1/users/1:erase", "{}");
        assertThat(lane.byArea(0, "waiters_told")).isEqualTo(Map.of("Hall", 1));

        lane.staff().ok("POST /v1/users/2:erase", "{}");
        lane.staff().ok("PATCH /v1/settings", "{'keep_names_days':1}");
        lane.waitUntil(lane.at(4, "00:00"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.testNode
                        .gateway
                        .machine()
                        .history()
                        .nameRetention()
                        .droppedBefore()
                        .isAfter(lane.at(1, "00:00")));

        assertThat(lane.byArea(0, "waiters_told")).isEqualTo(Map.of("Hall", 1));
        assertThat(lane.byArea(0, "median_wait_minutes")).isEqualTo(Map.of("Hall", 40));
    }
}
