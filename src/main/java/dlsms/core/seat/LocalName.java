package dlsms.core.seat;

import dlsms.core.seat.value.NamedField;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A language into which the name of a branch or an area can be translated. Needs level 2. */
public enum LocalName implements NamedField {
    EN,
    DE,
    ZH;

    /** Returns the constant for a language tag such as {@code de-AT}, or {@link #EN} for unsupported languages. */
    public static LocalName forReaderOf(String language) {
        String code = language.split("-", 2)[0];
        Optional<LocalName> own = Stream.of(values())
                .filter(each -> each.language().equalsIgnoreCase(code))
                .findFirst();
        return own.orElse(EN);
    }

    /** Returns the language code, such as {@code de}. */
    public String language() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String field() {
        return "name_" + language();
    }
}
