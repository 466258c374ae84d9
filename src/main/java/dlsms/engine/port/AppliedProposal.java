package dlsms.engine.port;

import dlsms.engine.raft.LogPosition;

/** A proposal that was committed and applied, with the state machine's answer. */
public record AppliedProposal(LogPosition position, Answer answer) implements ProposalOutcome {

    /** Returns the index of the entry; at least 1. */
    public long index() {
        return position.index();
    }

    /** Returns the term of the entry; at least 1. */
    public long term() {
        return position.term();
    }
}
