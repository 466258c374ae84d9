package dlsms.service;

import dlsms.core.model.Cluster;
import dlsms.core.model.Policy;
import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.core.model.value.Level;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.core.statemachine.LogTail;
import dlsms.core.storage.ConsistentView;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.Outbox;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.node.NoOpDisk;
import dlsms.engine.node.Node;
import dlsms.engine.node.NodeSettings;
import dlsms.engine.node.SlowLog;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.LogStore;
import dlsms.engine.port.NodePorts;
import dlsms.engine.port.Peers;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftSettings;
import dlsms.feature.audit.AuditLog;
import dlsms.feature.cluster.Bootstrap;
import dlsms.feature.cluster.ExpiryScheduler;
import dlsms.feature.cluster.OperatorServices;
import dlsms.feature.cluster.SampleDataLoader;
import dlsms.feature.imports.Imports;
import dlsms.feature.imports.TableExports;
import dlsms.feature.imports.table.ImportQueue;
import dlsms.feature.messages.MessageQueues;
import dlsms.feature.messages.RecordingNotificationSender;
import dlsms.feature.messages.mail.EmailCodeSender;
import dlsms.feature.notices.NoticeFeed;
import dlsms.feature.privacy.NameSweeper;
import dlsms.feature.seats.SeatList;
import dlsms.feature.seats.SeatListCodec;
import dlsms.integration.auth.FastPasswords;
import dlsms.integration.cache.AnswerCache;
import dlsms.integration.cache.CacheSettings;
import dlsms.integration.projection.OutboxSearch;
import dlsms.integration.projection.PostgresUrl;
import dlsms.integration.projection.Projection;
import dlsms.integration.projection.ProjectionLimits;
import dlsms.integration.projection.ProjectionSource;
import dlsms.net.gate.Gate;
import dlsms.net.gate.TrustedProxies;
import dlsms.server.UseCases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A real node on RocksDB without real peers. As the only member it is the leader; as one of several, it has no leader
 * unless the test simulates one.
 */
public final class TestNode implements AutoCloseable {

    private static final AnswerCache.Settings IN_MEMORY =
            new AnswerCache.Settings(Optional.empty(), CacheSettings.DEFAULT);

    private static final Bootstrap.InitialData SAMPLE_DATA =
            new Bootstrap.InitialData(true, Optional.empty(), FastPasswords.SAMPLE_HASH);

    public static final AnswerCache.Settings NO_CACHE = new AnswerCache.Settings(
            Optional.empty(), new CacheSettings(Duration.ZERO, Duration.ZERO, Duration.ZERO, 0, 0, 0));

    public final AdjustableClock clock = new AdjustableClock();
    public final Gateway gateway;
    public final UseCases useCases;
    public final OperatorServices upkeep;
    public final AuditLog audit;
    public final MessageQueues messageQueues;
    public final ImportQueue importQueue;
    public final Imports imports;
    public final TableExports exports;

    /** The last confirmation code that was sent to each email address. */
    public final Map<String, String> emailCodes = new ConcurrentHashMap<>();

    /** The code in the last email to each account's own address, or the key of its text if it has no code. */
    public final Map<String, String> ownerMails = new ConcurrentHashMap<>();

    public final RecordingNotificationSender notifications = new RecordingNotificationSender();

    private final RocksDatabase database;
    private final LibraryMachine machine;
    private final Node node;
    private final NoticeFeed notices;
    private final ExpiryScheduler expiryScheduler;
    private final NameSweeper names;
    private final Optional<Projection> projection;
    private final Bootstrap bootstrap;

    private final AnswerCache<SeatList> cache;

    private TestNode(Path folder, List<String> members, Bootstrap.InitialData wanted, Peers peers) {
        this(Setup.at(folder), members, wanted, peers, IN_MEMORY);
    }

    /**
     * The node's storage and limits.
     *
     * @param log wraps the on-disk log store
     * @param postgres the database for the projection, if any
     */
    private record Setup(
            Path folder, UnaryOperator<LogStore> log, NodeSettings.Limits limits, Optional<PostgresUrl> postgres) {

        static Setup at(Path folder) {
            return new Setup(folder, UnaryOperator.identity(), NodeSettings.Limits.DEFAULT, Optional.empty());
        }

        Setup with(PostgresUrl url) {
            return new Setup(folder, log, limits, Optional.of(url));
        }
    }

    private TestNode(
            Setup place, List<String> members, Bootstrap.InitialData wanted, Peers peers, AnswerCache.Settings cached) {
        var self = new NodeId(members.getFirst());
        var all = new TreeSet<>(members.stream().map(NodeId::new).toList());
        database = new RocksDatabase(place.folder(), self);
        var log = new RocksLogStore(database);
        machine = new LibraryMachine(new LibraryStore(database), Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
        long disk = log.membership().isPresent() ? database.disk() : 0; // a restored cluster names its disk
        var raft = new RaftSettings(self, disk, Membership.ofVoters(all), 4, 1, RaftSettings.Limits.DEFAULT);
        var settings = new NodeSettings(raft, Duration.ofMillis(25), place.limits());
        node = new Node(settings, new NodePorts(place.log().apply(log), new NoOpDisk(), machine, peers, clock));
        gateway = new Gateway(node, machine);
        cache = new AnswerCache<>(cached, new SeatListCodec(), machine::cluster, nanos -> {});
        cache.start();
        notices = new NoticeFeed(gateway, new PersonalNotices(new Outbox(database)));
        projection = place.postgres().map(this::projection);
        useCases = UseCases.of(
                gateway, cache, notices, Optional.of(new RecordingMailSender()), Optional.of(notifications));
        upkeep = OperatorServices.of(gateway, new LogTail(log), projection);
        audit = new AuditLog(gateway, upkeep.projections(), new OutboxSearch(new Outbox(database)));
        messageQueues = new MessageQueues(gateway, personalNotices(), Optional.empty());
        importQueue = new ImportQueue(gateway, new Gate(TrustedProxies.parse(TrustedProxies.NONE), 1_024).permits());
        imports = new Imports(gateway, importQueue, useCases.noticeList()::usersNotifiedOfLoanEnd, false);
        exports = new TableExports(gateway, importQueue);
        expiryScheduler = new ExpiryScheduler(gateway);
        bootstrap = new Bootstrap(gateway, () -> wanted);
        node.start();
        expiryScheduler.start();
        names = new NameSweeper(gateway, useCases.noticeList());
        names.start();
        bootstrap.start();
        projection.ifPresent(Projection::start);
    }

    private final class RecordingMailSender implements EmailCodeSender {

        @Override
        public void sendToOwner(User owner, String text, Map<String, String> values) {
            ownerMails.put(owner.details().profile().get(ProfileField.EMAIL), values.getOrDefault("code", text));
        }

        @Override
        public void send(User reader, String email, String code) {
            emailCodes.put(email, code);
        }
    }

    private Projection projection(PostgresUrl url) {
        var source = new ProjectionSource(
                "n1",
                () -> machine.cluster().map(Cluster::id),
                () -> true,
                machine::appliedIndex,
                new Outbox(database),
                () -> ConsistentView.open(database),
                () -> machine.cluster().map(Cluster::tokenSecret));
        var made = new Projection(url, source, ProjectionLimits.DEFAULT, branches -> {});
        machine.addStateListener(made::wake);
        return made;
    }

    /** Starts a leader with the sample data and the newest level that also projects its events to PostgreSQL. */
    public static TestNode withPostgres(Path folder, PostgresUrl url) {
        return withPostgres(folder, url, IN_MEMORY);
    }

    /** Starts a leader that projects its events to PostgreSQL and uses the given cache settings. */
    public static TestNode withPostgres(Path folder, PostgresUrl url, AnswerCache.Settings cached) {
        var node = new TestNode(Setup.at(folder).with(url), List.of("n1"), SAMPLE_DATA, new SilentPeers(), cached);
        node.bootstrap.done().join();
        return node;
    }

    /** Starts a leader with the sample data and the newest level. */
    public static TestNode withSampleData(Path folder) {
        TestNode node = withInitialData(folder, new Bootstrap.InitialData(false, Optional.empty()));
        SampleDataLoader.addMissing(node.gateway);
        return node;
    }

    /** Like {@link #withSampleData}, but slower, because {@link Bootstrap} adds the data as it does in production. */
    public static TestNode bootstrappedWithSampleData(Path folder) {
        return withInitialData(folder, SAMPLE_DATA);
    }

    /** Starts a leader with the newest level, but with no seats and no accounts. */
    public static TestNode empty(Path folder) {
        return withInitialData(folder, new Bootstrap.InitialData(false, Optional.empty()));
    }

    /** Starts a leader with the sample data at the level of the previous release. */
    public static TestNode atOldestLevel(Path folder) {
        storeLevel(folder, Level.OLDEST);
        return withInitialData(folder, SAMPLE_DATA);
    }

    private static void storeLevel(Path folder, Level level) {
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            NewestLevel.at(level, new LibraryStore(database));
        }
    }

    /**
     * Starts a leader with the sample data whose disk delays each entry. The batch size is limited, so that no write
     * takes long enough for the disk to count as unhealthy.
     */
    public static TestNode onSlowDisk(Path folder, SlowLog.WriteDelay pace) {
        var usual = NodeSettings.Limits.DEFAULT;
        var limits = new NodeSettings.Limits(
                usual.inboxInputsMax(),
                usual.inboxBytesMax(),
                SlowLog.ENTRIES_MAX,
                usual.proposalsMax(),
                usual.proposalsBytesMax(),
                usual.readsMax(),
                usual.commandBytesMax());
        var place = new Setup(folder, log -> new SlowLog(log, pace), limits, Optional.empty());
        var node = new TestNode(place, List.of("n1"), SAMPLE_DATA, new SilentPeers(), IN_MEMORY);
        node.bootstrap.done().join();
        return node;
    }

    /** Starts a leader with the sample data and the given cache settings. */
    public static TestNode withCache(Path folder, AnswerCache.Settings place) {
        var node = new TestNode(Setup.at(folder), List.of("n1"), SAMPLE_DATA, new SilentPeers(), place);
        node.bootstrap.done().join();
        return node;
    }

    /** Returns a cache that stores nothing, so that every answer is computed. */
    public static AnswerCache<SeatList> disabledCache() {
        return new AnswerCache<>(NO_CACHE, new SeatListCodec(), Optional::empty, nanos -> {});
    }

    public AnswerCache<SeatList> cache() {
        return cache;
    }

    public static TestNode withInitialData(Path folder, Bootstrap.InitialData wanted) {
        var node = new TestNode(folder, List.of("n1"), wanted, new SilentPeers());
        node.bootstrap.done().join();
        return node;
    }

    /** Starts one member of a three-node cluster whose other members never respond. */
    public static TestNode withoutQuorum(Path folder) {
        return oneOfThree(folder, new SilentPeers());
    }

    /** Starts one member of a three-node cluster. The test simulates the other members. */
    public static TestNode oneOfThree(Path folder, Peers peers) {
        storeLevel(folder, Level.NEWEST); // an empty node proposes nothing
        return new TestNode(
                folder, List.of("n1", "n2", "n3"), new Bootstrap.InitialData(false, Optional.empty()), peers);
    }

    public Supplier<List<byte[]>> secrets() {
        return () -> machine.cluster().map(Cluster::tokenSecret).stream().toList();
    }

    /** Returns a reader of the users' notices on disk. */
    public PersonalNotices personalNotices() {
        return new PersonalNotices(new Outbox(database));
    }

    public RocksDatabase database() {
        return database;
    }

    public Node node() {
        return node;
    }

    @Override
    public void close() {
        projection.ifPresent(Projection::close);
        cache.close();
        notices.close();
        bootstrap.close();
        expiryScheduler.close();
        names.close();
        node.close();
        gateway.close();
        database.close();
    }

    static final class SilentPeers implements Peers {

        private final boolean connected;

        /** Creates peers that are connected but never respond. */
        SilentPeers() {
            this(true);
        }

        SilentPeers(boolean connected) {
            this.connected = connected;
        }

        @Override
        public void send(List<Envelope> messages) {
            // Messages are dropped.
        }

        @Override
        public CompletableFuture<ProposalOutcome> forward(NodeId leader, byte[] command, Deadline deadline) {
            return CompletableFuture.completedFuture(new ProposalOutcome.Refused("nobody is there"));
        }

        @Override
        public boolean isConnected(NodeId peer) {
            return connected;
        }

        @Override
        public CompletableFuture<ClockReport> readClock(NodeId peer) {
            return new CompletableFuture<>();
        }

        @Override
        public void sendSnapshot(NodeId to) {}

        @Override
        public void updateMembers(Membership membership) {}
    }
}
