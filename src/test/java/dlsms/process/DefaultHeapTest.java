package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the heap that the launchers choose, on copies of the kernel's files. */
class DefaultHeapTest {

    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({"512, 256m", "1950, 780m", "65536, 4096m"})
    void followsTheMachine(int mebibytes, String heap) throws IOException {
        assertThat(onMachine(root, mebibytes)).isEqualTo(heap);
    }

    @ParameterizedTest
    @CsvSource({
        "0::/, memory.max, 1073741824, 409m",
        "0::/, memory.max, max, 3200m",
        "0::/system.slice/dlsms.service, system.slice/memory.max, 1073741824, 409m",
        "4:memory:/docker/1f, memory/memory.limit_in_bytes, 1073741824, 409m",
        "4:memory:/a, memory/a/memory.limit_in_bytes, 9223372036854771712, 3200m"
    })
    void followsALowerLimitOfTheContainerOrService(String group, String file, String limit, String heap)
            throws IOException {
        write(root.resolve("proc/self/cgroup"), group);
        write(root.resolve("sys/fs/cgroup/" + file), limit);

        assertThat(onMachine(root, 8_000)).isEqualTo(heap);
    }

    @Test
    void settingWinsAndUnknownMemoryGivesTheMinimum() {
        assertThat(choose(root, "64m")).isEqualTo("64m");
        assertThat(choose(root, "")).isEqualTo("256m");
    }

    static String onMachine(Path root, int mebibytes) throws IOException {
        write(root.resolve("proc/meminfo"), "MemTotal:       " + mebibytes * 1_024 + " kB");
        return choose(root, "");
    }

    private static String choose(Path root, String setting) {
        String script = "set -eu; . compose/image/jvm.sh; choose_heap \"$0\"; echo $heap";
        return Tool.run("/usr/bin/env", List.of("bash", "-c", script, root.toString()), Map.of("DLSMS_HEAP", setting))
                .output()
                .strip();
    }

    private static void write(Path file, String line) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, line + "\n");
    }
}
