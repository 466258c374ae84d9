package dlsms.feature.cluster;

import com.google.protobuf.util.Durations;
import dlsms.integration.auth.TokenKeyFingerprints;
import dlsms.integration.projection.ProjectionStatus;
import dlsms.service.ReleaseName;
import dlsms.service.Voters;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.LogEntry;
import dlsms.wire.v1.Member;
import dlsms.wire.v1.Node;
import java.util.HexFormat;
import java.util.Locale;

/** Converts node status, members and log entries to API messages. */
final class OperatorProtos {

    private OperatorProtos() {}

    static Node toNode(NodeStatus status, TokenKeyFingerprints keyFingerprints) {
        NodeStatus.State state = status.state();
        var message = Node.newBuilder()
                .setId(status.id())
                .setClusterId(status.clusterId())
                .setRole(status.role())
                .setLeader(status.leader())
                .setLog(toLog(status.log(), state.appliedIndex()))
                .setDiskHealth(status.disk().health())
                .setLiveReservationCount(state.liveReservations())
                .addAllMembers(
                        status.members().stream().map(OperatorProtos::toMember).toList())
                .setVoters(toVoters(status.voters()))
                .setClock(Node.Clock.newBuilder()
                        .setAgreed(status.clock().agreed())
                        .setOffset(Durations.fromMillis(status.clock().offsetMillis()))
                        .setStateAhead(Durations.fromMillis(state.aheadMillis())))
                .setUpgrade(Node.Upgrade.newBuilder()
                        .setLevel(state.levels().cluster())
                        .setLevelKnown(state.levels().supportedLevel())
                        .setHeld(state.levels().held()));
        status.peers().stream().map(OperatorProtos::toPeer).forEach(message::addPeers);
        message.setSnapshotSentIndex(status.disk().snapshotSent())
                .setSnapshotInstalledIndex(status.disk().snapshotInstalled())
                .addAllTokenSecrets(keyFingerprints.localFingerprints())
                .addAllTokenSecretsDiffer(keyFingerprints.mismatchedNodes());
        ReleaseName.NAME.ifPresent(message::setRelease);
        state.hash().map(OperatorProtos::hex).ifPresent(message::setStateHash);
        status.projection().map(OperatorProtos::toProjection).ifPresent(message::setProjection);
        return message.build();
    }

    private static Node.Log toLog(NodeStatus.Log log, long appliedIndex) {
        return Node.Log.newBuilder()
                .setTerm(log.term())
                .setLastIndex(log.lastIndex())
                .setCommitIndex(log.commitIndex())
                .setAppliedIndex(appliedIndex)
                .setBaseIndex(log.baseIndex())
                .setSizeBytes(log.bytes())
                .setHash(hex(log.hash()))
                .build();
    }

    private static Node.Voters toVoters(Voters voters) {
        return Node.Voters.newBuilder()
                .setAnswering(voters.answering())
                .setNeeded(voters.needed())
                .setTotal(voters.all())
                .addAllAway(voters.away())
                .setMajorityLost(voters.majorityLost())
                .setSentence(voters.sentence())
                .build();
    }

    private static Node.Projection toProjection(ProjectionStatus status) {
        var message = Node.Projection.newBuilder()
                .setState(status.state().name().toLowerCase(Locale.ROOT))
                .setDatabase(status.database())
                .setLagEntries(status.lagEntries())
                .setLag(Durations.fromMillis(status.lag().toMillis()))
                .setProblem(status.problem())
                .setAlarm(status.state().isAlarm())
                .setEpoch(status.epoch())
                .setRebuiltRowCount(status.rowsRebuilt());
        status.index().ifPresent(message::setIndex);
        return message.build();
    }

    private static Node.Peer toPeer(NodeStatus.Peer peer) {
        return Node.Peer.newBuilder()
                .setId(peer.id())
                .setMatchIndex(peer.matchIndex())
                .setNextIndex(peer.nextIndex())
                .setActive(peer.active())
                .setState(peer.state())
                .build();
    }

    static Member toMember(Members.Member member) {
        return Member.newBuilder()
                .setId(member.id())
                .setAddress(member.address())
                .setRole(member.role())
                .setDisk(member.diskId() == 0 ? "" : Long.toHexString(member.diskId()))
                .build();
    }

    static LogEntry toLogEntry(ClusterView.LogLine line) {
        return LogEntry.newBuilder()
                .setIndex(line.index())
                .setTerm(line.term())
                .setCreateTime(Convert.timestamp(line.timestamp()))
                .setText(line.text())
                .setHash(hex(line.chainHash()))
                .build();
    }

    private static String hex(long hash) {
        return HexFormat.of().toHexDigits(hash);
    }
}
