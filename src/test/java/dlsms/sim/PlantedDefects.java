package dlsms.sim;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.engine.node.ReadLevel;
import dlsms.engine.port.Answer;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import dlsms.engine.raft.RecoveredState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** For each invariant, an injected bug that the invariant must detect. */
final class PlantedDefects {
    private static final NodeId FAULTY_NODE = new NodeId("n1");

    private PlantedDefects() {}

    static Defect violating(Invariant invariant) {
        return switch (invariant) {
            case ELECTION_SAFETY -> deniedVotesCountAsGranted();
            case ONE_VOTE -> votesAreForgottenInCrash();
            case NEVER_BACK -> diskComesBackEmpty();
            case LEADER_APPEND_ONLY, COMMITTED_NOT_CUT -> lastEntryIsWrittenAgain();
            case LOG_MATCHING -> oneDiskWritesOtherBytes();
            case LOG_SHAPE -> firstEntryOfBatchIsLost();
            case MEMORY_IS_DISK -> lastEntryOfBatchIsLost();
            case LEADER_COMPLETENESS -> votersDoNotCompareLogs();
            case STATE_MACHINE_SAFETY -> entriesAreSkipped();
            case COMMIT_BY_OWN_TERM -> oldTermsAreCounted();
            case COMMITTED_ON_MAJORITY, MATCH_IS_DURABLE -> matchIndexIsOverstated();
            case PROMISE_AFTER_WRITE -> writesAreLate();
            case APPLIED_IS_COMMITTED -> moreIsAppliedThanCommitted();
            case ONE_CHANGE_AT_A_TIME -> everyCommandChangesMembers();
            case LEADER_NEVER_INSTALLS -> PlantedDiskDefects.leadersInstallWhatTheySend();
            case READ_IS_FRESH -> readsSkipQuorum();
            case WRITE_IN_ORDER -> unknownIsReportedAsDone();
            case REQUEST_ONCE -> requestIdsAreForgotten();
            case ANSWERED_IN_TIME -> nobodyIsAnswered();
            case REFUSED_MEANS_NEVER -> unknownIsReportedAsRefused();
            case EQUAL_STATES -> oneStateDropsCommands();
            case STAMP_IS_AGREED, RELEASED_IN_TIME, REFUSED_IN_TIME -> leadersUseOwnClock();
            case SEAT_HELD_ONCE -> PlantedRuleDefects.slotsAreMixedUp();
            case HELD_FOR_ONE, QUOTA_KEPT, CLOSED_MEANS_EMPTY -> PlantedRuleDefects.studentsCountAsStaff();
            case NOBODY_WAITS_IN_VAIN -> PlantedRuleDefects.nothingIsHeld();
            case CHECK_IN_IS_PROVEN -> PlantedRuleDefects.anyProofCountsAsCode();
            case PASSAGE_NEVER_BACK -> PlantedRuleDefects.passagesAreOrderedByArrival();
            case PENDING_IS_NOT_USED -> PlantedRuleDefects.usersCheckInAsStaff();
            case PENDING_IS_NO_NO_SHOW -> PlantedRuleDefects.roomsAreNeverPending();
            case GUEST_IN_ONE_ROOM -> PlantedRuleDefects.invitedGuestsHaveConfirmed();
            case ACKNOWLEDGED_KEPT -> unknownIsReportedAsReserved();
            case CONVERGENCE -> nobodyIsElected();
        };
    }

    private static Defect deniedVotesCountAsGranted() {
        return mutatingMessages(message -> message instanceof Message.Vote vote && !vote.preVote()
                ? new Message.Vote(vote.term(), false, true)
                : message);
    }

    private static Defect votersDoNotCompareLogs() {
        return mutatingMessages(message -> message instanceof Message.RequestVote request
                ? new Message.RequestVote(
                        request.term(),
                        new LogPosition(request.term(), Long.MAX_VALUE),
                        request.reason(),
                        request.voterDisk())
                : message);
    }

    private static Defect matchIndexIsOverstated() {
        return mutatingMessages(message -> message instanceof Message.Appended appended
                ? new Message.Appended(appended.term(), appended.matchIndex() + 1, appended.round(), appended.disk())
                : message);
    }

    private static Defect nobodyIsElected() {
        return mutatingMessages(message -> message instanceof Message.Vote vote
                ? new Message.Vote(vote.term() - 1, vote.preVote(), false)
                : message);
    }

    private static Defect mutatingMessages(Function<Message, Message> mutation) {
        return new Defect() {
            @Override
            public Envelope onMessage(NodeId from, Envelope envelope) {
                return new Envelope(envelope.to(), mutation.apply(envelope.message()));
            }
        };
    }

    private static Defect votesAreForgottenInCrash() {
        return mutatingRecovery(was -> new RecoveredState(
                new HardState(was.hardState().term(), Optional.empty()),
                was.base(),
                was.terms(),
                was.memberships(),
                was.suffix(),
                was.appliedIndex()));
    }

    private static Defect diskComesBackEmpty() {
        return mutatingRecovery(was -> RecoveredState.EMPTY);
    }

    private static Defect mutatingRecovery(Function<RecoveredState, RecoveredState> mutation) {
        return new Defect() {
            @Override
            public RecoveredState onRestore(NodeId node, RecoveredState restored) {
                return mutation.apply(restored);
            }
        };
    }

    private static Defect lastEntryIsWrittenAgain() {
        SortedMap<NodeId, LogEntry> lasts = new TreeMap<>();
        return new Defect() {
            @Override
            public LogWrite onWrite(NodeId node, LogWrite write) {
                if (write.entries().isEmpty()) {
                    return write;
                }
                LogEntry last = lasts.put(node, write.entries().getLast());
                boolean follows = last != null
                        && last.index() + 1 == write.entries().getFirst().index();
                var entries = new ArrayList<>(write.entries());
                if (follows) {
                    entries.addFirst(last);
                }
                return new LogWrite(write.hardState(), entries);
            }
        };
    }

    private static Defect oneDiskWritesOtherBytes() {
        return mutatingWrites((node, entries) -> node.equals(FAULTY_NODE)
                ? entries.stream().map(PlantedDefects::withWrongChain).toList()
                : entries);
    }

    private static LogEntry withWrongChain(LogEntry entry) {
        return new LogEntry(entry.position(), entry.kind(), entry.stampMicros(), entry.command(), entry.chain() + 1);
    }

    private static Defect firstEntryOfBatchIsLost() {
        return mutatingWrites((node, entries) -> entries.size() > 1 ? entries.subList(1, entries.size()) : entries);
    }

    private static Defect lastEntryOfBatchIsLost() {
        return mutatingWrites((node, entries) -> entries.size() > 1 ? entries.subList(0, entries.size() - 1) : entries);
    }

    private interface EntriesMutation {
        List<LogEntry> of(NodeId node, List<LogEntry> entries);
    }

    private static Defect mutatingWrites(EntriesMutation mutation) {
        return new Defect() {
            @Override
            public LogWrite onWrite(NodeId node, LogWrite write) {
                return new LogWrite(write.hardState(), mutation.of(node, write.entries()));
            }
        };
    }

    private static Defect writesAreLate() {
        return new Defect() {
            @Override
            public boolean writesLate() {
                return true;
            }
        };
    }

    private static Defect entriesAreSkipped() {
        return mutatingCommitted((node, entries) -> entries.size() > 1 ? entries.subList(1, entries.size()) : entries);
    }

    private static Defect moreIsAppliedThanCommitted() {
        return mutatingCommitted((node, entries) -> {
            var more = new ArrayList<>(entries);
            LogPosition last = entries.getLast().position();
            more.add(LogEntry.chained(
                    0, new LogPosition(last.term(), last.index() + 1), LogEntry.Kind.NOOP, 0, new byte[0]));
            return more;
        });
    }

    private static Defect oneStateDropsCommands() {
        return mutatingCommitted((node, entries) -> node.equals(FAULTY_NODE)
                ? entries.stream().map(PlantedDefects::asNoOp).toList()
                : entries);
    }

    private static LogEntry asNoOp(LogEntry entry) {
        return new LogEntry(entry.position(), LogEntry.Kind.NOOP, entry.stampMicros(), new byte[0], entry.chain());
    }

    private static Defect requestIdsAreForgotten() {
        return mutatingRequests(
                (index, request) -> new Request(request.requestId() + "@" + index, request.actor(), request.command()));
    }

    interface RequestMutation {
        Request of(long index, Request request);
    }

    static Defect mutatingRequests(RequestMutation mutation) {
        return mutatingCommitted((node, entries) -> entries.stream()
                .map(entry -> entry.kind() == LogEntry.Kind.NOOP ? entry : mutated(entry, mutation))
                .toList());
    }

    private static LogEntry mutated(LogEntry entry, RequestMutation mutation) {
        byte[] command = CommandCodec.encode(mutation.of(entry.index(), CommandCodec.decode(entry.command())));
        return new LogEntry(entry.position(), entry.kind(), entry.stampMicros(), command, entry.chain());
    }

    private static Defect mutatingCommitted(EntriesMutation mutation) {
        return new Defect() {
            @Override
            public List<LogEntry> onCommit(NodeId node, List<LogEntry> committed) {
                return mutation.of(node, committed);
            }
        };
    }

    /**
     * Simulates a leader that commits any entry on a majority, regardless of its term. The invariant also fails if the
     * term check is removed from Replication.commit.
     */
    private static Defect oldTermsAreCounted() {
        return new Defect() {
            @Override
            public NodeObservation onObservation(NodeObservation is) {
                return is.isLeader()
                        ? new NodeObservation(
                                is.id(),
                                is.incarnation(),
                                withCommit(is.status(), majorityIndex(is.status())),
                                is.appliedIndex())
                        : is;
            }
        };
    }

    private static long majorityIndex(RaftStatus leader) {
        var matches = new ArrayList<Long>(List.of(leader.last().index()));
        leader.peers().stream()
                .filter(peer -> leader.membership().membership().isVoter(peer.id()))
                .forEach(peer -> matches.add(peer.matchIndex()));
        matches.sort(Comparator.reverseOrder());
        return matches.get(matches.size() / 2);
    }

    private static RaftStatus withCommit(RaftStatus status, long index) {
        return new RaftStatus(
                status.self(),
                status.role(),
                status.leader(),
                status.term(),
                status.last(),
                status.lastChain(),
                Math.max(status.commitIndex(), index),
                Math.max(status.knownCommitIndex(), index),
                status.base(),
                status.membership(),
                status.peers());
    }

    /**
     * Fills the disks with uncommitted membership changes. The invariant also fails if either of the first two checks
     * is removed from MemberChangeHandler.
     */
    private static Defect everyCommandChangesMembers() {
        return mutatingWrites((node, entries) -> entries.stream()
                .map(entry -> entry.kind() == LogEntry.Kind.COMMAND ? asMemberChange(entry) : entry)
                .toList());
    }

    private static LogEntry asMemberChange(LogEntry entry) {
        return new LogEntry(
                entry.position(), LogEntry.Kind.MEMBERS, entry.stampMicros(), Membership.NONE.encode(), entry.chain());
    }

    private static Defect leadersUseOwnClock() {
        return new Defect() {
            @Override
            public boolean withholdsClockReadings() {
                return true;
            }
        };
    }

    private static Defect nobodyIsAnswered() {
        return new Defect() {
            @Override
            public boolean dropsAnswers() {
                return true;
            }
        };
    }

    private static Defect readsSkipQuorum() {
        return new Defect() {
            @Override
            public ReadLevel onRead(NodeId node, ReadLevel level) {
                return new ReadLevel.AtLeast(0);
            }
        };
    }

    /** A follower answers a batched read with the result of its last round, which began before the read arrived. */
    static Defect batchedReadsUseTheLastRound() {
        SortedMap<NodeId, Long> grantedIndexes = new TreeMap<>();
        return new Defect() {
            @Override
            public Envelope onMessage(NodeId from, Envelope envelope) {
                if (envelope.message() instanceof Message.ReadGranted granted) {
                    grantedIndexes.put(envelope.to(), granted.index());
                }
                return envelope;
            }

            @Override
            public ReadLevel onRead(NodeId node, ReadLevel level) {
                return level instanceof ReadLevel.Batched && grantedIndexes.containsKey(node)
                        ? new ReadLevel.AtLeast(grantedIndexes.remove(node))
                        : level;
            }
        };
    }

    private static Defect unknownIsReportedAsDone() {
        return answeringUnknown(new AppliedProposal(LogPosition.NONE, done(new Outcome.Done())));
    }

    private static Defect unknownIsReportedAsRefused() {
        return answeringUnknown(new ProposalOutcome.Refused("it took long"));
    }

    private static Defect unknownIsReportedAsReserved() {
        var slot = new Slot(Instant.parse("2026-07-01T00:00:00Z"), Instant.parse("2026-07-01T01:00:00Z"));
        var reservation = new Reservation(
                new ReservationId(1_000_000),
                new UserId(1),
                new SeatId(1),
                slot,
                Reservation.Status.CONFIRMED,
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT);
        return answeringUnknown(new AppliedProposal(LogPosition.NONE, done(new Outcome.Reserved(reservation))));
    }

    private static Answer done(Outcome outcome) {
        return new CommandAnswer(outcome, LogPosition.NONE);
    }

    private static Defect answeringUnknown(ProposalOutcome instead) {
        return new Defect() {
            @Override
            public ProposalOutcome onAnswer(ProposalOutcome result) {
                return result instanceof ProposalOutcome.Unknown ? instead : result;
            }
        };
    }
}
