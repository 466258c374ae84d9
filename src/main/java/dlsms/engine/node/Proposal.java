package dlsms.engine.node;

import dlsms.engine.port.Clock;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Input;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.MemberChange;
import dlsms.engine.raft.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A command or membership change that waits for its outcome. Its stage is set by the thread that currently handles it:
 * first the caller's thread, then the main loop or a peer link.
 */
final class Proposal implements CallerRequest {

    /** The progress of a proposal. It determines the answer when the deadline passes. */
    enum Stage {
        /** Waiting for a leader to be known. */
        PARKED,
        /** Waiting in this node's inbox. */
        QUEUED,
        /** In this node's log, or being appended by the current turn. */
        APPENDED,
        /** Sent to the leader. */
        FORWARDED
    }

    /** Whether the proposal may be forwarded to another node. */
    enum Routing {
        ANY_LEADER,
        ONLY_HERE
    }

    final long ticket;
    final byte[] command;
    final Deadline deadline;
    final Routing routing;
    /** The membership change, if this proposal is one. In that case {@code command} is empty. */
    final Optional<MemberChange> change;

    final CompletableFuture<ProposalOutcome> answer = new CompletableFuture<>();
    volatile Stage stage = Stage.PARKED;
    /** The node to which the proposal was forwarded. */
    volatile Optional<NodeId> forwardedTo = Optional.empty();
    /** When to abandon the proposal: at its deadline, or earlier if an answer has become unlikely. */
    volatile Deadline abandonDeadline;
    /** When the proposal was last routed, by {@link Clock#nanos}. */
    volatile long routedAtNanos;
    // The position at which the proposal was appended. Confined to the main loop's thread.
    LogPosition position = LogPosition.NONE;

    Proposal(long ticket, byte[] command, Deadline deadline, Routing routing) {
        this(ticket, command, deadline, routing, Optional.empty());
    }

    private Proposal(long ticket, byte[] command, Deadline deadline, Routing routing, Optional<MemberChange> change) {
        this.ticket = ticket;
        this.command = command;
        this.deadline = deadline;
        this.abandonDeadline = deadline;
        this.routing = routing;
        this.change = change;
    }

    /** Creates a membership change, which is proposed only if this node is the leader. */
    static Proposal of(long ticket, MemberChange change, Deadline deadline) {
        return new Proposal(ticket, new byte[0], deadline, Routing.ONLY_HERE, Optional.of(change));
    }

    /**
     * Converts the proposal to a Raft input. Returns empty if the proposal was already answered, because the caller may
     * have been told that the command has no effect. Also returns empty if the caller has stopped waiting; the next
     * tick then reports the proposal as not appended.
     */
    @Override
    public Optional<Input> toInput(Clock clock) {
        if (answer.isDone()) {
            return Optional.empty();
        }
        if (deadline.isExpiredOrCancelled(clock)) {
            abandonDeadline = new Deadline(clock.nanos());
            return Optional.empty();
        }
        stage = Stage.APPENDED;
        return Optional.of(change.<Input>map(memberChange -> new Input.ChangeMembers(ticket, memberChange))
                .orElseGet(() -> new Input.Propose(ticket, clock.wallMicros(), command)));
    }

    @Override
    public Batch batch() {
        return Batch.PROPOSALS;
    }

    /** Returns the outcome of abandoning the proposal in its current stage. */
    ProposalOutcome abandonedOutcome(String reason) {
        return switch (stage) {
            case PARKED, QUEUED -> new ProposalOutcome.Refused(reason);
            case APPENDED, FORWARDED -> new ProposalOutcome.Unknown(reason);
        };
    }
}
