package dlsms.chaos;

import static org.awaitility.Awaitility.await;

import dlsms.process.NodeClient;
import dlsms.process.NodeEnvironment;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.process.SlotPool;
import dlsms.wire.library.AddSeatRequest;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.GetSeatRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Measures memory, disk use, restart time and the join of an empty node, on five small nodes after many operations. */
final class LargeStateBenchmark {
    private static final String HEAP = "128m";
    private static final int IN_FLIGHT_MAX = 256;
    private static final int RESERVATIONS_PER_SECOND = 500;
    private static final Duration MEASUREMENT_WINDOW = Duration.ofSeconds(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(300);
    private static final int PROGRESS_REPORTS = 5;
    private static final int EXTRA_SEATS = 50;

    private final RealCluster cluster;
    private final SlotPool pool;
    private final Semaphore inFlight = new Semaphore(IN_FLIGHT_MAX);
    private final AtomicLong errors = new AtomicLong();

    private LargeStateBenchmark(RealCluster cluster) {
        this.cluster = cluster;
        // Add seats, because the sample seats don't have enough free hours in a year.
        IntStream.rangeClosed(1, EXTRA_SEATS).forEach(i -> addSeat());
        this.pool =
                new SlotPool(IntStream.rangeClosed(1, 50 + EXTRA_SEATS).boxed().toList());
    }

    private void addSeat() {
        var request = AddSeatRequest.newBuilder()
                .setBranch("Main Library")
                .setArea("Annexe")
                .setRequestId(UUID.randomUUID().toString())
                .build();
        cluster.operator(cluster.node(0)).operator().addSeat(request);
    }

    /** @param operations the number of reservations plus cancellations; three in four reservations are cancelled */
    static void measure(int operations) {
        var folder = RealCluster.newFolder("million");
        var plain = NodeEnvironment.onLoopback(folder);
        var place = new NodeEnvironment(
                plain.host(), plain.prefix(), new TreeMap<>(java.util.Map.of("DLSMS_HEAP", HEAP)), folder, folder);
        try (var cluster = RealCluster.prepare(
                        folder, Collections.nCopies(ChaosEnvironment.NODES, place), List.of("--sample-data"))
                .startAll()) {
            var million = new LargeStateBenchmark(cluster);
            million.fill(operations);
            million.restart();
            million.joinEmpty();
        }
    }

    private void fill(int operations) {
        printUsage("at the start");
        long begun = System.nanoTime();
        int done = 0;
        for (int part = 1; part <= PROGRESS_REPORTS; part++) {
            int until = (int) ((long) operations * part / PROGRESS_REPORTS);
            // A cancelled reservation counts as two operations.
            for (int number = 0; done < until; number++) {
                boolean cancels = number % 4 != 0;
                operate(cancels);
                done += cancels ? 2 : 1;
            }
            inFlight.acquireUninterruptibly(IN_FLIGHT_MAX);
            inFlight.release(IN_FLIGHT_MAX);
            printUsage("after %,d operations, %,d s, %,d errors"
                    .formatted(done, Duration.ofNanos(System.nanoTime() - begun).toSeconds(), errors.get()));
        }
        cluster.awaitSameState();
    }

    private void operate(boolean cancels) {
        inFlight.acquireUninterruptibly();
        var leader = cluster.operator(cluster.node(0));
        var hour = pool.next();
        var request = hour.reservation().build();
        leader.reserveAsync(request)
                .thenCompose(made -> cancels ? cancel(leader, made.getId()) : CompletableFuture.completedFuture(made))
                .whenComplete((answer, error) -> {
                    inFlight.release();
                    if (error != null) {
                        errors.incrementAndGet();
                    }
                });
    }

    private static CompletableFuture<dlsms.wire.library.Reservation> cancel(NodeClient node, int id) {
        return node.cancelAsync(
                CancelReservationRequest.newBuilder().setReservationId(id).build());
    }

    private RealNode follower() {
        var leader = cluster.awaitLeader();
        return cluster.nodesExcept(leader).getFirst();
    }

    private void restart() {
        var node = follower();
        node.kill();
        long begun = System.nanoTime();
        node.launch();
        node.awaitReady();
        long ready = System.nanoTime();
        await("a read is answered")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> isServing(node));
        System.out.printf(
                "restart of %s: READY after %,d ms, an up-to-date read after %,d ms%n",
                node.id(), (ready - begun) / 1_000_000, (System.nanoTime() - begun) / 1_000_000);
    }

    private boolean isServing(RealNode node) {
        try {
            var client = cluster.operator(node);
            client.reconnect();
            return client.seats()
                    .getSeat(GetSeatRequest.newBuilder().setSeatId(1).build())
                    .hasSeat();
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    private void joinEmpty() {
        var node = follower();
        var others = cluster.nodesExcept(node).stream().map(cluster::operator).toList();
        try (var load = new FixedRateLoad(others, pool, RESERVATIONS_PER_SECOND)) {
            awaitWindow();
            load.takeStatistics();
            awaitWindow();
            System.out.println(RESERVATIONS_PER_SECOND + " reservations/s before: " + load.takeStatistics());
            node.kill();
            RealCluster.deleteContents(node.data());
            long begun = System.nanoTime();
            node.launch();
            node.awaitReady();
            var members = new MembershipAdmin(cluster);
            await("it votes again")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(200))
                    .until(() -> members.ownRole(node).filter("voter"::equals).isPresent());
            FailoverBenchmark.awaitCaughtUp(cluster);
            System.out.printf(
                    "%s with an empty disk has caught up and votes after %,d ms; meanwhile: %s%n",
                    node.id(), (System.nanoTime() - begun) / 1_000_000, load.takeStatistics());
            awaitWindow();
            System.out.println("afterwards: " + load.takeStatistics());
        }
        printUsage("at the end");
    }

    private static void awaitWindow() {
        await().pollDelay(MEASUREMENT_WINDOW)
                .atMost(MEASUREMENT_WINDOW.multipliedBy(2))
                .until(() -> true);
    }

    private void printUsage(String when) {
        System.out.println(when + ":");
        for (var node : cluster.nodes()) {
            System.out.printf(
                    "  %s resident %s, heap %,d MiB, data %,d MiB, entries %,d%n",
                    node.id(),
                    resident(node),
                    heapBytes(node) >> 20,
                    bytes(node.data()) >> 20,
                    cluster.operator(node).status().getLastIndex());
        }
    }

    private static String resident(RealNode node) {
        try (var lines = Files.lines(Path.of("/proc/" + node.pid() + "/status"))) {
            return lines.filter(line -> line.startsWith("VmRSS"))
                    .map(line -> "%,d MiB".formatted(Long.parseLong(line.replaceAll("\\D", "")) >> 10))
                    .findFirst()
                    .orElse("?");
        } catch (IOException e) {
            return "?";
        }
    }

    /** Returns the used heap from the node's metrics, including garbage. */
    private static long heapBytes(RealNode node) {
        var address = String.join(" ", node.outLines()).replaceAll("(?s).* http=([^ ]+) .*", "$1");
        var request = HttpRequest.newBuilder(URI.create("http://" + address + "/metrics"))
                .build();
        try (var client = HttpClient.newHttpClient()) {
            return client.send(request, HttpResponse.BodyHandlers.ofLines())
                    .body()
                    .filter(line -> line.startsWith("jvm_memory_used_bytes") && line.contains("area=\"heap\""))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    // Returns the size of a folder, tolerating files that the running node deletes.
    private static long bytes(Path folder) {
        try (var files = Files.walk(folder)) {
            return files.map(Path::toFile)
                    .mapToLong(file -> file.isFile() ? file.length() : 0)
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
