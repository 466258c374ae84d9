package dlsms.feature.cluster;

import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.TextRule;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Problem;
import dlsms.service.Result;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The operator's probe: sends a string through the whole write path without changing any record. Thread-safe. */
public final class WriteProbe {

    private static final String DEFAULT_OPERATION = "noop";

    private final Gateway gateway;

    public WriteProbe(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * A probe text that was committed to the log.
     *
     * @param leader the current leader as far as this node knows; empty if none
     */
    public record CommittedProbe(String text, long index, long term, String leader) {}

    /**
     * The result of a probe, as readable text.
     *
     * @param leader empty if no leader is known
     * @param problem the error with which an ordinary write would have failed; empty on success
     */
    public record ProbeResult(String result, String leader, Optional<Problem> problem) {}

    /** Writes the text to the log. An unavailable leader is reported in the answer, not as a failure. */
    public CompletableFuture<Result<ProbeResult>> probe(Call call, String text, String sourceId) {
        return submit(call, text, sourceId).thenApply(this::toProbeResult);
    }

    public CompletableFuture<Result<CommittedProbe>> submit(Call call, String text, String sourceId) {
        String operation = text.isEmpty() ? DEFAULT_OPERATION : text;
        return Inputs.check(Inputs.text(TextRule.OPERATION, operation), Inputs.text(TextRule.SOURCE_ID, sourceId))
                .then(valid -> gateway.propose(
                        call, new LibraryCommand.Operation(operation, sourceId), this::toCommittedProbe));
    }

    private CommittedProbe toCommittedProbe(CommandAnswer answer) {
        String text = ((Outcome.Executed) answer.outcome()).text();
        return new CommittedProbe(text, answer.index(), answer.term(), leader());
    }

    private Result<ProbeResult> toProbeResult(Result<CommittedProbe> result) {
        return switch (result) {
            case Result.Ok<CommittedProbe>(var probe, var basis) ->
                new Result.Ok<>(new ProbeResult(describe(probe), probe.leader(), Optional.empty()), basis);
            case Result.Failed<CommittedProbe>(Failure.Unavailable why, var basis) ->
                new Result.Ok<>(failedProbe(why, why.reason() != Failure.Reason.NO_LEADER), basis);
            case Result.Failed<CommittedProbe>(Failure.NoMajority why, var basis) ->
                new Result.Ok<>(failedProbe(why, why.maybeDone()), basis);
            case Result.Failed<CommittedProbe>(Failure failure, var basis) -> new Result.Failed<>(failure, basis);
        };
    }

    private static String describe(CommittedProbe probe) {
        return "Executed " + probe.text() + " at index " + probe.index() + " (term " + probe.term() + ")";
    }

    private ProbeResult failedProbe(Failure why, boolean mayBeCommitted) {
        String text = mayBeCommitted ? "Commit timeout" : "No known leader";
        return new ProbeResult(text, leader(), Optional.of(Problem.of(why)));
    }

    private String leader() {
        return gateway.node().leader().orElse("");
    }
}
