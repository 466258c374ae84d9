package dlsms.feature.settings;

import dlsms.core.seat.command.SeatCommand;
import dlsms.integration.language.LanguageFiles;
import dlsms.integration.language.LanguageTags;
import dlsms.integration.language.Text;
import dlsms.integration.language.TextCheck;
import dlsms.integration.language.Translations;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.threads.Threads;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads, validates and changes the library's own texts. Thread-safe. */
public final class LibraryTexts {

    /** In Base64, a file of this size fits into an ordinary HTTP request. */
    private static final int FILE_BYTES_MAX = 750_000;

    private static final int PROBLEMS_SHOWN_MAX = 10;
    private static final Logger LOG = LoggerFactory.getLogger(LibraryTexts.class);

    private final Gateway gateway;

    public LibraryTexts(Gateway gateway) {
        this.gateway = gateway;
    }

    /** A language tag in its standard spelling, and the current texts of all languages. */
    record Current(String tag, Translations all) {}

    /** Reads an existing language. */
    CompletableFuture<Result<Current>> read(Call call, String language) {
        return current(call, language)
                .thenApply(result -> result.flatMap(now -> now.all().names().containsKey(now.tag())
                        ? Result.ok(now)
                        : Result.failed(Inputs.bad(
                                "language", "there is no language " + now.tag() + "; upload a file to add it"))));
    }

    /** Overrides single texts. An empty text restores the default. */
    CompletableFuture<Result<SeatCommand.SetTexts>> update(Call call, String language, Map<String, String> entries) {
        return read(call, language)
                .thenCompose(
                        result -> result.flatMap(now -> changes(now, entries)).then(command -> propose(call, command)));
    }

    /** Replaces the library's texts in a language with those in a file. */
    CompletableFuture<Result<SeatCommand.SetTexts>> replace(Call call, String language, byte[] file) {
        return current(call, language)
                .thenCompose(result -> result.flatMap(now -> parse(file).flatMap(texts -> replacement(now, texts)))
                        .then(command -> propose(call, command)));
    }

    CompletableFuture<Result<SeatCommand.SetTexts>> delete(Call call, String language) {
        return tag(language).then(tag -> propose(call, new SeatCommand.SetTexts(tag, new TreeMap<>(), true)));
    }

    /** Waits until this node is up to date, and leaves the I/O thread, because a language has thousands of texts. */
    private CompletableFuture<Result<Current>> current(Call call, String language) {
        return tag(language)
                .then(tag -> gateway.read(call, state -> tag))
                .thenApplyAsync(
                        result -> result.map(tag -> new Current(tag, gateway.translations())),
                        Threads.perTask("texts"));
    }

    private static Result<String> tag(String typed) {
        return LanguageTags.standard(typed)
                .map(Result::ok)
                .orElseGet(() -> Result.failed(Inputs.bad("language", "language " + LanguageTags.RULE)));
    }

    private static Result<SeatCommand.SetTexts> changes(Current now, Map<String, String> entries) {
        var after = new TreeMap<>(now.all().ownFile(now.tag()));
        Map<String, Text> changed = nonEmpty(entries);
        var command = new TreeMap<>(entries);
        // Derive the command from the request alone, so that a retry with the same request id is identical.
        Text.group(entries).keySet().forEach(key -> {
            after.remove(key);
            Text.possibleKeys(key).forEach(form -> command.putIfAbsent(form, ""));
        });
        after.putAll(changed);
        Stream<String> problems = Stream.concat(
                now.all().descriptionProblems(now.tag(), after).stream(),
                changed.values().stream().flatMap(text -> TextCheck.problem(now.tag(), text).stream()));
        return checked("texts", problems.toList(), new SeatCommand.SetTexts(now.tag(), command, false));
    }

    private static Result<Map<String, Text>> parse(byte[] file) {
        if (file.length > FILE_BYTES_MAX) {
            return Result.failed(Inputs.bad(
                    "content", "the file has more than " + FILE_BYTES_MAX + " bytes (languageFileBytesMax)"));
        }
        try {
            Map<String, Text> texts = nonEmpty(LanguageFiles.parse(file));
            return Collections.disjoint(texts.keySet(), Translations.english().keySet())
                    ? Result.failed(Inputs.bad("content", "the file has no known text; start from a downloaded file"))
                    : Result.ok(texts);
        } catch (ParseException e) {
            return Result.failed(Inputs.bad("content", e.getMessage()));
        }
    }

    private static Map<String, Text> nonEmpty(Map<String, String> entries) {
        var filled = new LinkedHashMap<>(entries);
        filled.values().removeIf(String::isEmpty);
        return Text.group(filled);
    }

    /** Keeps only the texts that differ from the defaults, so that later releases can still improve the others. */
    private static Result<SeatCommand.SetTexts> replacement(Current now, Map<String, Text> file) {
        Map<String, Text> defaults = now.all().defaults(now.tag()).texts();
        boolean isAdded = Translations.bundledFile(now.tag()).isEmpty();
        var problems = new ArrayList<>(now.all().descriptionProblems(now.tag(), file));
        var entries = new TreeMap<String, String>();
        file.forEach((key, text) -> {
            if (!text.equals(defaults.get(key)) || isAdded && key.startsWith("language:")) {
                entries.putAll(text.forms());
                if (defaults.containsKey(key)) { // other keys may belong to another release
                    TextCheck.problem(now.tag(), text).ifPresent(problems::add);
                }
            }
        });
        return checked("content", problems, new SeatCommand.SetTexts(now.tag(), entries, true));
    }

    private static Result<SeatCommand.SetTexts> checked(
            String field, List<String> problems, SeatCommand.SetTexts command) {
        if (problems.isEmpty()) {
            return Result.ok(command);
        }
        int hidden = problems.size() - PROBLEMS_SHOWN_MAX;
        String shown = problems.stream().limit(PROBLEMS_SHOWN_MAX).collect(Collectors.joining(". "));
        return Result.failed(Inputs.bad(field, hidden > 0 ? shown + ". Further problems: " + hidden : shown));
    }

    private CompletableFuture<Result<SeatCommand.SetTexts>> propose(Call call, SeatCommand.SetTexts command) {
        return gateway.propose(call, command, answer -> {
            LOG.info("event=texts-changed language={} replaced={}", command.language(), command.replace());
            return command;
        });
    }
}
