package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Scope;
import java.util.List;
import java.util.Optional;

/** The booking rules for one reservation in the {@link NaiveLibrary} model. The first record that sets a rule wins. */
record NaiveRules(List<BookingRules> nearestFirst) {

    static final NaiveRules NONE = new NaiveRules(List.of());

    /** Returns the rules that apply to the actor. Staff are exempt from all rules. */
    NaiveRules binding(Actor actor) {
        return actor.staff() ? NONE : this;
    }

    Optional<Integer> value(BookingRule rule) {
        return source(rule).map(each -> each.values().get(rule));
    }

    /** Returns the value of a numeric rule, or 0 if the rule is not set. */
    int number(BookingRule rule) {
        return value(rule).orElse(0);
    }

    boolean isOn(BookingRule rule) {
        return number(rule) != 0;
    }

    /** Returns the value of a text rule, or an empty string if the rule is not set. */
    String text(BookingRule rule) {
        return source(rule).map(each -> each.terms().texts().get(rule)).orElse("");
    }

    List<String> list(BookingRule rule) {
        return text(rule).isEmpty() ? List.of() : List.of(text(rule).split(", "));
    }

    Optional<Scope> setFor(BookingRule rule) {
        return source(rule).map(BookingRules::scope);
    }

    private Optional<BookingRules> source(BookingRule rule) {
        return NaiveLibrary.first(
                nearestFirst,
                each -> each.values().containsKey(rule) || each.terms().texts().containsKey(rule));
    }
}
