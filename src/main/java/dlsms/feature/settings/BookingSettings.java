package dlsms.feature.settings;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Refusal;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.RuleTextFormat;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.value.TextRule;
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
    public CompletableFuture<Result<RuleBook.EffectiveRules>> readEffectiveRules(
            Call call, Scope scope, Optional<LocalDate> day) {
        return gateway.read(
                        call,
                        state -> state.places()
                                .find(
                                        scope.group().isEmpty()
                                                ? scope.of(User.groupOf(
                                                        state.user(call.actor().user())))
                                                : scope)
                                .map(place -> state.rules()
                                        .resolve(
                                                place,
                                                day.orElseGet(
                                                        () -> state.rules().effectiveDay(place, gateway.now())))))
                .thenApply(result -> result.flatMap(found -> Result.of(found, Refusal.BRANCH_UNKNOWN)));
    }

    /** Replaces all rules of a place. Omitted rules are inherited from the enclosing place. */
    public CompletableFuture<Result<BookingRules>> set(Call call, LibraryCommand.SetBookingRules input) {
        return validate(input).then(command -> gateway.change(call, command, BookingRules.class));
    }

    /** Validates the command and returns it with its strings normalized. */
    public static Result<LibraryCommand.SetBookingRules> validate(LibraryCommand.SetBookingRules input) {
        RuleTerms terms = input.terms();
        var texts = new TreeMap<BookingRule, String>();
        return Inputs.check(
                        Inputs.place(input.scope()),
                        validateRanges(input.values()),
                        Inputs.text(TextRule.EXPLANATION, terms.explanation()),
                        terms.days()
                                .filter(days -> days.last().isBefore(days.first()))
                                .map(days -> Inputs.invalid("last_day", "last_day must not lie before first_day")))
                .flatMap(valid -> Result.mapAll(
                        List.copyOf(terms.texts().keySet()),
                        rule -> normalize(rule, terms.texts().get(rule))
                                .map(text -> texts.computeIfAbsent(rule, any -> text))))
                .map(all -> new LibraryCommand.SetBookingRules(
                        input.scope(),
                        input.values(),
                        new RuleTerms(
                                texts,
                                terms.days(),
                                terms.weekdays(),
                                terms.explanation().strip())));
    }

    private static Result<String> normalize(BookingRule rule, String input) {
        RuleTextFormat format = rule.textFormat().orElseThrow();
        String limitText = format.isList() ? ", with at most " + RuleTextFormat.ITEMS_MAX + " items" : "";
        return format.clean(input)
                .map(text -> Inputs.check(format == RuleTextFormat.NETWORKS ? validateNetworks(text) : Optional.empty())
                        .map(valid -> text))
                .orElseGet(() -> Result.failed(Inputs.invalid(
                        rule.field(), rule.field() + " must be " + format.expectedFormat() + limitText)));
    }

    private static Optional<Failure> validateNetworks(String list) {
        String field = BookingRule.NETWORKS.field();
        try {
            return RuleTextFormat.splitItems(list).stream()
                    .filter(item -> Network.parse(item).prefixBits() > PREFIX_BITS_MAX)
                    .findFirst()
                    .map(item ->
                            Inputs.invalid(field, field + ": '" + item + "' must end in /0 to /" + PREFIX_BITS_MAX));
        } catch (IllegalArgumentException e) {
            return Optional.of(Inputs.invalid(field, field + ": " + e.getMessage()));
        }
    }

    private static Optional<Failure> validateRanges(SortedMap<BookingRule, Integer> values) {
        return values.entrySet().stream()
                .filter(each -> each.getValue() < each.getKey().min()
                        || each.getValue() > each.getKey().max())
                .map(Map.Entry::getKey)
                .map(rule -> Inputs.invalid(rule.field(), rule.field() + " is " + rule.min() + " to " + rule.max()))
                .findFirst();
    }
}
