package dlsms.core.statemachine;

import dlsms.core.codec.EventCodec;
import dlsms.core.model.Actor;
import dlsms.core.model.DayTotals;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Picture;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Decision;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.LibraryRecords;
import dlsms.core.storage.RememberedRequest;
import dlsms.core.storage.StateChange;
import dlsms.engine.raft.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * Collects the changes of a batch of log entries until they are written to disk. Confined to the main loop's thread.
 */
final class PendingWrite {

    private final List<StateChange.EntryEvents> events = new ArrayList<>();
    private final List<Reservation> evicted = new ArrayList<>();
    private final List<LibraryEvent.MessagesChanged> messages = new ArrayList<>();
    private final SortedMap<ReservationId, Reservation> past = new TreeMap<>();
    private final SortedSet<ReservationId> deleted = new TreeSet<>();
    private final SortedSet<ReservationId> rewritten = new TreeSet<>();
    private final List<DayTotals> totals = new ArrayList<>();
    private final SortedMap<String, Optional<Picture.Content>> pictures = new TreeMap<>();
    private long eventsHash;

    /** @param eventsHash the rolling hash of all earlier events */
    PendingWrite(long eventsHash) {
        this.eventsHash = eventsHash;
    }

    void addDecision(LogPosition position, long stampMicros, Actor actor, Decision decision) {
        List<LibraryEvent> outboxEvents = new ArrayList<>(decision.events().size());
        for (LibraryEvent event : decision.events()) {
            if (event.isInOutbox()) {
                outboxEvents.add(event);
            } else if (event instanceof LibraryEvent.MessagesChanged changed) {
                messages.add(changed);
            } else if (event instanceof NameRetentionEvent.TotalsAdded added) {
                totals.addAll(added.totals());
            }
        }
        if (outboxEvents.isEmpty()) {
            return;
        }
        var entry =
                StateChange.EntryEvents.of(outboxEvents, EventCodec.encode(position, stampMicros, actor, outboxEvents));
        events.add(entry);
        eventsHash = rollHash(eventsHash, entry.encoded());
        for (LibraryEvent event : outboxEvents) {
            endedReservation(event).ifPresent(reservation -> past.put(reservation.id(), reservation));
            if (event instanceof LibraryEvent.HistoryDropped(List<Reservation> dropped, int next)) {
                drop(dropped);
            } else if (event instanceof NameRetentionEvent.NamesDropped dropped) {
                drop(dropped.records());
            } else if (event instanceof LibraryEvent.Changed changed
                    && changed.after().isEmpty()
                    && changed.record() instanceof Reservation removed) {
                drop(List.of(removed));
            }
        }
    }

    // Reservations that this batch deletes must not be written to the history.
    private void drop(List<Reservation> dropped) {
        dropped.forEach(reservation -> deleted.add(reservation.id()));
        evicted.removeIf(reservation -> deleted.contains(reservation.id()));
    }

    /** Stores the content of an uploaded picture, and deletes the content of pictures that are no longer used. */
    void addUpload(Picture.Upload upload, Decision decision, Set<String> used) {
        decision.events().stream()
                .flatMap(event -> event.changed().flatMap(LibraryEvent.Changed::before).stream())
                .map(before -> pictureOf(before).file())
                .filter(file -> file.exists() && !used.contains(file.hash()))
                .forEach(file -> pictures.put(file.hash(), Optional.empty()));
        if (used.contains(upload.file().hash())) {
            pictures.put(upload.file().hash(), Optional.of(upload.content()));
        }
    }

    private static Picture pictureOf(StateRecord record) {
        if (record instanceof Seat seat) {
            return seat.details().picture();
        }
        return record instanceof PlaceDetails place ? place.picture() : Picture.NONE;
    }

    /** Records reservations that move from the state to the history. */
    void addEvicted(List<Reservation> reservations) {
        evicted.addAll(reservations);
        reservations.forEach(reservation -> past.put(reservation.id(), reservation));
    }

    /** Removes the room answers from a user's past reservations, whether they are on disk or in this batch. */
    void eraseRoomAnswers(UserId user, LibraryRecords records) {
        records.pastWithRoomAnswer(user).forEach(stored -> past.putIfAbsent(stored.id(), stored));
        for (Map.Entry<ReservationId, Reservation> each : past.entrySet()) {
            if (each.getValue().user().equals(user) && each.getValue().hasRoomAnswer()) {
                each.setValue(each.getValue().withoutRoomAnswer());
                rewritten.add(each.getKey());
            }
        }
    }

    /** Finds a past reservation as if this batch had already been written to disk. */
    Optional<Reservation> past(ReservationId id, LibraryRecords records) {
        return deleted.contains(id)
                ? Optional.empty()
                : Optional.ofNullable(past.get(id)).or(() -> records.past(id));
    }

    /** Returns the batch to write to disk. */
    StateChange toStateChange(
            AppliedState applied,
            Map<Long, Optional<Instant>> calendarChanges,
            List<RememberedRequest> requests,
            long requestsKeptFrom) {
        List<Reservation> toHistory = new ArrayList<>(evicted);
        rewritten.stream().filter(id -> !deleted.contains(id)).map(past::get).forEach(toHistory::add);
        return new StateChange(
                applied, events, toHistory, messages, totals, pictures, calendarChanges, requests, requestsKeptFrom);
    }

    List<StateChange.EntryEvents> events() {
        return events;
    }

    long eventsHash() {
        return eventsHash;
    }

    // Returns the reservation if the event cancels it or marks it as a no-show. Completed reservations are excluded,
    // because they move to the history a day later.
    private static Optional<Reservation> endedReservation(LibraryEvent event) {
        return event.changed()
                .map(LibraryEvent.Changed::record)
                .filter(record -> record instanceof Reservation reservation
                        && !reservation.status().occupiesSeat())
                .map(Reservation.class::cast);
    }

    private static long rollHash(long hash, byte[] encoded) {
        var crc = new CRC32C();
        crc.update(encoded, 0, encoded.length);
        long mixed = (hash ^ crc.getValue() ^ ((long) encoded.length << 32)) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 29);
    }
}
