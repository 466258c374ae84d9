package dlsms.server;

import dlsms.core.backup.PostBackupErasures;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.UserId;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Re-erases accounts that a restore has brought back; see {@link PostBackupErasures}. Not thread-safe. */
final class ErasureRepeater {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int ERASURES_PER_RUN_MAX = 500;

    private final Gateway gateway;
    private final Path dataDir;
    private final List<UserId> pendingUsers;

    ErasureRepeater(Gateway gateway, Path dataDir) {
        this.gateway = gateway;
        this.dataDir = dataDir;
        this.pendingUsers = new ArrayList<>(PostBackupErasures.readPending(dataDir));
    }

    void repeatErasures() {
        if (pendingUsers.isEmpty() || !gateway.node().isLeader()) {
            return;
        }
        // In parallel, so that the erasures share disk writes.
        Map<UserId, Future<Boolean>> erasures = new HashMap<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            pendingUsers.stream()
                    .limit(ERASURES_PER_RUN_MAX)
                    .forEach(user -> erasures.put(user, threads.submit(() -> erase(user))));
        }
        pendingUsers.removeIf(user -> erasures.containsKey(user) && Blocking.await(erasures.get(user)));
        if (pendingUsers.isEmpty()) {
            PostBackupErasures.clearPending(dataDir);
        }
    }

    /** Erases an account. Returns whether the account is now erased. */
    private boolean erase(UserId user) {
        Call call = Call.bySystem("", TIMEOUT);
        try {
            gateway.propose(call, new LibraryCommand.EraseUser(user));
        } catch (FailureException _) {
            // The account may be erased all the same, which the read shows.
        }
        try {
            return gateway.read(
                    call, state -> state.user(user).map(User::isErased).orElse(true));
        } catch (FailureException _) {
            return false;
        }
    }
}
