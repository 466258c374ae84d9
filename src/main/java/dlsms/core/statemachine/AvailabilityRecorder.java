package dlsms.core.statemachine;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.hours.Calendar;
import dlsms.core.hours.Hours;
import dlsms.core.hours.LocalDays;
import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatAvailability;
import dlsms.core.model.StateRecord;
import dlsms.core.model.state.BranchHistory;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.storage.LibraryRecords;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Derives the {@link AvailabilityChange}s from the events of each entry. A change that affects only the future, such as
 * a planned closure, needs no record. Confined to the main loop's thread.
 */
final class AvailabilityRecorder implements AvailabilityChange.Source {

    private final LibraryRecords records;

    /** All changes of {@link AvailabilityChange#LIBRARY}, including the unwritten ones. */
    private final List<AvailabilityChange> libraryChanges;

    private final SortedMap<Integer, List<AvailabilityChange>> unwrittenBySubject = new TreeMap<>();
    private final Map<Scope, LocalDays> daysByArea = new TreeMap<>(); // a cache

    AvailabilityRecorder(LibraryRecords records) {
        this.records = records;
        this.libraryChanges = new ArrayList<>(records.availabilityChanges(AvailabilityChange.LIBRARY));
    }

    /** Finds the changes as if the current batch had already been written. */
    @Override
    public List<AvailabilityChange> changesOf(int subject) {
        return subject == AvailabilityChange.LIBRARY
                ? List.copyOf(libraryChanges)
                : Stream.concat(
                                records.availabilityChanges(subject).stream(),
                                unwrittenBySubject.getOrDefault(subject, List.of()).stream())
                        .toList();
    }

    /** Returns the days of an area that has seats. */
    LocalDays daysOf(Scope area, LibraryState state) {
        return daysByArea.computeIfAbsent(
                area, any -> BranchHistory.of(state, area.branch(), this).days(area.area()));
    }

    /** Records that the entry raised the level to one that records changes. */
    void start(OutboxEntry entry) {
        add(entry, AvailabilityChange.LIBRARY, new AvailabilityChange.RecordingStarted());
    }

    /** @param state the state after the entry */
    void record(OutboxEntry entry, LibraryState state) {
        List<Reservation> imported = new ArrayList<>();
        for (LibraryEvent event : entry.events()) {
            if (event instanceof LibraryEvent.Changed changed) {
                switch (changed.record()) {
                    case Seat seat -> recordSeat(entry, changed.before().map(Seat.class::cast), seat);
                    case OpeningHours hours -> recordHours(entry, changed, hours);
                    case Reservation row when changed.cause() == Cause.RESERVATION_IMPORTED -> imported.add(row);
                    case StateRecord _ -> {}
                }
            }
        }
        if (!imported.isEmpty()) {
            recordImportedDays(entry, imported, state);
        }
    }

    private void recordSeat(OutboxEntry entry, Optional<Seat> before, Seat after) {
        if (before.isEmpty()) {
            add(entry, after.number(), new AvailabilityChange.SeatAdded());
            return;
        }
        SeatAvailability past = SeatAvailability.of(before.get()).before(entry.stamp());
        if (!past.equals(SeatAvailability.of(after).before(entry.stamp()))) {
            add(entry, after.number(), new AvailabilityChange.SeatChanged(past));
        }
    }

    private void recordHours(OutboxEntry entry, LibraryEvent.Changed changed, OpeningHours hours) {
        var none = new OpeningHours(hours.number(), hours.scope(), Optional.empty(), Hours.NONE);
        OpeningHours before = changed.before().map(OpeningHours.class::cast).orElse(none);
        OpeningHours after = changed.after().map(OpeningHours.class::cast).orElse(none);
        OpeningHours past = before.withoutSpecialDaysAfter(entry.stamp());
        if (!past.equals(after.withoutSpecialDaysAfter(entry.stamp()))) {
            add(entry, AvailabilityChange.LIBRARY, new AvailabilityChange.HoursChanged(past));
        }
    }

    private void recordImportedDays(OutboxEntry entry, List<Reservation> imported, LibraryState state) {
        Map<String, BranchHistory> histories = new TreeMap<>();
        SortedMap<String, SortedSet<Slot>> daysByBranch = new TreeMap<>();
        for (Reservation row : imported) {
            Seat seat = state.seat(row.seat()).orElseThrow();
            BranchHistory history =
                    histories.computeIfAbsent(seat.branch(), branch -> BranchHistory.of(state, branch, this));
            for (Slot day : touchedDays(row.slot(), state.calendars().at(new Scope(seat.branch(), "")))) {
                Instant start = day.intersection(row.slot()).start();
                if (!history.knows(seat, start)) {
                    daysByBranch
                            .computeIfAbsent(seat.branch(), any -> new TreeSet<>(Slot.ORDER))
                            .add(day);
                }
            }
        }
        daysByBranch.forEach((branch, days) ->
                add(entry, AvailabilityChange.LIBRARY, new AvailabilityChange.DaysImported(branch, List.copyOf(days))));
    }

    private static List<Slot> touchedDays(Slot slot, Calendar calendar) {
        LocalDate last = calendar.day(slot.end().minusNanos(1));
        return calendar.day(slot.start())
                .datesUntil(last.plusDays(1))
                .map(day -> new Slot(calendar.startOfDay(day), calendar.startOfDay(day.plusDays(1))))
                .toList();
    }

    private void add(OutboxEntry entry, int subject, AvailabilityChange.Content content) {
        List<AvailabilityChange> unwritten = unwrittenBySubject.computeIfAbsent(subject, any -> new ArrayList<>());
        long index = entry.position().index();
        boolean isFirstOfEntry = unwritten.isEmpty() || unwritten.getLast().index() != index;
        int ordinal = isFirstOfEntry ? 0 : unwritten.getLast().ordinal() + 1;
        var change = new AvailabilityChange(subject, index, ordinal, entry.stamp(), content);
        unwritten.add(change);
        if (subject == AvailabilityChange.LIBRARY) {
            libraryChanges.add(change);
            daysByArea.clear();
        }
    }

    /** Returns the changes that were recorded since the last call. */
    List<AvailabilityChange> drainUnwrittenChanges() {
        if (unwrittenBySubject.isEmpty()) {
            return List.of();
        }
        List<AvailabilityChange> changes =
                unwrittenBySubject.values().stream().flatMap(List::stream).toList();
        unwrittenBySubject.clear();
        return changes;
    }
}
