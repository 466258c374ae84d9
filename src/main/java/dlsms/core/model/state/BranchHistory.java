package dlsms.core.model.state;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.LocalDays;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatAvailability;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tells which seats, opening hours and time zones a branch had at any time, from the current ones and the {@linkplain
 * AvailabilityChange recorded changes}. Confined to one thread.
 *
 * <p>A seat doesn't exist before it was added, except on days for which history was imported later. On those, the seat
 * and its hours are as they were at the first such import.
 */
public final class BranchHistory {

    /** No day is longer than this. */
    private static final Duration DAY_LENGTH_MAX = Duration.ofDays(2);

    /**
     * The part of the state that the history starts from. Immutable.
     *
     * @param firstSeatNumber the number of the branch's oldest seat, or -1 if it has none
     */
    public record Present(String branch, int firstSeatNumber, Calendars calendars, boolean isRecording) {

        public static Present of(LibraryState state, String branch) {
            return new Present(
                    branch,
                    state.seatIndex().seatsIn(new Scope(branch, "")).nextSetBit(0),
                    state.calendars(),
                    state.has(Behaviour.RECORDED_AVAILABILITY));
        }
    }

    /** A period in which a seat's properties and opening hours didn't change. */
    public record SeatPeriod(Slot slot, SeatAvailability seat, Calendar hours) {}

    /** @param index the log entry of the import */
    private record ImportedDay(Slot slot, long index) {}

    private final Present present;
    private final AvailabilityChange.Source source;
    private final List<AvailabilityChange> libraryChanges;
    private final NavigableMap<Long, List<Slot>> importedDaysByIndex = new TreeMap<>();

    /** When the first seat was added. Empty if that was before the recording started. */
    private final Optional<Instant> addedAt;

    private final Instant recordedSince;

    // Caches.
    private final Map<Integer, Timeline<Optional<SeatAvailability>>> timelinesBySeat = new TreeMap<>();
    private final Map<String, Timeline<Calendar>> calendarsByArea = new TreeMap<>();
    private final Map<String, LocalDays> daysByArea = new TreeMap<>();
    private final Map<Long, NavigableMap<Instant, ImportedDay>> importedDaysByFirstIndex = new TreeMap<>();

    public BranchHistory(Present present, AvailabilityChange.Source source) {
        this.present = present;
        this.source = source;
        this.libraryChanges = source.changesOf(AvailabilityChange.LIBRARY);
        for (AvailabilityChange change : libraryChanges) {
            if (change.content() instanceof AvailabilityChange.DaysImported(String branch, List<Slot> days)
                    && branch.equals(present.branch())) {
                importedDaysByIndex.put(change.index(), days);
            }
        }
        this.addedAt = present.firstSeatNumber() < 0
                ? Optional.empty()
                : source.changesOf(present.firstSeatNumber()).stream()
                        .filter(change -> change.content() instanceof AvailabilityChange.SeatAdded)
                        .map(AvailabilityChange::time)
                        .findFirst();
        this.recordedSince = addedAt.isPresent() ? Instant.MIN : recordingStart(present.isRecording(), libraryChanges);
    }

    public static BranchHistory of(LibraryState state, String branch, AvailabilityChange.Source source) {
        return new BranchHistory(Present.of(state, branch), source);
    }

    /** Returns when the recording started, or {@link Instant#MAX} if it has yet to. */
    public static Instant recordingStart(boolean isRecording, List<AvailabilityChange> libraryChanges) {
        return libraryChanges.stream()
                .filter(change -> change.content() instanceof AvailabilityChange.RecordingStarted)
                .map(AvailabilityChange::time)
                .findFirst()
                .orElse(isRecording ? Instant.MIN : Instant.MAX);
    }

    /** Returns the time of the upgrade before which the branch's figures are those of release 1.2. */
    public Instant recordedSince() {
        return recordedSince;
    }

    /** Returns the days of an area, or of the branch for an empty string. */
    public LocalDays days(String area) {
        return daysByArea.computeIfAbsent(area, this::buildDays);
    }

    /** Returns the time of the branch's days from {@code first} to {@code last}, inclusive. */
    public Slot slot(LocalDate first, LocalDate last) {
        return new Slot(days("").startOfDay(first), days("").startOfDay(last.plusDays(1)));
    }

    private LocalDays buildDays(String area) {
        Timeline<Calendar> calendars = calendars(area);
        Instant start = addedAt.orElse(Instant.MIN);
        var zonesByEnd = new TreeMap<Instant, ZoneOffsets>();
        // Before the branch existed, an imported day's zone also applies to the gap before that day. It must not
        // apply to the gap after it, or it would move the start of the branch's first day.
        for (ImportedDay day : importedDaysAfter(0).headMap(start).values()) {
            zonesByEnd.put(
                    Collections.min(List.of(day.slot().end(), start)),
                    calendars.afterEntry(day.index()).zone());
        }
        calendars.forEachIn(new Slot(start, Instant.MAX), (part, hours) -> zonesByEnd.put(part.end(), hours.zone()));
        return new LocalDays(zonesByEnd);
    }

    /**
     * Returns the moment that decides on which day and in which area a reservation counts. One that was made after its
     * start counts from then, because the day of its start may have ended.
     */
    public Instant countedAt(Reservation reservation) {
        Instant created = reservation.created();
        return reservation.slot().contains(created) && !created.isBefore(recordedSince)
                ? created
                : reservation.slot().start();
    }

    /** Returns the area that the seat was in. For a time before it existed, this is its first area. */
    public String areaAt(Seat seat, Instant moment) {
        Timeline<Optional<SeatAvailability>> timeline = timeline(seat);
        return availabilityAt(seat, moment)
                .or(() -> timeline.afterEntry(timeline.firstChangeIndex()))
                .orElseThrow()
                .area();
    }

    /** Returns whether the seat existed at the moment, or an import has filled that day. */
    public boolean knows(Seat seat, Instant moment) {
        return availabilityAt(seat, moment).isPresent();
    }

    private Optional<SeatAvailability> availabilityAt(Seat seat, Instant moment) {
        Timeline<Optional<SeatAvailability>> timeline = timeline(seat);
        return timeline.at(moment)
                .or(() -> Optional.ofNullable(
                                importedDaysAfter(timeline.firstChangeIndex()).floorEntry(moment))
                        .map(Map.Entry::getValue)
                        .filter(day -> day.slot().contains(moment))
                        .flatMap(day -> timeline.afterEntry(day.index())));
    }

    /** Returns the parts of the period in which the seat existed, in order. */
    public List<SeatPeriod> periods(Seat seat, Slot period) {
        List<SeatPeriod> periods = new ArrayList<>();
        Timeline<Optional<SeatAvailability>> timeline = timeline(seat);
        timeline.forEachIn(period, (part, version) -> {
            if (version.isPresent()) {
                calendars(version.get().area())
                        .forEachIn(part, (slot, hours) -> periods.add(new SeatPeriod(slot, version.get(), hours)));
                return;
            }
            for (ImportedDay day : overlapping(importedDaysAfter(timeline.firstChangeIndex()), part)) {
                SeatAvailability atImport = timeline.afterEntry(day.index()).orElseThrow();
                Calendar hours = calendars(atImport.area()).afterEntry(day.index());
                periods.add(new SeatPeriod(day.slot().intersection(part), atImport, hours));
            }
        });
        return periods;
    }

    private Timeline<Optional<SeatAvailability>> timeline(Seat seat) {
        return timelinesBySeat.computeIfAbsent(seat.number(), number -> {
            var timeline = new Timeline<>(Optional.of(SeatAvailability.of(seat)));
            for (AvailabilityChange change : source.changesOf(number).reversed()) {
                timeline.addEarlier(
                        change.content() instanceof AvailabilityChange.SeatChanged(SeatAvailability before)
                                ? Optional.of(before)
                                : Optional.empty(),
                        change);
            }
            return timeline;
        });
    }

    private Timeline<Calendar> calendars(String area) {
        return calendarsByArea.computeIfAbsent(area, any -> buildCalendars(new Scope(present.branch(), area)));
    }

    private Timeline<Calendar> buildCalendars(Scope place) {
        List<Scope> scopes = place.selfAndEnclosingScopes();
        Map<Scope, OpeningHours> settings = new TreeMap<>();
        scopes.forEach(scope -> present.calendars().get(scope).ifPresent(hours -> settings.put(scope, hours)));
        var timeline = new Timeline<>(present.calendars().at(place));
        for (AvailabilityChange change : libraryChanges.reversed()) {
            if (change.content() instanceof AvailabilityChange.HoursChanged(OpeningHours before)
                    && scopes.contains(before.scope())) {
                settings.put(before.scope(), before);
                List<OpeningHours> narrowestFirst = scopes.stream()
                        .map(settings::get)
                        .filter(Objects::nonNull)
                        .toList();
                timeline.addEarlier(present.calendars().buildCalendar(narrowestFirst), change);
            }
        }
        return timeline;
    }

    /** Returns the days that the imports after a log entry filled, by start. The first import of a time counts. */
    private NavigableMap<Instant, ImportedDay> importedDaysAfter(long index) {
        Long firstIndex = importedDaysByIndex.higherKey(index);
        return firstIndex == null
                ? Collections.emptyNavigableMap()
                : importedDaysByFirstIndex.computeIfAbsent(firstIndex, this::collectImportedDays);
    }

    private NavigableMap<Instant, ImportedDay> collectImportedDays(long firstIndex) {
        NavigableMap<Instant, ImportedDay> daysByStart = new TreeMap<>();
        importedDaysByIndex.tailMap(firstIndex).forEach((index, days) -> {
            for (Slot day : days) {
                List<Slot> filled = overlapping(daysByStart, day).stream()
                        .map(ImportedDay::slot)
                        .toList();
                day.withoutAll(filled).forEach(part -> daysByStart.put(part.start(), new ImportedDay(part, index)));
            }
        });
        return daysByStart;
    }

    private static List<ImportedDay> overlapping(NavigableMap<Instant, ImportedDay> daysByStart, Slot period) {
        return daysByStart.subMap(period.start().minus(DAY_LENGTH_MAX), period.end()).values().stream()
                .filter(day -> day.slot().overlaps(period))
                .toList();
    }
}
