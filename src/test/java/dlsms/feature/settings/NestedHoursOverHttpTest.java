package dlsms.feature.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The hours of a library and of its areas, set together. Days are counted from next Monday. */
@Tier.All
class NestedHoursOverHttpTest extends SingleNodeTestBase {

    private static final String WEEKDAYS = "'MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY'";
    private static final String SIX_DAYS = WEEKDAYS + ",'SATURDAY'";
    private static final String PERIOD = ",'keep_closed_days':true";

    private JsonCalls staff;
    private LocalDate monday;

    @BeforeEach
    void addAreas() {
        staff = JsonCalls.staff(node);
        monday = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC)
                .with(TemporalAdjusters.next(DayOfWeek.MONDAY));
        for (String area : List.of("Hall", "Attic", "Lab", "Night")) {
            staff.ok("POST /v1/branches/City/seats", "{'area':'%s'}".formatted(area));
        }
        staff.ok("POST /v1/openingHours:set", "{'branch':'City','time_zone':'UTC'}");
        staff.ok("POST /v1/openingHours:set", "{'branch':'City','area':'Attic','closed_all_week':true}");
        setWeek("", SIX_DAYS, "08:00", "22:00");
        setWeek("Lab", WEEKDAYS, "09:00", "17:00");
        setWeek("Night", SIX_DAYS + ",'SUNDAY'", "00:00", "24:00");
    }

    @Test
    void librarysSpecialHoursOnlyShortenAnAreasOwnWeek() {
        String request = days("", 0, 5, "07:00-02:00", "Exam weeks", PERIOD);
        assertThat(innerPlaces(request))
                .containsExactly(
                        "Attic:  > ", "Lab: 09:00-17:00 > 09:00-17:00;  > ", "Night: 00:00-24:00 > 07:00-02:00");
        save(request);

        assertThat(hours("Hall", 0)).isEqualTo("07:00-02:00 Exam weeks");
        assertThat(hours("Night", 0)).isEqualTo("07:00-02:00 Exam weeks");
        assertThat(hours("Lab", 0)).isEqualTo("09:00-17:00");
        assertThat(List.of(hours("Lab", 5), hours("Attic", 0))).containsOnly("closed");
    }

    @Test
    void openingAroundTheClockDoesNotCutANightAtMidnight() {
        setWeek("Night", WEEKDAYS, "20:00", "04:00");
        save(days("", 0, 4, "00:00-24:00", "Exam weeks", PERIOD));

        assertThat(hours("Night", 1)).isEqualTo("20:00-04:00");
    }

    @Test
    void periodKeepsItsClosedDaysWhenItIsSetAndSetBack() {
        save(days("", 2, 2, "", "Holiday", ""));
        String request = days("", 0, 8, "07:00-02:00", "Exam weeks", PERIOD);
        assertThat(preview(request).get("closed_days").toString().replace('"', '\''))
                .isEqualTo("[{'date':'%s','kept':true,'reason':'Holiday','regular':false,'open_times':''},"
                        .concat("{'date':'%s','kept':true,'reason':'','regular':true,'open_times':''}]")
                        .formatted(day(2), day(6)));
        save(request);
        save(days("Lab", 0, 4, "10:00-20:00", "", PERIOD));
        assertThat(List.of(hours("", 2), hours("Lab", 2))).containsOnly("closed Holiday");
        assertThat(hours("", 6)).isEqualTo("closed");

        save(usualDays(0, 8));
        assertThat(hours("", 1)).isEqualTo("08:00-22:00");
        assertThat(hours("", 2)).isEqualTo("closed Holiday");
    }

    @Test
    void periodKeepsAnEarlyClosing() {
        save(days("", 2, 2, "08:00-12:00", "Eve", ""));
        save(days("", 0, 4, "07:00-02:00", "Exam weeks", PERIOD));
        save(days("Hall", 0, 4, "07:00-01:00", "", PERIOD));
        assertThat(List.of(hours("", 2), hours("Hall", 2))).containsOnly("08:00-12:00 Eve");

        save(usualDays(0, 4));
        assertThat(hours("", 1)).isEqualTo("08:00-22:00");
        assertThat(hours("", 2)).isEqualTo("08:00-12:00 Eve");
    }

    @Test
    void shortHoursOfAPeriodCanBeExtendedAndSetBack() {
        save(days("", 0, 8, "10:00-14:00", "Vacation", PERIOD));
        save(days("", 0, 8, "10:00-16:00", "Vacation", PERIOD));
        assertThat(hours("", 3)).isEqualTo("10:00-16:00 Vacation");
        assertThat(hours("", 6)).isEqualTo("closed");

        save(usualDays(0, 8));
        assertThat(hours("", 3)).isEqualTo("08:00-22:00");
    }

    @Test
    void periodReplacesItsOwnHoursHoweverItBeginsAndEnds() {
        setWeek("", WEEKDAYS, "08:00", "22:00");
        save(days("", 5, 13, "10:00-14:00", "Vacation", PERIOD));
        save(days("", 5, 16, "10:00-16:00", "Vacation", PERIOD));
        assertThat(hours("", 7)).isEqualTo("10:00-16:00 Vacation");
        assertThat(hours("", 5)).isEqualTo("closed");

        save(days("", 16, 16, "", "Holiday", ""));
        save(usualDays(5, 16));
        assertThat(hours("", 7)).isEqualTo("08:00-22:00");

        save(days("", 14, 16, "", "Works", PERIOD));
        save(usualDays(14, 16));
        assertThat(hours("", 14)).isEqualTo("08:00-22:00");
        assertThat(hours("", 16)).isEqualTo("closed Holiday");
    }

    @Test
    void periodKeepsShortDaysAtItsStartAndIsSetBackAroundALongerClosure() {
        save(days("", 0, 1, "08:00-12:00", "Training", ""));
        save(days("", 7, 12, "", "Christmas", ""));
        save(days("", 0, 12, "10:00-16:00", "Vacation", PERIOD));
        assertThat(hours("", 1)).isEqualTo("08:00-12:00 Training");

        save(usualDays(0, 12));
        assertThat(hours("", 3)).isEqualTo("08:00-22:00");
        assertThat(hours("", 8)).isEqualTo("closed Christmas");
    }

    @Test
    void reopeningTheLibraryOpensNoAreaThatIsClosedItself() {
        save(days("Hall", 0, 4, "", "Water", PERIOD));
        save(days("", 0, 1, "", "Water", PERIOD));
        save(usualDays(0, 1));

        assertThat(hours("", 0)).isEqualTo("08:00-22:00");
        assertThat(hours("Hall", 0)).isEqualTo("closed Water");
    }

    @Test
    void periodOfTwoClosuresOpensNeitherUnlessStaffChoose() {
        save(days("", 0, 0, "", "Holiday", ""));
        save(days("", 0, 4, "", "Works", PERIOD));
        save(usualDays(0, 4));

        assertThat(hours("", 0)).isEqualTo("closed Holiday");
        assertThat(hours("", 1)).isEqualTo("closed Works");
    }

    @Test
    void holidayOutlastsAClosureAroundIt() {
        save(days("", 2, 2, "", "Holiday", ""));
        save(days("", 0, 4, "", "Works", PERIOD));
        assertThat(hours("", 3)).isEqualTo("closed Works");

        save(usualDays(0, 4));
        assertThat(List.of(hours("", 0), hours("", 4))).containsOnly("08:00-22:00");
        assertThat(hours("", 2)).isEqualTo("closed Holiday");
    }

    @Test
    void closingSeveralAreasKeepsTheirOwnClosedDays() {
        save(days("Night", 2, 2, "", "Carpet", ""));
        save(days("Lab", 0, 4, "", "Water", PERIOD + ",'further_areas':['night']"));

        assertThat(hours("Night", 1)).isEqualTo("closed Water");
        assertThat(hours("Night", 2)).isEqualTo("closed Carpet");
    }

    @Test
    void staffCanOpenAClosedDayOfAPeriod() {
        save(days("", 2, 2, "", "Holiday", ""));
        save(days("", 0, 6, "07:00-23:00", "", PERIOD + ",'closed_days':[{'date':'%s'}]".formatted(day(6))));
        assertThat(hours("", 6)).isEqualTo("07:00-23:00");
        assertThat(hours("", 2)).isEqualTo("closed Holiday");

        save(days("", 2, 2, "10:00-14:00", "", PERIOD));
        assertThat(hours("", 2)).isEqualTo("10:00-14:00");
    }

    @Test
    void earlyClosingShortensAnAreasSpecialDayAndItsReservations() {
        save(days("Hall", 1, 1, "10:00-18:00", "", ""));
        int seat = staff.ok("POST /v1/branches/City/seats", "{'area':'Hall'}")
                .get("id")
                .getAsInt();
        String stay = "{'user':'1','seat_id':%d,'start_time':'%sT11:00:00Z','end_time':'%2$sT16:00:00Z'}";
        int id = staff.ok("POST /v1/reservations", stay.formatted(seat, day(1)))
                .get("id")
                .getAsInt();

        assertThat(staff.outcome("POST /v1/openingHours:setSpecialDays", days("", 1, 1, "08:00-13:00", "", "")))
                .isEqualTo("CLOSING_HITS_RESERVATIONS");
        save(days("", 1, 1, "08:00-13:00", "Meeting", ",'cancel_reservations':true"));

        assertThat(hours("Hall", 1)).isEqualTo("10:00-13:00 Meeting");
        assertThat(staff.get("/v1/reservations/" + id).get("end_time").getAsString())
                .contains("T13:00");
    }

    @Test
    void areasOwnSpecialDayWinsAndSurvivesSavingTheSameHolidayAgain() {
        save(days("", 2, 2, "", "Holiday", ""));
        save(days("Night", 2, 2, "00:00-24:00", "", ""));
        save(days("", 2, 2, "", "Founders Day", ""));

        assertThat(hours("Night", 2)).isEqualTo("00:00-00:00");
    }

    @Test
    void areasCanKeepTheirHoursOrFollowTheLibraryUntilItsHoursAreSetBack() {
        String choices = ",'inner_places':[{'branch':'City','area':'Night','hours':'KEEP'},"
                + "{'branch':'City','area':'Lab','hours':'FOLLOW'}]";
        save(days("", 0, 1, "07:00-23:00", "Exam weeks", choices));
        assertThat(hours("Night", 0)).isEqualTo("00:00-00:00");
        assertThat(hours("Lab", 0)).isEqualTo("07:00-23:00 Exam weeks");

        save(usualDays(0, 1));
        assertThat(hours("Lab", 0)).isEqualTo("09:00-17:00");
    }

    @Test
    void choiceForAPlaceOutsideIsRefused() {
        String request = days("Lab", 0, 0, "", "", ",'inner_places':[{'branch':'City','area':'Night','hours':'KEEP'}]");

        assertThat(staff.send("POST /v1/openingHours:setSpecialDays", request).body())
                .contains("must lie inside the changed one");
        assertThat(hours("Lab", 0)).isEqualTo("09:00-17:00");
    }

    @Test
    void importedPeriodKeepsHolidaysAndNamesTheAreasThatItShortens() {
        save(days("", 2, 2, "", "Holiday", ""));

        assertThat(importTable("City,,%s - %s,07:00,02:00,Exam weeks".formatted(day(0), day(6))))
                .contains("keeps its hours on " + day(2), "also changes the hours of Night");
        assertThat(hours("", 2)).isEqualTo("closed Holiday");
        assertThat(hours("", 6)).isEqualTo("07:00-02:00 Exam weeks");
    }

    @Test
    void importKeepsTheOwnDayThatItListsForAnArea() {
        save(days("Night", 2, 2, "00:00-24:00", "", ""));

        importTable("City,Night,%s,00:00,24:00,\nCity,,%1$s,closed,,Holiday".formatted(day(2)));
        assertThat(hours("Night", 2)).isEqualTo("00:00-00:00");
        assertThat(hours("Hall", 2)).isEqualTo("closed Holiday");
    }

    @Test
    void periodThatDoesNotFitIsAnsweredWithThatDaysHours() {
        save(days("", 1, 1, "09:00-23:00", "Exam weeks", ""));
        int seat = staff.ok("POST /v1/branches/City/seats", "{'area':'Hall'}")
                .get("id")
                .getAsInt();
        String stay = "{'seat_id':%d,'start_time':'%sT08:00:00Z','end_time':'%2$sT12:00:00Z'}".formatted(seat, day(1));

        assertThat(JsonCalls.student(node, "S77")
                        .send("POST /v1/reservations", stay)
                        .body())
                .contains("\"open_times\":\"09:00-23:00\"", "hours are 09:00-23:00");
        assertThat(staff.ok("POST /v1/reservations:preview", "{'user':'1','reservations':[%s]}".formatted(stay))
                        .toString())
                .contains("\"open_times\":\"09:00-23:00\"");
    }

    private LocalDate day(int number) {
        return monday.plusDays(number);
    }

    private void setWeek(String area, String days, String opens, String closes) {
        staff.ok(
                "POST /v1/openingHours:set",
                "{'branch':'City','area':'%s','week':[{'days':[%s],'opens':'%s','closes':'%s'}]}"
                        .formatted(area, days, opens, closes));
    }

    private String days(String area, int first, int last, String times, String reason, String moreFields) {
        String open = times.isEmpty() ? "" : "{'opens':'%s','closes':'%s'}".formatted((Object[]) times.split("-"));
        String days = IntStream.rangeClosed(first, last)
                .mapToObj(each -> "{'date':'%s','reason':'%s','open_times':[%s]}".formatted(day(each), reason, open))
                .collect(Collectors.joining(","));
        return "{'branch':'City','area':'%s','special_days':[%s]%s}".formatted(area, days, moreFields);
    }

    private String usualDays(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(each -> "'" + day(each) + "'")
                .collect(Collectors.joining(",", "{'branch':'City','usual_dates':[", "]" + PERIOD + "}"));
    }

    private void save(String request) {
        staff.ok("POST /v1/openingHours:setSpecialDays", request);
    }

    private JsonObject preview(String request) {
        return staff.ok("POST /v1/openingHours:previewSpecialDays", request);
    }

    private List<String> innerPlaces(String request) {
        return objects(preview(request), "inner_places").stream()
                .map(place -> objects(place, "days").stream()
                        .map(days -> text(days, "old_open_times") + " > " + text(days, "new_open_times"))
                        .collect(Collectors.joining("; ", text(place, "area") + ": ", "")))
                .toList();
    }

    private String importTable(String rows) {
        byte[] table = ("branch,area,day,opens,closes,reason\n" + rows).getBytes(StandardCharsets.UTF_8);
        JsonObject report = staff.ok(
                "POST /v1/openingHours:import",
                "{'file':'%s'}".formatted(Base64.getEncoder().encodeToString(table)));
        assertThat(report.get("done").getAsBoolean()).as(report.toString()).isTrue();
        return report.toString();
    }

    /** Returns a day's hours and reason. */
    private String hours(String area, int number) {
        String path = "/v1/branches/City/openDays?day_count=1&area=%s&from_date=%s".formatted(area, day(number));
        JsonObject day = objects(staff.get(path), "days").getFirst();
        String times = objects(day, "open_periods").stream()
                .map(open -> text(open, "start_time").substring(11, 16) + "-"
                        + text(open, "end_time").substring(11, 16))
                .collect(Collectors.joining(" "));
        return ((times.isEmpty() ? "closed" : times) + " " + text(day, "reason")).strip();
    }

    private static List<JsonObject> objects(JsonObject parent, String field) {
        return parent.getAsJsonArray(field).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private static String text(JsonObject parent, String field) {
        return parent.get(field).getAsString();
    }
}
