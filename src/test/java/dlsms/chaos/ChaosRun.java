package dlsms.chaos;

import static org.awaitility.Awaitility.await;

import dlsms.process.NodeClient;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.wire.library.GetStatusResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * One chaos run: starts five real nodes and their clients, injects faults, heals the cluster and checks the history.
 *
 * <p>The calls of twelve clients on ten seats must be linearizable. All nodes must reach the same state, with exactly
 * the acknowledged proofs, approvals, waitlist entries and loans. Each race for a seat or locker must have one winner,
 * and only the next in line may get an offer. Each due email must arrive, unless a later write outdated it. Repeats
 * have the same Message-ID, and no other email arrives.
 */
final class ChaosRun {
    private static final int CLIENTS = 12;
    // The maximum number of past reservations that a node lists for a user. A run must not create more.
    private static final int LISTED_HISTORY_MAX = 10_000;

    private final Settings settings;
    private final HistoryRecorder recorder = new HistoryRecorder(Instant.now().getEpochSecond());
    private volatile boolean stopped;

    /**
     * @param faults the faults to inject; those that this machine does not support are skipped
     */
    record Settings(long seed, Duration duration, List<Fault> faults) {}

    /** @param violations the violations found; empty if there are none */
    record Report(List<String> lines, List<String> violations) {}

    ChaosRun(Settings settings) {
        this.settings = settings;
    }

    Report run() {
        try (var site = new ChaosEnvironment("chaos");
                var mailServer = new MailServer(site.ownHost());
                var cluster = RealCluster.prepare(site.folder(), site.places(), options(mailServer))
                        .startAll();
                var calls = new RetryingCalls(cluster)) {
            boolean well = false;
            try {
                var report = run(site, cluster, calls, mailServer);
                well = report.violations().isEmpty();
                return report;
            } finally {
                if (!well) {
                    System.err.println(cluster.tailOfLogs());
                }
            }
        }
    }

    private static List<String> options(MailServer mailServer) {
        return List.of(
                "--sample-data", "--mail-server", mailServer.url(), "--mail-from", "seats@" + ExpectedMails.DOMAIN);
    }

    private Report run(ChaosEnvironment site, RealCluster cluster, RetryingCalls calls, MailServer mailServer) {
        var order = new ArrayList<>(settings.faults());
        Collections.shuffle(order, new Random(settings.seed()));
        var trouble = new FaultScheduler(cluster, site, new Random(settings.seed()), order);
        String staff = cluster.operatorToken();
        var opening = CompletableFuture.supplyAsync(
                () -> new Desk(calls, staff, DeskClients.rounds(settings.duration())), Thread::startVirtualThread);
        var annex = Annex.open(calls, staff);
        var desk = opening.join();
        var receipts = new AnnexLedger();
        var ledger = new DeskLedger();
        var dueMails = new ExpectedMails();
        var clients = new ArrayList<>(startClients(cluster));
        clients.addAll(new AnnexClients(annex, calls, receipts).start(settings.duration(), () -> stopped));
        clients.addAll(new DeskClients(desk, ledger, dueMails).start(settings.duration(), () -> stopped));
        trouble.injectFor(settings.duration());
        trouble.healAll();
        var broken = new ArrayList<>(trouble.violations());
        awaitWrites();
        stopped = true;
        clients.forEach(ChaosRun::join);
        broken.addAll(desk.awaitMails(() -> dueMails.haveArrived(mailServer.received())));
        var views = cluster.awaitSameState();
        if (views.stream().map(GetStatusResponse::getStateHash).distinct().count() != 1) {
            broken.add("hashes of the state differ: " + views);
        }
        var ends = cluster.nodes().stream()
                .map(node -> readFinalState(node, cluster.operator(node)))
                .toList();
        broken.addAll(recorder.strange());
        var verdict = Checker.check(recorder.history(), recorder.horizon(), ends);
        broken.addAll(verdict.violations());
        broken.addAll(receipts.check(annex.reservationsByNode(calls)));
        broken.addAll(ledger.check(desk.itemsByNode()));
        var mails = mailServer.received();
        broken.addAll(dueMails.check(mails));
        var counts = new ArrayList<>(receipts.lines());
        counts.addAll(List.of(ledger.summaryLine(), dueMails.summaryLine(mails)));
        return new Report(lines(trouble, verdict, views, counts), broken);
    }

    private List<Thread> startClients(RealCluster cluster) {
        var ways = new ChaosClient.Settings(cluster::operators, () -> stopped, thinkTimeMax());
        return IntStream.range(0, CLIENTS)
                .mapToObj(i -> new ChaosClient("c" + i, recorder, new Random(settings.seed() + i + 1), ways))
                .map(client -> Thread.ofPlatform().name("client").start(client))
                .toList();
    }

    // Returns a think time that keeps the run below {@link #LISTED_HISTORY_MAX}. At most a third of the calls are
    // reservations, fewer than half of those succeed, and they are spread over ten seats.
    private Duration thinkTimeMax() {
        double reservationsPerSecond = (double) LISTED_HISTORY_MAX
                * HistoryRecorder.SEATS
                / settings.duration().toSeconds();
        double callsPerSecondMax = reservationsPerSecond * 3;
        return Duration.ofMillis(Math.max(10L, (long) (2000 * CLIENTS / callsPerSecondMax)));
    }

    private void awaitWrites() {
        long before = recorder.writeCount();
        await("writes go on after all is healed")
                .atMost(Duration.ofSeconds(60))
                .until(() -> recorder.writeCount() > before + 50);
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Reads the node's final reservations, and adds these reads to the history. */
    private List<FinalState.StoredBooking> readFinalState(RealNode node, NodeClient client) {
        var read = new FinalRead(node, client, Duration.ofSeconds(60));
        var held = new ArrayList<FinalState.StoredBooking>();
        for (int seat = 1; seat <= HistoryRecorder.SEATS; seat++) {
            int number = seat;
            long start = System.nanoTime();
            var answer = read.send(new RequestSender.SeatCall(seat, new SeatOperation.ListActive(), ""));
            recorder.add(new Call(
                    "end",
                    seat,
                    start,
                    System.nanoTime(),
                    new SeatOperation.ListActive(),
                    answer.result(),
                    answer.index()));
            RequestSender.listAll(client.withTimeout(Duration.ofSeconds(30)), seat)
                    .forEach(booking -> held.add(new FinalState.StoredBooking(number, booking)));
        }
        return held;
    }

    private List<String> lines(
            FaultScheduler trouble, Checker.Verdict verdict, List<GetStatusResponse> views, List<String> counts) {
        var lines = new ArrayList<String>();
        lines.add("seed: " + settings.seed());
        lines.add("calls: " + recorder.callCount() + ", of them writes answered: " + recorder.writeCount()
                + ", outcomes unknown: " + recorder.unknownCount());
        lines.addAll(counts);
        lines.add("faults: " + trouble.counts());
        lines.add("entries: " + views.getFirst().getLastIndex() + ", state hash on all nodes: "
                + views.getFirst().getStateHash());
        lines.add("verdict: " + verdict.text());
        return lines;
    }
}
