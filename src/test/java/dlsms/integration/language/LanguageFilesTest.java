package dlsms.integration.language;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LanguageFilesTest {

    private static final String FILE = "{\"email\": {\r\n\"seat\": \"Siège {{seat}}\", \"link\": {\"me\": \"Moi\"}}}";

    @Test
    void bundledFilesAreValid() {
        assertThat(Translations.bundled().names().keySet())
                .contains("en", "de", "zh")
                .allSatisfy(tag -> {
                    assertThat(LanguageTags.normalize(tag)).contains(tag);
                    assertThat(Translations.bundled().validateDescription(tag, Map.of()))
                            .isEmpty();
                    assertThat(Translations.bundledFile(tag).values().stream()
                                    .flatMap(text -> TranslationValidator.validate(tag, text).stream()))
                            .isEmpty();
                });
    }

    @Test
    void textForARoomHasThePlaceholdersOfTheTextForASeat() {
        Map<String, LocalizedText> texts = Translations.english();

        assertThat(texts.keySet())
                .filteredOn(key -> key.endsWith("_room") && texts.containsKey(key.replace("_room", "")))
                .isNotEmpty()
                .allSatisfy(key -> assertThat(placeholders(texts.get(key)))
                        .as(key)
                        .isEqualTo(placeholders(texts.get(key.replace("_room", "")))));
    }

    private static Set<String> placeholders(LocalizedText text) {
        return LocalizedText.PLACEHOLDER
                .matcher(String.join(" ", text.forms().values()))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource({"de, true", "zh, true", "fr, false", "es, false"})
    void bundledFilesAreComplete(String tag, boolean coversStaffPages) {
        assertThat(Translations.english().keySet())
                .filteredOn(key -> !key.equals("email:paragraph") && (coversStaffPages || !key.startsWith("staff:")))
                .filteredOn(key -> !Translations.bundledFile(tag).containsKey(key))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void byteOrderMarksAndNestedKeysAreAccepted(String encoding) throws Exception {
        assertThat(LanguageFiles.parse(("\ufeff" + FILE).getBytes(encoding)))
                .isEqualTo(Map.of("email:seat", "Siège {{seat}}", "email:link.me", "Moi"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1252", "UTF-16LE"})
    void otherEncodingsAreRefused(String encoding) {
        assertThatThrownBy(() -> LanguageFiles.parse(FILE.getBytes(encoding)))
                .hasMessageMatching("line .* save the file as UTF-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                              | is empty
        []                              | object with sections
        {"seat":"x"}                    | seat must be a section
        {"email":{"a":"x",}}            | after email:a
        {"email":{"a":"x"               | not valid JSON at line 1
        {"email":{}} {}                 | not valid JSON
        {"email":{"a":1}}               | email:a must be a text
        {"email":{"a":"x","a":"y"}}     | email:a occurs twice
        """)
    void syntaxErrorsNameTheCause(String file, String problem) {
        assertThatThrownBy(() -> LanguageFiles.parse(file.getBytes(UTF_8))).hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        email:seat            | {{sedd}}     | email:seat has the unknown placeholder {{sedd}}; it can have {{seat}}
        email:seat            | {seat}       | email:seat has a brace
        email:loan.bring      | Dewch        | email:loan.bring must contain {{bring}}
        email:other           | 'a\rBcc: b'  | email:other contains a line break
        email:other           | ' '          | email:other has only spaces
        email:seat_one        | {{seat}}     | email:seat has no plural forms
        email:loan.hash_other | {{hash}}     | email:loan.hash lacks plural forms that cy needs: _zero, _one, _two
        email:gone            | x            | email:gone is not a text
        language:direction    | right        | language:direction must be ltr or rtl
        language:formats      | dd/mm        | language:formats must be a language tag
        """)
    void invalidTextsAreNamedAndNeverUsed(String key, String wording, String problem) {
        LocalizedText text = LocalizedText.groupByBaseKey(Map.of(key, wording))
                .values()
                .iterator()
                .next();
        assertThat(TranslationValidator.validate("cy", text).orElseThrow()).startsWith(problem);
        assertThat(Translations.withCustomTexts(Map.of("cy", Map.of(key, wording)))
                        .choose("cy")
                        .texts())
                .isEqualTo(Translations.bundled().choose("cy").texts());
    }

    @ParameterizedTest
    @CsvSource({
        "de-AT, de",
        "'', en",
        "-, en",
        "qaa, en",
        "qab-br, qab-BR",
        "qab, qab-BR",
        "zh-TW, zh-Hant",
        "zh-CN, zh"
    })
    void closestLanguageIsChosen(String wanted, String chosen) {
        assertThat(Translations.withCustomTexts(Map.of("qab-BR", Map.of(), "zh-Hant", Map.of()))
                        .choose(wanted)
                        .tag())
                .isEqualTo(chosen);
    }

    @ParameterizedTest
    @CsvSource({
        "zh-HK, zh-TW",
        "zh-HK zh en, zh-TW",
        "zh-Hant, zh-TW",
        "zh-SG, zh",
        "no, nb",
        "no-NO en, nb",
        "nb-NO, nb",
        "pt-AO, pt-PT",
        "pt, pt-BR",
        "de-AT en, de",
        "en-GB de, en",
        "cy de, de",
        "und, fr",
        "'', fr",
        "ja, fr",
        "*, fr"
    })
    void browserLanguagesAreMatchedOrElseTheDefaultIsChosen(String wanted, String chosen) {
        var translations = Translations.withCustomTexts(
                Map.of("zh-TW", Map.of(), "nb", Map.of(), "pt-BR", Map.of(), "pt-PT", Map.of()), "fr");

        assertThat(translations.choose(wanted.split(" ")).tag()).isEqualTo(chosen);
    }

    @Test
    void anotherScriptIsCloserThanAnotherLanguage() {
        assertThat(Translations.bundled().choose("zh-TW", "en").tag()).isEqualTo("zh");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pl", "ru", "uk"})
    void pluralFormsNeedNoFormForFractions(String tag) {
        Language language = Translations.withCustomTexts(Map.of(
                        tag,
                        Map.of(
                                "student:span.days_one",
                                "a",
                                "student:span.days_few",
                                "b",
                                "student:span.days_many",
                                "c")))
                .choose(tag);

        assertThat(Stream.of("1", "2", "5")
                        .map(count -> language.format("student", "span.days", Map.of("count", count))
                                .orElseThrow()))
                .containsExactly("a", "b", "c");
        assertThat(language.section("student")).containsEntry("span.days_other", "c");
    }

    /** Translation tools offer plural forms only where the English text has them. */
    @Test
    void everyEnglishTextWithANumberHasPluralForms() {
        var number =
                Pattern.compile("\\{\\{count}}|}}-(minute|hour|day)|}} (free |more )?(people|matches|entries|(seat|room"
                        + "|place|area|second|minute|hour|day|week|month|year"
                        + "|character|digit|guest|user|account|preference|server"
                        + "|key|row|column|line|text|reservation|ticket|time)s)\\b");

        assertThat(Translations.english().values())
                .filteredOn(text ->
                        !text.isPlural() && number.matcher(text.defaultForm()).find())
                .extracting(LocalizedText::key)
                .isEmpty();
    }

    @Test
    void regionalFileFallsBackToItsBaseLanguageBeforeEnglish() {
        Language austrian = Translations.withCustomTexts(Map.of(
                        "en",
                        Map.of("email:paragraph", "Thanks", "email:seat", "Desk {{seat}}"),
                        "de",
                        Map.of("email:other", "Neu", "email:choose", "Wahl"),
                        "de-AT",
                        Map.of("email:other", "Servus")))
                .choose("de-at");
        assertThat(austrian.section("email"))
                .containsAllEntriesOf(
                        Map.of("other", "Servus", "choose", "Wahl", "seat", "Platz {{seat}}", "paragraph", "Thanks"));
    }

    @Test
    void untranslatedTextsKeepTheEnglishPluralRules() {
        Map<String, String> values = Map.of("count", "1", "hash", "ab");
        assertThat(Translations.withCustomTexts(Map.of("qaa", Map.of()))
                        .choose("qaa")
                        .format("email", "loan.hash", values))
                .isEqualTo(Translations.bundled().choose().format("email", "loan.hash", values));
    }

    @Test
    void overlongTagIsIgnored() {
        assertThat(Translations.bundled().choose("de" + "-a".repeat(100)).tag()).isEqualTo("en");
    }
}
