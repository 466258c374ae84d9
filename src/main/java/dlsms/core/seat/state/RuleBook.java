package dlsms.core.seat.state;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The rules for booking that staff have set, for each place. Of each rule the nearest value counts. At the same place,
 * rules with days come before those without, and of two periods the one that began later. One thread.
 */
public final class RuleBook {

    private static final Comparator<BookingRules> PRECEDENCE = Comparator.comparing((BookingRules each) ->
                    each.terms().days().map(RuleTerms.Days::first).orElse(LocalDate.MIN))
            .reversed()
            .thenComparing(each -> each.terms().days().map(RuleTerms.Days::last).orElse(LocalDate.MAX));

    private final Supplier<Calendars> calendars;
    private final TreeMap<Integer, BookingRules> byNumber = new TreeMap<>();
    private final TreeMap<Scope, List<BookingRules>> byScope = new TreeMap<>();
    private final TreeSet<LocalDate> changes = new TreeSet<>(); // days on which rules begin or cease to apply
    private final Set<BookingRule> anywhere = EnumSet.noneOf(BookingRule.class);
    private final Set<BookingRule> local = EnumSet.noneOf(BookingRule.class);

    // Worked out once for each place and each period between two changes. A decision asks for the same one many times.
    private final TreeMap<LocalDate, TreeMap<Scope, InEffect>> known = new TreeMap<>();
    private Optional<InEffect> latest = Optional.empty();

    /**
     * The rules that count at a place.
     *
     * @param from first day of the period in which they are the same
     * @param sources for each rule, the record from which its value comes
     */
    public record InEffect(LocalDate from, BookingRules rules, Map<BookingRule, BookingRules> sources) {}

    /** @param calendars give the local days of places */
    RuleBook(Supplier<Calendars> calendars) {
        this.calendars = calendars;
    }

    void put(BookingRules rules) {
        byNumber.put(rules.number(), rules);
        index();
    }

    void remove(int number) {
        byNumber.remove(number);
        index();
    }

    private void index() {
        byScope.clear();
        changes.clear();
        anywhere.clear();
        local.clear();
        known.clear();
        latest = Optional.empty();
        for (BookingRules each : byNumber.values().stream().sorted(PRECEDENCE).toList()) {
            byScope.computeIfAbsent(each.scope(), scope -> new ArrayList<>()).add(each);
            each.terms()
                    .days()
                    .ifPresent(days ->
                            changes.addAll(List.of(days.first(), days.last().plusDays(1))));
            each.rules().forEach(anywhere::add);
            if (!each.scope().branch().isEmpty()) {
                each.rules().forEach(local::add);
            }
        }
    }

    /** By number. */
    public Collection<BookingRules> all() {
        return Collections.unmodifiableCollection(byNumber.values());
    }

    /** Empty: nothing is set for exactly this place and these days. */
    public Optional<BookingRules> get(Scope scope, Optional<RuleTerms.Days> days) {
        return byScope.getOrDefault(scope, List.of()).stream()
                .filter(each -> each.terms().days().equals(days))
                .findFirst();
    }

    /** The rules for a reservation that starts at the moment where a seat stands. They are kept until one changes. */
    public BookingRules at(Scope scope, Instant moment) {
        return byNumber.isEmpty() ? BookingRules.NONE : kept(scope, moment).rules();
    }

    /** The place and group for which the value that counts there is set. Empty: none is. */
    public Optional<Scope> setFor(BookingRule rule, Scope scope, Instant moment) {
        return byNumber.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(kept(scope, moment).sources().get(rule)).map(BookingRules::scope);
    }

    private InEffect kept(Scope scope, Instant moment) {
        LocalDate from = changes.isEmpty() ? LocalDate.MIN : periodOf(day(scope, moment));
        if (latest.isEmpty()
                || !latest.get().from().equals(from)
                || !latest.get().rules().scope().equals(scope)) {
            latest = Optional.of(known.computeIfAbsent(from, any -> new TreeMap<>())
                    .computeIfAbsent(scope, any -> asked(scope, from)));
        }
        return latest.get();
    }

    /** The local day of a moment at a place. */
    public LocalDate day(Scope scope, Instant moment) {
        return calendars.get().at(scope.of("")).day(moment);
    }

    private LocalDate periodOf(LocalDate day) {
        return Optional.ofNullable(changes.floor(day)).orElse(LocalDate.MIN);
    }

    /** Whether any rules apply only on certain days. */
    public boolean hasDays() {
        return !changes.isEmpty();
    }

    /** Whether there is a value for any place. */
    public boolean isSet(BookingRule rule) {
        return anywhere.contains(rule);
    }

    /** Whether a branch or an area has a value of its own. */
    public boolean dependsOnPlace(BookingRule rule) {
        return local.contains(rule);
    }

    /** Returns the same as {@link #at} without keeping it, because callers may ask for any place. */
    public BookingRules asked(Scope scope, Instant moment) {
        return asked(scope, day(scope, moment)).rules();
    }

    /** Returns the rules of a day with their sources, without keeping them. */
    public InEffect asked(Scope scope, LocalDate day) {
        var merged = new BookingRules(0, scope, new TreeMap<>());
        var sources = new EnumMap<BookingRule, BookingRules>(BookingRule.class);
        for (Scope place : scope.nearestFirst().reversed()) {
            for (BookingRules each : byScope.getOrDefault(place, List.of()).reversed()) {
                if (each.terms().days().stream().allMatch(days -> days.has(day))) {
                    merged = merged.with(each);
                    each.rules().forEach(rule -> sources.put(rule, each));
                }
            }
        }
        return new InEffect(periodOf(day), merged, sources);
    }

    /** The number of these rules, or one for new rules; empty: there are as many as there can be. */
    public Optional<Integer> numberFor(Scope scope, Optional<RuleTerms.Days> days) {
        return get(scope, days).map(BookingRules::number).or(() -> PlaceTable.freeNumber(byNumber.keySet()));
    }
}
