package dlsms.service;

import dlsms.engine.node.NodeHealth;
import dlsms.engine.node.NodeHealth.Part;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Tracks whether this node is ready: it can serve callers, and a rolling restart may proceed to the next node. The
 * READY line, the health service and {@code /readyz} all use this class. Thread-safe.
 */
public final class Readiness {

    /** The maximum number of entries by which a ready follower may lag. One or two Append messages close such a gap. */
    static final long BEHIND_ENTRIES_MAX = 1_000;

    /** The reasons why a node isn't ready. If several apply, the first one is reported. */
    public enum Lack {
        STOPPING("it is stopping"),
        LOOP("its loop hangs, most likely in a write to the disk"),
        DISK("its disk is sick: a write failed or took too long"),
        MEMBERSHIP("it is no member of the cluster: it was removed, or is still to be added"),
        LEADER("it hears no leader"),
        LOG("it is more than " + BEHIND_ENTRIES_MAX + " entries behind"),
        VOTE("it lost its disk and votes again when it has caught up"),
        CALLS("its public port is full: everybody is refused"),
        ACCOUNTS("the accounts that it was asked to make are not there yet"),
        LEVEL("the level of the new cluster is still to be raised");

        private final String why;

        Lack(String why) {
            this.why = why;
        }

        /** Returns the reason as a machine-readable code. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Returns the reason as a human-readable message. */
        public String why() {
            return why;
        }
    }

    private final Supplier<NodeHealth> health;
    private volatile boolean stopping;
    private final Map<Lack, BooleanSupplier> others = new ConcurrentSkipListMap<>();

    Readiness(Supplier<NodeHealth> health) {
        this.health = health;
    }

    /** Registers a condition under which this node is not ready. The supplier must be fast and thread-safe. */
    public void watch(Lack lack, BooleanSupplier lacks) {
        others.put(lack, lacks);
    }

    /** Marks this node as permanently not ready, because it is shutting down. */
    public void stopping() {
        stopping = true;
    }

    /**
     * Returns whether the initial accounts are still being created, in which case an account may be missing only
     * temporarily.
     */
    public boolean makesAccounts() {
        return Optional.ofNullable(others.get(Lack.ACCOUNTS))
                .filter(BooleanSupplier::getAsBoolean)
                .isPresent();
    }

    /** Returns the reason why this node is not ready, or empty if it is ready. */
    public Optional<Lack> lacks() {
        if (stopping) {
            return Optional.of(Lack.STOPPING);
        }
        return ofNode(health.get())
                .or(() -> others.entrySet().stream()
                        .filter(each -> each.getValue().getAsBoolean())
                        .map(Map.Entry::getKey)
                        .findFirst());
    }

    // Checks the node's own health. A full disk doesn't make a node unready, because reads still work, and if all disks
    // were full no node would be left to serve them.
    private static Optional<Lack> ofNode(NodeHealth health) {
        if (health.hangs()) {
            return Optional.of(Lack.LOOP);
        } else if (health.sick()) {
            return Optional.of(Lack.DISK);
        } else if (health.part() == Part.OUTSIDE) {
            return Optional.of(Lack.MEMBERSHIP);
        } else if (!health.hearsLeader()) {
            return Optional.of(Lack.LEADER);
        } else if (health.behind() > BEHIND_ENTRIES_MAX) {
            return Optional.of(Lack.LOG);
        }
        return health.part() == Part.RETURNS ? Optional.of(Lack.VOTE) : Optional.empty();
    }
}
