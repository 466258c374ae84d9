package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The booking rules set by staff in the {@link NaiveLibrary} model, kept in one list and searched linearly. */
final class NaiveRuleBook {

    private final NaiveLibrary library;
    final List<BookingRules> all = new ArrayList<>();
    private Optional<PlaceRecord> justSet = Optional.empty();

    NaiveRuleBook(NaiveLibrary library) {
        this.library = library;
    }

    Outcome set(Actor actor, Instant now, SeatCommand.SetBookingRules command) {
        if (!actor.staff()) {
            return Refusal.NOT_ALLOWED.rejected();
        }
        Optional<String> named = branch(command.scope().branch());
        if (named.isEmpty()) {
            return Refusal.BRANCH_UNKNOWN.rejected();
        }
        String typed = command.scope().group();
        var scope = new Scope(named.get(), "", typed.strip().toLowerCase(Locale.ROOT));
        Optional<BookingRules> before = NaiveLibrary.first(
                all,
                each -> each.scope().equals(scope)
                        && each.terms().days().equals(command.terms().days()));
        int number = 1;
        while (before.isEmpty() && isTaken(number)) {
            number += 1;
        }
        var set = new BookingRules(
                before.map(BookingRules::number).orElse(number),
                scope,
                command.values(),
                command.terms(),
                library.isBelowLevelTwo() ? new TreeMap<>() : since(before, command, now));
        before.ifPresent(all::remove);
        if (!set.values().isEmpty() || !set.terms().texts().isEmpty()) {
            all.add(set);
        }
        justSet = Optional.<PlaceRecord>of(set).filter(any -> before.isPresent() || all.contains(set));
        return new Outcome.Changed(set);
    }

    /** Returns when each rule was last changed. A rule whose value stays the same keeps its timestamp. */
    private static SortedMap<BookingRule, Instant> since(
            Optional<BookingRules> before, SeatCommand.SetBookingRules command, Instant now) {
        var old = new TreeMap<BookingRule, Object>();
        before.ifPresent(each -> old.putAll(each.values()));
        before.ifPresent(each -> old.putAll(each.terms().texts()));
        var next = new TreeMap<BookingRule, Object>(command.values());
        next.putAll(command.terms().texts());
        var since = new TreeMap<BookingRule, Instant>();
        before.ifPresent(each -> since.putAll(each.since()));
        since.keySet().retainAll(next.keySet());
        next.forEach((rule, value) -> {
            if (!value.equals(old.get(rule))) {
                since.put(rule, now);
            }
        });
        return since;
    }

    /** Returns the stored name of a branch, or empty if the branch does not exist. */
    Optional<String> branch(String typed) {
        List<String> branches = library.seats.stream().map(Seat::branch).toList();
        return typed.isEmpty() || branches.contains(typed)
                ? Optional.of(typed)
                : NaiveLibrary.first(branches, name -> name.strip().equalsIgnoreCase(typed.strip()));
    }

    boolean wereJustSet() {
        return justSet.isPresent();
    }

    /** Returns and clears the rules that the current command has set, even if their values did not change. */
    Optional<PlaceRecord> takeJustSet() {
        Optional<PlaceRecord> taken = justSet;
        justSet = Optional.empty();
        return taken;
    }

    private boolean isTaken(int number) {
        return all.stream().anyMatch(each -> each.number() == number);
    }

    NaiveRules of(Reservation reservation) {
        return of(reservation.seat(), reservation.user(), reservation.slot().start());
    }

    NaiveRules of(SeatCommand.Reserve command) {
        return of(command.seat(), command.user(), command.slot().start());
    }

    NaiveRules of(SeatId seat, UserId user, Instant start) {
        return of(library.branchOf(seat), user, start);
    }

    /** Returns the rules for a user in a branch. Areas are ignored, because the generated steps set no area rules. */
    NaiveRules of(String branch, UserId user, Instant start) {
        String group = library.user(user).map(each -> each.standing().group()).orElse("");
        var found = new ArrayList<BookingRules>();
        for (String users : List.of(group, "")) {
            for (String place : List.of(branch, "")) {
                List<BookingRules> here = all.stream()
                        .filter(each -> each.scope().equals(new Scope(place, "", users)))
                        .toList();
                found.addAll(ofDay(here, branch, start));
                here.stream().filter(each -> each.terms().days().isEmpty()).forEach(found::add);
            }
        }
        return new NaiveRules(found);
    }

    /**
     * Returns the dated rules that apply on the day of {@code start}, sorted by latest first day, then shortest period.
     */
    private List<BookingRules> ofDay(List<BookingRules> here, String branch, Instant start) {
        Function<BookingRules, RuleTerms.Days> days =
                each -> each.terms().days().orElseThrow();
        return here.stream()
                .filter(each -> each.terms().days().isPresent())
                .filter(each -> {
                    LocalDate day = library.hours.local(branch, start).toLocalDate();
                    return !day.isBefore(days.apply(each).first())
                            && !day.isAfter(days.apply(each).last());
                })
                .sorted(Comparator.comparing(days.andThen(RuleTerms.Days::first), Comparator.reverseOrder())
                        .thenComparing(days.andThen(RuleTerms.Days::last)))
                .toList();
    }

    /** Returns the user's reservations that count towards the limit that applies to {@code wanted}. */
    List<Reservation> counted(BookingRule limit, SeatCommand.Reserve wanted, List<Reservation> reservations) {
        boolean isEverywhere = all.stream()
                .noneMatch(each ->
                        !each.scope().branch().isEmpty() && each.values().containsKey(limit));
        return reservations.stream()
                .filter(each -> each.user().equals(wanted.user()))
                .filter(each -> isEverywhere || isSameLimit(limit, wanted, library.branchOf(each.seat())))
                .toList();
    }

    /** Returns whether {@code wanted} and the given branch share the same setting of the limit. */
    boolean isSameLimit(BookingRule limit, SeatCommand.Reserve wanted, String branch) {
        return library.isBelowLevelTwo()
                || of(wanted)
                        .setFor(limit)
                        .equals(of(branch, wanted.user(), wanted.slot().start()).setFor(limit));
    }

    boolean isSameLimit(BookingRule limit, Reservation one, SeatId other) {
        return isSameLimit(limit, new SeatCommand.Reserve(one.user(), one.seat(), one.slot()), library.branchOf(other));
    }
}
