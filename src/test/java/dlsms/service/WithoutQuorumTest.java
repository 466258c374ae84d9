package dlsms.service;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.feature.cluster.NodeStatus;
import dlsms.feature.seats.Seats;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WithoutQuorumTest {

    private static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "operator");
    private static final Call CALL = new Call(STAFF, "", Duration.ofMillis(300), Call.Freshness.LINEARIZABLE);

    @TempDir
    private Path folder;

    @Test
    void writesAndReadsFailAtTheirDeadlineWithAReason() {
        try (var one = TestNode.withoutQuorum(folder)) {
            var patient = new Call(STAFF, "", Duration.ofHours(1), Call.Freshness.LINEARIZABLE);
            var earlier = one.useCases.reservations().cancel(patient, new ReservationId(2));
            var write = one.useCases.reservations().cancel(CALL, new ReservationId(1));
            var read = one.useCases.seats().branches(CALL);

            assertThat(reason(write.join())).isEqualTo(Failure.Reason.NO_LEADER);
            assertThat(reason(read.join())).isEqualTo(Failure.Reason.NOT_CONFIRMED);
            assertThat(earlier).as("each call has its own deadline").isNotDone();
            assertThat(one.gateway.readiness().notReadyReason()).contains(Readiness.NotReadyReason.LEADER);
            assertThat(one.secrets().get()).isEmpty();
        }
    }

    @Test
    void callsFailImmediatelyIfNoMajorityIsReachable() {
        try (var one = TestNode.oneOfThree(folder, new TestNode.SilentPeers(false))) {
            var patient = new Call(STAFF, "", Duration.ofHours(1), Call.Freshness.LINEARIZABLE);
            var write = one.useCases.reservations().cancel(patient, new ReservationId(1));
            var read = one.useCases.seats().branches(patient);

            var voters = new Voters(1, 2, 3, List.of("n2", "n3"), true, "1 of 3 nodes answers, 2 are needed");
            var expected = Result.failed(new Failure.NoMajority(voters, false));
            assertThat(write.orTimeout(1, TimeUnit.MINUTES).join()).isEqualTo(expected);
            assertThat(read.orTimeout(1, TimeUnit.MINUTES).join()).isEqualTo(expected);
            assertThat(one.upkeep.members().remove(patient, "n3").join()).isEqualTo(expected);
            assertThat(one.upkeep.cluster().transferLeadership(patient, "").join())
                    .isEqualTo(expected);
        }
    }

    @Test
    void staleReadsAndStatusWorkWithoutALeader() {
        try (var one = TestNode.withoutQuorum(folder)) {
            var stale = new Call(STAFF, "", Duration.ofSeconds(5), new Call.Freshness(true, 0));
            var filter = new Seats.Filter("", "", Optional.empty(), Optional.empty(), false, List.of(), false);

            assertThat(one.useCases.seats().find(stale, filter, "", "").join()).isInstanceOf(Result.Ok.class);
            assertThat(one.upkeep.cluster().status(CALL, true).join())
                    .isInstanceOfSatisfying(
                            Result.Ok.class,
                            ok -> assertThat(((NodeStatus) ok.value()).leader()).isEmpty());
            assertThat(one.upkeep.cluster().transferLeadership(CALL, "").join()).isInstanceOf(Result.Failed.class);
        }
    }

    private static Failure.Reason reason(Result<?> result) {
        if (result instanceof Result.Failed<?> failed
                && failed.failure() instanceof Failure.Unavailable(Failure.Reason reason, String why)) {
            return reason;
        }
        throw new AssertionError("not unavailable: " + result);
    }
}
