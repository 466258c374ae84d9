package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** JVMs that run tests at the same time choose different ports. */
class FreePortsTest {

    @Test
    void twoProcessesGetDifferentPorts() {
        int here = FreePorts.take(1).getFirst();
        Tool.Result there = Tool.run(
                System.getProperty("java.home") + "/bin/java",
                List.of("-cp", System.getProperty("java.class.path"), Ports.class.getName()));

        assertThat(there.exitCode()).as(there.output()).isZero();
        int port = Integer.parseInt(there.output().strip());
        assertThat((port - 15_000) / 2_000).isNotEqualTo((here - 15_000) / 2_000);
    }

    static final class Ports {
        public static void main(String[] arguments) {
            System.out.println(FreePorts.take(1).getFirst());
        }
    }
}
