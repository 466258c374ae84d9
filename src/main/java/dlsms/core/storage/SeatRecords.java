package dlsms.core.storage;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.UserId;
import java.util.List;
import java.util.Optional;

/**
 * The durable state. Data that was written together is found together or not at all. A power cut may lose the latest
 * writes, which are then restored from the log. Only for the loop's thread, except for the history.
 */
public interface SeatRecords {

    /** Loads the live records into an empty state and returns how far it has applied the log. */
    AppliedState load(SeatState state);

    /**
     * Reports all remembered requests, oldest first. Only the fields by which a request is found are read, because
     * there are many.
     */
    void loadRequests(EachRequest each);

    /** Receives a remembered request. */
    interface EachRequest {

        /** @param index index of the entry that applied it */
        void remembered(int idHash, long index, long stampMicros);
    }

    /** Returns the request that the entry at {@code index} applied. */
    Optional<RememberedRequest> request(long index);

    /** Writes everything or nothing. */
    void write(StateChange change);

    /** Returns a reservation that is over. Any thread. */
    Optional<Reservation> past(ReservationId id);

    /** Returns at most {@code max} of a user's reservations that are over, newest number first. Any thread. */
    List<Reservation> pastOf(UserId user, int max);

    /**
     * Returns at most {@code max} reservations of all users that are over, from the number {@code last} downwards. Any
     * thread.
     */
    List<Reservation> pastUpTo(ReservationId last, int max);

    /** Returns the reader of totals and of ranges of the history. Any thread. */
    StoredHistory history();
}
