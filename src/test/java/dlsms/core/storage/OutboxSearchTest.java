package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Reservation;
import dlsms.core.rules.AllocatedBytes;
import dlsms.engine.raft.NodeId;
import dlsms.integration.projection.AuditQuery;
import dlsms.integration.projection.OutboxSearch;
import dlsms.integration.projection.SearchWords;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a search reads the outbox backwards and no further than needed. Work is measured in allocated bytes. */
@Tier.Release
class OutboxSearchTest {

    private static final int SMALL_ENTRIES = 10;
    private static final int ENTRIES = 300;
    private static final int LARGE_BYTES = 50_000;

    private RocksDatabase database;
    private LibraryStore records;
    private OutboxSearch search;

    /** Gives every second log entry an event. The large events are as large as those of an import. */
    @BeforeEach
    void fill(@TempDir Path folder) {
        database = new RocksDatabase(folder, new NodeId("n1"));
        search = new OutboxSearch(new Outbox(database));
        records = new LibraryStore(database);
        for (long number = 1; number <= ENTRIES; number++) {
            var event =
                    new LibraryEvent.OperationExecuted("x".repeat(number <= SMALL_ENTRIES ? 1 : LARGE_BYTES), "done");
            records.write(LibraryRecordsContract.change(2 * number, List.of(event)));
        }
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void searchReturnsEachEntryOnceNewestFirst() {
        var all = LongStream.rangeClosed(1, ENTRIES)
                .map(number -> 2 * number)
                .boxed()
                .toList();

        assertThat(indexesBefore(2 * ENTRIES + 1, 1_000)).isEqualTo(all.reversed());
        assertThat(indexesBefore(8, 1_000)).containsExactly(6L, 4L, 2L);
        assertThat(indexesBefore(8, 2)).containsExactly(6L, 4L);
        assertThat(indexesBefore(2, 1_000)).isEmpty();
        assertThat(indexesBefore(-1, 1_000))
                .as("a page token that nobody was given")
                .isEmpty();
    }

    @Test
    void searchFromAnOlderPositionDoesNotReadLaterEntries() {
        assertThat(bytesToFind(2 * SMALL_ENTRIES, 50)).isLessThan(bytesToFind(2 * ENTRIES, ENTRIES) / 20);
    }

    @Test
    void searchWithASmallLimitReadsFewEntries() {
        assertThat(bytesToFind(2 * ENTRIES, 1)).isLessThan(bytesToFind(2 * ENTRIES, ENTRIES) / 20);
    }

    @Test
    void searchForAUserReadsOnlyNewEntriesAndTheirOwn() {
        Reservation own = LibraryRecordsContract.reservation(5);
        assertThat(search.findByUser(own.user(), 10).rows()).isEmpty();
        records.write(LibraryRecordsContract.change(
                2 * ENTRIES + 1, List.of(LibraryEvent.Changed.added(Cause.RESERVED, own))));

        assertThat(search.findByUser(own.user(), 10).rows()).hasSize(1);
        assertThat(AllocatedBytes.of(() -> search.findByUser(own.user(), 10)))
                .isLessThan(bytesToFind(2 * ENTRIES, ENTRIES) / 20);
    }

    @Test
    void indexIsBuiltAsFarAsASearchReaches() {
        Reservation own = LibraryRecordsContract.reservation(5);
        List<Long> mentions = List.of(2L * ENTRIES + 1, 301L, 5L);
        mentions.reversed()
                .forEach(index -> records.write(LibraryRecordsContract.change(
                        index, List.of(LibraryEvent.Changed.added(Cause.RESERVED, own)))));
        Optional<Integer> user = Optional.of(own.user().value());
        indexesBefore(user, 2 * SMALL_ENTRIES, 50); // warm-up, to load the classes
        search = new OutboxSearch(new Outbox(database));

        assertThat(AllocatedBytes.of(() -> indexesBefore(user, 2 * SMALL_ENTRIES, 50)))
                .isLessThan(bytesToFind(2 * ENTRIES, ENTRIES) / 20);
        assertThat(indexesBefore(user, 400, 1)).containsExactly(301L);
        assertThat(indexesBefore(user, Long.MAX_VALUE, 50)).isEqualTo(mentions);
    }

    private List<Long> indexesBefore(long index, int rowsMax) {
        return indexesBefore(Optional.empty(), index, rowsMax);
    }

    private List<Long> indexesBefore(Optional<Integer> user, long index, int rowsMax) {
        var before = Optional.of(new AuditQuery.RowPosition(index, 0));
        var query = new AuditQuery(
                Instant.EPOCH,
                Instant.MAX,
                user,
                Optional.empty(),
                SearchWords.NONE,
                SearchWords.NONE,
                before,
                rowsMax);
        return search.find(query, 2 * ENTRIES + 1, _ -> false).stream()
                .map(row -> row.position().index())
                .toList();
    }

    private long bytesToFind(long beforeIndex, int rowsMax) {
        indexesBefore(beforeIndex, rowsMax); // warm-up, to load the classes
        return AllocatedBytes.of(() -> indexesBefore(beforeIndex, rowsMax));
    }
}
