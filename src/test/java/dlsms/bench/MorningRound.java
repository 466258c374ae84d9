package dlsms.bench;

import dlsms.bench.MorningSite.Cpu;
import dlsms.bench.StudentPage.Outcome;
import dlsms.bench.StudentPage.SeatChoice;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One morning: all students open the page, a day's seats are released, and each taps until there is a result. The
 * students run on one event loop, while the caller's thread waits and measures.
 *
 * <p>Half of the students have had a seat before. After a refusal they tap every second, for up to a minute. Latencies
 * count from when an action was due. Each student has an IP address and a new HTTP/2 connection with a full TLS 1.3
 * handshake, and nginx has the measured version's nginx.conf. With nginx alone, the schedule is the same.
 *
 * <p>Requests are those of the measured version's page, which {@link CurrentPageTest} checks with a real browser,
 * except that a read may take 30 s and the service worker's daily check is omitted. One browser in ten has none of the
 * page's files; the others revalidate what they must. The page is open when its calls are answered and the seats begin
 * to arrive.
 *
 * <p>Rounds are consecutive days, beginning right after the start and the import, and the versions take turns to play
 * first. CPU time includes JIT compilation, garbage collection, and 1.5 s after each phase. Afterwards, every seat must
 * have been given once, and every student must have exactly the seat or waitlist entry that the page showed.
 *
 * <p>Batches every 100 ms with queueing instead of BUSY, or the C2 compiler only for the JDK's code, each need 0.91 of
 * the CPU time, which is within the noise; the first delays writes, and the second slows a warm node. Higher JIT
 * thresholds gain nothing.
 */
final class MorningRound {
    private static final Duration STAY_LENGTH = Duration.ofHours(4);
    private static final int TAP_AGAIN_MILLIS_MIN = 700;
    private static final int TAP_AGAIN_MILLIS_MAX = 1_300;
    private static final double MIB = 1 << 20;

    private final MorningSite site;
    private final StudentPage page;
    private final Plan plan;
    private final EventLoop loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()).next();
    private final Random random = new Random(1);
    private final Traffic traffic;
    private final List<Student> students = new ArrayList<>();

    private final List<Double> openingMillis = new ArrayList<>();
    private final List<Double> tapMillis = new ArrayList<>();
    private final List<Double> seatedAfterMillis = new ArrayList<>();
    private final Map<Integer, Outcome> outcomes = new HashMap<>();
    private final CompletableFuture<Void> halfSeated = new CompletableFuture<>();
    private int refusals;

    /**
     * @param restMillis the pause after each phase. It counts towards the phase's CPU time, since streams lag behind
     * @param giveUpMillis the time after the release at which students stop tapping again
     */
    record Pace(int openingMillis, int tapsMillis, int restMillis, int giveUpMillis) {
        static final Pace REAL = new Pace(10_000, 3_000, 1_500, 60_000);
        static final Pace QUICK = new Pace(2_000, 1_000, 200, 60_000);

        Pace times(double factor) {
            return new Pace(
                    (int) Math.ceil(openingMillis * factor),
                    (int) Math.ceil(tapsMillis * factor),
                    restMillis,
                    giveUpMillis);
        }
    }

    /**
     * @param start the start of the period that all students want
     * @param firstVisitsPercent the share of students whose browser has none of the files
     */
    record Plan(Instant start, Pace pace, boolean oneAddress, PageFiles files, int firstVisitsPercent) {}

    /** @param failures the number of failed calls, by path and cause */
    record Result(Map<MorningFigure, Double> figures, Map<String, Integer> failures, FilesPage.Recording recording) {}

    private record Student(
            int id, SeatChoice wish, Phone phone, boolean hasFiles, int opensAfterMillis, int tapsAfterMillis) {}

    MorningRound(MorningSite site, StudentPage page, Plan plan) {
        this.site = site;
        this.page = page;
        this.plan = plan;
        this.traffic = new Traffic(page::onEvent);
        site.library().students().forEach(account -> students.add(student(account, students.size())));
    }

    /** Returns 09:00 UTC on a future day. */
    static Instant start(int daysAhead) {
        return Instant.now()
                .truncatedTo(ChronoUnit.DAYS)
                .plus(Duration.ofDays(daysAhead).plusHours(9));
    }

    private Student student(MorningLibrary.Account account, int number) {
        var area = pick(List.copyOf(site.library().seatsByArea().entrySet()));
        int lastSeat = random.nextBoolean() ? pick(area.getValue()) : 0;
        int host = plan.oneAddress() ? 0 : number;
        var address = InetAddress.ofLiteral("127.1." + host / 250 + "." + (1 + host % 250));
        return new Student(
                account.id(),
                new SeatChoice(
                        area.getKey(), lastSeat, plan.start(), plan.start().plus(STAY_LENGTH)),
                new Phone(site.target(loop), address, account.token(), traffic, number == 0),
                number * plan.firstVisitsPercent() % 100 >= plan.firstVisitsPercent(),
                number == 0 ? 0 : random.nextInt(plan.pace().openingMillis()),
                random.nextInt(plan.pace().tapsMillis()));
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** @param midRush runs on the caller's thread when half of the seats have been given */
    Result play(Runnable midRush) throws InterruptedException {
        try {
            double messagesAtStart = site.messagesSent();
            Cpu atStart = site.cpu();
            long startNanos = System.nanoTime();
            forAll(student -> scheduleAt(startNanos, student.opensAfterMillis(), due -> open(student, due)))
                    .join();
            List<byte[]> opening = rest();
            Cpu openingCpu = site.cpu().since(atStart);
            double messages = site.messagesSent() - messagesAtStart;

            Cpu atRelease = site.cpu();
            long releaseNanos = System.nanoTime();
            var rush = forAll(student -> tap(student, releaseNanos, student.tapsAfterMillis()));
            CompletableFuture.anyOf(halfSeated, rush).join();
            midRush.run();
            rush.join();
            var recording = new FilesPage.Recording(opening, rest());

            Map<MorningFigure, Double> figures = costs(openingCpu, site.cpu().since(atRelease), messages);
            figures.putAll(onLoop(this::studentFigures));
            return new Result(figures, onLoop(() -> new TreeMap<>(traffic.failures)), recording);
        } finally {
            loop.submit(() -> students.forEach(student -> student.phone().close()))
                    .await();
            loop.parent().shutdownGracefully(0, 5, TimeUnit.SECONDS).await();
        }
    }

    /** Compares what the students were shown with the nodes' state, after {@link #play}. */
    List<String> problems() {
        return site.library().problems(students.getFirst().wish(), outcomes);
    }

    private CompletableFuture<Void> forAll(Function<Student, CompletableFuture<Void>> action) {
        return onLoop(
                () -> CompletableFuture.allOf(students.stream().map(action).toArray(CompletableFuture<?>[]::new)));
    }

    private <T> T onLoop(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, loop).join();
    }

    // Passes on the time at which the action was due, so that a stalled generator doesn't hide any waiting.
    private <T> CompletableFuture<T> scheduleAt(
            long originNanos, long millis, Function<Long, CompletableFuture<T>> action) {
        long dueNanos = originNanos + TimeUnit.MILLISECONDS.toNanos(millis);
        var due = new CompletableFuture<Long>();
        loop.schedule(() -> due.complete(dueNanos), dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        return due.thenCompose(action);
    }

    private List<byte[]> rest() throws InterruptedException {
        Thread.sleep(plan.pace().restMillis());
        return onLoop(traffic::takeRecorded);
    }

    private CompletableFuture<Void> open(Student student, long dueNanos) {
        return plan.files()
                .load(student.phone(), student.hasFiles())
                .thenCompose(loaded -> page.open(student.wish(), student.phone()))
                .thenRun(() -> openingMillis.add(millisSince(dueNanos)));
    }

    private CompletableFuture<Void> tap(Student student, long releaseNanos, long afterMillis) {
        return scheduleAt(releaseNanos, afterMillis, due -> page.tap(student.wish(), student.phone()))
                .thenCompose(outcome -> {
                    double nowMillis = millisSince(releaseNanos);
                    outcomes.put(student.id(), outcome);
                    count(outcome, afterMillis, nowMillis);
                    long nextMillis = (long) nowMillis + random.nextInt(TAP_AGAIN_MILLIS_MIN, TAP_AGAIN_MILLIS_MAX);
                    boolean isUndecided = outcome == Outcome.REFUSED || outcome == Outcome.FAILED;
                    return isUndecided && nextMillis < plan.pace().giveUpMillis()
                            ? tap(student, releaseNanos, nextMillis)
                            : CompletableFuture.completedFuture(null);
                });
    }

    private void count(Outcome outcome, double dueMillis, double nowMillis) {
        if (outcome != Outcome.NOTHING_FREE) {
            tapMillis.add(nowMillis - dueMillis);
        }
        if (outcome == Outcome.REFUSED) {
            refusals += 1;
        } else if (outcome == Outcome.SEATED) {
            seatedAfterMillis.add(nowMillis);
            if (2 * seatedAfterMillis.size() >= site.library().assignableSeats()) {
                halfSeated.complete(null);
            }
        }
    }

    private Map<MorningFigure, Double> costs(Cpu opening, Cpu rush, double openingMessages) {
        var figures = new EnumMap<MorningFigure, Double>(MorningFigure.class);
        double millisEach = 1e3 / students.size();
        double nginx = (opening.nginx() + rush.nginx()) * millisEach;
        double nodes = 0;
        if (!(page instanceof FilesPage)) {
            nodes = (opening.nodes() + rush.nodes()) * millisEach;
            figures.put(MorningFigure.OPENING_CPU_MILLIS, opening.nodes() * millisEach);
            figures.put(MorningFigure.RUSH_CPU_MILLIS, rush.nodes() * millisEach);
            figures.put(MorningFigure.NODES_CPU_MILLIS, nodes);
            figures.put(
                    MorningFigure.OPENING_MESSAGES,
                    openingMessages > 0 ? openingMessages / students.size() : Double.NaN);
            figures.put(MorningFigure.HEAP_MIB, site.heapBytes() / MIB);
            figures.put(MorningFigure.RSS_MIB, site.rssBytes() / MIB);
        }
        figures.put(MorningFigure.NGINX_CPU_MILLIS, nginx);
        figures.put(MorningFigure.SERVER_CPU_MILLIS, nodes + nginx);
        figures.put(MorningFigure.GENERATOR_CPU_MILLIS, (opening.generator() + rush.generator()) * millisEach);
        return figures;
    }

    private Map<MorningFigure, Double> studentFigures() {
        var figures = new EnumMap<MorningFigure, Double>(MorningFigure.class);
        int seats = site.library().assignableSeats();
        double left = Math.max(0, seats - seatedAfterMillis.size());
        figures.put(MorningFigure.ALL_SEATS_SECONDS, left > 0 ? Double.NaN : seatedAfterMillis.get(seats - 1) / 1e3);
        figures.put(MorningFigure.SEATS_LEFT, left);
        figures.put(MorningFigure.WAITLISTED, (double) Collections.frequency(outcomes.values(), Outcome.WAITLISTED));
        figures.put(MorningFigure.TAPS_REFUSED_PERCENT, 100.0 * refusals / tapMillis.size());
        figures.put(MorningFigure.OPENING_P50_MILLIS, percentile(openingMillis, 0.5));
        figures.put(MorningFigure.OPENING_P99_MILLIS, percentile(openingMillis, 0.99));
        figures.put(MorningFigure.TAP_P50_MILLIS, percentile(tapMillis, 0.5));
        figures.put(MorningFigure.TAP_P99_MILLIS, percentile(tapMillis, 0.99));
        figures.put(MorningFigure.REQUESTS, (double) traffic.requests / students.size());
        figures.put(MorningFigure.KILOBYTES, traffic.bytes / 1e3 / students.size());
        figures.put(MorningFigure.RETRIES, (double) traffic.retries);
        figures.put(
                MorningFigure.FAILED_CALLS,
                traffic.failures.values().stream().mapToDouble(each -> each).sum());
        return figures;
    }

    private static double percentile(List<Double> values, double share) {
        return values.stream()
                .sorted()
                .skip((long) (share * (values.size() - 1)))
                .findFirst()
                .orElse(Double.NaN);
    }

    private static double millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e6;
    }
}
