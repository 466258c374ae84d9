package dlsms.core.storage;

import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.Picture;
import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The durable state. Each write is atomic. A power cut may lose the latest writes, which are then restored from the
 * log. Confined to the main loop's thread, except for the methods that read history.
 */
public interface LibraryRecords {

    /** Loads the live records into an empty state and returns how far it has applied the log. */
    AppliedState load(LibraryState state);

    /**
     * Passes all remembered requests to {@code consumer}, oldest first. There can be millions, so only their lookup
     * fields are decoded.
     */
    void loadRequests(RequestConsumer consumer);

    /** Receives a remembered request. */
    interface RequestConsumer {

        /** @param index index of the log entry that applied the request */
        void accept(int idHash, long index, long stampMicros);
    }

    /** Returns the request that the entry at {@code index} applied. */
    Optional<RememberedRequest> readRequest(long index);

    /** Writes a change atomically. */
    void write(StateChange change);

    /**
     * Does a short step of removing erased users' personal data from stored events and answers. The default
     * implementation does nothing.
     */
    default void scrubHistory() {}

    /** Returns a past reservation. Thread-safe. */
    Optional<Reservation> past(ReservationId id);

    /** Returns at most {@code max} of a user's past reservations, in descending order of id. Thread-safe. */
    List<Reservation> pastOf(UserId user, int max);

    /**
     * Returns the user's past reservations that have {@linkplain Reservation#hasPersonalInput personal input}. Doesn't
     * read the user's other reservations.
     */
    List<Reservation> readPastWithPersonalInput(UserId user);

    /** Returns the recorded changes of an {@link AvailabilityChange#subject}, oldest first. Thread-safe. */
    List<AvailabilityChange> availabilityChanges(int subject);

    /** Returns the content of a picture. The default implementation returns empty. Thread-safe. */
    default Optional<Picture.Content> picture(String hash) {
        return Optional.empty();
    }

    /** Returns all times of {@link StateChange#calendarChanges}. The default implementation returns none. */
    default Map<Long, Instant> calendarChanges() {
        return Map.of();
    }

    /** Returns the reader for totals and ranges of the history. Thread-safe. */
    StoredHistory history();
}
