package dlsms.server;

import dlsms.core.statemachine.LogTail;
import dlsms.engine.transport.IoLoop;
import dlsms.feature.account.Access;
import dlsms.feature.audit.AuditLog;
import dlsms.feature.cluster.Backups;
import dlsms.feature.cluster.OperatorServices;
import dlsms.feature.doctor.LiveCluster;
import dlsms.feature.notices.NoticeFeed;
import dlsms.feature.seats.SeatFeed;
import dlsms.http.HttpPort;
import dlsms.integration.auth.Passwords;
import dlsms.integration.auth.Tokens;
import dlsms.net.gate.Gate;
import dlsms.server.config.HostPort;
import dlsms.server.config.ServerConfig;
import dlsms.server.conversion.ConversionAtStart;
import dlsms.server.exit.FailureExplainer;
import dlsms.server.folder.NodeStorage;
import dlsms.server.folder.OperatorToken;
import dlsms.server.metrics.GateMetrics;
import dlsms.server.metrics.NodeMetrics;
import dlsms.server.metrics.StatusPages;
import dlsms.service.Gateway;
import dlsms.service.Readiness;
import dlsms.service.grpc.GrpcApi;
import dlsms.threads.Threads;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires up a node's components. A single thread opens them in order and closes them in reverse order. */
public final class Server implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    private final ServerConfig config;
    private final CloseableStack closeables = new CloseableStack();
    private final Replica replica;
    private final PublicPort publicPort;
    private final HttpPort httpPort;
    private final OpenPorts ports;
    private final OperatorToken operatorToken;

    // Empty until the node has been opened. The status pages and token validation are created before the gateway, so
    // they look it up through this field.
    private volatile Optional<Gateway> openedGateway = Optional.empty();

    /** Opens all components and ports, or throws a {@link dlsms.server.exit.FatalCondition}. */
    public Server(ServerConfig config) {
        this.config = config;
        try {
            // Opening the database is the slowest step, so start it first, even before logging anything.
            var pendingStore = closeables.register(
                    new BackgroundOpening<>("store", () -> NodeStorage.open(config), NodeStorage::close));
            LOG.info("event=starting node={} data={}", config.id(), config.dataDir());
            var loggingSetup = CompletableFuture.runAsync(LogLines::bridgeJavaLogging);
            var gate = new Gate(config.access().trustedProxies(), Tuning.readOpenFileLimit());
            var tls = NodeTls.open(config).map(closeables::register);
            var io = closeables.register(new IoLoop(tls.map(NodeTls::ports)));
            var metrics = closeables.register(
                    new NodeMetrics(config.externalServices().backupFolder()));
            NodeTls.monitorCertificates(config, tls, metrics.registry(), closeables);
            var store = upgradeFolder(pendingStore.await(), io);
            var tokens = new Tokens(
                    config.access().tokenSecrets().resolve(store::cluster),
                    store::cluster,
                    this::now,
                    config.access().staySignedInMax());
            var webPort = new WebPort(config, gate, tls, StatusPages.of(metrics, this::readiness), closeables);

            replica = new Replica(config, store, io, tokens.fingerprints(), metrics, closeables);
            tls.ifPresent(each -> each.setMembershipSource(replica::members));
            var gateway = closeables.register(new Gateway(replica.node(), store.machine(), replica.heapGuard()));
            openedGateway = Optional.of(gateway);
            var passwords = closeables.register(new Passwords(Tuning.PASSWORD_THREADS));
            var tasks = new BackgroundTasks(config, gateway, passwords, closeables);
            var cache = closeables.register(
                    SeatListCache.open(config.externalServices().redis(), store, metrics));
            var projection = PostgresSetup.start(config, store, replica.node(), metrics, cache, closeables);
            loggingSetup.join();

            var messaging =
                    closeables.register(Messaging.start(config.externalServices(), gateway, store, metrics.registry()));
            var notices = closeables.register(new NoticeFeed(gateway, store.notices()));
            var useCases = UseCases.of(
                    gateway,
                    cache.answers(),
                    notices,
                    messaging.codeSender(),
                    messaging.notificationSender(),
                    config.externalServices().site());
            var operatorServices = OperatorServices.of(gateway, new LogTail(store.log()), projection);
            var audit = new AuditLog(gateway, operatorServices.projections(), store.outboxSearch());
            var backups = closeables.register(new Backups(
                    gateway,
                    store::openBackup,
                    state -> PostgresSetup.appendActivity(state, operatorServices.projections(), store, audit)));
            var signIn = SignInSettings.createSignInMethods(config.access(), replica.wrongPasswordCounter());
            var access = Access.of(
                    gateway,
                    tokens,
                    passwords,
                    signIn,
                    useCases.messageSettings().ownerMailer(),
                    config.access().allowUnauthenticated());
            closeables.<AutoCloseable>register(access.accounts()::sendPendingMails);
            var seatFeed = closeables.register(new SeatFeed(gateway));
            var doctor = DoctorSetup.create(
                    config,
                    gateway,
                    operatorServices.projections(),
                    messaging.queues(),
                    tokens.fingerprints(),
                    replica.links()::diagnose);
            var services = new ApiServices(
                    useCases, operatorServices, backups, access, seatFeed, audit, messaging.queues(), doctor);
            var api = closeables.register(services.api(gate, config));
            GateMetrics.register(
                    metrics.registry(), api, access.attempts(), access.guard().sessions());

            Optional<HostPort> peerAddress = replica.openPeerPort(api.probe(), doctor);
            publicPort = closeables.register(new PublicPort(config.grpcAddress(), api, metrics.callMetrics(), io));
            httpPort = webPort.serve(api.directCalls(metrics.callMetrics()), gateway, access);
            replica.start();
            tasks.start(replica, useCases.noticeList(), metrics.registry());
            var cluster = new LiveCluster(gateway, doctor, replica.links()::readHealth);
            tasks.startDailyChecks(cluster, messaging.operatorMailer());
            ports = OpenPorts.of(config, publicPort.port(), peerAddress, httpPort);
            ports.log();

            // Signing the first token and registering process metrics are slow, so both run on background threads.
            operatorToken =
                    closeables.register(new OperatorToken(config.dataDir(), () -> OperatorTokens.issue(tokens)));
            Threads.named("metrics").start(metrics::registerProcessMetrics);
        } catch (RuntimeException | Error e) {
            closeables.close();
            throw FailureExplainer.explain(e);
        }
    }

    /** Returns the storage that this release can run on, which is a new one if the folder had to be converted. */
    private NodeStorage upgradeFolder(NodeStorage store, IoLoop io) {
        if (!ConversionAtStart.isNeeded(store)) {
            ConversionAtStart.compactLogOfPreviousRelease(store);
            return store;
        }
        store.close();
        ConversionAtStart.run(config, io);
        return closeables.register(NodeStorage.open(config));
    }

    private Optional<Readiness> readiness() {
        return openedGateway.map(Gateway::readiness);
    }

    /**
     * Returns the cluster's time, or the system time until the node has been opened. The fallback is harmless, because
     * no token is issued or checked that early.
     */
    private Instant now() {
        return openedGateway
                .map(gateway -> gateway.node().clock().instant())
                .orElseGet(InstantSource.system()::instant);
    }

    /** Returns the line that lists the open ports for scripts. Print it after {@link #awaitReady} has returned. */
    public String readyLine() {
        return "READY " + ports.describe() + " data=" + config.dataDir();
    }

    /**
     * Waits until the node is ready, stops, or reaches the {@link ReadyWait} timeout. Returns the unmet readiness
     * condition, if any.
     */
    Optional<Readiness.NotReadyReason> awaitReady() {
        var readyWait = new ReadyWait(readiness().orElseThrow()::notReadyReason, replica::reachesMajority);
        Optional<Readiness.NotReadyReason> unmetCondition = readyWait.await(stopped()::isDone);
        replica.recordAddresses();
        if (!stopped().isDone()) {
            operatorToken.writeIfMissing();
        }
        LOG.info(
                "event=ready node={} grpc={} peer={} http={} lacks={}",
                config.id(),
                ports.grpc(),
                ports.formatPeerAddress(),
                ports.http(),
                unmetCondition.map(Readiness.NotReadyReason::code).orElse("nothing"));
        Threads.named("prepare").start(this::warmUp);
        return unmetCondition;
    }

    /** Warms up the API for the first calls. Runs after READY, so that it doesn't delay startup. */
    private void warmUp() {
        GrpcApi.warmUp();
        httpPort.warmUp();
        SignInSettings.logProblems(config);
    }

    /** Returns a future that completes exceptionally when the node has failed and the process must exit. */
    public CompletableFuture<?> stopped() {
        return replica.stopped();
    }

    /** Keeps serving for {@code --stop-delay}, while load balancers notice that the node is no longer ready. */
    void delayStop() {
        if (config.stopDelay().isZero() || stopped().isDone()) {
            return;
        }
        LOG.info(
                "event=stop-delayed node={} seconds={}",
                config.id(),
                config.stopDelay().toSeconds());
        readiness().ifPresent(Readiness::stopping);
        httpPort.stopKeepingConnections();
        stopped()
                .handle((result, failure) -> null)
                .completeOnTimeout(null, config.stopDelay().toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Refuses new calls, transfers leadership, drains in-flight calls, then closes all components. */
    @Override
    public void close() {
        readiness().ifPresent(Readiness::stopping);
        publicPort.refuseNewCalls();
        LeadershipHandover.transfer(replica.node());
        closeables.close();
    }
}
