package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.engine.port.Answer;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Clock;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.NodeId;
import dlsms.process.FreePorts;
import dlsms.wire.raft.ForwardRequest;
import dlsms.wire.raft.ForwardResponse;
import dlsms.wire.raft.RaftServiceGrpc;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests forwarding proposals to a fake leader n2. */
class ForwardLinkTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");

    private final SortedMap<NodeId, InetSocketAddress> members =
            new TreeMap<>(java.util.Map.of(N1, FreePorts.address(), N2, FreePorts.address()));
    private final TransportSettings settings =
            new TransportSettings(N1, members, Optional::empty, TransportSettings.Limits.of(1 << 20, 1 << 20));
    private final Leader leader = new Leader();
    private final IoLoop io = new IoLoop();
    private final PeerLinks links = new PeerLinks(settings, io);
    private PeerServer server;

    @BeforeEach
    void start() throws IOException {
        server = new PeerServer(members.get(N2), leader.bindService(), io, settings.limits());
        server.start();
        links.start(PeerEvents.NONE);
        await().until(() -> links.isConnected(N2));
    }

    @AfterEach
    void close() {
        links.close();
        server.close();
        io.close();
    }

    @Test
    void outOfOrderAnswersAreMatchedToTheirProposals() {
        var first = forward("first", Duration.ofSeconds(20));
        var second = forward("second", Duration.ofSeconds(20));
        await().until(() -> leader.tickets().size() == 2);
        leader.answer(leader.tickets().get(1), new ProposalOutcome.Busy("b"));
        leader.answer(
                leader.tickets().get(0), new AppliedProposal(new LogPosition(1, 1), new Answer.Encoded(new byte[0])));

        assertThat(second.orTimeout(20, TimeUnit.SECONDS).join()).isEqualTo(new ProposalOutcome.Busy("b"));
        assertThat(first.orTimeout(20, TimeUnit.SECONDS).join()).isInstanceOf(AppliedProposal.class);
    }

    @Test
    void sentProposalHasAnUnknownOutcomeWhenTheLinkBreaks() {
        var sent = forward("sent", Duration.ofSeconds(20));
        await().until(() -> leader.tickets().size() == 1);
        server.close();

        assertThat(sent.orTimeout(20, TimeUnit.SECONDS).join()).isInstanceOf(ProposalOutcome.Unknown.class);
        await().until(() -> !links.isConnected(N2));
        assertThat(forward("not sent", Duration.ofSeconds(20)).join()).isInstanceOf(ProposalOutcome.Refused.class);
    }

    @Test
    void unansweredProposalHasAnUnknownOutcomeAtItsDeadline() {
        var sent = forward("sent", Duration.ofSeconds(3));
        assertThat(sent.orTimeout(20, TimeUnit.SECONDS).join()).isInstanceOf(ProposalOutcome.Unknown.class);
        assertThat(leader.tickets()).hasSize(1);
    }

    @Test
    void closingAnswersAllPendingProposals() {
        var sent = forward("sent", Duration.ofSeconds(20));
        await().until(() -> leader.tickets().size() == 1);
        links.close();
        assertThat(sent.join()).isInstanceOf(ProposalOutcome.Unknown.class);
        assertThat(forward("late", Duration.ofSeconds(20))
                        .orTimeout(20, TimeUnit.SECONDS)
                        .join())
                .isInstanceOf(ProposalOutcome.Refused.class);
    }

    @Test
    void proposalsAreBatchedIntoFewerMessages() {
        var answers = new ArrayList<CompletableFuture<ProposalOutcome>>();
        for (int i = 0; i < 5_000; i++) {
            answers.add(forward("p" + i, Duration.ofSeconds(20)));
        }
        await().until(() -> leader.tickets().size() == 5_000);
        assertThat(leader.messages()).isLessThan(2_500);
        leader.tickets().forEach(ticket -> leader.answer(ticket, new ProposalOutcome.Refused("no")));

        assertThat(answers)
                .allSatisfy(answer -> assertThat(
                                answer.orTimeout(20, TimeUnit.SECONDS).join())
                        .isInstanceOf(ProposalOutcome.Refused.class));
    }

    @Test
    void proposalOverTheLimitIsAnsweredAsBusy() {
        for (int i = 0; i < settings.limits().forwardsMax(); i++) {
            forward("p", Duration.ofSeconds(60));
        }
        assertThat(forward("one more", Duration.ofSeconds(60)).join())
                .isEqualTo(new ProposalOutcome.Busy("forwardsMax"));
        assertThat(links.forward(new NodeId("n9"), new byte[0], deadline(Duration.ofSeconds(1)))
                        .join())
                .isInstanceOf(ProposalOutcome.Refused.class);
    }

    private CompletableFuture<ProposalOutcome> forward(String command, Duration timeout) {
        return links.forward(N2, command.getBytes(java.nio.charset.StandardCharsets.UTF_8), deadline(timeout));
    }

    private static Deadline deadline(Duration timeout) {
        return Deadline.in(timeout, Clock.system());
    }

    /** A fake leader that records proposals and answers them when the test says so. */
    private static final class Leader extends RaftServiceGrpc.RaftServiceImplBase {

        private final List<ForwardRequest> received = new CopyOnWriteArrayList<>();
        private volatile StreamObserver<ForwardResponse> answers;

        @Override
        public StreamObserver<ForwardRequest> forward(StreamObserver<ForwardResponse> stream) {
            answers = stream;
            return new StreamObserver<>() {
                @Override
                public void onNext(ForwardRequest request) {
                    received.add(request);
                }

                @Override
                public void onError(Throwable why) {}

                @Override
                public void onCompleted() {}
            };
        }

        int messages() {
            return received.size();
        }

        List<Long> tickets() {
            return received.stream()
                    .flatMap(request -> request.getProposalsList().stream())
                    .map(proposal -> proposal.getTicket())
                    .toList();
        }

        void answer(long ticket, ProposalOutcome result) {
            answers.onNext(ForwardResponse.newBuilder()
                    .addAnswers(WireMessages.encodeAnswer(ticket, result))
                    .build());
        }
    }
}
