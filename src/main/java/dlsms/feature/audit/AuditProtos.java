package dlsms.feature.audit;

import dlsms.core.model.Guest;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.feature.loans.LoanProtos;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.AuditEntry;
import dlsms.wire.v1.ListSeatStaysResponse;
import dlsms.wire.v1.NamedPerson;
import dlsms.wire.v1.NamedSeat;
import dlsms.wire.v1.SeatBreak;
import dlsms.wire.v1.SeatStay;

/** Converts audit log entries and stays at a seat to API messages. */
final class AuditProtos {

    private AuditProtos() {}

    static AuditEntry toEntryMessage(
            dlsms.integration.projection.AuditEntry entry, AuditLog.SearchResult searchResult) {
        var message = AuditEntry.newBuilder()
                .setIndex(entry.position().index())
                .setCreateTime(Convert.timestamp(entry.time()))
                .setActor(entry.actorName())
                .setActorId(entry.actorId())
                .setEvent(entry.event())
                .setText(entry.describeChanges())
                .setReason(entry.reason())
                .setBefore(entry.before().orElse(""))
                .setAfter(entry.after().orElse(""));
        entry.affectedUserId()
                .map(searchResult.users()::get)
                .map(AuditProtos::toNamedPerson)
                .ifPresent(message::setPerson);
        entry.seat()
                .map(searchResult.seats()::get)
                .map(AuditProtos::toNamedSeat)
                .ifPresent(message::setSeat);
        entry.previousSeat()
                .map(searchResult.seats()::get)
                .map(AuditProtos::toNamedSeat)
                .ifPresent(message::setPreviousSeat);
        entry.loanPlace()
                .map(searchResult.loanPlaces()::get)
                .map(LoanProtos::of)
                .ifPresent(message::setLoanPlace);
        entry.allocation()
                .map(searchResult.allocations()::get)
                .ifPresent(allocation ->
                        message.setAllocationTitle(allocation.terms().title()));
        return message.build();
    }

    static ListSeatStaysResponse toStaysResponse(SeatStays.Stays result) {
        return ListSeatStaysResponse.newBuilder()
                .addAllStays(
                        result.stays().stream().map(AuditProtos::toStayMessage).toList())
                .setIncomplete(result.isIncomplete())
                .build();
    }

    private static SeatStay toStayMessage(SeatStays.Stay stay) {
        Reservation reservation = stay.reservation().reservation();
        var message = SeatStay.newBuilder()
                .setReservationId(reservation.number())
                .setPerson(toNamedPerson(stay.reservation().user()))
                .setStartTime(Convert.timestamp(stay.time().start()))
                .setEndTime(Convert.timestamp(stay.time().end()))
                .setEnding(SeatStay.Ending.valueOf(stay.ending().name()));
        stay.previousSeat().map(AuditProtos::toNamedSeat).ifPresent(message::setPreviousSeat);
        stay.nextSeat().map(AuditProtos::toNamedSeat).ifPresent(message::setNextSeat);
        stay.breaks()
                .forEach(time -> message.addBreaks(SeatBreak.newBuilder()
                        .setStartTime(Convert.timestamp(time.start()))
                        .setEndTime(Convert.timestamp(time.end()))));
        stay.reservation().guests().stream()
                .filter(user -> reservation
                        .party()
                        .findGuest(user.id())
                        .filter(Guest::hasConfirmed)
                        .isPresent())
                .forEach(user -> message.addGuests(toNamedPerson(user)));
        return message.build();
    }

    private static NamedPerson toNamedPerson(User user) {
        var message = NamedPerson.newBuilder().setId(user.number()).setErased(user.isErased());
        return user.isErased()
                ? message.build()
                : message.setName(user.name()).setStudentId(user.studentId()).build();
    }

    private static NamedSeat toNamedSeat(Seat seat) {
        return NamedSeat.newBuilder()
                .setId(seat.number())
                .setLabel(seat.label())
                .setBranch(seat.branch())
                .setArea(seat.area())
                .build();
    }
}
