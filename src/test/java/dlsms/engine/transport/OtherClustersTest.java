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
class OtherClustersTest {

    private final SortedMap<NodeId, InetSocketAddress> members = new TreeMap<>();
    private List<Member> all = List.of();

    private void threeMembers() {
        for (String name : List.of("n1", "n2", "n3")) {
            members.put(new NodeId(name), FreePorts.address());
        }
        all = members.entrySet().stream()
                .map(each -> new Member(each.getKey(), each.getValue(), members))
                .toList();
    }

    @AfterEach
    void close() {
        all.forEach(Member::close);
    }

    @Test
    void nodeRefusedByAMajorityIsOutvoted() {
        threeMembers();
        all.get(0).clusterId = Optional.of("c1");
        all.get(1).clusterId = Optional.of("c2");
        all.get(2).clusterId = Optional.of("c2");
        all.forEach(Member::start);

        var outvoted = all.get(0).links.outvoted();

        assertThat(outvoted.orTimeout(20, TimeUnit.SECONDS).join()).isEqualTo("c2");
        assertThat(all.get(1).links.outvoted()).isNotDone();
        assertThat(all.get(2).links.outvoted()).isNotDone();
    }

    @Test
    void nodesOfASupersededClusterAreNotifiedAndCannotOutvoteTheNewOne() {
        threeMembers();
        all.get(0).clusterId = Optional.of("c2");
        all.get(0).formerClusterIds = List.of("c1");
        all.get(1).clusterId = Optional.of("c1");
        all.get(2).clusterId = Optional.of("c1");
        all.forEach(Member::start);

        var leftBehind = all.get(1).links.succeeded();

        assertThat(leftBehind.orTimeout(20, TimeUnit.SECONDS).join()).isEqualTo("c1");
        assertThat(all.get(0).links.outvoted()).isNotDone();
        assertThat(all.get(0).links.succeeded()).isNotDone();
    }

    @Test
    void nodeIsOutvotedOnlyByAMajorityFromOneCluster() {
        for (String name : List.of("n1", "n2", "n3", "n4", "n5")) {
            members.put(new NodeId(name), FreePorts.address());
        }
        var limits = TransportSettings.Limits.of(1 << 20, 1 << 20);
        var memberAddresses =
                new MemberAddresses(new TransportSettings(new NodeId("n5"), members, Optional::empty, limits));
        var others = new OtherClusters(memberAddresses);

        others.refusedBy(new NodeId("n1"), "c1");
        others.refusedBy(new NodeId("n2"), "c2");
        others.refusedBy(new NodeId("n3"), "c1");
        others.refusedBy(new NodeId("n3"), "c1");
        assertThat(others.outvoted()).isNotDone();

        others.refusedBy(new NodeId("n9"), "c1");
        assertThat(others.outvoted()).as("n9 is no member").isNotDone();

        others.refusedBy(new NodeId("n4"), "c1");
        assertThat(others.outvoted()).isCompletedWithValue("c1");
    }
}
