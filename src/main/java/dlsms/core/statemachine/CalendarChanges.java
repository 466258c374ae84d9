package dlsms.core.statemachine;

import dlsms.core.seat.LibraryDetail;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tracks when the content of calendar entries last changed. The times are those of the log, so nodes agree on them.
 * They are not stored: whatever is older than the loading of the state counts as changed at that time, so an app may
 * fetch an entry needlessly, but never misses a change. Confined to the main loop's thread.
 */
public final class CalendarChanges {

    private final Map<Integer, Instant> reservations = new TreeMap<>();
    private final Map<Integer, Instant> seats = new TreeMap<>();
    private final Map<Integer, Instant> users = new TreeMap<>();

    /** When a text or the name of a place changed, which may affect any entry. */
    private Instant all;

    CalendarChanges(Instant loaded) {
        this.all = loaded;
    }

    /** Returns when a seat's label, the name of its place or a text last changed. */
    public Instant of(Seat seat) {
        return latest(all, seats.getOrDefault(seat.number(), all));
    }

    public Instant of(Reservation reservation) {
        return latest(
                all,
                seats.getOrDefault(reservation.seat().value(), all),
                reservations.getOrDefault(reservation.number(), reservation.created()));
    }

    /** Like {@link #of(Reservation)}, for an entry that shows the host's name. */
    public Instant withHost(Reservation reservation) {
        return latest(of(reservation), users.getOrDefault(reservation.user().value(), all));
    }

    private static Instant latest(Instant... times) {
        return Collections.max(List.of(times));
    }

    void happens(SeatEvent.Changed change, Instant now) {
        if (shown(change.before()).equals(shown(change.after()))) {
            return;
        }
        switch (change.record()) {
            case Reservation _ -> note(reservations, change, now);
            case Seat _ -> note(seats, change, now);
            case User _ -> note(users, change, now);
            case StateRecord _ -> all = now;
        }
    }

    void forget(List<Reservation> past) {
        past.forEach(reservation -> reservations.remove(reservation.number()));
    }

    private static void note(Map<Integer, Instant> times, SeatEvent.Changed change, Instant now) {
        if (change.after().isEmpty()) {
            times.remove(change.record().number());
        } else if (change.before().isPresent()) {
            times.put(change.record().number(), now);
        }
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
