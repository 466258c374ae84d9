package dlsms.process;

import static org.awaitility.Awaitility.await;

import dlsms.wire.library.AddSeatRequest;
import dlsms.wire.library.AddStaffRequest;
import dlsms.wire.library.AddToWaitlistRequest;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.ChangeMemberRequest;
import dlsms.wire.library.CheckInRequest;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.GetUserReservationsRequest;
import dlsms.wire.library.ListMembersRequest;
import dlsms.wire.library.Member;
import dlsms.wire.library.NewMember;
import dlsms.wire.library.Reservation;
import dlsms.wire.library.ReservationDetail;
import dlsms.wire.library.SetRetentionRequest;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/** Adds one record of every kind that {@link LoadClient} does not create to a cluster with sample data. */
final class FilledCluster {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int USER = 1;
    private static final int ANOTHER_USER = 2;

    private final NodeClient operator;
    private final RealCluster cluster;
    private final LocalDateTime now = LocalDateTime.now(ZoneOffset.UTC);

    private FilledCluster(RealCluster cluster) {
        this.cluster = cluster;
        this.operator = cluster.operator(cluster.node(0));
    }

    static void fill(RealCluster cluster) {
        cluster.awaitLeader();
        new FilledCluster(cluster).fill();
    }

    private void fill() {
        operator.operator()
                .addStaff(AddStaffRequest.newBuilder()
                        .setStudentId("L1")
                        .setName("Librarian")
                        .setPassword("a long password")
                        .setRequestId(requestId())
                        .build());
        operator.operator()
                .setRetention(SetRetentionRequest.newBuilder()
                        .setDays(30)
                        .setRequestId(requestId())
                        .build());
        operator.submit("filled");
        changeMembers();
        triggerWaitlistNotice();
        endSomeReservations();
    }

    /** Adds a member and removes it again. */
    private void changeMembers() {
        var added = NewMember.newBuilder().setId("n9").setAddress("127.0.0.1:1");
        change(ChangeMemberRequest.newBuilder().setAdd(added).build(), ids -> ids.contains("n9"));
        change(ChangeMemberRequest.newBuilder().setRemove("n9").build(), ids -> !ids.contains("n9"));
    }

    /** Retries a membership change until it has been applied. It has no request id, and only the leader accepts it. */
    private void change(ChangeMemberRequest request, Predicate<List<String>> isMade) {
        await("the members have changed")
                .atMost(TIMEOUT)
                .ignoreException(StatusRuntimeException.class)
                .until(() -> {
                    var leader = cluster.operator(cluster.awaitLeader()).operator();
                    var members = leader.listMembers(ListMembersRequest.getDefaultInstance());
                    if (!isMade.test(
                            members.getMembersList().stream().map(Member::getId).toList())) {
                        leader.changeMember(request);
                    }
                    return true;
                });
    }

    private void triggerWaitlistNotice() {
        int seat = addSeat();
        var reserved = reserve(seat, now.plusDays(2), now.plusDays(2).plusHours(1));
        operator.waitlist()
                .addToWaitlist(AddToWaitlistRequest.newBuilder()
                        .setUserId(ANOTHER_USER)
                        .setSeatId(seat)
                        .setRequestId(requestId())
                        .build());
        operator.reservations()
                .cancelReservation(CancelReservationRequest.newBuilder()
                        .setReservationId(reserved.getId())
                        .setRequestId(requestId())
                        .build());
    }

    /** Creates a no-show and a completed reservation. The load creates the other statuses. */
    private void endSomeReservations() {
        reserve(addSeat(), now.minusHours(1), now.plusHours(1));
        int seat = addSeat();
        LocalDateTime start = LocalDateTime.now(ZoneOffset.UTC); // the earlier steps can take more than 20 s
        var used = reserve(seat, start.minusMinutes(1), start.plusSeconds(20));
        operator.reservations()
                .checkIn(CheckInRequest.newBuilder()
                        .setReservationId(used.getId())
                        .setRequestId(requestId())
                        .build());
        var request = GetUserReservationsRequest.newBuilder().setUserId(USER).build();
        await("one reservation of each end")
                .atMost(TIMEOUT)
                .until(() -> operator.reservations().getUserReservations(request).getReservationsList().stream()
                        .map(ReservationDetail::getStatus)
                        .toList()
                        .containsAll(List.of("CANCELLED", "NO_SHOW", "COMPLETED")));
    }

    private int addSeat() {
        return operator.operator()
                .addSeat(AddSeatRequest.newBuilder()
                        .setBranch("Main Library")
                        .setArea("Upgraded Zone")
                        .setRequestId(requestId())
                        .build())
                .getSeat()
                .getId();
    }

    private Reservation reserve(int seat, LocalDateTime start, LocalDateTime end) {
        return operator.reservations()
                .createReservation(CreateReservationRequest.newBuilder()
                        .setUserId(USER)
                        .setSeatId(seat)
                        .setStartTime(SlotPool.format(start))
                        .setEndTime(SlotPool.format(end))
                        .setRequestId(requestId())
                        .build())
                .getReservation();
    }

    private static String requestId() {
        return "filled-" + UUID.randomUUID();
    }
}
