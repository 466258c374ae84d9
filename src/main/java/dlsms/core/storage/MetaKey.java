package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The keys in {@link ColumnFamily#META}. */
public final class MetaKey {

    /** The key of the term and vote, which share one record so that they are written atomically. */
    public static final byte[] HARD_STATE = ascii("hard-state");

    /** The name of the node that owns the folder. */
    static final byte[] IDENTITY = ascii("identity");

    /** The folder's disk id, which distinguishes it from an earlier or later folder of the same node. */
    static final byte[] DISK = ascii("disk");

    /** The position before the log's oldest entry. Absent if nothing was ever deleted from the log. */
    static final byte[] BASE = ascii("base");

    public static final byte[] CLUSTER = ascii("cluster");

    /** How far the state has applied the log. */
    public static final byte[] APPLIED = ascii("applied");

    /**
     * The key of the outbox's range and size. If the outbox is empty, this record shows whether its events were deleted
     * or there never were any.
     */
    public static final byte[] OUTBOX = ascii("outbox");

    /** A record that is written only to test the disk. */
    static final byte[] PROBE = ascii("probe");

    /** The snapshot that is being staged in this database, and its progress. */
    static final byte[] STAGING = ascii("staging");

    /** The parts received so far of a record that is split over several chunks. */
    public static final byte[] STAGING_PART = ascii("staging-part");

    /** The prefix of {@link #term} keys, which let startup load the log's terms without reading the log. */
    static final byte[] TERMS = ascii("term/");

    /** The prefix of {@link #members} keys. They are deleted together with the log entries that set the members. */
    static final byte[] MEMBERS = ascii("members/");

    /**
     * The key prefix for booking rules. They have no column family of their own, because there are few of them.
     */
    static final byte[] BOOKING_RULES = ascii("booking-rules/");

    static final byte[] OPENING_HOURS = ascii("opening-hours/");

    static final byte[] PLACE_DETAILS = ascii("place-details/");

    // The prefixes of loan records.
    static final byte[] LOAN_PLACES = ascii("loan-place/");
    static final byte[] LOANS = ascii("loan/");
    static final byte[] ALLOCATIONS = ascii("allocation/");
    static final byte[] APPLICATIONS = ascii("application/");

    // The prefixes of daily draw records.
    static final byte[] DRAW_ENTRIES = ascii("draw-entry/");
    static final byte[] DRAW_RESULTS = ascii("draw-result/");

    static final byte[] CUSTOM_TEXTS = ascii("own-texts/");

    /** The prefix of outgoing messages. */
    static final byte[] MESSAGES = ascii("message/");

    /** The prefix of announcements, which record who has been notified of a staff action. */
    static final byte[] ANNOUNCEMENTS = ascii("announcement/");

    /** The prefix of the records that say who was emailed which calendar entry. */
    static final byte[] EMAILED_ENTRIES = ascii("emailed-entry/");

    /** The key prefix of the records that say when each calendar entry changed. */
    static final byte[] CALENDAR_CHANGES = ascii("calendar-change/");

    /**
     * The key prefix for the content of pictures. The tilde sorts these keys last, so that RocksDB can compact the
     * other records without copying the pictures.
     */
    static final byte[] PICTURES = ascii("~picture/");

    static final byte[] MESSAGE_PROGRESS = ascii("message-progress");
    public static final byte[] WEBHOOKS = ascii("webhooks");

    private static final List<byte[]> STATE = List.of(APPLIED, CLUSTER, OUTBOX, MESSAGE_PROGRESS, WEBHOOKS);

    private static final List<byte[]> STATE_PREFIXES = List.of(
            BOOKING_RULES,
            OPENING_HOURS,
            PLACE_DETAILS,
            LOAN_PLACES,
            LOANS,
            ALLOCATIONS,
            APPLICATIONS,
            DRAW_ENTRIES,
            DRAW_RESULTS,
            CUSTOM_TEXTS,
            MESSAGES,
            ANNOUNCEMENTS,
            EMAILED_ENTRIES,
            CALENDAR_CHANGES,
            PICTURES);

    private MetaKey() {}

    /** Returns whether the record belongs to the replicated state, which is included in snapshots and backups. */
    static boolean isState(byte[] key) {
        return STATE.stream().anyMatch(each -> Arrays.equals(each, key))
                || STATE_PREFIXES.stream().anyMatch(prefix -> startsWith(prefix, key));
    }

    /** Returns whether the record concerns outgoing messages. */
    public static boolean isMessageKey(byte[] key) {
        return Arrays.equals(MESSAGE_PROGRESS, key) || startsWith(MESSAGES, key) || startsWith(ANNOUNCEMENTS, key);
    }

    static boolean startsWith(byte[] prefix, byte[] key) {
        return key.length >= prefix.length && Arrays.equals(prefix, Arrays.copyOf(key, prefix.length));
    }

    /** Returns the key that stores a term's first index in the log. */
    static byte[] term(long term) {
        return numbered(TERMS, term);
    }

    /** Returns the key of the membership that the entry at {@code index} sets; index 0 holds the initial membership. */
    static byte[] members(long index) {
        return numbered(MEMBERS, index);
    }

    static byte[] calendarChange(long key) {
        return numbered(CALENDAR_CHANGES, key);
    }

    static byte[] picture(String hash) {
        return ascii(new String(PICTURES, StandardCharsets.US_ASCII) + hash);
    }

    private static byte[] numbered(byte[] prefix, long number) {
        return ByteBuffer.allocate(prefix.length + Long.BYTES)
                .put(prefix)
                .putLong(number)
                .array();
    }

    /**
     * Returns the number after the prefix.
     *
     * @throws CorruptDataException if there is none
     */
    static long number(byte[] prefix, byte[] key) {
        if (key.length != prefix.length + Long.BYTES) {
            throw new CorruptDataException("meta has a key of " + key.length + " bytes under "
                    + new String(prefix, StandardCharsets.US_ASCII));
        }
        return ByteBuffer.wrap(key, prefix.length, Long.BYTES).getLong();
    }

    private static byte[] ascii(String key) {
        return key.getBytes(StandardCharsets.US_ASCII);
    }
}
