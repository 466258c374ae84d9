package dlsms.server.conversion;

import dlsms.core.model.value.Level;
import dlsms.core.storage.FolderFiles;
import dlsms.core.storage.NodeMetadata;
import dlsms.core.storage.RocksFolder;
import dlsms.core.storage.RocksOptions;
import dlsms.engine.port.DataTooOldException;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import dlsms.engine.transport.IoLoop;
import dlsms.engine.transport.MemberSurvey;
import dlsms.server.config.HostPort;
import dlsms.server.folder.KnownMembers;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejoins a cluster after another node was converted. This node sets its outdated database aside, votes for the
 * converted node, and receives a snapshot from it.
 */
public final class ReturningMember {

    private static final Logger LOG = LoggerFactory.getLogger(ReturningMember.class);

    /** A data folder inside the data folder. It holds the old database until the snapshot is installed. */
    static final String OLD_DATA_FOLDER = "unconverted";

    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    private final StoppedFolder folder;
    private final NodeId self;
    private final Map<NodeId, InetSocketAddress> others = new TreeMap<>();
    private final MemberSurvey survey;

    /** @param peers the addresses in the options, which replace the stored ones */
    ReturningMember(StoppedFolder folder, Map<NodeId, HostPort> peers, IoLoop io) {
        this.folder = folder;
        this.self = folder.position().node();
        KnownMembers.of(folder.summary()).addresses().forEach(this::addOther);
        peers.forEach(this::addOther);
        this.survey = new MemberSurvey(self, folder.summary().cluster(), io);
    }

    private void addOther(NodeId id, HostPort address) {
        if (!id.equals(self)) {
            others.put(id, address.toUnresolvedAddress());
        }
    }

    /** @throws DataTooOldException unless a running member shows that a conversion listed this folder's position */
    void rejoin(Duration waitMax) {
        List<MemberSurvey.Answer> answers = awaitAnswers(waitMax);
        if (answers.stream().allMatch(each -> each.level() < Level.OLDEST.number())) {
            throw new DataTooOldException(explainConversion());
        }
        long diskId = folder.position().diskIdAfterConversion();
        Membership members = answers.stream()
                .map(each -> each.members().membership())
                .filter(each -> each.member(self).map(Member::disk).equals(Optional.of(diskId)))
                .findFirst()
                .orElseThrow(() -> new DataTooOldException(explainUnexpectedPosition()));
        replaceDatabase(members);
        LOG.info("event=conversion-joined node={} from={}", self, folder.level().number());
    }

    private List<MemberSurvey.Answer> awaitAnswers(Duration waitMax) {
        long endNanos = System.nanoTime() + waitMax.toNanos();
        List<MemberSurvey.Answer> answers = ask();
        if (answers.isEmpty()) {
            LOG.warn("event=conversion-waiting node={} why=\"{}\"", self, explainConversion());
        }
        while (answers.isEmpty() && System.nanoTime() - endNanos < 0) {
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
            answers = ask();
        }
        return answers;
    }

    private List<MemberSurvey.Answer> ask() {
        return survey.ask(others).values().stream()
                .filter(each -> folder.summary().cluster().equals(Optional.of(each.cluster())))
                .toList();
    }

    private String explainConversion() {
        return describeFolder() + ", so the cluster can't be upgraded node by node. The folder is unchanged. If a node"
                + " is converted already, start it. Otherwise stop all nodes, and run 'dlsms convert --data DIR' on"
                + " each, which prints its position. Run it again with --positions on the node that has applied the"
                + " most. Then start that node, and after it the others (docs/running/upgrading.md)";
    }

    private String explainUnexpectedPosition() {
        return describeFolder() + ". The other nodes have a newer level, and don't expect this one at "
                + folder.position() + ". Its position was mistyped, it has run since, or it was removed. The folder may"
                + " hold writes that the cluster lacks, so keep a copy. If the node is a member, run 'dlsms rebuild"
                + " --data " + folder.dataDir() + "', and start it with --peers (docs/running/upgrading.md)";
    }

    private String describeFolder() {
        return "data folder " + folder.dataDir() + " has level "
                + folder.level().number() + ", and this release has no rules below level " + Level.OLDEST.number();
    }

    // The new database stores the members, because a node without --peers would otherwise create a new cluster.
    // It lists this node as a non-voter, so that it doesn't campaign before it has the snapshot.
    private void replaceDatabase(Membership members) {
        Member own = members.member(self).orElseThrow();
        var initialMembers = new MembershipAt(0, members.with(own.withRole(Member.Role.RETURNING)));
        folder.change(folders -> {
            Path oldData = folder.dataDir().resolve(OLD_DATA_FOLDER);
            FolderFiles.discard(oldData);
            folders.copyLiveInto(oldData);
            FolderFiles.discard(folders.staged());
            try (RocksFolder staged = RocksFolder.open(folders.staged(), new RocksOptions())) {
                new NodeMetadata(Optional.of(self.value()), own.disk(), HardState.INITIAL, LogBase.NONE, initialMembers)
                        .writeTo(staged);
            }
            folders.switchOver();
            folders.deleteLeftovers();
        });
    }

    /** Deletes the old database, if there is one, once the node has the cluster's state. Call it periodically. */
    public static void deleteOldDatabase(Path dataDir, Level stateLevel) {
        if (!stateLevel.isOutdated()) {
            FolderFiles.discard(dataDir.resolve(OLD_DATA_FOLDER));
        }
    }
}
