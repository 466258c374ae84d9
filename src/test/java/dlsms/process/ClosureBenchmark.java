package dlsms.process;

import static dlsms.process.LargeLibrary.assertImported;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Times closures of 10,000 reservations on one node with 20,000 seats, in the newest release and in this checkout, for
 * docs/contributing/benchmarks.md. Run it with {@code bin/build && bin/test ClosureBenchmark} on an idle machine.
 *
 * <p>It closes three times, and the first closure runs code that is not compiled yet. A move writes two records, and a
 * cancellation one.
 */
@Tier.All
class ClosureBenchmark {

    private static final int RESERVATIONS = 10_000;
    private static final int BRANCH_SEATS = 2_000;
    private static final int REPETITIONS = 3;

    /** If only half of a branch closes, this checkout moves all reservations, and the release cancels them. */
    @ParameterizedTest
    @CsvSource({"true, 2000", "false, 2000", "true, 1000", "false, 1000"})
    @Timeout(900)
    void measure(boolean isReleased, int closedSeats, @TempDir Path folder) {
        try (var planned = RealCluster.prepare("ClosureBenchmark", 1, List.of())) {
            RealNode.NodePlan plan = planned.node(0).plan();
            var node = new RealNode(isReleased ? plan.from(ReleasedVersion.PREVIOUS.home()) : plan);
            try (var cluster = RealCluster.of(folder, List.of(node), false).startAll()) {
                measure(new LargeLibrary(node, cluster.operatorToken()), isReleased, closedSeats);
            }
        }
    }

    private static void measure(LargeLibrary staff, boolean isReleased, int closedSeats) {
        int days = RESERVATIONS / closedSeats;
        assertImported(staff.importSeats(20_000));
        assertImported(staff.importAccounts(0, RESERVATIONS));
        for (int branch = 1; branch <= REPETITIONS; branch++) {
            LocalDate first = LocalDate.now(ZoneOffset.UTC).plusDays(branch * 10L);
            int firstSeat = branch * BRANCH_SEATS + 1;
            assertImported(staff.importReservations(firstSeat - 1, closedSeats, first, days));
            String body = ("{'further_seat_ids':[%s],'%s':true,"
                            + "'closing':{'start_time':'%sT00:00:00Z','end_time':'%sT00:00:00Z'}}")
                    .formatted(
                            IntStream.range(firstSeat, firstSeat + closedSeats)
                                    .mapToObj(Integer::toString)
                                    .collect(Collectors.joining(",")),
                            isReleased ? "cancel_reservations" : "move_reservations",
                            first,
                            first.plusDays(days));
            String name = (isReleased ? "release, " : "checkout, ") + closedSeats + " seats, ";
            String effect = isReleased || closedSeats == BRANCH_SEATS ? "cancelled_count" : "moved_count";
            staff.measure(
                    name + "preview",
                    1,
                    _ -> assertThat(staff.call("POST /v1/seats/" + firstSeat + ":preview", body)
                                    .get(effect)
                                    .getAsInt())
                            .isEqualTo(RESERVATIONS));
            staff.measure(name + "closure", 1, _ -> staff.call("PATCH /v1/seats/" + firstSeat, body));
        }
    }
}
