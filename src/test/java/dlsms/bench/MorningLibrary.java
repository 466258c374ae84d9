package dlsms.bench;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.bench.StudentPage.Outcome;
import dlsms.bench.StudentPage.SeatChoice;
import dlsms.core.model.Actor;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.Tokens;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** The morning's seats and students, which are created and checked through a node's HTTP port. Blocks. */
final class MorningLibrary {
    private static final int AREAS = 10;
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Pattern PAGE_FILE = Pattern.compile("<(?:link|script)[^>]* (?:href|src)=\"(/[^\"]+)\"");

    private final RealCluster cluster;
    private final SortedMap<String, List<Integer>> seatsByArea = new TreeMap<>();
    private final List<Account> students = new ArrayList<>();

    record Account(int id, String token) {}

    /** @param tokens signs with the nodes' secret: the students are still signed in from an earlier day */
    MorningLibrary(RealCluster cluster, Tokens tokens, int studentCount, int seatCount) {
        this.cluster = cluster;
        upload("users", "student_id,name", studentCount, at -> "U" + (100_000 + at) + ",Student " + at);
        upload(
                "seats",
                "branch,area,label",
                seatCount,
                at -> StudentPage.BRANCH + ",Room " + at * AREAS / seatCount + ",D" + at);
        for (JsonObject seat : list(StudentPage.BRANCH_PATH + "/seats?", "seats")) {
            seatsByArea
                    .computeIfAbsent(seat.get("area").getAsString(), area -> new ArrayList<>())
                    .add(seat.get("id").getAsInt());
        }
        for (JsonObject user : list("/v1/users?", "users")) {
            int id = user.get("id").getAsInt();
            String studentId = user.get("student_id").getAsString();
            if (studentId.startsWith("U")) {
                var actor =
                        new Actor(new UserId(id), Role.STUDENT, user.get("name").getAsString());
                students.add(new Account(id, tokens.issue(actor, studentId).orElseThrow()));
            }
        }
    }

    SortedMap<String, List<Integer>> seatsByArea() {
        return seatsByArea;
    }

    List<Account> students() {
        return students;
    }

    /** Returns the number of students who can get a seat. */
    int assignableSeats() {
        return Math.min(
                students.size(),
                seatsByArea.values().stream().mapToInt(List::size).sum());
    }

    /** Returns the students' page, the files that it links to, and its service worker. */
    PageFiles pageFiles() {
        var linked = PAGE_FILE.matcher(send(request("/")).body()).results().map(found -> found.group(1));
        return new PageFiles(Stream.of(Stream.of("/"), linked, Stream.of("/worker.js"))
                .flatMap(paths -> paths)
                .map(this::pageFile)
                .toList());
    }

    private PageFiles.File pageFile(String path) {
        var response = send(request(path).header("Accept-Encoding", "gzip"), HttpResponse.BodyHandlers.ofByteArray());
        boolean isRevalidated = response.headers().allValues("cache-control").contains("no-cache");
        return new PageFiles.File(
                path, isRevalidated ? response.headers().firstValue("etag") : Optional.empty(), response.body());
    }

    /**
     * Checks that all seats were given once, and that each student has exactly the one reservation or waitlist entry
     * that the page showed.
     *
     * @param outcomes the outcome of each account's last tap
     */
    List<String> problems(SeatChoice wish, Map<Integer, Outcome> outcomes) {
        String period = "start_time=" + wish.start() + "&end_time=" + wish.end() + "&";
        List<JsonObject> reservations = list(StudentPage.BRANCH_PATH + "/reservations?" + period, "reservations");
        List<JsonObject> entries = list(StudentPage.BRANCH_PATH + "/waitlist?", "entries").stream()
                .filter(entry -> entry.get("desired_time")
                        .getAsString()
                        .equals(wish.start().toString()))
                .toList();
        var problems = new ArrayList<String>();
        int seats = countBy(reservations, "seat_id").size();
        if (seats != assignableSeats() || seats != reservations.size()) {
            problems.add(
                    "%d reservations for %d seats, not %d".formatted(reservations.size(), seats, assignableSeats()));
        }
        Map<Integer, Long> seated = countBy(reservations, "user_id");
        Map<Integer, Long> waiting = countBy(entries, "user_id");
        var wrong = new TreeMap<String, Integer>();
        for (Account student : students) {
            long held = seated.getOrDefault(student.id(), 0L);
            long waits = waiting.getOrDefault(student.id(), 0L);
            Outcome shown = outcomes.get(student.id());
            if (held + waits != 1 || shown != (held == 1 ? Outcome.SEATED : Outcome.WAITLISTED)) {
                wrong.merge("%s with %d seats and %d waitlist entries".formatted(shown, held, waits), 1, Integer::sum);
            }
        }
        wrong.forEach((state, count) -> problems.add(count + " students ended as " + state));
        return problems;
    }

    private static Map<Integer, Long> countBy(List<JsonObject> records, String field) {
        return records.stream()
                .collect(Collectors.groupingBy(each -> each.get(field).getAsInt(), Collectors.counting()));
    }

    private void upload(String kind, String titles, int count, IntFunction<String> row) {
        String table = IntStream.range(0, count).mapToObj(row).collect(Collectors.joining("\n", titles + "\n", ""));
        String file = Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
        String report = send(request("/v1/" + kind + ":import")
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString("{\"file\":\"" + file + "\"}")))
                .body();
        if (!JsonParser.parseString(report)
                .getAsJsonObject()
                .getAsJsonArray("problems")
                .isEmpty()) {
            throw new IllegalStateException("the import of " + kind + " failed: " + report);
        }
    }

    private List<JsonObject> list(String path, String field) {
        var all = new ArrayList<JsonObject>();
        String token = "";
        do {
            String query = "page_size=500&page_token=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
            JsonObject page =
                    JsonParser.parseString(send(request(path + query)).body()).getAsJsonObject();
            page.getAsJsonArray(field).forEach(each -> all.add(each.getAsJsonObject()));
            token = page.has("next_page_token") ? page.get("next_page_token").getAsString() : "";
        } while (!token.isEmpty());
        return all;
    }

    private HttpRequest.Builder request(String path) {
        RealNode node =
                cluster.nodes().stream().filter(RealNode::isRunning).findFirst().orElseThrow();
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort() + path))
                .header("Authorization", "Bearer " + cluster.operatorToken());
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        return send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
        HttpResponse<T> response = Awaitility.await("a node that is available")
                .atMost(Duration.ofMinutes(5))
                .pollDelay(Duration.ZERO)
                .until(
                        () -> CLIENT.send(request.build(), body),
                        answer -> answer.statusCode() != 429 && answer.statusCode() != 503);
        if (response.statusCode() != 200) {
            throw new IllegalStateException(response + ": " + response.body());
        }
        return response;
    }
}
