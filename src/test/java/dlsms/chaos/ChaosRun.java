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
 */
final class ChaosRun {
    private static final int CLIENTS = 12;
    // The maximum number of past reservations that a node lists for a user. A run must not create more.
    private static final int PAST_SHOWN_MAX = 10_000;

    private final Settings settings;
    private final Board board = new Board(Instant.now().getEpochSecond());
    private volatile boolean over;

    /**
     * @param faults the faults to inject; those that this machine does not support are skipped
     * @param slowdown the factor by which the clients' pauses are lengthened, to save CPU time; 1 for the full load
     */
    record Settings(long seed, Duration lasts, List<Fault> faults, int slowdown) {}

    /** @param broken the violations found; empty if there are none */
    record Report(List<String> lines, List<String> broken) {}

    ChaosRun(Settings settings) {
        this.settings = settings;
    }

    Report run() {
        try (var site = new Site("chaos");
                var mailServer = new MailServer(site.ownHost());
                var cluster = RealCluster.prepare(site.folder(), site.places(), options(mailServer))
                        .started();
                var calls = new PatientCalls(cluster)) {
            boolean well = false;
            try {
                var report = run(site, cluster, calls, mailServer);
                well = report.broken().isEmpty();
                return report;
            } finally {
                if (!well) {
                    System.err.println(cluster.tailOfLogs());
                }
            }
        }
    }

    private static List<String> options(MailServer mailServer) {
        return List.of("--sample-data", "--mail-server", mailServer.url(), "--mail-from", "seats@" + DueMails.DOMAIN);
    }

    private Report run(Site site, RealCluster cluster, PatientCalls calls, MailServer mailServer) {
        var order = new ArrayList<>(settings.faults());
        Collections.shuffle(order, new Random(settings.seed()));
        var trouble = new Trouble(cluster, site, new Random(settings.seed()), order);
        String staff = cluster.operatorToken();
        var opening = CompletableFuture.supplyAsync(
                () -> new Desk(calls, staff, DeskClients.rounds(settings.lasts())), Thread::startVirtualThread);
        var annex = Annex.open(calls, staff);
        var desk = opening.join();
        var receipts = new Receipts();
        var ledger = new Ledger();
        var dueMails = new DueMails();
        var clients = new ArrayList<>(startClients(cluster));
        clients.addAll(
                new AnnexClients(annex, calls, receipts).start(settings.lasts(), settings.slowdown(), () -> over));
        clients.addAll(new DeskClients(desk, ledger, dueMails).start(settings.lasts(), () -> over));
        trouble.stirFor(settings.lasts());
        trouble.healAll();
        var broken = new ArrayList<>(trouble.broken());
        awaitWrites();
        over = true;
        clients.forEach(ChaosRun::join);
        broken.addAll(desk.awaitMails(() -> dueMails.haveArrived(mailServer.received())));
        var views = cluster.awaitSameState();
        if (views.stream().map(GetStatusResponse::getStateHash).distinct().count() != 1) {
            broken.add("hashes of the state differ: " + views);
        }
        var ends = cluster.nodes().stream()
                .map(node -> atTheEnd(node, cluster.operator(node)))
                .toList();
        broken.addAll(board.strange());
        var verdict = Checker.check(board.history(), board.horizon(), ends);
        broken.addAll(verdict.broken());
        broken.addAll(receipts.check(annex.heldByEachNode(calls)));
        broken.addAll(ledger.check(desk.heldByEachNode()));
        var mails = mailServer.received();
        broken.addAll(dueMails.check(mails));
        var counts = new ArrayList<>(receipts.lines());
        counts.addAll(List.of(ledger.line(), dueMails.line(mails)));
        return new Report(lines(trouble, verdict, views, counts), broken);
    }

    private List<Thread> startClients(RealCluster cluster) {
        var ways = new ChaosClient.Ways(cluster::operators, () -> over, thinks());
        return IntStream.range(0, CLIENTS)
                .mapToObj(i -> new ChaosClient("c" + i, board, new Random(settings.seed() + i + 1), ways))
                .map(client -> Thread.ofPlatform().name("client").start(client))
                .toList();
    }

    // Returns a think time that keeps the run below {@link #PAST_SHOWN_MAX}. At most a third of the calls are
    // reservations, fewer than half of those succeed, and they are spread over ten seats.
    private Duration thinks() {
        double reservationsPerSecond =
                (double) PAST_SHOWN_MAX * Board.SEATS / settings.lasts().toSeconds();
        double callsPerSecondMax = reservationsPerSecond * 3;
        return Duration.ofMillis(Math.max(10L * settings.slowdown(), (long) (2000 * CLIENTS / callsPerSecondMax)));
    }

    private void awaitWrites() {
        long before = board.writes();
        await("writes go on after all is healed")
                .atMost(Duration.ofSeconds(60))
                .until(() -> board.writes() > before + 50);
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
    private List<FinalState.Held> atTheEnd(RealNode node, NodeClient client) {
        var read = new FinalRead(node, client, Duration.ofSeconds(60));
        var held = new ArrayList<FinalState.Held>();
        for (int seat = 1; seat <= Board.SEATS; seat++) {
            int number = seat;
            long start = System.nanoTime();
            var answer = read.ask(new Asking.Question(seat, new Ask.Listing(), ""));
            board.add(
                    new Call("end", seat, start, System.nanoTime(), new Ask.Listing(), answer.told(), answer.index()));
            Asking.all(client.within(Duration.ofSeconds(30)), seat)
                    .forEach(booking -> held.add(new FinalState.Held(number, booking)));
        }
        return held;
    }

    private List<String> lines(
            Trouble trouble, Checker.Verdict verdict, List<GetStatusResponse> views, List<String> counts) {
        var lines = new ArrayList<String>();
        lines.add("seed: " + settings.seed());
        lines.add("calls: " + board.calls() + ", of them writes answered: " + board.writes() + ", outcomes unknown: "
                + board.unknown());
        lines.addAll(counts);
        lines.add("faults: " + trouble.counts());
        lines.add("entries: " + views.getFirst().getLastIndex() + ", state hash on all nodes: "
                + views.getFirst().getStateHash());
        lines.add("verdict: " + verdict.text());
        return lines;
    }
}
