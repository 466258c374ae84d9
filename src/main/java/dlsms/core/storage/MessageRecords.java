package dlsms.core.storage;

import dlsms.core.codec.MessageCodec;
import dlsms.core.model.Announcement;
import dlsms.core.model.EmailedEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.state.MessageQueue;
import dlsms.wire.command.AnnouncementRecord;
import dlsms.wire.command.EmailedEntryRecord;
import dlsms.wire.command.MessageProgressRecord;
import dlsms.wire.command.MessageRecord;
import dlsms.wire.command.WebhookRecords;
import java.nio.charset.StandardCharsets;

/** Stores outgoing messages (emails, push notifications and webhooks), each under its id. */
public final class MessageRecords {

    private MessageRecords() {}

    static void put(RocksBatch batch, LibraryEvent.MessagesChanged event) {
        event.progress()
                .ifPresent(progress ->
                        batch.put(ColumnFamily.META, MetaKey.MESSAGE_PROGRESS, MessageCodec.encode(progress)));
        event.webhooks()
                .ifPresent(webhooks -> batch.put(ColumnFamily.META, MetaKey.WEBHOOKS, MessageCodec.encode(webhooks)));
        event.removed().forEach(id -> batch.delete(ColumnFamily.META, key(id)));
        event.put().forEach(message -> batch.put(ColumnFamily.META, key(message.id()), MessageCodec.encode(message)));
        event.announcements().forEach(each -> batch.put(ColumnFamily.META, key(each), MessageCodec.encode(each)));
        event.removedEntries().forEach(each -> batch.delete(ColumnFamily.META, key(each)));
        event.putEntries().forEach(each -> batch.put(ColumnFamily.META, key(each.key()), MessageCodec.encode(each)));
    }

    private static byte[] key(EmailedEntry.Key entry) {
        String prefix = new String(MetaKey.EMAILED_ENTRIES, StandardCharsets.US_ASCII);
        return (prefix + entry.user().value() + "/" + entry.stay().value()).getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] key(Announcement announcement) {
        return (new String(MetaKey.ANNOUNCEMENTS, StandardCharsets.US_ASCII) + announcement.storageKey())
                .getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] key(String id) {
        return (new String(MetaKey.MESSAGES, StandardCharsets.US_ASCII) + id).getBytes(StandardCharsets.UTF_8);
    }

    static void load(RocksDatabase database, MessageQueue queue) {
        try (Cursor cursor = database.cursor(ColumnFamily.META).seek(MetaKey.MESSAGES)) {
            while (cursor.isAtKeyWithPrefix(MetaKey.MESSAGES)) {
                queue.restore(MessageCodec.decode(parseMessage(cursor.key(), cursor.value())));
                cursor.next();
            }
        }
        try (Cursor cursor = database.cursor(ColumnFamily.META).seek(MetaKey.ANNOUNCEMENTS)) {
            while (cursor.isAtKeyWithPrefix(MetaKey.ANNOUNCEMENTS)) {
                queue.restore(MessageCodec.decode(parseAnnouncement(cursor.key(), cursor.value())));
                cursor.next();
            }
        }
        try (Cursor cursor = database.cursor(ColumnFamily.META).seek(MetaKey.EMAILED_ENTRIES)) {
            while (cursor.isAtKeyWithPrefix(MetaKey.EMAILED_ENTRIES)) {
                queue.emailedEntries().put(MessageCodec.decode(parseEmailedEntry(cursor.key(), cursor.value())));
                cursor.next();
            }
        }
        database.get(ColumnFamily.META, MetaKey.WEBHOOKS)
                .map(MessageRecords::webhooks)
                .map(MessageCodec::decode)
                .ifPresent(queue::restore);
        database.get(ColumnFamily.META, MetaKey.MESSAGE_PROGRESS)
                .map(MessageRecords::parseProgress)
                .map(MessageCodec::decode)
                .ifPresent(queue::restore);
    }

    static MessageRecord parseMessage(byte[] key, byte[] record) {
        return Frame.unwrap(ColumnFamily.META, key, record, MessageRecord.parser());
    }

    static AnnouncementRecord parseAnnouncement(byte[] key, byte[] record) {
        return Frame.unwrap(ColumnFamily.META, key, record, AnnouncementRecord.parser());
    }

    static EmailedEntryRecord parseEmailedEntry(byte[] key, byte[] record) {
        return Frame.unwrap(ColumnFamily.META, key, record, EmailedEntryRecord.parser());
    }

    public static WebhookRecords webhooks(byte[] record) {
        return Frame.unwrap(ColumnFamily.META, MetaKey.WEBHOOKS, record, WebhookRecords.parser());
    }

    static MessageProgressRecord parseProgress(byte[] record) {
        return Frame.unwrap(ColumnFamily.META, MetaKey.MESSAGE_PROGRESS, record, MessageProgressRecord.parser());
    }
}
