package dlsms.core.statemachine;

import dlsms.core.codec.EventCodec;
import dlsms.core.model.Actor;
import dlsms.core.model.AvailabilityChange;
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
import dlsms.core.rules.context.Decision;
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
    private final List<Reservation> evictedReservations = new ArrayList<>();
    private final List<LibraryEvent.MessagesChanged> messages = new ArrayList<>();
    private final SortedMap<ReservationId, Reservation> pastReservations = new TreeMap<>();
    private final SortedSet<ReservationId> deletedIds = new TreeSet<>();
    private final SortedSet<ReservationId> rewrittenIds = new TreeSet<>();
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
            endedReservation(event).ifPresent(reservation -> pastReservations.put(reservation.id(), reservation));
            if (event instanceof LibraryEvent.HistoryDropped(List<Reservation> dropped, int next)) {
                markDeleted(dropped);
            } else if (event instanceof NameRetentionEvent.NamesDropped dropped) {
                markDeleted(dropped.records());
            } else if (event instanceof LibraryEvent.Changed changed
                    && changed.after().isEmpty()
                    && changed.record() instanceof Reservation removed) {
                markDeleted(List.of(removed));
            }
        }
    }

    void addTotals(List<DayTotals> amounts) {
        totals.addAll(amounts);
    }

    // Reservations that this batch deletes must not be written to the history.
    private void markDeleted(List<Reservation> dropped) {
        dropped.forEach(reservation -> deletedIds.add(reservation.id()));
        evictedReservations.removeIf(reservation -> deletedIds.contains(reservation.id()));
    }

    /** Stores the content of an uploaded picture, and deletes the content of pictures that are no longer used. */
    void addUpload(Picture.Upload upload, Decision decision, Set<String> usedHashes) {
        decision.events().stream()
                .flatMap(event -> event.recordChange().flatMap(LibraryEvent.Changed::before).stream())
                .map(before -> pictureOf(before).file())
                .filter(file -> file.exists() && !usedHashes.contains(file.hash()))
                .forEach(file -> pictures.put(file.hash(), Optional.empty()));
        if (usedHashes.contains(upload.file().hash())) {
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
        evictedReservations.addAll(reservations);
        reservations.forEach(reservation -> pastReservations.put(reservation.id(), reservation));
    }

    /** Removes room answers and requested features from the user's past reservations, on disk and in this batch. */
    void erasePersonalInput(UserId user, LibraryRecords records) {
        records.readPastWithPersonalInput(user).forEach(stored -> pastReservations.putIfAbsent(stored.id(), stored));
        for (Map.Entry<ReservationId, Reservation> each : pastReservations.entrySet()) {
            if (each.getValue().user().equals(user) && each.getValue().hasPersonalInput()) {
                each.setValue(each.getValue().withoutPersonalInput());
                rewrittenIds.add(each.getKey());
            }
        }
    }

    /** Finds a past reservation as if this batch had already been written to disk. */
    Optional<Reservation> findPastReservation(ReservationId id, LibraryRecords records) {
        return deletedIds.contains(id)
                ? Optional.empty()
                : Optional.ofNullable(pastReservations.get(id)).or(() -> records.past(id));
    }

    /** Finds a user's newest past reservations as if this batch had already been written to disk. */
    List<Reservation> findPastReservationsOf(UserId user, int max, LibraryRecords records) {
        SortedMap<ReservationId, Reservation> found = new TreeMap<>();
        records.pastOf(user, max + deletedIds.size()).forEach(stored -> found.put(stored.id(), stored));
        pastReservations.values().stream()
                .filter(unwritten -> unwritten.user().equals(user))
                .forEach(unwritten -> found.put(unwritten.id(), unwritten));
        found.keySet().removeIf(deletedIds::contains);
        return found.reversed().values().stream().limit(max).toList();
    }

    /** Returns the batch to write to disk. */
    StateChange toStateChange(
            AppliedState appliedState,
            List<AvailabilityChange> availabilityChanges,
            Map<Long, Optional<Instant>> calendarChanges,
            List<RememberedRequest> requests,
            long oldestRequestIndex) {
        List<Reservation> historyRecords = new ArrayList<>(evictedReservations);
        rewrittenIds.stream()
                .filter(id -> !deletedIds.contains(id))
                .map(pastReservations::get)
                .forEach(historyRecords::add);
        return new StateChange(
                appliedState,
                events,
                historyRecords,
                messages,
                totals,
                availabilityChanges,
                pictures,
                calendarChanges,
                requests,
                oldestRequestIndex);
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
        return event.recordChange()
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
