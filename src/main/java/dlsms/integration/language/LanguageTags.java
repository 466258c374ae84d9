package dlsms.integration.language;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates and normalizes language tags (BCP 47). */
public final class LanguageTags {

    /** The end of the error message for an invalid tag. */
    public static final String INVALID_TAG_MESSAGE = "must be a language tag, such as cy, pt-BR or zh-Hant";

    /** A language with an optional script, region and variant. Browsers accept every such tag. */
    private static final Pattern TAG_PATTERN =
            Pattern.compile("(?i)[a-z]{2,3}(-[a-z]{4})?(-[a-z]{2}|-[0-9]{3})?(-[a-z0-9]{5,8})?");

    private LanguageTags() {}

    /** Returns the standard spelling, such as {@code pt-BR} for {@code pt_br}, or empty if the text is not a tag. */
    public static Optional<String> normalize(String input) {
        return Optional.of(input.replace('_', '-').toLowerCase(Locale.ROOT))
                .filter(LanguageTags::isValid)
                .map(tag -> Locale.forLanguageTag(tag).toLanguageTag());
    }

    static boolean isValid(String tag) {
        return TAG_PATTERN.matcher(tag).matches();
    }

    /** Returns a tag followed by its shorter forms: {@code zh-Hant-TW}, {@code zh-Hant}, {@code zh}. */
    static List<String> fallbackChain(String tag) {
        return Stream.iterate(
                        tag, each -> !each.isEmpty(), each -> each.substring(0, Math.max(each.lastIndexOf('-'), 0)))
                .toList();
    }
}
