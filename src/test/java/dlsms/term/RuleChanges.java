package dlsms.term;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** How staff set and change the booking rules, whatever has been reserved or requested under the old ones. */
final class RuleChanges {

    /** The rules that staff adjust one at a time, with their values. */
    private static final List<Map.Entry<BookingRule, List<Integer>>> ADJUSTABLE = List.of(
            Map.entry(BookingRule.MINUTES_MAX, List.of(120, 240, 480)),
            Map.entry(BookingRule.MINUTES_MIN, List.of(30, 120)),
            Map.entry(BookingRule.START_STEP_MINUTES, List.of(30, 120)),
            Map.entry(BookingRule.DAY_MINUTES_MAX, List.of(240, 480)),
            Map.entry(BookingRule.SEATS_AT_A_TIME_MAX, List.of(1, 2)),
            Map.entry(BookingRule.HOLD_MINUTES, List.of(0, 30)),
            Map.entry(BookingRule.OFFER_MINUTES, List.of(0, 10, 30)));

    private final SimulatedTerm term;
    private final SimulatedService service;
    private final LibraryState state;
    private final StaffView pages;

    RuleChanges(SimulatedTerm term) {
        this.term = term;
        this.service = term.service;
        this.state = service.state();
        this.pages = new StaffView(term);
    }

    List<Participant> actions() {
        return List.of(
                new RandomEvent("new rules", 0.15, this::replaceAll),
                new RandomEvent(
                        "adjusted rules", term.layout.ruleStyle == RuleMix.Style.MIXED ? 1 : 0, this::adjustOne));
    }

    void replaceAll(SeededRandom dice) {
        for (BookingRules old : List.copyOf(state.rules().all())) {
            service.send(new LibraryCommand.SetBookingRules(
                    old.scope(),
                    new TreeMap<>(),
                    new RuleTerms(Map.of(), old.terms().days(), old.terms().weekdays(), "")));
        }
        RuleMix.generate(dice, term.layout, pages.today()).forEach(service::send);
    }

    /** Sets or removes one rule of the whole library. */
    private void adjustOne(SeededRandom dice) {
        BookingRules old = state.rules().all().stream()
                .filter(rules ->
                        rules.scope().equals(Scope.ALL) && rules.terms().hasSameDays(RuleTerms.NONE))
                .findFirst()
                .orElse(BookingRules.NONE);
        var values = new TreeMap<>(old.values());
        var texts = new TreeMap<>(old.terms().texts());
        Map.Entry<BookingRule, List<Integer>> rule = dice.oneOf(ADJUSTABLE);
        if (dice.chance(15)) {
            texts.put(BookingRule.GROUPS_EXCLUDED, dice.oneOf(List.of("", "guest", "doctoral")));
        } else if (old.has(rule.getKey()) && dice.chance(50)) {
            values.remove(rule.getKey());
        } else {
            values.put(rule.getKey(), dice.oneOf(rule.getValue()));
        }
        service.send(new LibraryCommand.SetBookingRules(Scope.ALL, values, new RuleTerms(texts, Optional.empty(), "")));
    }
}
