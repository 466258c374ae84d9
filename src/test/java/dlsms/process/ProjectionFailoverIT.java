package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.cli.EmbeddedTool;
import dlsms.tier.Tier;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Kills PostgreSQL under load and promotes its streaming standby. The projection must resume automatically. */
@Tier.All
class ProjectionFailoverIT {
    private static final int WRITES = 200;

    @RegisterExtension
    final StackExtension extension = StackExtension.withStandby();

    /** The standby misses the newest commits, as can happen with asynchronous replication. */
    @Test
    void promotedStandbyReceivesTheCommitsItMissed() {
        var stack = extension.stack();
        try (var load = ReservationLoad.start(stack.cluster(), 6)) {
            load.awaitAcknowledged(WRITES);
            stack.awaitProjected();
            stack.replication().cut();
            load.awaitAcknowledged(load.acknowledged() + WRITES);
            long lost = stack.awaitProjected();
            stack.failOver();
            long promoted = stack.position();
            System.out.println("the primary had all up to " + lost + ", its standby up to " + promoted);
            assertThat(promoted).isLessThan(lost);
            load.awaitAcknowledged(load.acknowledged() + WRITES);
            stack.awaitProjected();
            stack.verifyAtLeader();
            load.stop();
            load.assertEachIsThereOnce();
            stack.cluster().nodes().forEach(node -> verifyAsOperator(stack, node));
            Mirror.assertSame(stack);
        }
    }

    private static void verifyAsOperator(Stack stack, RealNode node) {
        var address = node.host() + ":" + node.grpcPort();
        var token = node.operatorTokenFile().toString();
        var found = EmbeddedTool.run(List.of("projection", "verify", "--nodes", address, "--token-file", token));
        assertThat(found.exitCode()).as(found.output()).isZero();
        assertThat(found.output()).contains("the same at index ");
    }
}
