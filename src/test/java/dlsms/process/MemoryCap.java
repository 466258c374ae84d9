package dlsms.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Limits the memory of nodes with control groups below this process's own, which needs root and cgroup v1. */
final class MemoryCap implements AutoCloseable {
    private final Path folder;
    private final int mebibytes;
    private final List<Path> groups = new ArrayList<>();

    MemoryCap(Path folder, int mebibytes) {
        this.folder = folder;
        this.mebibytes = mebibytes;
    }

    /** Returns a new server. If the kernel can't enforce the cap, the node still gets such a server's heap. */
    NodeEnvironment server() throws IOException {
        Optional<Path> parent = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> fields[1].equals("memory"))
                .map(fields -> Path.of("/sys/fs/cgroup/memory", fields[2]))
                .filter(Files::isWritable)
                .findFirst();
        if (parent.isEmpty()) {
            System.out.println("NOT ENFORCED: the memory cap needs root and cgroup v1, so the peak is only measured");
            var heap = new TreeMap<>(Map.of("DLSMS_HEAP", DefaultHeapTest.onMachine(folder, mebibytes)));
            return new NodeEnvironment("127.0.0.1", List.of(), heap, folder, folder);
        }
        Path group = Files.createTempDirectory(parent.get(), "dlsms-");
        groups.add(group);
        Files.writeString(group.resolve("memory.limit_in_bytes"), mebibytes + "M");
        var enter = List.of("sh", "-c", "echo $$ >\"$0/cgroup.procs\" && exec \"$@\"", group.toString());
        return new NodeEnvironment("127.0.0.1", enter, new TreeMap<>(), folder, folder);
    }

    /** The nodes must have exited. */
    @Override
    public void close() throws IOException {
        for (Path group : groups) {
            Files.delete(group);
        }
    }
}
