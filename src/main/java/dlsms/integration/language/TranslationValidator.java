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
public final class TranslationValidator {

    private static final int TEXT_CHARS_MAX = 2_000;
    private static final int NAME_CHARS_MAX = 50;

    /**
     * A text must have every plural form that its language uses for the counts from 0 to this number. Other forms, such
     * as the French form for millions, are optional.
     */
    private static final int PLURAL_COUNT_MAX = 200;

    private static final String PARAGRAPH_KEY = "email:paragraph";
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]");
    private static final Pattern BRACE = Pattern.compile("[{}]");

    private TranslationValidator() {}

    /** Returns why a text can't be used in a language, or empty if it can. */
    public static Optional<String> validate(String tag, LocalizedText text) {
        LocalizedText english = Translations.english().get(text.key());
        if (english == null) {
            return Optional.of(text.key() + " is not a text of this release");
        }
        return validatePlurals(tag, text, english)
                .or(() -> text.forms().entrySet().stream()
                        .flatMap(form ->
                                validateWording(form.getValue(), english)
                                        .map(cause -> form.getKey() + " " + cause)
                                        .stream())
                        .findFirst());
    }

    /**
     * Checks that a file gives its language's name, direction and formats, and that the name is unique.
     *
     * @param names the names of the existing languages by tag
     */
    static List<String> validateMetadata(String tag, Map<String, LocalizedText> file, Map<String, String> names) {
        var problems = new ArrayList<String>();
        Stream.of(Language.NAME_KEY, Language.DIRECTION_KEY, Language.FORMATS_KEY)
                .filter(key -> !file.containsKey(key))
                .forEach(key -> problems.add(key + " is missing; every language needs it"));
        String name = file.containsKey(Language.NAME_KEY)
                ? file.get(Language.NAME_KEY).defaultForm()
                : "";
        names.forEach((otherTag, otherName) -> {
            if (!otherTag.equals(tag) && otherName.equalsIgnoreCase(name)) {
                problems.add(
                        Language.NAME_KEY + " is " + name + ", which is the name of " + otherTag + ", not of " + tag);
            }
        });
        return problems;
    }

    private static Optional<String> validatePlurals(String tag, LocalizedText text, LocalizedText english) {
        Set<String> providedKeys = text.forms().keySet();
        if (providedKeys.equals(Set.of(text.key()))) {
            return Optional.empty(); // one wording for all numbers
        }
        if (!english.isPlural()) {
            return Optional.of(text.key() + " has no plural forms");
        }
        PluralRules rules = LocalizedText.pluralRules(tag);
        List<String> missing = IntStream.rangeClosed(0, PLURAL_COUNT_MAX)
                .mapToObj(count -> "_" + rules.select(count))
                .distinct()
                .filter(suffix -> !providedKeys.contains(text.key() + suffix))
                .toList();
        // Plural forms that the language doesn't need are allowed. They occur when a translator starts from a copy of
        // the English file, or uses a tool with older plural rules.
        return problemUnless(
                missing.isEmpty(),
                text.key() + " lacks plural forms that " + tag + " needs: " + String.join(", ", missing));
    }

    private static Optional<String> validateWording(String wording, LocalizedText english) {
        if (wording.length() > TEXT_CHARS_MAX) {
            return Optional.of("is longer than " + TEXT_CHARS_MAX + " characters (textCharsMax)");
        }
        if (wording.isBlank() && english.hasWords()) {
            return Optional.of("has only spaces");
        }
        boolean allowsLineBreaks =
                english.key().equals(PARAGRAPH_KEY) || english.defaultForm().contains("\n");
        if (CONTROL_CHARACTER
                .matcher(allowsLineBreaks ? wording.replace("\n", "") : wording)
                .find()) {
            return Optional.of("contains a line break or a control character");
        }
        return switch (english.key()) {
            case Language.NAME_KEY ->
                problemUnless(wording.length() <= NAME_CHARS_MAX, "is longer than " + NAME_CHARS_MAX + " characters");
            case Language.DIRECTION_KEY ->
                problemUnless(wording.equals("ltr") || wording.equals("rtl"), "must be ltr or rtl");
            case Language.FORMATS_KEY -> problemUnless(LanguageTags.isValid(wording), LanguageTags.INVALID_TAG_MESSAGE);
            default -> validatePlaceholders(wording, english);
        };
    }

    private static Optional<String> validatePlaceholders(String wording, LocalizedText english) {
        if (BRACE.matcher(LocalizedText.PLACEHOLDER.matcher(wording).replaceAll(""))
                .find()) {
            return Optional.of("has a brace that is not part of a placeholder such as {{name}}");
        }
        Set<String> knownPlaceholders =
                LocalizedText.findPlaceholders(String.join(" ", english.forms().values()));
        // An email text must use all placeholders of the English text. A line of an email is omitted when one of its
        // placeholders has no value, so leaving out a placeholder would change when the line is shown.
        Set<String> missing =
                LocalizedText.findPlaceholders(english.key().startsWith("email:") ? english.defaultForm() : "");
        if (english.isPlural()) {
            knownPlaceholders.add("count");
            missing.remove("count");
        }
        Set<String> usedPlaceholders = LocalizedText.findPlaceholders(wording);
        missing.removeAll(usedPlaceholders);
        usedPlaceholders.removeAll(knownPlaceholders);
        if (!usedPlaceholders.isEmpty()) {
            return Optional.of("has the unknown placeholder " + formatPlaceholders(usedPlaceholders) + "; it can have "
                    + formatPlaceholders(knownPlaceholders));
        }
        return problemUnless(missing.isEmpty(), "must contain " + formatPlaceholders(missing));
    }

    private static String formatPlaceholders(Set<String> placeholders) {
        return placeholders.isEmpty() ? "none" : "{{" + String.join("}}, {{", placeholders) + "}}";
    }

    private static Optional<String> problemUnless(boolean condition, String problem) {
        return condition ? Optional.empty() : Optional.of(problem);
    }
}
