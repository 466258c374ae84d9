package dlsms.engine.transport;

import static org.awaitility.Awaitility.await;

import dlsms.engine.raft.NodeId;
import dlsms.process.FreePorts;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Several nodes in this JVM that talk over loopback. */
final class LoopbackCluster implements AutoCloseable {

    final List<LoopbackNode> members = new ArrayList<>();
    private final List<LoopbackNode> running = new ArrayList<>();

    private LoopbackCluster(int size, UnaryOperator<SortedMap<NodeId, InetSocketAddress>> between) {
        SortedMap<NodeId, InetSocketAddress> listen = new TreeMap<>();
        for (int number = 1; number <= size; number++) {
            listen.put(new NodeId("n" + number), FreePorts.address());
        }
        SortedMap<NodeId, InetSocketAddress> found = between.apply(Collections.unmodifiableSortedMap(listen));
        listen.forEach((id, address) -> members.add(new LoopbackNode(id, address, found)));
    }

    static LoopbackCluster of(int size) {
        return of(size, UnaryOperator.identity());
    }

    /**
     * Creates a cluster.
     *
     * @param between maps the nodes' listen addresses to the addresses that their peers connect to
     */
    static LoopbackCluster of(int size, UnaryOperator<SortedMap<NodeId, InetSocketAddress>> between) {
        return new LoopbackCluster(size, between);
    }

    LoopbackCluster start() {
        members.forEach(this::start);
        return this;
    }

    void start(LoopbackNode member) {
        member.start();
        running.add(member);
    }

    void kill(LoopbackNode member) {
        running.remove(member);
        member.close();
    }

    /** Waits until all running nodes agree on a leader, and returns it. */
    LoopbackNode leader() {
        return await().atMost(LoopbackNode.TIMEOUT)
                .until(this::agreedLeader, Optional::isPresent)
                .orElseThrow();
    }

    LoopbackNode follower() {
        LoopbackNode leader = leader();
        return running.stream().filter(member -> member != leader).findFirst().orElseThrow();
    }

    LoopbackNode anyRunning() {
        return running.getFirst();
    }

    /** Waits until all running nodes have applied the same commands, {@code commands} in total. */
    void awaitApplied(int commands) {
        await().atMost(LoopbackNode.TIMEOUT)
                .until(() -> running.stream()
                        .allMatch(member -> member.machine.commands().size() == commands
                                && member.machine
                                        .commands()
                                        .equals(running.getFirst().machine.commands())));
    }

    private Optional<LoopbackNode> agreedLeader() {
        List<String> leaders = running.stream()
                .map(member -> member.node.leader().orElse("none"))
                .distinct()
                .toList();
        return running.stream()
                .filter(member -> leaders.equals(List.of(member.id.value())) && member.node.isLeader())
                .findFirst();
    }

    @Override
    public void close() {
        running.forEach(LoopbackNode::close);
    }
}
