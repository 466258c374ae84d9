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

    static AuditEntry entry(dlsms.integration.projection.AuditEntry entry, AuditLog.SearchResult names) {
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
        entry.affectedUser().map(names.users()::get).map(AuditProtos::person).ifPresent(message::setPerson);
        entry.seat().map(names.seats()::get).map(AuditProtos::seat).ifPresent(message::setSeat);
        entry.previousSeat().map(names.seats()::get).map(AuditProtos::seat).ifPresent(message::setPreviousSeat);
        entry.loanPlace().map(names.loanPlaces()::get).map(LoanProtos::of).ifPresent(message::setLoanPlace);
        entry.allocation()
                .map(names.allocations()::get)
                .ifPresent(known -> message.setAllocationTitle(known.terms().title()));
        return message.build();
    }

    static ListSeatStaysResponse stays(SeatStays.Stays found) {
        return ListSeatStaysResponse.newBuilder()
                .addAllStays(found.stays().stream().map(AuditProtos::stay).toList())
                .setIncomplete(found.isIncomplete())
                .build();
    }

    private static SeatStay stay(SeatStays.Stay stay) {
        Reservation reservation = stay.reservation().reservation();
        var message = SeatStay.newBuilder()
                .setReservationId(reservation.number())
                .setPerson(person(stay.reservation().user()))
                .setStartTime(Convert.timestamp(stay.time().start()))
                .setEndTime(Convert.timestamp(stay.time().end()))
                .setEnding(SeatStay.Ending.valueOf(stay.ending().name()));
        stay.previousSeat().map(AuditProtos::seat).ifPresent(message::setPreviousSeat);
        stay.nextSeat().map(AuditProtos::seat).ifPresent(message::setNextSeat);
        stay.breaks()
                .forEach(time -> message.addBreaks(SeatBreak.newBuilder()
                        .setStartTime(Convert.timestamp(time.start()))
                        .setEndTime(Convert.timestamp(time.end()))));
        stay.reservation().guests().stream()
                .filter(user -> reservation
                        .party()
                        .guest(user.id())
                        .filter(Guest::hasConfirmed)
                        .isPresent())
                .forEach(user -> message.addGuests(person(user)));
        return message.build();
    }

    private static NamedPerson person(User user) {
        var message = NamedPerson.newBuilder().setId(user.number()).setErased(user.isErased());
        return user.isErased()
                ? message.build()
                : message.setName(user.name()).setStudentId(user.studentId()).build();
    }

    private static NamedSeat seat(Seat seat) {
        return NamedSeat.newBuilder()
                .setId(seat.number())
                .setLabel(seat.label())
                .setBranch(seat.branch())
                .setArea(seat.area())
                .build();
    }
}
