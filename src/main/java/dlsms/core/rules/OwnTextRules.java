package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Stores the library's own texts. */
final class OwnTextRules {

    private OwnTextRules() {}

    static Decision set(RuleContext context, SeatCommand.SetTexts command) {
        List<OwnTexts> all = context.state().ownTexts();
        Optional<OwnTexts> before = all.stream()
                .filter(each -> each.language().equals(command.language()))
                .findFirst();
        var texts = new TreeMap<String, String>();
        if (!command.replace()) {
            before.map(OwnTexts::texts).ifPresent(texts::putAll);
        }
        texts.putAll(command.texts());
        texts.values().removeIf(String::isEmpty);
        var done = new Outcome.Done();
        if (texts.equals(before.map(OwnTexts::texts).orElseGet(TreeMap::new))) {
            return Decision.of(done);
        }
        if (texts.isEmpty()) {
            return Decision.of(done, SeatEvent.Changed.removed(Cause.TEXTS_SET, before.orElseThrow()));
        }
        var after =
                new OwnTexts(before.map(OwnTexts::number).orElseGet(() -> freeNumber(all)), command.language(), texts);
        if (after.number() > OwnTexts.LANGUAGES_MAX) {
            return Decision.of(Refusal.limitReached("ownLanguagesMax", OwnTexts.LANGUAGES_MAX));
        }
        if (after.chars() > OwnTexts.CHARS_MAX) {
            return Decision.of(Refusal.limitReached("ownTextsCharsMax", OwnTexts.CHARS_MAX));
        }
        return Decision.of(done, new SeatEvent.Changed(Cause.TEXTS_SET, before.map(same -> same), Optional.of(after)));
    }

    private static int freeNumber(List<OwnTexts> ordered) {
        int number = 1;
        while (number <= ordered.size() && ordered.get(number - 1).number() == number) {
            number += 1;
        }
        return number;
    }
}
