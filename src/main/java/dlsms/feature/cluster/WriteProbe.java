package dlsms.feature.cluster;

import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.TextRule;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Problem;
import java.util.Optional;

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
    public ProbeResult probe(Call call, String text, String sourceId) {
        try {
            CommittedProbe probe = submit(call, text, sourceId);
            return new ProbeResult(describe(probe), probe.leader(), Optional.empty());
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Unavailable why) {
                return failedProbe(why, why.reason() != Failure.Reason.NO_LEADER);
            }
            if (e.failure() instanceof Failure.NoMajority why) {
                return failedProbe(why, why.maybeDone());
            }
            throw e;
        }
    }

    public CommittedProbe submit(Call call, String text, String sourceId) {
        String operation = text.isEmpty() ? DEFAULT_OPERATION : text;
        Inputs.check(Inputs.text(TextRule.OPERATION, operation), Inputs.text(TextRule.SOURCE_ID, sourceId));
        CommandAnswer answer = gateway.propose(call, new LibraryCommand.Operation(operation, sourceId));
        String executed = ((Outcome.Executed) answer.outcome()).text();
        return new CommittedProbe(executed, answer.index(), answer.term(), leader());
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
