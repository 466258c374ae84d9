package dlsms.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.service.Blocking;
import dlsms.service.Gateway;
import java.time.Duration;
import java.util.concurrent.Future;

/** Proposes commands to a leader without waiting, so that they share disk writes and still keep their order. */
public final class PipelinedWrites {

    private PipelinedWrites() {}

    public static Future<ProposalOutcome> propose(Gateway gateway, Actor actor, LibraryCommand command) {
        Deadline deadline = Deadline.in(Duration.ofMinutes(1), gateway.node().clock());
        return gateway.node().propose(CommandCodec.encode(new Request("", actor, command)), deadline);
    }

    public static void awaitAccepted(Future<ProposalOutcome> answer) {
        assertThat(Blocking.await(answer))
                .isInstanceOfSatisfying(
                        AppliedProposal.class,
                        applied -> assertThat(CommandAnswer.of(applied.answer()).outcome())
                                .isNotInstanceOf(Outcome.Rejected.class));
    }
}
