package dlsms.stored;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.process.NodeClient;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.process.ReleasedVersion;
import dlsms.wire.library.GetUserReservationsRequest;
import dlsms.wire.library.ReservationDetail;
import java.nio.file.Path;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The folders of five nodes, n1 to n5, that a release wrote until it was killed under load. Two nodes lag behind, and
 * the node that has applied the most has unapplied reservations in its log.
 */
public final class KilledCluster {

    public static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

    static final String LEDGER_FILE = "acknowledged.json";

    private final Path folder;

    /** @param isCancelled whether its cancellation was acknowledged too; no other cancellation was sent */
    public record Acknowledged(int id, int user, int seat, String start, String end, boolean isCancelled) {}

    private KilledCluster(Path folder) {
        this.folder = folder;
    }

    /** Returns the fixture of this release. It is generated again each month, so its reservations are always ahead. */
    public static KilledCluster of(ReleasedVersion version) {
        return new KilledCluster(FixtureCache.get(
                "cluster-" + YearMonth.now(ZoneOffset.UTC),
                version,
                List.of(KilledClusterWriter.class),
                folder -> KilledClusterWriter.write(version, folder)));
    }

    /** Returns a cluster of the current version on free ports, with a copy of the folders. No node is started. */
    public RealCluster prepareCopy(String name) {
        RealCluster cluster = RealCluster.prepare(name, NODES.size(), List.of());
        for (RealNode node : cluster.nodes()) {
            copyTo(node.id(), node.data());
        }
        return cluster;
    }

    /** Copies the data folder of one node. */
    public void copyTo(String node, Path data) {
        FixtureCache.copyData(folder.resolve(node), data);
    }

    public List<Acknowledged> acknowledged() {
        return List.of(FixtureCache.readJson(folder.resolve(LEDGER_FILE), Acknowledged[].class));
    }

    /** Asserts that a node has every reservation and cancellation that the release acknowledged. */
    public void assertAcknowledgedWritesAreOn(NodeClient operator) {
        List<Acknowledged> expected = acknowledged();
        IntStream users = expected.stream().mapToInt(Acknowledged::user).distinct();
        List<Acknowledged> found = users.mapToObj(user ->
                        GetUserReservationsRequest.newBuilder().setUserId(user).build())
                .flatMap(request -> operator.reservations().getUserReservations(request).getReservationsList().stream())
                .filter(reservation -> List.of("CONFIRMED", "CANCELLED").contains(reservation.getStatus()))
                .map(KilledCluster::describe)
                .toList();
        assertThat(found).containsAll(expected).doesNotHaveDuplicates();
    }

    private static Acknowledged describe(ReservationDetail reservation) {
        return new Acknowledged(
                reservation.getId(),
                reservation.getUserId(),
                reservation.getSeatId(),
                reservation.getStartTime(),
                reservation.getEndTime(),
                reservation.getStatus().equals("CANCELLED"));
    }
}
