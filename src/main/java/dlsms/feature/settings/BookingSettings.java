package dlsms.feature.settings;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.RuleText;
import dlsms.core.seat.Scope;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.RuleBook;
import dlsms.core.seat.value.TextRule;
import dlsms.net.gate.Network;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Reads and sets the booking rules of the library, a branch or an area. Thread-safe. */
public final class BookingSettings {

    /** The longest network prefix allowed, because nodes keep only the first half of a caller's IPv6 address. */
    private static final int PREFIX_BITS_MAX = 64;

    private final Gateway gateway;

    public BookingSettings(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Returns each place's explicitly configured booking rules. */
    public CompletableFuture<Result<List<BookingRules>>> all(Call call) {
        return gateway.read(call, state -> List.copyOf(state.rules().all()));
    }

    /**
     * Returns the rules in effect at a place, including inherited ones.
     *
     * @param scope the place and user group; without a group, the caller's own group is used
     * @param day empty for today
     */
    public CompletableFuture<Result<RuleBook.InEffect>> at(Call call, Scope scope, Optional<LocalDate> day) {
        return gateway.read(
                        call,
                        state -> state.places()
                                .find(
                                        scope.group().isEmpty()
                                                ? scope.of(User.groupOf(
                                                        state.user(call.actor().user())))
                                                : scope)
                                .map(place -> state.rules()
                                        .asked(
                                                place,
                                                day.orElseGet(
                                                        () -> state.rules().day(place, gateway.now())))))
                .thenApply(result -> result.flatMap(found -> Result.of(found, Refusal.BRANCH_UNKNOWN)));
    }

    /** Replaces all rules of a place. Omitted rules are inherited from the enclosing place. */
    public CompletableFuture<Result<BookingRules>> set(Call call, SeatCommand.SetBookingRules typed) {
        return checked(typed).then(command -> gateway.change(call, command, BookingRules.class));
    }

    /** Validates the command and returns it with its strings normalized. */
    public static Result<SeatCommand.SetBookingRules> checked(SeatCommand.SetBookingRules typed) {
        RuleTerms terms = typed.terms();
        var texts = new TreeMap<BookingRule, String>();
        return Inputs.check(
                        Inputs.place(typed.scope()),
                        outOfRange(typed.values()),
                        Inputs.text(TextRule.EXPLANATION, terms.explanation()),
                        terms.days()
                                .filter(days -> days.last().isBefore(days.first()))
                                .map(days -> Inputs.bad("last_day", "last_day must not lie before first_day")))
                .flatMap(valid -> Result.each(
                        List.copyOf(terms.texts().keySet()),
                        rule -> clean(rule, terms.texts().get(rule))
                                .map(text -> texts.computeIfAbsent(rule, any -> text))))
                .map(all -> new SeatCommand.SetBookingRules(
                        typed.scope(),
                        typed.values(),
                        new RuleTerms(
                                texts,
                                terms.days(),
                                terms.weekdays(),
                                terms.explanation().strip())));
    }

    private static Result<String> clean(BookingRule rule, String typed) {
        RuleText form = rule.text().orElseThrow();
        String most = form.isList() ? ", with at most " + RuleText.ITEMS_MAX + " items" : "";
        return form.clean(typed)
                .map(text -> Inputs.check(form == RuleText.NETWORKS ? wrongNetwork(text) : Optional.empty())
                        .map(valid -> text))
                .orElseGet(() ->
                        Result.failed(Inputs.bad(rule.field(), rule.field() + " must be " + form.expected() + most)));
    }

    private static Optional<Failure> wrongNetwork(String list) {
        String field = BookingRule.NETWORKS.field();
        try {
            return RuleText.items(list).stream()
                    .filter(item -> Network.parse(item).prefixBits() > PREFIX_BITS_MAX)
                    .findFirst()
                    .map(item -> Inputs.bad(field, field + ": '" + item + "' must end in /0 to /" + PREFIX_BITS_MAX));
        } catch (IllegalArgumentException e) {
            return Optional.of(Inputs.bad(field, field + ": " + e.getMessage()));
        }
    }

    private static Optional<Failure> outOfRange(SortedMap<BookingRule, Integer> values) {
        return values.entrySet().stream()
                .filter(each -> each.getValue() < each.getKey().min()
                        || each.getValue() > each.getKey().max())
                .map(Map.Entry::getKey)
                .map(rule -> Inputs.bad(rule.field(), rule.field() + " is " + rule.min() + " to " + rule.max()))
                .findFirst();
    }
}
