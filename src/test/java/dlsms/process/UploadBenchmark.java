package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.tier.Tier;
import dlsms.wire.library.CreateReservationRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures large uploads on a node with the default heap, while students reserve 50 times a second. Prints the time,
 * the heap and the students' latency for each. Run it with {@code bin/test UploadBenchmark}.
 */
@Tier.All
class UploadBenchmark {

    private static final int ACCOUNTS = 99_000;
    private static final Pattern COLLECTION = Pattern.compile("Pause (Young|Full).* (\\d+)M->(\\d+)M");

    @RegisterExtension
    final ClusterExtension extension = ClusterExtension.ofNodes(1, "--sample-data");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final SlotPool slots =
            new SlotPool(IntStream.rangeClosed(1, 50).boxed().toList());
    private RealNode node;
    private Path gcLog;

    @Test
    @Timeout(3_600)
    void largeUploadsLeaveTheNodeServing(@TempDir Path folder) throws Exception {
        node = extension.cluster().node(0);
        gcLog = folder.resolve("gc.log");
        jcmd("VM.log", "output=" + gcLog, "what=gc");
        measure("import 10,000 people", "users:import", people(10_000), false, 1);
        measure("import 99,000 people", "users:import", people(ACCOUNTS), false, 1);
        measure("no upload", List.of(() -> {
            Thread.sleep(10_000);
            return "";
        }));
        for (String format : List.of("CSV", "XLSX")) {
            Path export = folder.resolve(format);
            measure(
                    "export as " + format,
                    List.of(() -> "status "
                            + http.send(
                                            request("users:export?format=" + format)
                                                    .build(),
                                            HttpResponse.BodyHandlers.ofFile(export))
                                    .statusCode()));
            measure("import that export", "users:import", Files.readAllBytes(export), false, 1);
        }
        measure("preview 10,000 x 100", "users:import", wideWorkbook(10_000), true, 1);
        byte[] wide = wideWorkbook(100_000);
        measure("preview 100,000 x 100", "users:import", wide, true, 1);
        measure("four of them at once", "users:import", wide, true, 4);
        byte[] history = reservations(200_000);
        measure("four previews of 200,000 reservations", "reservations:import", history, true, 4);
        measure("import 200,000 reservations", "reservations:import", history, false, 1);
    }

    private void measure(String name, String path, byte[] file, boolean isPreview, int copies) throws Exception {
        String body = "{\"validate_only\":%s,\"file\":\"%s\"}"
                .formatted(isPreview, Base64.getEncoder().encodeToString(file));
        HttpRequest request = request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        measure(
                name + " (" + (file.length >> 10) + " KiB)",
                Collections.nCopies(copies, () -> summary(http.send(request, HttpResponse.BodyHandlers.ofString()))));
    }

    private void measure(String name, List<Callable<String>> calls) throws Exception {
        int linesBefore = Files.readAllLines(gcLog).size();
        jcmd("GC.run");
        Queue<CompletableFuture<Long>> reservations = new ConcurrentLinkedQueue<>();
        long began = System.nanoTime();
        List<String> results;
        try (var students = Executors.newSingleThreadScheduledExecutor();
                var staff = Executors.newVirtualThreadPerTaskExecutor()) {
            students.scheduleAtFixedRate(
                    () -> reservations.add(reserve(1 + reservations.size() % Ledger.USERS)),
                    0,
                    20,
                    TimeUnit.MILLISECONDS);
            results = staff.invokeAll(calls).stream().map(Future::resultNow).toList();
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        List<Long> millis =
                reservations.stream().map(CompletableFuture::join).sorted().toList();
        System.out.printf(
                "%s: %.1f s; %s; reservations p99 %d ms, maximum %d ms; %s%n",
                name, seconds, heap(linesBefore), millis.get(millis.size() * 99 / 100), millis.getLast(), results);
    }

    /** Returns the latency in milliseconds. */
    private CompletableFuture<Long> reserve(int user) {
        var slot = slots.next();
        long began = System.nanoTime();
        return extension
                .cluster()
                .operator(node)
                .reserveAsync(CreateReservationRequest.newBuilder()
                        .setUserId(user)
                        .setSeatId(slot.seatId())
                        .setStartTime(slot.start())
                        .setEndTime(slot.end())
                        .build())
                .thenApply(made -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
    }

    private String heap(int linesBefore) throws IOException {
        List<MatchResult> all = Files.readAllLines(gcLog).stream()
                .skip(linesBefore)
                .dropWhile(line -> !line.contains("Diagnostic"))
                .flatMap(line -> COLLECTION.matcher(line).results())
                .toList();
        return "heap %s MiB before, at most %d after a collection and %d after a full one"
                .formatted(
                        all.getFirst().group(3),
                        largest(all.stream()),
                        largest(all.stream().filter(each -> each.group(1).equals("Full"))));
    }

    private static int largest(Stream<MatchResult> collections) {
        return collections
                .mapToInt(each -> Integer.parseInt(each.group(3)))
                .max()
                .orElseThrow();
    }

    private static String summary(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response::body).isIn(200, 429);
        JsonObject report = JsonParser.parseString(response.body()).getAsJsonObject();
        return response.statusCode() == 429
                ? report.get("detail").getAsString()
                : "%s new, %s unchanged, %d codes, problems %.150s"
                        .formatted(
                                report.get("added"),
                                report.get("unchanged"),
                                report.getAsJsonArray("new_accounts").size(),
                                report.get("problems"));
    }

    private HttpRequest.Builder request(String path) throws IOException {
        return HttpRequest.newBuilder(URI.create("http://" + node.host() + ":" + node.httpPort() + "/v1/" + path))
                .header(
                        "Authorization",
                        "Bearer " + Files.readString(node.operatorTokenFile()).strip());
    }

    private void jcmd(String... words) {
        Tool.run(
                System.getProperty("java.home") + "/bin/jcmd",
                Stream.concat(Stream.of(Long.toString(node.pid())), Stream.of(words))
                        .toList());
    }

    private static byte[] people(int count) {
        return csv(
                "student_id,name,group,card,email",
                count,
                at -> "W%06d,Alexandra Person %1$d,bachelor,04A2%1$08X,alexandra.person%1$d@uni.example".formatted(at));
    }

    private static byte[] reservations(int count) {
        LocalDateTime first = LocalDate.now(ZoneOffset.UTC).minusYears(1).atStartOfDay();
        return csv("student_id,number,start,end,status,created,checked_in,remark", count, at -> {
            LocalDateTime start = first.plusHours(at / 50);
            return "W%06d,%d,%sZ,%sZ,completed,%sZ,%sZ,booked on the old website"
                    .formatted(
                            at % ACCOUNTS,
                            1 + at % 50,
                            start,
                            start.plusHours(1),
                            start.minusDays(1),
                            start.plusMinutes(4));
        });
    }

    private static byte[] csv(String header, int count, IntFunction<String> row) {
        return IntStream.range(0, count)
                .mapToObj(row)
                .collect(Collectors.joining("\n", header + "\n", ""))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a registry's export with 100 columns, of which two matter. */
    private static byte[] wideWorkbook(int rows) throws IOException {
        var file = new ByteArrayOutputStream();
        try (var workbook = new Workbook(file, "Registry", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("People");
            for (int row = 0; row <= rows; row++) {
                sheet.value(row, 0, row == 0 ? "student_id" : "W%06d".formatted(row - 1));
                sheet.value(row, 1, row == 0 ? "name" : "Person " + row);
                for (int column = 2; column < 100; column++) {
                    sheet.value(row, column, 1);
                }
                sheet.flush();
            }
            sheet.finish();
        }
        return file.toByteArray();
    }
}
