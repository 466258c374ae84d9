package dlsms.server;

import dlsms.core.storage.RocksDatabase;
import dlsms.engine.transport.PeerLinks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the return of a node that was given up in a recovery: the other nodes continue as a new cluster without it.
 * It must not serve, because several such nodes could form a majority of the old cluster. But if this node has served
 * for a long time when it learns of the recovery, the others may have been recovered by mistake. Then it continues, and
 * people must decide.
 */
final class AbandonedMember {

    private static final Logger LOG = LoggerFactory.getLogger(AbandonedMember.class);

    /** If a node learns within this time after its start that it was given up, it ends. */
    private static final Duration JUST_STARTED = Duration.ofMinutes(1);

    private AbandonedMember() {}

    /** Completes exceptionally when the node must end. */
    static CompletableFuture<?> watch(PeerLinks links, RocksDatabase database) {
        long startedNanos = System.nanoTime();
        return links.succeeded().thenCompose(cluster -> {
            if (System.nanoTime() - startedNanos < JUST_STARTED.toNanos()) {
                throw new FatalCondition(
                        ExitCode.LEFT_BEHIND,
                        "the other nodes were told by bin/dlsms recover to go on from cluster " + cluster
                                + " without node " + database.owner()
                                + ": to take part again, run bin/dlsms rebuild, which asks whether they hold the"
                                + " library, and add it as a new node");
            }
            LOG.error(
                    "event=two-clusters node={} cluster={} others were told by bin/dlsms recover to go on from this"
                            + " cluster without this node, which serves: end the one or the other",
                    database.owner(),
                    cluster);
            return new CompletableFuture<>();
        });
    }
}
