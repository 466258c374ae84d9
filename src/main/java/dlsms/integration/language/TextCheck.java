package dlsms.integration.language;

import com.ibm.icu.text.PluralRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks the texts of a language against the bundled English ones. Each problem names the key and the cause. */
public final class TextCheck {

    private static final int TEXT_CHARS_MAX = 2_000;
    private static final int NAME_CHARS_MAX = 50;

    /** Plural forms that only fractions or larger numbers need, such as the French form for millions, are optional. */
    private static final int USUAL_COUNT_MAX = 200;

    private static final String PARAGRAPH = "email:paragraph";
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]");
    private static final Pattern BRACE = Pattern.compile("[{}]");

    private TextCheck() {}

    /** Returns why a text can't be used in a language, or empty if it can. */
    public static Optional<String> problem(String tag, Text text) {
        Text english = Translations.english().get(text.key());
        if (english == null) {
            return Optional.of(text.key() + " is not a text of this release");
        }
        return pluralProblem(tag, text, english)
                .or(() -> text.forms().entrySet().stream()
                        .flatMap(form ->
                                wordingProblem(form.getValue(), english)
                                        .map(cause -> form.getKey() + " " + cause)
                                        .stream())
                        .findFirst());
    }

    /**
     * Checks that a file describes its language.
     *
     * @param names the names of the existing languages by tag
     */
    static List<String> descriptionProblems(String tag, Map<String, Text> file, Map<String, String> names) {
        var problems = new ArrayList<String>();
        Stream.of(Language.NAME, Language.DIRECTION, Language.FORMATS)
                .filter(key -> !file.containsKey(key))
                .forEach(key -> problems.add(key + " is missing; every language needs it"));
        String name = file.containsKey(Language.NAME) ? file.get(Language.NAME).general() : "";
        names.forEach((other, taken) -> {
            if (!other.equals(tag) && taken.equalsIgnoreCase(name)) {
                problems.add(Language.NAME + " is " + name + ", which is the name of " + other + ", not of " + tag);
            }
        });
        return problems;
    }

    private static Optional<String> pluralProblem(String tag, Text text, Text english) {
        Set<String> given = text.forms().keySet();
        if (given.equals(Set.of(text.key()))) {
            return Optional.empty(); // one wording for all numbers
        }
        if (!english.isPlural()) {
            return Optional.of(text.key() + " has no plural forms");
        }
        PluralRules rules = Text.pluralRules(tag);
        List<String> missing = IntStream.rangeClosed(0, USUAL_COUNT_MAX)
                .mapToObj(count -> "_" + rules.select(count))
                .distinct()
                .filter(suffix -> !given.contains(text.key() + suffix))
                .toList();
        // Further forms do no harm. They come from a copy of the English file, or from a tool with older rules.
        return unless(
                missing.isEmpty(),
                text.key() + " lacks plural forms that " + tag + " needs: " + String.join(", ", missing));
    }

    private static Optional<String> wordingProblem(String wording, Text english) {
        if (wording.length() > TEXT_CHARS_MAX) {
            return Optional.of("is longer than " + TEXT_CHARS_MAX + " characters (textCharsMax)");
        }
        if (wording.isBlank() && english.hasWords()) {
            return Optional.of("has only spaces");
        }
        boolean allowsLines =
                english.key().equals(PARAGRAPH) || english.general().contains("\n");
        if (CONTROL.matcher(allowsLines ? wording.replace("\n", "") : wording).find()) {
            return Optional.of("contains a line break or a control character");
        }
        return switch (english.key()) {
            case Language.NAME ->
                unless(wording.length() <= NAME_CHARS_MAX, "is longer than " + NAME_CHARS_MAX + " characters");
            case Language.DIRECTION -> unless(wording.equals("ltr") || wording.equals("rtl"), "must be ltr or rtl");
            case Language.FORMATS -> unless(LanguageTags.isValid(wording), LanguageTags.RULE);
            default -> placeholderProblem(wording, english);
        };
    }

    private static Optional<String> placeholderProblem(String wording, Text english) {
        if (BRACE.matcher(Text.PLACEHOLDER.matcher(wording).replaceAll("")).find()) {
            return Optional.of("has a brace that is not part of a placeholder such as {{name}}");
        }
        Set<String> known = Text.placeholders(String.join(" ", english.forms().values()));
        // In messages, the placeholders also decide whether a line appears.
        Set<String> missing = Text.placeholders(english.key().startsWith("email:") ? english.general() : "");
        if (english.isPlural()) {
            known.add("count");
            missing.remove("count");
        }
        Set<String> used = Text.placeholders(wording);
        missing.removeAll(used);
        used.removeAll(known);
        if (!used.isEmpty()) {
            return Optional.of("has the unknown placeholder " + listed(used) + "; it can have " + listed(known));
        }
        return unless(missing.isEmpty(), "must contain " + listed(missing));
    }

    private static String listed(Set<String> placeholders) {
        return placeholders.isEmpty() ? "none" : "{{" + String.join("}}, {{", placeholders) + "}}";
    }

    private static Optional<String> unless(boolean holds, String problem) {
        return holds ? Optional.empty() : Optional.of(problem);
    }
}
