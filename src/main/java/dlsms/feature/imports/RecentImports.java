package dlsms.feature.imports;

import dlsms.core.seat.value.UserId;
import dlsms.service.Call;
import dlsms.service.Result;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Gives a retried import the report of its first attempt, which may still be running. Importing the file again would
 * change nothing and produce a misleading report. Thread-safe.
 */
final class RecentImports {

    /** The number of reports kept. It is small because one report can hold one-time codes for a whole university. */
    private static final int MAX = 20;

    private final Map<Key, CompletableFuture<Result<ImportReport>>> answers = new LinkedHashMap<>();

    /** @param file the hash of the file */
    private record Key(UserId user, String request, Imports.Kind kind, int file) {}

    CompletableFuture<Result<ImportReport>> answer(
            Call call, Imports.Upload upload, Supplier<CompletableFuture<Result<ImportReport>>> work) {
        if (call.requestId().isEmpty()) {
            return work.get();
        }
        var key = new Key(call.actor().user(), call.requestId(), upload.kind(), Arrays.hashCode(upload.file()));
        var first = new CompletableFuture<Result<ImportReport>>();
        synchronized (answers) {
            CompletableFuture<Result<ImportReport>> before = answers.putIfAbsent(key, first);
            if (before != null) {
                return before.thenApply(RecentImports::replayed);
            }
            if (answers.size() > MAX) {
                answers.remove(answers.keySet().iterator().next());
            }
        }
        work.get().whenComplete((result, failure) -> {
            if (!(result instanceof Result.Ok<ImportReport>(ImportReport report, var basis) && report.done())) {
                forget(key); // so that a retry runs the import again
            }
            if (failure == null) {
                first.complete(result);
            } else {
                first.completeExceptionally(failure);
            }
        });
        return first;
    }

    private void forget(Key key) {
        synchronized (answers) {
            answers.remove(key);
        }
    }

    private static Result<ImportReport> replayed(Result<ImportReport> result) {
        return result instanceof Result.Ok<ImportReport>(ImportReport report, Result.Basis basis)
                ? new Result.Ok<>(report, new Result.Basis(basis.index(), true))
                : result;
    }
}
