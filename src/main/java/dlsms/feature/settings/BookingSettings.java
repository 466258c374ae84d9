package dlsms.feature.settings;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Refusal;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.RuleTextFormat;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.value.Permission;
import dlsms.core.model.value.TextRule;
import dlsms.net.gate.Network;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.LocalTimeResolver;
import dlsms.service.PartialChanges;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and sets the booking rules of the library, a branch or an area. Thread-safe. */
public final class BookingSettings {

    /** The longest network prefix allowed, because nodes keep only the first half of a caller's IPv6 address. */
    private static final int PREFIX_BITS_MAX = 64;

    private final Gateway gateway;

    public BookingSettings(Gateway gateway) {
        this.gateway = gateway;
    }

    /** @param emptyGroups the groups that the rules name but nobody is in; empty unless the caller manages rules */
    public record SavedRules(List<BookingRules> rules, List<String> emptyGroups) {}

    /** Returns each place's explicitly configured booking rules. */
    public SavedRules all(Call call) {
        boolean isManager = call.actor().rights().has(Permission.MANAGE);
        return gateway.read(call, state -> {
            List<BookingRules> rules = List.copyOf(state.rules().all());
            return new SavedRules(rules, isManager ? state.accounts().groupsWithoutMembers(rules) : List.of());
        });
    }

    /**
     * Returns the rules in effect at a place, including inherited ones.
     *
     * @param scope the place and user group; without a group, the caller's own groups are used
     * @param day empty for today
     */
    public RuleBook.EffectiveRules readEffectiveRules(Call call, Scope scope, Optional<LocalDate> day) {
        return gateway.read(call, state -> {
            Scope place = findScope(state, call, scope);
            return state.rules()
                    .resolve(place, day.orElseGet(() -> state.rules().effectiveDay(place, gateway.now())));
        });
    }

    /** Resolves the names in a request for rules. Without a group, returns the scope of the caller's own rules. */
    public static Scope findScope(LibraryState state, Call call, Scope input) {
        Scope found = state.places().find(input).orElseThrow(() -> new FailureException(Refusal.BRANCH_UNKNOWN));
        return input.groups().isEmpty()
                ? state.rules().scopeFor(found, call.actor().user())
                : found;
    }

    /** Sets rules of a place. It keeps its other rules, unless the caller has seen them. */
    public BookingRules set(Call call, LibraryCommand.SetBookingRules input) {
        LibraryCommand.SetBookingRules command = validate(input);
        return PartialChanges.apply(gateway, call, BookingRules.class, state -> {
            Inputs.check(checkZone(state, command));
            return call.hasSeenSettings() ? command : withStoredRules(state, command);
        });
    }

    /** Returns the commands that {@link #set} would propose for each of the inputs. */
    List<LibraryCommand.SetBookingRules> complete(Call call, List<LibraryCommand.SetBookingRules> inputs) {
        return call.hasSeenSettings()
                ? inputs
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
                .overriddenBy(List.of(new BookingRules(0, command.scope(), command.values(), terms, new TreeMap<>())));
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
    public static LibraryCommand.SetBookingRules validate(LibraryCommand.SetBookingRules input) {
        RuleTerms terms = input.terms();
        Inputs.check(
                Inputs.place(input.scope()),
                validateRanges(input.values()),
                Inputs.text(TextRule.EXPLANATION, terms.explanation()),
                terms.days()
                        .filter(days -> days.last().isBefore(days.first()))
                        .map(days -> Inputs.invalid("last_day", "last_day must not lie before first_day")));
        var texts = new TreeMap<BookingRule, String>();
        terms.texts().forEach((rule, text) -> texts.put(rule, normalize(rule, text)));
        return new LibraryCommand.SetBookingRules(
                input.scope(),
                input.values(),
                new RuleTerms(
                        texts,
                        terms.days(),
                        terms.weekdays(),
                        terms.explanation().strip()));
    }

    private static String normalize(BookingRule rule, String input) {
        RuleTextFormat format = rule.textFormat().orElseThrow();
        String limitText = format.isList() ? ", with at most " + RuleTextFormat.ITEMS_MAX + " items" : "";
        String text = format.clean(input)
                .orElseThrow(() -> Inputs.badValue(
                        rule.field(), rule.field() + " must be " + format.expectedFormat() + limitText));
        if (format == RuleTextFormat.NETWORKS) {
            Inputs.check(validateNetworks(text));
        }
        return text;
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
