package dlsms.tier;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.process.Tool;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ProcessorTimeTest {

    /** The kernel ends the busy loop when it has used one second of processor time. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void includesProgramsThatHaveEnded() {
        Duration before = ProcessorTime.usedByEndedChildren(ProcessHandle.current());

        Tool.run("/usr/bin/env", List.of("bash", "-c", "ulimit -c 0 -t 1; while :; do :; done"));

        assertThat(ProcessorTime.usedByEndedChildren(ProcessHandle.current()).minus(before))
                .isGreaterThan(Duration.ofMillis(500));
    }
}
