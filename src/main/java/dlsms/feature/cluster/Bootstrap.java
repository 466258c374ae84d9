package dlsms.feature.cluster;

import dlsms.core.model.Cluster;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Role;
import dlsms.engine.hash.Sha256;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Readiness;
import dlsms.threads.Threads;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initializes a cluster: sets its level, and creates its id and secret, sample data if the cluster is empty, and the
 * first staff account. Commands are deduplicated by request id, so they can safely be repeated after a leader change.
 *
 * <p>Normally the leader proposes the commands. If a follower is configured with initial data that the leader has not
 * added, the follower proposes that data itself. Runs on its own thread.
 */
public final class Bootstrap implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);

    private static final long RETRY_DELAY_MILLIS = 500;

    /** How long a follower waits for the leader to add missing data before the follower proposes the data itself. */
    private static final long LEADER_WAIT_MILLIS = 2_000;

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(5);
    private static final int SECRET_BYTES = 32;
    private static final int CLUSTER_ID_BYTES = 8;
    private static final int REQUEST_ID_BYTES = 16;

    private final Gateway gateway;
    private final Supplier<InitialData> initialDataSupplier;
    private volatile InitialData initialData = new InitialData(false, Optional.empty()); // replaced at start

    /** The number of records that were missing at this node's last check as a follower. */
    private int previousMissingCount;

    /** The names of the records that the rules have refused. They are not proposed again. */
    private final Set<String> refusedRecords = ConcurrentHashMap.newKeySet();

    private final CompletableFuture<Void> completion = new CompletableFuture<>();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(
            Threads.named("bootstrap").factory());

    /**
     * Keeps the node unready until the initial data exists.
     *
     * @param initialDataSupplier supplies the data to add; called once, on the bootstrap thread
     */
    public Bootstrap(Gateway gateway, Supplier<InitialData> initialDataSupplier) {
        this.gateway = gateway;
        this.initialDataSupplier = initialDataSupplier;
        gateway.readiness().addCondition(Readiness.NotReadyReason.ACCOUNTS, () -> !completion.isDone());
    }

    /**
     * A new cluster's initial records.
     *
     * @param samplePasswordHash the sample users' password hash
     */
    public record InitialData(boolean sampleData, Optional<FirstStaff> staff, String samplePasswordHash) {

        public InitialData(boolean sampleData, Optional<FirstStaff> staff) {
            this(sampleData, staff, SampleData.PASSWORD_HASH);
        }
    }

    /** The first staff account, which can create further accounts. */
    public record FirstStaff(String studentId, String name, String passwordHash) {

        @Override
        public String toString() {
            return "FirstStaff(" + studentId + ")";
        }
    }

    /** Starts adding the missing initial data, and retries until all of it exists. */
    public void start() {
        executor.execute(this::begin);
    }

    private void begin() {
        try {
            initialData = initialDataSupplier.get();
            gateway.machine().addStateListener(this::completeIfInitialized);
        } catch (RuntimeException e) {
            LOG.warn("event=bootstrap-cannot-begin", e);
            executor.schedule(this::begin, RETRY_DELAY_MILLIS, TimeUnit.MILLISECONDS);
            return;
        }
        while (!completion.isDone()) {
            if (executor.isShutdown()) {
                return;
            }
            checkMissing();
        }
        initialData.staff().ifPresent(this::warnUnlessStaff);
    }

    /** Returns a future that completes when this node's state contains all the initial data. */
    public CompletableFuture<Void> done() {
        return completion.copy();
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    /** Detects that another node has added the initial data. Runs on the main loop. */
    private void completeIfInitialized() {
        LibraryState state = gateway.machine().state();
        if (!completion.isDone()
                && state.cluster().isPresent()
                && findMissing(state).isEmpty()) {
            completion.complete(null);
        }
    }

    private void checkMissing() {
        CompletableFuture<Void> leaderChange =
                gateway.node().nextLeaderChange(); // before the read, so no election is missed
        Optional<List<SampleData.MissingRecord>> missing = readMissing();
        if (missing.isEmpty()) {
            awaitChange(leaderChange, RETRY_DELAY_MILLIS); // the read usually fails because there is no leader yet
        } else if (missing.get().isEmpty()) {
            completion.complete(null);
        } else if (gateway.node().isLeader() || missing.get().size() == previousMissingCount) {
            propose(missing.get());
        } else {
            // Give the leader time to add the data, then check again. Some data may still be missing then, because the
            // leader's options may request less data than this node's.
            previousMissingCount = missing.get().size();
            awaitChange(leaderChange, LEADER_WAIT_MILLIS);
        }
    }

    /** Reads linearizably, because a new leader may not have applied all entries yet. Returns empty on failure. */
    private Optional<List<SampleData.MissingRecord>> readMissing() {
        try {
            return Optional.of(gateway.read(Call.bySystem("", COMMAND_TIMEOUT), this::findMissing));
        } catch (FailureException _) {
            return Optional.empty();
        } catch (RuntimeException e) {
            // All reads fail while the node shuts down, so don't warn then.
            if (!executor.isShutdown()) {
                LOG.warn("event=bootstrap-cannot-look", e);
            }
            return Optional.empty();
        }
    }

    /** Waits until the leader changes, the initial data is complete, or the time is up. */
    private void awaitChange(CompletableFuture<Void> leaderChange, long millis) {
        Blocking.await(CompletableFuture.anyOf(leaderChange, completion)
                .completeOnTimeout(null, millis, TimeUnit.MILLISECONDS));
    }

    private void warnUnlessStaff(FirstStaff staff) {
        try {
            Optional<User> user =
                    gateway.read(Call.bySystem("", COMMAND_TIMEOUT), state -> state.userByStudentId(staff.studentId()));
            if (user.isPresent() && !user.get().isStaff()) {
                LOG.warn("event=first-staff-is-student studentId={}", staff.studentId());
            }
        } catch (FailureException _) {
            // Only the warning is lost.
        }
    }

    private void propose(List<SampleData.MissingRecord> missing) {
        for (SampleData.MissingRecord record : missing) {
            try {
                gateway.propose(Call.bySystem(requestId(record), COMMAND_TIMEOUT), record.command());
            } catch (RuntimeException e) {
                if (e instanceof FailureException failed && failed.failure() instanceof Failure.Rejected(var why)) {
                    LOG.warn("event=not-added what=\"{}\" why=\"{}\"", record.name(), why.text());
                    refusedRecords.add(record.name());
                    continue;
                }
                Throwable fault = e instanceof FailureException ? null : e;
                LOG.info("event=not-added-yet what={} result={}", record.name(), e.getMessage(), fault);
                Blocking.sleep(RETRY_DELAY_MILLIS);
                return;
            }
        }
    }

    // Derives a request id from the cluster's secret, so that all nodes use the same id and callers cannot guess it.
    // Initializing the cluster needs no id, because those commands are idempotent.
    private String requestId(SampleData.MissingRecord missing) {
        return gateway.machine()
                .cluster()
                .map(cluster -> hash(cluster.tokenSecret(), missing.name()))
                .orElse("");
    }

    private static String hash(byte[] secret, String name) {
        var sha256 = Sha256.digest();
        sha256.update(secret);
        sha256.update(name.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(sha256.digest(), 0, REQUEST_ID_BYTES);
    }

    private List<SampleData.MissingRecord> findMissing(LibraryState state) {
        if (state.cluster().isEmpty()) {
            // The level comes first, so that every other command in the log is decided at the newest level.
            return List.of(
                    state.level().isOutdated()
                            ? new SampleData.MissingRecord("level", LevelRaiser.FIRST_COMMAND)
                            : new SampleData.MissingRecord(
                                    "found", new LibraryCommand.InitializeCluster(newCluster())));
        }
        var missing = new ArrayList<SampleData.MissingRecord>();
        if (initialData.sampleData()) {
            missing.addAll(SampleData.findMissing(state, initialData.samplePasswordHash()));
        }
        initialData
                .staff()
                .filter(staff -> state.userByStudentId(staff.studentId()).isEmpty())
                .map(staff ->
                        new LibraryCommand.Register(staff.studentId(), staff.name(), staff.passwordHash(), Role.STAFF))
                // The request id is derived from this name. Include the highest account number, so that re-creating an
                // erased account isn't mistaken for a retry of the original request.
                .ifPresent(command -> missing.add(new SampleData.MissingRecord(
                        "staff " + command.studentId() + " " + state.lastIds().user(), command)));
        missing.removeIf(each -> refusedRecords.contains(each.name()));
        return missing;
    }

    private static Cluster newCluster() {
        var random = new SecureRandom();
        byte[] id = new byte[CLUSTER_ID_BYTES];
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(id);
        random.nextBytes(secret);
        return new Cluster(HexFormat.of().formatHex(id), secret);
    }
}
