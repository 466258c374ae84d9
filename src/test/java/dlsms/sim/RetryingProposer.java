package dlsms.sim;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.ProposalOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Proposes commands at random nodes, and repeats each until it is applied or its answer is lost. */
final class RetryingProposer {
    private static final long DEADLINE_MICROS = 1_000_000;
    private static final long RETRY_AFTER_MICROS = 1_200_000;

    private final String name;
    private final World world;
    private final History history;
    private final RandomGenerator random;
    private long requestCount;
    private boolean stopped;

    private record PendingCommand(
            String id, byte[] command, long minVisibleIndex, boolean retriesLostAnswer, Consumer<Outcome> callback) {}

    /** @param name the prefix of all request ids */
    RetryingProposer(String name, World world, RandomGenerator dice) {
        this.name = name;
        this.world = world;
        this.history = world.invariants().history();
        this.random = dice;
    }

    void propose(Actor actor, LibraryCommand command, Consumer<Outcome> then) {
        propose(actor, command, false, then);
    }

    /** Proposes a command and retries it even if its answer is lost. Runs {@code then} once, after the first answer. */
    void proposeUntilAnswered(Actor actor, LibraryCommand command, Runnable then) {
        var answered = new AtomicBoolean();
        propose(actor, command, true, outcome -> {
            if (!answered.getAndSet(true)) {
                then.run();
            }
        });
    }

    private void propose(Actor actor, LibraryCommand command, boolean insists, Consumer<Outcome> then) {
        requestCount += 1;
        String id = name + "/" + requestCount;
        world.log().add(name + " asks " + id + ": " + command);
        attempt(new PendingCommand(
                id, CommandCodec.encode(new Request(id, actor, command)), history.minVisibleIndex(), insists, then));
    }

    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    SimulatedNode anyNode() {
        return List.copyOf(world.nodes().values())
                .get(random.nextInt(world.nodes().size()));
    }

    private void attempt(PendingCommand question) {
        SimulatedNode node = anyNode();
        if (stopped) {
            return;
        }
        if (!node.isUp()) {
            retry(question);
            return;
        }
        history.recordAttempt(question.id());
        CompletableFuture<ProposalOutcome> answer = node.propose(question.command(), DEADLINE_MICROS);
        answer.thenAccept(result -> onOutcome(question, result));
        if (question.retriesLostAnswer()) {
            world.timeline().scheduleIn(RETRY_AFTER_MICROS, () -> {
                if (!answer.isDone()) {
                    attempt(question);
                }
            });
        }
    }

    private void retry(PendingCommand question) {
        world.timeline().scheduleIn(random.nextLong(100_000), () -> attempt(question));
    }

    // Handles an answer. Follow-up actions run after the turn that produced the answer.
    private void onOutcome(PendingCommand question, ProposalOutcome result) {
        world.log().add(name + " hears of " + question.id() + ": " + result);
        switch (result) {
            case AppliedProposal applied -> {
                history.recordWrite(question.id(), question.minVisibleIndex());
                Outcome outcome = CommandAnswer.of(applied.answer()).outcome();
                world.timeline()
                        .scheduleIn(
                                random.nextLong(10_000),
                                () -> question.callback().accept(outcome));
            }
            case ProposalOutcome.Refused refused -> {
                history.recordRefusal(question.id());
                retry(question);
            }
            case ProposalOutcome.Busy busy -> {
                history.recordRefusal(question.id());
                retry(question);
            }
            case ProposalOutcome.Unknown unknown -> retry(question);
        }
    }
}
