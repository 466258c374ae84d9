package dlsms.process;

import static dlsms.process.LargeLibrary.assertImported;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Times the suggestions on one node with 20,000 seats that are nearly all taken, for docs/contributing/benchmarks.md.
 * Run it with {@code bin/build && bin/test SuggestionBenchmark}. The flight recorder times each read on the main loop.
 */
@Tier.All
class SuggestionBenchmark {

    private static final int SEATS = 20_000;
    private static final int AREA_SEATS = 200;
    private static final String STUDENT = "U%07d".formatted(SEATS);
    private static final int CALLS = 41;

    /** Keeps a student below the rate limits, and the calls apart in the recording. */
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(2);

    private record Call(Instant start, Instant end) {}

    @Test
    @Timeout(900)
    void measure(@TempDir Path folder) throws IOException {
        try (var planned = RealCluster.prepare("SuggestionBenchmark", 1, List.of())) {
            var node = new RealNode(planned.node(0).plan());
            try (var cluster = RealCluster.of(folder, List.of(node), false).startAll()) {
                var staff = new LargeLibrary(node, cluster.operatorToken());
                LargeLibrary student = fill(staff);
                Map<String, String> paths = paths(staff);
                student.call("GET /v1/users/me/overview?branch=Library0&area=Room0", ""); // as every page does first
                Path recording = folder.resolve("reads.jfr");
                node.jcmd(
                        "JFR.start",
                        "name=reads",
                        "settings=none",
                        "+jdk.MethodTrace#enabled=true",
                        "+jdk.MethodTrace#filter=dlsms.service.Gateway::evaluate");
                var calls = new LinkedHashMap<String, List<Call>>();
                paths.forEach((name, path) -> calls.put(name, repeat(student, name, path)));
                node.jcmd("JFR.stop", "name=reads", "filename=" + recording);
                List<RecordedEvent> reads = RecordingFile.readAllEvents(recording).stream()
                        .filter(event -> event.getEventType().getName().equals("jdk.MethodTrace"))
                        .toList();
                System.out.println("longest read of the first call, the median call, any later call; median call (ms)");
                calls.forEach((name, each) -> print(name, each, reads));
            }
        }
    }

    /** On one day only a few periods are free. The first area is full for a week after it. */
    private LargeLibrary fill(LargeLibrary staff) {
        assertImported(staff.importSeats(SEATS));
        assertImported(staff.importAccounts(0, SEATS));
        assertImported(staff.importWholeDays(SEATS, day, 1, (seat, part) -> seat % 100 != 50 + part));
        assertImported(staff.importWholeDays(AREA_SEATS, day.plusDays(1), 7, (_, _) -> true));
        staff.call(
                "POST /v1/bookingRules:set",
                "{'seats_at_a_time_max':12,'open_reservations_max':50,'week_minutes_max':10000}");
        JsonObject account = JsonParser.parseString(
                        staff.importAccounts(SEATS, 1).body())
                .getAsJsonObject()
                .getAsJsonArray("new_accounts")
                .get(0)
                .getAsJsonObject();
        String signIn = "{'student_id':'%s','password':'violet-anchor-meadow-41','code':%s}"
                .formatted(STUDENT, account.get("code"));
        JsonObject session = staff.call("POST /v1/sessions:redeem", signIn);
        return new LargeLibrary(staff.node(), session.get("token").getAsString());
    }

    private Map<String, String> paths(LargeLibrary staff) {
        String times = "'start_time':'%sT09:00:00Z','end_time':'%1$sT10:00:00Z'".formatted(day.plusDays(10));
        List<Integer> own = IntStream.rangeClosed(1, 12)
                .mapToObj(seat -> staff.call(
                                "POST /v1/reservations",
                                "{'user':'student:%s','seat_id':%d,%s}".formatted(STUDENT, seat, times))
                        .get("id")
                        .getAsInt())
                .toList();
        String ends = "/v1/reservations/" + own.getFirst() + "/possibleEnds";
        String period = "start_time=%sT13:00:00Z&end_time=%1$sT16:00:00Z".formatted(day);
        var paths = new LinkedHashMap<String, String>();
        paths.put("ListPossibleEnds", ends);
        paths.put("ListPossibleEnds, a move", ends + "?seat_id=52&start_time=" + day + "T12:00:00Z");
        paths.put(
                "ListPossibleEnds, 12 seats",
                own.stream()
                        .skip(1)
                        .map(id -> "further_reservation_ids=" + id)
                        .collect(Collectors.joining("&", ends + "?", "")));
        paths.put("ListWalkInEnds", "/v1/seats/1/walkInEnds");
        paths.put("ListFullDays", "/v1/branches/Library0/fullDays?area=Room0&day_count=31&from_date=" + day);
        paths.put("ListAlternatives, a seat", "/v1/branches/Library0/alternatives?seat_id=1&" + period);
        paths.put(
                "ListAlternatives, a full area",
                "/v1/branches/Library0/alternatives?area=Room0&start_time=%sT09:00:00Z&end_time=%1$sT18:00:00Z"
                        .formatted(day.plusDays(1)));
        return paths;
    }

    private static List<Call> repeat(LargeLibrary student, String name, String path) {
        List<Call> calls = new ArrayList<>();
        for (int count = 0; count < CALLS; count++) {
            LockSupport.parkNanos(PAUSE.toNanos());
            Instant start = Instant.now();
            String answer = student.call("GET " + path, "").toString();
            calls.add(new Call(start, Instant.now()));
            assertThat(answer).as(name + " finds something").containsPattern("\\[[^]]");
        }
        return calls;
    }

    private static void print(String name, List<Call> calls, List<RecordedEvent> reads) {
        List<Double> longestReads = calls.stream()
                .map(call -> reads.stream()
                        .filter(read -> read.getEndTime().isAfter(call.start())
                                && read.getStartTime().isBefore(call.end()))
                        .mapToDouble(read -> millis(read.getDuration()))
                        .max()
                        .orElseThrow())
                .toList();
        System.out.printf(
                "%s: %.1f, %.1f, %.1f; %.1f%n",
                name,
                longestReads.getFirst(),
                median(longestReads),
                longestReads.stream().skip(1).max(Double::compare).orElseThrow(),
                median(calls.stream()
                        .map(call -> millis(Duration.between(call.start(), call.end())))
                        .toList()));
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    private static double millis(Duration duration) {
        return duration.toNanos() / 1e6;
    }
}
