package dlsms.server;

import dlsms.core.seat.Actor;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.LogTail;
import dlsms.core.statemachine.PersonalNotices;
import dlsms.core.storage.Outbox;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksSnapshots;
import dlsms.engine.node.Node;
import dlsms.engine.transport.IoLoop;
import dlsms.engine.transport.PeerEvents;
import dlsms.engine.transport.PeerLinks;
import dlsms.engine.transport.PeerServer;
import dlsms.engine.transport.PeerService;
import dlsms.engine.transport.TransportSettings;
import dlsms.feature.account.Access;
import dlsms.feature.audit.AuditLog;
import dlsms.feature.cluster.Backups;
import dlsms.feature.cluster.Bootstrap;
import dlsms.feature.cluster.ExpiryScheduler;
import dlsms.feature.cluster.LevelRaiser;
import dlsms.feature.cluster.SampleRules;
import dlsms.feature.cluster.StateComparison;
import dlsms.feature.cluster.Upkeep;
import dlsms.feature.messages.MessageQueues;
import dlsms.feature.notices.NoticeFeed;
import dlsms.feature.presence.ScreenWatch;
import dlsms.feature.privacy.NameSweeper;
import dlsms.feature.seats.SeatFeed;
import dlsms.feature.settings.TimeZones;
import dlsms.http.HttpPort;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.Tokens;
import dlsms.integration.projection.Projection;
import dlsms.net.gate.Gate;
import dlsms.net.tls.FrontCertificate;
import dlsms.original.OriginalApi;
import dlsms.original.OriginalRoutes;
import dlsms.service.Gateway;
import dlsms.service.Readiness;
import dlsms.service.WallClocks;
import dlsms.service.grpc.DirectCalls;
import dlsms.service.grpc.GrpcApi;
import io.grpc.ServerServiceDefinition;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node with all its parts, which are opened in order and closed in reverse. Opened and closed by one thread. */
public final class Server implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    /** The user of the token in the data folder. */
    private static final Actor OPERATOR = new Actor(new UserId(0), Role.STAFF, "operator");

    private final ServerConfig config;
    private final CloseableStack parts = new CloseableStack();
    private final Gate gate;
    private Optional<NodeTls> secured = Optional.empty();
    private Optional<PublicPort> publicPort = Optional.empty();
    private Optional<HttpPort> pages = Optional.empty();
    private Optional<Node> node = Optional.empty();
    private volatile Optional<Readiness> readiness = Optional.empty();
    private Optional<ReadyWait> wait = Optional.empty();
    private Optional<HostPort> peerAddress = Optional.empty();
    private Optional<MemberAddressUpdater> addresses = Optional.empty();
    private Optional<OperatorToken> operatorToken = Optional.empty();
    private final CompletableFuture<Void> unfit = new CompletableFuture<>();
    private CompletableFuture<?> stopped = new CompletableFuture<>();
    private String readyLine = "";

    /** Opens all parts, so that the ports are open afterwards, or throws a {@link FatalCondition}. */
    public Server(ServerConfig config) {
        this.config = config;
        this.gate = new Gate(config.access().trustedProxies(), Tuning.filesMax());
        try {
            open();
        } catch (RuntimeException | Error e) {
            parts.close();
            throw FailureExplainer.explain(e);
        }
    }

    private void open() {
        var disk = disk();
        var logging = CompletableFuture.runAsync(LogLines::takeJavaLogging);
        var io = connections();
        var metrics = metrics();
        var store = disk.opened();
        var tokens = new Tokens(config.access().tokenSecrets().with(store), this::now);
        var transport = Tuning.transport(config, store, tokens.prints());
        var http = parts.own(http(metrics));
        var members = new FirstStart(config, transport, io).members(store);
        var links = parts.own(new PeerLinks(transport, io, new RocksSnapshots(store.database())));
        var loop = parts.own(new Node(
                Tuning.node(config, store.database().disk(), members),
                store.ports(links, io, log -> new TimedLog(log, metrics.writes()))));
        watch(loop, metrics, store, links, new TokenKeyCheck(config.id().value(), tokens.prints()));

        var gateway = parts.own(new Gateway(loop, store.machine()));
        watch(gateway.readiness(), loop, links);
        var passwords = parts.own(new Passwords(Tuning.PASSWORD_THREADS));
        var bootstrap = parts.own(new Bootstrap(gateway, () -> wanted(passwords)));
        var backups = parts.own(new Backups(gateway, store::backup));
        var cache = parts.own(SeatListCache.open(config.outside().redis(), store, metrics));
        var projection = projection(store, loop, metrics, cache);
        logging.join();
        var messages = parts.own(Messaging.start(config.outside(), gateway, store, metrics.registry()));
        var useCases = useCases(gateway, store, cache, messages);
        var upkeep = Upkeep.of(gateway, new LogTail(store.log()), projection);
        var audit = new AuditLog(gateway, upkeep.projections(), store.events());
        var access = access(gateway, tokens, passwords, new ClusterWrongPasswords(loop, links));
        var api = api(useCases, upkeep, backups, access, metrics, audit, messages.queues());

        var peers = new PeerService(transport, links, loop, io).with(api.probe());
        peerAddress = config.peerAddress(members);
        peerAddress.ifPresent(address -> peerPort(address, peers, io, transport.limits(), links));
        publicPort = Optional.of(parts.own(new PublicPort(config.grpcAddress(), api, metrics.calls(), io)));
        pages = Optional.of(serve(http, api.directCalls(metrics.calls()), new WallClocks(gateway), access));
        takePart(links, loop);
        serveThemselves(useCases, bootstrap, links, metrics);
        ready();
        afterwards(metrics, tokens);
    }

    /** Begins before everything else, even the first log line, because it takes longest. */
    private BackgroundOpening<NodeStorage> disk() {
        var disk = parts.own(new BackgroundOpening<>("store", () -> NodeStorage.open(config), NodeStorage::close));
        LOG.info("event=starting node={} data={}", config.id(), config.data());
        return disk;
    }

    private UseCases useCases(Gateway gateway, NodeStorage store, SeatListCache cache, Messaging messages) {
        return UseCases.of(
                gateway, cache.answers(), notices(gateway, store), messages.codes(), messages.notifications());
    }

    private NoticeFeed notices(Gateway gateway, NodeStorage store) {
        return parts.own(new NoticeFeed(gateway, new PersonalNotices(new Outbox(store.database()))));
    }

    private Access access(Gateway gateway, Tokens tokens, Passwords passwords, ClusterWrongPasswords wrong) {
        var signIn = SignInSettings.ways(config.access(), wrong);
        return Access.of(gateway, tokens, passwords, signIn, config.access().allowUnauthenticated());
    }

    private IoLoop connections() {
        secured = NodeTls.open(config).map(parts::own);
        return parts.own(new IoLoop(secured.map(NodeTls::ports)));
    }

    private NodeMetrics metrics() {
        var metrics = parts.own(new NodeMetrics(config.outside().backups()));
        Optional<FrontCertificate> front = config.outside().frontCertificate().map(FrontCertificate::new);
        front.ifPresent(each -> parts.own(new PeriodicChecks(List.of(() -> each.look(Instant.now()))))
                .start());
        NodeTls.watch(metrics.registry(), secured, front);
        return metrics;
    }

    private HttpPort serve(BackgroundOpening<HttpPort> http, DirectCalls calls, WallClocks clocks, Access access) {
        HttpPort port = http.opened(); // a node whose port is in use must not take part in the cluster
        port.open(calls, OriginalRoutes::all, clocks, config.access().corsOrigins(), access);
        secured.ifPresent(each -> parts.own(
                        new PeriodicChecks(List.of(() -> each.look(keys -> port.renew(keys.managers())))))
                .start());
        AutoCloseable refusing = port::refuseNewCalls;
        parts.own(refusing); // closed before the parts that answer the calls
        return port;
    }

    private GrpcApi api(
            UseCases useCases,
            Upkeep upkeep,
            Backups backups,
            Access access,
            NodeMetrics metrics,
            AuditLog audit,
            MessageQueues queues) {
        var feed = parts.own(new SeatFeed(useCases.gateway()));
        var services = new ArrayList<>(OriginalApi.services(
                useCases.seats(),
                useCases.reservations(),
                useCases.reservationList(),
                useCases.waitlist(),
                useCases.notices(),
                upkeep,
                backups,
                access));
        services.addAll(V1.services(useCases, upkeep, backups, access, feed, audit, queues));
        services.add(V1.privacy(useCases, audit, access, Installations.of(config)));
        var probe = OriginalApi.probe(upkeep.operations());
        var api = parts.own(new GrpcApi(access.guard(), useCases.gateway(), gate, services, probe));
        GateMetrics.watch(metrics.registry(), api, access.attempts());
        return api;
    }

    private void peerPort(
            HostPort address,
            ServerServiceDefinition peers,
            IoLoop io,
            TransportSettings.Limits limits,
            PeerLinks links) {
        var listen = address.resolved("--peers");
        Ports.start(address, parts.own(new PeerServer(listen, peers, io, limits, links::somebodyConnected)));
    }

    private void watch(Readiness known, Node loop, PeerLinks links) {
        readiness = Optional.of(known);
        wait = Optional.of(new ReadyWait(known::lacks, () -> reachesMajority(loop, links)));
    }

    private static boolean reachesMajority(Node loop, PeerLinks links) {
        var voters = loop.status().membership().membership().voters();
        long there = voters.stream()
                .filter(voter -> voter.equals(loop.status().self()) || links.isConnected(voter))
                .count();
        return there > voters.size() / 2;
    }

    private static void takePart(PeerLinks links, Node loop) {
        links.start(PeerEvents.of(loop));
        loop.start();
    }

    private BackgroundOpening<HttpPort> http(NodeMetrics metrics) {
        return new BackgroundOpening<>(
                "http",
                () -> {
                    var port = Ports.http(config.httpAddress(), StatusPages.of(metrics, () -> readiness), gate);
                    secured.ifPresent(each -> Ports.https(config, port, each.keys()));
                    return port;
                },
                HttpPort::close);
    }

    /** Begins work that takes long the first time, on threads of its own. */
    private void afterwards(NodeMetrics metrics, Tokens tokens) {
        operatorToken = Optional.of(parts.own(new OperatorToken(config.data(), () -> tokens.issue(OPERATOR, ""))));
        Thread.ofPlatform().name("metrics").daemon().start(metrics::watchProcess);
    }

    private Optional<Projection> projection(NodeStorage store, Node loop, NodeMetrics metrics, SeatListCache cache) {
        Optional<Projection> projection =
                config.outside().postgres().map(url -> parts.own(PostgresSetup.open(url, store, loop, cache::changed)));
        ProjectionMetrics.watch(metrics.registry(), projection, loop.clock());
        projection.ifPresent(Projection::start); // it becomes active when this node leads
        return projection;
    }

    /** Starts what the cluster does without requests. */
    private void serveThemselves(UseCases useCases, Bootstrap bootstrap, PeerLinks links, NodeMetrics metrics) {
        Gateway gateway = useCases.gateway();
        var level = parts.own(new LevelRaiser(gateway, links::reports));
        if (bootstrap.isFirstStart()) {
            level.raiseNew();
        }
        var looks = new ArrayList<Runnable>(List.of(
                new StateComparison(gateway, links::reports, unfit)::look, level::look, new TimeZones(gateway)::look));
        looks.addAll(List.of(new HeapGrowth()::look, new ScreenWatch(gateway)::look));
        looks.add(new ErasureRepeater(gateway, config.data())::look);
        looks.addAll(CapacityMetrics.watch(metrics.registry(), gateway));
        if (config.sampleData()) {
            looks.add(new SampleRules(gateway)::look);
        }
        parts.own(new PeriodicChecks(looks)).start();
        parts.own(new ExpiryScheduler(gateway)).start();
        parts.own(new NameSweeper(gateway, useCases.noticeList())).start();
        bootstrap.start();
    }

    private static CompletableFuture<?> failure(Node loop, PeerLinks links, RocksDatabase database) {
        return CompletableFuture.anyOf(
                loop.stopped(), foreign(links, database), AbandonedMember.watch(links, database), database.damaged());
    }

    /** Completes exceptionally if this node's data belongs to another cluster than that of the other members. */
    private static CompletableFuture<?> foreign(PeerLinks links, RocksDatabase database) {
        return links.outvoted().thenCompose(cluster -> {
            database.requireCluster(cluster);
            return new CompletableFuture<>();
        });
    }

    private void watch(Node loop, NodeMetrics metrics, NodeStorage store, PeerLinks links, TokenKeyCheck secrets) {
        node = Optional.of(loop);
        secured.ifPresent(each -> each.members(() -> loop.status().membership().membership()));
        stopped = CompletableFuture.anyOf(failure(loop, links, store.database()), unfit);
        metrics.watch(links);
        metrics.watch(new Outbox(store.database()));
        metrics.watch(store.machine().presence());
        var view = loop.view();
        LOG.info("event=restored node={} last={} applied={}", config.id(), view.lastIndex(), view.appliedIndex());
        metrics.watch(loop);
        var space =
                new DiskSpace(DiskSpace.Disk.of(config.data()), config.limits().diskReserveBytes(), loop::diskHealth);
        metrics.watch(space);
        var time = new StateTimeCheck(config.id().value(), loop.clock(), store.machine()::now);
        metrics.watch(time);
        var written = new MemberAddressUpdater(config, loop, links);
        addresses = Optional.of(written);
        var file = new MembersFile(config, loop, store.database()::clusterId);
        var role = new MembershipLogger(loop);
        parts.own(new PeriodicChecks(
                        List.of(space::look, role::look, time::look, written::look, file::look, secrets::look)))
                .start();
    }

    /** The time on which the clocks agree. Tokens are neither issued nor checked before there is a node. */
    private Instant now() {
        return node.map(each -> each.clock().instant()).orElseGet(InstantSource.system()::instant);
    }

    private Bootstrap.InitialData wanted(Passwords passwords) {
        return new Bootstrap.InitialData(
                config.sampleData(),
                config.access()
                        .firstStaff()
                        .map(staff -> new Bootstrap.FirstStaff(
                                staff.studentId(), staff.studentId(), hash(passwords, staff.password()))));
    }

    private static String hash(Passwords passwords, String password) {
        return passwords
                .hash(Passwords.Lane.FIRST, password, Optional.empty())
                .orElseThrow()
                .join();
    }

    private HostPort grpcAddress() {
        return new HostPort(
                config.grpcAddress().host(), publicPort.orElseThrow().port());
    }

    private HostPort httpAddress() {
        return new HostPort(config.httpAddress().host(), pages.orElseThrow().port());
    }

    private String peer() {
        return peerAddress.map(HostPort::toString).orElse("none");
    }

    private void ready() {
        HostPort grpcAddress = grpcAddress();
        String peer = peer();
        String ports = "node=" + config.id() + " grpc=" + grpcAddress + " peer=" + peer + " http=" + httpAddress()
                + pages.flatMap(HttpPort::securePort)
                        .map(port ->
                                " https=" + new HostPort(config.httpsAddress().host(), port))
                        .orElse("");
        readyLine = "READY " + ports + " data=" + config.data();
        LOG.info("event=open {}", ports);
        if (peerAddress
                .map(HostPort::host)
                .filter(config.bind()::opensPeersUnasked)
                .isPresent()) {
            LOG.warn(
                    "event=peer-port-open who reaches {} can speak as a node: name the address that the other nodes"
                            + " call with --peer-bind",
                    peer);
        }
        if (config.access().allowUnauthenticated()) {
            LOG.warn("event=unauthenticated-allowed callers without a token act as staff on {}", grpcAddress);
        }
    }

    /** Lists the open ports in one line, for scripts. It may be printed when {@link #awaitReady} has returned. */
    public String readyLine() {
        return readyLine;
    }

    /** Waits as {@link ReadyWait} decides, or until the node stops. Returns what is still missing. */
    Optional<Readiness.Lack> awaitReady() {
        var lack = wait.orElseThrow().await(stopped::isDone);
        addresses.ifPresent(MemberAddressUpdater::settle);
        operatorToken.filter(each -> !stopped.isDone()).ifPresent(OperatorToken::writeIfMissing);
        LOG.info(
                "event=ready node={} grpc={} peer={} http={} lacks={}",
                config.id(),
                grpcAddress(),
                peer(),
                httpAddress(),
                lack.map(Readiness.Lack::word).orElse("nothing"));
        Thread.ofPlatform().name("prepare").daemon().start(this::prepare);
        return lack;
    }

    /** Prepares for the first calls. This runs after READY, so that nobody has to wait for it. */
    private void prepare() {
        GrpcApi.prepare();
        pages.ifPresent(HttpPort::prepare);
        SignInSettings.warn(config);
    }

    /** Completes exceptionally when the node has failed and the process must end. */
    public CompletableFuture<?> stopped() {
        return stopped;
    }

    /** Refuses new calls, transfers leadership, finishes running calls, then closes all parts. */
    @Override
    public void close() {
        readiness.ifPresent(Readiness::stopping);
        publicPort.ifPresent(PublicPort::refuseNewCalls);
        node.ifPresent(LeadershipHandover::from);
        parts.close();
    }
}
