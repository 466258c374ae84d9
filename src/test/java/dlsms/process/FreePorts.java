package dlsms.process;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Finds free loopback ports outside the kernel's ephemeral port range. */
public final class FreePorts {
    /** Keeps the channels reachable, because a file lock is released when its channel is garbage collected. */
    private static final List<FileChannel> LOCKED = new ArrayList<>();

    private static final int PORTS = 2_000;
    private static final int PARTS = 8;
    private static final int LOWEST = 15_000 + PORTS * lockPart();
    private static final int HIGHEST = LOWEST + PORTS - 1;
    private static final Set<Integer> TAKEN = new HashSet<>();

    private FreePorts() {}

    /**
     * Locks a part of the port range until this JVM exits, so that concurrent test JVMs never choose the same port.
     *
     * @return the number of the locked part, or of the last part if all are taken
     */
    private static int lockPart() {
        for (int part = 0; part < PARTS; part++) {
            Path file = Path.of(System.getProperty("java.io.tmpdir"), "dlsms-test-ports-" + part);
            try {
                var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                if (channel.tryLock() != null) {
                    LOCKED.add(channel);
                    return part;
                }
                channel.close();
            } catch (IOException e) {
                // The lock file belongs to another user.
            }
        }
        return PARTS - 1;
    }

    /** Returns free ports. A process never gets the same port twice. Thread-safe. */
    public static synchronized List<Integer> take(int count) {
        var random = RandomGenerator.getDefault();
        var ports = new ArrayList<Integer>();
        while (ports.size() < count) {
            int port = random.nextInt(LOWEST, HIGHEST);
            if (isFree(port) && TAKEN.add(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    /** Returns a loopback address with a free port. Thread-safe. */
    public static InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), take(1).getFirst());
    }

    /** Returns the first of {@code count} consecutive free ports. Thread-safe. */
    public static synchronized int takeConsecutive(int count) {
        var random = RandomGenerator.getDefault();
        while (true) {
            int first = random.nextInt(LOWEST, HIGHEST - count);
            var run = IntStream.range(first, first + count).boxed().toList();
            if (run.stream().allMatch(port -> !TAKEN.contains(port) && isFree(port))) {
                TAKEN.addAll(run);
                return first;
            }
        }
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
