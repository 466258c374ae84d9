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
import java.util.function.Consumer;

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

    /** A cursor is open only briefly, because reopening the database waits for it. */
    private static final int CURSOR_STEPS_MAX = 1_000;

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

    Optional<Reservation> find(UserId user, ReservationId id) {
        byte[] userKey = userKey(user, id);
        return database.get(ColumnFamily.PAST, userKey).map(record -> decode(userKey, record));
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

    /** Returns the reservations of all users in a range of ids, both bounds included. */
    List<Reservation> findBetween(ReservationId first, ReservationId last) {
        var result = new ArrayList<Reservation>();
        byte[] lastKey = idKey(last);
        byte[] end = Arrays.copyOf(lastKey, lastKey.length + 1);
        try (Cursor cursor = database.cursorBefore(ColumnFamily.PAST, end)) {
            for (cursor.seek(idKey(first)); cursor.isValid(); cursor.next()) {
                find(cursor.key(), cursor.value()).ifPresent(result::add);
            }
        }
        return result;
    }

    /**
     * Passes the reservations in a range of ids, both bounds included, to the consumer, ordered by user. For a large
     * range this is several times faster than {@link #findBetween}, because it reads the files in their order.
     */
    void forEachBetween(ReservationId first, ReservationId last, Consumer<Reservation> consumer) {
        Optional<byte[]> next = Optional.of(userKey(Reservation.ANONYMOUS_USER, first));
        while (next.isPresent()) {
            next = readSome(next.get(), first, last, consumer);
        }
    }

    /** Returns the key at which to go on, or empty at the end. */
    private Optional<byte[]> readSome(
            byte[] from, ReservationId first, ReservationId last, Consumer<Reservation> consumer) {
        byte[] end = {USER_KEY_PREFIX + 1};
        try (Cursor cursor = database.cursorBefore(ColumnFamily.PAST, end).seek(from)) {
            for (int steps = 0; steps < CURSOR_STEPS_MAX && cursor.isValid(); steps++) {
                byte[] key = cursor.key();
                int user = ByteBuffer.wrap(key).getInt(1);
                int id = ByteBuffer.wrap(key).getInt(1 + Integer.BYTES);
                if (id < first.value()) {
                    cursor.seek(userKey(new UserId(user), first));
                } else if (id > last.value()) {
                    cursor.seek(userKey(new UserId(user + 1), first));
                } else {
                    consumer.accept(decode(key, cursor.value()));
                    cursor.next();
                }
            }
            return cursor.isValid() ? Optional.of(cursor.key()) : Optional.empty();
        }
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
