package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.engine.port.Clock;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.port.StateReport;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.process.FreePorts;
import dlsms.wire.raft.RaftServiceGrpc;
import dlsms.wire.raft.VoteResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the links of n1 follow its membership. The other nodes are fakes that only accept connections. */
class MembersTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final NodeId N4 = new NodeId("n4");

    private final SortedMap<NodeId, InetSocketAddress> addresses = new TreeMap<>();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<NodeId> lost = new CopyOnWriteArrayList<>();
    private final IoLoop io = new IoLoop();
    private PeerLinks links;
    private BlockableProxy valve;

    @BeforeEach
    void start() throws IOException {
        for (NodeId id : List.of(N1, N2, N3, N4)) {
            addresses.put(id, FreePorts.address());
        }
        var limits = TransportSettings.Limits.of(1 << 20, 1 << 20);
        for (NodeId id : List.of(N2, N3, N4)) {
            var silent = new RaftServiceGrpc.RaftServiceImplBase() {};
            var server = new PeerServer(addresses.get(id), silent.bindService(), io, limits);
            opened.add(server);
            server.start();
        }
        valve = new BlockableProxy(addresses.get(N2));
        opened.add(valve);
        var known = new TreeMap<>(addresses.headMap(N4));
        known.put(N2, valve.address());
        links = new PeerLinks(new TransportSettings(N1, known, Optional::empty, limits), io);
        links.start(new PeerEvents(
                (from, message) -> {},
                lost::add,
                (to, arrived) -> {},
                meta -> {},
                () -> 0,
                report -> {},
                () -> StateReport.NONE));
        await().until(() -> links.isConnected(N2) && links.isConnected(N3));
    }

    @AfterEach
    void close() throws Exception {
        links.close();
        for (AutoCloseable each : opened) {
            each.close();
        }
        io.close();
    }

    @Test
    void addingAMemberConnectsItWithoutAffectingOtherLinks() {
        int before = valve.connections();
        links.updateMembers(membership(N1, N2, N3).with(at(N4, addresses.get(N4))));

        await().until(() -> links.isConnected(N4));
        assertThat(links.isConnected(N2)).isTrue();
        assertThat(valve.connections()).isEqualTo(before);
        assertThat(lost).isEmpty();
    }

    @Test
    void callerThatIsNotYetKnownAsAMemberGetsItsAnswer() {
        List<VoteResponse> answers = new CopyOnWriteArrayList<>();
        links.inboundCalls().register(new InboundCalls.PendingVote(N4, 7, false, new StreamObserver<>() {
            @Override
            public void onNext(VoteResponse answer) {
                answers.add(answer);
            }

            @Override
            public void onError(Throwable cause) {}

            @Override
            public void onCompleted() {}
        }));

        links.send(List.of(new Envelope(N4, new Message.Vote(7, false, true))));

        await().untilAsserted(() ->
                assertThat(answers).extracting(VoteResponse::getTerm).containsExactly(7L));
    }

    @Test
    void memberThatMovedIsFoundAtItsNewAddress() {
        int before = valve.connections();
        links.updateMembers(membership(N1, N2, N3).with(at(N3, valve.address())));
        assertThat(links.isConnected(N3)).isFalse();

        await().until(() -> links.isConnected(N3));
        assertThat(valve.connections()).isGreaterThan(before);
        assertThat(lost).as("its own doing").isEmpty();
    }

    @Test
    void configuredAddressIsUsedIfTheLoggedAddressFails() throws IOException {
        links.updateMembers(membership(N1, N2).with(at(N3, FreePorts.address())));
        assertThat(links.isConnected(N3)).isFalse();

        await().atMost(dlsms.engine.transport.LoopbackNode.TIMEOUT).until(() -> links.isConnected(N3));
        assertThat(links.reachableAddress(N3)).isEqualTo(MemberAddresses.format(addresses.get(N3)));
    }

    @Test
    void selfReportedAddressIsUsedIfTheLoggedAddressFails() throws IOException {
        links.updateMembers(membership(N1, N2, N3).with(at(N4, FreePorts.address())));
        links.memberAddresses()
                .recordCall(N4, MemberAddresses.format(addresses.get(N4)).orElseThrow(), "host:1");

        await().atMost(dlsms.engine.transport.LoopbackNode.TIMEOUT).until(() -> links.isConnected(N4));
        assertThat(links.reachableAddress(N1)).contains("host:1");
    }

    @Test
    void linkToARemovedMemberClosesAfterAGracePeriod() {
        links.updateMembers(membership(N1, N2));
        assertThat(links.isConnected(N3)).isTrue();
        await().atMost(dlsms.engine.transport.LoopbackNode.TIMEOUT).until(() -> !links.isConnected(N3));

        assertThat(links.isConnected(N2)).isTrue();
        assertThat(lost).isEmpty();
        var forwarded = links.forward(N3, new byte[1], Deadline.in(Duration.ofSeconds(1), Clock.system()));
        assertThat(forwarded.join()).isInstanceOf(ProposalOutcome.Refused.class);
    }

    @Test
    void memberAddedAgainWithinTheGracePeriodKeepsItsLink() throws InterruptedException {
        links.updateMembers(membership(N1, N3));
        links.updateMembers(membership(N1, N2, N3));
        int before = valve.connections();
        // Sleep, because there is no event to wait for: a bug would close the link after the grace period.
        Thread.sleep(TransportSettings.Timeouts.DEFAULT.removedPeerGrace().toMillis() + 500);

        assertThat(links.isConnected(N2)).isTrue();
        assertThat(valve.connections()).isEqualTo(before);
    }

    @Test
    void memberAddedAgainAfterItsLinkClosedIsReconnected() {
        links.updateMembers(membership(N1, N3));
        await().atMost(dlsms.engine.transport.LoopbackNode.TIMEOUT).until(() -> !links.isConnected(N2));
        links.updateMembers(membership(N1, N2, N3));
        await().atMost(dlsms.engine.transport.LoopbackNode.TIMEOUT).until(() -> links.isConnected(N2));
    }

    /** A member that returns after a long absence must be reconnected quickly. */
    @Test
    void unreachableMemberIsRetriedAboutOnceASecond() throws IOException {
        var attempts = new AtomicInteger();
        var away = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        opened.add(away);
        Thread.ofVirtual().start(() -> refuseAll(away, attempts));
        links.updateMembers(
                membership(N1, N2, N3).with(at(N4, new InetSocketAddress(away.getInetAddress(), away.getLocalPort()))));

        await().atMost(dlsms.engine.transport.LoopbackNode.TIMEOUT).until(() -> attempts.get() >= 18);
        assertThat(links.isConnected(N4)).isFalse();
    }

    private static void refuseAll(ServerSocket server, AtomicInteger attempts) {
        try {
            while (true) {
                server.accept().close();
                attempts.incrementAndGet();
            }
        } catch (IOException e) {
            // The socket was closed because the test is over.
        }
    }

    @Test
    void hostAndPortAddressesAreParsed() {
        assertThat(MemberAddresses.parse("host-1:7001")).contains(InetSocketAddress.createUnresolved("host-1", 7001));
        assertThat(MemberAddresses.parse("[::1]:7001")).contains(InetSocketAddress.createUnresolved("::1", 7001));
        for (String bad : List.of("host", ":7001", "host:", "host:70010", "host:-1", "host:x", "")) {
            assertThat(MemberAddresses.parse(bad)).as(bad).isEmpty();
        }
    }

    private static Member at(NodeId id, InetSocketAddress address) {
        return new Member(id, "127.0.0.1:" + address.getPort(), Member.Role.VOTER, 0);
    }

    /** Returns a membership without addresses, like the founding membership in older logs. */
    private static Membership membership(NodeId... ids) {
        var members = new ArrayList<Member>();
        for (NodeId id : ids) {
            members.add(new Member(id, "", Member.Role.VOTER, 0));
        }
        return new Membership(members);
    }
}
