package dlsms.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchTextTest {

    @ParameterizedTest
    @CsvSource({
        "José Núñez, jose nunez",
        "Straße, strasse",
        "STRASSE, strasse",
        "Işık, isik",
        "İstanbul, istanbul",
        "Ｌｉｂｒａｒｙ １２, library 12",
        "Søren Ærø, soren aero",
        "D’Angelo, d'angelo",
        "Łódź, lodz",
        "李娜, 李娜",
        "が, が"
    })
    void normalizationIgnoresAccentsCaseAndWidth(String written, String typed) {
        assertThat(SearchText.normalize(written))
                .isEqualTo(SearchText.normalize(typed))
                .isEqualTo(SearchText.normalize(SearchText.normalize(written)));
    }

    @Test
    void embeddedNumbersAreSortedNumerically() {
        var expected =
                List.of("3", "20", "Étage 1", "étage 2", "Etage 10", "Floor 2", "Floor 2a", "Floor 010", "floor 10");
        assertThat(expected.reversed().stream().sorted(SearchText.NATURAL_ORDER))
                .containsExactlyElementsOf(expected);
    }
}
