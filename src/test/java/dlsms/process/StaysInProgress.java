package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dlsms.wire.library.AddSeatRequest;
import dlsms.wire.library.AddStaffRequest;
import dlsms.wire.v1.GetReservationRequest;
import dlsms.wire.v1.MoveReservationRequest;
import dlsms.wire.v1.Reservation;
import dlsms.wire.v1.ReservationServiceGrpc.ReservationServiceBlockingStub;
import dlsms.wire.v1.SitDownRequest;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Two stays that last through an upgrade: one at its first seat, and one that has moved. */
record StaysInProgress(RealCluster cluster, Reservation seated, Reservation moved) {

    static StaysInProgress begin(RealCluster cluster) {
        return new StaysInProgress(cluster, sitDown(cluster, "seated"), move(cluster, sitDown(cluster, "moved")));
    }

    /** Asserts that both stays are unchanged, and that a further move continues them. */
    void assertContinued() {
        for (Reservation before : List.of(seated, moved)) {
            Reservation.Builder expected = before.toBuilder();
            if (before.getFirstId() != 0) { // the previous release doesn't return this field
                expected.setFirstCreateTime(read(before.getFirstId()).getCreateTime());
            }
            assertThat(read(before.getId())).isEqualTo(expected.build());
            Reservation after = move(cluster, before);
            assertThat(after.getFirstId()).isEqualTo(before.getFirstId() == 0 ? before.getId() : before.getFirstId());
            assertThat(after.getStatus()).isEqualTo(Reservation.Status.CHECKED_IN);
            assertThat(after.getEndTime()).isEqualTo(before.getEndTime());
            assertThat(read(before.getId()).getContinued()).isTrue();
        }
    }

    private Reservation read(int id) {
        return stays(cluster)
                .getReservation(
                        GetReservationRequest.newBuilder().setReservationId(id).build());
    }

    private static Reservation sitDown(RealCluster cluster, String user) {
        var added = leader(cluster)
                .operator()
                .addStaff(AddStaffRequest.newBuilder()
                        .setStudentId(user)
                        .setName(user)
                        .setPassword("a long password")
                        .setRequestId(id())
                        .build());
        return stays(cluster)
                .sitDown(SitDownRequest.newBuilder()
                        .setSeatId(newSeat(cluster))
                        .setUser(Integer.toString(added.getUserId()))
                        .setEndTime(
                                Timestamp.newBuilder().setSeconds(Instant.now().getEpochSecond() + 7_200))
                        .build());
    }

    private static Reservation move(RealCluster cluster, Reservation old) {
        return stays(cluster)
                .moveReservation(MoveReservationRequest.newBuilder()
                        .setReservationId(old.getId())
                        .setSeatId(newSeat(cluster))
                        .build());
    }

    private static int newSeat(RealCluster cluster) {
        var request = AddSeatRequest.newBuilder()
                .setBranch("Main Library")
                .setArea("Stays")
                .setRequestId(id());
        return leader(cluster).operator().addSeat(request.build()).getSeat().getId();
    }

    private static ReservationServiceBlockingStub stays(RealCluster cluster) {
        return leader(cluster).stays(id());
    }

    private static NodeClient leader(RealCluster cluster) {
        return cluster.operator(cluster.awaitLeader());
    }

    private static String id() {
        return UUID.randomUUID().toString();
    }
}
