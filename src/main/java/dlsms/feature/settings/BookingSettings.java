package dlsms.feature.settings;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Refusal;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.RuleTextFormat;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.value.TextRule;
import dlsms.net.gate.Network;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.LocalTimeResolver;
import dlsms.service.PartialChanges;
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

    /** Sets rules of a place. It keeps its other rules, unless the caller has seen them. */
    public CompletableFuture<Result<BookingRules>> set(Call call, LibraryCommand.SetBookingRules input) {
        return validate(input)
                .then(command -> PartialChanges.apply(
                        gateway,
                        call,
                        BookingRules.class,
                        state -> Inputs.check(checkZone(state, command))
                                .map(valid -> call.hasSeenSettings() ? command : withStoredRules(state, command))));
    }

    /** Returns the commands that {@link #set} would propose for each of the inputs. */
    CompletableFuture<Result<List<LibraryCommand.SetBookingRules>>> complete(
            Call call, List<LibraryCommand.SetBookingRules> inputs) {
        return call.hasSeenSettings()
                ? CompletableFuture.completedFuture(Result.ok(inputs))
                : gateway.read(
                        call,
                        state -> inputs.stream()
                                .map(each -> withStoredRules(state, each))
                                .toList());
    }

    /** Adds the stored rules that the command doesn't name. A command that names nothing removes them all. */
    public static LibraryCommand.SetBookingRules withStoredRules(
            LibraryState state, LibraryCommand.SetBookingRules command) {
        RuleTerms terms = command.terms();
        Optional<BookingRules> stored = state.places()
                .find(command.scope())
                .flatMap(scope -> state.rules().get(scope, terms));
        if (stored.isEmpty()
                || command.values().isEmpty()
                        && terms.texts().isEmpty()
                        && terms.explanation().isEmpty()) {
            return command;
        }
        BookingRules merged = stored.get()
                .overriddenBy(new BookingRules(0, command.scope(), command.values(), terms, new TreeMap<>()));
        String explanation =
                terms.explanation().isEmpty() ? stored.get().terms().explanation() : terms.explanation();
        return new LibraryCommand.SetBookingRules(
                command.scope(),
                new TreeMap<>(merged.values()),
                new RuleTerms(merged.terms().texts(), terms.days(), terms.weekdays(), explanation));
    }

    /** Refuses rules with times of day for a place that has no time zone. */
    public static Optional<Failure> checkZone(LibraryState state, LibraryCommand.SetBookingRules command) {
        boolean hasTimes =
                command.values().keySet().stream().anyMatch(rule -> rule.kind() == BookingRule.Kind.TIME_OF_DAY)
                        || command.terms().texts().entrySet().stream()
                                .anyMatch(each -> !each.getValue().isEmpty()
                                        && each.getKey().textFormat().orElseThrow() == RuleTextFormat.TIMES);
        return hasTimes ? LocalTimeResolver.checkZone(state, state.calendars(), command.scope()) : Optional.empty();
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
