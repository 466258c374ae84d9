package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.MessageCodec;
import dlsms.wire.command.ClusterRecord;
import dlsms.wire.command.PictureContent;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Verifies the records in {@link ColumnFamily#META}: each must be readable, and the required ones must exist. Not
 * thread-safe.
 */
final class MetaVerification {

    private final RocksFolder folder;
    private final Findings findings;

    MetaVerification(RocksFolder folder, Findings findings) {
        this.folder = folder;
        this.findings = findings;
    }

    void look() {
        try (Cursor cursor = folder.cursor(ColumnFamily.META).first()) {
            for (; cursor.valid(); cursor.next()) {
                byte[] key = cursor.key();
                byte[] record = cursor.value();
                findings.count("records.meta");
                findings.checking(ColumnFamily.META, key, () -> read(key, record));
            }
        } catch (CorruptDataException e) {
            findings.problem(ColumnFamily.META.label(), "", e.getMessage());
        }
        require(MetaKey.IDENTITY, "whose folder this is");
    }

    private void require(byte[] key, String what) {
        findings.checking(ColumnFamily.META, key, () -> {
            if (folder.get(ColumnFamily.META, key).isEmpty()) {
                throw new CorruptDataException(what + " is not said");
            }
        });
    }

    private void read(byte[] key, byte[] record) {
        if (is(MetaKey.HARD_STATE, key)) {
            findings.number("term", MetaRecords.hardState(record).term());
        } else if (is(MetaKey.BASE, key)) {
            findings.number("log.base", MetaRecords.base(record).index());
        } else if (is(MetaKey.APPLIED, key)) {
            findings.number("applied", AppliedRecords.read(folder).position().index());
        } else if (is(MetaKey.OUTBOX, key)) {
            findings.number("outbox.completeAfter", OutboxExtent.decode(record).completeAfter());
        } else if (is(MetaKey.CLUSTER, key)) {
            Frame.unwrap(ColumnFamily.META, key, record, ClusterRecord.parser());
        } else if (is(MetaKey.DISK, key) || is(MetaKey.PROBE, key)) {
            MetaRecords.number(key, record);
        } else if (is(MetaKey.STAGING, key)) {
            StagingRecord.decode(record);
        } else if (MetaKey.startsWith(MetaKey.TERMS, key)) {
            MetaKey.number(MetaKey.TERMS, key);
            MetaRecords.number(key, record);
        } else if (MetaKey.startsWith(MetaKey.CALENDAR_CHANGES, key)) {
            MetaKey.number(MetaKey.CALENDAR_CHANGES, key);
            MetaRecords.number(key, record);
        } else if (MetaKey.startsWith(MetaKey.MEMBERS, key)) {
            MetaKey.number(MetaKey.MEMBERS, key);
            LogOutlineRecords.decode(key, record);
        } else if (is(MetaKey.IDENTITY, key)) {
            MetaRecords.text(key, record);
        } else if (is(MetaKey.MESSAGE_PROGRESS, key)) {
            MessageCodec.decode(MessageRecords.progress(record));
        } else if (MetaKey.startsWith(MetaKey.PICTURES, key)) {
            Frame.unwrap(ColumnFamily.META, key, record, PictureContent.parser());
            findings.count("pictures");
        } else if (is(MetaKey.WEBHOOKS, key)) {
            MessageCodec.decode(MessageRecords.webhooks(record));
        } else if (MetaKey.startsWith(MetaKey.MESSAGES, key)) {
            MessageCodec.decode(MessageRecords.message(key, record));
        } else if (MetaKey.startsWith(MetaKey.ANNOUNCEMENTS, key)) {
            MessageCodec.decode(MessageRecords.announcement(key, record));
        } else {
            RecordKind.inMeta(key).orElseThrow(() -> unknown(key)).read(key, record);
        }
    }

    private static CorruptDataException unknown(byte[] key) {
        return new CorruptDataException("a record that nobody knows: " + new String(key, StandardCharsets.US_ASCII));
    }

    private static boolean is(byte[] known, byte[] key) {
        return Arrays.equals(known, key);
    }
}
