package dlsms.core.lot;

import java.text.Normalizer;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The source of a draw's randomness: a number that nobody knows in advance and everybody can look up afterwards.
 *
 * @param name identifies the number, such as a lottery and the day of its draw
 * @param url the page that publishes the number
 * @param time when the number is published
 * @param count how many integers it consists of; 0 means 64 hexadecimal digits, as drand publishes them
 */
public record PublicNumber(String name, String url, Instant time, int count) {

    /** The minimum number of integers. With fewer integers, applicants could brute-force all possible results. */
    public static final int COUNT_MIN = 5;

    public static final int COUNT_MAX = 20;

    private static final Pattern DRAND_RESPONSE = Pattern.compile("\"randomness\" ?: ?\"([^\"]*)\"");
    private static final Pattern HEXADECIMAL = Pattern.compile("(?:0x)?([0-9a-f]{64})");
    private static final Pattern SEPARATOR = Pattern.compile("[ ,;.|/+、·•\\p{Pd}]+");
    private static final Pattern INTEGER = Pattern.compile("[0-9]{1,18}");

    /**
     * Returns the canonical form of a pasted number, or empty if it has the wrong format. The draw hashes the number as
     * text. Without a canonical form, staff could influence the result by writing the same number in a different way.
     */
    public Optional<String> canonical(String input) {
        String text = Normalizer.normalize(input, Normalizer.Form.NFKC)
                .replaceAll("\\p{Cf}", "")
                .replaceAll("[\\s\\p{Z}]+", " ")
                .toLowerCase(Locale.ROOT);
        return count == 0 ? parseHexadecimal(text) : parseIntegers(text);
    }

    private static Optional<String> parseHexadecimal(String text) {
        Matcher response = DRAND_RESPONSE.matcher(text);
        Matcher digits = HEXADECIMAL.matcher((response.find() ? response.group(1) : text).replaceAll("[ \"]", ""));
        return digits.matches() ? Optional.of(digits.group(1)) : Optional.empty();
    }

    private Optional<String> parseIntegers(String text) {
        List<String> parts =
                SEPARATOR.splitAsStream(text).filter(part -> !part.isEmpty()).toList();
        if (parts.size() != count || !parts.stream().allMatch(INTEGER.asMatchPredicate())) {
            return Optional.empty();
        }
        return Optional.of(
                parts.stream().map(Long::valueOf).sorted().map(String::valueOf).collect(Collectors.joining("-")));
    }
}
