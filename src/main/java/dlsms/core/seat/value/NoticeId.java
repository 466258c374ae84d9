package dlsms.core.seat.value;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a notice, and says where it stands: the same on all nodes.
 *
 * @param index of the entry of the log that caused it
 * @param number among the events of the entry, from 1; 0: before all of them
 */
public record NoticeId(long index, int number) implements Comparable<NoticeId> {

    private static final Pattern FORM = Pattern.compile("([0-9]{1,18})-([0-9]{1,9})");

    private static final Comparator<NoticeId> ORDER =
            Comparator.comparingLong(NoticeId::index).thenComparingInt(NoticeId::number);

    /** Before all that the entries after {@code index} cause. */
    public static NoticeId after(long index) {
        return new NoticeId(index + 1, 0);
    }

    /** The position after which this notice is the next one. */
    public NoticeId before() {
        return new NoticeId(index, number - 1);
    }

    /** Reads what {@link #toString} has written. */
    public static Optional<NoticeId> parse(String text) {
        Matcher found = FORM.matcher(text);
        return found.matches()
                ? Optional.of(new NoticeId(Long.parseLong(found.group(1)), Integer.parseInt(found.group(2))))
                : Optional.empty();
    }

    @Override
    public int compareTo(NoticeId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return index + "-" + number;
    }
}
