package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.engine.raft.NodeId;
import dlsms.process.FreePorts;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that a node learns that its data belongs to another cluster, while the other nodes merely refuse it. */
class ClusterMismatchDetectorTest {

    private final SortedMap<NodeId, InetSocketAddress> members = new TreeMap<>();
    private List<LoopbackNode> all = List.of();

    private void threeMembers() {
        for (String name : List.of("n1", "n2", "n3")) {
            members.put(new NodeId(name), FreePorts.address());
        }
        all = members.entrySet().stream()
                .map(each -> new LoopbackNode(each.getKey(), each.getValue(), members))
                .toList();
    }

    @AfterEach
    void close() {
        all.forEach(LoopbackNode::close);
    }

    @Test
    void nodeRefusedByAMajorityIsOutvoted() {
        threeMembers();
        all.get(0).clusterId = Optional.of("c1");
        all.get(1).clusterId = Optional.of("c2");
        all.get(2).clusterId = Optional.of("c2");
        all.forEach(LoopbackNode::start);

        var outvoted = all.get(0).links.foreignMajority();

        assertThat(outvoted.orTimeout(20, TimeUnit.SECONDS).join()).isEqualTo("c2");
        assertThat(all.get(1).links.foreignMajority()).isNotDone();
        assertThat(all.get(2).links.foreignMajority()).isNotDone();
    }

    @Test
    void nodesOfASupersededClusterAreNotifiedAndCannotOutvoteTheNewOne() {
        threeMembers();
        all.get(0).clusterId = Optional.of("c2");
        all.get(0).formerClusterIds = List.of("c1");
        all.get(1).clusterId = Optional.of("c1");
        all.get(2).clusterId = Optional.of("c1");
        all.forEach(LoopbackNode::start);

        var leftBehind = all.get(1).links.superseded();

        assertThat(leftBehind.orTimeout(20, TimeUnit.SECONDS).join()).isEqualTo("c1");
        assertThat(all.get(0).links.foreignMajority()).isNotDone();
        assertThat(all.get(0).links.superseded()).isNotDone();
    }

    @Test
    void nodeIsOutvotedOnlyByAMajorityFromOneCluster() {
        for (String name : List.of("n1", "n2", "n3", "n4", "n5")) {
            members.put(new NodeId(name), FreePorts.address());
        }
        var limits = TransportSettings.Limits.of(1 << 20, 1 << 20);
        var memberAddresses =
                new MemberAddresses(new TransportSettings(new NodeId("n5"), members, Optional::empty, limits));
        var others = new ClusterMismatchDetector(memberAddresses);

        others.onRefused(new NodeId("n1"), "c1");
        others.onRefused(new NodeId("n2"), "c2");
        others.onRefused(new NodeId("n3"), "c1");
        others.onRefused(new NodeId("n3"), "c1");
        assertThat(others.whenInWrongCluster()).isNotDone();

        others.onRefused(new NodeId("n9"), "c1");
        assertThat(others.whenInWrongCluster()).as("n9 is no member").isNotDone();

        others.onRefused(new NodeId("n4"), "c1");
        assertThat(others.whenInWrongCluster()).isCompletedWithValue("c1");
    }
}
