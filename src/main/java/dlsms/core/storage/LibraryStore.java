package dlsms.core.storage;

import com.google.protobuf.UnsafeByteOperations;
import dlsms.core.codec.ChangeCodec;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.PictureCodec;
import dlsms.core.codec.RecordCodec;
import dlsms.core.codec.ReservationCodec;
import dlsms.core.codec.UserCodec;
import dlsms.core.codec.ValueCodec;
import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.Cause;
import dlsms.core.model.Cluster;
import dlsms.core.model.DayTotals;
import dlsms.core.model.HistoryQuery;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Picture;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import dlsms.engine.raft.LogPosition;
import dlsms.wire.command.ClusterRecord;
import dlsms.wire.command.Event;
import dlsms.wire.command.PictureContent;
import dlsms.wire.command.RequestRecord;
import dlsms.wire.command.ReservationRecord;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The state in RocksDB. Live records are loaded once at startup and written through. History is read on demand. */
public final class LibraryStore implements LibraryRecords, StoredHistory {

    /** The number of log entries whose events are kept: 90 s at 11,000 entries per second. */
    public static final long OUTBOX_ENTRIES_MAX = 1_000_000;

    /** The maximum uncompressed size of the events that are kept. */
    public static final long OUTBOX_BYTES_MAX = 256L << 20;

    private final RocksDatabase database;
    private final PastRecords pastRecords;
    private final TotalsRecords totals;
    private final OutboxWriter outbox;
    private final TrimmedFamily requests;
    private final HistoryScrubber scrubber;
    private volatile HistoryBlockIndex blockIndex = new HistoryBlockIndex();

    /** What the batch that is being built changes in {@link #blockIndex}, once it is written. */
    private final List<Runnable> indexUpdates = new ArrayList<>();

    /**
     * Creates a store on an open database. Reads only the start positions of the outbox and the remembered requests.
     */
    public LibraryStore(RocksDatabase database) {
        this(database, OutboxLimits.DEFAULT);
    }

    LibraryStore(RocksDatabase database, OutboxLimits outboxLimits) {
        this.database = database;
        this.pastRecords = new PastRecords(database);
        this.totals = new TotalsRecords(database);
        this.outbox = new OutboxWriter(database, outboxLimits);
        this.requests = new TrimmedFamily(database, ColumnFamily.REQUESTS);
        this.scrubber = new HistoryScrubber(database, outbox);
    }

    @Override
    public AppliedState load(LibraryState state) {
        blockIndex = new HistoryBlockIndex(); // a snapshot may have replaced the history

        database.get(ColumnFamily.META, MetaKey.CLUSTER)
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.CLUSTER, record, ClusterRecord.parser()))
                .map(ValueCodec::decode)
                .ifPresent(state::restore);
        try {
            RecordKind.ALL.forEach(kind -> forEachRecord(kind, state::restore));
        } catch (IllegalStateException e) {
            throw new CorruptDataException("the state contradicts itself: " + e.getMessage(), e);
        }
        MessageRecords.load(database, state.messages());
        AppliedState appliedState = database.withFolder(AppliedRecords::read);
        state.restore(appliedState.lastIds());
        state.restore(appliedState.retention());
        state.restore(appliedState.level());
        state.restore(appliedState.upgradeHold());
        state.recordOutageEnd(appliedState.outageEnd());
        state.restoreLastReservationBelowLevelThree(appliedState.lastReservationBelowLevelThree());
        if (state.users().size() - state.accounts().erasedCount()
                < appliedState.lastIds().user()) {
            scrubber.schedule();
        }
        return appliedState;
    }

    @Override
    public void loadRequests(RequestConsumer requestConsumer) {
        try (Cursor cursor = database.cursor(ColumnFamily.REQUESTS).seekToFirst()) {
            while (cursor.isValid()) {
                var request = RequestLookupFields.decode(cursor.key(), cursor.value());
                requestConsumer.accept(request.idHash(), request.index(), request.stampMicros());
                cursor.next();
            }
        }
    }

    private void forEachRecord(RecordKind<?, ?> kind, Consumer<StateRecord> consumer) {
        try (Cursor cursor = database.cursor(kind.family()).seek(kind.prefix())) {
            while (cursor.isAtKeyWithPrefix(kind.prefix())) {
                consumer.accept(kind.read(cursor.key(), cursor.value()));
                cursor.next();
            }
        }
    }

    @Override
    public Optional<RememberedRequest> readRequest(long index) {
        byte[] key = BigEndianKeys.ofIndex(index);
        return database.get(ColumnFamily.REQUESTS, key)
                .map(record -> Frame.unwrap(ColumnFamily.REQUESTS, key, record, RequestRecord.parser()))
                .map(LibraryStore::decode);
    }

    @Override
    public void write(StateChange change) {
        RocksBatch batch = database.batch();
        indexUpdates.clear();
        change.events().forEach(entry -> put(batch, entry));
        change.messages().forEach(event -> MessageRecords.put(batch, event));
        change.evictedReservations()
                .forEach(reservation -> moveToHistory(batch, reservation, ReservationCodec.encode(reservation)));
        change.requests().forEach(request -> put(batch, request));
        change.pictures()
                .forEach((hash, content) -> content.ifPresentOrElse(
                        stored -> batch.put(ColumnFamily.META, MetaKey.picture(hash), PictureCodec.encode(stored)),
                        () -> batch.delete(ColumnFamily.META, MetaKey.picture(hash))));
        change.calendarChanges().forEach((key, time) -> CalendarChangeRecords.put(batch, key, time));
        batch.put(ColumnFamily.META, MetaKey.APPLIED, AppliedRecords.encodeFramed(change.applied()));
        if (!change.totals().isEmpty()) {
            totals.add(batch, change.totals());
        }
        change.availabilityChanges().forEach(each -> AvailabilityRecords.put(batch, each));
        Instant retentionCutoff = change.applied().retention().names().droppedBefore();
        outbox.dropBefore(batch, Micros.of(retentionCutoff));
        outbox.write(batch, change.events(), change.applied().position().index());
        requests.trim(batch, change.requestsKeptFrom(), retentionCutoff);
        database.write(batch);
        indexUpdates.forEach(Runnable::run);
    }

    // Writes the records that the events changed. This runs on every node for every reservation, so it reuses the
    // encodings made for the outbox.
    private void put(RocksBatch batch, StateChange.EntryEvents entry) {
        for (int i = 0; i < entry.events().size(); i++) {
            put(batch, entry.events().get(i), entry.record().getEvents(i));
        }
    }

    private void put(RocksBatch batch, LibraryEvent event, Event encoded) {
        event.recordChange().ifPresent(changed -> put(batch, changed, encoded));
        switch (event) {
            case LibraryEvent.ClusterInitialized(Cluster cluster) ->
                batch.put(ColumnFamily.META, MetaKey.CLUSTER, ValueCodec.encode(cluster)); // including its secret
            case LibraryEvent.HistoryDropped(List<Reservation> dropped, int next) ->
                dropped.forEach(reservation -> delete(batch, reservation));
            case NameRetentionEvent.NamesDropped dropped -> {
                dropped.records().forEach(reservation -> delete(batch, reservation));
                dropped.waitlist()
                        .forEach(id -> batch.delete(ColumnFamily.WAITLIST, RecordKind.WAITLIST_ENTRY.key(id.value())));
            }
            case NameRetentionEvent other -> {} // written with the applied state, or with the totals
            case LibraryEvent.Changed changed -> {} // already written
            case LibraryEvent.WaiterNotified notified -> {} // already written
            case LibraryEvent.RetentionSet set -> {} // written with the applied state
            case LibraryEvent.LevelRaised raised -> {} // written with the applied state
            case LibraryEvent.TimeSetBack back -> {} // written with the applied state
            case LibraryEvent.OperationExecuted executed -> {}
            case LibraryEvent.MessagesChanged other -> {} // written separately, by MessageRecords
        }
    }

    private void put(RocksBatch batch, LibraryEvent.Changed changed, Event encoded) {
        StateRecord record = changed.record();
        ColumnFamily family = RecordKind.of(record).family();
        byte[] key = RecordKind.of(record).key(record.number());
        if (changed.cause() == Cause.USER_ERASED) {
            scrubber.schedule();
        }
        if (changed.after().isEmpty()) {
            if (record instanceof Reservation deleted) {
                delete(batch, deleted);
            } else {
                batch.delete(family, key);
            }
            return;
        }
        switch (record) {
            case User user -> batch.put(family, key, UserCodec.encode(user)); // including the password hash
            case Seat seat -> batch.put(family, key, RecordCodec.encode(seat)); // including its report's description
            case Reservation ended
            when !ended.status().occupiesSeat() ->
                moveToHistory(batch, ended, (ReservationRecord) ChangeCodec.recordAfter(encoded));
            default -> batch.put(family, key, ChangeCodec.recordAfter(encoded));
        }
    }

    private void moveToHistory(RocksBatch batch, Reservation reservation, ReservationRecord encoded) {
        indexUpdates.add(() -> blockIndex.add(reservation));
        pastRecords.moveToHistory(batch, encoded);
    }

    private void delete(RocksBatch batch, Reservation reservation) {
        indexUpdates.add(() -> blockIndex.remove(reservation));
        pastRecords.delete(batch, reservation);
    }

    private static void put(RocksBatch batch, RememberedRequest request) {
        batch.put(
                ColumnFamily.REQUESTS, BigEndianKeys.ofIndex(request.position().index()), encode(request));
    }

    @Override
    public Optional<Reservation> past(ReservationId id) {
        return database.readOrReportCorruption(() -> pastRecords.find(id));
    }

    @Override
    public List<Reservation> pastOf(UserId user, int max) {
        return database.readOrReportCorruption(() -> pastRecords.findByUser(user, max));
    }

    @Override
    public List<Reservation> readPastWithPersonalInput(UserId user) {
        return database.readOrReportCorruption(() -> pastRecords.findWithPersonalInput(user));
    }

    @Override
    public List<AvailabilityChange> availabilityChanges(int subject) {
        return database.readOrReportCorruption(() -> AvailabilityRecords.find(database, subject));
    }

    @Override
    public Optional<Picture.Content> picture(String hash) {
        byte[] key = MetaKey.picture(hash);
        return database.readOrReportCorruption(() -> database.get(ColumnFamily.META, key)
                .map(record -> Frame.unwrap(ColumnFamily.META, key, record, PictureContent.parser()))
                .map(PictureCodec::decode));
    }

    @Override
    public Map<Long, Instant> calendarChanges() {
        return CalendarChangeRecords.load(database);
    }

    @Override
    public StoredHistory history() {
        return this;
    }

    @Override
    public List<Reservation> pastBetween(ReservationId first, ReservationId last) {
        return database.readOrReportCorruption(() -> pastRecords.findBetween(first, last));
    }

    @Override
    public boolean search(HistoryQuery query, Consumer<Reservation> consumer) {
        return summarize(
                query,
                found -> pastRecords
                        .find(new UserId(found.user()), new ReservationId(found.id()))
                        .ifPresent(consumer));
    }

    @Override
    public boolean summarize(HistoryQuery query, SummaryConsumer consumer) {
        return database.readOrReportCorruption(() -> blockIndex.search(pastRecords::forEachBetween, query, consumer));
    }

    @Override
    public List<Reservation> invitationsOf(UserId guest, int newestId, int max) {
        return database.readOrReportCorruption(
                () -> blockIndex.findInvitations(pastRecords::forEachBetween, guest, newestId).stream()
                        .flatMap(id -> pastRecords.find(id).stream())
                        .filter(past -> past.party().findGuest(guest).isPresent())
                        .limit(max)
                        .toList());
    }

    @Override
    public List<DayTotals> totals(String branch, LocalDate first, LocalDate last) {
        return database.readOrReportCorruption(() -> totals.find(branch, first, last));
    }

    @Override
    public boolean hasEventsBefore(Instant moment) {
        return new Outbox(database)
                .after(0, 1, 1).entries().stream()
                        .anyMatch(entry -> entry.stamp().isBefore(moment));
    }

    @Override
    public void scrubHistory() {
        scrubber.step();
    }

    @Override
    public long scrubbedErasureIndex() {
        return scrubber.scrubbedErasureIndex();
    }

    @Override
    public boolean purge(long logIndex) {
        long baseIndex = database.get(ColumnFamily.META, MetaKey.BASE)
                .map(record -> MetaRecords.decodeBase(record).index())
                .orElse(0L);
        if (baseIndex < logIndex || database.withFolder(RocksFolder::openSnapshotCount) > 0) {
            return false;
        }
        database.purge();
        return true;
    }

    private static RequestRecord encode(RememberedRequest request) {
        return RequestRecord.newBuilder()
                .setActorUserId(request.actor().value())
                .setRequestId(request.requestId())
                .setCommandHash(UnsafeByteOperations.unsafeWrap(request.commandHash()))
                .setAnswer(UnsafeByteOperations.unsafeWrap(request.answer()))
                .setIndex(request.position().index())
                .setTerm(request.position().term())
                .setStamp(request.stampMicros())
                .setIdHash(request.idHash())
                .build();
    }

    private static RememberedRequest decode(RequestRecord record) {
        return new RememberedRequest(
                new UserId(record.getActorUserId()),
                record.getRequestId(),
                record.getIdHash(),
                record.getCommandHash().toByteArray(),
                record.getAnswer().toByteArray(),
                new LogPosition(record.getTerm(), record.getIndex()),
                record.getStamp());
    }
}
