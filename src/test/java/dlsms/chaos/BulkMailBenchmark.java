package dlsms.chaos;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.Timestamps;
import dlsms.client.ClientSettings;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.feature.messages.mail.ScriptedMailServer;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.wire.v1.CreateReservationRequest;
import dlsms.wire.v1.ImportRequest;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.ListWaitingMessagesRequest;
import dlsms.wire.v1.MessageQueueServiceGrpc;
import dlsms.wire.v1.OpeningHoursServiceGrpc;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.SetSpecialDaysRequest;
import dlsms.wire.v1.SpecialDay;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures bulk email: whether any is lost when leaders are killed, and how it affects reservation latency. Uses a test
 * mail server on loopback. Not thread-safe.
 */
final class BulkMailBenchmark implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration KILL_INTERVAL = Duration.ofSeconds(3);
    private static final int GREYLISTED_USER = 7; // the number of the user who is greylisted
    private static final int REFUSALS = 2;
    private static final int ROWS_MAX = 10_000;
    private static final int WRITERS = 16;
    private static final String REASON = "Strike";

    private static final Duration LOAD_DURATION = Duration.ofSeconds(15);
    private static final int HOURS_MAX = 4_000; // per writer and measurement

    private final ScriptedMailServer mails;
    private final RealCluster cluster;
    private final LibraryClient staff;
    private final int people;

    private BulkMailBenchmark(String name, int people) throws IOException {
        this.people = people;
        this.mails = ScriptedMailServer.plain();
        this.cluster = RealCluster.start(
                name,
                ChaosEnvironment.NODES,
                List.of(
                        "--mail-server",
                        "smtp://127.0.0.1:" + mails.port() + "?tls=off",
                        "--mail-from",
                        "seats@uni.example",
                        "--mail-per-hour",
                        "1000000"));
        String token = cluster.operatorToken();
        this.staff = new LibraryClient(ClientSettings.of(cluster.nodes().stream()
                        .map(node -> new NodeAddress(node.host(), node.grpcPort()))
                        .toList())
                .withToken(() -> Optional.of(token))
                .withTimeout(TIMEOUT));
    }

    /** Reserves a seat for each user as staff, while leaders are killed. Returns the problems found. */
    static List<String> measureLeaderKills(int people, Duration lasts) {
        try (var run = new BulkMailBenchmark("mails", people)) {
            run.addPeople();
            run.addSeats(people / 10);
            var refused = new AtomicInteger();
            run.mails.answer(command -> command.startsWith("RCPT")
                            && command.contains("m" + GREYLISTED_USER + "@")
                            && refused.incrementAndGet() <= REFUSALS
                    ? "450 4.2.0 greylisted, come again"
                    : null);
            var over = new AtomicBoolean();
            Thread killer = Thread.ofPlatform().start(() -> run.killLeaders(over));
            long begun = System.nanoTime();
            Instant first = tomorrow();
            for (int person = 1; person <= people; person++) {
                run.reserve(person, first.plus((person - 1) / Math.max(1, people / 10), ChronoUnit.HOURS));
                sleepUntil(begun, lasts.multipliedBy(person).dividedBy(people));
            }
            over.set(true);
            killer.join();
            run.awaitSent();
            return run.findViolations();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Closes a day on which every user has a reservation, while other reservations continue. */
    static List<String> measureClosedDay(int people) {
        try (var run = new BulkMailBenchmark("closed-day", people);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            run.addPeople();
            run.addSeats(people / 10 + WRITERS);
            Instant first = tomorrow();
            var next = new AtomicInteger();
            List<Runnable> writers = IntStream.range(0, WRITERS)
                    .<Runnable>mapToObj(any -> () -> {
                        for (int person = next.incrementAndGet(); person <= people; person = next.incrementAndGet()) {
                            run.reserve(person, first.plus((person - 1) / (people / 10), ChronoUnit.HOURS));
                        }
                    })
                    .toList();
            for (var each : writers.stream().map(threads::submit).toList()) {
                each.get();
            }
            run.awaitSent();
            run.measureLatency("alone", 0, threads);
            long begun = System.nanoTime();
            run.close(LocalDate.ofInstant(first, ZoneOffset.UTC));
            System.out.printf("closed after %,d ms%n", millisSince(begun));
            var measured = threads.submit(() -> run.measureLatency("meanwhile", HOURS_MAX, threads));
            await().atMost(TIMEOUT)
                    .until(() -> run.closureRecipients().distinct().count() == people);
            System.out.printf("%,d people have their mail after %,d ms%n", people, millisSince(begun));
            measured.get();
            run.awaitSent();
            long sent = run.closureRecipients().count();
            return sent == people ? List.of() : List.of(sent + " mails to " + people + " people");
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the recipient of each email that contains the reason for the closure. */
    private Stream<String> closureRecipients() {
        return mails.mails().stream().filter(mail -> mail.contains(REASON)).map(mail -> header(mail, "To"));
    }

    private static Instant tomorrow() {
        return Instant.now()
                .truncatedTo(ChronoUnit.DAYS)
                .plus(1, ChronoUnit.DAYS)
                .plus(6, ChronoUnit.HOURS);
    }

    private static void sleepUntil(long begun, Duration after) throws InterruptedException {
        long left = after.toNanos() - (System.nanoTime() - begun);
        if (left > 0) {
            Thread.sleep(Duration.ofNanos(left)); // paces the load
        }
    }

    private static long millisSince(long begun) {
        return (System.nanoTime() - begun) / 1_000_000;
    }

    private void addPeople() {
        for (int from = 1; from <= people; from += ROWS_MAX) {
            var table = new StringBuilder("Student ID,Name,Email\n");
            IntStream.range(from, Math.min(from + ROWS_MAX, people + 1))
                    .forEach(person ->
                            table.append("M%d,Person %d,m%d@uni.example%n".formatted(person, person, person)));
            staff.callLong(ImportServiceGrpc.getImportUsersMethod(), table(table));
        }
    }

    private void addSeats(int seats) {
        var table = new StringBuilder("Branch,Area,Label\n");
        IntStream.rangeClosed(1, seats).forEach(seat -> table.append("Main,Hall,%d%n".formatted(seat)));
        staff.callLong(ImportServiceGrpc.getImportSeatsMethod(), table(table));
    }

    private static ImportRequest table(StringBuilder rows) {
        return ImportRequest.newBuilder()
                .setFile(ByteString.copyFrom(rows.toString(), StandardCharsets.UTF_8))
                .build();
    }

    private void reserve(int person, Instant from) {
        int seats = Math.max(1, people / 10);
        reserve(person, (person - 1) % seats + 1, from);
    }

    private void reserve(int person, int seat, Instant from) {
        staff.call(
                ReservationServiceGrpc.getCreateReservationMethod(),
                CreateReservationRequest.newBuilder()
                        .setUser("student:M" + person)
                        .setSeatId(seat)
                        .setStartTime(Timestamps.fromMillis(from.toEpochMilli()))
                        .setEndTime(Timestamps.fromMillis(
                                from.plus(1, ChronoUnit.HOURS).toEpochMilli()))
                        .build());
    }

    private void close(LocalDate day) {
        staff.callLong(
                OpeningHoursServiceGrpc.getSetSpecialDaysMethod(),
                SetSpecialDaysRequest.newBuilder()
                        .addSpecialDays(
                                SpecialDay.newBuilder().setDate(day.toString()).setReason(REASON))
                        .setCancelReservations(true)
                        .build());
    }

    /** Measures the latency of reservations for a week later. Each writer sends one request at a time. */
    private void measureLatency(String when, int firstHour, ExecutorService threads) {
        List<Long> took = Collections.synchronizedList(new ArrayList<>());
        Instant first = tomorrow().plus(7, ChronoUnit.DAYS);
        long begun = System.nanoTime();
        var writers = IntStream.range(0, WRITERS)
                .mapToObj(writer -> threads.submit(() -> {
                    for (int hour = firstHour; System.nanoTime() - begun < LOAD_DURATION.toNanos(); hour++) {
                        long from = System.nanoTime();
                        int person = (WRITERS * hour + writer) % people + 1;
                        reserve(person, people / 10 + writer + 1, first.plus(hour, ChronoUnit.HOURS));
                        took.add((System.nanoTime() - from) / 1_000);
                    }
                }))
                .toList();
        for (var writer : writers) {
            try {
                writer.get();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
        List<Long> sorted = took.stream().sorted().toList();
        System.out.printf(
                "reservations %s: %,d, p50 %.1f ms, p99 %.1f ms%n",
                when,
                sorted.size(),
                sorted.get(sorted.size() / 2) / 1_000.0,
                sorted.get(sorted.size() * 99 / 100) / 1_000.0);
    }

    private void killLeaders(AtomicBoolean over) {
        int kills = 0;
        while (!over.get()) {
            RealNode leader = cluster.awaitLeader();
            leader.kill();
            leader.launch();
            leader.awaitReady();
            kills += 1;
            await().pollDelay(KILL_INTERVAL).until(() -> true);
        }
        System.out.println("leaders killed: " + kills);
    }

    private void awaitSent() {
        await("no message waits")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> staff.call(
                                        MessageQueueServiceGrpc.getListWaitingMessagesMethod(),
                                        ListWaitingMessagesRequest.getDefaultInstance())
                                .getTotal()
                        == 0);
    }

    private List<String> findViolations() {
        Map<String, List<String>> ids = new HashMap<>();
        for (String mail : mails.mails()) {
            ids.computeIfAbsent(header(mail, "To"), any -> new ArrayList<>()).add(header(mail, "Message-ID"));
        }
        var wrong = new ArrayList<String>();
        if (ids.size() != people) {
            wrong.add(ids.size() + " of " + people + " people got a mail");
        }
        ids.forEach((to, theirs) -> {
            if (theirs.stream().distinct().count() > 1) {
                wrong.add(to + " got mails with different ids: " + theirs);
            }
        });
        System.out.printf(
                "%,d people got their mail, %,d repetitions%n",
                ids.size(), mails.mails().size() - ids.size());
        return wrong;
    }

    private static String header(String mail, String name) {
        return mail.lines()
                .filter(line -> line.startsWith(name + ": "))
                .findFirst()
                .orElse("");
    }

    @Override
    public void close() throws IOException {
        staff.close();
        cluster.close();
        mails.close();
    }
}
