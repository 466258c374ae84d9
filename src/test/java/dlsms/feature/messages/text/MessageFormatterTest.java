package dlsms.feature.messages.text;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.integration.language.Translations;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageFormatterTest {

    @ParameterizedTest
    @CsvSource({"en,G3,Room G3", "en,Study Room (2),Study Room (2)", "de,Gruppenraum 2,Gruppenraum 2"})
    void nounInALabelIsNotRepeated(String tag, String label, String expected) {
        var words = new MessageFormatter(Translations.bundled().choose(tag), true);
        assertThat(words.format("seat", Map.of("seat", label))).hasValue(expected);
    }
}
