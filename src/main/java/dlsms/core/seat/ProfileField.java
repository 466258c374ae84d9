package dlsms.core.seat;

import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.TextField;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.TypedText;
import dlsms.core.seat.value.VersionedField;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The text fields of an account, other than name and student ID. A new constant needs a field of the same name in
 * {@code command.proto} and {@code accounts.proto}, and a column in PostgreSQL; tests report any that are missing.
 */
public enum ProfileField implements TextField {
    /** The user's group, such as doctoral, which can have its own booking rules. Case-insensitive. */
    GROUP(TextRule.GROUP, Behaviour.ACCOUNT_MANAGEMENT),
    /** The number of the library card. */
    CARD(TextRule.CARD, Behaviour.ACCOUNT_MANAGEMENT),
    EMAIL(
            TextRule.EMAIL,
            Behaviour.MESSAGES,
            "[^\\s@<>,;:\"()]+@[^\\s@<>,;:\"()]+",
            "email must be one address, such as ann@uni.example"),
    /** The user's preferred language for messages. */
    LANGUAGE(
            TextRule.LANGUAGE,
            Behaviour.MESSAGES,
            "[A-Za-z]{2,3}(-[A-Za-z0-9]{2,8})*",
            "language must be a code, such as en, de or zh-Hant"),
    /** The user's choice of message channels, in the format of {@link MessageChoices}. */
    MESSAGES(
            TextRule.MESSAGES,
            Behaviour.MESSAGES,
            MessageChoices.FORM,
            "messages must be choices such as 'offers:mail+phone reminders:none', each group once");

    /**
     * The fields added after level 1. Older nodes hash a user without them, and exports put their columns last for
     * programs that read columns by position.
     */
    public static final List<ProfileField> ADDED = VersionedField.addedAfter(Behaviour.ACCOUNT_MANAGEMENT, values());

    /** The fields that control messages to a user. Users may change these fields themselves. */
    public static final List<ProfileField> WRITING = List.of(EMAIL, LANGUAGE, MESSAGES);

    private final TextRule rule;
    private final Behaviour behaviour;
    private final Pattern form;
    private final String formatError;

    ProfileField(TextRule rule, Behaviour behaviour) {
        this(rule, behaviour, ".*", "");
    }

    /**
     * @param form a regular expression that valid values match
     * @param formatError the error message for a value that doesn't match
     */
    ProfileField(TextRule rule, Behaviour behaviour, String form, String formatError) {
        this.rule = rule;
        this.behaviour = behaviour;
        this.form = Pattern.compile(form);
        this.formatError = formatError;
    }

    @Override
    public TextRule rule() {
        return rule;
    }

    /** Returns the pattern for valid values. It is not anchored, so it can also find a value in a longer string. */
    public Pattern form() {
        return form;
    }

    @Override
    public Optional<String> problem(String text) {
        return rule.problem(text)
                .or(() -> text.isEmpty() || form.matcher(text.strip()).matches()
                        ? Optional.empty()
                        : Optional.of(formatError));
    }

    @Override
    public Behaviour behaviour() {
        return behaviour;
    }

    /** Normalizes user input for storage. */
    public String clean(String typed) {
        String clean = TypedText.clean(typed);
        return this == GROUP || this == LANGUAGE ? clean.toLowerCase(Locale.ROOT) : clean;
    }
}
