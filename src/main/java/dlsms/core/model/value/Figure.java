package dlsms.core.model.value;

import java.util.Optional;
import java.util.stream.Stream;

/** A statistic in an area's daily totals. Each figure is a series of amounts with integer keys. */
public enum Figure {
    /** Counts the reservations that begin on the day, whatever their outcome. The key is 0. */
    RESERVATIONS(1),
    /** Counts the reservations that were checked in. The key is 0. */
    USED(2),
    /** Counts the no-shows. The key is 0. */
    NO_SHOWS(3),
    /** Counts the cancelled reservations. The key is 0. */
    CANCELLED(4),
    /** Counts the check-ins with a proof. The key is the ordinal of the {@link Proof}. */
    PROVEN(5),
    /** Counts the check-ins that were more than a given number of minutes late. The key is that number. */
    LATE_CHECK_INS(6),
    /**
     * Sums the seconds of seat time that a shorter check-in deadline would have saved, by releasing the seats of
     * no-shows earlier. The key is that deadline in minutes.
     */
    FREED_SECONDS(7),
    /** Sums the seconds for which seats were kept for no-shows. The key is 0. */
    NO_SHOW_SECONDS(8),
    /** Sums the seconds that no-shows had reserved. The key is 0. */
    NO_SHOW_BOOKED_SECONDS(9),
    /** Sums the minutes in which seats were reserved. The key is the local hour. */
    RESERVED_MINUTES(10),
    /** Sums the minutes in which seats were used. The key is the local hour. */
    USED_MINUTES(11),
    /** The change in the number of reserved seats, for each minute of the day. */
    RESERVED_CHANGES(12),
    /** The change in the number of used seats, for each minute of the day. */
    USED_CHANGES(13),
    /**
     * Counts each seat's reservations, excluding cancelled ones. The key is the seat's number. For days before the
     * upgrade to release 2.0, this shows that a seat that was closed at the upgrade was open on that day.
     */
    SEATS(14),
    /** Counts the waitlist users who were notified of a free seat. The key is their waiting time in minutes. */
    WAITS(15),
    /** Counts the staff's rounds; see {@code RoundRules}. The key is the local hour in which a round began. */
    ROUNDS(16),
    /** Sums the seats that were neither closed nor lent in each round. The key is that of {@link #ROUNDS}. */
    ROUND_SEATS(17),
    /** Sums the seats that were checked in and not on a break. The key is that of {@link #ROUNDS}. */
    ROUND_CHECKED_IN(18),
    /** Sums the checked-in seats where nobody sat. The key is that of {@link #ROUNDS}. */
    ROUND_EMPTY(19),
    /** Sums the free seats where somebody sat. The key is that of {@link #ROUNDS}. */
    ROUND_UNRESERVED(20),
    /** Counts the requests that got no seat. The key is their period; see {@code UnmetRequest}. */
    UNMET_REQUESTS(21);

    private final int number;

    Figure(int number) {
        this.number = number;
    }

    /** Returns the number that identifies the figure on disk. */
    public int number() {
        return number;
    }

    public static Optional<Figure> of(int number) {
        return Stream.of(values()).filter(each -> each.number == number).findFirst();
    }
}
