package dlsms.server;

import dlsms.core.storage.RocksDatabase;
import dlsms.engine.transport.PeerLinks;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a starting node if {@code dlsms recover} has excluded it from the cluster. Otherwise, several excluded nodes
 * could form a majority and run the old cluster beside the recovered one.
 *
 * <p>A node that learns of the recovery after {@link #STARTUP_PERIOD} only logs an error. It is already serving
 * requests, so the recovery may have been a mistake, and an operator must decide which cluster to keep.
 */
final class ExcludedMemberCheck {

    private static final Logger LOG = LoggerFactory.getLogger(ExcludedMemberCheck.class);

    /** The startup period during which a node exits if it learns that a recovery has excluded it. */
    private static final Duration STARTUP_PERIOD = Duration.ofMinutes(1);

    private ExcludedMemberCheck() {}

    /** Returns a future that completes exceptionally when the node must exit. */
    static CompletableFuture<?> watch(PeerLinks links, RocksDatabase database) {
        long startedNanos = System.nanoTime();
        return links.superseded().thenCompose(cluster -> {
            if (System.nanoTime() - startedNanos < STARTUP_PERIOD.toNanos()) {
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
