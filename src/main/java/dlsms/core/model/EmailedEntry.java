package dlsms.core.model;

import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Comparator;

/**
 * Records that an email has put a stay into a person's calendar, so that they are emailed its changes whatever their
 * settings. It is recorded when the email is queued, because a leader can fail between sending it and recording that.
 *
 * @param keptUntil when the record is deleted
 */
public record EmailedEntry(Key key, Instant keptUntil) {

    /** @param stay the stay's id, which moves and undos keep */
    public record Key(UserId user, ReservationId stay) implements Comparable<Key> {

        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::user).thenComparing(Key::stay);

        /** The notice must be about a reservation. */
        public static Key of(PersonalNotice notice) {
            return new Key(notice.user(), notice.reservation().orElseThrow().stayId());
        }

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }
}
