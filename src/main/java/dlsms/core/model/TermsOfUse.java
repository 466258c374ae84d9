package dlsms.core.model;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The terms that users must accept. They are stored with the library's details.
 *
 * @param version the latest version. It is kept when the terms are removed, so that a number is never reused
 * @param storedTranslations the {@link #translations} in encoded form. They are decoded on demand, because most callers
 *     don't need them
 */
public record TermsOfUse(int version, String text, String url, String storedTranslations) {

    public static final TermsOfUse NONE = new TermsOfUse(0, "", "");

    /** The separator between stored language tags and translations. Neither can contain this control character. */
    private static final String SEPARATOR = "\u001f";

    public TermsOfUse(int version, String text, String url) {
        this(version, text, url, "");
    }

    /**
     * The latest version that a user has accepted, and when.
     *
     * @param language the tag of the translation that the user read, or an empty string for the main text
     */
    public record Acceptance(int version, Instant time, String language) {

        public Optional<String> translationTag() {
            return language.isEmpty() ? Optional.empty() : Optional.of(language);
        }
    }

    public static TermsOfUse of(PlaceDetails library) {
        Map<LibraryDetail, String> details = library.library();
        return new TermsOfUse(
                Integer.parseInt(details.getOrDefault(LibraryDetail.TERMS_VERSION, "0")),
                details.getOrDefault(LibraryDetail.TERMS_TEXT, ""),
                details.getOrDefault(LibraryDetail.TERMS_URL, ""),
                details.getOrDefault(LibraryDetail.TERMS_TRANSLATIONS, ""));
    }

    /** Returns the stored form of translations, without the empty ones. */
    public static String encodeTranslations(SortedMap<String, String> translations) {
        return translations.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> each.getKey() + SEPARATOR + each.getValue())
                .collect(Collectors.joining(SEPARATOR));
    }

    /** Returns the text in other languages, by language tag. */
    public SortedMap<String, String> translations() {
        String[] parts = storedTranslations.split(SEPARATOR, -1);
        var translations = new TreeMap<String, String>();
        for (int index = 1; index < parts.length; index += 2) {
            translations.put(parts[index - 1], parts[index]);
        }
        return translations;
    }

    public boolean isRequired() {
        return !text.isEmpty() || !url.isEmpty();
    }

    public boolean isAcceptedBy(User user) {
        return user.details()
                .access()
                .terms()
                .filter(accepted -> accepted.version() == version)
                .isPresent();
    }

    /** Returns the change that stores these terms. */
    public PlaceDetails.Change toChange() {
        var details = new TreeMap<LibraryDetail, String>();
        details.put(LibraryDetail.TERMS_VERSION, version == 0 ? "" : Integer.toString(version));
        details.put(LibraryDetail.TERMS_TEXT, text);
        details.put(LibraryDetail.TERMS_URL, url);
        details.put(LibraryDetail.TERMS_TRANSLATIONS, storedTranslations);
        return new PlaceDetails.Change(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), details, new TreeMap<>());
    }
}
