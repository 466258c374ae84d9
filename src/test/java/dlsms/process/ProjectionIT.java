package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.cli.EmbeddedTool;
import dlsms.servers.TcpRelay;
import dlsms.servers.TcpRelay.Direction;
import dlsms.tier.Tier;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Injects faults into three nodes, PostgreSQL with a standby, and Redis, all under one load. Reservations must
 * continue, no seat list may be stale, and each event must reach PostgreSQL exactly once. {@code -Ddlsms.seed} selects
 * the byte offsets of the faults, {@code -Ddlsms.projection.kills} the number of kills at such offsets, and {@code
 * -Ddlsms.outage.seconds} how long PostgreSQL is stopped.
 */
@Tier.All
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProjectionIT {

    private static final long SEED = Long.getLong("dlsms.seed", System.nanoTime());
    private static final int KILLS = Integer.getInteger("dlsms.projection.kills", 1);
    private static final Duration OUTAGE = Duration.ofSeconds(Integer.getInteger("dlsms.outage.seconds", 1));
    private static final Duration REACHED_WITHIN = Duration.ofSeconds(2);
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int CUTS = 2;
    private static final int TRANSACTION_BYTES = 20_000;
    private static final int WRITES = 20;
    private static final int READS = 10;

    /** A Redis script that overwrites all our keys with a value of the wrong type. */
    private static final String SPOIL =
            "for _, k in ipairs(redis.call('keys', 'dlsms:*')) do redis.call('set', k, 'spoilt') end";

    /** SQL that blocks the projector's commit while another session holds a lock. */
    private static final String[] HELD_COMMITS = {
        "CREATE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = '60s'"
                + " AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(1); RETURN NULL; END'",
        "CREATE CONSTRAINT TRIGGER wait AFTER UPDATE ON projection.position DEFERRABLE INITIALLY DEFERRED"
                + " FOR EACH ROW EXECUTE FUNCTION wait()"
    };

    private static final String COMMITS_THAT_WAIT =
            "SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND mode = 'ShareLock' AND NOT granted";

    private static final Random random = new Random(SEED);
    private static Stack stack;
    private static ReservationLoad load;
    private static SeatWatcher watcher;
    private static OverdueReservations overdue;

    @RegisterExtension
    static final SharedClusterSteps steps = new SharedClusterSteps(() -> stack.cluster());

    /**
     * A point in the traffic between the leader and a server.
     *
     * @param bytes the number of bytes that pass before the kill
     */
    private record Point(String server, Direction way, long bytes) {
        private static final int REQUEST_BITS = 15;
        private static final int ANSWER_BITS = 11;

        // Picks a point with a log-uniform offset, so the first bytes of a batch are hit as often as its many rows.
        static Point draw(Random random) {
            var way = random.nextInt(3) == 0 ? Direction.TO_CLIENT : Direction.TO_SERVER;
            int bits = 1 + random.nextInt(way == Direction.TO_SERVER ? REQUEST_BITS : ANSWER_BITS);
            return new Point(random.nextInt(4) == 0 ? "Redis" : "PostgreSQL", way, random.nextInt(1 << bits));
        }

        TcpRelay relay() {
            return server.equals("Redis") ? stack.toRedis() : stack.toPostgres();
        }
    }

    @BeforeAll
    static void start() {
        System.out.println("offsets of -Ddlsms.seed=" + SEED);
        stack = Stack.startWithStandby("ProjectionIT", 3);
        load = ReservationLoad.start(stack.cluster(), 4);
        watcher = SeatWatcher.start(load, SEED);
        load.awaitMore(WRITES);
        overdue = new OverdueReservations(load); // its reservations fall due while the first tests kill leaders
    }

    @AfterAll
    static void stop() {
        if (watcher != null) {
            stopLoad();
        }
        if (stack != null) {
            stack.close();
        }
    }

    @Test
    @Order(1)
    @Tier.Release
    void noSeatListIsStaleIfTheLeaderDiesBetweenCommitAndInvalidation() {
        stack.awaitProgress();
        load.awaitBusy();
        stack.toRedis().hold(Direction.TO_SERVER);
        long before = stack.projectedIndex();
        load.awaitAtFullSpeed("PostgreSQL gets more", () -> stack.projectedIndex() > before);
        killLeader();
        awaitSeatListReads();
        load.ledger().assertNoViolations();
    }

    @Test
    @Order(2)
    void commitIsNotRepeatedIfTheLeaderDiesBeforeItsConfirmation() throws SQLException {
        stack.awaitProgress();
        var postgres = stack.postgres();
        try (var lock = postgres.connect();
                var statement = lock.createStatement()) {
            statement.execute("SELECT pg_advisory_lock(1)");
            postgres.executeAsOwner(HELD_COMMITS);
            await("a commit waits")
                    .atMost(SOON)
                    .until(() -> postgres.queryValue(COMMITS_THAT_WAIT).isPresent());
            stack.toPostgres().hold(Direction.TO_CLIENT);
            load.awaitBusy();
            long before = stack.projectedIndex();
            statement.execute("SELECT pg_advisory_unlock(1)");
            stack.awaitProgress(before);
        }
        killLeader();
        postgres.executeAsOwner("DROP FUNCTION wait CASCADE");
    }

    @Test
    @Order(3)
    @Tier.Release
    void projectionContinuesIfTheLeaderDiesAtARandomByteOfItsTraffic() {
        for (int i = 0; i < KILLS; i++) {
            var point = Point.draw(random);
            stack.awaitProgress();
            var reached = point.relay()
                    .holdAfter(point.way(), point.bytes())
                    .copy()
                    .completeOnTimeout(null, REACHED_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
            load.awaitAtFullSpeed("the traffic reaches " + point, reached::isDone);
            killLeader();
        }
    }

    private static void killLeader() {
        var leader = stack.cluster().awaitLeader();
        load.speedUp();
        leader.kill();
        stack.toPostgres().release();
        stack.toRedis().release();
        load.untilNextWrite();
        stack.cluster().launchStopped();
        assertCorrect();
    }

    /** The paused leader resumes its transaction after it has lost its leadership. */
    @Test
    @Order(4)
    @Tier.Release
    void leaderThatIsPausedInATransactionDoesNotDisturbItsSuccessor() {
        holdInMidTransaction();
        var paused = stack.cluster().awaitLeader();
        paused.signal("STOP");
        stack.toPostgres().release();
        try {
            load.untilNextWrite();
            stack.awaitProgress();
        } finally {
            paused.signal("CONT");
        }
        stack.awaitProjected();
        stack.verify();
        assertCorrect();
    }

    @Test
    @Order(5)
    @Tier.Release
    void connectionsThatAreCutInATransactionLeaveCorrectRows() {
        for (int i = 0; i < CUTS; i++) {
            holdInMidTransaction();
            stack.toPostgres().drop();
            stack.toPostgres().release();
            assertCorrect();
        }
    }

    private static void holdInMidTransaction() {
        stack.awaitProgress();
        var held = stack.toPostgres().holdAfter(Direction.TO_SERVER, random.nextInt(TRANSACTION_BYTES));
        load.awaitAtFullSpeed("a transaction is held", held::isDone);
        assertThat(held).isCompleted();
    }

    @Test
    @Order(6)
    @Tier.Release
    void dueReservationsAreSweptOnceDespiteLeaderChanges() {
        overdue.awaitSwept();
        stack.awaitProjected();
        overdue.assertSweptOnce(stack.postgres());
    }

    @Test
    @Order(7)
    void writesContinueWhilePostgresIsStoppedAndItCatchesUp() {
        stack.awaitProgress();
        load.awaitBusy();
        stack.postgres().stop();
        long until = System.nanoTime() + OUTAGE.toNanos();
        do {
            load.awaitMore(WRITES);
        } while (System.nanoTime() - until < 0);
        stack.postgres().launch();
        stack.awaitProjected();
        assertCorrect();
    }

    @Test
    @Order(8)
    @Tier.Release
    void writesContinueAfterPostgresIsKilledAndItCatchesUp() {
        stack.awaitProgress();
        load.awaitBusy();
        stack.postgres().kill();
        load.awaitMore(WRITES);
        stack.postgres().launch();
        stack.awaitProjected();
        assertCorrect();
    }

    @Test
    @Order(9)
    @Tier.Release
    void seatListsStayCorrectIfRedisLosesOrCorruptsItsValues() {
        awaitRedisInUse();
        stack.redis().flush();
        assertProgress();
        awaitRedisInUse();
        stack.redis().command("EVAL", SPOIL, "0");
        assertProgress();
    }

    @Test
    @Order(10)
    @Tier.Release
    void seatListsStayCorrectIfRedisHangsIsSlowOrIsFull() {
        var redis = stack.redis();
        redis.pause();
        assertProgress();
        redis.resume();
        stack.toRedis().delay(Duration.ofMillis(100));
        assertProgress();
        stack.toRedis().delay(Duration.ZERO);
        redis.setMemoryLimit(1);
        assertProgress();
        redis.setMemoryLimit(0);
    }

    @Test
    @Order(11)
    void seatListsStayCorrectWithoutRedisAndItIsUsedAgainAfterwards() {
        stack.redis().stop();
        assertProgress();
        stack.redis().launch();
        stack.toRedis().cut();
        assertProgress();
        stack.toRedis().heal();
        awaitRedisInUse();
    }

    private static void awaitRedisInUse() {
        await("Redis has keys").until(() -> stack.redis().keyCount() > 0);
    }

    /** Checks that reads and writes continue, and that the writes reach PostgreSQL. */
    private static void assertProgress() {
        load.awaitMore(WRITES);
        awaitSeatListReads();
        assertCorrect();
    }

    /** The standby misses the newest commits, as can happen with asynchronous replication. */
    @Test
    @Order(12)
    @Tier.Release
    void promotedStandbyReceivesTheCommitsItMissed() {
        stack.awaitProjected();
        stack.cutReplication();
        load.awaitMore(WRITES);
        long lost = stack.awaitProjected();
        assertThat(stack.standbyProjectedIndex()).isLessThan(lost);
        stack.failOver();
        load.awaitMore(WRITES);
        stack.awaitProjected();
        assertCorrect();
    }

    @Test
    @Order(13)
    void postgresFinallyMatchesEachNodesDiskAndHasEveryAcknowledgedWriteOnce() {
        overdue.awaitSwept();
        stopLoad();
        load.assertEachWriteAppliedOnce();
        stack.awaitProjected();
        for (RealNode node : stack.cluster().nodes()) {
            var address = node.host() + ":" + node.grpcPort();
            var token = node.operatorTokenFile().toString();
            var found = EmbeddedTool.run(List.of("projection", "verify", "--nodes", address, "--token-file", token));
            assertThat(found.exitCode()).as(found.output()).isZero();
            assertThat(found.output()).contains("the same at index ");
        }
        StateDump.assertSame(stack);
    }

    /** Checks that PostgreSQL matches the leader, and that no client has had a wrong answer or a stale seat list. */
    private static void awaitSeatListReads() {
        long before = watcher.reads();
        load.awaitAtFullSpeed("seat lists are read", () -> watcher.reads() > before + READS);
    }

    private static void assertCorrect() {
        stack.verifyAtLeader();
        load.ledger().assertNoViolations();
    }

    private static void stopLoad() {
        load.stop(); // first, because this also limits the watcher's retries
        watcher.stop();
    }
}
