package dlsms.bench;

import static dlsms.process.LargeLibrary.assertImported;

import dlsms.core.model.Actor;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.mail.ScriptedMailServer;
import dlsms.integration.auth.Tokens;
import dlsms.process.LargeLibrary;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The node of the workload {@code calls}, with a mail server, but without PostgreSQL and Redis.
 *
 * <p>Each unit of scale is a branch with 2,000 seats, 9,900 accounts, 24,000 past reservations and 500 loans. From the
 * day after tomorrow on, every seat's morning is reserved for 24 days. The first area is full from day 30 to day 36.
 */
final class CallLibrary implements AutoCloseable {

    private static final int BRANCH_SEATS = 2_000;
    /** The script adds seats, and ten branches would reach the limit. */
    private static final int SPARE_SEATS = 100;

    private static final int AREA_SEATS = 200;
    private static final int ACCOUNTS = 9_900;
    private static final int ROWS = 24_000;
    private static final int LOANS = 500;

    /** These leave room for the few that the script adds. */
    private static final int RULE_SCOPES = 950;

    private static final int SPECIAL_DAYS = 950;
    private static final int GROUPS = 20;
    private static final int SLOTS_PER_HOUR = 4;

    private static final Duration IDLE_WINDOW = Duration.ofSeconds(2);
    private static final double IDLE_CPU_SECONDS_MAX = 0.4;

    private final LocalDate today = LocalDate.now(ZoneOffset.UTC);
    private final Path folder = RealCluster.newFolder("calls-files");
    private final ScriptedMailServer mailServer = ScriptedMailServer.plain();
    private final AtomicInteger rounds = new AtomicInteger();
    private final int scale;
    private final Tokens tokens;
    private final RealCluster cluster;
    private final LargeLibrary staff;

    /** @param data a copy of a data folder to start from, if it exists */
    CallLibrary(int scale, List<String> nodeOptions, Path data) throws IOException {
        this.scale = scale;
        String secret = UUID.randomUUID().toString();
        tokens = new Tokens(() -> List.of(secret.getBytes(StandardCharsets.UTF_8)), InstantSource.system());
        var options = new ArrayList<>(nodeOptions);
        options.addAll(List.of(
                "--jwt-secret-file=" + Files.writeString(folder.resolve("secret"), secret),
                "--passwords=everybody",
                "--site=https://seats.example.org",
                "--push-services=none",
                "--mail-server=smtp://127.0.0.1:" + mailServer.port() + "?tls=off",
                "--mail-from=seats@example.org"));
        cluster = RealCluster.prepare("calls", 1, options);
        if (Files.exists(data)) {
            copy(data, node().data());
            Files.delete(node().operatorTokenFile()); // it was signed with another secret
        }
        cluster.startAll();
        staff = new LargeLibrary(node(), cluster.operatorToken());
    }

    RealNode node() {
        return cluster.node(0);
    }

    LargeLibrary staff() {
        return staff;
    }

    /** Returns a folder for the files of commands. */
    Path folder() {
        return folder;
    }

    int scale() {
        return scale;
    }

    /** Returns a number that no earlier repetition of any scenario had. */
    int nextRound() {
        return rounds.incrementAndGet();
    }

    /** Returns the token of an imported account. */
    String token(int user) {
        var actor = new Actor(new UserId(user), Role.STUDENT, "Person Number" + (user - 1));
        return tokens.issue(actor, studentId(user)).orElseThrow();
    }

    static String studentId(int user) {
        return "U%07d".formatted(user - 1);
    }

    /** @param quick imports a fifth of the reservations */
    void fill(boolean quick) {
        int seats = BRANCH_SEATS * scale - SPARE_SEATS;
        int accounts = ACCOUNTS * scale;
        int rows = (quick ? ROWS / 5 : ROWS) * scale;
        assertImported(staff.importSeats(seats));
        assertImported(staff.importAccounts(0, accounts));
        staff.call("POST /v1/openingHours:set", "{'time_zone':'UTC'}");
        assertImported(staff.importHistory(rows, seats, accounts));
        assertImported(staff.importReservations(0, rows, seats, accounts));
        assertImported(staff.importReservations(rows, rows, seats, accounts));
        assertImported(staff.importWholeDays(AREA_SEATS, today.plusDays(30), 7, (_, _) -> true));
        staff.call(
                "POST /v1/branches/Library0/loanPlaces",
                "{'kind':'LOCKER','area':'Basement','labels':'1-%d'}".formatted(2 * LOANS));
        assertImported(staff.importRows(
                "loans",
                "branch,area,kind,label,student_id,first_day,last_day",
                0,
                LOANS * scale,
                n -> "Library0,Basement,locker,K%d,%s,%s,%s"
                        .formatted(n, studentId(accounts - n), today, today.plusDays(100))));
    }

    /**
     * Sets the costliest rules that the limits allow, without refusing the script's requests: 96 slots a day, every
     * quota, and nearly the most rule scopes and special days. The script's students get the most groups.
     */
    void setCostlyRules() {
        String everyDay = join(7, day -> "'" + DayOfWeek.of(day + 1) + "'", ",");
        staff.call(
                "POST /v1/openingHours:set",
                "{'week':[{'days':[%s],'opens':'00:00','closes':'24:00'}]}".formatted(everyDay));
        String special = "{'date':'%s','open_times':[{'opens':'00:00','closes':'24:00'}],'reason':'Exams'}";
        staff.call(
                "POST /v1/openingHours:setSpecialDays",
                "{'special_days':[%s]}"
                        .formatted(join(SPECIAL_DAYS, day -> special.formatted(today.plusDays(day)), ",")));
        staff.call("POST /v1/bookingRules:set", """
                {'slots':'%s','minutes_min':30,'minutes_max':720,'ahead_days_max':366,'open_minutes_max':500000,
                 'day_minutes_max':1440,'day_reservations_max':100,'week_minutes_max':10080,'week_reservations_max':500,
                 'month_minutes_max':44640,'month_reservations_max':1000,'term_minutes_max':500000,
                 'term_reservations_max':10000,'turnover_minutes':15,'no_shows_max':3,'limits_for_guests':true,
                 'hold_minutes':15}""".formatted(join(24 * SLOTS_PER_HOUR, CallLibrary::slot, ", ")));
        assertImported(staff.importRows(
                "bookingRules",
                "branch,area,group,first_day,last_day,rule,value",
                0,
                RULE_SCOPES,
                n -> "Library0,Room%d,group%d,%s,%s,minutes_max,%d"
                        .formatted(
                                n / GROUPS % 2,
                                n % GROUPS,
                                today.plusDays(n / 40 * 3),
                                today.plusDays(n / 40 * 3 + 2),
                                600)));
        String groups = join(GROUPS, group -> "group" + group, ";");
        assertImported(staff.importRows(
                "users", "student_id,name,group", 0, ACCOUNTS, n -> "U%07d,Person Number%1$d,%s".formatted(n, groups)));
    }

    private static String slot(int index) {
        int minutes = 60 / SLOTS_PER_HOUR;
        int start = index * minutes;
        int end = start + minutes;
        return "%02d:%02d-%02d:%02d".formatted(start / 60, start % 60, end / 60, end % 60);
    }

    private static String join(int count, IntFunction<String> item, String separator) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(separator));
    }

    /** Waits until the work that follows a start or an import is done, such as queueing messages. */
    void awaitIdle() throws InterruptedException {
        double before;
        double after = ProcFs.cpuSeconds(node().pid());
        do {
            before = after;
            Thread.sleep(IDLE_WINDOW);
            after = ProcFs.cpuSeconds(node().pid());
        } while (after - before > IDLE_CPU_SECONDS_MAX);
    }

    /** Stops the node, and copies its data folder. */
    void saveTo(Path data) throws IOException, InterruptedException {
        awaitIdle();
        node().terminate();
        copy(node().data(), data);
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        mailServer.close();
        RealCluster.deleteContents(folder);
    }
}
