package dlsms.service;

import dlsms.engine.node.NodeHealth;
import dlsms.engine.node.NodeHealth.MemberStatus;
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
    static final long LAG_ENTRIES_MAX = 1_000;

    /** The reasons why a node isn't ready. If several apply, the first one is reported. */
    public enum NotReadyReason {
        STOPPING("it is stopping"),
        LOOP("its loop hangs, most likely in a write to the disk"),
        DISK("its disk is sick: a write failed or took too long"),
        MEMBERSHIP("it is no member of the cluster: it was removed, or is still to be added"),
        LEADER("it hears no leader"),
        LOG("it is more than " + LAG_ENTRIES_MAX + " entries behind"),
        VOTE("it lost its disk and votes again when it has caught up"),
        CALLS("its public port is full: everybody is refused"),
        ACCOUNTS("the accounts that it was asked to make are not there yet");

        private final String message;

        NotReadyReason(String message) {
            this.message = message;
        }

        /** Returns the reason as a machine-readable code. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Returns the reason as a human-readable message. */
        public String message() {
            return message;
        }
    }

    private final Supplier<NodeHealth> health;
    private volatile boolean isStopping;
    private final Map<NotReadyReason, BooleanSupplier> notReadyConditions = new ConcurrentSkipListMap<>();

    Readiness(Supplier<NodeHealth> health) {
        this.health = health;
    }

    /** Registers a condition under which this node is not ready. The supplier must be fast and thread-safe. */
    public void addCondition(NotReadyReason reason, BooleanSupplier condition) {
        notReadyConditions.put(reason, condition);
    }

    /** Marks this node as permanently not ready, because it is shutting down. */
    public void stopping() {
        isStopping = true;
    }

    /**
     * Returns whether the initial accounts are still being created, in which case an account may be missing only
     * temporarily.
     */
    public boolean isCreatingAccounts() {
        return Optional.ofNullable(notReadyConditions.get(NotReadyReason.ACCOUNTS))
                .filter(BooleanSupplier::getAsBoolean)
                .isPresent();
    }

    /** Returns the reason why this node is not ready, or empty if it is ready. */
    public Optional<NotReadyReason> notReadyReason() {
        if (isStopping) {
            return Optional.of(NotReadyReason.STOPPING);
        }
        return checkNode(health.get())
                .or(() -> notReadyConditions.entrySet().stream()
                        .filter(each -> each.getValue().getAsBoolean())
                        .map(Map.Entry::getKey)
                        .findFirst());
    }

    // Checks the node's own health. A full disk doesn't make a node unready, because reads still work, and if all disks
    // were full no node would be left to serve them.
    private static Optional<NotReadyReason> checkNode(NodeHealth health) {
        if (health.isHung()) {
            return Optional.of(NotReadyReason.LOOP);
        } else if (health.isDiskUnhealthy()) {
            return Optional.of(NotReadyReason.DISK);
        } else if (health.memberStatus() == MemberStatus.OUTSIDE) {
            return Optional.of(NotReadyReason.MEMBERSHIP);
        } else if (!health.hasLeaderContact()) {
            return Optional.of(NotReadyReason.LEADER);
        } else if (health.lagEntries() > LAG_ENTRIES_MAX) {
            return Optional.of(NotReadyReason.LOG);
        }
        return health.memberStatus() == MemberStatus.RETURNS ? Optional.of(NotReadyReason.VOTE) : Optional.empty();
    }
}
