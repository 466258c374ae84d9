package dlsms.core.storage;

import com.google.protobuf.Message;
import dlsms.core.codec.ErasureFilter;
import dlsms.wire.command.EventsRecord;
import dlsms.wire.command.RequestRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Applies {@link ErasureFilter} to framed records. It looks up each account once, so it may miss later erasures. Not
 * thread-safe.
 */
final class ErasedRecordFilter {

    private final Function<byte[], Optional<byte[]>> accounts;
    private final Map<Integer, Boolean> erasedByNumber = new HashMap<>();
    private final ErasureFilter filter =
            new ErasureFilter(number -> number > 0 && erasedByNumber.computeIfAbsent(number, this::isErased));

    /** @param accounts reads a key of {@link ColumnFamily#USERS} */
    ErasedRecordFilter(Function<byte[], Optional<byte[]>> accounts) {
        this.accounts = accounts;
    }

    /** Returns the record without erased users' personal data, or {@code record} itself if it has none. */
    byte[] apply(ColumnFamily family, byte[] key, byte[] record) {
        if (family == ColumnFamily.EVENTS) {
            EventsRecord entry = Frame.unwrap(family, key, record, EventsRecord.parser());
            return reframe(key, record, entry, filter.apply(entry));
        }
        if (family == ColumnFamily.REQUESTS) {
            RequestRecord request = Frame.unwrap(family, key, record, RequestRecord.parser());
            return reframe(key, record, request, filter.apply(request));
        }
        return record;
    }

    private static byte[] reframe(byte[] key, byte[] record, Message original, Message filtered) {
        return filtered == original ? record : Frame.wrap(key, filtered.toByteArray());
    }

    // An erased account is removed after a day.
    private boolean isErased(int number) {
        byte[] key = RecordKind.USER.key(number);
        return accounts.apply(key)
                .map(record -> RecordKind.USER.read(key, record).isErased())
                .orElse(true);
    }
}
