package dlsms.core.rules;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Retention;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.ReservationId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Rules for setting the retention period and deleting expired reservations. */
final class HistoryRules {

    private final Policy policy;
    private final Function<ReservationId, Optional<Reservation>> past;

    HistoryRules(Policy policy, Function<ReservationId, Optional<Reservation>> past) {
        this.policy = policy;
        this.past = past;
    }

    Decision setRetention(RuleContext context, SeatCommand.SetRetention command) {
        int days = command.days();
        if (days < 0 || days > policy.retentionDaysMax()) {
            return Decision.of(Refusal.limitReached("retentionDaysMax", policy.retentionDaysMax()));
        }
        var outcome = new Outcome.RetentionSet(days);
        int before = context.state().retention().days();
        return days == before ? Decision.of(outcome) : Decision.of(outcome, new SeatEvent.RetentionSet(before, days));
    }

    /**
     * Deletes the oldest reservations, up to {@link Policy#droppedPerEntryMax}. Stops at the first one that must be
     * kept.
     */
    Decision drop(RuleContext context) {
        Retention retention = context.state().retention();
        List<Reservation> dropped = new ArrayList<>();
        int next = retention.next();
        while (!retention.isForEver()
                && next <= context.state().lastIds().reservation()
                && next - retention.next() < policy.droppedPerEntryMax()) {
            Optional<Reservation> found = find(context.state(), new ReservationId(next));
            if (found.filter(each -> isKept(context, retention, each)).isPresent()) {
                break;
            }
            found.ifPresent(dropped::add);
            next += 1;
        }
        List<SeatEvent> events = new ArrayList<>();
        if (context.has(Behaviour.ANONYMOUS_TOTALS)) {
            NamesRules.totals(context, dropped, List.of()).ifPresent(events::add);
        }
        if (next != retention.next()) {
            events.add(new SeatEvent.HistoryDropped(List.copyOf(dropped), next));
        }
        return new Decision(new Outcome.Done(), List.copyOf(events));
    }

    private Optional<Reservation> find(SeatState state, ReservationId id) {
        return state.reservation(id).or(() -> past.apply(id));
    }

    private static boolean isKept(RuleContext context, Retention retention, Reservation reservation) {
        return reservation.status().isOpen() || context.now().isBefore(retention.dropsAt(reservation));
    }
}
