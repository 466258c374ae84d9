package dlsms.core.rules.settings;

import dlsms.core.model.Cause;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Rules for storing the texts that the library has customized. */
public final class CustomTextRules {

    private CustomTextRules() {}

    public static Decision set(RuleContext context, LibraryCommand.SetTexts command) {
        List<CustomTexts> allTexts = context.state().customTexts();
        Optional<CustomTexts> before = allTexts.stream()
                .filter(each -> each.language().equals(command.language()))
                .findFirst();
        var texts = new TreeMap<String, String>();
        if (!command.replace()) {
            before.map(CustomTexts::texts).ifPresent(texts::putAll);
        }
        texts.putAll(command.texts());
        texts.values().removeIf(String::isEmpty);
        var done = new Outcome.Done();
        if (texts.equals(before.map(CustomTexts::texts).orElseGet(TreeMap::new))) {
            return Decision.of(done);
        }
        if (texts.isEmpty()) {
            return Decision.of(done, LibraryEvent.Changed.removed(Cause.TEXTS_SET, before.orElseThrow()));
        }
        var after = new CustomTexts(
                before.map(CustomTexts::number).orElseGet(() -> firstUnusedNumber(allTexts)),
                command.language(),
                texts);
        if (after.number() > CustomTexts.LANGUAGES_MAX) {
            return Decision.of(Refusal.limitReached("ownLanguagesMax", CustomTexts.LANGUAGES_MAX));
        }
        if (after.totalChars() > CustomTexts.CHARS_MAX) {
            return Decision.of(Refusal.limitReached("ownTextsCharsMax", CustomTexts.CHARS_MAX));
        }
        return Decision.of(
                done, new LibraryEvent.Changed(Cause.TEXTS_SET, before.map(same -> same), Optional.of(after)));
    }

    private static int firstUnusedNumber(List<CustomTexts> sortedTexts) {
        int number = 1;
        while (number <= sortedTexts.size() && sortedTexts.get(number - 1).number() == number) {
            number += 1;
        }
        return number;
    }
}
