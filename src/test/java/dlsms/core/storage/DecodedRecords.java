package dlsms.core.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dlsms.core.backup.Backup;
import dlsms.core.backup.BackupReader;
import dlsms.engine.raft.LogEntry;
import dlsms.wire.command.Answer;
import dlsms.wire.command.Command;
import dlsms.wire.command.EventsRecord;
import dlsms.wire.command.RequestRecord;
import dlsms.wire.command.ReservationRecord;
import dlsms.wire.command.SeatRecord;
import dlsms.wire.command.UserRecord;
import dlsms.wire.command.WaitlistRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decodes every record of a database into text. Tables are compressed, so a search for bytes would prove nothing. */
public final class DecodedRecords {

    private DecodedRecords() {}

    /** Returns the decoded records, grouped under the keys "state", "log" and "outbox". */
    public static Map<String, List<String>> of(RocksDatabase database) {
        Map<String, List<String>> places = new TreeMap<>();
        for (ColumnFamily family : ColumnFamily.values()) {
            String place = family == ColumnFamily.LOG ? "log" : family == ColumnFamily.EVENTS ? "outbox" : "state";
            List<String> records = places.computeIfAbsent(place, any -> new ArrayList<>());
            try (Cursor cursor = database.cursor(family).seekToFirst()) {
                for (; cursor.isValid(); cursor.next()) {
                    records.add(family.label() + ": " + text(family, cursor.key(), cursor.value()));
                }
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(family.label(), e);
            }
        }
        return places;
    }

    /** Returns a backup of the database. */
    public static byte[] backup(RocksDatabase database) {
        var bytes = new ByteArrayOutputStream();
        try (Backup backup = Backup.open(database, InstantSource.system())) {
            Stream.generate(backup::nextPiece)
                    .takeWhile(Optional::isPresent)
                    .forEach(piece -> bytes.writeBytes(piece.get()));
        }
        return bytes.toByteArray();
    }

    /** Returns the records in the chunks of a backup. */
    public static List<String> of(byte[] backup) {
        List<String> records = new ArrayList<>();
        var whole = new ByteArrayOutputStream();
        new BackupReader(new ByteArrayInputStream(backup)).read(chunk -> {
            for (SnapshotChunk.Part part : chunk.parts()) {
                whole.writeBytes(part.bytes());
                if (part.isLast()) {
                    try {
                        records.add(
                                part.family().label() + ": " + text(part.family(), part.key(), whole.toByteArray()));
                    } catch (InvalidProtocolBufferException e) {
                        throw new AssertionError(part.family().label(), e);
                    }
                    whole.reset();
                }
            }
        });
        return records;
    }

    private static String text(ColumnFamily family, byte[] key, byte[] record) throws InvalidProtocolBufferException {
        return switch (family) {
            case LOG -> {
                LogEntry entry = LogRecord.decode(key, record);
                yield entry.kind() == LogEntry.Kind.COMMAND
                        ? text(Command.parseFrom(entry.command()))
                        : entry.kind().name();
            }
            case USERS -> text(Frame.unwrap(family, key, record, UserRecord.parser()));
            case SEATS -> text(Frame.unwrap(family, key, record, SeatRecord.parser()));
            case LIVE -> text(Frame.unwrap(family, key, record, ReservationRecord.parser()));
            case WAITLIST -> text(Frame.unwrap(family, key, record, WaitlistRecord.parser()));
            case EVENTS -> text(Frame.unwrap(family, key, record, EventsRecord.parser()));
            case REQUESTS ->
                text(Answer.parseFrom(Frame.unwrap(family, key, record, RequestRecord.parser())
                        .getAnswer()));
            case PAST ->
                switch (key[0]) {
                    case PastRecords.USER_KEY_PREFIX ->
                        text(Frame.unwrap(family, key, record, ReservationRecord.parser()));
                    case PastRecords.ID_INDEX_PREFIX ->
                        "user_id: " + PastRecords.userOf(key, record).value();
                    case PastRecords.PERSONAL_INPUT_INDEX_PREFIX -> "has a room answer";
                    case AvailabilityRecords.KEY_PREFIX ->
                        AvailabilityRecords.decode(key, record).toString();
                    default -> TotalsRecords.decode(key, record).toString();
                };
            case META ->
                MetaKey.startsWith(MetaKey.MESSAGES, key)
                        ? text(MessageRecords.parseMessage(key, record))
                        : new String(record, StandardCharsets.UTF_8); // A cursor returns values uncompressed.
        };
    }

    private static String text(Message message) {
        return TextFormat.printer().emittingSingleLine(true).printToString(message);
    }
}
