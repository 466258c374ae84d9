package dlsms.original;

import dlsms.integration.projection.VerificationReport;
import dlsms.wire.library.ProjectionStatus;
import dlsms.wire.library.VerifyProjectionResponse;
import java.util.Locale;

/** Converts the status of the PostgreSQL projection to messages of the protobuf package {@code library}. */
final class ProjectionProtos {

    private ProjectionProtos() {}

    static ProjectionStatus status(dlsms.integration.projection.ProjectionStatus status) {
        var message = ProjectionStatus.newBuilder()
                .setState(status.state().name().toLowerCase(Locale.ROOT))
                .setDatabase(status.database())
                .setLagEntries(status.lagEntries())
                .setLagMillis(status.lag().toMillis())
                .setEpoch(status.epoch())
                .setRowsRebuilt(status.rowsRebuilt())
                .setProblem(status.problem())
                .setAlarm(status.state().isAlarm());
        status.index().ifPresent(message::setIndex);
        return message.build();
    }

    static VerifyProjectionResponse report(VerificationReport report) {
        return VerifyProjectionResponse.newBuilder()
                .setIndex(report.index())
                .setRows(report.rows())
                .addAllDifferences(report.differences())
                .setMore(report.omittedDifferenceCount())
                .build();
    }
}
