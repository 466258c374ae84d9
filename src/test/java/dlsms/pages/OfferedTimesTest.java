package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.core.model.Scope;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.pages.OfferComparison.Intended;
import dlsms.service.Call;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the days, starts and ends that the students' page offers with what the rules accept, in both directions. The
 * page's modules run in Node.js and load their data from a real node. {@link Intended} lists the allowed differences.
 * The property {@code dlsms.seed} repeats the random rules of a run, and {@code dlsms.presets} names another folder of
 * presets.
 */
@Tier.All
class OfferedTimesTest {

    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    private static final Path PRESETS =
            Path.of(System.getProperty("dlsms.presets", "src/main/resources/dlsms/pages/presets"));
    private static final String WEEKDAYS = "'MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY'";
    private static final String EVERY_DAY = WEEKDAYS + ",'SATURDAY','SUNDAY'";

    /** Daytime with a lunch break at weekends, hours past midnight, and no hours at all. */
    private static final List<String> WEEKS = List.of(
            ("{'days':[%s],'opens':'08:00','closes':'22:00'},{'days':['SATURDAY','SUNDAY'],'opens':'09:10',"
                            + "'closes':'12:30'},{'days':['SATURDAY'],'opens':'13:30','closes':'19:00'}")
                    .formatted(WEEKDAYS),
            "{'days':[%s],'opens':'10:00','closes':'04:00'}".formatted(EVERY_DAY),
            "");

    private final long seed = Long.getLong("dlsms.seed", new Random().nextLong());
    private final Random random = new Random(seed);
    private final List<Place> places = new ArrayList<>();

    private WebNode node;
    private Process page;

    /** The days on which the clocks change next. */
    private List<LocalDate> changeDays;

    private record Place(String branch, SeatId seat, String description) {}

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        var first = ZONE.getRules().nextTransition(node.testNode.clock.now().plus(Duration.ofDays(4)));
        changeDays = Stream.of(first, ZONE.getRules().nextTransition(first.getInstant()))
                .map(each -> each.getDateTimeBefore().toLocalDate())
                .toList();
        page = new ProcessBuilder("node", "--no-warnings", "--import", "./environment.js", "offered-times.js")
                .directory(Path.of("src/test/pages/unit").toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    @AfterEach
    void stop() {
        page.destroy();
        node.close();
    }

    @Test
    @Tier.Release
    void pageOffersWhatTheRulesAcceptUnderEveryPreset() throws IOException {
        try (Stream<Path> files = Files.list(PRESETS)) {
            for (Path file : files.sorted().toList()) {
                addPreset(JsonParser.parseString(Files.readString(file)));
            }
        }
        assertThat(compareAll().kinds()).contains("RESERVABLE", "CLOSED", "UNRELEASED");
    }

    @Test
    void pageOffersWhatTheRulesAcceptUnderRandomRules() throws IOException {
        for (String week : WEEKS) {
            addPlace(week, List.of("{'ahead_days_max':1,'ahead_from':'18:00','daily_draw':true,'minutes_max':240}"));
        }
        addPlace("", List.of("{'ahead_days_max':0,'daily_draw':true,'only_for_now':true}"));
        for (int count = 0; count < Tier.repetitions(40); count++) {
            String days = random.nextBoolean() ? "'weekdays':['SUNDAY']" : datesFrom(changeDays.get(count % 2));
            List<String> rules = List.of(randomRules("'explanation':''"), randomRules(days));
            addPlace(WEEKS.get(count % WEEKS.size()), rules.subList(0, 1 + random.nextInt(2)));
        }
        assertThat(compareAll().kinds()).contains("RESERVABLE", "CLOSED", "UNRELEASED", "DRAW");
    }

    /** Adds a place for each area that the preset names. Its dated rules are moved to the clock changes. */
    private void addPreset(JsonElement preset) {
        List<JsonObject> records = (preset.isJsonArray()
                        ? preset.getAsJsonArray().asList()
                        : List.of(preset))
                .stream().map(JsonElement::getAsJsonObject).toList();
        for (String area : records.stream().map(each -> areaOf(each)).distinct().toList()) {
            var rules = new JsonObject();
            rules.addProperty("explanation", "");
            List<String> forSomeDays = new ArrayList<>();
            for (JsonObject each : records) {
                JsonObject copy = each.deepCopy();
                Stream.of("branch", "area", "explanation", "room_question").forEach(copy::remove);
                if (!areaOf(each).isEmpty() && !areaOf(each).equals(area) || each.has("group")) {
                    continue;
                }
                if (copy.has("first_day")) {
                    LocalDate first = changeDays.get(forSomeDays.size() % 2);
                    copy.addProperty("first_day", first.toString());
                    copy.addProperty("last_day", first.plusDays(1).toString());
                }
                if (copy.has("first_day") || copy.has("weekdays")) {
                    forSomeDays.add(copy.toString());
                } else {
                    copy.asMap().forEach(rules::add);
                }
            }
            addPlace(
                    WEEKS.get(random.nextInt(WEEKS.size())),
                    Stream.concat(Stream.of(rules.toString()), forSomeDays.stream())
                            .toList());
        }
    }

    private static String areaOf(JsonObject rules) {
        return rules.has("area") ? rules.get("area").getAsString() : "";
    }

    private static String datesFrom(LocalDate first) {
        return "'first_day':'%s','last_day':'%s'".formatted(first, first.plusDays(19));
    }

    private String randomRules(String firstField) {
        return Stream.of(
                        firstField,
                        sometimes(3, "minutes_min", 10, 30, 60, 100),
                        sometimes(2, "minutes_max", 90, 120, 240, 480),
                        sometimes(3, "start_step_minutes", 10, 30, 45, 60, 120),
                        sometimes(4, "length_step_minutes", 10, 30, 45, 60),
                        sometimes(
                                4,
                                "slots",
                                "'08:00-13:00, 13:00-18:00, 18:00-22:00'",
                                "'06:00-14:00, 22:00-06:00'",
                                "'09:00-11:00, 11:00-12:00, 15:30-17:00'"),
                        sometimes(2, "ahead_days_max", 0, 1, 2, 14, 60),
                        sometimes(3, "ahead_from", "'07:00'", "'18:00'"),
                        sometimes(4, "ahead_hours_max", 2, 24, 48, 720),
                        sometimes(5, "reserve_before_minutes", 30, 120, 1_440),
                        sometimes(7, "reserve_before_days", 1, 2, 15),
                        sometimes(6, "day_minutes_max", 120, 300),
                        sometimes(4, "daily_draw", true),
                        sometimes(15, "only_for_now", true),
                        sometimes(15, "groups_only", "'staff'"))
                .filter(field -> !field.isEmpty())
                .collect(Collectors.joining(",", "{", "}"));
    }

    private String sometimes(int oneIn, String rule, Object... values) {
        return random.nextInt(oneIn) == 0 ? "'%s':%s".formatted(rule, values[random.nextInt(values.length)]) : "";
    }

    private void addPlace(String week, List<String> rules) {
        String branch = "B" + places.size();
        JsonCalls staff = JsonCalls.staff(node);
        int seat = staff.ok("POST /v1/branches/" + branch + "/seats", "{'area':'Hall'}")
                .get("id")
                .getAsInt();
        staff.ok(
                "POST /v1/openingHours:set",
                "{'branch':'%s','time_zone':'%s','week':[%s],'special_days':[{'date':'%s'}]}"
                        .formatted(branch, ZONE, week, changeDays.getFirst().plusDays(2)));
        rules.forEach(each -> staff.ok("POST /v1/bookingRules:set", "{'branch':'" + branch + "'," + each.substring(1)));
        places.add(new Place(branch, new SeatId(seat), rules + " with the hours [" + week + "]"));
    }

    /** Compares each place on the day before each clock change, and in the night of the first. */
    private OfferComparison.Findings compareAll() throws IOException {
        var findings = new OfferComparison.Findings();
        for (Instant now : List.of(
                at(changeDays.getFirst().minusDays(1), LocalTime.of(10, 7, 30)),
                at(changeDays.getFirst(), LocalTime.of(0, 40, 30)),
                at(changeDays.getLast().minusDays(1), LocalTime.of(random.nextInt(24), random.nextInt(60), 30)))) {
            node.testNode.clock.stopAt(now);
            for (Place place : places) {
                JsonObject offers = askPage(place, now);
                read(state -> new OfferComparison(state, place.seat(), now, place.description(), findings).run(offers));
            }
        }
        System.out.println(places.size() + " places: " + findings);
        assertThat(findings.differences())
                .as("differences with -Ddlsms.seed=%d", seed)
                .isEmpty();
        assertThat(findings.agreements()).isGreaterThan(100 * places.size());
        return findings;
    }

    private <T> T read(Function<LibraryState, T> query) {
        Call call = Call.bySystem("", Duration.ofMinutes(1));
        return node.testNode.gateway.read(call, query);
    }

    private static Instant at(LocalDate day, LocalTime time) {
        return day.atTime(time).atZone(ZONE).toInstant();
    }

    private JsonObject askPage(Place place, Instant now) throws IOException {
        LocalDate today = read(state -> state.rules().effectiveDay(new Scope(place.branch(), ""), now));
        List<String> dates = IntStream.of(0, 1, 2, 3, 15, 30 + random.nextInt(40))
                .mapToObj(days -> today.plusDays(days).toString())
                .toList();
        var question = Map.of(
                "origin", node.uri("/").toString(),
                "token", node.token(WebNode.BOB, Role.STUDENT),
                "now", now.toString(),
                "branch", place.branch(),
                "dates", dates);
        page.outputWriter().write(new Gson().toJson(question) + "\n");
        page.outputWriter().flush();
        String answer = page.inputReader().readLine();
        assertThat(answer).as("the page's answer for %s", place).isNotNull();
        return JsonParser.parseString(answer).getAsJsonObject();
    }
}
