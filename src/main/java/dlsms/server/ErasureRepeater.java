package dlsms.server;

import dlsms.core.backup.PostBackupErasures;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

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
        Map<UserId, CompletableFuture<Boolean>> erasureResults = new HashMap<>();
        pendingUsers.stream().limit(ERASURES_PER_RUN_MAX).forEach(user -> erasureResults.put(user, erase(user)));
        pendingUsers.removeIf(user ->
                erasureResults.containsKey(user) && erasureResults.get(user).join());
        if (pendingUsers.isEmpty()) {
            PostBackupErasures.clearPending(dataDir);
        }
    }

    /** Erases an account. The future completes with true if the account is now erased. */
    private CompletableFuture<Boolean> erase(UserId user) {
        Call call = Call.bySystem("", TIMEOUT);
        return gateway.propose(call, new LibraryCommand.EraseUser(user), CommandAnswer::outcome)
                .thenCompose(any -> gateway.read(
                        call, state -> state.user(user).map(User::isErased).orElse(true)))
                .thenApply(result -> result instanceof Result.Ok<Boolean> ok && ok.value());
    }
}
