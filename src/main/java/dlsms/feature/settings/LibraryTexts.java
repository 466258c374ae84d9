package dlsms.feature.settings;

import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Revisions;
import dlsms.integration.language.LanguageFiles;
import dlsms.integration.language.LanguageTags;
import dlsms.integration.language.LocalizedText;
import dlsms.integration.language.TranslationValidator;
import dlsms.integration.language.Translations;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads, validates and changes the library's own texts. A language has thousands of texts, and they use ICU, so they
 * are processed with {@link Blocking#compute}. Thread-safe.
 *
 * <p>The texts are replicated, because files would differ between nodes and be missing from backups. The state machine
 * treats them as opaque, because the valid keys depend on the release.
 */
public final class LibraryTexts {

    /** The maximum size of a language file, chosen so that its Base64 form fits into an ordinary HTTP request. */
    private static final int FILE_BYTES_MAX = 750_000;

    /** The maximum number of keys in one update that this release doesn't have. Another release may have them. */
    private static final int UNKNOWN_KEYS_MAX = 2_000;

    private static final int PROBLEMS_SHOWN_MAX = 10;
    private static final Logger LOG = LoggerFactory.getLogger(LibraryTexts.class);

    private final Gateway gateway;

    public LibraryTexts(Gateway gateway) {
        this.gateway = gateway;
    }

    /** A language tag in its standard spelling, its revision, and the current texts of all languages. */
    record LanguageState(String tag, String revision, Translations translations) {}

    /** Reads an existing language. */
    LanguageState read(Call call, String language) {
        LanguageState languageState = readLanguageState(call, language);
        if (!Blocking.compute(languageState.translations()::names).containsKey(languageState.tag())) {
            throw Inputs.badValue(
                    "language", "there is no language " + languageState.tag() + "; upload a file to add it");
        }
        return languageState;
    }

    /** Overrides single texts. An empty text restores the default. */
    LibraryCommand.SetTexts update(Call call, String language, Map<String, String> entries) {
        Inputs.check(Blocking.compute(() -> checkUnknownKeys(entries.keySet())));
        LanguageState languageState = read(call, language);
        LibraryCommand.SetTexts command = Blocking.compute(() -> buildUpdateCommand(languageState, entries));
        try {
            return propose(call, command);
        } catch (FailureException e) {
            // A command that is too large for the log is invalid input, because no retry could succeed.
            if (e.failure() instanceof Failure.Busy(String limit, var _) && limit.equals("commandBytesMax")) {
                throw Inputs.badValue("texts", "the change is too large (commandBytesMax); send it in parts");
            }
            throw e;
        }
    }

    /** Replaces the library's texts in a language with those in a file. */
    LibraryCommand.SetTexts replace(Call call, String language, byte[] file) {
        LanguageState languageState = readLanguageState(call, language);
        return propose(call, Blocking.compute(() -> buildReplaceCommand(languageState, parse(file))));
    }

    LibraryCommand.SetTexts delete(Call call, String language) {
        return propose(call, new LibraryCommand.SetTexts(parseTag(language), new TreeMap<>(), true));
    }

    /** Returns the current texts once this node is up to date. */
    private LanguageState readLanguageState(Call call, String language) {
        String tag = parseTag(language);
        String revision = gateway.read(call, state -> Revisions.ofTexts(state, tag));
        return new LanguageState(tag, revision, Blocking.compute(gateway::translations));
    }

    private static String parseTag(String input) {
        return LanguageTags.normalize(input)
                .orElseThrow(() -> Inputs.badValue("language", "language " + LanguageTags.INVALID_TAG_MESSAGE));
    }

    private static Optional<Failure> checkUnknownKeys(Set<String> keys) {
        long unknownCount = keys.stream()
                .filter(key -> !Translations.english().containsKey(LocalizedText.baseKey(key)))
                .limit(UNKNOWN_KEYS_MAX + 1)
                .count();
        return Inputs.require(
                unknownCount <= UNKNOWN_KEYS_MAX,
                "texts",
                "more than " + UNKNOWN_KEYS_MAX + " keys are not texts of this release (unknownTextKeysMax)");
    }

    private static LibraryCommand.SetTexts buildUpdateCommand(
            LanguageState languageState, Map<String, String> entries) {
        var updatedTexts = new TreeMap<>(languageState.translations().customFile(languageState.tag()));
        Map<String, LocalizedText> changedTexts = groupNonEmptyTexts(entries);
        var command = new TreeMap<>(entries);
        // Build the command from the request alone, without looking at the stored texts. A retry with the same request
        // id then produces an identical command.
        LocalizedText.groupByBaseKey(entries).keySet().forEach(key -> {
            updatedTexts.remove(key);
            LocalizedText.possibleKeys(key).forEach(form -> command.putIfAbsent(form, ""));
        });
        updatedTexts.putAll(changedTexts);
        Stream<String> problems = Stream.concat(
                languageState.translations().validateDescription(languageState.tag(), updatedTexts).stream(),
                changedTexts.values().stream()
                        .flatMap(text -> TranslationValidator.validate(languageState.tag(), text).stream()));
        requireNoProblems("texts", problems.toList());
        return new LibraryCommand.SetTexts(languageState.tag(), command, false);
    }

    private static Map<String, LocalizedText> parse(byte[] file) {
        if (file.length > FILE_BYTES_MAX) {
            throw Inputs.badValue(
                    "content", "the file has more than " + FILE_BYTES_MAX + " bytes (languageFileBytesMax)");
        }
        try {
            Map<String, LocalizedText> texts = groupNonEmptyTexts(LanguageFiles.parse(file));
            if (Collections.disjoint(texts.keySet(), Translations.english().keySet())) {
                throw Inputs.badValue("content", "the file has no known text; start from a downloaded file");
            }
            return texts;
        } catch (ParseException e) {
            throw Inputs.badValue("content", e.getMessage());
        }
    }

    private static Map<String, LocalizedText> groupNonEmptyTexts(Map<String, String> entries) {
        var nonEmptyEntries = new LinkedHashMap<>(entries);
        nonEmptyEntries.values().removeIf(String::isEmpty);
        return LocalizedText.groupByBaseKey(nonEmptyEntries);
    }

    /**
     * Builds a command that stores only the texts that differ from the defaults. The remaining texts keep following the
     * defaults, which a later release may improve.
     */
    private static LibraryCommand.SetTexts buildReplaceCommand(
            LanguageState languageState, Map<String, LocalizedText> file) {
        Map<String, LocalizedText> defaults =
                languageState.translations().defaults(languageState.tag()).texts();
        boolean isCustomLanguage = Translations.bundledFile(languageState.tag()).isEmpty();
        var problems = new ArrayList<>(languageState.translations().validateDescription(languageState.tag(), file));
        var entries = new TreeMap<String, String>();
        file.forEach((key, text) -> {
            if (!text.equals(defaults.get(key)) || isCustomLanguage && key.startsWith("language:")) {
                entries.putAll(text.forms());
                if (defaults.containsKey(key)) { // other keys may belong to another release
                    TranslationValidator.validate(languageState.tag(), text).ifPresent(problems::add);
                }
            }
        });
        requireNoProblems("content", problems);
        return new LibraryCommand.SetTexts(languageState.tag(), entries, true);
    }

    private static void requireNoProblems(String field, List<String> problems) {
        if (problems.isEmpty()) {
            return;
        }
        int omittedCount = problems.size() - PROBLEMS_SHOWN_MAX;
        String summary = problems.stream().limit(PROBLEMS_SHOWN_MAX).collect(Collectors.joining(". "));
        throw Inputs.badValue(field, omittedCount > 0 ? summary + ". Further problems: " + omittedCount : summary);
    }

    private LibraryCommand.SetTexts propose(Call call, LibraryCommand.SetTexts command) {
        gateway.propose(call, command);
        LOG.info("event=texts-changed language={} replaced={}", command.language(), command.replace());
        return command;
    }
}
