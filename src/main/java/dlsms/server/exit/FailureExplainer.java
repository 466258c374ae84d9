package dlsms.server.exit;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.storage.DataFolderLockedException;
import dlsms.core.storage.WrongDataFolderException;
import dlsms.engine.port.DataTooOldException;
import dlsms.engine.port.DiskException;
import dlsms.engine.port.NodeTooOldException;
import dlsms.engine.raft.LogDivergedException;
import dlsms.feature.cluster.StateDiffersException;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Converts exceptions to {@link FatalCondition}s, which carry an exit code. */
public final class FailureExplainer {

    private FailureExplainer() {}

    /**
     * Runs a command-line operation on a data folder and converts its exceptions. A wrong folder is reported as a usage
     * error.
     */
    public static <R> R run(Supplier<R> work) {
        try {
            return work.get();
        } catch (WrongDataFolderException e) {
            throw FatalCondition.usage(e.getMessage());
        } catch (RuntimeException e) {
            throw explain(e);
        }
    }

    public static FatalCondition explain(Throwable failure) {
        return switch (failure) {
            case FatalCondition condition -> condition;
            case DataFolderLockedException e -> new FatalCondition(ExitCode.DATA_LOCKED, e.getMessage(), e);
            case WrongDataFolderException e -> new FatalCondition(ExitCode.DATA_OF_ANOTHER, e.getMessage(), e);
            case CorruptDataException e -> new FatalCondition(ExitCode.DATA_UNREADABLE, e.getMessage(), e);
            case NodeTooOldException e -> new FatalCondition(ExitCode.NODE_TOO_OLD, e.getMessage(), e);
            case DataTooOldException e -> new FatalCondition(ExitCode.DATA_TOO_OLD, e.getMessage(), e);
            case StateDiffersException e -> new FatalCondition(ExitCode.STATE_DIFFERS, e.getMessage(), e);
            case LogDivergedException e -> new FatalCondition(ExitCode.DATA_UNREADABLE, e.getMessage(), e);
            case DiskException e -> new FatalCondition(ExitCode.DISK_FAILED, e.getMessage(), e);
            case CompletionException e when e.getCause() != null -> explain(e.getCause());
            case Throwable other -> new FatalCondition(ExitCode.UNEXPECTED, other.toString(), other);
        };
    }
}
