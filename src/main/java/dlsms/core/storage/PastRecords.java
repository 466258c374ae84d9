package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.ReservationCodec;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.UserId;
import dlsms.wire.command.ReservationRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Stores past reservations by user, so that a user's history can be read sequentially. An index entry maps the
 * reservation id to the user. Readers need no lock, because records are written atomically and are deleted together
 * with their index entries. Any thread may read.
 */
final class PastRecords {

    static final byte BY_USER = 'u';
    static final byte BY_NUMBER = 'n';

    /**
     * Marks a reservation that has a room answer, so that an erasure need not read the user's whole history. The mark
     * stays until the reservation is deleted.
     */
    static final byte ANSWERED = 'a';

    private final RocksDatabase database;

    PastRecords(RocksDatabase database) {
        this.database = database;
    }

    /** Moves a live reservation to the history. */
    void move(Batch batch, ReservationRecord reservation) {
        batch.delete(ColumnFamily.LIVE, BigEndianKeys.ofNumber(reservation.getId()));
        var id = new ReservationId(reservation.getId());
        var user = new UserId(reservation.getUserId());
        byte[] byUser = byUser(user, id);
        batch.put(ColumnFamily.PAST, byUser, reservation);
        batch.put(ColumnFamily.PAST, byNumber(id), Integer.BYTES, payload -> payload.putInt(user.value()));
        if (!reservation.getRoomAnswer().isEmpty()) {
            batch.put(ColumnFamily.PAST, ofUser(ANSWERED, user, id), 0, payload -> {});
        }
    }

    /** Deletes a reservation, whether live or past. */
    void drop(Batch batch, Reservation reservation) {
        batch.delete(ColumnFamily.LIVE, BigEndianKeys.ofNumber(reservation.id().value()));
        batch.delete(ColumnFamily.PAST, byUser(reservation.user(), reservation.id()));
        batch.delete(ColumnFamily.PAST, byNumber(reservation.id()));
        batch.delete(ColumnFamily.PAST, ofUser(ANSWERED, reservation.user(), reservation.id()));
    }

    Optional<Reservation> find(ReservationId id) {
        byte[] byNumber = byNumber(id);
        return database.get(ColumnFamily.PAST, byNumber).flatMap(record -> find(byNumber, record));
    }

    /** Returns the reservation that an id index entry points to. */
    private Optional<Reservation> find(byte[] byNumber, byte[] record) {
        ReservationId id = numberOf(byNumber);
        UserId user = userOf(byNumber, record);
        byte[] byUser = byUser(user, id);
        Optional<byte[]> found = database.get(ColumnFamily.PAST, byUser);
        // The reservation may have been deleted between the two reads.
        if (found.isEmpty() && database.get(ColumnFamily.PAST, byNumber).isPresent()) {
            throw new CorruptDataException(
                    "past reservation " + id + " of user " + user + " is missing, though its number is there");
        }
        return found.map(bytes -> decode(byUser, bytes));
    }

    List<Reservation> withRoomAnswer(UserId user) {
        var found = new ArrayList<Reservation>();
        byte[] prefix = prefix(ANSWERED, user);
        byte[] end = ofUser(ANSWERED, user, new ReservationId(Integer.MAX_VALUE));
        try (Cursor cursor = database.cursorBefore(ColumnFamily.PAST, end)) {
            for (cursor.at(prefix); cursor.valid(); cursor.next()) {
                var id = new ReservationId(ByteBuffer.wrap(cursor.key()).getInt(prefix.length));
                find(id).filter(Reservation::hasRoomAnswer).ifPresent(found::add);
            }
        }
        return found;
    }

    List<Reservation> of(UserId user, int max) {
        var found = new ArrayList<Reservation>();
        byte[] prefix = prefix(BY_USER, user);
        byte[] newest = byUser(user, new ReservationId(Integer.MAX_VALUE));
        try (Cursor cursor = database.cursor(ColumnFamily.PAST).atOrBefore(newest)) {
            while (found.size() < max && cursor.validWithin(prefix)) {
                found.add(decode(cursor.key(), cursor.value()));
                cursor.previous();
            }
        }
        return found;
    }

    /**
     * Returns at most {@code max} reservations of all users, in descending order of id.
     *
     * @param last the highest id to return
     */
    List<Reservation> upTo(ReservationId last, int max) {
        var found = new ArrayList<Reservation>();
        byte[] prefix = {BY_NUMBER};
        try (Cursor cursor = database.cursor(ColumnFamily.PAST).atOrBefore(byNumber(last))) {
            while (found.size() < max && cursor.validWithin(prefix)) {
                find(cursor.key(), cursor.value()).ifPresent(found::add);
                cursor.previous();
            }
        }
        return found;
    }

    /** Returns the reservations of all users in a range of ids, both bounds included. */
    List<Reservation> between(ReservationId first, ReservationId last) {
        var found = new ArrayList<Reservation>();
        byte[] lastKey = byNumber(last);
        byte[] end = Arrays.copyOf(lastKey, lastKey.length + 1);
        try (Cursor cursor = database.cursorBefore(ColumnFamily.PAST, end)) {
            for (cursor.at(byNumber(first)); cursor.valid(); cursor.next()) {
                find(cursor.key(), cursor.value()).ifPresent(found::add);
            }
        }
        return found;
    }

    static Reservation decode(byte[] key, byte[] record) {
        return ReservationCodec.decode(Frame.unwrap(ColumnFamily.PAST, key, record, ReservationRecord.parser()));
    }

    /** Decodes the user from an entry of the id index. */
    static UserId userOf(byte[] byNumber, byte[] record) {
        ByteBuffer payload = Frame.open(ColumnFamily.PAST, byNumber, record);
        if (payload.remaining() != Integer.BYTES) {
            throw new CorruptDataException("a past number leads to " + payload.remaining() + " bytes, expected 4");
        }
        return new UserId(payload.getInt());
    }

    static ReservationId numberOf(byte[] byNumber) {
        if (byNumber.length != 1 + Integer.BYTES) {
            throw new CorruptDataException("a past number has a key of " + byNumber.length + " bytes, expected 5");
        }
        return new ReservationId(ByteBuffer.wrap(byNumber, 1, Integer.BYTES).getInt());
    }

    static byte[] byUser(UserId user, ReservationId id) {
        return ofUser(BY_USER, user, id);
    }

    private static byte[] prefix(byte kind, UserId user) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(kind)
                .putInt(user.value())
                .array();
    }

    static byte[] ofUser(byte kind, UserId user, ReservationId id) {
        return ByteBuffer.allocate(1 + 2 * Integer.BYTES)
                .put(kind)
                .putInt(user.value())
                .putInt(id.value())
                .array();
    }

    static byte[] byNumber(ReservationId id) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(BY_NUMBER)
                .putInt(id.value())
                .array();
    }
}
