package dlsms.core.statemachine;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.DayTotals;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Figure;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;

/** Adds waiting times to the daily totals as soon as people are notified, because their notices don't last. */
final class WaitingTimes {

    private WaitingTimes() {}

    /** @param state the state after the entry */
    static List<DayTotals> totalsOf(OutboxEntry entry, LibraryState state, AvailabilityRecorder recorder) {
        if (entry.events().stream().noneMatch(LibraryEvent.WaiterNotified.class::isInstance)) {
            return List.of();
        }
        Set<WaitlistEntry> withdrawnOffers = entry.immediatelyWithdrawnOffers();
        var totals = new DayTotals.Accumulator();
        for (LibraryEvent event : entry.events()) {
            if (event instanceof LibraryEvent.WaiterNotified notified && !withdrawnOffers.contains(notified.entry())) {
                Seat seat = state.seat(notified.seat()).orElseThrow();
                LocalDate day = recorder.daysOf(Scope.of(seat), state).day(entry.stamp());
                Duration wait = Duration.between(notified.entry().created(), entry.stamp());
                totals.tallyFor(Scope.of(seat)).add(day, Figure.WAITS, (int) wait.toMinutes(), 1);
            }
        }
        return totals.toList();
    }
}
