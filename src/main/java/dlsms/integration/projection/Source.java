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
 * @param node the node's name
 * @param cluster the cluster's id, or empty before the cluster is initialized
 * @param leads whether the node believes that it is the leader; the position's compare-and-set makes a wrong belief
 *     harmless
 * @param applied the index of the last applied entry
 * @param moments opens a consistent snapshot of the state
 * @param auditSecret the secret that seals audit log rows; empty while an older release may still write rows
 */
public record Source(
        String node,
        Supplier<Optional<String>> cluster,
        BooleanSupplier leads,
        LongSupplier applied,
        Outbox outbox,
        Supplier<ConsistentView> moments,
        Supplier<Optional<byte[]>> auditSecret) {

    Optional<AuditSeal> seal() {
        return auditSecret.get().map(AuditSeal::new);
    }
}
