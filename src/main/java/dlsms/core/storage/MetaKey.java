package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The keys in {@link ColumnFamily#META}. */
final class MetaKey {

    /** Term and vote in one record, so that a crash can't separate them. */
    static final byte[] HARD_STATE = text("hard-state");

    /** The owner of the folder. */
    static final byte[] IDENTITY = text("identity");

    /** The folder's own number, which tells it from an emptied folder of the same node. */
    static final byte[] DISK = text("disk");

    /** The position before the log's oldest entry. Absent if nothing was ever deleted from the log. */
    static final byte[] BASE = text("base");

    static final byte[] CLUSTER = text("cluster");

    /** How far the state has applied the log. */
    static final byte[] APPLIED = text("applied");

    /** The contents of the outbox. Shows whether an empty outbox was emptied or never held anything. */
    static final byte[] OUTBOX = text("outbox");

    /** Written to test the disk. */
    static final byte[] PROBE = text("probe");

    /** Which snapshot is being collected in this database, and how far it is. */
    static final byte[] STAGING = text("staging");

    /** The parts received so far of a record that is split over several chunks. */
    static final byte[] STAGING_PART = text("staging-part");

    /** The prefix of {@link #term} keys. With them a start knows the terms of the whole log without reading it. */
    static final byte[] TERMS = text("term/");

    /** The prefix of {@link #members} keys. They are deleted together with the log entries that set the members. */
    static final byte[] MEMBERS = text("members/");

    /**
     * The prefix of booking rules. They have no column family of their own because they are few, and the first release
     * could not open an additional family.
     */
    static final byte[] BOOKING_RULES = text("booking-rules/");

    /** The prefix of opening hours. */
    static final byte[] OPENING_HOURS = text("opening-hours/");

    /** The prefix of the details of places. */
    static final byte[] PLACE_DETAILS = text("place-details/");

    // These four are the prefixes of the records about long loans.
    static final byte[] LOAN_PLACES = text("loan-place/");
    static final byte[] LOANS = text("loan/");
    static final byte[] ALLOCATIONS = text("allocation/");
    static final byte[] APPLICATIONS = text("application/");

    /** The prefix of messages to people. */
    static final byte[] MESSAGES = text("message/");

    /** The prefix of the records of who has been told of a step of staff. */
    static final byte[] ANNOUNCEMENTS = text("announcement/");

    static final byte[] MESSAGE_PROGRESS = text("message-progress");
    static final byte[] WEBHOOKS = text("webhooks");

    private static final List<byte[]> STATE = List.of(APPLIED, CLUSTER, OUTBOX, MESSAGE_PROGRESS, WEBHOOKS);

    private static final List<byte[]> STATE_PREFIXES = List.of(
            BOOKING_RULES,
            OPENING_HOURS,
            PLACE_DETAILS,
            LOAN_PLACES,
            LOANS,
            ALLOCATIONS,
            APPLICATIONS,
            MESSAGES,
            ANNOUNCEMENTS);

    private MetaKey() {}

    /** Whether the record belongs to the state, which is sent to other nodes in snapshots and stored in backups. */
    static boolean isState(byte[] key) {
        return STATE.stream().anyMatch(each -> Arrays.equals(each, key))
                || STATE_PREFIXES.stream().anyMatch(prefix -> startsWith(prefix, key));
    }

    /** Whether the record is about messages to people. */
    static boolean isOfMessages(byte[] key) {
        return Arrays.equals(MESSAGE_PROGRESS, key) || startsWith(MESSAGES, key) || startsWith(ANNOUNCEMENTS, key);
    }

    static boolean startsWith(byte[] prefix, byte[] key) {
        return key.length >= prefix.length && Arrays.equals(prefix, Arrays.copyOf(key, prefix.length));
    }

    /** The key for a term's first index in the log. */
    static byte[] term(long term) {
        return numbered(TERMS, term);
    }

    /** The key for the members of the entry at {@code index}; 0 for the founders. */
    static byte[] members(long index) {
        return numbered(MEMBERS, index);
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

    private static byte[] text(String key) {
        return key.getBytes(StandardCharsets.US_ASCII);
    }
}
