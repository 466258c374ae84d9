package dlsms.core.rules.administration;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountHistory;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Penalties;
import dlsms.core.model.PeriodUsage;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.rules.penalties.NoShowRules;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Decides which personal data is older than {@code keep_names_days}. */
public final class ExpiredPersonalData {

    private final LibraryState state;
    private final Instant cutoff;
    private final Instant noShowCutoff;

    private ExpiredPersonalData(LibraryState state, Instant cutoff, Instant now) {
        this.state = state;
        this.cutoff = cutoff;
        int noShowDays = state.rules().all().stream()
                .flatMap(rules -> rules.value(BookingRule.NO_SHOW_DAYS).stream())
                .reduce(NoShowRules.DEFAULT_NO_SHOW_DAYS, Math::max);
        Instant noShowWindowStart = now.minus(Duration.ofDays(noShowDays));
        this.noShowCutoff = noShowWindowStart.isBefore(cutoff) ? noShowWindowStart : cutoff;
    }

    /** Returns the filter for the current time, or empty if names are kept forever. */
    public static Optional<ExpiredPersonalData> of(LibraryState state, Instant now) {
        return state.retention().names().cutoff(now).map(cutoff -> new ExpiredPersonalData(state, cutoff, now));
    }

    /** Returns the time before which data counts as old. */
    public Instant cutoff() {
        return cutoff;
    }

    public static boolean hasEndedBefore(Instant moment, Reservation reservation) {
        return !reservation.status().isOpen() && reservation.slot().end().isBefore(moment);
    }

    /**
     * Returns whether the waitlist entry can be deleted. An entry that is still waiting and has no requested time is
     * kept.
     */
    public boolean isExpired(WaitlistEntry entry) {
        return entry.offer().isEmpty()
                && entry.created().isBefore(cutoff)
                && entry.notified()
                        .or(entry::end)
                        .or(entry::desired)
                        .filter(cutoff::isAfter)
                        .isPresent();
    }

    /**
     * Returns the account without its expired data, or empty if nothing has expired. Data that a booking rule still
     * needs is kept.
     */
    public Optional<User> withoutExpiredData(User user) {
        AccountDetails details = user.details();
        AccountHistory history = details.history();
        if (details.noShows().isEmpty() && history.equals(AccountHistory.NONE)) {
            return Optional.empty();
        }
        AccountDetails retainedDetails = details.with(new AccountHistory(
                history.uses().stream().filter(usage -> !isExpired(user, usage)).toList(),
                history.pauses(),
                history.suspensionCauses(),
                history.passage().filter(passage -> !passage.time().isBefore(cutoff)),
                history.lifecycle(),
                history.localPenalties(),
                history.charges().stream()
                        .filter(charge -> !charge.countsUntil().isBefore(cutoff))
                        .toList(),
                history.drawPriority(),
                history.problemReportTimes().stream()
                        .filter(time ->
                                !time.isBefore(cutoff) || state.seatIndex().hasOpenEndedReportFrom(time))
                        .toList(),
                history.missedMeetings().stream()
                        .filter(meeting -> !meeting.end().isBefore(cutoff))
                        .toList(),
                history.formerGroups().stream()
                        .filter(former -> !former.until().isBefore(cutoff))
                        .toList()));
        for (Penalties each : details.penalties()) {
            retainedDetails = retainedDetails.with(new Penalties(
                    each.place(),
                    each.noShows().stream()
                            .filter(start -> !start.isBefore(noShowCutoff))
                            .toList(),
                    each.pausedUntil().filter(end -> !each.isLocal() || !end.isBefore(noShowCutoff)),
                    each.pauses(),
                    each.suspensionCauses().stream().allMatch(noShowCutoff::isAfter)
                            ? List.of()
                            : each.suspensionCauses()));
        }
        return Optional.of(user.with(retainedDetails)).filter(after -> !after.equals(user));
    }

    private boolean isExpired(User user, PeriodUsage usage) {
        Collection<Scope> areas = usage.buckets().isEmpty()
                ? List.of(Scope.ALL)
                : usage.buckets().keySet().stream()
                        .map(PeriodUsage.Bucket::area)
                        .toList();
        return areas.stream().allMatch(area -> {
            BookingRules rules =
                    state.rules().at(state.rules().scopeFor(area, user.details().groups()), cutoff);
            LocalDate lastDay =
                    usage.period().daysContaining(usage.firstDay(), rules).last();
            return lastDay.isBefore(state.calendars().at(area).day(cutoff));
        });
    }
}
