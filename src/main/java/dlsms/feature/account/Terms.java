package dlsms.feature.account;

import dlsms.core.model.LibraryDetail;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.TermsOfUse;
import dlsms.core.model.User;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.integration.language.LanguageTags;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.PartialChanges;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads, sets and accepts the terms of use. Thread-safe. */
public final class Terms {

    private final Gateway gateway;

    public Terms(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Returns the library's details, which contain the terms. */
    PlaceDetails get(Call call) {
        return gateway.read(call, state -> state.places().detailsOf(Scope.ALL));
    }

    /**
     * Sets the terms. What the caller has neither named nor seen stays, but without a text and a URL they are removed.
     *
     * @param translations the text by language tag; an empty one is removed
     */
    TermsOfUse set(
            Call call,
            Optional<String> text,
            Optional<String> url,
            boolean isCorrection,
            Map<String, String> translations) {
        var named = new TreeMap<String, String>();
        translations.forEach((tag, each) -> named.put(tag, normalize(each)));
        boolean keepsOmitted = !call.hasSeenSettings() && (text.isPresent() || url.isPresent() || !named.isEmpty());
        PlaceDetails library = PartialChanges.apply(gateway, call, PlaceDetails.class, state -> {
            TermsOfUse stored = state.terms();
            String newText = text.map(Terms::normalize).orElse(keepsOmitted ? stored.text() : "");
            String newUrl = url.map(String::strip).orElse(keepsOmitted ? stored.url() : "");
            var all = new TreeMap<>(named);
            // The translations of an old text must not be accepted as a new version.
            if (keepsOmitted && !named.isEmpty() && (isCorrection || newText.equals(stored.text()))) {
                stored.translations().forEach(all::putIfAbsent);
            }
            return validate(new PrivacyCommand.SetTerms(newText, newUrl, isCorrection, all));
        });
        return TermsOfUse.of(library);
    }

    private PrivacyCommand.SetTerms validate(PrivacyCommand.SetTerms command) {
        Inputs.check(
                validate(LibraryDetail.TERMS_TEXT, "text", command.text()),
                validate(LibraryDetail.TERMS_URL, "url", command.url()),
                validateTranslations(command));
        return command;
    }

    private static String normalize(String text) {
        return text.replace("\r\n", "\n").strip();
    }

    private Optional<Failure> validateTranslations(PrivacyCommand.SetTerms command) {
        String encodedTranslations = TermsOfUse.encodeTranslations(command.translations());
        if (command.text().isEmpty() && !encodedTranslations.isEmpty()) {
            return Optional.of(Inputs.invalid("text", "text is needed for readers whose language has no translation"));
        }
        return command.translations().entrySet().stream()
                .flatMap(each -> Inputs.checkLanguageKey("translations", each.getKey())
                        .or(() ->
                                each.getValue().isEmpty() ? Optional.empty() : validateLanguageAvailable(each.getKey()))
                        .or(() -> validate(LibraryDetail.TERMS_TEXT, "translations." + each.getKey(), each.getValue()))
                        .stream())
                .findFirst()
                .or(() -> validate(LibraryDetail.TERMS_TRANSLATIONS, "translations", encodedTranslations));
    }

    /**
     * Checks that the web pages are available in this language or a regional variant of it. A translation of the terms
     * into any other language would never be shown.
     */
    private Optional<Failure> validateLanguageAvailable(String tag) {
        Set<String> availableLanguages = gateway.translations().names().keySet();
        return availableLanguages.stream().anyMatch(each -> (each + "-").startsWith(tag + "-"))
                ? Optional.empty()
                : Optional.of(Inputs.invalid(
                        "translations",
                        "the pages have no language " + tag + ": use one of " + String.join(", ", availableLanguages)));
    }

    private static Optional<Failure> validate(LibraryDetail detail, String field, String value) {
        return detail.findProblem(value)
                .map(problem -> Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE, field, problem.replace(detail.fieldName(), field)));
    }

    User accept(Call call, int version, String language) {
        var command = new PrivacyCommand.AcceptTerms(
                version, LanguageTags.normalize(language).orElse(""));
        Inputs.check(language.isEmpty() ? Optional.empty() : Inputs.checkLanguage("language", language));
        return gateway.change(call, command, User.class);
    }
}
