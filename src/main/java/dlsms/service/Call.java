package dlsms.service;

import dlsms.core.model.Actor;
import dlsms.core.model.User;
import dlsms.core.model.value.TextRule;
import dlsms.engine.port.Clock;
import dlsms.engine.port.Deadline;
import dlsms.net.gate.CallerAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The caller and the options of a call to a use case.
 *
 * @param requestId an id chosen by the caller to deduplicate retries of a write, or empty
 * @param timeout how much longer the caller will wait
 * @param freshness the consistency that reads require
 * @param isCancelled returns whether the caller has stopped waiting before the timeout; must be thread-safe
 * @param address the caller's address
 * @param inputHash a hash of the request message, or empty; see {@link Gateway#orOriginalOutcome}
 * @param expectedRevision the revision that the settings must have for the call to change them, or empty for any
 * @param basis what the call has read and written so far, which its copies share
 */
public record Call(
        Actor actor,
        String requestId,
        Duration timeout,
        Freshness freshness,
        BooleanSupplier isCancelled,
        CallerAddress address,
        String inputHash,
        String expectedRevision,
        Basis basis) {

    public Call(
            Actor actor,
            String requestId,
            Duration timeout,
            Freshness freshness,
            BooleanSupplier isCancelled,
            CallerAddress address) {
        this(actor, requestId, timeout, freshness, isCancelled, address, "", "", new Basis());
    }

    /** Creates a call that is never cancelled and whose address is unknown. */
    public Call(Actor actor, String requestId, Duration timeout, Freshness freshness) {
        this(actor, requestId, timeout, freshness, () -> false, CallerAddress.UNKNOWN);
    }

    /**
     * The consistency that a read requires.
     *
     * @param stale true to read this node's current state without contacting the leader
     * @param minIndex a log index that the node must have applied before it answers, or 0
     * @param batched true if a read that isn't stale may wait briefly for others; see {@link Call#withBatchedRead}
     */
    public record Freshness(boolean stale, long minIndex, boolean batched) {

        /** Reflects every write that completed before the read began. */
        public static final Freshness LINEARIZABLE = new Freshness(false, 0);

        public Freshness(boolean stale, long minIndex) {
            this(stale, minIndex, false);
        }
    }

    /** Creates a call that the cluster makes on its own behalf. */
    public static Call bySystem(String requestId, Duration timeout) {
        return new Call(Actor.SYSTEM, requestId, timeout, Freshness.LINEARIZABLE);
    }

    /** Returns a call that the cluster makes on its own behalf, and on which the response to this one is based. */
    public Call asSystem() {
        return new Call(
                Actor.SYSTEM, "", timeout, Freshness.LINEARIZABLE, () -> false, CallerAddress.UNKNOWN, "", "", basis);
    }

    /** Returns a copy of this call with an authenticated user as the actor. */
    public Call withActor(User user) {
        return withActor(Actor.of(user));
    }

    public Call withActor(Actor newActor) {
        return new Call(
                newActor, requestId, timeout, freshness, isCancelled, address, inputHash, expectedRevision, basis);
    }

    /** Returns a copy of this call that gives all of these reasons, or none if they are too long together. */
    public Call withReasons(List<String> reasons) {
        String joined =
                reasons.stream().filter(reason -> !reason.isEmpty()).distinct().collect(Collectors.joining(", "));
        return withReason(TextRule.REASON.problem(joined).isEmpty() ? joined : "");
    }

    /** Returns a copy of this call with a reason to show to the affected users. */
    public Call withReason(String reason) {
        return new Call(
                actor.withReason(reason),
                requestId,
                timeout,
                freshness,
                isCancelled,
                address,
                inputHash,
                expectedRevision,
                basis);
    }

    /** Returns a copy of this call with a different request id, for one step of a larger operation. */
    public Call withRequestId(String newRequestId) {
        return new Call(actor, newRequestId, timeout, freshness, isCancelled, address, "", "", basis);
    }

    /**
     * Returns a copy of this call for a further step. Its request id is derived from this call's id and the step's
     * name, or is empty if this call has no id.
     */
    public Call forStep(String name) {
        return withRequestId(
                requestId.isEmpty()
                        ? ""
                        : UUID.nameUUIDFromBytes((requestId + name).getBytes(StandardCharsets.UTF_8))
                                .toString());
    }

    /**
     * Returns a copy of this call with a hash of the request message. The hash identifies a retry even if the state has
     * changed and the same request now results in a different command.
     */
    public Call withInputHash(String hash) {
        return new Call(actor, requestId, timeout, freshness, isCancelled, address, hash, expectedRevision, basis);
    }

    /** Returns a copy of this call that changes settings only if they have this revision, unless it is empty. */
    public Call withExpectedRevision(String revision) {
        return new Call(actor, requestId, timeout, freshness, isCancelled, address, inputHash, revision, basis);
    }

    /** Returns whether the caller has read the settings that it changes. Only then may it remove what it omits. */
    public boolean hasSeenSettings() {
        return !expectedRevision.isEmpty();
    }

    /** Returns a copy of this call with the given remaining time as its timeout. */
    public Call withTimeout(Duration remainingTime) {
        return new Call(
                actor, requestId, remainingTime, freshness, isCancelled, address, inputHash, expectedRevision, basis);
    }

    /** Returns a copy of this call whose reads and writes aren't recorded in this call's {@link #basis}. */
    public Call withOwnBasis() {
        return new Call(
                actor, requestId, timeout, freshness, isCancelled, address, inputHash, expectedRevision, new Basis());
    }

    /**
     * Returns a copy of this call that reads this node's state, once that includes what the call has read or written so
     * far. This saves asking the leader again.
     */
    public Call withLocalRead() {
        return withLocalRead(basis.index());
    }

    /** Returns a copy of this call that reads this node's possibly stale state, once {@code minIndex} is applied. */
    public Call withLocalRead(long minIndex) {
        return new Call(
                actor,
                requestId,
                timeout,
                new Freshness(true, minIndex),
                isCancelled,
                address,
                inputHash,
                expectedRevision,
                basis);
    }

    /**
     * Returns a copy of this call whose reads are as fresh, but may wait about a tenth of a second to be confirmed
     * together with others. Use it to start a stream, which thousands of pages do in a rush, but nobody in a loop.
     */
    public Call withBatchedRead() {
        var batched = new Freshness(freshness.stale(), freshness.minIndex(), true);
        return new Call(actor, requestId, timeout, batched, isCancelled, address, inputHash, expectedRevision, basis);
    }

    /** Returns the deadline of this call, counting the timeout from now. */
    public Deadline deadline(Clock clock) {
        return Deadline.in(timeout, clock, isCancelled);
    }
}
