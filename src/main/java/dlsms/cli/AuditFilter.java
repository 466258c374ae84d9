package dlsms.cli;

import com.google.protobuf.Timestamp;
import dlsms.wire.v1.ListAuditEntriesRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code log search}, which filter the audit log. */
final class AuditFilter {

    @Parameters(
            paramLabel = "WORDS",
            arity = "0..*",
            description = "search words, such as Cancelled; an entry must contain all of them")
    private final List<String> searchWords = new ArrayList<>();

    @Option(
            names = "--user",
            paramLabel = "USER",
            description = "only entries by or about this user: " + ReservationCommand.USER_HELP)
    private String user;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            converter = TimeText.class,
            description = "start of the period in UTC, such as 2025-10-11T14:00; a week ago by default")
    private Timestamp from;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = TimeText.class,
            description = "end of the period, exclusive")
    private Timestamp until;

    ListAuditEntriesRequest.Builder toRequest() {
        var request = ListAuditEntriesRequest.newBuilder().setQuery(String.join(" ", searchWords));
        Optional.ofNullable(user).map(ReservationCommand::userReference).ifPresent(request::setUser);
        Optional.ofNullable(from).ifPresent(request::setStartTime);
        Optional.ofNullable(until).ifPresent(request::setEndTime);
        return request;
    }
}
