package dlsms.integration.projection;

import dlsms.core.hours.Hours;
import dlsms.core.hours.OpenSpan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Opening hours as one text, for a column. */
final class HoursText {

    private HoursText() {}

    /** Empty: nothing is set. */
    static Optional<String> week(Hours hours) {
        return text(hours.week().entrySet().stream()
                .map(day -> day.getKey() + " " + open(day.getValue()))
                .collect(Collectors.joining(", ")));
    }

    /** Empty: nothing is set. */
    static Optional<String> special(Hours hours) {
        return text(hours.special().entrySet().stream()
                .map(day -> day.getKey() + " " + open(day.getValue().open()))
                .collect(Collectors.joining(", ")));
    }

    private static Optional<String> text(String text) {
        return Optional.of(text).filter(any -> !any.isEmpty());
    }

    private static String open(List<OpenSpan> open) {
        return open.isEmpty() ? "closed" : open.stream().map(OpenSpan::toString).collect(Collectors.joining(" "));
    }
}
