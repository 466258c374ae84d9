package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/** Stores a {@link LogSummary} as records in {@link ColumnFamily#META}, so that startup needn't read the log. */
final class LogSummaryRecords {

    private LogSummaryRecords() {}

    /** @throws CorruptDataException if the records are inconsistent or don't match the log */
    static LogSummary read(RocksFolder database) {
        LogBase base = database.get(ColumnFamily.META, MetaKey.BASE)
                .map(MetaRecords::decodeBase)
                .orElse(LogBase.NONE);
        var summary =
                new LogSummary(base, readLastIndex(database, base), readTerms(database), readMemberships(database));
        summary.validate();
        return summary;
    }

    private static long readLastIndex(RocksFolder database, LogBase base) {
        try (Cursor cursor = database.cursor(ColumnFamily.LOG).seekToFirst()) {
            if (!cursor.isValid()) {
                return base.index();
            }
            long firstIndex = BigEndianKeys.decodeIndex(ColumnFamily.LOG, cursor.key());
            if (firstIndex != base.index() + 1) {
                throw new CorruptDataException(
                        "the log begins at entry " + firstIndex + ", expected " + (base.index() + 1));
            }
            return cursor.seekToLast().isValid()
                    ? BigEndianKeys.decodeIndex(ColumnFamily.LOG, cursor.key())
                    : base.index();
        }
    }

    private static List<LogPosition> readTerms(RocksFolder database) {
        var terms = new ArrayList<LogPosition>();
        try (Cursor cursor = database.cursor(ColumnFamily.META).seek(MetaKey.TERMS)) {
            while (cursor.isAtKeyWithPrefix(MetaKey.TERMS)) {
                byte[] key = cursor.key();
                terms.add(new LogPosition(
                        MetaKey.number(MetaKey.TERMS, key), MetaRecords.decodeNumber(key, cursor.value())));
                cursor.next();
            }
        }
        return List.copyOf(terms);
    }

    private static List<MembershipAt> readMemberships(RocksFolder database) {
        var memberships = new ArrayList<MembershipAt>();
        try (Cursor cursor = database.cursor(ColumnFamily.META).seek(MetaKey.MEMBERS)) {
            while (cursor.isAtKeyWithPrefix(MetaKey.MEMBERS)) {
                byte[] key = cursor.key();
                long index = MetaKey.number(MetaKey.MEMBERS, key);
                memberships.add(new MembershipAt(index, decode(key, cursor.value())));
                cursor.next();
            }
        }
        return List.copyOf(memberships);
    }

    static Membership decode(byte[] key, byte[] record) {
        ByteBuffer payload = Frame.verifyAndGetPayload(ColumnFamily.META, key, record);
        byte[] text = new byte[payload.remaining()];
        payload.get(text);
        try {
            return Membership.decode(text);
        } catch (IllegalArgumentException e) {
            throw new CorruptDataException("the members can't be decoded: " + e.getMessage(), e);
        }
    }

    /** Writes the differences between two summaries. */
    static void put(RocksBatch batch, LogSummary before, LogSummary after) {
        if (!after.base().equals(before.base())) {
            batch.put(ColumnFamily.META, MetaKey.BASE, MetaRecords.encode(after.base()));
        }
        if (after.termStarts() != before.termStarts()) {
            difference(before.termStarts(), after.termStarts())
                    .forEach(termStart -> batch.delete(ColumnFamily.META, MetaKey.term(termStart.term())));
            difference(after.termStarts(), before.termStarts()).forEach(termStart -> putTerm(batch, termStart));
        }
        if (after.memberships() != before.memberships()) {
            difference(before.memberships(), after.memberships())
                    .forEach(each -> batch.delete(ColumnFamily.META, MetaKey.members(each.index())));
            difference(after.memberships(), before.memberships()).forEach(each -> putMembership(batch, each));
        }
    }

    /** Returns the elements that are in {@code from} but not in {@code to}. */
    private static <T> List<T> difference(List<T> from, List<T> to) {
        var excluded = new HashSet<>(to);
        return from.stream().filter(each -> !excluded.contains(each)).toList();
    }

    private static void putTerm(RocksBatch batch, LogPosition termStart) {
        byte[] key = MetaKey.term(termStart.term());
        batch.put(ColumnFamily.META, key, MetaRecords.encodeNumber(key, termStart.index()));
    }

    private static void putMembership(RocksBatch batch, MembershipAt members) {
        byte[] key = MetaKey.members(members.index());
        batch.put(ColumnFamily.META, key, Frame.wrap(key, members.membership().encode()));
    }
}
