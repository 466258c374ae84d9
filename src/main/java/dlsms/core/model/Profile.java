package dlsms.core.model;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The text fields of a user's profile.
 *
 * @param texts the values in the order of {@link ProfileField}, without trailing empty ones
 * @param bouncedAt when a mail server reported that the email address doesn't exist; empty if email is still sent
 * @param pageLanguage the language in which the user last saw the pages, or an empty string
 */
public record Profile(List<String> texts, Optional<Instant> bouncedAt, String pageLanguage) {

    public static final Profile EMPTY = new Profile(List.of(), Optional.empty());

    public Profile {
        int size = texts.size();
        while (size > 0 && texts.get(size - 1).isEmpty()) {
            size -= 1;
        }
        texts = List.copyOf(texts.subList(0, size));
    }

    public Profile(List<String> texts, Optional<Instant> bouncedAt) {
        this(texts, bouncedAt, "");
    }

    /**
     * Creates a profile.
     *
     * @param value returns the text of each field, which may be empty
     */
    public static Profile of(Function<ProfileField, String> value) {
        return new Profile(Stream.of(ProfileField.values()).map(value).toList(), Optional.empty());
    }

    /** Returns the field's text, or an empty string if it is not set. */
    public String get(ProfileField field) {
        return field.ordinal() < texts.size() ? texts.get(field.ordinal()) : "";
    }

    public Profile withBounce(Optional<Instant> moment) {
        return new Profile(texts, moment, pageLanguage);
    }

    public Profile withPageLanguage(String tag) {
        return new Profile(texts, bouncedAt, tag);
    }

    /**
     * Returns the language for the user's messages. If none was chosen, returns the language in which the user last saw
     * the pages, or an empty string if that is unknown too.
     */
    public String messageLanguage() {
        String chosenLanguage = get(ProfileField.LANGUAGE);
        return chosenLanguage.isEmpty() ? pageLanguage : chosenLanguage;
    }

    /**
     * Returns a copy with the changes applied. {@code bouncedAt} is cleared only if the email address actually changes.
     * Otherwise a nightly import of the same undeliverable address would re-enable email to it.
     */
    public Profile with(Map<ProfileField, String> changes) {
        if (changes.isEmpty()) {
            return this;
        }
        Profile updatedProfile = of(field ->
                        changes.containsKey(field) ? field.normalize(changes.get(field)) : get(field))
                .withPageLanguage(pageLanguage);
        return updatedProfile.get(ProfileField.EMAIL).equals(get(ProfileField.EMAIL))
                ? updatedProfile.withBounce(bouncedAt)
                : updatedProfile;
    }
}
