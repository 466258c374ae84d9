package dlsms.core.rules.administration;

import dlsms.core.model.Announcement;
import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.Cause;
import dlsms.core.model.DayTotals;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetention;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationFigures;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.state.BranchHistory;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Deletes personal usage records after {@code keep_names_days}, and keeps their anonymous totals. */
public final class RetentionRules {

    private final Policy policy;
    private final Function<ReservationId, Optional<Reservation>> pastReservations;
    private final AvailabilityChange.Source availabilityChanges;

    public RetentionRules(
            Policy policy,
            Function<ReservationId, Optional<Reservation>> pastReservations,
            AvailabilityChange.Source availabilityChanges) {
        this.policy = policy;
        this.pastReservations = pastReservations;
        this.availabilityChanges = availabilityChanges;
    }

    public Decision decide(RuleContext context, NameRetentionCommand command) {
        return switch (command) {
            case NameRetentionCommand.KeepNames(int days) -> setRetention(context, days);
            case NameRetentionCommand.DropNames drop ->
                ExpiredPersonalData.of(context.state(), context.now())
                        .map(expiry -> deleteExpiredData(context, drop, expiry))
                        .orElseGet(() -> Decision.of(new Outcome.Done()));
        };
    }

    private Decision setRetention(RuleContext context, int days) {
        if (days < 0 || days > policy.retentionDaysMax()) {
            return Decision.of(Refusal.limitReached("retentionDaysMax", policy.retentionDaysMax()));
        }
        var outcome = new Outcome.RetentionSet(days);
        NameRetention before = context.state().retention().names();
        boolean isFirstDecision = context.has(Behaviour.DEFAULT_NAME_RETENTION) && before.isUndecided();
        return days == before.days() && !isFirstDecision
                ? Decision.of(outcome)
                : Decision.of(outcome, new NameRetentionEvent.NamesKept(before.days(), days));
    }

    private Decision deleteExpiredData(
            RuleContext context, NameRetentionCommand.DropNames command, ExpiredPersonalData expiry) {
        LibraryState state = context.state();
        List<Reservation> reservations = limitBatch(command.reservations())
                .flatMap(id -> state.reservation(id).or(() -> pastReservations.apply(id)).stream())
                .filter(each -> ExpiredPersonalData.hasEndedBefore(expiry.cutoff(), each))
                .toList();
        List<WaitlistId> expiredEntryIds = limitBatch(command.waitlist())
                .filter(id -> state.waitlistEntry(id).filter(expiry::isExpired).isPresent())
                .toList();
        Instant previousCutoff = state.retention().names().droppedBefore();
        Instant newCutoff = Collections.min(List.of(command.before(), expiry.cutoff()));
        var expiredPeriod = new Slot(previousCutoff, Collections.max(List.of(previousCutoff, newCutoff)));
        List<NameRetentionCommand.Wait> waits = command.waits().stream()
                .filter(wait -> expiredPeriod.contains(wait.notifiedAt()))
                .limit(policy.droppedPerEntryMax())
                .toList();
        List<LibraryEvent> events = new ArrayList<>();
        totalsEvent(context, reservations, waits).ifPresent(events::add);
        if (!reservations.isEmpty()
                || !expiredEntryIds.isEmpty()
                || expiredPeriod.end().isAfter(previousCutoff)) {
            List<ReservationId> ids = reservations.stream().map(Reservation::id).toList();
            events.add(new NameRetentionEvent.NamesDropped(expiredPeriod.end(), ids, expiredEntryIds, reservations));
        }
        // The event must not contain the deleted data.
        limitBatch(command.users())
                .flatMap(id -> state.user(id).flatMap(expiry::withoutExpiredData).stream())
                .forEach(after -> events.add(LibraryEvent.Changed.updated(Cause.PAST_FORGOTTEN, after, after)));
        anonymizeAnnouncements(state, expiry.cutoff()).ifPresent(events::add);
        return new Decision(new Outcome.Done(), List.copyOf(events));
    }

    private <T> Stream<T> limitBatch(List<T> ids) {
        return ids.stream().limit(policy.droppedPerEntryMax()).distinct();
    }

    /** Returns the event that adds reservations and waitlist entries to the totals, or empty if there are none. */
    Optional<LibraryEvent> totalsEvent(
            RuleContext context, List<Reservation> reservations, List<NameRetentionCommand.Wait> waits) {
        var totals = new DayTotals.Accumulator();
        Map<String, BranchHistory> histories = new TreeMap<>();
        Function<Seat, BranchHistory> historyOf = seat -> histories.computeIfAbsent(
                seat.branch(), branch -> BranchHistory.of(context.state(), branch, availabilityChanges));
        for (Reservation reservation : reservations) {
            context.state().seat(reservation.seat()).ifPresent(seat -> {
                BranchHistory history = historyOf.apply(seat);
                Instant countedAt = history.countedAt(reservation);
                var area = new Scope(seat.branch(), history.areaAt(seat, countedAt));
                new ReservationFigures(history.days(area.area()), context.now(), totals.tallyFor(area))
                        .add(reservation, countedAt);
            });
        }
        for (NameRetentionCommand.Wait wait : waits) {
            context.state().seat(wait.seat()).ifPresent(seat -> {
                BranchHistory history = historyOf.apply(seat);
                var area = new Scope(seat.branch(), history.areaAt(seat, wait.notifiedAt()));
                totals.tallyFor(area)
                        .add(history.days(area.area()).day(wait.notifiedAt()), Figure.WAITS, wait.minutes(), 1);
            });
        }
        return Optional.of(totals.toList()).filter(all -> !all.isEmpty()).map(NameRetentionEvent.TotalsAdded::new);
    }

    /** Removes the affected users and the reason from old announcements. */
    private static Optional<LibraryEvent> anonymizeAnnouncements(LibraryState state, Instant before) {
        List<Announcement> anonymizedAnnouncements = state.messages().announcements().stream()
                .filter(each -> each.time().isBefore(before) && each.people().size() > 0)
                .map(Announcement::anonymized)
                .toList();
        return anonymizedAnnouncements.isEmpty()
                ? Optional.empty()
                : Optional.of(new LibraryEvent.MessagesChanged(
                        Optional.empty(), List.of(), List.of(), Optional.empty(), anonymizedAnnouncements));
    }
}
