package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dlsms.core.model.value.Level;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Upgrades a library of the previous release whose special days extend the hours of its areas. */
@Tier.Release
class HoursUpgradeIT {

    private static final int DAYS = 400;
    private static final int DAYS_PER_CALL = 50;
    private static final String WEEKDAYS = "'MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY'";
    private static final List<String> AREAS = List.of("Hall", "Attic", "Lab", "Night");

    private final LocalDate today = LocalDate.now();
    private OperatorCalls calls;

    @Test
    void everyPlaceHasTheSameHoursOnEachDay() {
        try (var cluster = RealCluster.prepare("HoursUpgradeIT", 1, List.of())) {
            cluster.switchVersion(cluster.node(0), ReleasedVersion.PREVIOUS.home());
            cluster.startAll();
            awaitLevel(cluster, ReleasedVersion.PREVIOUS.level);
            calls = OperatorCalls.ofLeader(cluster);
            setHours();
            Map<String, JsonElement> before = openPeriods();
            assertThat(before.get("Attic " + today.plusDays(20)).getAsJsonArray())
                    .isNotEmpty();

            cluster.node(0).terminate();
            RealNode upgraded =
                    cluster.switchVersion(cluster.node(0), Path.of("").toAbsolutePath());
            upgraded.launch();
            upgraded.awaitReady();
            awaitLevel(cluster, Level.NEWEST.number());

            assertThat(openPeriods()).hasSize((AREAS.size() + 1) * DAYS).isEqualTo(before);
        }
    }

    private static void awaitLevel(RealCluster cluster, int level) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> cluster.operators().getFirst().status().getLevel() == level);
    }

    private void setHours() {
        AREAS.forEach(area -> calls.call("POST /v1/branches/City/seats", "{'area':'%s'}".formatted(area)));
        calls.call("POST /v1/openingHours:set", "{'time_zone':'Europe/Berlin'}");
        calls.call("POST /v1/openingHours:set", "{'branch':'City','area':'Attic','closed_all_week':true}");
        setWeek("", "08:00", "22:00");
        setWeek("Lab", "09:00", "17:00");
        setWeek("Night", "20:00", "04:00");
        setSpecialDays("'branch':'City'", 14, 28, "{'opens':'07:00','closes':'02:00'}");
        setSpecialDays("'branch':'City'", 18, 18, "");
        setSpecialDays("'branch':''", 25, 40, "{'opens':'00:00','closes':'24:00'}");
        setSpecialDays("'branch':'City','area':'Lab'", 200, 205, "{'opens':'10:00','closes':'18:00'}");
        setSpecialDays("'branch':'City'", 190, 395, "{'opens':'10:00','closes':'13:00'}");
    }

    private void setWeek(String area, String opens, String closes) {
        calls.call(
                "POST /v1/openingHours:set",
                "{'branch':'City','area':'%s','week':[{'days':[%s],'opens':'%s','closes':'%s'}]}"
                        .formatted(area, WEEKDAYS, opens, closes));
    }

    private void setSpecialDays(String place, int first, int last, String times) {
        String days = IntStream.rangeClosed(first, last)
                .mapToObj(ahead -> "{'date':'%s','open_times':[%s]}".formatted(today.plusDays(ahead), times))
                .collect(Collectors.joining(","));
        calls.call("POST /v1/openingHours:setSpecialDays", "{%s,'special_days':[%s]}".formatted(place, days));
    }

    /** Returns the opening periods of the library and its areas, by place and date. */
    private Map<String, JsonElement> openPeriods() {
        var periods = new TreeMap<String, JsonElement>();
        for (int ahead = 0; ahead < DAYS; ahead += DAYS_PER_CALL) {
            String call = "GET /v1/branches/City/openDays?day_count=%d&from_date=%s&area="
                    .formatted(DAYS_PER_CALL, today.plusDays(ahead));
            for (String area : Stream.concat(Stream.of(""), AREAS.stream()).toList()) {
                JsonParser.parseString(calls.call(call + area, ""))
                        .getAsJsonObject()
                        .getAsJsonArray("days")
                        .forEach(day -> periods.put(
                                area + " " + day.getAsJsonObject().get("date").getAsString(),
                                day.getAsJsonObject().get("open_periods")));
            }
        }
        return periods;
    }
}
