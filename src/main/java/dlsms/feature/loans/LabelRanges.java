package dlsms.feature.loans;

import dlsms.core.model.LoanLimits;
import dlsms.core.model.Refusal;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.TypedText;
import dlsms.service.FailureException;
import dlsms.service.Inputs;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses label lists typed by staff, such as {@code 1-120, A01–A20, Window}. */
final class LabelRanges {

    private static final Pattern SEPARATOR = Pattern.compile("[,;，；、\\t\\r\\n]+");

    /** Matches a range whose ends share a prefix and suffix. The second end may omit the prefix. */
    private static final Pattern RANGE =
            Pattern.compile("(.*?)([0-9]{1,6})(\\D*?) ?(?:[\\p{Pd}~]|\\.\\.) ?(?:\\1)?([0-9]{1,6})\\3");

    /** Matches a malformed range such as {@code A1-B20}, which is unlikely to be meant as a single label. */
    private static final Pattern MISMATCHED_RANGE = Pattern.compile("\\p{L}+[0-9]+ ?[\\p{Pd}~] ?\\p{L}+[0-9]+");

    private static final int RANGE_CHARS_MAX = 2 * TextRule.LABEL.maxLength() + " .. ".length();

    private LabelRanges() {}

    static List<String> parse(String input) {
        List<String> labels = new ArrayList<>();
        for (String part : SEPARATOR.split(input)) {
            String item = TypedText.clean(part);
            Matcher range = RANGE.matcher(item);
            if (item.length() <= RANGE_CHARS_MAX && range.matches()) {
                if (Integer.parseInt(range.group(2)) > Integer.parseInt(range.group(4))) {
                    throw Inputs.badValue("labels", "'" + item + "' runs backwards");
                }
                expand(range).limit(LoanLimits.ALLOCATION_PLACES_MAX + 1L).forEach(labels::add);
            } else if (item.length() <= RANGE_CHARS_MAX
                    && MISMATCHED_RANGE.matcher(item).matches()) {
                throw Inputs.badValue(
                        "labels", "'" + item + "' is no range: its ends must differ only in their numbers");
            } else if (!item.isEmpty()) {
                labels.add(item);
            }
            if (labels.size() > LoanLimits.ALLOCATION_PLACES_MAX) {
                throw new FailureException(
                        Refusal.limitReached("allocationPlacesMax", LoanLimits.ALLOCATION_PLACES_MAX));
            }
        }
        for (String label : labels) {
            Inputs.check(Inputs.text(TextRule.LABEL, label));
        }
        return labels;
    }

    /** Expands a range to its labels, padding the numbers with zeros to the width of the first number. */
    private static Stream<String> expand(Matcher range) {
        int width = range.group(2).length();
        return IntStream.rangeClosed(Integer.parseInt(range.group(2)), Integer.parseInt(range.group(4)))
                .mapToObj(Integer::toString)
                .map(number ->
                        range.group(1) + "0".repeat(Math.max(0, width - number.length())) + number + range.group(3));
    }
}
