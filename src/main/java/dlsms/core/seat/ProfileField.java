package dlsms.core.seat;

import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.TextField;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.TypedText;
import dlsms.core.seat.value.VersionedField;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The texts that the library keeps about a user, besides name and student ID. A new constant needs fields of its name
 * in {@code command.proto} and {@code accounts.proto} and a column in PostgreSQL; tests name what is missing.
 */
public enum ProfileField implements TextField {
    /** Has booking rules of its own, such as doctoral. People write it in any letter case. */
    GROUP(TextRule.GROUP, Level.ONE),
    /** The number of the library card. */
    CARD(TextRule.CARD, Level.ONE),
    /** The user's mail address. */
    EMAIL(
            TextRule.EMAIL,
            Level.TWO,
            "[^\\s@<>,;:\"()]+@[^\\s@<>,;:\"()]+",
            "email must be one address, such as ann@uni.example"),
    /** The language in which the library writes to the user. */
    LANGUAGE(
            TextRule.LANGUAGE,
            Level.TWO,
            "[A-Za-z]{2,3}(-[A-Za-z0-9]{2,8})*",
            "language must be a code, such as en, de or zh-Hant"),
    /** Through which channels the user wants messages, as {@link MessageChoices} reads them. */
    MESSAGES(
            TextRule.MESSAGES,
            Level.TWO,
            MessageChoices.FORM,
            "messages must be choices such as 'offers:mail+phone reminders:none', each group once");

    /**
     * The fields that came after the first two. Older nodes hash a user without them, and programs that count the
     * columns of a list expect them at its end.
     */
    public static final List<ProfileField> ADDED = VersionedField.added(values());

    /** How the library writes to users. They change these fields by themselves. */
    public static final List<ProfileField> WRITING = List.of(EMAIL, LANGUAGE, MESSAGES);

    private final TextRule rule;
    private final Level since;
    private final Pattern form;
    private final String otherForm;

    ProfileField(TextRule rule, Level since) {
        this(rule, since, ".*", "");
    }

    /** @param form a regular expression @param otherForm what to say of a text that has another form */
    ProfileField(TextRule rule, Level since, String form, String otherForm) {
        this.rule = rule;
        this.since = since;
        this.form = Pattern.compile(form);
        this.otherForm = otherForm;
    }

    @Override
    public TextRule rule() {
        return rule;
    }

    /** Matches a text of this field, also inside a longer one. */
    public Pattern form() {
        return form;
    }

    @Override
    public Optional<String> problem(String text) {
        return rule.problem(text)
                .or(() -> text.isEmpty() || form.matcher(text.strip()).matches()
                        ? Optional.empty()
                        : Optional.of(otherForm));
    }

    @Override
    public Level since() {
        return since;
    }

    /** The text as it is kept. */
    public String clean(String typed) {
        String clean = TypedText.clean(typed);
        return this == GROUP || this == LANGUAGE ? clean.toLowerCase(Locale.ROOT) : clean;
    }
}
