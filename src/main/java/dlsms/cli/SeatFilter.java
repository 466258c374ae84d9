package dlsms.cli;

import com.google.protobuf.Timestamp;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.ListSeatsRequest;
import java.util.List;
import picocli.CommandLine.Option;

/** The filter options of {@code seat list}. */
final class SeatFilter {

    private static final String ALL_BRANCHES = "-";

    @Option(names = "--branch", paramLabel = "NAME", description = "only seats of this branch; all branches by default")
    private String branch = ALL_BRANCHES;

    @Option(names = "--area", paramLabel = "NAME", description = "only seats of this area")
    private String area = "";

    @Option(names = "--power", description = "only seats with a power socket")
    private boolean power;

    @Option(names = "--monitor", description = "only seats with a monitor")
    private boolean monitor;

    @Option(
            names = "--with",
            paramLabel = "FEATURE",
            split = ",",
            description = "only seats with these features, such as quiet,window")
    private List<String> requiredFeatures = List.of();

    @Option(names = "--free", description = "only seats that can be reserved now, or for the given period")
    private boolean free;

    @Option(names = "--retired", description = "list the retired seats instead of the others")
    private boolean retired;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            converter = TimeText.class,
            description = "start of the requested period in UTC, such as 2025-10-11T14:00")
    private Timestamp from;

    @Option(
            names = "--to",
            paramLabel = "TIME",
            converter = TimeText.class,
            description = "end of the requested period")
    private Timestamp to;

    void checkPlace(PlaceLookup places, Output output) {
        places.check(output, branch.equals(ALL_BRANCHES) ? "" : branch, area);
    }

    ListSeatsRequest.Builder toRequest() {
        var request =
                ListSeatsRequest.newBuilder().setBranch(branch).setArea(area).setAvailableOnly(free);
        request.addAllFeatures(requiredFeatures).setRetired(retired);
        if (power) {
            request.addFeatures("power");
        }
        if (monitor) {
            request.addFeatures("monitor");
        }
        if ((from == null) != (to == null)) {
            throw new FatalCondition(ExitCode.USAGE, "a time has a begin and an end: give --from and --to");
        }
        return from == null ? request : request.setStartTime(from).setEndTime(to);
    }
}
