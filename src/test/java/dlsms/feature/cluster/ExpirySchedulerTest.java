package dlsms.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.core.storage.MemoryLibraryRecords;
import dlsms.core.storage.MemoryLogStore;
import dlsms.core.storage.NewestLevel;
import dlsms.engine.node.NoOpDisk;
import dlsms.engine.node.Node;
import dlsms.engine.node.NodeSettings;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.NodePorts;
import dlsms.engine.port.Peers;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import dlsms.service.AdjustableClock;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that only a leader whose leadership a majority has confirmed expires reservations. */
class ExpirySchedulerTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");

    private final AdjustableClock clock = new AdjustableClock();
    private final LibraryMachine machine =
            new LibraryMachine(NewestLevel.in(new MemoryLibraryRecords()), Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
    private final Outgoing sent = new Outgoing();
    private final Node node = Node.simulated(
            NodeSettings.of(
                    new RaftSettings(N1, new TreeSet<>(List.of(N1, N2, N3)), 40, 2, RaftSettings.Limits.DEFAULT)),
            new NodePorts(new MemoryLogStore(), new NoOpDisk(), machine, sent, clock),
            new SplittableRandom(1));
    private final Gateway gateway = new Gateway(node, machine);
    private final ExpiryScheduler sweeper = new ExpiryScheduler(gateway);
    private final Thread sweep = Thread.ofPlatform().daemon().unstarted(sweeper::expireIfDue);

    @AfterEach
    void close() {
        sweep.interrupt();
        sweeper.close();
        gateway.close();
    }

    @Test
    void confirmedLeaderExpiresOverdueReservations() {
        createOverdueReservation();
        startSweep();
        await().until(() -> {
            confirm();
            return machine.state()
                    .reservation(new ReservationId(1))
                    .map(Reservation::status)
                    .isEmpty();
        });
        assertThat(machine.readPastReservation(new ReservationId(1)))
                .map(Reservation::status)
                .contains(Reservation.Status.NO_SHOW);
    }

    @Test
    void unconfirmedLeaderProposesNothing() throws InterruptedException {
        createOverdueReservation();
        long last = node.status().last().index();
        startSweep();
        for (int i = 0; i < 5; i++) {
            node.advance();
        }
        assertThat(node.isLeader()).as("as far as it knows").isTrue();
        assertThat(node.status().last().index()).isEqualTo(last);

        long term = node.status().term();
        node.receive(N2, new Message.Append(term + 1, node.status().last(), 0, List.of(), last, 0));
        node.advance();
        node.receive(N2, new Message.ReadGranted(term + 1, 1, last));
        for (int i = 0; i < 5; i++) {
            node.advance();
            sweep.join(100); // time to propose, if it wrongly does
        }
        assertThat(node.status().last().index()).isEqualTo(last);
        assertThat(sent.forwarded).isZero();
    }

    /** Returns when the sweep waits for the node, which only this thread advances. */
    private void startSweep() {
        sweep.start();
        await().until(() -> sweep.getState() == Thread.State.WAITING);
    }

    private void createOverdueReservation() {
        elect();
        Instant now = clock.now();
        propose(new LibraryCommand.Register("S1", "Ann", "hash", Role.STUDENT));
        propose(new LibraryCommand.AddSeat("Main", "Silent", true, false, false));
        propose(new LibraryCommand.Reserve(
                new UserId(1), new SeatId(1), new Slot(now.plusSeconds(60), now.plusSeconds(3_600))));
        assertThat(machine.nextTickAt()).isPresent();
        clock.advance(Duration.ofMinutes(30));
        await().until(() -> {
            confirm(); // until the leader has read the other clocks
            return Math.abs(node.view().clock().offsetMicros()) < 60_000_000;
        });
    }

    private void elect() {
        await().until(() -> {
            node.advance();
            sent.asked()
                    .forEach(asked -> node.receive(
                            N2,
                            new Message.Vote(
                                    asked.term(), asked.reason() == Message.RequestVote.Reason.PRE_VOTE, true)));
            return node.isLeader();
        });
        confirm();
    }

    private void propose(LibraryCommand command) {
        var proposed = node.propose(
                CommandCodec.encode(new Request("", Actor.SYSTEM, command)), Deadline.in(Duration.ofMinutes(1), clock));
        node.advance();
        await().until(() -> {
            confirm();
            return proposed.isDone();
        });
    }

    /** Acknowledges, on behalf of n2, all appends that were sent to it. */
    private void confirm() {
        node.advance();
        sent.appended().forEach(append -> {
            long match = append.entries().isEmpty()
                    ? append.previous().index()
                    : append.entries().getLast().index();
            node.receive(N2, new Message.Appended(append.term(), match, append.round()));
        });
        node.advance();
    }

    /** Collects the messages that are sent to n2. */
    private final class Outgoing implements Peers {

        private final List<Message> messages = new CopyOnWriteArrayList<>();
        private volatile int forwarded;

        @Override
        public void send(List<Envelope> envelopes) {
            envelopes.stream()
                    .filter(envelope -> envelope.to().equals(N2))
                    .forEach(envelope -> messages.add(envelope.message()));
        }

        List<Message.RequestVote> asked() {
            return taken(Message.RequestVote.class);
        }

        List<Message.Append> appended() {
            return taken(Message.Append.class);
        }

        private <M extends Message> List<M> taken(Class<M> kind) {
            var found =
                    messages.stream().filter(kind::isInstance).map(kind::cast).toList();
            messages.clear();
            return found;
        }

        @Override
        public CompletableFuture<ProposalOutcome> forward(NodeId leader, byte[] command, Deadline deadline) {
            forwarded++;
            return CompletableFuture.completedFuture(new ProposalOutcome.Refused("not here"));
        }

        @Override
        public CompletableFuture<ClockReport> readClock(NodeId peer) {
            return CompletableFuture.completedFuture(new ClockReport(clock.wallMicros(), true));
        }

        @Override
        public void sendSnapshot(NodeId to) {}

        @Override
        public void updateMembers(Membership membership) {}
    }
}
