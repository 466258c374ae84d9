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
record Steps(Calls calls) {

    /** A reservation held by a simulated user. */
    record Held(int id, String studentId, int seat, Instant end) {

        static Held of(Reservation made) {
            return new Held(made.getId(), made.getStudentId(), made.getSeatId(), Calls.instant(made.getEndTime()));
        }
    }

    Optional<Held> reserve(Visit visit) {
        var request = CreateReservationRequest.newBuilder()
                .setSeatId(visit.place().seat())
                .setStartTime(Calls.timestamp(visit.start()))
                .setEndTime(Calls.timestamp(visit.end()))
                .setPeople(visit.people());
        return calls.as(
                        visit.studentId(),
                        ReservationServiceGrpc.getCreateReservationMethod(),
                        user -> request.setUser(user).build())
                .map(Held::of);
    }

    Optional<Held> sitDown(String studentId, int seat, Instant end) {
        var request = SitDownRequest.newBuilder().setSeatId(seat).setEndTime(Calls.timestamp(end));
        return calls.as(
                        studentId,
                        ReservationServiceGrpc.getSitDownMethod(),
                        user -> request.setUser(user).build())
                .map(Held::of);
    }

    /** Checks in, or returns from a break. */
    boolean checkIn(Held held) {
        var request = CheckInRequest.newBuilder().setReservationId(held.id());
        return calls.as(held.studentId(), ReservationServiceGrpc.getCheckInMethod(), user -> request.build())
                .isPresent();
    }

    void stepAway(Held held) {
        var request = StepAwayRequest.newBuilder().setReservationId(held.id());
        calls.as(held.studentId(), ReservationServiceGrpc.getStepAwayMethod(), user -> request.build());
    }

    void leave(Held held) {
        var request = EndReservationRequest.newBuilder().setReservationId(held.id());
        calls.as(held.studentId(), ReservationServiceGrpc.getEndReservationMethod(), user -> request.build());
    }

    void cancel(Held held) {
        var request = CancelReservationRequest.newBuilder().setReservationId(held.id());
        calls.as(held.studentId(), ReservationServiceGrpc.getCancelReservationMethod(), user -> request.build());
    }

    Optional<WaitlistEntry> waitFor(String studentId, int seat, Instant start, Instant end) {
        var request = CreateWaitlistEntryRequest.newBuilder()
                .setSeatId(seat)
                .setDesiredTime(Calls.timestamp(start))
                .setDesiredEndTime(Calls.timestamp(end));
        return calls.as(
                studentId,
                WaitlistServiceGrpc.getCreateWaitlistEntryMethod(),
                user -> request.setUser(user).build());
    }

    void stopWaiting(WaitlistEntry entry) {
        var request = DeleteWaitlistEntryRequest.newBuilder().setEntryId(entry.getId());
        calls.as(entry.getStudentId(), WaitlistServiceGrpc.getDeleteWaitlistEntryMethod(), user -> request.build());
    }

    /** Returns the waitlist of the first branch, the only branch in which simulated users wait. */
    List<WaitlistEntry> waiting() {
        var request = ListBranchWaitlistRequest.newBuilder().setBranch(Rooms.FIRST.branch());
        return calls.call(WaitlistServiceGrpc.getListBranchWaitlistMethod(), request.build())
                .getEntriesList();
    }
}
