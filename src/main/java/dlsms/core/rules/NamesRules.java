package dlsms.core.rules;

import dlsms.core.seat.Announcement;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DayTotals;
import dlsms.core.seat.NamesEvent;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationFigures;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Figure;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Deletes personal usage records after {@code keep_names_days}, and keeps their anonymous totals. */
final class NamesRules {

    private final Policy policy;
    private final Function<ReservationId, Optional<Reservation>> past;

    NamesRules(Policy policy, Function<ReservationId, Optional<Reservation>> past) {
        this.policy = policy;
        this.past = past;
    }

    Decision decide(RuleContext context, NamesCommand command) {
        return switch (command) {
            case NamesCommand.KeepNames(int days) -> keep(context, days);
            case NamesCommand.DropNames drop ->
                OldFacts.of(context.state(), context.now())
                        .map(old -> drop(context, drop, old))
                        .orElseGet(() -> Decision.of(new Outcome.Done()));
        };
    }

    private Decision keep(RuleContext context, int days) {
        if (days < 0 || days > policy.retentionDaysMax()) {
            return Decision.of(Refusal.limitReached("retentionDaysMax", policy.retentionDaysMax()));
        }
        var outcome = new Outcome.RetentionSet(days);
        int before = context.state().retention().names().days();
        return days == before ? Decision.of(outcome) : Decision.of(outcome, new NamesEvent.NamesKept(before, days));
    }

    private Decision drop(RuleContext context, NamesCommand.DropNames command, OldFacts old) {
        SeatState state = context.state();
        List<Reservation> reservations = some(command.reservations())
                .flatMap(id -> state.reservation(id).or(() -> past.apply(id)).stream())
                .filter(each -> OldFacts.isOverBefore(old.before(), each))
                .toList();
        List<WaitlistId> waitlist = some(command.waitlist())
                .filter(id -> state.waitlistEntry(id).filter(old::isOld).isPresent())
                .toList();
        Instant dropped = state.retention().names().droppedBefore();
        Instant allowed = Collections.min(List.of(command.before(), old.before()));
        var aged = new Slot(dropped, Collections.max(List.of(dropped, allowed)));
        List<NamesCommand.Wait> waits = command.waits().stream()
                .filter(wait -> aged.contains(wait.told()))
                .limit(policy.droppedPerEntryMax())
                .toList();
        List<SeatEvent> events = new ArrayList<>();
        totals(context, reservations, waits).ifPresent(events::add);
        if (!reservations.isEmpty() || !waitlist.isEmpty() || aged.end().isAfter(dropped)) {
            List<ReservationId> ids = reservations.stream().map(Reservation::id).toList();
            events.add(new NamesEvent.NamesDropped(aged.end(), ids, waitlist, reservations));
        }
        // The event must not contain the deleted data.
        some(command.users())
                .flatMap(id -> state.user(id).flatMap(old::forgetting).stream())
                .forEach(after -> events.add(SeatEvent.Changed.updated(Cause.PAST_FORGOTTEN, after, after)));
        withoutPeople(state, old.before()).ifPresent(events::add);
        return new Decision(new Outcome.Done(), List.copyOf(events));
    }

    private <T> Stream<T> some(List<T> ids) {
        return ids.stream().limit(policy.droppedPerEntryMax()).distinct();
    }

    /** Returns the event that adds reservations and waitlist entries to the totals, or empty if there are none. */
    static Optional<SeatEvent> totals(
            RuleContext context, List<Reservation> reservations, List<NamesCommand.Wait> waits) {
        var sums = new DayTotals.Sums();
        for (Reservation reservation : reservations) {
            context.state()
                    .seat(reservation.seat())
                    .ifPresent(seat -> new ReservationFigures(
                                    context.calendar(seat), context.now(), sums.of(Scope.of(seat)))
                            .add(reservation));
        }
        for (NamesCommand.Wait wait : waits) {
            context.state()
                    .seat(wait.seat())
                    .ifPresent(seat -> sums.of(Scope.of(seat))
                            .add(context.calendar(seat).day(wait.told()), Figure.WAITS, wait.minutes(), 1));
        }
        return Optional.of(sums.all()).filter(all -> !all.isEmpty()).map(NamesEvent.TotalsAdded::new);
    }

    /** Removes the affected users and the reason from old announcements. */
    private static Optional<SeatEvent> withoutPeople(SeatState state, Instant before) {
        List<Announcement> emptied = state.messages().announcements().stream()
                .filter(each -> each.time().isBefore(before) && each.people().size() > 0)
                .map(Announcement::withoutPeople)
                .toList();
        return emptied.isEmpty()
                ? Optional.empty()
                : Optional.of(new SeatEvent.MessagesChanged(
                        Optional.empty(), List.of(), List.of(), Optional.empty(), emptied));
    }
}
