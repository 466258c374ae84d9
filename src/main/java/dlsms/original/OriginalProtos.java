package dlsms.original;

import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.Times;
import dlsms.feature.cluster.ClusterView;
import dlsms.feature.cluster.Members;
import dlsms.feature.cluster.NodeStatus;
import dlsms.feature.reservations.Reservations;
import dlsms.feature.seats.Seats;
import dlsms.service.ReleaseName;
import dlsms.service.Voters;
import dlsms.wire.library.Branch;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.LogLine;
import dlsms.wire.library.Member;
import dlsms.wire.library.PeerProgress;
import dlsms.wire.library.Reservation;
import dlsms.wire.library.ReservationDetail;
import dlsms.wire.library.Seat;
import dlsms.wire.library.SnapshotProgress;
import dlsms.wire.library.TakenTime;
import dlsms.wire.library.VotersAnswering;
import dlsms.wire.library.WaitlistEntry;
import java.util.HexFormat;

/** Converts use case results to messages of the protobuf package {@code library}. */
final class OriginalProtos {

    private OriginalProtos() {}

    static Seat seat(Seats.SeatView view) {
        dlsms.core.model.Seat seat = view.seat();
        // The original API has no loans, so report a lent seat as occupied rather than out of order.
        Seats.Status status = view.status() == Seats.Status.LENT ? Seats.Status.OCCUPIED : view.status();
        return Seat.newBuilder()
                .setId(seat.id().value())
                .setBranch(seat.branch())
                .setArea(seat.area())
                .setHasPower(seat.power())
                .setHasMonitor(seat.monitor())
                .setStatus(status.name())
                .setIsAvailable(view.available())
                .build();
    }

    static Branch branch(Seats.Branch branch) {
        return Branch.newBuilder()
                .setBranch(branch.name())
                .setTotalSeats(branch.seats())
                .setPowerSeats(branch.withPower())
                .setMonitorSeats(branch.withMonitor())
                .build();
    }

    static TakenTime takenTime(Slot slot, dlsms.core.model.Reservation.Status status) {
        return TakenTime.newBuilder()
                .setStartTime(Times.format(slot.start()))
                .setEndTime(Times.format(slot.end()))
                .setStatus(status.name())
                .build();
    }

    static Reservation reservation(dlsms.core.model.Reservation reservation) {
        return Reservation.newBuilder()
                .setId(reservation.id().value())
                .setUserId(reservation.user().value())
                .setSeatId(reservation.seat().value())
                .setStartTime(Times.format(reservation.slot().start()))
                .setEndTime(Times.format(reservation.slot().end()))
                .setStatus(reservation.status().name())
                .setCreatedAt(Times.format(reservation.created()))
                .setCheckedInAt(reservation.checkedIn().map(Times::format).orElse(""))
                .build();
    }

    static ReservationDetail reservationDetail(Reservations.Detail detail) {
        Reservation reservation = reservation(detail.reservation());
        return ReservationDetail.newBuilder()
                .setId(reservation.getId())
                .setUserId(reservation.getUserId())
                .setSeatId(reservation.getSeatId())
                .setStartTime(reservation.getStartTime())
                .setEndTime(reservation.getEndTime())
                .setStatus(reservation.getStatus())
                .setCreatedAt(reservation.getCreatedAt())
                .setCheckedInAt(reservation.getCheckedInAt())
                .setBranch(detail.seat().branch())
                .setArea(detail.seat().area())
                .setHasPower(detail.seat().power())
                .setHasMonitor(detail.seat().monitor())
                .setStudentId(detail.user().studentId())
                .setUserName(detail.user().name())
                .build();
    }

    static WaitlistEntry waitlistEntry(dlsms.core.model.WaitlistEntry entry) {
        var message = WaitlistEntry.newBuilder()
                .setId(entry.id().value())
                .setUserId(entry.user().value())
                .setBranch(entry.branch())
                .setDesiredTime(entry.desired().map(Times::format).orElse(""))
                .setCreatedAt(Times.format(entry.created()));
        entry.notified().map(Times::format).ifPresent(message::setNotifiedAt);
        entry.seat().map(SeatId::value).ifPresent(message::setSeatId);
        return message.build();
    }

    static GetStatusResponse status(NodeStatus status) {
        var message = GetStatusResponse.newBuilder()
                .setNodeId(status.id())
                .setClusterId(status.clusterId())
                .setRole(status.role())
                .setLeaderId(status.leader())
                .setTerm(status.log().term())
                .setLastIndex(status.log().lastIndex())
                .setCommitIndex(status.log().commitIndex())
                .setLogHash(toHex(status.log().hash()))
                .setAppliedIndex(status.state().appliedIndex())
                .setLiveReservations(status.state().liveReservations())
                .setSyncs(status.counters().syncs())
                .setSyncedEntries(status.counters().entriesSynced())
                .setCpuMillis(status.counters().cpuMillis())
                .setBaseIndex(status.log().baseIndex())
                .setLogBytes(status.log().bytes())
                .setDiskHealth(status.disk().health())
                .setSnapshots(SnapshotProgress.newBuilder()
                        .setSentIndex(status.disk().snapshotSent())
                        .setInstalledIndex(status.disk().snapshotInstalled()))
                .setClocksAgree(status.clock().agreed())
                .setClockOffsetMillis(status.clock().offsetMillis())
                .setStateAheadMillis(status.state().aheadMillis())
                .setRetentionDays(status.state().retentionDays())
                .setLevel(status.state().levels().cluster())
                .setLevelKnown(status.state().levels().supportedLevel())
                .setUpgradeHeld(status.state().levels().held())
                .setVoters(voters(status.voters()))
                .setOutside(status.members().stream().map(Members.Member::id).noneMatch(status.id()::equals));
        status.members().stream().map(OriginalProtos::member).forEach(message::addMembers);
        ReleaseName.NAME.ifPresent(message::setRelease);
        status.state().hash().map(OriginalProtos::toHex).ifPresent(message::setStateHash);
        status.peers().stream().map(OriginalProtos::peerProgress).forEach(message::addPeers);
        status.projection().map(ProjectionProtos::status).ifPresent(message::setProjection);
        return message.build();
    }

    private static VotersAnswering voters(Voters voters) {
        return VotersAnswering.newBuilder()
                .setAnswering(voters.answering())
                .setNeeded(voters.needed())
                .setAll(voters.all())
                .addAllAway(voters.away())
                .setMajorityLost(voters.majorityLost())
                .setSentence(voters.sentence())
                .build();
    }

    static LogLine logLine(ClusterView.LogLine line) {
        return LogLine.newBuilder()
                .setIndex(line.index())
                .setTerm(line.term())
                .setTime(Times.format(line.timestamp()))
                .setText(line.text())
                .setHash(toHex(line.chainHash()))
                .build();
    }

    static Member member(Members.Member member) {
        return Member.newBuilder()
                .setId(member.id())
                .setAddress(member.address())
                .setRole(member.role())
                .setDisk(member.diskId())
                .build();
    }

    private static PeerProgress peerProgress(NodeStatus.Peer peer) {
        return PeerProgress.newBuilder()
                .setNodeId(peer.id())
                .setMatchIndex(peer.matchIndex())
                .setNextIndex(peer.nextIndex())
                .setActive(peer.active())
                .setState(peer.state())
                .build();
    }

    private static String toHex(long hash) {
        return HexFormat.of().toHexDigits(hash);
    }
}
