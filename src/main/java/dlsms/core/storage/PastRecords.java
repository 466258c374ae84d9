package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.ReservationCodec;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.ReservationRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Stores past reservations by user, so that a user's history can be read sequentially. An index entry maps the
 * reservation id to the user. Readers need no lock, because records are written atomically and are deleted together
 * with their index entries. Any thread may read.
 */
final class PastRecords {

    static final byte USER_KEY_PREFIX = 'u';
    static final byte ID_INDEX_PREFIX = 'n';

    /**
     * The key prefix of an index of the reservations that have a room answer or requested features. Erasing an account
     * uses this index instead of reading the user's whole history. An index entry stays until its reservation is
     * deleted.
     */
    static final byte PERSONAL_INPUT_INDEX_PREFIX = 'a';

    private final RocksDatabase database;

    PastRecords(RocksDatabase database) {
        this.database = database;
    }

    /** Moves a live reservation to the history. */
    void moveToHistory(RocksBatch batch, ReservationRecord reservation) {
        batch.delete(ColumnFamily.LIVE, BigEndianKeys.ofNumber(reservation.getId()));
        var id = new ReservationId(reservation.getId());
        var user = new UserId(reservation.getUserId());
        byte[] userKey = userKey(user, id);
        batch.put(ColumnFamily.PAST, userKey, reservation);
        batch.put(ColumnFamily.PAST, idKey(id), Integer.BYTES, payload -> payload.putInt(user.value()));
        if (ReservationCodec.hasPersonalInput(reservation)) {
            batch.put(ColumnFamily.PAST, key(PERSONAL_INPUT_INDEX_PREFIX, user, id), 0, payload -> {});
        }
    }

    /** Deletes a reservation, whether live or past. */
    void delete(RocksBatch batch, Reservation reservation) {
        batch.delete(ColumnFamily.LIVE, BigEndianKeys.ofNumber(reservation.id().value()));
        batch.delete(ColumnFamily.PAST, userKey(reservation.user(), reservation.id()));
        batch.delete(ColumnFamily.PAST, idKey(reservation.id()));
        batch.delete(ColumnFamily.PAST, key(PERSONAL_INPUT_INDEX_PREFIX, reservation.user(), reservation.id()));
    }

    Optional<Reservation> find(ReservationId id) {
        byte[] idKey = idKey(id);
        return database.get(ColumnFamily.PAST, idKey).flatMap(record -> find(idKey, record));
    }

    /** Returns the reservation that an id index entry points to. */
    private Optional<Reservation> find(byte[] idKey, byte[] record) {
        ReservationId id = idOf(idKey);
        UserId user = userOf(idKey, record);
        byte[] userKey = userKey(user, id);
        Optional<byte[]> result = database.get(ColumnFamily.PAST, userKey);
        // The reservation may have been deleted between the two reads.
        if (result.isEmpty() && database.get(ColumnFamily.PAST, idKey).isPresent()) {
            throw new CorruptDataException(
                    "past reservation " + id + " of user " + user + " is missing, though its number is there");
        }
        return result.map(bytes -> decode(userKey, bytes));
    }

    List<Reservation> findWithPersonalInput(UserId user) {
        var result = new ArrayList<Reservation>();
        byte[] prefix = prefix(PERSONAL_INPUT_INDEX_PREFIX, user);
        byte[] end = key(PERSONAL_INPUT_INDEX_PREFIX, user, new ReservationId(Integer.MAX_VALUE));
        try (Cursor cursor = database.cursorBefore(ColumnFamily.PAST, end)) {
            for (cursor.seek(prefix); cursor.isValid(); cursor.next()) {
                var id = new ReservationId(ByteBuffer.wrap(cursor.key()).getInt(prefix.length));
                find(id).filter(Reservation::hasPersonalInput).ifPresent(result::add);
            }
        }
        return result;
    }

    List<Reservation> findByUser(UserId user, int max) {
        var result = new ArrayList<Reservation>();
        byte[] prefix = prefix(USER_KEY_PREFIX, user);
        byte[] highestKey = userKey(user, new ReservationId(Integer.MAX_VALUE));
        try (Cursor cursor = database.cursor(ColumnFamily.PAST).seekAtOrBefore(highestKey)) {
            while (result.size() < max && cursor.isAtKeyWithPrefix(prefix)) {
                result.add(decode(cursor.key(), cursor.value()));
                cursor.previous();
            }
        }
        return result;
    }

    /**
     * Returns at most {@code max} reservations of all users, in descending order of id.
     *
     * @param last the highest id to return
     */
    List<Reservation> findUpTo(ReservationId last, int max) {
        var result = new ArrayList<Reservation>();
        byte[] prefix = {ID_INDEX_PREFIX};
        try (Cursor cursor = database.cursor(ColumnFamily.PAST).seekAtOrBefore(idKey(last))) {
            while (result.size() < max && cursor.isAtKeyWithPrefix(prefix)) {
                find(cursor.key(), cursor.value()).ifPresent(result::add);
                cursor.previous();
            }
        }
        return result;
    }

    /** Returns the reservations of all users in a range of ids, both bounds included. */
    List<Reservation> findBetween(ReservationId first, ReservationId last, Predicate<ReservationId> filter) {
        var result = new ArrayList<Reservation>();
        byte[] lastKey = idKey(last);
        byte[] end = Arrays.copyOf(lastKey, lastKey.length + 1);
        try (Cursor cursor = database.cursorBefore(ColumnFamily.PAST, end)) {
            for (cursor.seek(idKey(first)); cursor.isValid(); cursor.next()) {
                byte[] idKey = cursor.key();
                if (filter.test(idOf(idKey))) {
                    find(idKey, cursor.value()).ifPresent(result::add);
                }
            }
        }
        return result;
    }

    static Reservation decode(byte[] key, byte[] record) {
        return ReservationCodec.decode(Frame.unwrap(ColumnFamily.PAST, key, record, ReservationRecord.parser()));
    }

    /** Decodes the user from an entry of the id index. */
    static UserId userOf(byte[] idKey, byte[] record) {
        ByteBuffer payload = Frame.verifyAndGetPayload(ColumnFamily.PAST, idKey, record);
        if (payload.remaining() != Integer.BYTES) {
            throw new CorruptDataException("a past number leads to " + payload.remaining() + " bytes, expected 4");
        }
        return new UserId(payload.getInt());
    }

    static ReservationId idOf(byte[] idKey) {
        if (idKey.length != 1 + Integer.BYTES) {
            throw new CorruptDataException("a past number has a key of " + idKey.length + " bytes, expected 5");
        }
        return new ReservationId(ByteBuffer.wrap(idKey, 1, Integer.BYTES).getInt());
    }

    static byte[] userKey(UserId user, ReservationId id) {
        return key(USER_KEY_PREFIX, user, id);
    }

    private static byte[] prefix(byte kind, UserId user) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(kind)
                .putInt(user.value())
                .array();
    }

    static byte[] key(byte kind, UserId user, ReservationId id) {
        return ByteBuffer.allocate(1 + 2 * Integer.BYTES)
                .put(kind)
                .putInt(user.value())
                .putInt(id.value())
                .array();
    }

    static byte[] idKey(ReservationId id) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(ID_INDEX_PREFIX)
                .putInt(id.value())
                .array();
    }
}
