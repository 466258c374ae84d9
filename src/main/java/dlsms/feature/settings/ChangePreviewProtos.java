package dlsms.feature.settings;

import dlsms.core.model.Reservation;
import dlsms.feature.settings.ChangePreview.AffectedStay;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.AffectedReservation;
import dlsms.wire.v1.AffectedReservation.Effect;
import dlsms.wire.v1.ChangePreview;

/** Converts the preview of a change of seats or opening hours to its API message. */
public final class ChangePreviewProtos {

    private static final int LISTED_RESERVATIONS_MAX = 100;

    private ChangePreviewProtos() {}

    public static ChangePreview message(dlsms.feature.settings.ChangePreview preview) {
        return ChangePreview.newBuilder()
                .setShortenedCount(count(preview, Effect.SHORTENED))
                .setMovedCount(count(preview, Effect.MOVED))
                .setCancelledCount(count(preview, Effect.CANCELLED))
                .setLoanCount(preview.loans())
                .setTimeZoneChangedCount(preview.timeZoneChanges())
                .setDrawEntryCount(preview.displacedCounts().drawEntries())
                .setWaitlistEntryCount(preview.displacedCounts().waitlistEntries())
                .setOfferCount(preview.displacedCounts().offers())
                .addAllReservations(preview.reservations().stream()
                        .limit(LISTED_RESERVATIONS_MAX)
                        .map(ChangePreviewProtos::message)
                        .toList())
                .build();
    }

    private static int count(dlsms.feature.settings.ChangePreview preview, Effect effect) {
        return (int) preview.reservations().stream()
                .filter(each -> effect(each) == effect)
                .count();
    }

    private static Effect effect(AffectedStay affected) {
        if (affected.after().isEmpty()) {
            return Effect.CANCELLED;
        }
        return affected.isMoved() ? Effect.MOVED : Effect.SHORTENED;
    }

    private static AffectedReservation message(AffectedStay affected) {
        Reservation old = affected.before().reservation();
        var message = AffectedReservation.newBuilder()
                .setId(old.number())
                .setUserName(affected.userName())
                .setSeat(affected.before().seat().displayName())
                .setStartTime(Convert.timestamp(old.slot().start()))
                .setEndTime(Convert.timestamp(old.slot().end()))
                .setEffect(effect(affected));
        affected.after()
                .ifPresent(next -> message.setNewSeat(next.seat().displayName())
                        .setNewStartTime(
                                Convert.timestamp(next.reservation().slot().start()))
                        .setNewEndTime(
                                Convert.timestamp(next.reservation().slot().end())));
        return message.build();
    }
}
