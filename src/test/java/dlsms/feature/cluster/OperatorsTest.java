package dlsms.feature.cluster;

import static dlsms.service.UseCaseCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Times;
import dlsms.core.model.value.UserId;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the operators' use cases (membership and retention) and the effect of clock jumps. */
class OperatorsTest {

    private static final Actor ALICE = new Actor(new UserId(1), Role.STUDENT, "Alice Johnson");
    private static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "operator");

    @TempDir
    private Path folder;

    private TestNode one;

    @BeforeEach
    void start() {
        one = TestNode.withSampleData(folder.resolve("n1"));
    }

    @AfterEach
    void stop() {
        one.close();
    }

    private Members members() {
        return one.upkeep.members();
    }

    private RetentionSettings retentions() {
        return one.upkeep.retention();
    }

    @Test
    void memberCanBeAddedAsALearnerAndRemoved() {
        var added = members().add(by(STAFF), "n4", "far.example:7000");
        assertThat(added.members())
                .extracting(Members.Member::id, Members.Member::role, Members.Member::address)
                .contains(tuple("n4", "learner", "far.example:7000"));
        assertThat(added.committed()).isTrue();
        assertThat(added.leader()).isEqualTo("n1");
        var removed = members().remove(by(STAFF), "n4");
        assertThat(removed.members()).extracting(Members.Member::id).containsExactly("n1");
        await().until(() -> members().list().equals(removed));
        var status = one.upkeep.cluster().status(by(STAFF), false);
        assertThat(status.members()).isEqualTo(removed.members());
        assertThat(status.disk().health()).isEqualTo("good");
    }

    @Test
    void impossibleMemberChangesAreRefusedWithAReason() {
        assertThat(failure(() -> members().add(by(STAFF), "n1", "far.example:7000")))
                .isInstanceOfSatisfying(
                        Failure.NotNow.class, not -> assertThat(not.why()).contains("n1"));
        assertThat(failure(() -> members().promote(by(STAFF), "n9"))).isInstanceOf(Failure.NotNow.class);
        assertThat(failure(() -> members().remove(by(STAFF), "n9"))).isInstanceOf(Failure.NotNow.class);
    }

    @Test
    void invalidMemberIdsAndAddressesAreRefused() {
        for (String name : List.of("", "a b", "x".repeat(33), "ü", "n1\n")) {
            assertThat(failure(() -> members().add(by(STAFF), name, "far.example:7000")))
                    .isInstanceOfSatisfying(
                            Failure.Invalid.class,
                            bad -> assertThat(bad.field()).isEqualTo("id"));
        }
        for (String address : List.of("", "far", "far:", ":7", "far:0", "far:65536", "far:123456", "f r:7", "far:7 ")) {
            assertThat(failure(() -> members().add(by(STAFF), "n4", address)))
                    .isInstanceOfSatisfying(
                            Failure.Invalid.class,
                            bad -> assertThat(bad.field()).isEqualTo("address"));
        }
    }

    @Test
    void nonLeaderRefusesMemberChanges() {
        try (var lonely = TestNode.withoutQuorum(folder.resolve("lonely"))) {
            assertThat(failure(() -> lonely.upkeep.members().remove(by(STAFF), "n2")))
                    .isEqualTo(new Failure.NotLeader(""));
            assertThat(lonely.upkeep.members().list().members()).hasSize(3);
        }
    }

    @Test
    void historyIsKeptUntilRetentionIsSetAndThenDeletedAutomatically() {
        ReservationId id = reserve(60, 120).id();
        one.useCases.reservations().cancel(by(ALICE), id);
        assertThat(retentions().historyDays(by(STAFF))).isZero();
        assertThat(retentions().setHistoryDays(by(STAFF), 2)).isEqualTo(2);
        assertThat(retentions().historyDays(by(STAFF))).isEqualTo(2);
        assertThat(one.upkeep.cluster().status(by(STAFF), false).state().retentionDays())
                .isEqualTo(2);
        one.clock.advance(Duration.ofDays(3));
        await().untilAsserted(() -> assertThat(
                        failure(() -> one.useCases.reservations().get(by(STAFF), id)))
                .isEqualTo(new Failure.Rejected(Refusal.RESERVATION_UNKNOWN.rejected())));
        assertThat(one.useCases.reservations().listForUser(by(STAFF), ALICE.user(), "", false))
                .isEmpty();
    }

    @Test
    void outOfRangeRetentionIsRefused() {
        for (int days : List.of(-1, RetentionSettings.DAYS_MAX + 1, Integer.MIN_VALUE)) {
            assertThat(failure(() -> retentions().setHistoryDays(by(STAFF), days)))
                    .isInstanceOfSatisfying(
                            Failure.Invalid.class,
                            bad -> assertThat(bad.field()).isEqualTo("days"));
        }
        assertThat(retentions().setHistoryDays(by(STAFF), RetentionSettings.DAYS_MAX))
                .isEqualTo(36_500);
        assertThat(retentions().setHistoryDays(by(STAFF), 0)).isZero();
    }

    /** Nothing is undone, and the state's time stands still until the clock catches up. */
    @Test
    void backwardClockJumpDoesNotMoveStateTimeBack() {
        one.clock.advance(Duration.ofHours(1));
        Reservation made = reserve(1, 60);
        Instant seen = one.gateway.now();
        one.clock.advance(Duration.ofHours(-2));
        one.upkeep.probe().submit(by(STAFF), "after the jump", "");
        assertThat(one.gateway.now()).isAfterOrEqualTo(made.created());
        assertThat(one.gateway.now()).isBefore(seen.plus(Duration.ofMinutes(1)));
        ReservationId next = reserve(180, 240).id();
        assertThat(one.useCases
                        .reservations()
                        .get(by(STAFF), next)
                        .reservation()
                        .created())
                .isAfterOrEqualTo(made.created());
        assertThat(one.node().isLeader()).isTrue();
    }

    private Reservation reserve(int fromMinute, int toMinute) {
        Instant now = one.gateway.now();
        return Blocking.await(one.useCases
                .reservations()
                .reserve(
                        by(ALICE),
                        ALICE.user(),
                        new SeatId(7),
                        Times.format(now.plus(Duration.ofMinutes(fromMinute))),
                        Times.format(now.plus(Duration.ofMinutes(toMinute)))));
    }

    private static Call by(Actor actor) {
        return new Call(actor, "", Duration.ofSeconds(20), Call.Freshness.LINEARIZABLE);
    }
}
