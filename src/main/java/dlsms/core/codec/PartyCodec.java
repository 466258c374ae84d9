package dlsms.core.codec;

import dlsms.core.model.Guest;
import dlsms.core.model.GuestRemoval;
import dlsms.core.model.Party;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.AnswerInvitation;
import dlsms.wire.command.ChangeParty;
import dlsms.wire.command.Command;
import dlsms.wire.command.DecideApproval;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes a reservation's guests and approval, and the related commands. */
final class PartyCodec {

    private PartyCodec() {}

    static dlsms.wire.command.Party encode(Party party) {
        var record = encode(party.people(), party.guests())
                .setConfirmationsNeeded(party.confirmationsNeeded())
                .setApproved(party.approved())
                .setConfirmedLate(party.confirmedLate())
                .setGuestLeftLast(party.guestLeftLast());
        party.present().forEach(member -> record.addPresent(member.value()));
        party.confirmBy().map(Micros::of).ifPresent(record::setConfirmBy);
        party.approveBy().map(Micros::of).ifPresent(record::setApproveBy);
        party.guestRemoval().ifPresent(removal -> {
            var stored = record.getGuestRemovalBuilder().setTime(Micros.of(removal.time()));
            removal.guestPresentUntil().map(Micros::of).ifPresent(stored::setGuestPresentUntil);
            removal.hostLeft().map(Micros::of).ifPresent(stored::setHostLeft);
        });
        return record.build();
    }

    static dlsms.wire.command.Party encode(PartyRequest request) {
        return encode(request.people(), request.guests())
                .setRoomAnswer(request.roomAnswer())
                .build();
    }

    private static dlsms.wire.command.Party.Builder encode(int people, List<Guest> guests) {
        var record = dlsms.wire.command.Party.newBuilder().setPeople(people);
        guests.forEach(guest -> record.addGuests(encode(guest)));
        return record;
    }

    static dlsms.wire.command.Guest encode(Guest guest) {
        var record = dlsms.wire.command.Guest.newBuilder()
                .setUserId(guest.user().value())
                .setByMail(guest.byEmail())
                .setRevision(guest.revision());
        guest.accepted().ifPresent(record::setAccepted);
        return record.build();
    }

    static Party decode(dlsms.wire.command.Party record) {
        return new Party(
                record.getPeople(),
                decodeGuests(record),
                record.getConfirmationsNeeded(),
                ValueCodec.optionalInstant(record.hasConfirmBy(), record.getConfirmBy()),
                ValueCodec.optionalInstant(record.hasApproveBy(), record.getApproveBy()),
                record.getApproved(),
                record.getConfirmedLate(),
                record.getPresentList().stream().map(UserId::new).toList(),
                record.getGuestLeftLast(),
                record.hasGuestRemoval() ? Optional.of(decode(record.getGuestRemoval())) : Optional.empty());
    }

    private static GuestRemoval decode(dlsms.wire.command.GuestRemoval record) {
        return new GuestRemoval(
                Micros.toInstant(record.getTime()),
                ValueCodec.optionalInstant(record.hasGuestPresentUntil(), record.getGuestPresentUntil()),
                ValueCodec.optionalInstant(record.hasHostLeft(), record.getHostLeft()));
    }

    static PartyRequest decodeRequest(dlsms.wire.command.Party record) {
        return record.getPeople() == 0
                ? PartyRequest.ALONE
                : new PartyRequest(record.getPeople(), decodeGuests(record), record.getRoomAnswer());
    }

    private static List<Guest> decodeGuests(dlsms.wire.command.Party record) {
        return record.getGuestsList().stream().map(PartyCodec::decode).toList();
    }

    static Guest decode(dlsms.wire.command.Guest guest) {
        return new Guest(
                new UserId(guest.getUserId()),
                guest.getByMail(),
                guest.getRevision(),
                guest.hasAccepted() ? Optional.of(guest.getAccepted()) : Optional.empty());
    }

    static void put(Command.Builder target, PartyCommand command) {
        int id = command.reservation().value();
        switch (command) {
            case PartyCommand.ChangeParty change ->
                target.setChangeParty(
                        ChangeParty.newBuilder().setReservationId(id).setParty(encode(change.party())));
            case PartyCommand.AnswerInvitation answer ->
                target.setAnswerInvitation(AnswerInvitation.newBuilder()
                        .setReservationId(id)
                        .setUserId(answer.guest().value())
                        .setAccepted(answer.accepted())
                        .setSeries(answer.wholeSeries()));
            case PartyCommand.DecideApproval decide ->
                target.setDecideApproval(DecideApproval.newBuilder()
                        .setReservationId(id)
                        .setApproved(decide.approved())
                        .setSeries(decide.wholeSeries()));
        }
    }

    static LibraryCommand decode(ChangeParty command) {
        return new PartyCommand.ChangeParty(
                new ReservationId(command.getReservationId()), decodeRequest(command.getParty()));
    }

    static LibraryCommand decode(AnswerInvitation command) {
        return new PartyCommand.AnswerInvitation(
                new ReservationId(command.getReservationId()),
                new UserId(command.getUserId()),
                command.getAccepted(),
                command.getSeries());
    }

    static LibraryCommand decode(DecideApproval command) {
        return new PartyCommand.DecideApproval(
                new ReservationId(command.getReservationId()), command.getApproved(), command.getSeries());
    }
}
