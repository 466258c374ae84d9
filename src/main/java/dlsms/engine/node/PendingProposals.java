package dlsms.engine.node;

import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.NodePorts;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.DiskHealth;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.MemberChange;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.ProposalResult;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The pending proposals from this node's callers. Each is routed to the leader, and rerouted when the leader changes.
 * Any thread may propose; the other methods are confined to the main loop's thread unless they say otherwise.
 */
final class PendingProposals {

    /** The limit name reported when the disk is low on space. */
    static final String DISK_RESERVE_LIMIT_NAME = "disk-reserve";

    /** The limit name reported when more proposals are waiting than can be answered in time. */
    static final String WAIT_LIMIT_NAME = "proposalWaitMillisMax";

    /** The limit name reported when no majority of the clocks agree. */
    static final String CLOCK_SKEW_LIMIT_NAME = "clocksApartMax";

    /** The retry delay for limits that only an operator can clear, by freeing disk space or setting a clock. */
    private static final long OPERATOR_NEEDED_RETRY_MILLIS = 1_000;

    private final NodeSettings.Limits limits;
    private final NodePorts ports;
    private final Inbox inbox;
    private final AnswerBatch answers;
    private final Counters counters;
    private final Supplier<TurnStatus> turnStatus;
    private final AdmissionControl admission;

    private final AtomicLong ticketCounter = new AtomicLong();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final ConcurrentHashMap<Long, Proposal> proposalsByTicket = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    // The proposals that are in the log, sorted by index and then by term. Each stays until a committed entry decides
    // its outcome. Confined to the main loop's thread.
    private final TreeMap<LogPosition, Proposal> proposalsByPosition =
            new TreeMap<>(Comparator.comparingLong(LogPosition::index).thenComparingLong(LogPosition::term));

    PendingProposals(
            NodeSettings settings,
            NodePorts ports,
            NodeLoop.Mailboxes mailboxes,
            Counters counters,
            Supplier<TurnStatus> turnStatus) {
        this.limits = settings.limits();
        this.admission =
                new AdmissionControl(WAIT_LIMIT_NAME, limits.proposalsMax(), settings, counters, ports.clock());
        this.ports = ports;
        this.inbox = mailboxes.in();
        this.answers = mailboxes.out();
        this.counters = counters;
        this.turnStatus = turnStatus;
    }

    CompletableFuture<ProposalOutcome> propose(byte[] command, Deadline deadline, Proposal.Routing scope) {
        Optional<ProposalOutcome> refusal = checkLimits(command, deadline);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        // Only forwarded proposals are checked here. This node's own callers passed admission control earlier.
        if (scope == Proposal.Routing.ONLY_HERE && admission.shouldRefuse(proposalsByTicket.size())) {
            return CompletableFuture.completedFuture(
                    new ProposalOutcome.Busy(WAIT_LIMIT_NAME, admission.retryMillis()));
        }
        return start(new Proposal(ticketCounter.incrementAndGet(), command, deadline, scope));
    }

    /** Proposes a membership change, if this node is the leader. */
    CompletableFuture<ProposalOutcome> changeMembers(MemberChange change, Deadline deadline) {
        Optional<ProposalOutcome> refusal = checkLimits(new byte[0], deadline);
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
        }
        return start(Proposal.of(ticketCounter.incrementAndGet(), change, deadline));
    }

    private CompletableFuture<ProposalOutcome> start(Proposal proposal) {
        route(proposal);
        if (isClosed) {
            answerNow(proposal, proposal.abandonedOutcome("the node is closing"));
        }
        return proposal.answer;
    }

    int waitingCount() {
        return proposalsByTicket.size();
    }

    /** Thread-safe. */
    AdmissionControl admission() {
        return admission;
    }

    /**
     * Returns the longest wait of any pending proposal, excluding time spent waiting for a leader. Scans all proposals.
     * Thread-safe.
     */
    long longestWaitNanos() {
        long now = ports.clock().nanos();
        return proposalsByTicket.values().stream()
                .filter(proposal -> proposal.stage != Proposal.Stage.PARKED)
                .mapToLong(proposal -> now - proposal.routedAtNanos)
                .max()
                .orElse(0);
    }

    /** Handles the results of this turn's proposals, then the proposals whose entries were applied. */
    void complete(List<ProposalResult> proposalResults, List<AppliedProposal> applied) {
        int previousCount = proposalsByPosition.size();
        for (ProposalResult result : proposalResults) {
            Optional.ofNullable(proposalsByTicket.get(result.ticket()))
                    .ifPresent(proposal -> handleResult(proposal, result));
        }
        int inFlightCount = proposalsByPosition.size();
        for (AppliedProposal appliedProposal : applied) {
            complete(appliedProposal);
        }
        if (proposalsByPosition.isEmpty() && inFlightCount > 0) {
            inbox.onBatchEnded(inFlightCount);
        } else if (inFlightCount > previousCount) {
            inbox.onBatchStarted();
        }
    }

    /**
     * Answers the proposals at or before {@code base} with Unknown, because the snapshot has replaced their log
     * entries. Reroutes the later proposals that can no longer be committed.
     */
    void onSnapshotInstalled(LogPosition base) {
        while (!proposalsByPosition.isEmpty() && isDecided(proposalsByPosition.firstKey(), base)) {
            Proposal proposal = proposalsByPosition.pollFirstEntry().getValue();
            if (proposal.position.index() <= base.index()) {
                answerNow(proposal, new ProposalOutcome.Unknown("a snapshot took the place of its entry"));
            } else {
                rerouteOrRefuse(proposal, "another entry took its place");
            }
        }
    }

    /**
     * Abandons the proposals that are appended or queued on this node. Forwarded proposals are still answered by the
     * leader.
     */
    void onDiskFailure() {
        for (Proposal proposal : proposalsByTicket.values()) {
            if (proposal.stage == Proposal.Stage.APPENDED || proposal.stage == Proposal.Stage.QUEUED) {
                abandon(proposal, "the disk failed");
            }
        }
        proposalsByPosition.clear();
    }

    /** Routes the proposals that waited for a leader, if there is one now. */
    void routeParked() {
        if (proposalsByTicket.isEmpty() || turnStatus.get().raft().leader().isEmpty()) {
            return;
        }
        // Scan all proposals to find the parked ones. A separate list of parked proposals would have to be updated
        // whenever one is answered.
        proposalsByTicket.values().stream()
                .filter(proposal -> proposal.stage == Proposal.Stage.PARKED && !proposal.answer.isDone())
                .sorted(Comparator.comparingLong(proposal -> proposal.ticket))
                .forEach(this::route);
    }

    /**
     * Handles a leader change. The former leader may hang silently, so proposals that were forwarded to it time out
     * after {@code gracePeriod}. The caller may then retry with the same request id.
     */
    void onLeaderChanged(Duration gracePeriod) {
        inbox.onBatchEnded(0); // waiting proposals need not wait for a former leader's batch
        Optional<NodeId> leader = turnStatus.get().raft().leader();
        Deadline graceEnd = Deadline.in(gracePeriod, ports.clock());
        for (Proposal proposal : proposalsByTicket.values()) {
            boolean sentToFormerLeader =
                    proposal.stage == Proposal.Stage.FORWARDED && !proposal.forwardedTo.equals(leader);
            if (leader.isPresent() && sentToFormerLeader && proposal.abandonDeadline.nanos() - graceEnd.nanos() > 0) {
                proposal.abandonDeadline = graceEnd;
            }
        }
    }

    /** Answers the proposals that have timed out. */
    void abandonExpired() {
        for (Proposal proposal : proposalsByTicket.values()) {
            if (proposal.abandonDeadline.isExpired(ports.clock())) {
                abandon(
                        proposal,
                        proposal.abandonDeadline == proposal.deadline ? "the deadline passed" : "the leader changed");
            }
        }
    }

    /** Abandons the pending proposals when no majority is reachable. Proposals that are still in the inbox are kept. */
    void onMajorityLost(String reason) {
        for (Proposal proposal : proposalsByTicket.values()) {
            if (proposal.stage != Proposal.Stage.QUEUED) {
                abandon(proposal, reason);
            }
        }
    }

    /**
     * Called while the main loop hangs. Answers the proposals whose deadline has passed. The outcome is reported as
     * unknown, because the loop may be processing them. The proposals stay registered until the loop resumes.
     * Thread-safe.
     */
    void answerOverdue() {
        for (Proposal proposal : proposalsByTicket.values()) {
            if (proposal.deadline.isExpired(ports.clock())) {
                proposal.answer.complete(new ProposalOutcome.Unknown("the node hangs"));
            }
        }
    }

    /** Fails all waiting and future proposals. */
    void close(String reason) {
        isClosed = true;
        for (Proposal proposal : proposalsByTicket.values()) {
            abandon(proposal, reason);
        }
    }

    /** Takes no lock, so each thread that proposes at the same moment can exceed a limit by one proposal. */
    private Optional<ProposalOutcome> checkLimits(byte[] command, Deadline deadline) {
        if (isClosed || deadline.isExpired(ports.clock())) {
            return Optional.of(new ProposalOutcome.Refused(isClosed ? "the node is closing" : "the deadline passed"));
        }
        if (command.length > limits.commandBytesMax()) {
            counters.recordRefusal("commandBytesMax");
            return Optional.of(new ProposalOutcome.Busy("commandBytesMax"));
        }
        if (proposalsByTicket.size() >= limits.proposalsMax()) {
            return Optional.of(refuseAsBusy("proposalsMax"));
        }
        if (waitingBytes.get() + command.length > limits.proposalsBytesMax()) {
            return Optional.of(refuseAsBusy("proposalsBytesMax"));
        }
        return Optional.empty();
    }

    /** Queues, forwards, parks or refuses a proposal. Its stage is set before it becomes visible to other threads. */
    private void route(Proposal proposal) {
        TurnStatus now = turnStatus.get();
        Optional<NodeId> leader = now.raft().leader();
        proposal.routedAtNanos = ports.clock().nanos();
        if (now.isLeader() && !now.canTimestamp(proposal)) {
            routeWithoutAgreedTime(proposal, now.clockAgreement());
        } else if (now.isLeader()) {
            proposal.stage = Proposal.Stage.QUEUED;
            register(proposal);
            if (!inbox.offer(proposal)) {
                answerNow(
                        proposal,
                        inbox.isClosed()
                                ? proposal.abandonedOutcome("the node is closing")
                                : refuseAsBusy("inboxInputsMax"));
            }
        } else if (proposal.routing == Proposal.Routing.ONLY_HERE) {
            answerNow(proposal, new ProposalOutcome.Refused(notLeaderMessage(leader)));
        } else if (leader.isPresent()) {
            proposal.stage = Proposal.Stage.FORWARDED;
            proposal.forwardedTo = leader;
            proposal.abandonDeadline = proposal.deadline;
            register(proposal);
            forward(proposal, leader.get());
        } else if (now.disk() == DiskHealth.FULL) {
            answerNow(proposal, refuseAsBusy(DISK_RESERVE_LIMIT_NAME));
        } else {
            proposal.stage = Proposal.Stage.PARKED;
            register(proposal);
        }
    }

    /**
     * Handles a proposal while this node is the leader but doesn't know the cluster's agreed time. If the nodes' clocks
     * differ too much, the answer is Busy. If too few nodes have reported their clocks so far, the proposal waits. An
     * {@code ONLY_HERE} proposal is refused instead of waiting.
     */
    private void routeWithoutAgreedTime(Proposal proposal, ClusterClock.AgreementState agreement) {
        register(proposal);
        if (agreement == ClusterClock.AgreementState.APART) {
            answerNow(proposal, refuseAsBusy(CLOCK_SKEW_LIMIT_NAME));
        } else if (proposal.routing == Proposal.Routing.ONLY_HERE) {
            answerNow(proposal, new ProposalOutcome.Refused("this node has not heard the clocks of a majority yet"));
        }
    }

    private static String notLeaderMessage(Optional<NodeId> leader) {
        return "this node does not lead" + leader.map(id -> ", " + id + " does").orElse("");
    }

    private void register(Proposal proposal) {
        if (proposalsByTicket.putIfAbsent(proposal.ticket, proposal) == null) {
            waitingBytes.addAndGet(proposal.command.length);
        }
    }

    private void forward(Proposal proposal, NodeId leader) {
        ports.peers().forward(leader, proposal.command, proposal.deadline).thenAccept(result -> {
            switch (result) {
                case ProposalOutcome.Refused refused -> onLeaderRefused(proposal, refused);
                case AppliedProposal applied -> onLeaderApplied(proposal, applied);
                case ProposalOutcome.Busy busy -> onLeaderBusy(proposal, busy);
                case ProposalOutcome.Unknown unknown -> answerNow(proposal, unknown);
            }
        });
    }

    private void onLeaderRefused(Proposal proposal, ProposalOutcome.Refused refused) {
        if (proposal.deadline.isExpiredOrCancelled(ports.clock())) {
            answerNow(proposal, refused);
        } else {
            proposal.stage = Proposal.Stage.PARKED;
        }
    }

    /** Handles a Busy answer from the leader. Uses this node's own retry delay if the leader suggested none. */
    private void onLeaderBusy(Proposal proposal, ProposalOutcome.Busy busy) {
        boolean hasRetryDelay = busy.retryMillis() > 0;
        if (hasRetryDelay && !needsOperator(busy.limit())) { // fewer requests would not help a full disk
            admission.recordLeaderRefusal(busy.retryMillis());
        }
        answerNow(proposal, hasRetryDelay ? busy : new ProposalOutcome.Busy(busy.limit(), admission.retryMillis()));
    }

    private void onLeaderApplied(Proposal proposal, AppliedProposal applied) {
        admission.recordAnswer(proposal.routedAtNanos);
        answerNow(proposal, applied);
    }

    private void handleResult(Proposal proposal, ProposalResult result) {
        switch (result) {
            case ProposalResult.Appended(long ticket, LogPosition position) -> {
                proposal.position = position;
                proposalsByPosition.put(position, proposal);
            }
            case ProposalResult.NotLeader(long ticket, Optional<NodeId> leader) ->
                rerouteOrRefuse(proposal, notLeaderMessage(leader));
            case ProposalResult.Refused refused ->
                answerAfterTurn(proposal, new ProposalOutcome.Refused(refused.reason()));
            case ProposalResult.Busy(long ticket, ProposalResult.Busy.Reason reason) -> {
                switch (reason) {
                    case UNCOMMITTED_BYTES -> answerAfterTurn(proposal, refuseAsBusy("uncommittedBytesMax"));
                    case HAND_OVER -> rerouteOrRefuse(proposal, "leadership is being handed over");
                    case DISK -> onDiskBusy(proposal);
                }
            }
        }
    }

    private void onDiskBusy(Proposal proposal) {
        if (turnStatus.get().disk() == DiskHealth.FULL) {
            answerAfterTurn(proposal, refuseAsBusy(DISK_RESERVE_LIMIT_NAME));
        } else {
            rerouteOrRefuse(proposal, "this node's disk is sick");
        }
    }

    private void complete(AppliedProposal applied) {
        while (!proposalsByPosition.isEmpty() && isDecided(proposalsByPosition.firstKey(), applied.position())) {
            Proposal proposal = proposalsByPosition.pollFirstEntry().getValue();
            if (proposal.position.equals(applied.position())) {
                answerAfterTurn(proposal, applied);
                answers.add(() -> admission.recordAnswer(proposal.routedAtNanos));
            } else {
                rerouteOrRefuse(proposal, "another entry took its place");
            }
        }
    }

    /**
     * Returns whether a committed entry decides the outcome of a proposal. Only one entry is committed at each index
     * (§5.4.3, State Machine Safety). Terms never decrease along the log, so no later entry of an earlier term can be
     * committed either. Without that second case, a proposal would wait until an idle cluster's log reaches its index.
     */
    private static boolean isDecided(LogPosition proposed, LogPosition committed) {
        return proposed.index() <= committed.index() || proposed.term() < committed.term();
    }

    private void rerouteOrRefuse(Proposal proposal, String reason) {
        switch (proposal.routing) {
            case ONLY_HERE -> answerAfterTurn(proposal, new ProposalOutcome.Refused(reason));
            case ANY_LEADER -> proposal.stage = Proposal.Stage.PARKED;
        }
    }

    private void abandon(Proposal proposal, String reason) {
        answerNow(proposal, proposal.abandonedOutcome(reason));
        proposalsByPosition.remove(proposal.position, proposal);
    }

    /**
     * Answers a proposal at the end of the turn. The proposal must already have left the inbox; otherwise a later turn
     * could still append it.
     */
    private void answerAfterTurn(Proposal proposal, ProposalOutcome result) {
        unregister(proposal);
        answers.add(proposal.answer, result);
    }

    /** Answers a proposal immediately. Thread-safe. */
    private void answerNow(Proposal proposal, ProposalOutcome result) {
        unregister(proposal);
        proposal.answer.complete(result);
    }

    private void unregister(Proposal proposal) {
        if (proposalsByTicket.remove(proposal.ticket, proposal)) {
            waitingBytes.addAndGet(-proposal.command.length);
        }
    }

    private ProposalOutcome refuseAsBusy(String limit) {
        counters.recordRefusal(limit);
        return new ProposalOutcome.Busy(
                limit, needsOperator(limit) ? OPERATOR_NEEDED_RETRY_MILLIS : admission.retryMillis());
    }

    private static boolean needsOperator(String limit) {
        return limit.equals(DISK_RESERVE_LIMIT_NAME) || limit.equals(CLOCK_SKEW_LIMIT_NAME);
    }
}
