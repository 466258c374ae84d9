package dlsms.engine.node;

import dlsms.engine.raft.LogPosition;

/** The proposal was committed and applied, with this answer. */
public record AppliedProposal(LogPosition position, Answer answer) implements ProposalOutcome {

    /** The index of the entry; at least 1. */
    public long index() {
        return position.index();
    }

    /** The term of the entry; at least 1. */
    public long term() {
        return position.term();
    }
}
