package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.storage.ChildProcess;
import dlsms.server.exit.ExitCode;
import dlsms.tier.Tier;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks that a node's process doesn't outlive an error that leaves it unable to serve. */
@Tier.All
class NodeProcessTest {

    /** Fills the heap on one thread and keeps it full, while the main thread waits as it does in a node. */
    static final class FullHeap {

        private static final List<long[]> KEPT = new ArrayList<>();

        public static void main(String[] arguments) throws InterruptedException {
            NodeProcess.installHandlers();
            Thread.ofPlatform().daemon().start(() -> {
                while (true) {
                    KEPT.add(new long[100]);
                }
            });
            Thread.currentThread().join();
        }
    }

    @Test
    void processExitsWhenAThreadDiesOfAFullHeap() throws IOException, InterruptedException {
        Process child = ChildProcess.start(FullHeap.class, 16);
        try {
            assertThat(child.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(child.exitValue()).isEqualTo(ExitCode.UNEXPECTED.number());
        } finally {
            child.destroyForcibly();
        }
    }
}
