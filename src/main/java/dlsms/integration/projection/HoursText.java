package dlsms.integration.projection;

import dlsms.core.hours.Hours;
import dlsms.core.hours.OpenSpan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats opening hours as the text of one column. */
final class HoursText {

    private HoursText() {}

    /** Returns the hours as text, or empty if none are set. */
    static Optional<String> week(Hours hours) {
        return text(hours.week().entrySet().stream()
                .map(day -> day.getKey() + " " + open(day.getValue()))
                .collect(Collectors.joining(", ")));
    }

    /** Returns the hours as text, or empty if none are set. */
    static Optional<String> special(Hours hours) {
        return text(hours.special().entrySet().stream()
                .map(day -> day.getKey() + " " + open(day.getValue().open()))
                .collect(Collectors.joining(", ")));
    }

    private static Optional<String> text(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static String open(List<OpenSpan> open) {
        return open.isEmpty() ? "closed" : open.stream().map(OpenSpan::toString).collect(Collectors.joining(" "));
    }
}
