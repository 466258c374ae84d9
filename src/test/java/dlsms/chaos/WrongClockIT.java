package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.process.NodeClient;
import dlsms.process.NodeEnvironment;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.tier.Tier;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.GetReservationRequest;
import dlsms.wire.library.TransferLeadershipRequest;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a leader with a wrong clock releases no seat early and still allows reserving a seat for now. */
@Tier.Release
class WrongClockIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final long HOUR_MICROS = Duration.ofHours(1).toNanos() / 1_000;
    private static final Duration GRACE = Duration.ofMinutes(15);

    private final Path folder = RealCluster.newFolder("WrongClockIT");
    private final List<SyscallFaults> knobs = IntStream.range(0, 3)
            .mapToObj(i -> new SyscallFaults(folder.resolve("knobs").resolve("n" + i)))
            .toList();
    private Optional<RealCluster> cluster = Optional.empty();

    @BeforeEach
    void start() {
        Optional<Path> library = SyscallFaults.build(folder);
        if (library.isEmpty()) {
            System.err.println("SKIPPED: WrongClockIT. It needs gcc.");
        }
        assumeTrue(library.isPresent());
        knobs.get(2).set(SyscallFaults.Setting.CLOCK_MICROS, HOUR_MICROS);
        List<NodeEnvironment> places = knobs.stream()
                .map(each -> new NodeEnvironment(
                        "127.0.0.1",
                        List.of(),
                        new TreeMap<>(each.environment(library.get(), folder.toAbsolutePath())),
                        folder,
                        folder))
                .toList();
        cluster = Optional.of(
                RealCluster.prepare(folder, places, List.of("--sample-data")).startAll());
    }

    @AfterEach
    void close() {
        cluster.ifPresent(RealCluster::close);
    }

    @Test
    void leaderWithAWrongClockDoesNotReleaseReservationsEarly() {
        RealNode wrong = cluster().node(2);
        Instant now = Instant.now();
        int kept = reserve(1, now.plus(Duration.ofMinutes(30)));
        lead(wrong);

        assertThat(reservationThatFallsDueIsReleased(2)).isTrue();
        assertThat(status(kept)).isEqualTo("CONFIRMED");
        reserve(3, Instant.now());

        var clocks = cluster().operators().stream().map(NodeClient::status).toList();
        assertThat(clocks).allMatch(each -> each.getClocksAgree().equals("yes"));
        assertThat(clocks.get(2).getClockOffsetMillis()).isBetween(3_590_000L, 3_610_000L);
        assertThat(clocks.get(0).getClockOffsetMillis()).isBetween(-10_000L, 10_000L);
        await("it says so")
                .atMost(SOON)
                .until(() -> wrong.tailOfLog(1_000).lines().anyMatch(line -> line.contains("event=clock-off node=n3")));

        knobs.get(2).set(SyscallFaults.Setting.CLOCK_MICROS, -48 * HOUR_MICROS);
        assertThat(reservationThatFallsDueIsReleased(4))
                .as("by a clock that has jumped back two days")
                .isTrue();
        assertThat(status(kept)).isEqualTo("CONFIRMED");
    }

    private RealCluster cluster() {
        return cluster.orElseThrow();
    }

    private void lead(RealNode node) {
        await(node.id() + " leads").atMost(SOON).ignoreExceptions().until(() -> {
            RealNode leader = cluster().awaitLeader();
            if (leader == node) {
                return true;
            }
            cluster()
                    .operator(leader)
                    .operator()
                    .transferLeadership(TransferLeadershipRequest.newBuilder()
                            .setTo(node.id())
                            .build());
            return false;
        });
    }

    /** Returns whether a due reservation is released. The same tick would also release any that is wrongly due. */
    private boolean reservationThatFallsDueIsReleased(int seat) {
        int due = reserve(seat, Instant.now().minus(GRACE).plusSeconds(2));
        await("its time has come").atMost(SOON).until(() -> status(due).equals("NO_SHOW"));
        return true;
    }

    /** Reserves the seat, retrying if the leader changes, which can happen on a busy machine. */
    private int reserve(int seat, Instant start) {
        var request = CreateReservationRequest.newBuilder()
                .setUserId(1)
                .setSeatId(seat)
                .setStartTime(start.toString())
                .setEndTime(start.plus(Duration.ofHours(3)).toString())
                .setRequestId("seat-" + seat)
                .build();
        return await("seat " + seat + " is reserved")
                .atMost(SOON)
                .ignoreExceptionsMatching(e -> e instanceof StatusRuntimeException failed
                        && failed.getStatus().getCode() == io.grpc.Status.Code.UNAVAILABLE)
                .until(
                        () -> client().reservations()
                                .createReservation(request)
                                .getReservation()
                                .getId(),
                        id -> id > 0);
    }

    private String status(int reservation) {
        var request =
                GetReservationRequest.newBuilder().setReservationId(reservation).build();
        return client().reservations().getReservation(request).getReservation().getStatus();
    }

    private NodeClient client() {
        return cluster().operator(cluster().node(0));
    }
}
