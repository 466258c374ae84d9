package dlsms.chaos;

import dlsms.process.Tool;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * A network namespace for each node, joined by a bridge that this process can reach too. A cut is one-way: it sends the
 * packets to an unused MAC address, so they are dropped silently. Not thread-safe.
 */
final class Network implements AutoCloseable {
    private static final String NAME_PREFIX = "dlc";
    private static final String UNUSED_MAC_ADDRESS = "02:00:00:00:00:fe";

    private final String name = NAME_PREFIX + ProcessHandle.current().pid();
    private final String subnet;
    private final int size;

    private Network(int size) {
        var random = new Random();
        this.subnet = "10.%d.%d.".formatted(64 + random.nextInt(64), random.nextInt(256));
        this.size = size;
    }

    /** Returns whether this process may create network namespaces. */
    static boolean isAvailable() {
        var probe = NAME_PREFIX + ProcessHandle.current().pid() + "p";
        boolean works = ip("netns", "add", probe).exitCode() == 0;
        works = works && ip("link", "add", probe, "type", "bridge").exitCode() == 0;
        ip("link", "del", probe);
        ip("netns", "del", probe);
        return works;
    }

    static Network of(int size) {
        removeLeftOvers();
        var network = new Network(size);
        network.build();
        return network;
    }

    private void build() {
        ipOrFail("link", "add", name, "type", "bridge");
        ipOrFail("addr", "add", bridgeHost() + "/24", "dev", name);
        ipOrFail("link", "set", name, "up");
        for (int i = 0; i < size; i++) {
            ipOrFail("netns", "add", namespace(i));
            ipOrFail("link", "add", name + "v" + i, "type", "veth", "peer", "name", "eth0", "netns", namespace(i));
            ipOrFail("link", "set", name + "v" + i, "master", name, "up");
            ipOrFail("-n", namespace(i), "addr", "add", host(i) + "/24", "dev", "eth0");
            ipOrFail("-n", namespace(i), "link", "set", "eth0", "up");
            ipOrFail("-n", namespace(i), "link", "set", "lo", "up");
        }
    }

    private String namespace(int node) {
        return name + "n" + node;
    }

    String host(int node) {
        return subnet + (11 + node);
    }

    /** Returns the address at which the nodes reach this process. */
    String bridgeHost() {
        return subnet + 1;
    }

    /** Returns the command prefix that runs a command in the node's namespace. */
    List<String> prefix(int node) {
        return List.of("ip", "netns", "exec", namespace(node));
    }

    /** Drops all packets that {@code from} sends to {@code to}. */
    void cut(int from, int to) {
        ipOrFail(
                "-n",
                namespace(from),
                "neigh",
                "replace",
                host(to),
                "lladdr",
                UNUSED_MAC_ADDRESS,
                "dev",
                "eth0",
                "nud",
                "permanent");
    }

    void heal(int from, int to) {
        ip("-n", namespace(from), "neigh", "del", host(to), "dev", "eth0");
    }

    /** Returns all nodes except the given one. */
    List<Integer> others(int node) {
        return IntStream.range(0, size).filter(other -> other != node).boxed().toList();
    }

    @Override
    public void close() {
        IntStream.range(0, size).forEach(i -> ip("netns", "del", namespace(i)));
        ip("link", "del", name);
    }

    /** Removes the namespaces of earlier runs that were killed before they could clean up. */
    private static void removeLeftOvers() {
        for (var line : ip("-o", "netns", "list").output().lines().toList()) {
            var space = line.split(" ")[0];
            if (isLeftOver(space)) {
                ip("netns", "del", space);
            }
        }
        for (var line :
                ip("-o", "link", "show", "type", "bridge").output().lines().toList()) {
            var bridge = line.split(": ")[1];
            if (isLeftOver(bridge)) {
                ip("link", "del", bridge);
            }
        }
    }

    private static boolean isLeftOver(String found) {
        var digits = found.replaceAll("^" + NAME_PREFIX + "(\\d+).*", "$1");
        return !digits.equals(found) && ProcessHandle.of(Long.parseLong(digits)).isEmpty();
    }

    private static void ipOrFail(String... arguments) {
        var result = ip(arguments);
        if (result.exitCode() != 0) {
            throw new IllegalStateException("ip " + String.join(" ", arguments) + ": " + result.output());
        }
    }

    private static Tool.Result ip(String... arguments) {
        var all = new ArrayList<>(List.of("ip"));
        all.addAll(List.of(arguments));
        return Tool.run("/usr/bin/env", all);
    }
}
