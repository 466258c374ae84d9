package dlsms.feature.settings;

import dlsms.core.model.Reservation;
import dlsms.core.model.value.MessageChannel;
import dlsms.feature.settings.ChangePreview.AffectedStay;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.AffectedReservation;
import dlsms.wire.v1.AffectedReservation.Effect;
import dlsms.wire.v1.ChangePreview;
import java.util.Set;

/** Converts the preview of a change of seats or opening hours to its API message. */
public final class ChangePreviewProtos {

    private ChangePreviewProtos() {}

    /** @param channels the channels that this node sends messages through */
    public static ChangePreview toProto(dlsms.feature.settings.ChangePreview preview, Set<MessageChannel> channels) {
        return ChangePreview.newBuilder()
                .setShortenedCount(count(preview, Effect.SHORTENED))
                .setMovedCount(count(preview, Effect.MOVED))
                .setCancelledCount(count(preview, Effect.CANCELLED))
                .setLoanCount(preview.loans())
                .setTimeZoneChangedCount(preview.timeZoneChangeCount())
                .setDrawEntryCount(preview.displacedCounts().drawEntryCount())
                .setWaitlistEntryCount(preview.displacedCounts().waitlistEntryCount())
                .setOfferCount(preview.displacedCounts().offerCount())
                .setRecipients(RecipientProtos.toProto(preview.recipients(), channels))
                .addAllReservations(preview.reservations().stream()
                        .map(ChangePreviewProtos::toProto)
                        .toList())
                .build();
    }

    private static int count(dlsms.feature.settings.ChangePreview preview, Effect effect) {
        return (int) preview.reservations().stream()
                .filter(each -> effectOf(each) == effect)
                .count();
    }

    private static Effect effectOf(AffectedStay stay) {
        if (stay.after().isEmpty()) {
            return Effect.CANCELLED;
        }
        return stay.isMoved() ? Effect.MOVED : Effect.SHORTENED;
    }

    private static AffectedReservation toProto(AffectedStay stay) {
        Reservation old = stay.before().reservation();
        var message = AffectedReservation.newBuilder()
                .setId(old.number())
                .setUserName(stay.userName())
                .setEmail(stay.email())
                .setBranch(stay.before().seat().branch())
                .setArea(stay.before().seat().area())
                .setGroupRoom(stay.before().seat().isRoom())
                .setSeat(stay.before().seat().displayName())
                .setStartTime(Convert.timestamp(old.slot().start()))
                .setEndTime(Convert.timestamp(old.slot().end()))
                .setEffect(effectOf(stay));
        stay.after()
                .ifPresent(next -> message.setNewSeat(next.seat().displayName())
                        .setNewArea(next.seat().area())
                        .setPending(next.reservation().isPending())
                        .setNewStartTime(
                                Convert.timestamp(next.reservation().slot().start()))
                        .setNewEndTime(
                                Convert.timestamp(next.reservation().slot().end())));
        return message.build();
    }
}
