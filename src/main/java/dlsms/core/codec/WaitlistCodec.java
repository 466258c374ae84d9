package dlsms.core.codec;

import dlsms.core.model.Offer;
import dlsms.core.model.SeatRequirements;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.WaitlistMark;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.wire.command.JoinWaitlist;
import dlsms.wire.command.StoredNeeds;
import dlsms.wire.command.WaitlistRecord;
import java.util.Optional;

/** Encodes and decodes waitlist entries and the command that adds one. */
final class WaitlistCodec {

    private WaitlistCodec() {}

    static WaitlistRecord encode(WaitlistEntry entry) {
        var record = WaitlistRecord.newBuilder()
                .setId(entry.id().value())
                .setUserId(entry.user().value())
                .setSeatId(entry.seat().map(SeatId::value).orElse(0))
                .setBranch(entry.branch())
                .setArea(entry.area())
                .setKeepsPosition(entry.kind() == WaitlistEntry.Kind.KEEPS_POSITION)
                .setDisplaced(entry.isDisplaced())
                .setCreated(Micros.of(entry.created()));
        entry.desired().ifPresent(moment -> record.setDesired(Micros.of(moment)));
        entry.end().ifPresent(moment -> record.setEnd(Micros.of(moment)));
        entry.notified().ifPresent(moment -> record.setNotified(Micros.of(moment)));
        entry.offer()
                .ifPresent(offer -> record.setOffer(dlsms.wire.command.Offer.newBuilder()
                        .setSeatId(offer.seat().value())
                        .setSlot(ValueCodec.encode(offer.slot()))
                        .setUntil(Micros.of(offer.until()))
                        .setHeld(offer.held())
                        .setStanding(offer.isStanding())
                        .setPassedOn(offer.isPassedOn())
                        .setExcused(offer.isExcused())));
        entry.requirements()
                .ifPresent(needs -> record.getNeedsBuilder()
                        .addAllFeatures(needs.features())
                        .setPeople(needs.people())
                        .setRooms(needs.acceptsRooms()));
        entry.mark().ifPresent(mark -> encode(mark, record));
        return record.build();
    }

    private static void encode(WaitlistMark mark, WaitlistRecord.Builder record) {
        switch (mark) {
            case WaitlistMark.Skipped skipped ->
                record.getSkippedBuilder()
                        .setUntil(Micros.of(skipped.until()))
                        .setTold(skipped.isTold())
                        .addAllSlots(
                                skipped.slots().stream().map(ValueCodec::encode).toList());
            case WaitlistMark.Turn turn ->
                record.getTurnBuilder()
                        .setUntil(Micros.of(turn.until()))
                        .addSlots(ValueCodec.encode(turn.slot()))
                        .setSeatId(turn.seat().value());
            case WaitlistMark.Expired _ -> record.setExpired(true);
        }
    }

    static WaitlistEntry decode(WaitlistRecord entry) {
        return new WaitlistEntry(
                new WaitlistId(entry.getId()),
                new UserId(entry.getUserId()),
                SeatCodec.optionalSeat(entry.getSeatId()),
                entry.getBranch(),
                ValueCodec.optionalInstant(entry.hasDesired(), entry.getDesired()),
                ValueCodec.optionalInstant(entry.hasEnd(), entry.getEnd()),
                Micros.toInstant(entry.getCreated()),
                ValueCodec.optionalInstant(entry.hasNotified(), entry.getNotified()),
                entry.hasOffer() ? Optional.of(decode(entry.getOffer())) : Optional.empty(),
                entry.getArea(),
                entry.hasNeeds() ? Optional.of(decode(entry.getNeeds())) : Optional.empty(),
                kindOf(entry),
                markOf(entry));
    }

    private static Optional<WaitlistMark> markOf(WaitlistRecord entry) {
        WaitlistRecord.Wait wait = entry.hasTurn() ? entry.getTurn() : entry.getSkipped();
        return switch (entry.getMarkCase()) {
            case SKIPPED ->
                Optional.of(new WaitlistMark.Skipped(
                        Micros.toInstant(wait.getUntil()),
                        wait.getSlotsList().stream().map(ValueCodec::decode).toList(),
                        wait.getTold()));
            case TURN ->
                Optional.of(new WaitlistMark.Turn(
                        Micros.toInstant(wait.getUntil()),
                        new SeatId(wait.getSeatId()),
                        ValueCodec.decode(wait.getSlots(0))));
            case EXPIRED -> Optional.of(new WaitlistMark.Expired());
            case MARK_NOT_SET -> Optional.empty();
        };
    }

    private static WaitlistEntry.Kind kindOf(WaitlistRecord entry) {
        if (entry.getDisplaced()) {
            return WaitlistEntry.Kind.DISPLACED;
        }
        return entry.getKeepsPosition() ? WaitlistEntry.Kind.KEEPS_POSITION : WaitlistEntry.Kind.PLAIN;
    }

    private static Offer decode(dlsms.wire.command.Offer offer) {
        return new Offer(
                new SeatId(offer.getSeatId()),
                ValueCodec.decode(offer.getSlot()),
                Micros.toInstant(offer.getUntil()),
                kindOf(offer),
                offer.getExcused());
    }

    private static Offer.Kind kindOf(dlsms.wire.command.Offer offer) {
        if (offer.getStanding()) {
            return offer.getPassedOn() ? Offer.Kind.PASSED_ON : Offer.Kind.STANDING;
        }
        return offer.getHeld() ? Offer.Kind.HELD : Offer.Kind.EXPIRING;
    }

    private static SeatRequirements decode(StoredNeeds needs) {
        return new SeatRequirements(needs.getFeaturesList(), needs.getPeople(), needs.getRooms());
    }

    static JoinWaitlist encode(LibraryCommand.JoinWaitlist command) {
        var join = JoinWaitlist.newBuilder()
                .setUserId(command.user().value())
                .setSeatId(command.seat().map(SeatId::value).orElse(0))
                .setBranch(command.branch())
                .setArea(command.area())
                .setKeepsPosition(command.keepsPosition());
        command.desired().ifPresent(moment -> join.setDesired(Micros.of(moment)));
        command.end().ifPresent(moment -> join.setEnd(Micros.of(moment)));
        return join.build();
    }

    static LibraryCommand decode(JoinWaitlist join) {
        return new LibraryCommand.JoinWaitlist(
                new UserId(join.getUserId()),
                SeatCodec.optionalSeat(join.getSeatId()),
                join.getBranch(),
                ValueCodec.optionalInstant(join.hasDesired(), join.getDesired()),
                ValueCodec.optionalInstant(join.hasEnd(), join.getEnd()),
                join.getArea(),
                join.getKeepsPosition());
    }
}
