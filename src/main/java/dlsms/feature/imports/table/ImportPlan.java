package dlsms.feature.imports.table;

import dlsms.core.model.command.LibraryCommand;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.ToIntFunction;

/** What an import would change, and the commands that make the changes. Not thread-safe. */
public interface ImportPlan {

    ImportReport report();

    /** Returns the next command. Is called only if the report is valid, and after the previous command is applied. */
    Optional<Batch> nextBatch();

    /** Is called after the last command. Returns the one-time codes of the new accounts. */
    default List<ImportReport.AccountCode> finish() {
        return List.of();
    }

    /** @param rowsDone the progress before this command */
    record Batch(LibraryCommand command, int rowsDone, int rowsTotal) {}

    /** Returns a plan whose commands are known in advance. */
    static <C extends LibraryCommand> ImportPlan of(ImportReport report, List<C> commands, ToIntFunction<C> rowCount) {
        int rowsTotal = commands.stream().mapToInt(rowCount).sum();
        Queue<Batch> batches = new ArrayDeque<>();
        int rowsDone = 0;
        for (C command : commands) {
            batches.add(new Batch(command, rowsDone, rowsTotal));
            rowsDone += rowCount.applyAsInt(command);
        }
        return new ImportPlan() {
            @Override
            public ImportReport report() {
                return report;
            }

            @Override
            public Optional<Batch> nextBatch() {
                return Optional.ofNullable(batches.poll());
            }
        };
    }

    /** Returns the plan of a file that has problems. */
    static ImportPlan refused(ImportReport report) {
        return of(report, List.of(), command -> 0);
    }
}
