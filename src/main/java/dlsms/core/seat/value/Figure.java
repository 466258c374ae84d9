package dlsms.core.seat.value;

import java.util.Optional;
import java.util.stream.Stream;

/** The totals of an area and a day count these figures. Each is a series of amounts under whole-numbered keys. */
public enum Figure {
    /** Counts the reservations that begin on the day, whatever became of them. The key is 0. */
    RESERVATIONS(1),
    /** Counts those for which somebody came. The key is 0. */
    USED(2),
    /** Counts those for which nobody came. The key is 0. */
    NO_SHOWS(3),
    /** Counts the cancelled ones. The key is 0. */
    CANCELLED(4),
    /** Counts the check-ins with a proof. The key is the ordinal of the {@link Proof}. */
    PROVEN(5),
    /** Counts the check-ins that came after a limit. The key is the limit in minutes. */
    LATE_CHECK_INS(6),
    /** Sums the seconds for which the seats of no-shows were kept beyond a limit. The key is the limit in minutes. */
    FREED_SECONDS(7),
    /** Sums the seconds for which seats were kept for no-shows. The key is 0. */
    NO_SHOW_SECONDS(8),
    /** Sums the seconds that no-shows had reserved. The key is 0. */
    NO_SHOW_BOOKED_SECONDS(9),
    /** Sums the minutes in which seats were reserved. The key is the local hour. */
    RESERVED_MINUTES(10),
    /** Sums the minutes in which seats were used. The key is the local hour. */
    USED_MINUTES(11),
    /** Says how the number of reserved seats changed. The key is the minute since the day began. */
    RESERVED_CHANGES(12),
    /** Says how the number of used seats changed. The key is the minute since the day began. */
    USED_CHANGES(13),
    /** Counts the reservations that were not cancelled, which shows that a seat was open. The key is its number. */
    SEATS(14),
    /** Counts the people who were told of a free seat. The key is how many minutes they had waited. */
    WAITS(15);

    private final int number;

    Figure(int number) {
        this.number = number;
    }

    /** The number stands on the disk. */
    public int number() {
        return number;
    }

    public static Optional<Figure> of(int number) {
        return Stream.of(values()).filter(each -> each.number == number).findFirst();
    }
}
