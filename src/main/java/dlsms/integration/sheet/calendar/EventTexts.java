package dlsms.integration.sheet.calendar;

import biweekly.component.VEvent;
import biweekly.property.ValuedProperty;
import dlsms.integration.sheet.text.CellText;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The texts of a calendar's event. Each is empty if the event lacks it.
 *
 * @param label the first phrase of the description, such as "Bank Holiday" in "Bank Holiday - The first Monday of May"
 * @param description the description, without the prose that follows a holiday's label
 * @param appleMarker whether Apple's Chinese calendar marks the day as a holiday or a working day
 */
record EventTexts(
        String title, String label, String description, List<String> categories, String location, String appleMarker) {

    /** Longer texts are cut off, which bounds the time for matching and the size of the answer. */
    private static final int TEXT_CHARS_MAX = 1_000;

    /** A longer label or category is prose, which is of no use as the name of a group. */
    private static final int CATEGORY_CHARS_MAX = 80;

    static EventTexts of(VEvent event) {
        String description =
                truncate(ValuedProperty.getValue(event.getDescription())).strip();
        var marker = event.getExperimentalProperty("X-APPLE-SPECIAL-DAY");
        String markerValue = marker == null ? "" : truncate(marker.getValue());
        return new EventTexts(
                CellText.clean(truncate(ValuedProperty.getValue(event.getSummary()))),
                CellText.clean(description.split("\\R| [-–] |\\.(?: |$)", 2)[0]),
                description.replaceFirst("(?is)(?<=holiday) [-–] ++(?!only|nur).*", ""),
                event.getCategories().stream()
                        .flatMap(categories -> categories.getValues().stream())
                        .map(category -> CellText.clean(truncate(category)))
                        .toList(),
                truncate(ValuedProperty.getValue(event.getLocation())),
                markerValue.endsWith("WORKDAY") || markerValue.endsWith("HOLIDAY") ? markerValue : "");
    }

    Stream<String> labels() {
        return Stream.concat(Stream.of(label), categories.stream());
    }

    boolean hasLabel(Pattern words) {
        return labels().anyMatch(words.asPredicate());
    }

    /** @param categoriesDiffer whether the calendar's categories tell its events apart, and so precede the label */
    String category(boolean categoriesDiffer) {
        String category = String.join(", ", categories);
        return (categoriesDiffer ? Stream.of(category, label) : Stream.of(label, category))
                .filter(text -> !text.isEmpty() && text.length() <= CATEGORY_CHARS_MAX)
                .findFirst()
                .orElse("");
    }

    static String truncate(String text) {
        String value = Objects.requireNonNullElse(text, "");
        return value.substring(0, Math.min(value.length(), TEXT_CHARS_MAX));
    }
}
