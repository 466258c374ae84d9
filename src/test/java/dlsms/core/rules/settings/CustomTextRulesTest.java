package dlsms.core.rules.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.Library;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CustomTextRulesTest {

    private final Library library = new Library(Policy.DEFAULT);

    private Outcome set(String language, Map<String, String> texts, boolean replace) {
        return library.does(Actor.SYSTEM, new LibraryCommand.SetTexts(language, new TreeMap<>(texts), replace));
    }

    @Test
    void textsAreMergedReplacedAndRemoved() {
        long empty = library.state.hash();
        set("cy", Map.of("a", "1", "b", "2"), false);
        set("cy", Map.of("a", "", "c", "3"), false);
        assertThat(library.state.customTexts().getFirst().texts()).isEqualTo(Map.of("b", "2", "c", "3"));
        assertThat(library.state.hash()).isNotEqualTo(empty);
        set("cy", Map.of(), true);
        assertThat(library.state.hash()).isEqualTo(empty);
    }

    @Test
    void languagesAndTheirSizeAreLimited() {
        for (int number = 0; number < CustomTexts.LANGUAGES_MAX; number++) {
            set("l" + number, Map.of("a", "1"), false);
        }
        assertThat(set("cy", Map.of("a", "1"), false)).isEqualTo(Refusal.limitReached("ownLanguagesMax", 20));
        set("l3", Map.of(), true);
        assertThat(set("cy", Map.of("a", "x".repeat(CustomTexts.CHARS_MAX - 1)), false))
                .isEqualTo(new Outcome.Done());
        assertThat(set("cy", Map.of("b", "1"), false)).isEqualTo(Refusal.limitReached("ownTextsCharsMax", 500_000));
    }
}
