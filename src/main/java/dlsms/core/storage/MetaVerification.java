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
    private final VerificationFindings findings;

    MetaVerification(RocksFolder folder, VerificationFindings findings) {
        this.folder = folder;
        this.findings = findings;
    }

    void verify() {
        try (Cursor cursor = folder.cursor(ColumnFamily.META).seekToFirst()) {
            for (; cursor.isValid(); cursor.next()) {
                byte[] key = cursor.key();
                byte[] record = cursor.value();
                findings.increment("records.meta");
                findings.runCheck(ColumnFamily.META, key, () -> verifyRecord(key, record));
            }
        } catch (CorruptDataException e) {
            findings.addProblem(ColumnFamily.META.label(), "", e.getMessage());
        }
        requireRecord(MetaKey.IDENTITY, "whose folder this is");
    }

    private void requireRecord(byte[] key, String description) {
        findings.runCheck(ColumnFamily.META, key, () -> {
            if (folder.get(ColumnFamily.META, key).isEmpty()) {
                throw new CorruptDataException(description + " is not said");
            }
        });
    }

    private void verifyRecord(byte[] key, byte[] record) {
        if (matches(MetaKey.HARD_STATE, key)) {
            findings.setCount("term", MetaRecords.decodeHardState(record).term());
        } else if (matches(MetaKey.BASE, key)) {
            findings.setCount("log.base", MetaRecords.decodeBase(record).index());
        } else if (matches(MetaKey.APPLIED, key)) {
            findings.setCount("applied", AppliedRecords.read(folder).position().index());
        } else if (matches(MetaKey.OUTBOX, key)) {
            findings.setCount(
                    "outbox.completeAfter", OutboxExtent.decode(record).completeAfter());
        } else if (matches(MetaKey.CLUSTER, key)) {
            Frame.unwrap(ColumnFamily.META, key, record, ClusterRecord.parser());
        } else if (matches(MetaKey.DISK, key) || matches(MetaKey.PROBE, key)) {
            MetaRecords.decodeNumber(key, record);
        } else if (matches(MetaKey.STAGING, key)) {
            StagingRecord.decode(record);
        } else if (MetaKey.startsWith(MetaKey.TERMS, key)) {
            MetaKey.number(MetaKey.TERMS, key);
            MetaRecords.decodeNumber(key, record);
        } else if (MetaKey.startsWith(MetaKey.CALENDAR_CHANGES, key)) {
            MetaKey.number(MetaKey.CALENDAR_CHANGES, key);
            MetaRecords.decodeNumber(key, record);
        } else if (MetaKey.startsWith(MetaKey.MEMBERS, key)) {
            MetaKey.number(MetaKey.MEMBERS, key);
            LogSummaryRecords.decode(key, record);
        } else if (matches(MetaKey.IDENTITY, key)) {
            MetaRecords.decodeText(key, record);
        } else if (matches(MetaKey.MESSAGE_PROGRESS, key)) {
            MessageCodec.decode(MessageRecords.parseProgress(record));
        } else if (MetaKey.startsWith(MetaKey.PICTURES, key)) {
            Frame.unwrap(ColumnFamily.META, key, record, PictureContent.parser());
            findings.increment("pictures");
        } else if (matches(MetaKey.WEBHOOKS, key)) {
            MessageCodec.decode(MessageRecords.webhooks(record));
        } else if (MetaKey.startsWith(MetaKey.MESSAGES, key)) {
            MessageCodec.decode(MessageRecords.parseMessage(key, record));
        } else if (MetaKey.startsWith(MetaKey.ANNOUNCEMENTS, key)) {
            MessageCodec.decode(MessageRecords.parseAnnouncement(key, record));
        } else if (MetaKey.startsWith(MetaKey.EMAILED_ENTRIES, key)) {
            MessageCodec.decode(MessageRecords.parseEmailedEntry(key, record));
        } else {
            RecordKind.findByMetaKey(key)
                    .orElseThrow(() -> unknownKeyException(key))
                    .read(key, record);
        }
    }

    private static CorruptDataException unknownKeyException(byte[] key) {
        return new CorruptDataException("a record that nobody knows: " + new String(key, StandardCharsets.US_ASCII));
    }

    private static boolean matches(byte[] expectedKey, byte[] key) {
        return Arrays.equals(expectedKey, key);
    }
}
