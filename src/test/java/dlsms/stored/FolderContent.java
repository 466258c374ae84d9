package dlsms.stored;

import static dlsms.core.storage.ColumnFamily.EVENTS;
import static dlsms.core.storage.ColumnFamily.LIVE;
import static dlsms.core.storage.ColumnFamily.LOG;
import static dlsms.core.storage.ColumnFamily.META;
import static dlsms.core.storage.ColumnFamily.PAST;
import static dlsms.core.storage.ColumnFamily.REQUESTS;
import static dlsms.core.storage.ColumnFamily.SEATS;
import static dlsms.core.storage.ColumnFamily.USERS;
import static dlsms.core.storage.ColumnFamily.WAITLIST;

import com.google.protobuf.InvalidProtocolBufferException;
import dlsms.core.storage.AppliedRecords;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.ColumnFamily;
import dlsms.core.storage.Cursor;
import dlsms.core.storage.Frame;
import dlsms.core.storage.LiveFolder;
import dlsms.core.storage.RocksFolder;
import dlsms.wire.command.Command;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * What the data folder of a stopped node holds.
 *
 * @param unappliedReservations the number of reservations in the log after the applied index
 */
public record FolderContent(int level, long appliedIndex, int unappliedReservations) {

    /** In a log record, the command follows the entry's kind, term, time stamp and rolling hash. */
    private static final int COMMAND_OFFSET = Frame.HEADER_BYTES + 1 + 3 * Long.BYTES;

    private record Kind(int firstLevel, ColumnFamily family, String keyPrefix) {}

    private static final List<Kind> KINDS = List.of(
            new Kind(0, USERS, ""),
            new Kind(0, SEATS, ""),
            new Kind(0, LIVE, ""),
            new Kind(0, PAST, "u"), // past reservations
            new Kind(0, PAST, "n"), // their index by id
            new Kind(0, WAITLIST, ""),
            new Kind(0, REQUESTS, ""),
            new Kind(0, EVENTS, ""),
            new Kind(0, META, "cluster"),
            new Kind(0, META, "outbox"),
            new Kind(1, META, "booking-rules/"),
            new Kind(1, META, "opening-hours/"),
            new Kind(1, META, "place-details/"),
            new Kind(2, PAST, "t"), // anonymous totals
            new Kind(2, META, "loan-place/"),
            new Kind(2, META, "loan/"),
            new Kind(2, META, "allocation/"),
            new Kind(2, META, "application/"),
            new Kind(2, META, "message/"),
            new Kind(2, META, "message-progress"),
            new Kind(2, META, "announcement/"),
            new Kind(2, META, "webhooks"),
            new Kind(3, PAST, "a"), // the index of room answers
            new Kind(3, META, "draw-entry/"),
            new Kind(3, META, "draw-result/"),
            new Kind(3, META, "own-texts/"),
            new Kind(4, META, "calendar-change/"),
            new Kind(4, META, "~picture/"),
            new Kind(7, PAST, "v"), // earlier seats and opening hours
            new Kind(7, META, "emailed-entry/"));

    /** Reads the folder without changing it. */
    public static FolderContent of(Path data) {
        try (RocksFolder folder = RocksFolder.readOnly(LiveFolder.inspect(data).live())) {
            AppliedState applied = AppliedRecords.read(folder);
            long index = applied.position().index();
            return new FolderContent(applied.level().number(), index, countReservationsAfter(folder, index));
        }
    }

    /** Returns the kinds of record that exist at the level, but not in the folder. */
    static List<String> missingKinds(Path data, int level) {
        try (RocksFolder folder = RocksFolder.readOnly(LiveFolder.inspect(data).live())) {
            return KINDS.stream()
                    .filter(kind -> kind.firstLevel() <= level && !contains(folder, kind))
                    .map(kind -> kind.family() + " " + kind.keyPrefix())
                    .toList();
        }
    }

    private static boolean contains(RocksFolder folder, Kind kind) {
        try (Cursor cursor = folder.cursor(kind.family())) {
            for (cursor.seekToFirst(); cursor.isValid(); cursor.next()) {
                if (new String(cursor.key(), StandardCharsets.ISO_8859_1).startsWith(kind.keyPrefix())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static int countReservationsAfter(RocksFolder folder, long index) {
        int count = 0;
        try (Cursor cursor = folder.cursor(LOG)) {
            for (cursor.seekToFirst(); cursor.isValid(); cursor.next()) {
                if (ByteBuffer.wrap(cursor.key()).getLong() > index && isReservation(cursor.value())) {
                    count++;
                }
            }
        }
        return count;
    }

    private static boolean isReservation(byte[] record) {
        try {
            return Command.parseFrom(Arrays.copyOfRange(record, COMMAND_OFFSET, record.length))
                    .hasReserve();
        } catch (InvalidProtocolBufferException e) {
            return false; // an entry of Raft's own, such as a change of members
        }
    }
}
