package dlsms.feature.imports.table;

import dlsms.service.Failure;
import java.util.Optional;

/**
 * The progress of an import or of its preview.
 *
 * @param rowsDone the number of rows that have passed the current step
 * @param rowsTotal the number of rows in the current step, or 0 if it is unknown
 * @param counts the counts of the report, once the import is done
 * @param failure the reason for {@link Step#FAILED}
 */
public record ImportProgress(
        Step step, int rowsDone, int rowsTotal, Optional<ImportReport.Counts> counts, Optional<Failure> failure) {

    static final ImportProgress WAITING = new ImportProgress(Step.WAITING, 0, 0, Optional.empty(), Optional.empty());

    /** The steps of an import, which are documented in imports.proto. */
    public enum Step {
        WAITING,
        READING,
        CHECKING,
        WRITING,
        DONE,
        FAILED
    }

    ImportProgress withStep(Step newStep, int done, int total) {
        return new ImportProgress(newStep, done, total, counts, failure);
    }

    ImportProgress asDone(Object result) {
        Optional<ImportReport.Counts> finalCounts =
                result instanceof ImportReport report ? Optional.of(report.counts()) : counts;
        return new ImportProgress(Step.DONE, rowsTotal, rowsTotal, finalCounts, failure);
    }

    ImportProgress asFailed(Failure why) {
        return new ImportProgress(Step.FAILED, rowsDone, rowsTotal, counts, Optional.of(why));
    }
}
