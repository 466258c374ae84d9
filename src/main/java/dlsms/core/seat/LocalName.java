package dlsms.core.seat;

import dlsms.core.seat.value.NamedField;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The name that a branch or an area has for the readers of one language, from level 2 on. */
public enum LocalName implements NamedField {
    EN,
    DE,
    ZH;

    /** Returns the name for a language such as {@code de-AT}. Readers of other languages get English texts. */
    public static LocalName forReaderOf(String language) {
        String code = language.split("-", 2)[0];
        Optional<LocalName> own = Stream.of(values())
                .filter(each -> each.language().equalsIgnoreCase(code))
                .findFirst();
        return own.orElse(EN);
    }

    /** The code of the language, such as {@code de}. */
    public String language() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String field() {
        return "name_" + language();
    }
}
