package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import dlsms.engine.port.Answer;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.SnapshotMeta;
import dlsms.wire.raft.AppendEntriesRequest;
import dlsms.wire.raft.AppendEntriesResponse;
import dlsms.wire.raft.ForwardedAnswer;
import dlsms.wire.raft.ReadIndexRequest;
import dlsms.wire.raft.SnapshotRequest;
import dlsms.wire.raft.VoteRequest;
import dlsms.wire.raft.VoteResponse;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WireMessagesTest {

    private static final LogPosition LAST = new LogPosition(3, 17);

    @ParameterizedTest
    @EnumSource(Message.RequestVote.Reason.class)
    void voteRequestSurvivesARoundTrip(Message.RequestVote.Reason reason) throws Exception {
        var vote = new Message.RequestVote(5, LAST, reason);
        var wire = WireMessages.convertVoteRequest(vote, "n1");
        assertThat(wire.getCandidateId()).isEqualTo("n1");
        assertThat(WireMessages.convertVoteRequest(VoteRequest.parseFrom(wire.toByteArray())))
                .isEqualTo(vote);
    }

    @Test
    void votesAndReadsSurviveARoundTrip() {
        var vote = new Message.Vote(5, true, true);
        assertThat(WireMessages.convertVoteResponse(WireMessages.convertVoteResponse(vote)))
                .isEqualTo(vote);
        var read = new Message.ReadRequest(5, 9);
        assertThat(WireMessages.convertReadRequest(WireMessages.convertReadRequest(read)))
                .isEqualTo(read);
        var granted = new Message.ReadGranted(5, 9, 17);
        assertThat(WireMessages.convertReadResponse(WireMessages.convertReadResponse(granted)))
                .isEqualTo(granted);
    }

    @Test
    void entriesAndTheirHashChainSurviveARoundTrip() throws Exception {
        var append = new Message.Append(5, LAST, -7, entries(LAST, 3, 5, 5), 16, 2);
        var wire = WireMessages.encodeAppendRequest(append, "n1", new IdentityHashMap<>());
        assertThat(wire.getLeaderId()).isEqualTo("n1");
        var read = WireMessages.decodeAppendRequest(AppendEntriesRequest.parseFrom(wire.toByteArray()));

        assertThat(read).isEqualTo(append);
        assertThat(read.entries().getFirst().follows(1234)).isTrue();
    }

    @Test
    void appendResponsesSurviveARoundTrip() {
        var appended = new Message.Appended(5, 17, 2);
        assertThat(WireMessages.decodeAppendResponse(WireMessages.encodeAppended(appended)))
                .isEqualTo(appended);
        var rejected = new Message.AppendRejected(5, 16, LAST, 2);
        assertThat(WireMessages.decodeAppendResponse(WireMessages.encodeRejection(rejected)))
                .isEqualTo(rejected);
    }

    @Test
    void proposalOutcomesSurviveARoundTrip() throws Exception {
        var applied = ForwardedAnswer.parseFrom(WireMessages.encodeAnswer(
                        7, new AppliedProposal(LAST, new Answer.Encoded(new byte[] {1, 2})))
                .toByteArray());
        assertThat(applied.getTicket()).isEqualTo(7);
        assertThat(WireMessages.decodeAnswer(applied)).isInstanceOfSatisfying(AppliedProposal.class, back -> {
            assertThat(back.position()).isEqualTo(LAST);
            assertThat(back.answer().encoded()).containsExactly(1, 2);
        });
        for (ProposalOutcome each : List.of(
                new ProposalOutcome.Refused("r"),
                new ProposalOutcome.Busy("b"),
                new ProposalOutcome.Busy("b", 320),
                new ProposalOutcome.Unknown(""))) {
            assertThat(WireMessages.decodeAnswer(WireMessages.encodeAnswer(7, each)))
                    .isEqualTo(each);
        }
    }

    @Test
    void membershipSurvivesARoundTripAndMalformedMembershipIsRefused() throws Exception {
        var members = new Membership(List.of(
                new Member(new NodeId("n1"), "host-1:7001", Member.Role.VOTER, Long.MAX_VALUE),
                new Member(new NodeId("n2"), "[::1]:7001", Member.Role.RETURNING, 5)));
        var wire = WireMessages.encodeAppendRequest(appendOfMembers(members.encode()), "n1", new IdentityHashMap<>());
        var read = WireMessages.decodeAppendRequest(AppendEntriesRequest.parseFrom(wire.toByteArray()));

        assertThat(Membership.decode(read.entries().getFirst().command())).isEqualTo(members);
        for (String nonsense : List.of("", "VOTER n1 x y", "BOSS n1 5 h:1", "VOTER n1 -5 h:1", "VOTER n1 5")) {
            var bad = appendOfMembers(nonsense.getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            refused(WireMessages.encodeAppendRequest(bad, "n1", new IdentityHashMap<>()).toBuilder());
        }
    }

    private static Message.Append appendOfMembers(byte[] bytes) {
        var entry = LogEntry.chained(0, new LogPosition(5, 18), LogEntry.Kind.MEMBERS, 99, bytes);
        return new Message.Append(5, LAST, 0, List.of(entry), 16, 0);
    }

    @Test
    void snapshotHeaderSurvivesARoundTrip() throws Exception {
        SnapshotMeta meta = FakeSnapshots.meta(-9);
        assertThat(WireSnapshots.convertHeader(SnapshotRequest.parseFrom(
                                WireSnapshots.convertHeader(meta).toByteArray())
                        .getBegin()))
                .isEqualTo(meta);
        var founders = new SnapshotMeta(1, meta.base(), new MembershipAt(0, Membership.NONE));
        assertThat(WireSnapshots.convertHeader(
                        WireSnapshots.convertHeader(founders).getBegin()))
                .isEqualTo(founders);
    }

    /** Known bug 25: the largest message that may be sent must fit the receiver's limit, whatever its field values. */
    @Test
    void largestMessagesFitWithinTheSizeLimit() {
        for (int appendBytesMax : List.of(1 << 10, 1 << 20)) {
            int limit = TransportSettings.Limits.of(appendBytesMax, 1 << 16).messageBytesMax();
            var empty = new ArrayList<LogEntry>();
            for (int bytes = 0;
                    bytes <= appendBytesMax;
                    bytes += empty.getLast().size()) {
                empty.add(huge(LogEntry.Kind.NOOP, 0));
            }
            assertThat(serializedSize(empty)).isLessThan(limit);
            assertThat(serializedSize(List.of(huge(LogEntry.Kind.COMMAND, 1 << 16))))
                    .isLessThan(limit);
        }
        var members = new ArrayList<Member>();
        for (int i = 0; i < Membership.MEMBERS_MAX; i++) {
            var id = new NodeId("n".repeat(30) + (10 + i));
            members.add(new Member(id, "h".repeat(300), Member.Role.RETURNING, Long.MAX_VALUE));
        }
        assertThat(new Membership(members).encode().length).isLessThan(16 << 10);
    }

    private static LogEntry huge(LogEntry.Kind kind, int bytes) {
        var position = new LogPosition(Long.MAX_VALUE, Long.MAX_VALUE);
        return new LogEntry(position, kind, Long.MIN_VALUE, new byte[bytes], -1);
    }

    private static int serializedSize(List<LogEntry> entries) {
        var previous = new LogPosition(Long.MAX_VALUE, Long.MAX_VALUE);
        var append = new Message.Append(Long.MAX_VALUE, previous, -1, entries, Long.MAX_VALUE, Long.MAX_VALUE);
        return WireMessages.encodeAppendRequest(append, "n".repeat(32), new IdentityHashMap<>())
                .getSerializedSize();
    }

    /** An entry is sent to each follower but encoded only once per turn. */
    @Test
    void entryIsEncodedOnceForAllFollowers() {
        var encoded = new IdentityHashMap<LogEntry, dlsms.wire.raft.LogEntry>();
        var entries = entries(LAST, 5);
        var one = WireMessages.encodeAppendRequest(new Message.Append(5, LAST, 0, entries, 16, 0), "n1", encoded);
        var two = WireMessages.encodeAppendRequest(new Message.Append(5, LAST, 0, entries, 16, 0), "n1", encoded);
        assertThat(one.getEntries(0)).isSameAs(two.getEntries(0));
    }

    @Test
    void messagesWithImpossibleValuesAreRefused() {
        refused(VoteRequest.newBuilder().setTerm(-1).build());
        refused(VoteRequest.newBuilder().setTerm(0).build());
        refused(VoteRequest.newBuilder()
                .setTerm(5)
                .setLastLogIndex(-1)
                .setLastLogTerm(1)
                .build());
        refused(VoteRequest.newBuilder().setTerm(5).setLastLogIndex(3).build());
        refused(VoteRequest.newBuilder().setTerm(5).setVoterDisk(-1).build());
        refused(VoteRequest.newBuilder()
                .setTerm(5)
                .setLastLogIndex(3)
                .setLastLogTerm(6)
                .build());
        refused(VoteRequest.newBuilder()
                .setTerm(5)
                .setPreVote(true)
                .setTransfer(true)
                .build());
        assertThatThrownBy(() -> WireMessages.convertVoteResponse(
                        VoteResponse.newBuilder().setTerm(-1).build()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> WireMessages.convertReadRequest(
                        ReadIndexRequest.newBuilder().setTerm(1).setRound(-1).build()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> WireMessages.decodeAnswer(ForwardedAnswer.getDefaultInstance()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> WireMessages.decodeAppendResponse(AppendEntriesResponse.newBuilder()
                        .setSuccess(true)
                        .setMatchIndex(-1)
                        .build()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> WireMessages.decodeAppendResponse(
                        AppendEntriesResponse.newBuilder().setDisk(-1).build()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void malformedAppendsAreRefused() {
        var good = WireMessages.encodeAppendRequest(
                new Message.Append(5, LAST, 0, entries(LAST, 4, 5), 16, 0), "n1", new IdentityHashMap<>());
        assertThat(WireMessages.decodeAppendRequest(good)).isNotNull();
        refused(good.toBuilder().setTerm(-5));
        refused(good.toBuilder().setTerm(4));
        refused(good.toBuilder().setPrevLogIndex(-17));
        refused(good.toBuilder().setPrevLogIndex(16));
        refused(good.toBuilder().setPrevLogTerm(5));
        refused(good.toBuilder().setLeaderCommit(-1));
        refused(good.toBuilder().setRound(Long.MIN_VALUE));
        refused(good.toBuilder().removeEntries(0));
        refused(good.toBuilder().addEntries(good.getEntries(0)));
        refused(good.toBuilder().setEntries(0, good.getEntries(0).toBuilder().setKindValue(9)));
        refused(good.toBuilder().setEntries(0, good.getEntries(0).toBuilder().setTerm(-1)));
        refused(good.toBuilder()
                .setPrevLogIndex(Long.MAX_VALUE)
                .setEntries(0, good.getEntries(0).toBuilder().setIndex(Long.MIN_VALUE)));
    }

    private static void refused(VoteRequest wire) {
        assertThatThrownBy(() -> WireMessages.convertVoteRequest(wire)).isInstanceOf(IllegalArgumentException.class);
    }

    private static void refused(AppendEntriesRequest.Builder wire) {
        assertThatThrownBy(() -> WireMessages.decodeAppendRequest(
                        AppendEntriesRequest.parseFrom(wire.build().toByteArray())))
                .isInstanceOf(IllegalArgumentException.class)
                .isNotInstanceOf(InvalidProtocolBufferException.class);
    }

    private static List<LogEntry> entries(LogPosition previous, long... terms) {
        var entries = new ArrayList<LogEntry>();
        long chain = 1234;
        for (long term : terms) {
            var position = new LogPosition(term, previous.index() + entries.size() + 1);
            entries.add(LogEntry.chained(chain, position, LogEntry.Kind.COMMAND, 99, new byte[] {(byte) term}));
            chain = entries.getLast().chain();
        }
        return entries;
    }
}
