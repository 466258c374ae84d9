package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fills a real node through the JSON API. An area has 200 seats, and a branch 2,000. */
public record LargeLibrary(RealNode node, String token) {

    static final Duration PROBE_INTERVAL = Duration.ofMillis(10);

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** @param route the method and the path. Single quotes in the body stand for double ones */
    HttpResponse<String> send(String route, String body) {
        return send(route, body, UUID.randomUUID().toString());
    }

    private HttpResponse<String> send(String route, String body, String requestId) {
        String[] parts = route.split(" ");
        var request = HttpRequest.newBuilder(URI.create("http://" + node.host() + ":" + node.httpPort() + parts[1]))
                .header("Content-Type", "application/json")
                .header("Authorization", "Bearer " + token)
                .header("Idempotency-Key", requestId)
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    public JsonObject call(String route, String body) {
        HttpResponse<String> response = send(route, body);
        assertThat(response.statusCode()).as(response::body).isEqualTo(200);
        return JsonParser.parseString(response.body()).getAsJsonObject();
    }

    public HttpResponse<String> importSeats(int count) {
        return importRows("seats", "branch,area,label", 0, count, LargeLibrary::seat);
    }

    public HttpResponse<String> importAccounts(int from, int count) {
        return importRows(
                "users", "student_id,name,email", from, count, "U%07d,Person Number%1$d,u%1$d@uni.example"::formatted);
    }

    /** Reserves the morning of every seat, day after day, from the day after tomorrow on. */
    public HttpResponse<String> importReservations(int from, int count, int seats, int accounts) {
        LocalDate first = LocalDate.now(ZoneOffset.UTC).plusDays(2);
        return importRows(
                "reservations",
                "booking_id,branch,area,label,student_id,start,end",
                from,
                count,
                n -> "cs_%08d,%s,U%07d,%s 09:00+00:00,%4$s 12:00+00:00"
                        .formatted(n, seat(n % seats), n % accounts, first.plusDays(n / seats)));
    }

    /** Reserves the morning of {@code seats} seats from the seat with the index {@code firstSeat} on. */
    HttpResponse<String> importReservations(int firstSeat, int seats, LocalDate firstDay, int days) {
        return importRows(
                "reservations",
                "branch,area,label,student_id,start,end",
                0,
                seats * days,
                n -> "%s,U%07d,%s %02d:%02d+00:00,%3$s %6$02d:00+00:00"
                        .formatted(
                                seat(firstSeat + n % seats),
                                n,
                                firstDay.plusDays(n / seats),
                                8 + n % 3,
                                n % 4 * 15,
                                12 + n % 5));
    }

    /**
     * Reserves the first seats around the clock, in three parts a day that begin at 00:00, 12:00 and 17:00.
     *
     * @param isTaken tests the indexes of a seat and a part
     */
    public HttpResponse<String> importWholeDays(
            int seats, LocalDate firstDay, int days, BiPredicate<Integer, Integer> isTaken) {
        int[] hours = {0, 12, 17, 24};
        List<String> rows = IntStream.range(0, 3 * seats * days)
                .filter(n -> isTaken.test(n / 3 % seats, n % 3))
                .mapToObj(n -> {
                    var midnight = firstDay.plusDays(n / 3 / seats).atStartOfDay(ZoneOffset.UTC);
                    return "%s,U%07d,%s,%s"
                            .formatted(
                                    seat(n / 3 % seats),
                                    n / 3 % seats,
                                    midnight.plusHours(hours[n % 3]),
                                    midnight.plusHours(hours[n % 3 + 1]));
                })
                .toList();
        return importRows("reservations", "branch,area,label,student_id,start,end", 0, rows.size(), rows::get);
    }

    /** Spreads completed reservations over the past 360 days. */
    public HttpResponse<String> importHistory(int count, int seats, int accounts) {
        LocalDate last = LocalDate.now(ZoneOffset.UTC).minusDays(3);
        return importRows(
                "reservations",
                "branch,area,label,student_id,start,end,status",
                0,
                count,
                n -> "%s,U%07d,%s 09:00+00:00,%3$s 12:00+00:00,completed"
                        .formatted(seat(n % seats), n % accounts, last.minusDays(360L * n / count)));
    }

    /** Returns the arguments of {@code bin/dlsms} for a command to this node. */
    public List<String> command(String... words) {
        return Stream.concat(
                        Stream.of(words),
                        Stream.of(
                                "--nodes",
                                node.host() + ":" + node.grpcPort(),
                                "--token-file",
                                node.operatorTokenFile().toString()))
                .toList();
    }

    /** Another caller keeps reading one seat. Its longest wait includes the main loop's turns and GC pauses. */
    void measure(String name, int repetitions, IntConsumer operation) {
        Runnable read = () -> call("GET /v1/seats/1", "");
        read.run();
        var isOver = new AtomicBoolean();
        var longestWait = CompletableFuture.supplyAsync(
                () -> {
                    long longest = 0;
                    while (!isOver.get()) {
                        longest = Math.max(longest, millis(read));
                        LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
                    }
                    return longest;
                },
                Thread::startVirtualThread);
        List<Long> times = IntStream.range(0, repetitions)
                .mapToObj(i -> millis(() -> operation.accept(i)))
                .toList();
        isOver.set(true);
        System.out.printf(
                "%s: %d, %d, %d%n",
                name, times.getFirst(), times.stream().sorted().toList().get(repetitions / 2), longestWait.join());
    }

    static long millis(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return Duration.ofNanos(System.nanoTime() - start).toMillis();
    }

    public static void assertImported(HttpResponse<String> response) {
        assertThat(response.body().contains("\"done\":true"))
                .as(() -> "%.500s".formatted(response.body().strip()))
                .isTrue();
    }

    public static String seat(int n) {
        return "Library" + n / 2_000 + ",Room" + n / 200 + ",D" + n;
    }

    public HttpResponse<String> importRows(String kind, String titles, int from, int count, IntFunction<String> row) {
        String table =
                IntStream.range(from, from + count).mapToObj(row).collect(Collectors.joining("\n", titles + "\n", ""));
        String file = Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
        String id = UUID.randomUUID().toString();
        try {
            return send("POST /v1/" + kind + ":import", "{'file':'" + file + "'}", id);
        } catch (CompletionException e) {
            return send("GET /v1/imports/" + id, ""); // the response of a slow import is aborted if it fails
        }
    }
}
