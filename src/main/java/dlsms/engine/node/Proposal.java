package dlsms.engine.node;

import dlsms.engine.raft.Input;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.MemberChange;
import dlsms.engine.raft.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A caller's command, or a change of members, that waits for its outcome. Its stage is set by the thread that currently
 * handles it: first the caller's, then the loop's or a link's.
 */
final class Proposal implements CallerRequest {

    /** The progress of a proposal. It determines the answer when the deadline passes. */
    enum Stage {
        /** Waits until a leader is known. */
        PARKED,
        /** Waits in this node's inbox. */
        QUEUED,
        /** Is in this node's log, or in the turn that appends it. */
        APPENDED,
        /** Was sent to the leader. */
        FORWARDED
    }

    /** Whether the proposal may be forwarded to another node. */
    enum Scope {
        ANY_LEADER,
        ONLY_HERE
    }

    final long ticket;
    final byte[] command;
    final Deadline deadline;
    final Scope scope;
    /** Present if this is a change of members; then there is no command. */
    final Optional<MemberChange> change;

    final CompletableFuture<ProposalOutcome> answer = new CompletableFuture<>();
    volatile Stage stage = Stage.PARKED;
    /** The node to which it was forwarded. */
    volatile Optional<NodeId> sentTo = Optional.empty();
    /** The deadline, or an earlier time if an answer has become unlikely. */
    volatile Deadline until;
    /** When it began to wait for the leader known then, on {@link Clock#nanos}. */
    volatile long sinceNanos;
    // Only for the loop's thread.
    LogPosition position = LogPosition.NONE;

    Proposal(long ticket, byte[] command, Deadline deadline, Scope scope) {
        this(ticket, command, deadline, scope, Optional.empty());
    }

    private Proposal(long ticket, byte[] command, Deadline deadline, Scope scope, Optional<MemberChange> change) {
        this.ticket = ticket;
        this.command = command;
        this.deadline = deadline;
        this.until = deadline;
        this.scope = scope;
        this.change = change;
    }

    /** Creates a change of members, which is proposed only if this node leads. */
    static Proposal of(long ticket, MemberChange change, Deadline deadline) {
        return new Proposal(ticket, new byte[0], deadline, Scope.ONLY_HERE, Optional.of(change));
    }

    /**
     * Returns no input if the caller was already answered, because it may have been told that the command has no
     * effect. If nobody waits for the answer any more, the next tick answers the proposal as not appended.
     */
    @Override
    public Optional<Input> taken(Clock clock) {
        if (answer.isDone()) {
            return Optional.empty();
        }
        if (deadline.over(clock)) {
            until = new Deadline(clock.nanos());
            return Optional.empty();
        }
        stage = Stage.APPENDED;
        return Optional.of(change.<Input>map(wanted -> new Input.ChangeMembers(ticket, wanted))
                .orElseGet(() -> new Input.Propose(ticket, clock.wallMicros(), command)));
    }

    @Override
    public boolean gathers() {
        return true;
    }

    /** Returns the answer for a proposal that is given up in its present stage. */
    ProposalOutcome givenUp(String why) {
        return switch (stage) {
            case PARKED, QUEUED -> new ProposalOutcome.Refused(why);
            case APPENDED, FORWARDED -> new ProposalOutcome.Unknown(why);
        };
    }
}
