package dlsms.core.rules;

import dlsms.core.seat.AccountHistory;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Penalties;
import dlsms.core.seat.PeriodUse;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.state.SeatState;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Decides which personal data is older than {@code keep_names_days}. */
public final class OldFacts {

    private final SeatState state;
    private final Instant before;
    private final Instant noShowsBefore;

    private OldFacts(SeatState state, Instant before, Instant now) {
        this.state = state;
        this.before = before;
        int noShowDays = state.rules().all().stream()
                .flatMap(rules -> rules.value(BookingRule.NO_SHOW_DAYS).stream())
                .reduce(NoShowRules.DAYS_USUAL, Math::max);
        Instant counted = now.minus(Duration.ofDays(noShowDays));
        this.noShowsBefore = counted.isBefore(before) ? counted : before;
    }

    /** Returns the filter for the current time, or empty if names are kept forever. */
    public static Optional<OldFacts> of(SeatState state, Instant now) {
        return state.retention().names().oldBefore(now).map(before -> new OldFacts(state, before, now));
    }

    /** Returns the time before which data counts as old. */
    public Instant before() {
        return before;
    }

    public static boolean isOverBefore(Instant moment, Reservation reservation) {
        return !reservation.status().isOpen() && reservation.slot().end().isBefore(moment);
    }

    /** Returns whether the waitlist entry can be deleted. An entry that is still waiting and names no time is kept. */
    public boolean isOld(WaitlistEntry entry) {
        return entry.offer().isEmpty()
                && entry.created().isBefore(before)
                && entry.notified()
                        .or(entry::end)
                        .or(entry::desired)
                        .filter(before::isAfter)
                        .isPresent();
    }

    /** Returns the account without its old data, or empty if it has none. Data that a rule still counts is kept. */
    public Optional<User> forgetting(User user) {
        AccountStanding standing = user.standing();
        AccountHistory history = standing.history();
        if (standing.noShows().isEmpty() && history.equals(AccountHistory.NONE)) {
            return Optional.empty();
        }
        AccountStanding left = standing.with(new AccountHistory(
                history.uses().stream().filter(use -> !isOld(user, use)).toList(),
                history.pauses(),
                history.pausedFor(),
                history.passage().filter(passage -> !passage.time().isBefore(before)),
                history.life(),
                history.localPenalties(),
                history.charges().stream()
                        .filter(charge -> !charge.countsUntil().isBefore(before))
                        .toList(),
                history.drawPriority(),
                history.problemReports().stream()
                        .filter(time -> !time.isBefore(before))
                        .toList(),
                history.missedMeetings().stream()
                        .filter(meeting -> !meeting.end().isBefore(before))
                        .toList()));
        for (Penalties each : standing.penalties()) {
            left = left.with(new Penalties(
                    each.place(),
                    each.noShows().stream()
                            .filter(start -> !start.isBefore(noShowsBefore))
                            .toList(),
                    each.pausedUntil().filter(end -> !each.isLocal() || !end.isBefore(noShowsBefore)),
                    each.pauses(),
                    each.pausedFor().stream().allMatch(noShowsBefore::isAfter) ? List.of() : each.pausedFor()));
        }
        return Optional.of(user.with(left)).filter(after -> !after.equals(user));
    }

    private boolean isOld(User user, PeriodUse use) {
        Collection<Scope> areas =
                use.areas().isEmpty() ? List.of(Scope.ALL) : use.areas().keySet();
        return areas.stream().allMatch(area -> {
            BookingRules rules = state.rules().at(area.of(user.standing().group()), before);
            LocalDate last = use.period().around(use.first(), rules).last();
            return last.isBefore(state.calendars().at(area).day(before));
        });
    }
}
