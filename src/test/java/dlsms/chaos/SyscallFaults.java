package dlsms.chaos;

import dlsms.process.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Controls the system call faults that {@code src/test/c/faults.c} injects into one running node. Thread-safe. */
final class SyscallFaults {
    private final Path file;

    /** The fault settings, in the order in which faults.c reads them. */
    enum Setting {
        FAIL_SYNC,
        HANG_SYNC,
        FAIL_WRITE,
        CLOCK_MICROS
    }

    /** @param file the control file, which is recreated with all knobs at 0 */
    SyscallFaults(Path file) {
        this.file = file;
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, new byte[Setting.values().length * Long.BYTES]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void set(Setting knob, long to) {
        var bytes =
                ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder()).putLong(0, to);
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(bytes, (long) knob.ordinal() * Long.BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the environment that makes a process inject faults into its files under {@code folder}. */
    SortedMap<String, String> environment(Path library, Path folder) {
        return new TreeMap<>(java.util.Map.of(
                "LD_PRELOAD", library.toString(),
                "FAULTS_FILE", file.toString(),
                "FAULTS_BELOW", folder.toString()));
    }

    /** Compiles faults.c into a shared library under {@code folder}. Returns empty if there is no C compiler. */
    static Optional<Path> build(Path folder) {
        var library = folder.resolve("faults.so").toAbsolutePath();
        var arguments = List.of(
                "gcc",
                "-std=gnu11",
                "-Wall",
                "-O2",
                "-shared",
                "-fPIC",
                "-o",
                library.toString(),
                "src/test/c/faults.c",
                "-ldl");
        return Tool.run("/usr/bin/env", arguments).exitCode() == 0 ? Optional.of(library) : Optional.empty();
    }
}
