package dlsms.engine.port;

/** The outcome of a proposal. */
public sealed interface ProposalOutcome
        permits AppliedProposal, ProposalOutcome.Refused, ProposalOutcome.Busy, ProposalOutcome.Unknown {

    /** The command was not appended, or another entry replaced it. It has no effect and may be proposed again. */
    record Refused(String reason) implements ProposalOutcome {}

    /**
     * The command was not appended, because the limit named in {@code limit} is reached.
     *
     * @param retryMillis delay after which it may be proposed again; 0 if unknown
     */
    record Busy(String limit, long retryMillis) implements ProposalOutcome {

        public Busy(String limit) {
            this(limit, 0);
        }
    }

    /** The command may or may not be applied later, because the deadline passed or the link to the leader broke. */
    record Unknown(String reason) implements ProposalOutcome {}
}
