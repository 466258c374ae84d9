package dlsms.core.statemachine;

import dlsms.core.seat.LibraryDetail;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.storage.StateChange;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Tracks when the content of calendar entries last changed. The times are those of the log and are stored with the
 * state, so they are the same on all nodes and after a restart. Confined to the main loop's thread.
 */
public final class CalendarChanges {

    // A key is the sum of one of these and the record's number. The keys are stored, so the values must not change.
    private static final long RESERVATION = 1L << 32;
    private static final long SEAT = 2L << 32;
    private static final long USER = 3L << 32;

    private final Map<Long, Instant> times;
    private final SeatState state;
    private final Supplier<Instant> stateTime;
    private Map<Long, Optional<Instant>> unwritten = new TreeMap<>();

    CalendarChanges(Map<Long, Instant> stored, SeatState state, Supplier<Instant> stateTime) {
        this.times = new TreeMap<>(stored);
        this.state = state;
        this.stateTime = stateTime;
    }

    /** Returns when a seat's label, the name of its place or a text last changed. */
    public Instant of(Seat seat) {
        return latest(ofAll(), time(SEAT + seat.number()));
    }

    public Instant of(Reservation reservation) {
        return latest(
                ofAll(),
                reservation.created(),
                time(SEAT + reservation.seat().value()),
                time(RESERVATION + reservation.number()));
    }

    /** Like {@link #of(Reservation)}, for an entry that shows the host's name. */
    public Instant withHost(Reservation reservation) {
        return latest(of(reservation), time(USER + reservation.user().value()));
    }

    /** Below level 4 no times are stored, so every log entry counts as a change. */
    private Instant ofAll() {
        return state.has(Behaviour.CALENDAR_CHANGE_TIMES) ? time(StateChange.ALL_CALENDAR_ENTRIES) : stateTime.get();
    }

    private Instant time(long key) {
        return times.getOrDefault(key, Instant.EPOCH);
    }

    private static Instant latest(Instant... times) {
        return Collections.max(List.of(times));
    }

    /** Must be called after the state has applied the event. */
    void happened(SeatEvent event, Instant now) {
        if (!state.has(Behaviour.CALENDAR_CHANGE_TIMES)) {
            return;
        }
        if (event instanceof SeatEvent.TimeSetBack(Instant _, Instant corrected)) {
            List.copyOf(times.keySet()).forEach(this::remove); // times in the future would hide later changes
            put(StateChange.ALL_CALENDAR_ENTRIES, corrected);
        } else if (event instanceof SeatEvent.LevelRaised) {
            put(StateChange.ALL_CALENDAR_ENTRIES, now);
        } else {
            event.changed().ifPresent(change -> changed(change, now));
        }
    }

    private void changed(SeatEvent.Changed change, Instant now) {
        switch (change.record()) {
            case Reservation over when !over.status().blocks() -> remove(RESERVATION + over.number());
            case Reservation _ -> note(RESERVATION, change, now);
            case Seat _ -> note(SEAT, change, now);
            case User _ -> note(USER, change, now);
            case StateRecord _ when isShown(change) -> put(StateChange.ALL_CALENDAR_ENTRIES, now);
            case StateRecord _ -> {}
        }
    }

    private void note(long kind, SeatEvent.Changed change, Instant now) {
        long key = kind + change.record().number();
        if (change.after().isEmpty()) {
            remove(key);
        } else if (change.before().isPresent() && isShown(change)) {
            put(key, now);
        }
    }

    void forget(List<Reservation> past) {
        past.forEach(reservation -> remove(RESERVATION + reservation.number()));
    }

    private void put(long key, Instant time) {
        times.put(key, time);
        unwritten.put(key, Optional.of(time));
    }

    private void remove(long key) {
        if (times.remove(key) != null) {
            unwritten.put(key, Optional.empty());
        }
    }

    /** Returns the times that have changed since the last call, for {@link StateChange#calendarChanges}. */
    Map<Long, Optional<Instant>> takeUnwritten() {
        Map<Long, Optional<Instant>> taken = unwritten;
        unwritten = new TreeMap<>();
        return taken;
    }

    private static boolean isShown(SeatEvent.Changed change) {
        return !shown(change.before()).equals(shown(change.after()));
    }

    /** Returns the parts of a record that calendars show. */
    private static List<Object> shown(Optional<StateRecord> record) {
        return record.map(CalendarChanges::shown).orElse(List.of());
    }

    private static List<Object> shown(StateRecord record) {
        return switch (record) {
            case Reservation each ->
                List.of(
                        each.slot(),
                        each.seat(),
                        each.user(),
                        each.isPending(),
                        each.status().isOpen());
            case Seat seat -> List.of(seat.shown(), seat.isRoom(), seat.branch(), seat.area());
            case User user -> List.of(user.name());
            case PlaceDetails place ->
                List.of(
                        place.name(),
                        place.localNames(),
                        place.library().getOrDefault(LibraryDetail.DEFAULT_LANGUAGE, ""));
            case OwnTexts own -> List.of(own.texts());
            case StateRecord _ -> List.of();
        };
    }
}
