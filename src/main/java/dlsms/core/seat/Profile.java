package dlsms.core.seat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The texts of one user.
 *
 * @param texts in the order of {@link ProfileField}, without empty ones at the end
 * @param bounced when a mail server said that the mail address doesn't exist; absent if mails are sent to it
 */
public record Profile(List<String> texts, Optional<Instant> bounced) {

    public static final Profile EMPTY = new Profile(List.of(), Optional.empty());

    public Profile {
        int size = texts.size();
        while (size > 0 && texts.get(size - 1).isEmpty()) {
            size -= 1;
        }
        texts = List.copyOf(texts.subList(0, size));
    }

    /** @param value the text of each field, or an empty one */
    public static Profile of(Function<ProfileField, String> value) {
        return new Profile(Stream.of(ProfileField.values()).map(value).toList(), Optional.empty());
    }

    /** Empty if nothing is known. */
    public String get(ProfileField field) {
        return field.ordinal() < texts.size() ? texts.get(field.ordinal()) : "";
    }

    public Profile withBounce(Optional<Instant> moment) {
        return new Profile(texts, moment);
    }

    /** A bounce stays as long as the address does, so that a nightly import doesn't start the mails again. */
    public Profile with(Map<ProfileField, String> changes) {
        if (changes.isEmpty()) {
            return this;
        }
        Profile next = of(field -> changes.containsKey(field) ? field.clean(changes.get(field)) : get(field));
        return next.get(ProfileField.EMAIL).equals(get(ProfileField.EMAIL)) ? next.withBounce(bounced) : next;
    }
}
