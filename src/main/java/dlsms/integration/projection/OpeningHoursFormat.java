package dlsms.integration.projection;

import dlsms.core.hours.Hours;
import dlsms.core.hours.OpenSpan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats opening hours as the text of one column. */
final class OpeningHoursFormat {

    private OpeningHoursFormat() {}

    /** Returns the hours as text, or empty if none are set. */
    static Optional<String> formatWeek(Hours hours) {
        return nonEmpty(hours.week().entrySet().stream()
                .map(day -> day.getKey() + " " + formatSpans(day.getValue()))
                .collect(Collectors.joining(", ")));
    }

    /** Returns the hours as text, or empty if none are set. */
    static Optional<String> formatSpecialDays(Hours hours) {
        return nonEmpty(hours.special().entrySet().stream()
                .map(day -> day.getKey() + " " + formatSpans(day.getValue().open()))
                .collect(Collectors.joining(", ")));
    }

    private static Optional<String> nonEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static String formatSpans(List<OpenSpan> spans) {
        return spans.isEmpty()
                ? "closed"
                : spans.stream().map(OpenSpan::toString).collect(Collectors.joining(" "));
    }
}
