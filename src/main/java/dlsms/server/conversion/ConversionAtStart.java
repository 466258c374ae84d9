package dlsms.server.conversion;

import dlsms.core.codec.CommandCodec;
import dlsms.core.model.value.Level;
import dlsms.engine.port.DataTooOldException;
import dlsms.engine.transport.IoLoop;
import dlsms.server.config.ServerConfig;
import dlsms.server.folder.NodeStorage;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a starting node does with the data folder of an earlier release, before it takes part in the cluster. */
public final class ConversionAtStart {

    private static final Logger LOG = LoggerFactory.getLogger(ConversionAtStart.class);

    /** How long a member waits for the converted node, which may have been started at the same time. */
    private static final Duration CONVERTED_NODE_WAIT_MAX = Duration.ofSeconds(60);

    private ConversionAtStart() {}

    /** Returns whether the folder holds a library whose level this release has no rules for. */
    public static boolean isNeeded(NodeStorage store) {
        return store.cluster().isPresent() && store.machine().level().isOutdated();
    }

    /**
     * Converts the closed folder of a single node. A member of a cluster prepares to get the converted node's state.
     *
     * @throws DataTooOldException if the cluster has not been converted
     */
    public static void run(ServerConfig config, IoLoop io) {
        var folder = StoppedFolder.read(config.dataDir());
        if (folder.members().members().size() == 1 && folder.members().contains(config.id())) {
            convertSingleNode(folder);
        } else {
            new ReturningMember(folder, config.peers(), io).rejoin(CONVERTED_NODE_WAIT_MAX);
        }
    }

    private static void convertSingleNode(StoppedFolder folder) {
        NodePosition position = folder.position();
        var positions = ClusterPositions.ofSingleNode(folder.members(), position);
        new FolderConversion(folder, positions, (count, refused) -> logRefused(position, refused)).run();
        LOG.info(
                "event=converted node={} from={} to={}",
                position.node(),
                folder.level().number(),
                Level.OLDEST.number());
    }

    private static void logRefused(NodePosition position, List<FolderConversion.RefusedCommand> refused) {
        refused.forEach(each -> LOG.warn(
                "event=conversion-refused node={} sent={} command=\"{}\" why=\"{}\"",
                position.node(),
                each.time(),
                CommandCodec.describeAnonymously(each.request()),
                each.reason()));
    }

    /**
     * Deletes the applied entries from a log of the previous release. It may begin with commands of an even lower
     * level, which a new member would have to decide. Now that member gets a snapshot.
     */
    public static void compactLogOfPreviousRelease(NodeStorage store) {
        if (store.machine().level() == Level.OLDEST) {
            store.log().compact(store.machine().appliedIndex());
        }
    }
}
