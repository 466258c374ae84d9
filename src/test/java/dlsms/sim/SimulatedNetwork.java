package dlsms.sim;

import dlsms.engine.raft.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** One-way links between nodes that lose, delay, duplicate and reorder messages. */
final class SimulatedNetwork {
    private static final long LATENCY_MICROS_MIN = 200;
    private static final long LATENCY_MICROS_MAX = 1_500;
    private static final int PAST_MESSAGES_MAX = 300;
    private static final long DUPLICATE_DELAY_MICROS_MAX = 3_000_000;

    /**
     * The fault rates of the network.
     *
     * @param loss the share of messages that are lost
     * @param late the share of messages that are delayed, by up to {@code lateMicrosMax}
     * @param duplication the share of messages that arrive twice
     * @param reorders whether messages may arrive out of order
     */
    record Quality(double loss, double late, long lateMicrosMax, double duplication, boolean reorders) {
        static final Quality PERFECT = new Quality(0, 0, 1, 0, false);
    }

    /** A one-way link between two nodes. */
    record Link(NodeId from, NodeId to) implements Comparable<Link> {
        private static final Comparator<Link> ORDER =
                Comparator.comparing(Link::from).thenComparing(Link::to);

        @Override
        public int compareTo(Link other) {
            return ORDER.compare(this, other);
        }
    }

    private final Timeline timeline;
    private final RandomGenerator random;
    private final SortedSet<Link> cut = new TreeSet<>();
    private final SortedMap<Link, Long> brokenAtMicros = new TreeMap<>();
    private final SortedMap<Link, Long> newestArrivals = new TreeMap<>();
    private final FaultSampler faultSampler;
    private final List<PastMessage> pastMessages = new ArrayList<>();
    private Quality quality;

    SimulatedNetwork(Timeline timeline, RandomGenerator dice, Quality quality, FaultSampler luck) {
        this.timeline = timeline;
        this.random = dice;
        this.quality = quality;
        this.faultSampler = luck;
    }

    /** An earlier message that can be delivered again. */
    private record PastMessage(NodeId to, Runnable arrive) {}

    /** Sends a message at {@code departsMicros}. It arrives once, twice or never. */
    void send(Link link, long departsMicros, Runnable arrive) {
        remember(link, arrive);
        sendOnce(link, departsMicros, arrive);
        if (random.nextDouble() < quality.duplication() && !cut.contains(link)) {
            faultSampler.count(Fault.DUPLICATION);
            duplicate(link, departsMicros, arrive);
        }
    }

    // Keeps a bounded sample of past messages. A new message evicts a random old one.
    private void remember(Link link, Runnable arrive) {
        var one = new PastMessage(link.to(), arrive);
        if (pastMessages.size() < PAST_MESSAGES_MAX) {
            pastMessages.add(one);
        } else if (random.nextInt(8) == 0) {
            pastMessages.set(random.nextInt(PAST_MESSAGES_MAX), one);
        }
    }

    /** Delivers some earlier messages to {@code to} again. */
    void replayOldMessages(NodeId to) {
        pastMessages.stream().filter(each -> each.to().equals(to)).forEach(each -> {
            if (random.nextBoolean()) {
                timeline.scheduleIn(random.nextLong(LATENCY_MICROS_MAX), each.arrive());
            }
        });
    }

    // Delivers a duplicate, sometimes so late that elections, restarts and log changes have happened since.
    private void duplicate(Link link, long departsMicros, Runnable arrive) {
        if (random.nextBoolean()) {
            timeline.scheduleAt(departsMicros + random.nextLong(DUPLICATE_DELAY_MICROS_MAX), arrive);
        } else {
            sendOnce(link, departsMicros, arrive);
        }
    }

    /** Like {@link #send}, but never duplicates the message. */
    void sendOnce(Link link, long departsMicros, Runnable arrive) {
        if (cut.contains(link)) {
            return;
        }
        if (random.nextDouble() < quality.loss()) {
            faultSampler.count(Fault.LOSS);
        } else {
            timeline.scheduleAt(arrivalMicros(link, departsMicros), () -> {
                if (brokenAtMicros.getOrDefault(link, -1L) < departsMicros) {
                    arrive.run();
                }
            });
        }
    }

    private long arrivalMicros(Link link, long departsMicros) {
        long arrival = departsMicros + random.nextLong(LATENCY_MICROS_MIN, LATENCY_MICROS_MAX);
        if (random.nextDouble() < quality.late()) {
            faultSampler.count(Fault.DELAY);
            arrival += random.nextLong(quality.lateMicrosMax());
        }
        long newest = newestArrivals.getOrDefault(link, 0L);
        if (arrival <= newest && quality.reorders()) {
            faultSampler.count(Fault.REORDERING);
        } else if (arrival <= newest) {
            arrival = newest + 1;
        }
        newestArrivals.put(link, Math.max(newest, arrival));
        return arrival;
    }

    void cut(Link link) {
        cut.add(link);
    }

    /** Returns whether the two nodes can reach each other in both directions. */
    boolean areConnected(NodeId one, NodeId other) {
        return !cut.contains(new Link(one, other)) && !cut.contains(new Link(other, one));
    }

    /** Drops the messages in flight on the link. Later messages are not affected. */
    void breakConnection(Link link) {
        brokenAtMicros.put(link, timeline.nowMicros());
    }

    /** Cuts all links between {@code group} and the other nodes, in both directions. */
    void partition(Set<NodeId> group, Set<NodeId> all) {
        for (NodeId inside : group) {
            for (NodeId outside : all) {
                if (!group.contains(outside)) {
                    cut.add(new Link(inside, outside));
                    cut.add(new Link(outside, inside));
                }
            }
        }
    }

    /** Disconnects random pairs of nodes, which may both still reach a third node. */
    void partitionPartially(Set<NodeId> all) {
        for (NodeId one : all) {
            for (NodeId other : all) {
                if (one.compareTo(other) < 0 && random.nextInt(3) == 0) {
                    cut.add(new Link(one, other));
                    cut.add(new Link(other, one));
                }
            }
        }
    }

    /** Restores all links. The network's fault rates still apply. */
    void heal() {
        cut.clear();
    }

    void heal(Link link) {
        cut.remove(link);
    }

    /** Restores all links and turns off all network faults. */
    void disableFaults() {
        cut.clear();
        quality = Quality.PERFECT;
    }
}
