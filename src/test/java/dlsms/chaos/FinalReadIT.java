package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.process.RealCluster;
import dlsms.tier.Tier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the report about a real node that fails the final read of a chaos run. */
@Tier.Release
class FinalReadIT {

    @Test
    void timeoutNamesTheNodeItsLastStatusAndItsThreads() {
        try (var cluster = RealCluster.start("final-read", 1, List.of("--sample-data"))) {
            var node = cluster.node(0);
            var read = new FinalRead(node, cluster.operator(node), Duration.ofSeconds(10));
            var unknownReservation = new RequestSender.SeatCall(1, new SeatOperation.Get(Integer.MAX_VALUE), "");

            assertThatThrownBy(() -> read.send(unknownReservation))
                    .hasMessageContainingAll(
                            "n1 did not answer",
                            "last status: NOT_FOUND",
                            "RESERVATION_UNKNOWN",
                            "from memory: Answer",
                            "from disk: 1 entry",
                            "\"node-n1\"");
        }
    }
}
