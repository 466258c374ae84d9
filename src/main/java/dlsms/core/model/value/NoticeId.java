package dlsms.core.model.value;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id of a notice, which is also its position in the log. It is the same on all nodes.
 *
 * @param index the index of the log entry that caused the notice
 * @param number the position among the entry's events, from 1; 0 sorts before all of them
 */
public record NoticeId(long index, int number) implements Comparable<NoticeId> {

    private static final Pattern PATTERN = Pattern.compile("([0-9]{1,18})-([0-9]{1,9})");

    private static final Comparator<NoticeId> ORDER =
            Comparator.comparingLong(NoticeId::index).thenComparingInt(NoticeId::number);

    /** Returns the position between the notices of log entry {@code index} and those of all later entries. */
    public static NoticeId after(long index) {
        return new NoticeId(index + 1, 0);
    }

    /** Returns the position just before this notice. */
    public NoticeId before() {
        return new NoticeId(index, number - 1);
    }

    /** Parses the output of {@link #toString}. */
    public static Optional<NoticeId> parse(String text) {
        Matcher matcher = PATTERN.matcher(text);
        return matcher.matches()
                ? Optional.of(new NoticeId(Long.parseLong(matcher.group(1)), Integer.parseInt(matcher.group(2))))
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
