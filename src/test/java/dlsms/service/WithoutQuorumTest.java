package dlsms.service;

import static dlsms.service.UseCaseCalls.failure;
import static dlsms.service.UseCaseCalls.start;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.Actor;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.feature.seats.Seats;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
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
            var earlier = start(() -> one.useCases.reservations().cancel(patient, new ReservationId(2)));
            Failure write = failure(() -> one.useCases.reservations().cancel(CALL, new ReservationId(1)));
            Failure read = failure(() -> one.useCases.seats().branches(CALL));

            assertThat(reason(write)).isEqualTo(Failure.Reason.NO_LEADER);
            assertThat(reason(read)).isEqualTo(Failure.Reason.NOT_CONFIRMED);
            assertThat(earlier).as("each call has its own deadline").isNotDone();
            assertThat(one.gateway.readiness().notReadyReason()).contains(Readiness.NotReadyReason.LEADER);
            assertThat(one.secrets().get()).isEmpty();
        }
    }

    @Test
    @Timeout(60)
    void callsFailImmediatelyIfNoMajorityIsReachable() {
        try (var one = TestNode.oneOfThree(folder, new TestNode.SilentPeers(false))) {
            var patient = new Call(STAFF, "", Duration.ofHours(1), Call.Freshness.LINEARIZABLE);
            Failure write = failure(() -> one.useCases.reservations().cancel(patient, new ReservationId(1)));
            Failure read = failure(() -> one.useCases.seats().branches(patient));

            var voters = new Voters(1, 2, 3, List.of("n2", "n3"), true, "1 of 3 nodes answers, 2 are needed");
            var expected = new Failure.NoMajority(voters, false);
            assertThat(write).isEqualTo(expected);
            assertThat(read).isEqualTo(expected);
            assertThat(failure(() -> one.upkeep.members().remove(patient, "n3")))
                    .isEqualTo(expected);
            assertThat(failure(() -> one.upkeep.cluster().transferLeadership(patient, "")))
                    .isEqualTo(expected);
        }
    }

    @Test
    void staleReadsAndStatusWorkWithoutALeader() {
        try (var one = TestNode.withoutQuorum(folder)) {
            var stale = new Call(STAFF, "", Duration.ofSeconds(5), new Call.Freshness(true, 0));
            var filter = new Seats.Filter("", "", Optional.empty(), Optional.empty(), false, List.of(), false);

            assertThat(Blocking.await(one.useCases.seats().find(stale, filter, "", "")))
                    .isEmpty();
            assertThat(one.upkeep.cluster().status(CALL, true).leader()).isEmpty();
            assertThatThrownBy(() -> one.upkeep.cluster().transferLeadership(CALL, ""))
                    .isInstanceOf(FailureException.class);
        }
    }

    private static Failure.Reason reason(Failure failure) {
        if (failure instanceof Failure.Unavailable unavailable) {
            return unavailable.reason();
        }
        throw new AssertionError("not unavailable: " + failure);
    }
}
