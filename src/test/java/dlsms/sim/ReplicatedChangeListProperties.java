package dlsms.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.ChangeListPreview;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Changes;
import dlsms.core.rules.Library;
import dlsms.core.rules.LibraryRules;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.ProposalOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * Checks that a list of changes is applied as previewed or not at all, while others write, the request is repeated, and
 * the leader is lost. A model follows only the previews and the other writers' answers, and every node must equal it.
 */
class ReplicatedChangeListProperties {

    private static final int SEATS = 5;
    private static final int RANDOM_ROUNDS = 4;
    private static final int CHANGES_MAX = 5;
    private static final int RETRIES_MAX = 100;
    private static final long RETRY_DELAY_MICROS = 20_000;
    private static final Instant DAY = Instant.parse("2026-06-01T08:00:00Z");

    /** The user whose reservations no invariant of the simulator limits. */
    private static final UserId USER = ClientCommandGenerator.VISITOR;

    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.longs().dontShrink();
    }

    @Property(tries = 40)
    void listIsAppliedAsPreviewedOrNotAtAll(@ForAll("seeds") long seed) {
        var run = new Run(seed);
        run.setUp();
        assertThat(run.playRound(Interference.NONE)).isNotInstanceOf(Outcome.Rejected.class);
        assertThat(run.playRound(Interference.CANCELS_LISTED)).isEqualTo(Refusal.PREVIEW_OUTDATED.rejected());
        for (int round = 0; round < RANDOM_ROUNDS; round++) {
            run.playRound(Interference.RANDOM);
        }
    }

    /** What other writers do between the preview and the list. */
    private enum Interference {
        NONE,
        CANCELS_LISTED,
        RANDOM
    }

    /** What the preview and the desk show of a reservation. */
    private record Place(SeatId seat, Slot slot) {

        static Place of(Reservation reservation) {
            return new Place(reservation.seat(), reservation.slot());
        }
    }

    /** A request with all its attempts. */
    private record Write(byte[] request, List<CompletableFuture<ProposalOutcome>> attempts) {

        List<CommandAnswer> answers() {
            return attempts.stream()
                    .map(attempt -> attempt.getNow(null))
                    .filter(AppliedProposal.class::isInstance)
                    .map(applied -> CommandAnswer.of(((AppliedProposal) applied).answer()))
                    .toList();
        }

        CommandAnswer answer() {
            return answers().getFirst();
        }
    }

    private static final class Run {

        private final ControlledCluster cluster;
        private final Random dice;
        private final List<Place> model = new ArrayList<>();
        private int requestCount;

        Run(long seed) {
            cluster = ControlledCluster.of(3, seed, Fault.DUPLICATION, Fault.REORDERING);
            dice = new Random(seed);
        }

        void setUp() {
            cluster.leader();
            finish(send(new LibraryCommand.RaiseLevel(Level.NEWEST, 0)));
            for (int user = 1; user <= USER.value(); user++) {
                finish(send(new LibraryCommand.Register("S" + user, "Student", "hash", Role.STUDENT)));
            }
            for (int seat = 1; seat <= SEATS; seat++) {
                finish(send(new LibraryCommand.AddSeat("Main", "Hall", false, false, false)));
            }
        }

        /** Returns the outcome of the list. */
        Outcome playRound(Interference interference) {
            while (model.size() < 2 * CHANGES_MAX) {
                follow(finish(send(reserveAnywhere())).outcome());
            }
            cluster.awaitApplied(cluster.all());
            LibraryState state = anyNode().state();
            List<Reservation> open = state.reservationsOf(USER);
            List<ChangeReservations.Change> changes;
            ChangeListPreview preview;
            do {
                changes = Changes.random(open, SEATS, CHANGES_MAX, dice);
                preview = new LibraryRules(Policy.DEFAULT)
                        .preview(
                                state,
                                Library.STAFF,
                                cluster.world().invariants().timing().now(),
                                new ChangeReservations(changes));
            } while (interference == Interference.CANCELS_LISTED
                    && preview.allowed().isEmpty());

            List<Write> writes = new ArrayList<>();
            if (interference == Interference.CANCELS_LISTED) {
                writes.add(send(new LibraryCommand.Cancel(
                        preview.allowed().getFirst().before().id())));
                finish(writes.getFirst());
            }
            for (int others = interference == Interference.RANDOM ? dice.nextInt(4) : 0; others > 0; others--) {
                writes.add(send(
                        dice.nextBoolean()
                                ? reserveAnywhere()
                                : new LibraryCommand.Cancel(
                                        open.get(dice.nextInt(open.size())).id())));
            }
            cluster.advance(dice.nextLong(20_000));
            Write list = send(new ChangeReservations(changes, preview.token()));
            writes.add(list);
            loseLeaderAndRetry(list);
            writes.forEach(this::finish);
            retry(list);

            writes.sort(Comparator.comparingLong(write -> write.answer().index()));
            for (Write write : writes) {
                if (write == list) {
                    follow(preview, list.answer().outcome());
                } else {
                    follow(write.answer().outcome());
                }
            }
            cluster.awaitApplied(cluster.all());
            assertThat(list.answers())
                    .extracting(CommandAnswer::outcome)
                    .containsOnly(list.answer().outcome());
            for (SimulatedNode node : cluster.all()) {
                assertThat(node.state().reservationsOf(USER)).map(Place::of).containsExactlyInAnyOrderElementsOf(model);
            }
            return list.answer().outcome();
        }

        private void loseLeaderAndRetry(Write list) {
            SimulatedNode leader = cluster.leader();
            cluster.advance(dice.nextLong(5_000));
            if (dice.nextBoolean()) {
                leader.crash();
            } else {
                cluster.isolate(leader);
            }
            SimulatedNode successor = cluster.leaderAmong(cluster.allBut(leader));
            list.attempts().add(cluster.propose(successor, list.request()));
            cluster.heal();
            if (!leader.isUp()) {
                leader.start();
            }
        }

        private void follow(ChangeListPreview preview, Outcome outcome) {
            if (outcome instanceof Outcome.Rejected) {
                assertThat(outcome).isEqualTo(Refusal.PREVIEW_OUTDATED.rejected());
                return;
            }
            for (ChangeListPreview.Allowed change : preview.allowed()) {
                assertThat(model.remove(Place.of(change.before()))).isTrue();
                if (change.after().status().isOpen()) {
                    model.add(Place.of(change.after()));
                }
            }
        }

        private void follow(Outcome outcome) {
            if (outcome instanceof Outcome.Reserved(Reservation made)) {
                model.add(Place.of(made));
            } else if (outcome instanceof Outcome.Cancelled(Reservation cancelled)) {
                assertThat(model.remove(Place.of(cancelled))).isTrue();
            }
        }

        private LibraryCommand reserveAnywhere() {
            Instant start = DAY.plus(Duration.ofHours(dice.nextInt(6)));
            return new LibraryCommand.Reserve(
                    USER, new SeatId(dice.nextInt(1, SEATS + 1)), new Slot(start, start.plus(Duration.ofHours(1))));
        }

        private Write send(LibraryCommand command) {
            requestCount += 1;
            var write = new Write(
                    CommandCodec.encode(new Request("r" + requestCount, Library.STAFF, command)), new ArrayList<>());
            write.attempts().add(cluster.propose(anyNode(), write.request()));
            return write;
        }

        /** Repeats the request until it is answered. */
        private CommandAnswer finish(Write write) {
            for (int retries = 0; retries < RETRIES_MAX && write.answers().isEmpty(); retries++) {
                retry(write);
            }
            return write.answer();
        }

        private void retry(Write write) {
            CompletableFuture<ProposalOutcome> attempt = cluster.propose(cluster.leader(), write.request());
            write.attempts().add(attempt);
            cluster.await("an outcome", attempt::isDone);
            cluster.advance(RETRY_DELAY_MICROS);
        }

        private SimulatedNode anyNode() {
            return cluster.all().get(dice.nextInt(cluster.all().size()));
        }
    }
}
