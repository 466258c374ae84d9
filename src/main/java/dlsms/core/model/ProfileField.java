package dlsms.core.model;

import dlsms.core.model.value.TextField;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.TypedText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The text fields of an account, other than name and student ID. A new constant needs a field of the same name in
 * {@code command.proto} and {@code accounts.proto}, and a column in PostgreSQL; tests report any that are missing.
 */
public enum ProfileField implements TextField {
    /** The user's groups, such as doctoral, in the stored form of {@link Groups}. */
    GROUP(TextRule.GROUP),
    /** The number of the library card. */
    CARD(TextRule.CARD),
    EMAIL(TextRule.EMAIL, "[^\\s@<>,;:\"()]+@[^\\s@<>,;:\"()]+", "email must be one address, such as ann@uni.example"),
    /** The user's preferred language for messages. */
    LANGUAGE(
            TextRule.LANGUAGE,
            "[A-Za-z]{2,3}(-[A-Za-z0-9]{2,8})*",
            "language must be a code, such as en, de or zh-Hant"),
    /** The user's choice of message channels, in the format of {@link MessagePreferences}. */
    MESSAGES(
            TextRule.MESSAGE_PREFERENCES,
            MessagePreferences.PATTERN,
            "messages must be choices such as 'offers:mail+phone reminders:none', each group once");

    /**
     * The fields without a fixed position. The state hash includes them only if they are set. Exports put them in the
     * last columns, so that programs that read columns by position keep working.
     */
    public static final List<ProfileField> APPENDED =
            Stream.of(values()).filter(field -> field != GROUP && field != CARD).toList();

    /** The fields that control messages to a user. Users may change these fields themselves. */
    public static final List<ProfileField> MESSAGE_SETTINGS = List.of(EMAIL, LANGUAGE, MESSAGES);

    private final TextRule rule;
    private final Pattern pattern;
    private final String formatError;

    ProfileField(TextRule rule) {
        this(rule, ".*", "");
    }

    /**
     * @param pattern a regular expression that valid values match
     * @param formatError the error message for a value that doesn't match
     */
    ProfileField(TextRule rule, String pattern, String formatError) {
        this.rule = rule;
        this.pattern = Pattern.compile(pattern);
        this.formatError = formatError;
    }

    @Override
    public TextRule rule() {
        return rule;
    }

    /** Returns the pattern for valid values. It is not anchored, so it can also find a value in a longer string. */
    public Pattern pattern() {
        return pattern;
    }

    @Override
    public Optional<String> validate(String text) {
        if (this == GROUP) {
            return Groups.validate(new Groups(text).names());
        }
        return rule.problem(text)
                .or(() -> text.isEmpty() || pattern.matcher(text.strip()).matches()
                        ? Optional.empty()
                        : Optional.of(formatError));
    }

    /** Normalizes user input for storage. */
    public String normalize(String input) {
        if (this == GROUP) {
            return Groups.of(new Groups(input).names()).text();
        }
        String normalized = TypedText.clean(input);
        return this == LANGUAGE ? normalized.toLowerCase(Locale.ROOT) : normalized;
    }
}
