package dlsms.feature.reservations;

import dlsms.core.model.Cluster;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Micros;
import dlsms.integration.sheet.CalendarFile;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Assigns the UIDs of calendar events. A stay has the same UID in all feeds and emails, for the host and the guests.
 *
 * @param installation identifies the installation across restores
 * @param lastNumbered the highest stay id that keeps its number-based UID, which an earlier release may already have
 *     published
 */
public record CalendarIds(String installation, int lastNumbered) {

    /** The UIDs below level 3. */
    public static final CalendarIds NUMBERED = new CalendarIds("", Integer.MAX_VALUE);

    public static CalendarIds from(LibraryState state) {
        return !state.has(Behaviour.CALENDAR_IDS_PER_STAY)
                ? NUMBERED
                : new CalendarIds(
                        state.cluster().map(Cluster::firstId).orElse(""), state.lastReservationBelowLevelThree());
    }

    public String of(Reservation reservation) {
        var origin = ReservationDetails.Origin.of(reservation);
        int number = origin.id().value();
        if (number <= lastNumbered) {
            return CalendarFile.legacyReservationUid(number);
        }
        // Include the creation time, because stay numbers can be reused after a backup is restored.
        String name = installation + "/" + number + "/" + Micros.of(origin.created());
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
