package dlsms.stored;

import static dlsms.process.ReleasedVersion.PREVIOUS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.value.Level;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the reports of the previous release with those after an upgrade, and after later changes. */
@Tier.Release
class PastReportsUpgradeIT {

    private static final Instant UPGRADE = Instant.parse("2026-11-10T09:00:00Z");
    private static final LocalDate TODAY = LocalDate.of(2026, 11, 10);
    private static final String WORKDAYS = "['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY']";

    /** A year, a month with a change of the clocks, single days, and a time before the library had any use. */
    private static final List<String> PERIODS = List.of(
            "first_day=2025-11-10&last_day=2026-11-09",
            "first_day=2026-10-01&last_day=2026-10-31",
            "first_day=2026-11-09&last_day=2026-11-09",
            "first_day=2026-11-06&last_day=2026-11-06",
            "first_day=2019-01-01&last_day=2019-12-31");

    @Test
    void pastReportsAreThoseThatThePreviousReleaseGave() {
        try (var old = new LibraryNode(PREVIOUS.home(), UPGRADE, List.of());
                var upgraded = new LibraryNode(Path.of("").toAbsolutePath(), UPGRADE.plusSeconds(3_600), List.of())) {
            old.start(PREVIOUS.level);
            furnish(old);
            List<JsonObject> reports = reports(old);
            assertThat(reports.getFirst().getAsJsonObject("summary").get("used").getAsInt())
                    .isEqualTo(48);
            old.stop();

            FixtureCache.copyData(old.data(), upgraded.data());
            upgraded.start(Level.NEWEST.number());
            List<JsonObject> upgradedReports = reports(upgraded);
            assertThat(upgradedReports)
                    .map(PastReportsUpgradeIT::withoutNewFields)
                    .isEqualTo(reports);

            setHours(upgraded, "America/New_York", "10:00", "14:00");
            upgraded.call("POST /v1/branches/Main/seats", "{'area':'Attic','label':'C1'}");
            upgraded.call("PATCH /v1/seats/1", "{'retired':true}");
            upgraded.call("PATCH /v1/seats/2", "{'area':'Annexe'}");
            upgraded.call("PATCH /v1/seats/3", "{'closed':false}");
            assertThat(reports(upgraded)).isEqualTo(upgradedReports);
        }
    }

    /** The previous release doesn't have these fields, and has counted neither rounds nor unmet requests. */
    private static JsonObject withoutNewFields(JsonObject report) {
        JsonObject copy = report.deepCopy();
        copy.getAsJsonArray("groups").forEach(group -> group.getAsJsonObject().remove("used_minutes"));
        List.of("rounds", "unmet_demand")
                .forEach(
                        field -> assertThat(copy.remove(field).getAsJsonArray()).isEmpty());
        return copy;
    }

    /** Adds what the releases count differently: a closed seat, a closure, and use outside the opening hours. */
    private static void furnish(LibraryNode node) {
        node.call("POST /v1/users", "{'student_id':'S1','name':'Ada','password':'password123'}");
        IntStream.rangeClosed(1, 4)
                .forEach(seat ->
                        node.call("POST /v1/branches/Main/seats", "{'area':'%s','label':'A%d'}", area(seat), seat));
        setHours(node, "Europe/Berlin", "08:00", "20:00");
        node.call(
                "POST /v1/openingHours:set",
                "{'branch':'Main','area':'Annexe','week':[{'days':%s,'opens':'09:00','closes':'17:00'}]}",
                WORKDAYS);
        String rows =
                IntStream.rangeClosed(1, 60).mapToObj(PastReportsUpgradeIT::row).collect(Collectors.joining());
        byte[] table = ("branch,area,label,start,end,student_id,status\n" + rows).getBytes(StandardCharsets.UTF_8);
        assertThat(node.call(
                                "POST /v1/reservations:import",
                                "{'file':'%s'}",
                                Base64.getEncoder().encodeToString(table))
                        .get("done")
                        .getAsBoolean())
                .isTrue();
        node.call("PATCH /v1/seats/3", "{'closed':true}");
        node.call(
                "PATCH /v1/seats/4",
                "{'closing':{'start_time':'2026-11-05T00:00:00Z','end_time':'2026-11-20T00:00:00Z'}}");
    }

    private static String area(int seat) {
        return seat <= 3 ? "Hall" : "Annexe";
    }

    private static String row(int daysAgo) {
        int seat = 1 + daysAgo % 4;
        return "Main,%s,A%d,%s 07:30,%3$s 12:00,S1,%s\n"
                .formatted(area(seat), seat, TODAY.minusDays(daysAgo), daysAgo % 5 == 0 ? "no_show" : "completed");
    }

    private static void setHours(LibraryNode node, String zone, String opens, String closes) {
        node.call(
                "POST /v1/openingHours:set",
                "{'branch':'Main','time_zone':'%s','week':[{'days':%s,'opens':'%s','closes':'%s'}]}",
                zone,
                WORKDAYS,
                opens,
                closes);
    }

    private static List<JsonObject> reports(LibraryNode node) {
        return PERIODS.stream()
                .map(period -> node.call("GET /v1/branches/Main/report?" + period, ""))
                .toList();
    }
}
