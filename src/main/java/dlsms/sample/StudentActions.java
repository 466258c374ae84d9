package dlsms.sample;

import dlsms.wire.v1.CancelReservationRequest;
import dlsms.wire.v1.CheckInRequest;
import dlsms.wire.v1.CreateReservationRequest;
import dlsms.wire.v1.CreateWaitlistEntryRequest;
import dlsms.wire.v1.DeleteWaitlistEntryRequest;
import dlsms.wire.v1.EndReservationRequest;
import dlsms.wire.v1.ListBranchWaitlistRequest;
import dlsms.wire.v1.Reservation;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.SitDownRequest;
import dlsms.wire.v1.StepAwayRequest;
import dlsms.wire.v1.WaitlistEntry;
import dlsms.wire.v1.WaitlistServiceGrpc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The actions of a student on the web pages, performed as API calls. A refused action returns an empty result. */
record StudentActions(SampleClient client) {

    /** A reservation held by a simulated user. */
    record HeldReservation(int id, String studentId, int seatId, Instant end) {

        static HeldReservation of(Reservation created) {
            return new HeldReservation(
                    created.getId(),
                    created.getStudentId(),
                    created.getSeatId(),
                    SampleClient.toInstant(created.getEndTime()));
        }
    }

    Optional<HeldReservation> reserve(Visit visit) {
        var request = CreateReservationRequest.newBuilder()
                .setSeatId(visit.place().seat())
                .setStartTime(SampleClient.toTimestamp(visit.start()))
                .setEndTime(SampleClient.toTimestamp(visit.end()))
                .setPeople(visit.groupSize());
        return client.callAs(
                        visit.studentId(),
                        ReservationServiceGrpc.getCreateReservationMethod(),
                        user -> request.setUser(user).build())
                .map(HeldReservation::of);
    }

    Optional<HeldReservation> sitDown(String studentId, int seatId, Instant end) {
        var request = SitDownRequest.newBuilder().setSeatId(seatId).setEndTime(SampleClient.toTimestamp(end));
        return client.callAs(
                        studentId,
                        ReservationServiceGrpc.getSitDownMethod(),
                        user -> request.setUser(user).build())
                .map(HeldReservation::of);
    }

    /** Checks in, or returns from a break. */
    boolean checkIn(HeldReservation reservation) {
        var request = CheckInRequest.newBuilder().setReservationId(reservation.id());
        return client.callAs(
                        reservation.studentId(), ReservationServiceGrpc.getCheckInMethod(), user -> request.build())
                .isPresent();
    }

    void stepAway(HeldReservation reservation) {
        var request = StepAwayRequest.newBuilder().setReservationId(reservation.id());
        client.callAs(reservation.studentId(), ReservationServiceGrpc.getStepAwayMethod(), user -> request.build());
    }

    void checkOut(HeldReservation reservation) {
        var request = EndReservationRequest.newBuilder().setReservationId(reservation.id());
        client.callAs(
                reservation.studentId(), ReservationServiceGrpc.getEndReservationMethod(), user -> request.build());
    }

    void cancel(HeldReservation reservation) {
        var request = CancelReservationRequest.newBuilder().setReservationId(reservation.id());
        client.callAs(
                reservation.studentId(), ReservationServiceGrpc.getCancelReservationMethod(), user -> request.build());
    }

    Optional<WaitlistEntry> joinWaitlist(String studentId, int seatId, Instant start, Instant end) {
        var request = CreateWaitlistEntryRequest.newBuilder()
                .setSeatId(seatId)
                .setDesiredTime(SampleClient.toTimestamp(start))
                .setDesiredEndTime(SampleClient.toTimestamp(end));
        return client.callAs(
                studentId,
                WaitlistServiceGrpc.getCreateWaitlistEntryMethod(),
                user -> request.setUser(user).build());
    }

    void leaveWaitlist(WaitlistEntry entry) {
        var request = DeleteWaitlistEntryRequest.newBuilder().setEntryId(entry.getId());
        client.callAs(
                entry.getStudentId(), WaitlistServiceGrpc.getDeleteWaitlistEntryMethod(), user -> request.build());
    }

    /** Returns the waitlist of the first branch, the only branch in which simulated users wait. */
    List<WaitlistEntry> listWaitlist() {
        var request = ListBranchWaitlistRequest.newBuilder().setBranch(Rooms.FIRST_ROOM.branch());
        return client.call(WaitlistServiceGrpc.getListBranchWaitlistMethod(), request.build())
                .getEntriesList();
    }
}
