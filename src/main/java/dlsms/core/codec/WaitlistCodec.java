package dlsms.core.codec;

import dlsms.core.seat.Offer;
import dlsms.core.seat.SeatNeeds;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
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
                .setCreated(Micros.of(entry.created()));
        entry.desired().ifPresent(moment -> record.setDesired(Micros.of(moment)));
        entry.end().ifPresent(moment -> record.setEnd(Micros.of(moment)));
        entry.notified().ifPresent(moment -> record.setNotified(Micros.of(moment)));
        entry.offer()
                .ifPresent(offer -> record.setOffer(dlsms.wire.command.Offer.newBuilder()
                        .setSeatId(offer.seat().value())
                        .setSlot(ValueCodec.encode(offer.slot()))
                        .setUntil(Micros.of(offer.until()))
                        .setHeld(offer.held())));
        entry.needs()
                .ifPresent(needs -> record.getNeedsBuilder()
                        .addAllFeatures(needs.features())
                        .setPeople(needs.people())
                        .setRooms(needs.rooms()));
        return record.build();
    }

    static WaitlistEntry decode(WaitlistRecord entry) {
        return new WaitlistEntry(
                new WaitlistId(entry.getId()),
                new UserId(entry.getUserId()),
                SeatCodec.optionalSeat(entry.getSeatId()),
                entry.getBranch(),
                ValueCodec.optional(entry.hasDesired(), entry.getDesired()),
                ValueCodec.optional(entry.hasEnd(), entry.getEnd()),
                Micros.toInstant(entry.getCreated()),
                ValueCodec.optional(entry.hasNotified(), entry.getNotified()),
                entry.hasOffer() ? Optional.of(decode(entry.getOffer())) : Optional.empty(),
                entry.getArea(),
                entry.hasNeeds() ? Optional.of(decode(entry.getNeeds())) : Optional.empty());
    }

    private static Offer decode(dlsms.wire.command.Offer offer) {
        return new Offer(
                new SeatId(offer.getSeatId()),
                ValueCodec.decode(offer.getSlot()),
                Micros.toInstant(offer.getUntil()),
                offer.getHeld());
    }

    private static SeatNeeds decode(StoredNeeds needs) {
        return new SeatNeeds(needs.getFeaturesList(), needs.getPeople(), needs.getRooms());
    }

    static JoinWaitlist encode(SeatCommand.JoinWaitlist command) {
        var join = JoinWaitlist.newBuilder()
                .setUserId(command.user().value())
                .setSeatId(command.seat().map(SeatId::value).orElse(0))
                .setBranch(command.branch())
                .setArea(command.area());
        command.desired().ifPresent(moment -> join.setDesired(Micros.of(moment)));
        command.end().ifPresent(moment -> join.setEnd(Micros.of(moment)));
        return join.build();
    }

    static SeatCommand decode(JoinWaitlist join) {
        return new SeatCommand.JoinWaitlist(
                new UserId(join.getUserId()),
                SeatCodec.optionalSeat(join.getSeatId()),
                join.getBranch(),
                ValueCodec.optional(join.hasDesired(), join.getDesired()),
                ValueCodec.optional(join.hasEnd(), join.getEnd()),
                join.getArea());
    }
}
