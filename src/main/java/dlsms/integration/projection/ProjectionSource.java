package dlsms.integration.projection;

import dlsms.core.storage.ConsistentView;
import dlsms.core.storage.Outbox;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The projection's view of its node. All suppliers are thread-safe.
 *
 * @param nodeName the node's name
 * @param clusterId the cluster's id, or empty before the cluster is initialized
 * @param isLeader whether the node considers itself the leader. A stale value is harmless, because every write does a
 *     compare-and-set on the {@link ProjectionPosition} row
 * @param appliedIndex the index of the last applied entry
 * @param snapshots opens a consistent snapshot of the state
 * @param auditSecret the secret for the HMACs of audit log rows; empty before the cluster is initialized
 */
public record ProjectionSource(
        String nodeName,
        Supplier<Optional<String>> clusterId,
        BooleanSupplier isLeader,
        LongSupplier appliedIndex,
        Outbox outbox,
        Supplier<ConsistentView> snapshots,
        Supplier<Optional<byte[]>> auditSecret) {

    AuditSealer createSealer() {
        return new AuditSealer(
                auditSecret.get().orElseThrow(() -> new IllegalStateException("the cluster is not founded yet")));
    }
}
