package dlsms.engine.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dlsms.engine.port.Answer;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.HeapUsage;
import dlsms.engine.port.Peers;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.Message;
import dlsms.wire.raft.AppendEntriesRequest;
import dlsms.wire.raft.AppendEntriesResponse;
import dlsms.wire.raft.AppliedAnswer;
import dlsms.wire.raft.EntryKind;
import dlsms.wire.raft.EventsHash;
import dlsms.wire.raft.ForwardedAnswer;
import dlsms.wire.raft.ReadClockResponse;
import dlsms.wire.raft.ReadIndexRequest;
import dlsms.wire.raft.ReadIndexResponse;
import dlsms.wire.raft.StateReport;
import dlsms.wire.raft.VoteRequest;
import dlsms.wire.raft.VoteResponse;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts Raft's messages to and from the wire format. Received messages are validated here, so that Raft never sees a
 * malformed message: numbers must be in range, and entries must be consecutive with non-decreasing terms.
 *
 * <p>All decoding methods throw {@link IllegalArgumentException} for a malformed message.
 */
final class WireMessages {

    private static final long RETRY_MILLIS_MAX = 60_000;

    /** The latest valid wall time, in the year 9999. */
    private static final long WALL_MICROS_MAX = 253_000_000_000_000_000L;

    private WireMessages() {}

    static ReadClockResponse convertClockReport(Peers.ClockReport clockReport) {
        return ReadClockResponse.newBuilder()
                .setWallMicros(clockReport.wallMicros())
                .setAgrees(clockReport.agrees())
                .build();
    }

    static Peers.ClockReport convertClockReport(ReadClockResponse wire) {
        if (wire.getWallMicros() < 0 || wire.getWallMicros() > WALL_MICROS_MAX) {
            throw new IllegalArgumentException("no clock says " + wire.getWallMicros());
        }
        return new Peers.ClockReport(wire.getWallMicros(), wire.getAgrees());
    }

    static VoteRequest convertVoteRequest(Message.RequestVote vote, String self) {
        return VoteRequest.newBuilder()
                .setTerm(vote.term())
                .setCandidateId(self)
                .setLastLogIndex(vote.last().index())
                .setLastLogTerm(vote.last().term())
                .setPreVote(vote.reason() == Message.RequestVote.Reason.PRE_VOTE)
                .setTransfer(vote.reason() == Message.RequestVote.Reason.TRANSFER)
                .setVoterDisk(vote.voterDisk())
                .build();
    }

    static Message.RequestVote convertVoteRequest(VoteRequest wire) {
        check(!(wire.getPreVote() && wire.getTransfer()), "a vote is a PreVote or for a transfer");
        var reason = wire.getPreVote()
                ? Message.RequestVote.Reason.PRE_VOTE
                : wire.getTransfer() ? Message.RequestVote.Reason.TRANSFER : Message.RequestVote.Reason.ELECTION;
        LogPosition last = decodePosition(wire.getLastLogTerm(), wire.getLastLogIndex());
        check(last.term() <= wire.getTerm(), "the log's last term is above the message's");
        return new Message.RequestVote(
                requireValidTerm(wire.getTerm()), last, reason, requireNonNegative(wire.getVoterDisk(), "voter_disk"));
    }

    static VoteResponse convertVoteResponse(Message.Vote vote) {
        return VoteResponse.newBuilder()
                .setTerm(vote.term())
                .setVoteGranted(vote.granted())
                .setPreVote(vote.preVote())
                .build();
    }

    static Message.Vote convertVoteResponse(VoteResponse wire) {
        return new Message.Vote(requireNonNegative(wire.getTerm(), "term"), wire.getPreVote(), wire.getVoteGranted());
    }

    /** @param entryCache caches encoded entries, because the same entries are sent to several followers at a time */
    static AppendEntriesRequest encodeAppendRequest(
            Message.Append append, String self, IdentityHashMap<LogEntry, dlsms.wire.raft.LogEntry> entryCache) {
        var wire = AppendEntriesRequest.newBuilder()
                .setTerm(append.term())
                .setLeaderId(self)
                .setPrevLogIndex(append.previous().index())
                .setPrevLogTerm(append.previous().term())
                .setPrevLogChain(append.previousChain())
                .setLeaderCommit(append.leaderCommit())
                .setRound(append.round());
        for (LogEntry entry : append.entries()) {
            wire.addEntries(entryCache.computeIfAbsent(entry, WireMessages::convertEntry));
        }
        return wire.build();
    }

    static Message.Append decodeAppendRequest(AppendEntriesRequest wire) {
        long term = requireValidTerm(wire.getTerm());
        LogPosition previous = decodePosition(wire.getPrevLogTerm(), wire.getPrevLogIndex());
        var entries = new ArrayList<LogEntry>(wire.getEntriesCount());
        LogPosition last = previous;
        for (dlsms.wire.raft.LogEntry each : wire.getEntriesList()) {
            LogEntry entry = convertEntry(each);
            check(entry.index() - 1 == last.index(), "entries have a gap");
            check(entry.term() >= last.term(), "entries' terms go back");
            entries.add(entry);
            last = entry.position();
        }
        check(last.term() <= term, "an entry's term is above the message's");
        return new Message.Append(
                term,
                previous,
                wire.getPrevLogChain(),
                List.copyOf(entries),
                requireNonNegative(wire.getLeaderCommit(), "leader_commit"),
                requireNonNegative(wire.getRound(), "round"));
    }

    static AppendEntriesResponse encodeAppended(Message.Appended appended) {
        return AppendEntriesResponse.newBuilder()
                .setTerm(appended.term())
                .setSuccess(true)
                .setMatchIndex(appended.matchIndex())
                .setRound(appended.round())
                .setDisk(appended.disk())
                .build();
    }

    static AppendEntriesResponse encodeRejection(Message.AppendRejected rejected) {
        return AppendEntriesResponse.newBuilder()
                .setTerm(rejected.term())
                .setRejectedIndex(rejected.rejectedIndex())
                .setHintIndex(rejected.hint().index())
                .setHintTerm(rejected.hint().term())
                .setRound(rejected.round())
                .setDisk(rejected.disk())
                .build();
    }

    static Message decodeAppendResponse(AppendEntriesResponse wire) {
        long term = requireNonNegative(wire.getTerm(), "term");
        long round = requireNonNegative(wire.getRound(), "round");
        long diskId = requireNonNegative(wire.getDisk(), "disk");
        if (wire.getSuccess()) {
            return new Message.Appended(term, requireNonNegative(wire.getMatchIndex(), "match_index"), round, diskId);
        }
        LogPosition hint = decodePosition(wire.getHintTerm(), wire.getHintIndex());
        return new Message.AppendRejected(
                term, requireNonNegative(wire.getRejectedIndex(), "rejected_index"), hint, round, diskId);
    }

    static ReadIndexRequest convertReadRequest(Message.ReadRequest read) {
        return ReadIndexRequest.newBuilder()
                .setTerm(read.term())
                .setRound(read.round())
                .build();
    }

    static Message.ReadRequest convertReadRequest(ReadIndexRequest wire) {
        return new Message.ReadRequest(requireValidTerm(wire.getTerm()), requireNonNegative(wire.getRound(), "round"));
    }

    static ReadIndexResponse convertReadResponse(Message.ReadGranted granted) {
        return ReadIndexResponse.newBuilder()
                .setTerm(granted.term())
                .setRound(granted.round())
                .setIndex(granted.index())
                .build();
    }

    static Message.ReadGranted convertReadResponse(ReadIndexResponse wire) {
        return new Message.ReadGranted(
                requireValidTerm(wire.getTerm()),
                requireNonNegative(wire.getRound(), "round"),
                requireNonNegative(wire.getIndex(), "index"));
    }

    static ForwardedAnswer encodeAnswer(long ticket, ProposalOutcome outcome) {
        var wire = ForwardedAnswer.newBuilder().setTicket(ticket);
        switch (outcome) {
            case AppliedProposal(LogPosition position, Answer answer) ->
                wire.setApplied(AppliedAnswer.newBuilder()
                        .setIndex(position.index())
                        .setTerm(position.term())
                        .setAnswer(wrap(answer.encoded())));
            case ProposalOutcome.Refused(String why) -> wire.setRefused(why);
            case ProposalOutcome.Busy(String limit, long retryMillis) ->
                wire.setBusy(limit).setRetryMillis(retryMillis);
            case ProposalOutcome.Unknown(String why) -> wire.setUnknown(why);
        }
        return wire.build();
    }

    static ProposalOutcome decodeAnswer(ForwardedAnswer wire) {
        return switch (wire.getResultCase()) {
            case APPLIED -> {
                AppliedAnswer applied = wire.getApplied();
                LogPosition position = decodePosition(applied.getTerm(), applied.getIndex());
                yield new AppliedProposal(
                        position, new Answer.Encoded(applied.getAnswer().toByteArray()));
            }
            case REFUSED -> new ProposalOutcome.Refused(wire.getRefused());
            case UNKNOWN -> new ProposalOutcome.Unknown(wire.getUnknown());
            case BUSY ->
                new ProposalOutcome.Busy(wire.getBusy(), Math.clamp(wire.getRetryMillis(), 0, RETRY_MILLIS_MAX));
            case RESULT_NOT_SET -> throw new IllegalArgumentException("an answer without a result");
        };
    }

    /** Wraps a command or an answer without copying it, because neither is ever modified. */
    static ByteString wrap(byte[] immutable) {
        return UnsafeByteOperations.unsafeWrap(immutable);
    }

    /** Validates the term of a leader or candidate, which must be at least 1. */
    static long requireValidTerm(long term) {
        check(term > 0, "term is below 1");
        return term;
    }

    private static dlsms.wire.raft.LogEntry convertEntry(LogEntry entry) {
        return dlsms.wire.raft.LogEntry.newBuilder()
                .setIndex(entry.index())
                .setTerm(entry.term())
                .setKind(convertKind(entry.kind()))
                .setStampMicros(entry.stampMicros())
                .setCommand(wrap(entry.command()))
                .setChain(entry.chain())
                .build();
    }

    private static LogEntry convertEntry(dlsms.wire.raft.LogEntry wire) {
        check(wire.getIndex() > 0, "an entry's index is below 1");
        var position = new LogPosition(requireValidTerm(wire.getTerm()), wire.getIndex());
        LogEntry.Kind kind = convertKind(wire.getKind());
        byte[] command = wire.getCommand().toByteArray();
        if (kind == LogEntry.Kind.MEMBERS) {
            decodeMembership(command);
        }
        return new LogEntry(position, kind, wire.getStampMicros(), command, wire.getChain());
    }

    /** Decodes the membership in an entry, a snapshot or a Hello. The membership must not be empty. */
    static Membership decodeMembership(byte[] bytes) {
        Membership membership = Membership.decode(bytes);
        check(!membership.members().isEmpty(), "a membership of nobody");
        return membership;
    }

    static StateReport convertReport(dlsms.engine.port.StateReport report) {
        var wire = StateReport.newBuilder()
                .setLevelKnown(report.levelKnown())
                .setLevel(report.level())
                .setAppliedIndex(report.appliedIndex())
                .setUpgradeHold(report.upgradeHold())
                .setHeapLiveBytes(report.heap().liveBytes())
                .setHeapCapacityBytes(report.heap().capacityBytes());
        report.hashes()
                .forEach((index, hash) ->
                        wire.addHashes(EventsHash.newBuilder().setIndex(index).setHash(hash)));
        return wire.build();
    }

    static dlsms.engine.port.StateReport convertReport(StateReport wire) {
        SortedMap<Long, Long> hashes = new TreeMap<>();
        wire.getHashesList().forEach(each -> hashes.put(each.getIndex(), each.getHash()));
        return new dlsms.engine.port.StateReport(
                wire.getLevelKnown(),
                wire.getLevel(),
                wire.getAppliedIndex(),
                wire.getUpgradeHold(),
                hashes,
                new HeapUsage(wire.getHeapLiveBytes(), wire.getHeapCapacityBytes()));
    }

    private static EntryKind convertKind(LogEntry.Kind kind) {
        return switch (kind) {
            case COMMAND -> EntryKind.COMMAND;
            case NOOP -> EntryKind.NOOP;
            case MEMBERS -> EntryKind.MEMBERS;
        };
    }

    private static LogEntry.Kind convertKind(EntryKind wire) {
        return switch (wire) {
            case COMMAND -> LogEntry.Kind.COMMAND;
            case NOOP -> LogEntry.Kind.NOOP;
            case MEMBERS -> LogEntry.Kind.MEMBERS;
            case UNRECOGNIZED -> throw new IllegalArgumentException("an entry of an unknown kind");
        };
    }

    /** Validates a log position: term and index must be both 0 or both at least 1. */
    private static LogPosition decodePosition(long term, long index) {
        check(term >= 0 && index >= 0 && (term == 0) == (index == 0), "no position of a log: " + term + ", " + index);
        return new LogPosition(term, index);
    }

    private static long requireNonNegative(long value, String field) {
        check(value >= 0, field + " is negative");
        return value;
    }

    private static void check(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
