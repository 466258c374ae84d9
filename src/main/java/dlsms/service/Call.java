package dlsms.service;

import dlsms.core.seat.Actor;
import dlsms.core.seat.User;
import dlsms.engine.node.Clock;
import dlsms.engine.node.Deadline;
import dlsms.net.gate.CallerAddress;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * The caller and the terms of a call.
 *
 * @param requestId of the caller's choice, so that a repeated write is done once; empty: none
 * @param timeout from now until the caller no longer waits
 * @param freshness of reads
 * @param gone whether the caller has gone before that time; any thread
 * @param from the caller's address
 */
public record Call(
        Actor actor,
        String requestId,
        Duration timeout,
        Freshness freshness,
        BooleanSupplier gone,
        CallerAddress from) {

    /** By a caller that stays. */
    public Call(Actor actor, String requestId, Duration timeout, Freshness freshness) {
        this(actor, requestId, timeout, freshness, () -> false, CallerAddress.UNKNOWN);
    }

    /**
     * How fresh a read must be.
     *
     * @param stale true: from this node's state as it is, without asking the leader
     * @param minIndex an index that the caller has seen: the state that answers has applied it; 0: none
     */
    public record Freshness(boolean stale, long minIndex) {

        /** Reflects every write that completed before the read began. */
        public static final Freshness LINEARIZABLE = new Freshness(false, 0);
    }

    /** By the cluster itself, for its own needs. */
    public static Call bySystem(String requestId, Duration timeout) {
        return new Call(Actor.SYSTEM, requestId, timeout, Freshness.LINEARIZABLE);
    }

    /** The same, by somebody who has shown who they are. */
    public Call by(User user) {
        return by(Actor.of(user));
    }

    /** The same, by somebody else. */
    public Call by(Actor other) {
        return new Call(other, requestId, timeout, freshness, gone, from);
    }

    /** The same, with a reason for those whom it concerns. */
    public Call because(String reason) {
        return new Call(actor.because(reason), requestId, timeout, freshness, gone, from);
    }

    /** A part of it, with a request id of its own. */
    public Call as(String part) {
        return new Call(actor, part, timeout, freshness, gone, from);
    }

    /** The same, with less time left. */
    public Call within(Duration left) {
        return new Call(actor, requestId, left, freshness, gone, from);
    }

    /** The same, from this node's state, which may be behind. */
    public Call here(long minIndex) {
        return new Call(actor, requestId, timeout, new Freshness(true, minIndex), gone, from);
    }

    /** If it begins now. */
    public Deadline deadline(Clock clock) {
        return Deadline.in(timeout, clock, gone);
    }
}
