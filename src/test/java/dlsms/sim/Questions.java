package dlsms.sim;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.engine.node.AppliedProposal;
import dlsms.engine.node.ProposalOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Proposes commands at random nodes, and repeats each until it is applied or its answer is lost. */
final class Questions {
    private static final long DEADLINE_MICROS = 1_000_000;
    private static final long PATIENCE_MICROS = 1_200_000;

    private final String name;
    private final World world;
    private final History history;
    private final RandomGenerator dice;
    private long asked;
    private boolean stopped;

    private record Question(String id, byte[] command, long floorBefore, boolean insists, Consumer<Outcome> then) {}

    /** @param name the prefix of all request ids */
    Questions(String name, World world, RandomGenerator dice) {
        this.name = name;
        this.world = world;
        this.history = world.invariants().history();
        this.dice = dice;
    }

    void ask(Actor actor, SeatCommand command, Consumer<Outcome> then) {
        ask(actor, command, false, then);
    }

    /** Proposes a command and retries it even if its answer is lost. Runs {@code then} once, after the first answer. */
    void insist(Actor actor, SeatCommand command, Runnable then) {
        var answered = new AtomicBoolean();
        ask(actor, command, true, outcome -> {
            if (!answered.getAndSet(true)) {
                then.run();
            }
        });
    }

    private void ask(Actor actor, SeatCommand command, boolean insists, Consumer<Outcome> then) {
        asked += 1;
        String id = name + "/" + asked;
        world.log().line(name + " asks " + id + ": " + command);
        attempt(new Question(id, CommandCodec.encode(new Request(id, actor, command)), history.floor(), insists, then));
    }

    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    SimulatedNode anyNode() {
        return List.copyOf(world.nodes().values())
                .get(dice.nextInt(world.nodes().size()));
    }

    private void attempt(Question question) {
        SimulatedNode node = anyNode();
        if (stopped) {
            return;
        }
        if (!node.isUp()) {
            again(question);
            return;
        }
        history.attempted(question.id());
        CompletableFuture<ProposalOutcome> answer = node.propose(question.command(), DEADLINE_MICROS);
        answer.thenAccept(result -> hears(question, result));
        if (question.insists()) {
            world.timeline().in(PATIENCE_MICROS, () -> {
                if (!answer.isDone()) {
                    attempt(question);
                }
            });
        }
    }

    private void again(Question question) {
        world.timeline().in(dice.nextLong(100_000), () -> attempt(question));
    }

    // Handles an answer. Follow-up actions run after the turn that produced the answer.
    private void hears(Question question, ProposalOutcome result) {
        world.log().line(name + " hears of " + question.id() + ": " + result);
        switch (result) {
            case AppliedProposal applied -> {
                history.written(question.id(), question.floorBefore());
                Outcome outcome = SeatAnswer.of(applied.answer()).outcome();
                world.timeline().in(dice.nextLong(10_000), () -> question.then().accept(outcome));
            }
            case ProposalOutcome.Refused refused -> {
                history.refused(question.id());
                again(question);
            }
            case ProposalOutcome.Busy busy -> {
                history.refused(question.id());
                again(question);
            }
            case ProposalOutcome.Unknown unknown -> again(question);
        }
    }
}
