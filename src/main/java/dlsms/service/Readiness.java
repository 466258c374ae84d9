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
 * Whether this node can be counted on: it serves callers, and the next node may be stopped. The READY line, the health
 * service and {@code /readyz} all ask here. Any thread.
 */
public final class Readiness {

    /** A follower with no more than these to apply is there with the next Append or two. */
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

        /** One word, for programs. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** For people. */
        public String why() {
            return why;
        }
    }

    private final Supplier<NodeHealth> standing;
    private volatile boolean stopping;
    private final Map<Lack, BooleanSupplier> others = new ConcurrentSkipListMap<>();

    Readiness(Supplier<NodeHealth> standing) {
        this.standing = standing;
    }

    /** From now on {@code lack} is what this node lacks whenever {@code lacks} says so: quick, and from any thread. */
    public void watch(Lack lack, BooleanSupplier lacks) {
        others.put(lack, lacks);
    }

    /** From now on nobody may count on this node. */
    public void stopping() {
        stopping = true;
    }

    /** Whether somebody's account may be missing only because it is still being made. */
    public boolean makesAccounts() {
        return Optional.ofNullable(others.get(Lack.ACCOUNTS))
                .filter(BooleanSupplier::getAsBoolean)
                .isPresent();
    }

    /** Nothing: this node can be counted on. */
    public Optional<Lack> lacks() {
        if (stopping) {
            return Optional.of(Lack.STOPPING);
        }
        return ofNode(standing.get())
                .or(() -> others.entrySet().stream()
                        .filter(each -> each.getValue().getAsBoolean())
                        .map(Map.Entry::getKey)
                        .findFirst());
    }

    // A full disk is no reason: reads go on, and where all disks are full no node would be left to answer them.
    private static Optional<Lack> ofNode(NodeHealth standing) {
        if (standing.hangs()) {
            return Optional.of(Lack.LOOP);
        } else if (standing.sick()) {
            return Optional.of(Lack.DISK);
        } else if (standing.part() == Part.OUTSIDE) {
            return Optional.of(Lack.MEMBERSHIP);
        } else if (!standing.hearsLeader()) {
            return Optional.of(Lack.LEADER);
        } else if (standing.behind() > BEHIND_ENTRIES_MAX) {
            return Optional.of(Lack.LOG);
        }
        return standing.part() == Part.RETURNS ? Optional.of(Lack.VOTE) : Optional.empty();
    }
}
