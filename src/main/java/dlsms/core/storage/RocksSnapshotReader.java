package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.port.SnapshotReader;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.SnapshotMeta;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Reads a snapshot of the state chunk by chunk and remembers where each chunk begins. The database can be closed or
 * reopened while the reader is open, but any later use of the reader throws an exception. Not thread-safe.
 */
final class RocksSnapshotReader implements SnapshotReader {

    private static final byte[] FIRST_KEY = {};

    private final ReadView view;
    private final SnapshotMeta meta;
    private Optional<ErasedRecordFilter> filter = Optional.empty();

    // The start position of each chunk read so far, plus that of the next chunk. The last position may be the end of
    // the state.
    private final List<Position> chunkStarts = new ArrayList<>();

    /**
     * A position in the state: byte {@code offset} of the record at {@code key}, or the beginning of the next record if
     * that key doesn't exist.
     */
    private record Position(int family, byte[] key, int offset) {

        boolean isEnd() {
            return family == ColumnFamily.STATE.size();
        }

        Position nextFamily() {
            return new Position(family + 1, FIRST_KEY, 0);
        }
    }

    private RocksSnapshotReader(ReadView view, SnapshotMeta meta) {
        this.view = view;
        this.meta = meta;
        chunkStarts.add(new Position(0, FIRST_KEY, 0));
    }

    static RocksSnapshotReader open(RocksDatabase database) {
        return database.readOrReportCorruption(() -> openWithRetries(database));
    }

    /** Makes the reader leave out erased users' personal data. Must be called before the first chunk is read. */
    RocksSnapshotReader withoutErasedData() {
        filter = Optional.of(new ErasedRecordFilter(key -> view.get(ColumnFamily.USERS, key)));
        return this;
    }

    private static RocksSnapshotReader openWithRetries(RocksDatabase database) {
        // The last applied entry may be compacted between opening the snapshot and reading the log. If so, retry with a
        // newer snapshot.
        Optional<RocksSnapshotReader> reader = Optional.empty();
        for (int tries = 0; reader.isEmpty() && tries < 10; tries++) {
            reader = tryOpen(ReadView.open(database));
        }
        return reader.orElseThrow(
                () -> new CorruptDataException("the log has neither the last entry applied nor a base there"));
    }

    private static Optional<RocksSnapshotReader> tryOpen(ReadView view) {
        Optional<RocksSnapshotReader> reader = Optional.empty();
        try {
            reader = readBase(view)
                    .map(base -> new SnapshotMeta(new SecureRandom().nextLong(), base, readMembership(view, base)))
                    .map(meta -> new RocksSnapshotReader(view, meta));
        } finally {
            if (reader.isEmpty()) {
                view.close();
            }
        }
        return reader;
    }

    private static Optional<LogBase> readBase(ReadView view) {
        LogPosition appliedPosition = AppliedRecords.decode(view.get(ColumnFamily.META, MetaKey.APPLIED))
                .position();
        LogBase base = view.get(ColumnFamily.META, MetaKey.BASE)
                .map(MetaRecords::decodeBase)
                .orElse(LogBase.NONE);
        if (base.position().equals(appliedPosition)) {
            return Optional.of(base);
        }
        byte[] key = BigEndianKeys.ofIndex(appliedPosition.index());
        return view.get(ColumnFamily.LOG, key)
                .map(record -> LogRecord.decode(key, record))
                .map(entry -> new LogBase(entry.position(), entry.chain()));
    }

    private static MembershipAt readMembership(ReadView view, LogBase base) {
        return view.withCursor(
                ColumnFamily.META, cursor -> readMembership(cursor.seekAtOrBefore(MetaKey.members(base.index()))));
    }

    private static MembershipAt readMembership(Cursor cursor) {
        if (!cursor.isAtKeyWithPrefix(MetaKey.MEMBERS)) {
            return new MembershipAt(0, Membership.NONE);
        }
        byte[] key = cursor.key();
        return new MembershipAt(MetaKey.number(MetaKey.MEMBERS, key), LogSummaryRecords.decode(key, cursor.value()));
    }

    @Override
    public SnapshotMeta meta() {
        return meta;
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalArgumentException if the previous chunk has not been read yet
     * @throws IllegalStateException if the database was closed or reopened
     * @throws CorruptDataException if a record can't be read; it is not sent
     */
    @Override
    public Optional<byte[]> chunk(long number) {
        if (number < 0 || number >= chunkStarts.size()) {
            throw new IllegalArgumentException("chunk " + number + ", though " + chunkStarts.size() + " begin");
        }
        Position start = chunkStarts.get((int) number);
        if (start.isEnd()) {
            return Optional.empty();
        }
        var writer = new SnapshotChunk.Writer(meta.id(), number);
        Position end = fillChunk(writer, start);
        if (number == chunkStarts.size() - 1) {
            chunkStarts.add(end);
        }
        return Optional.of(writer.bytes());
    }

    private Position fillChunk(SnapshotChunk.Writer writer, Position start) {
        Position position = start;
        while (!position.isEnd()) {
            Optional<Position> resumePosition = fillFromFamily(writer, position);
            if (resumePosition.isPresent()) {
                return resumePosition.get();
            }
            position = position.nextFamily();
        }
        return position;
    }

    /**
     * Fills the chunk from one column family. Returns the position at which the chunk became full; empty if the family
     * ended first.
     */
    private Optional<Position> fillFromFamily(SnapshotChunk.Writer writer, Position start) {
        return view.withCursor(
                ColumnFamily.STATE.get(start.family()), cursor -> fillChunk(writer, start, cursor.seek(start.key())));
    }

    private Optional<Position> fillChunk(SnapshotChunk.Writer writer, Position start, Cursor cursor) {
        ColumnFamily family = ColumnFamily.STATE.get(start.family());
        for (; cursor.isValid(); cursor.next()) {
            byte[] key = cursor.key();
            if (!family.isState(key)) {
                continue;
            }
            byte[] stored = cursor.value();
            byte[] record = filter.map(each -> each.apply(family, key, stored)).orElse(stored);
            int from = Arrays.equals(key, start.key()) ? start.offset() : 0;
            if (from == 0) {
                Frame.verifyAndGetPayload(family, key, record);
            }
            int bytesAdded = writer.add(family, key, record, from);
            if (from + bytesAdded < record.length) {
                return Optional.of(new Position(start.family(), key, from + bytesAdded));
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        view.close();
    }
}
