package dlsms.core.rules;

import dlsms.core.seat.AccountHistory;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Penalties;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.User;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** No-shows and suspensions in the {@link NaiveLibrary} model. */
final class NaiveNoShows {

    private final NaiveLibrary library;

    NaiveNoShows(NaiveLibrary library) {
        this.library = library;
    }

    /** Records a no-show for a user who did not check in or did not return from a break. */
    void missed(Reservation reservation, Instant now) {
        NaiveRules rules = library.book.of(reservation);
        if (!rules.isOn(BookingRule.NO_SHOWS_MAX) || library.proofs.wereScreensOff(reservation, now)) {
            return;
        }
        User user = library.user(reservation.user()).orElseThrow();
        Scope place = Stream.of(BookingRule.PAUSE_ONLY_HERE, BookingRule.NO_SHOWS_MAX)
                .filter(any -> rules.isOn(BookingRule.PAUSE_ONLY_HERE))
                .flatMap(rule -> rules.setFor(rule).stream())
                .map(scope -> new Scope(scope.branch(), ""))
                .max(Comparator.naturalOrder())
                .orElse(Scope.ALL);
        AccountStanding before = at(user, place);
        if (before.noShows().contains(reservation.slot().start())
                || before.pausedUntil().equals(Optional.of(now.plus(pause(rules, 0))))
                || before.history().pauses().stream()
                        .anyMatch(each -> each.start().equals(now))) {
            return; // Reservations missed at the same time count as one no-show.
        }
        int days = rules.value(BookingRule.NO_SHOW_DAYS).orElse(30);
        List<Instant> missed = new ArrayList<>(before.noShows());
        missed.removeIf(each -> !each.plus(Duration.ofDays(days)).isAfter(now));
        missed.add(reservation.slot().start());
        boolean tooOften = missed.size() >= rules.number(BookingRule.NO_SHOWS_MAX);
        store(user, place, tooOften ? paused(before, missed, rules, now) : before.with(missed, before.pausedUntil()));
    }

    /** Returns an account whose general penalties are those that the user has in the place. */
    private static AccountStanding at(User user, Scope place) {
        Penalties there = user.standing().penalties(place);
        return AccountStanding.NEW
                .with(there.noShows(), there.pausedUntil())
                .with(AccountHistory.NONE.withPauses(there.pauses(), there.pausedFor()));
    }

    private void store(User user, Scope place, AccountStanding there) {
        library.replace(user.with(user.standing()
                .with(new Penalties(
                        place,
                        there.noShows(),
                        there.pausedUntil(),
                        there.history().pauses(),
                        there.history().pausedFor()))));
    }

    private AccountStanding paused(AccountStanding before, List<Instant> missed, NaiveRules rules, Instant now) {
        List<Slot> pauses = new ArrayList<>(before.history().pauses());
        pauses.removeIf(each -> each.end().until(now).toDays() >= 365);
        Instant until = now.plus(pause(rules, pauses.size()));
        if (library.isAtLevelThree() && before.pausedUntil().orElse(now).isAfter(until)) {
            return before.with(missed, before.pausedUntil());
        }
        if (!rules.list(BookingRule.FURTHER_PAUSE_DAYS).isEmpty()) {
            pauses.add(new Slot(now, until));
        }
        AccountStanding paused = before.with(List.of(), Optional.of(until));
        return library.isBelowLevelTwo() ? paused : paused.with(before.history().withPauses(pauses, missed));
    }

    private static Duration pause(NaiveRules rules, int earlier) {
        var days = new ArrayList<>(List.of(rules.value(BookingRule.PAUSE_DAYS).orElse(7)));
        rules.list(BookingRule.FURTHER_PAUSE_DAYS).forEach(each -> days.add(Integer.valueOf(each)));
        return Duration.ofDays(earlier < days.size() ? days.get(earlier) : days.getLast());
    }

    /** Removes the no-show of a reservation, and any suspension that it caused. */
    void forgive(Reservation reservation) {
        Instant start = reservation.slot().start();
        User user = library.user(reservation.user()).orElseThrow();
        var branch = new Scope(library.branchOf(reservation.seat()), "");
        Penalties local = user.standing().penalties(branch);
        Scope place = local.noShows().contains(start) || local.pausedFor().contains(start) ? branch : Scope.ALL;
        AccountStanding standing = at(user, place);
        AccountHistory history = standing.history();
        if (history.pausedFor().contains(start)) {
            Instant until = standing.pausedUntil().orElse(Instant.MIN);
            List<Slot> others = history.pauses().stream()
                    .filter(each -> !each.end().equals(until))
                    .toList();
            List<Instant> all = Stream.concat(history.pausedFor().stream(), standing.noShows().stream())
                    .toList();
            standing = standing.with(all, Optional.empty()).with(history.withPauses(others, List.of()));
        }
        List<Instant> left =
                standing.noShows().stream().filter(each -> !each.equals(start)).toList();
        store(user, place, standing.with(left, standing.pausedUntil()));
    }
}
