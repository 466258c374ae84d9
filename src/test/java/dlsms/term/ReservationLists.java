package dlsms.term;

import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.LiveReservation;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Each user's reservations, as their page lists them. People look far more often than anything changes. */
final class ReservationLists {

    private static final Duration HISTORY_MAX = Duration.ofDays(2);

    private final LibraryState state;
    private final Map<UserId, List<Reservation>> agendas = new HashMap<>();
    private final Map<UserId, SortedMap<ReservationId, Reservation>> histories = new HashMap<>();

    ReservationLists(LibraryState state) {
        this.state = state;
    }

    void update(LibraryEvent.Changed change) {
        if (change.record() instanceof Reservation changed) {
            historyOf(changed.user()).put(changed.id(), changed);
            changed.members().forEach(agendas::remove);
            change.before().ifPresent(before -> ((Reservation) before).members().forEach(agendas::remove));
        }
    }

    /** Returns the open reservations and confirmed meetings, ordered by start. */
    List<Reservation> agendaOf(UserId user) {
        List<Reservation> agenda = agendas.get(user);
        if (agenda == null) {
            agenda = Stream.concat(
                            state.liveReservationsOf(user).stream()
                                    .filter(own -> own.status().isOpen())
                                    .map(LiveReservation::toReservation),
                            state.parties().confirmedBy(user))
                    .sorted(Comparator.comparing(Reservation::slot, Slot.ORDER))
                    .toList();
            agendas.put(user, agenda);
        }
        return agenda;
    }

    /** Returns the latest version of a recent reservation, even if it has ended. */
    Reservation latest(Reservation earlier) {
        return historyOf(earlier.user()).getOrDefault(earlier.id(), earlier);
    }

    /** Returns the reservations that a node would add to a scan or a passage at that time. */
    List<ReservationId> concernedByArrival(UserId user, Instant time) {
        var concerned = new Slot(time, time.plus(Passage.PRESENCE_DURATION_MAX));
        Instant oldest = time.minus(HISTORY_MAX);
        Collection<Reservation> own = historyOf(user).values();
        own.removeIf(each -> each.slot().end().isBefore(oldest));
        return own.stream()
                .filter(each -> each.slot().overlaps(concerned))
                .map(Reservation::id)
                .toList();
    }

    private SortedMap<ReservationId, Reservation> historyOf(UserId user) {
        return histories.computeIfAbsent(user, any -> new TreeMap<>());
    }
}
