package dlsms.feature.cluster;

import dlsms.core.seat.Cluster;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Role;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.engine.hash.Sha256;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Readiness;
import dlsms.service.Result;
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
 * Initializes a cluster: its id and secret, sample data if it is empty, and the first staff account. Each command has
 * its own request id, so a leader change is harmless. A follower proposes the data that its own options request and the
 * leader's do not. Runs on its own thread.
 */
public final class Bootstrap implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Bootstrap.class);

    private static final long AFTER_FAILURE_MILLIS = 500;

    /** How long a follower waits for the leader to add missing data before the follower proposes the data itself. */
    private static final long FOR_LEADER_MILLIS = 2_000;

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(5);
    private static final int SECRET_BYTES = 32;
    private static final int CLUSTER_ID_BYTES = 8;
    private static final int REQUEST_ID_BYTES = 16;

    private final Gateway gateway;
    private final Supplier<InitialData> wants;
    private final boolean isFirstStart;
    private volatile InitialData wanted = new InitialData(false, Optional.empty()); // replaced at start

    /** The number of records that were missing at this node's last check as a follower. */
    private volatile int missingBefore;

    /** The names of the records that the rules have refused. They are not proposed again. */
    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Threads.named("bootstrap").factory());

    /**
     * Keeps the node unready until the initial data exists.
     *
     * @param wants supplies the data to add; called once, on the bootstrap thread
     */
    public Bootstrap(Gateway gateway, Supplier<InitialData> wants) {
        this.gateway = gateway;
        this.wants = wants;
        this.isFirstStart = gateway.machine().cluster().isEmpty();
        gateway.readiness().watch(Readiness.Lack.ACCOUNTS, () -> !done.isDone());
    }

    /**
     * A new cluster's initial records.
     *
     * @param sampleHash the sample users' password hash
     */
    public record InitialData(boolean sampleData, Optional<FirstStaff> staff, String sampleHash) {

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

    /** Returns whether this node started without an initialized cluster. */
    public boolean isFirstStart() {
        return isFirstStart;
    }

    /** Starts adding the missing initial data, and retries until all of it exists. */
    public void start() {
        done.thenRunAsync(() -> wanted.staff().ifPresent(this::warnUnlessStaff), thread);
        thread.execute(this::begin);
    }

    private void begin() {
        try {
            wanted = wants.get();
            gateway.machine().whenChanged(this::completeIfInitialized);
            checkMissing();
        } catch (RuntimeException e) {
            LOG.warn("event=bootstrap-cannot-begin", e);
            thread.schedule(this::begin, AFTER_FAILURE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Returns a future that completes when this node's state contains all the initial data. */
    public CompletableFuture<Void> done() {
        return done.copy();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    /** Detects that another node has added the initial data. Runs on the main loop. */
    private void completeIfInitialized() {
        SeatState state = gateway.machine().state();
        if (!done.isDone() && state.cluster().isPresent() && missing(state).isEmpty()) {
            done.complete(null);
        }
    }

    // Checks for missing data with a linearizable read, because a new leader may not have applied all entries yet.
    private void checkMissing() {
        CompletableFuture<Void> nextLeader = gateway.node().nextLeader(); // before the read, so no election is missed
        gateway.read(Call.bySystem("", COMMAND_TIMEOUT), this::missing)
                .whenComplete((result, error) -> next(error == null ? result : unknown(error), nextLeader));
    }

    private void next(Result<List<SampleData.Missing>> result, CompletableFuture<Void> nextLeader) {
        switch (result) {
            case Result.Ok<List<SampleData.Missing>>(var missing, var ignored)
            when missing.isEmpty() -> done.complete(null);
            case Result.Ok<List<SampleData.Missing>>(var missing, var ignored)
            when gateway.node().leads() || missing.size() == missingBefore -> propose(missing, 0);
            // Give the leader time to add the data, then check again: its options may request less than ours.
            case Result.Ok<List<SampleData.Missing>>(var missing, var ignored) -> {
                missingBefore = missing.size();
                nextLeader
                        .completeOnTimeout(null, FOR_LEADER_MILLIS, TimeUnit.MILLISECONDS)
                        .thenRunAsync(this::checkMissing, thread);
            }
            // The read usually fails because there is no leader yet.
            case Result.Failed<List<SampleData.Missing>> failed ->
                nextLeader
                        .completeOnTimeout(null, AFTER_FAILURE_MILLIS, TimeUnit.MILLISECONDS)
                        .thenRunAsync(this::checkMissing, thread);
        }
    }

    private void warnUnlessStaff(FirstStaff staff) {
        gateway.read(
                        Call.bySystem("", COMMAND_TIMEOUT),
                        state -> state.userByStudentId(staff.studentId()).filter(user -> !user.staff()))
                .thenAccept(result -> {
                    if (result instanceof Result.Ok<Optional<User>>(Optional<User> student, var ignored)
                            && student.isPresent()) {
                        LOG.warn("event=first-staff-is-student studentId={}", staff.studentId());
                    }
                });
    }

    private void propose(List<SampleData.Missing> missing, int number) {
        if (number == missing.size()) {
            checkMissing();
            return;
        }
        SampleData.Missing next = missing.get(number);
        gateway.propose(Call.bySystem(requestId(next), COMMAND_TIMEOUT), next.command(), SeatAnswer::outcome)
                .whenComplete((result, error) -> {
                    if (error == null && result instanceof Result.Ok<Outcome>(Outcome outcome, var ignored)) {
                        if (outcome instanceof Outcome.Rejected why) {
                            LOG.warn("event=not-added what=\"{}\" why=\"{}\"", next.name(), why.text());
                            refused.add(next.name());
                        }
                        propose(missing, number + 1);
                    } else {
                        LOG.info("event=not-added-yet what={} result={}", next.name(), result, error);
                        retryLater();
                    }
                });
    }

    // Derives a request id from the cluster's secret, so that all nodes use the same id and callers cannot guess it.
    // Initializing the cluster needs no id, because that command is idempotent.
    private String requestId(SampleData.Missing missing) {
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

    private List<SampleData.Missing> missing(SeatState state) {
        if (state.cluster().isEmpty()) {
            return List.of(new SampleData.Missing("found", new SeatCommand.InitializeCluster(newCluster())));
        }
        var missing = new ArrayList<SampleData.Missing>();
        if (wanted.sampleData()) {
            missing.addAll(SampleData.missing(state, wanted.sampleHash()));
        }
        wanted.staff()
                .filter(staff -> state.userByStudentId(staff.studentId()).isEmpty())
                .map(staff ->
                        new SeatCommand.Register(staff.studentId(), staff.name(), staff.passwordHash(), Role.STAFF))
                // Include the last user number, so that re-creating an erased account counts as a new request.
                .ifPresent(command -> missing.add(new SampleData.Missing(
                        "staff " + command.studentId() + " " + state.lastIds().user(), command)));
        missing.removeIf(each -> refused.contains(each.name()));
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

    private void retryLater() {
        if (!thread.isShutdown()) {
            thread.schedule(this::checkMissing, AFTER_FAILURE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private Result<List<SampleData.Missing>> unknown(Throwable error) {
        // All reads fail while the node shuts down, so don't warn then.
        if (!thread.isShutdown()) {
            LOG.warn("event=bootstrap-cannot-look", error);
        }
        return Result.failed(new Failure.Unavailable(Failure.Reason.NOT_CONFIRMED, "the node is closing"));
    }
}
