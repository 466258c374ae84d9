package dlsms.core.model.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypedTextTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s\u00e912 a",
                "S\u00e912 A ",
                "\u00a0S\u00e912  A",
                "S\u00e912\u200b A",
                "\ufeffS\u00e912 A",
                "Se\u030112 A",
                "S\u00e9\uff11\uff12\u3000A",
                "S\u00e91\ufe0f2\tA"
            })
    void lookalikeStringsAreEqual(String typed) {
        assertThat(TypedText.areEquivalent("S\u00e912 A", typed)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Se12 A", "S\u00e912A", "S\u00e921 A", ""})
    void differentStringsAreNotEqual(String typed) {
        assertThat(TypedText.areEquivalent("S\u00e912 A", typed)).isFalse();
    }

    @Test
    void cleaningPreservesLetterCase() {
        assertThat(TypedText.clean(" Main\u200b  Library\u00a0")).isEqualTo("Main Library");
    }

    @Test
    void keyNormalizationIsIdempotent() {
        for (String name : new String[] {"Stra\u00dfe", "\u01c5", "\u0130I\u0131", "\u1e9e", "\u03c2\u03c3"}) {
            assertThat(TypedText.comparisonKey(TypedText.comparisonKey(name))).isEqualTo(TypedText.comparisonKey(name));
        }
        assertThat(TypedText.areEquivalent("Stra\u00dfe", "STRASSE")).isTrue();
    }
}
