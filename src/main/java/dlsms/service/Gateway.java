package dlsms.service;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.TextRule;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.core.statemachine.SeatMachine;
import dlsms.engine.node.AppliedProposal;
import dlsms.engine.node.Deadline;
import dlsms.engine.node.IoThread;
import dlsms.engine.node.Node;
import dlsms.engine.node.ProposalOutcome;
import dlsms.engine.node.ReadLevel;
import dlsms.engine.node.ReadResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The way of all use cases to the node: commands and reads go in, results come out on the I/O thread, never on the
 * loop's; what reads the disk goes on aside. Nothing here waits; any thread.
 */
public final class Gateway implements AutoCloseable {

    /** Between two attempts at a command whose first attempt came to nothing. */
    private static final long AGAIN_MILLIS = 20;

    private final Node node;
    private final SeatMachine machine;
    private final IoThread io;
    private final Readiness readiness;
    private final ExecutorService aside = Executors.newVirtualThreadPerTaskExecutor();

    public Gateway(Node node, SeatMachine machine) {
        this.node = node;
        this.machine = machine;
        this.io = node.io();
        this.readiness = new Readiness(node::health);
    }

    /** Proposes a command. @param expected outcome if accepted @param wanted maps it to the result */
    public <O extends Outcome, R> CompletableFuture<Result<R>> propose(
            Call call, SeatCommand command, Class<O> expected, Function<O, R> wanted) {
        return propose(call, command, answer -> wanted.apply(expected.cast(answer.outcome())));
    }

    /** Proposes a command. @param wanted maps the answer to the result, unless the command is rejected */
    public <R> CompletableFuture<Result<R>> propose(Call call, SeatCommand command, Function<SeatAnswer, R> wanted) {
        String reason = call.actor().reason();
        return Inputs.check(
                        Inputs.text(TextRule.REQUEST_ID, call.requestId()),
                        Inputs.text(TextRule.REASON, reason),
                        tooNew(reason.isEmpty() ? Level.ZERO : Level.ONE),
                        tooNew(command.since()))
                .then(fine -> {
                    byte[] bytes = CommandCodec.encode(
                            new Request(call.requestId(), call.actor(), command.storedAt(machine.level())));
                    boolean repeatable = !call.requestId().isEmpty();
                    return attempt(new Attempt<>(bytes, wanted, repeatable, false, call.deadline(node.clock())));
                });
    }

    /** Whether the cluster must be upgraded first. */
    public Optional<Failure> tooNew(Level needed) {
        Level now = machine.level();
        return now.compareTo(needed) >= 0
                ? Optional.empty()
                : Optional.of(new Failure.UpgradeUnderWay(now.number(), needed.number()));
    }

    /** Proposes a command that changes one record. */
    public <R extends StateRecord> CompletableFuture<Result<R>> change(Call call, SeatCommand command, Class<R> type) {
        return propose(call, command, Outcome.Changed.class, changed -> type.cast(changed.record()));
    }

    /** Runs a query on the loop's thread: it must be quick, and give away nothing that changes later. */
    public <R> CompletableFuture<Result<R>> read(Call call, Function<SeatState, R> query) {
        Deadline deadline = call.deadline(node.clock());
        Call.Freshness freshness = call.freshness();
        if (freshness.stale()) {
            return read(new ReadLevel.AtLeast(freshness.minIndex()), query, deadline);
        }
        // An index that the caller has seen is committed, so a linearizable read reflects it; a made-up one has to
        // wait.
        return read(new ReadLevel.Linearizable(), query, deadline)
                .thenCompose(result -> result.index() >= freshness.minIndex()
                        ? CompletableFuture.completedFuture(result)
                        : read(new ReadLevel.AtLeast(freshness.minIndex()), query, deadline));
    }

    /** Reads what belongs to what was written; the answer is still that of the write. */
    public <T, R> CompletableFuture<Result<R>> readAfter(
            Call call, Result<T> written, BiFunction<SeatState, T, R> query) {
        return written.thenShow(value -> read(call.here(written.index()), state -> query.apply(state, value))
                .thenApply(result -> result instanceof Result.Ok<R>(var found, var ignored)
                        ? new Result.Ok<>(found, written.basis())
                        : result));
    }

    /** The same answer, to go on with on the I/O thread: one that was given up may come on the loop's. */
    public <A> CompletableFuture<A> onIo(CompletableFuture<A> answer) {
        return answer.thenCompose(value -> io.isCurrent() ? answer : answer.thenApplyAsync(Function.identity(), io));
    }

    /** What takes long or reads the disk, on a thread of its own, which goes on with what came of it. */
    public <R> CompletableFuture<R> aside(Supplier<R> work) {
        return CompletableFuture.supplyAsync(work, aside);
    }

    /** After a while, on the I/O thread. */
    public Executor later(long millis) {
        return CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, io);
    }

    /** Now, as far as this node can tell: as the clocks of a majority say, but never before what the state has seen. */
    public Instant now() {
        Instant wall = node.clock().instant();
        Instant seen = machine.now();
        return wall.isBefore(seen) ? seen : wall;
    }

    /** How far the state's time lies in the future: a clock that was wrong has moved it there. 0: it does not. */
    public long aheadMillis() {
        return Math.max(
                0, Duration.between(node.clock().instant(), machine.now()).toMillis());
    }

    /** The last entry that this node has applied. */
    public long appliedIndex() {
        return machine.appliedIndex();
    }

    /** Whether this node can be counted on. */
    public Readiness readiness() {
        return readiness;
    }

    /** Whether one more write would be refused as things are: asked before anything is done for it. */
    public Optional<Failure.Busy> refusesWrite() {
        return node.refusesProposal().map(busy -> new Failure.Busy(busy.limit(), busy.retryMillis()));
    }

    /** The same of a read. */
    public Optional<Failure.Busy> refusesRead() {
        return node.refusesRead().map(busy -> new Failure.Busy(busy.limit(), busy.retryMillis()));
    }

    /** How many of the nodes that vote answer this one. */
    public Voters voters() {
        return Voters.of(node.majority());
    }

    /** Why something got no answer: where too few nodes answer, that is why, whatever else is known. */
    public Failure unavailable(Failure.Reason reason, String why) {
        Voters voters = voters();
        return voters.majorityLost()
                ? new Failure.NoMajority(voters, reason == Failure.Reason.OUTCOME_UNKNOWN)
                : new Failure.Unavailable(reason, why);
    }

    /** Only a leader can do it, and this node is none. */
    public Failure notLeader() {
        Voters voters = voters();
        return voters.majorityLost()
                ? new Failure.NoMajority(voters, false)
                : new Failure.NotLeader(node.leader().orElse(""));
    }

    /** The secret that all nodes of a cluster know. There is one as soon as somebody has an account. */
    public byte[] clusterSecret() {
        return machine.cluster().map(Cluster::tokenSecret).orElseThrow();
    }

    public Node node() {
        return node;
    }

    public SeatMachine machine() {
        return machine;
    }

    /** Lets go of its threads; what still waits is not answered. */
    @Override
    public void close() {
        aside.shutdownNow();
    }

    /**
     * @param wanted of its answer
     * @param repeatable it carries a request id: applied once, however often it is proposed
     * @param maybeDone nobody knows what became of an earlier attempt
     */
    private record Attempt<R>(
            byte[] command, Function<SeatAnswer, R> wanted, boolean repeatable, boolean maybeDone, Deadline deadline) {

        Attempt<R> next(boolean unknown) {
            return new Attempt<>(command, wanted, repeatable, maybeDone || unknown, deadline);
        }
    }

    private <R> CompletableFuture<Result<R>> attempt(Attempt<R> attempt) {
        return onIo(node.propose(attempt.command(), attempt.deadline()))
                .thenCompose(proposed -> settle(attempt, proposed));
    }

    private <R> CompletableFuture<Result<R>> settle(Attempt<R> attempt, ProposalOutcome proposed) {
        return switch (proposed) {
            case AppliedProposal applied -> CompletableFuture.completedFuture(result(applied, attempt.wanted()));
            case ProposalOutcome.Busy(String limit, long retryMillis) ->
                CompletableFuture.completedFuture(Result.failed(busy(attempt, limit, retryMillis)));
            case ProposalOutcome.Refused(String why) -> again(attempt.next(false), true, why);
            case ProposalOutcome.Unknown(String why) -> again(attempt.next(true), attempt.repeatable(), why);
        };
    }

    private static <R> Result<R> result(AppliedProposal applied, Function<SeatAnswer, R> wanted) {
        SeatAnswer answer = SeatAnswer.of(applied.answer());
        // A repeated request has an entry of its own, and the answer of the first one.
        var basis = new Result.Basis(applied.index(), answer.index() != applied.index());
        return answer.outcome() instanceof Outcome.Rejected why
                ? new Result.Failed<>(new Failure.Rejected(why), basis)
                : new Result.Ok<>(wanted.apply(answer), basis);
    }

    // Busy means that it surely was not done: so it must not be said where an earlier attempt may have been.
    private static Failure busy(Attempt<?> attempt, String limit, long retryMillis) {
        return attempt.maybeDone()
                ? new Failure.Unavailable(
                        Failure.Reason.OUTCOME_UNKNOWN, limit + " was reached when it was tried again")
                : new Failure.Busy(limit, retryMillis);
    }

    private <R> CompletableFuture<Result<R>> again(Attempt<R> attempt, boolean safe, String why) {
        boolean late = attempt.deadline().left(node.clock()).toMillis() <= AGAIN_MILLIS;
        if (!safe || late || node.majority().lost()) {
            var reason = attempt.maybeDone() ? Failure.Reason.OUTCOME_UNKNOWN : Failure.Reason.NO_LEADER;
            return CompletableFuture.completedFuture(Result.failed(unavailable(reason, why)));
        }
        return CompletableFuture.supplyAsync(() -> attempt(attempt), later(AGAIN_MILLIS))
                .thenCompose(Function.identity());
    }

    private <R> CompletableFuture<Result<R>> read(ReadLevel level, Function<SeatState, R> query, Deadline deadline) {
        return onIo(node.read(level, () -> query.apply(machine.state()), deadline))
                .thenApply(this::result);
    }

    private <R> Result<R> result(ReadResult<R> read) {
        return switch (read) {
            case ReadResult.Value<R>(R value, long appliedIndex) -> new Result.Ok<>(value, appliedIndex);
            case ReadResult.NotConfirmed<R>(String why) ->
                Result.failed(unavailable(Failure.Reason.NOT_CONFIRMED, why));
            case ReadResult.Busy<R>(String limit, long retryMillis) ->
                Result.failed(new Failure.Busy(limit, retryMillis));
        };
    }
}
