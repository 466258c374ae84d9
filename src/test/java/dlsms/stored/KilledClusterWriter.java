package dlsms.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.process.NodeClient;
import dlsms.process.NodeEnvironment;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.process.ReleasedVersion;
import dlsms.stored.KilledCluster.Acknowledged;
import dlsms.wire.library.AddSeatRequest;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.RegisterRequest;
import dlsms.wire.library.Reservation;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;

/** Generates a {@link KilledCluster}. It uses only the original API, which every release has. */
final class KilledClusterWriter {

    /** The log keeps the members' addresses, and a copy tries them too. No other test listens on this host. */
    private static final String HOST = "127.0.7.1";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int SEATS = 12;
    private static final int USERS = 6;
    private static final int DAYS_AHEAD = 100;

    private final RealCluster cluster;
    private final LocalDateTime firstStart =
            LocalDate.now(ZoneOffset.UTC).plusDays(DAYS_AHEAD).atStartOfDay();
    private final Map<Integer, Acknowledged> acknowledged = new ConcurrentSkipListMap<>();
    private int requests;

    private KilledClusterWriter(RealCluster cluster) {
        this.cluster = cluster;
    }

    static void write(ReleasedVersion version, Path fixture) {
        Path home = version.home();
        Path folder = RealCluster.newFolder("KilledCluster");
        var place = new NodeEnvironment(HOST, List.of(), new TreeMap<>(), folder, folder);
        // From level 7, registration is off by default.
        List<String> options = version.level >= 7 ? List.of("--passwords=everybody") : List.of();
        try (var cluster =
                RealCluster.prepare(folder, Collections.nCopies(KilledCluster.NODES.size(), place), options)) {
            cluster.nodes().forEach(node -> cluster.switchVersion(node, home));
            cluster.startAll();
            var writer = new KilledClusterWriter(cluster);
            writer.addSeatsAndUsers(version.level);
            writer.killUnderLoad();
            cluster.nodes().forEach(node -> FixtureCache.copyData(node.data(), fixture.resolve(node.id())));
            FixtureCache.writeJson(fixture.resolve(KilledCluster.LEDGER_FILE), writer.acknowledged.values());
            assertLagAndUnappliedEntries(cluster, version.level);
        }
    }

    private void addSeatsAndUsers(int level) {
        await("all nodes are at level " + level)
                .atMost(TIMEOUT)
                .until(() -> cluster.operators().stream()
                        .allMatch(operator -> operator.status().getLevel() == level));
        NodeClient operator = cluster.operator(cluster.awaitLeader());
        for (int seat = 1; seat <= SEATS; seat++) {
            var request = AddSeatRequest.newBuilder().setBranch("Main").setArea("Hall");
            request.setRequestId("seat-" + seat);
            retry(() -> operator.operator().addSeat(request.build()));
        }
        for (int user = 1; user <= USERS; user++) {
            var request = RegisterRequest.newBuilder().setStudentId("S" + user).setName("Student " + user);
            request.setPassword("walnut lantern quietly").setRequestId("user-" + user);
            retry(() -> operator.accounts().register(request.build()));
        }
    }

    private void killUnderLoad() {
        for (int lagging = 0; lagging < 2; lagging++) {
            reserveAndCancel();
            follower(cluster.awaitLeader()).kill();
        }
        reserveAndCancel();
        leaveUnappliedEntries();
        cluster.nodes().forEach(RealNode::kill);
    }

    private RealNode follower(RealNode leader) {
        return cluster.nodesExcept(leader).stream()
                .filter(RealNode::isRunning)
                .findFirst()
                .orElseThrow();
    }

    /** Reserves all seats for three more hours, and cancels one of these reservations. */
    private void reserveAndCancel() {
        int goal = acknowledged.size() + 3 * SEATS;
        await("reservations are acknowledged").atMost(TIMEOUT).until(() -> {
            reserveAllSeats(cluster.awaitLeader()).join();
            return acknowledged.size() >= goal;
        });
        int id = Collections.max(acknowledged.keySet());
        var request = CancelReservationRequest.newBuilder().setReservationId(id).setRequestId("cancel-" + id);
        record(retry(() ->
                        cluster.operator(cluster.awaitLeader()).reservations().cancelReservation(request.build()))
                .getReservation());
    }

    /**
     * Sends a request for each seat at once. Each user asks for two seats at the same time, which only the rules of
     * some releases allow, so a node that decided the log by other rules would lose reservations.
     */
    private CompletableFuture<Void> reserveAllSeats(RealNode node) {
        LocalDateTime start = firstStart.plusHours(requests / SEATS);
        var answers = new ArrayList<CompletableFuture<?>>();
        for (int seat = 1; seat <= SEATS; seat++) {
            var request = CreateReservationRequest.newBuilder()
                    .setUserId(1 + seat % USERS)
                    .setSeatId(seat)
                    .setStartTime(start.toString())
                    .setEndTime(start.plusHours(1).toString())
                    .setRequestId("reserve-" + requests++);
            answers.add(cluster.operator(node)
                    .reserveAsync(request.build())
                    .thenAccept(this::record)
                    .exceptionally(unacknowledged -> null));
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new));
    }

    private void record(Reservation answer) {
        acknowledged.put(
                answer.getId(),
                new Acknowledged(
                        answer.getId(),
                        answer.getUserId(),
                        answer.getSeatId(),
                        answer.getStartTime(),
                        answer.getEndTime(),
                        answer.getStatus().equals("CANCELLED")));
    }

    /**
     * Freezes one of the three remaining nodes, so that the leader appends reservations that it can't commit. Tries
     * again if the leader steps down before they arrive.
     */
    private void leaveUnappliedEntries() {
        await("the leader has entries that it can't commit").atMost(TIMEOUT).until(() -> {
            cluster.awaitSameState();
            RealNode leader = cluster.awaitLeader();
            RealNode frozen = follower(leader);
            frozen.signal("STOP");
            reserveAllSeats(leader);
            GetStatusResponse status = await("the leader steps down")
                    .atMost(TIMEOUT)
                    .until(
                            cluster.operator(leader)::status,
                            view -> !view.getLeaderId().equals(leader.id()));
            if (status.getLastIndex() > status.getAppliedIndex()) {
                return true;
            }
            frozen.signal("CONT");
            return false;
        });
    }

    private static void assertLagAndUnappliedEntries(RealCluster cluster, int level) {
        List<FolderContent> folders = cluster.nodes().stream()
                .map(node -> FolderContent.of(node.data()))
                .sorted(Comparator.comparingLong(FolderContent::appliedIndex))
                .toList();
        long highest = folders.getLast().appliedIndex();
        assertThat(folders).extracting(FolderContent::level).containsOnly(level);
        assertThat(folders.subList(0, 2)).allMatch(lagging -> lagging.appliedIndex() < highest - SEATS);
        assertThat(folders).anyMatch(each -> each.appliedIndex() == highest && each.unappliedReservations() > 0);
    }

    /** Repeats a call that may meet an election. */
    private static <R> R retry(Callable<R> call) {
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .ignoreException(StatusRuntimeException.class)
                .until(call, answer -> true);
    }
}
