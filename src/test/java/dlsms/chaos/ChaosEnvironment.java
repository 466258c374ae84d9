package dlsms.chaos;

import dlsms.process.NodeEnvironment;
import dlsms.process.RealCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Places for five nodes, with as much fault injection as this machine allows: a private network, disks that fill up and
 * failing system calls. Unavailable features are reported once on stderr.
 */
final class ChaosEnvironment implements AutoCloseable {
    static final int NODES = 5;
    private static final int DISK_MIB = 512;

    private final Path folder;
    private final Optional<Network> network;
    private final Optional<Path> faultLibrary;
    private final List<SyscallFaults> syscallFaults = new ArrayList<>();
    private final List<SmallDisk> disks = new ArrayList<>();

    ChaosEnvironment(String name) {
        folder = RealCluster.newFolder(name);
        network = Network.isAvailable() ? Optional.of(Network.of(NODES)) : Optional.empty();
        faultLibrary = SyscallFaults.build(folder);
        if (network.isEmpty()) {
            System.err.println("SKIPPED: cut links. They need root and network namespaces.");
        }
        if (faultLibrary.isEmpty()) {
            System.err.println("SKIPPED: failing disks and clocks. They need gcc.");
        }
        IntStream.range(0, NODES)
                .forEach(i -> syscallFaults.add(
                        new SyscallFaults(folder.resolve("knobs").resolve("place" + i))));
        if (!SmallDisk.isAvailable(folder)) {
            System.err.println("SKIPPED: full disks. They need root, to mount a small file system.");
            return;
        }
        IntStream.range(0, NODES).forEach(i -> disks.add(new SmallDisk(disk(i), DISK_MIB)));
    }

    Path folder() {
        return folder;
    }

    Optional<Network> network() {
        return network;
    }

    /** Returns the address at which nodes reach a server in this process. Each namespace has its own loopback. */
    String ownHost() {
        return network.map(Network::bridgeHost).orElse("127.0.0.1");
    }

    boolean hasSyscallFaults() {
        return faultLibrary.isPresent();
    }

    boolean hasDisks() {
        return !disks.isEmpty();
    }

    SyscallFaults syscallFaults(int place) {
        return syscallFaults.get(place);
    }

    SmallDisk smallDisk(int place) {
        return disks.get(place);
    }

    /** Returns the parent of the data folders of the nodes at this place. */
    Path disk(int place) {
        return folder.resolve("place" + place);
    }

    List<NodeEnvironment> places() {
        return IntStream.range(0, NODES).mapToObj(this::place).toList();
    }

    private NodeEnvironment place(int number) {
        return new NodeEnvironment(
                network.map(net -> net.host(number)).orElse("127.0.0.1"),
                network.map(net -> net.prefix(number)).orElse(List.of()),
                faultLibrary
                        .map(file -> syscallFaults
                                .get(number)
                                .environment(file, disk(number).toAbsolutePath()))
                        .orElseGet(TreeMap::new),
                disk(number),
                folder);
    }

    @Override
    public void close() {
        disks.forEach(SmallDisk::close);
        network.ifPresent(Network::close);
    }
}
