package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.storage.LibraryStore;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;

/** A fixture with a node's state, an empty database, and projections from the state to the database. */
final class ProjectionFixture implements AutoCloseable {

    /** The default limits, but with short polling and retry intervals. */
    static final ProjectionLimits LIMITS = new ProjectionLimits(
            2_000, 4 << 20, 5_000, Duration.ofMillis(1), Duration.ofMillis(100), Duration.ofMillis(500));

    final StandaloneLibrary library;
    final TestDatabases.Fresh database = TestDatabases.fresh();

    /** A shared connection for {@link #rows}, because tests poll often and connecting takes longer than a query. */
    private final Connection session;

    private final Deque<Projection> running = new ArrayDeque<>();
    private final SortedMap<String, Long> told = new TreeMap<>();

    ProjectionFixture(Path folder) {
        this(folder, LibraryStore.OUTBOX_ENTRIES_MAX);
    }

    ProjectionFixture(Path folder, long outboxEntriesMax) {
        library = new StandaloneLibrary(folder, outboxEntriesMax);
        try {
            session = database.connect();
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    Projection start(String node) {
        return start(node, LIMITS);
    }

    Projection start(String node, ProjectionLimits limits) {
        return start(database.url(), library.source(node), limits);
    }

    Projection start(PostgresUrl url, ProjectionSource source, ProjectionLimits limits) {
        var projection = new Projection(url, source, limits, this::tell);
        library.machine.addStateListener(projection::wake);
        running.push(projection);
        projection.start();
        return projection;
    }

    private synchronized void tell(SortedMap<String, Long> branches) {
        branches.forEach((branch, index) -> told.merge(branch, index, Long::max));
    }

    synchronized SortedMap<String, Long> told() {
        return new TreeMap<>(told);
    }

    /** Waits until PostgreSQL has all entries that the state has applied. */
    void caughtUp() {
        until(() -> rows("SELECT 1 FROM pg_class WHERE relname = 'position' AND relnamespace ="
                        + " to_regnamespace('projection')")
                .equals(List.of("1")));
        until(() -> rows("SELECT applied_index, rebuild_wanted FROM projection.position")
                .equals(List.of(library.applied() + "|f")));
    }

    /** Checks that the rows match the state, and that no audit event is duplicated. */
    void isRight() {
        isRightWithGaps(0);
    }

    /** Like {@link #isRight}, but the audit log must have this many gaps. */
    void isRightWithGaps(int gapCount) {
        VerificationReport report = running.peek().verify(Duration.ofSeconds(30), true);
        assertThat(report.differences()).hasSize(gapCount).allMatch(each -> each.startsWith("audit_log: a gap"));
        assertThat(report.rows()).isPositive();
        assertThat(rows("SELECT 1 FROM audit_log GROUP BY cluster_id, log_index, ordinal HAVING count(*) > 1"))
                .isEmpty();
    }

    /** Runs the action, and returns its exception's message, or "" if it succeeds. */
    String failure(Runnable refused) {
        try {
            refused.run();
            return "";
        } catch (RuntimeException e) {
            return e.getMessage();
        }
    }

    void pause(Duration length) {
        LockSupport.parkNanos(length.toNanos());
    }

    void until(BooleanSupplier condition) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(10))
                .until(condition::getAsBoolean);
    }

    List<String> rows(String sql) {
        return TestDatabases.Fresh.rows(session, sql);
    }

    long number(String sql) {
        return Long.parseLong(rows(sql).getFirst());
    }

    InstantSource clock() {
        return library::clock;
    }

    @Override
    public void close() {
        running.forEach(Projection::close);
        library.close();
        try {
            session.close();
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }
}
