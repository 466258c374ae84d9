package dlsms.cli;

import com.google.protobuf.Timestamp;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.CreateWaitlistEntryRequest;
import dlsms.wire.v1.DeleteWaitlistEntryRequest;
import dlsms.wire.v1.ListWaitlistEntriesRequest;
import dlsms.wire.v1.WaitlistEntry;
import dlsms.wire.v1.WaitlistServiceGrpc;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code waitlist} command: shows and changes waitlist entries. */
@Command(description = "Shows and changes the waitlist. Times are UTC.", synopsisSubcommandLabel = "COMMAND")
final class WaitlistCommand {

    private static final List<String> HEADER =
            List.of("ENTRY", "USER", "BRANCH", "SEAT", "FROM", "TO", "PLACE", "TOLD", "OFFERED", "UNTIL");

    @Command(name = "list", description = "Lists a user's waitlist entries, newest first.")
    int list(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "USER", description = ReservationCommand.USER_HELP) String user) {
        var request = ListWaitlistEntriesRequest.newBuilder().setUser(ReservationCommand.userReference(user));
        try (LibraryClient client = cluster.open()) {
            var places = new PlaceLookup(client);
            List<WaitlistEntry> entries = client.call(
                            WaitlistServiceGrpc.getListWaitlistEntriesMethod(), request.build())
                    .getEntriesList();
            output.print(
                    () -> TextTable.of(HEADER, entries, each -> row(each, places)), () -> Json.list(entries, Json::of));
            return ExitCode.OK.number();
        }
    }

    /** The options that select the seats and the period to wait for. */
    static final class SeatOptions {

        @Option(names = "--seat", paramLabel = "NUMBER", description = "only this seat")
        private int seat;

        @Option(names = "--branch", paramLabel = "NAME", description = "any seat of this branch")
        private String branch = "";

        @Option(names = "--area", paramLabel = "NAME", description = "with --branch: any seat of this area")
        private String area = "";

        @Option(
                names = "--from",
                paramLabel = "TIME",
                converter = TimeText.class,
                description = "start of the requested period in UTC, such as 2025-10-11T14:00; any time by default")
        private Timestamp from;

        @Option(
                names = "--to",
                paramLabel = "TIME",
                converter = TimeText.class,
                description = "end of the requested period; the user is notified only of a seat that is"
                        + " free for all of it")
        private Timestamp to;

        private CreateWaitlistEntryRequest toRequest(String user) {
            if (seat != 0 && !branch.isEmpty()) {
                throw new FatalCondition(ExitCode.USAGE, "give --seat or --branch, not both");
            }
            if (branch.isEmpty() && !area.isEmpty()) {
                throw new FatalCondition(ExitCode.USAGE, "--area needs --branch");
            }
            var request = CreateWaitlistEntryRequest.newBuilder()
                    .setUser(ReservationCommand.userReference(user))
                    .setSeatId(seat)
                    .setBranch(branch)
                    .setArea(area);
            if (from != null) {
                request.setDesiredTime(from);
            }
            if (to != null) {
                request.setDesiredEndTime(to);
            }
            return request.build();
        }
    }

    @Command(name = "join", description = "Adds a user to the waitlist.")
    int join(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "USER", description = ReservationCommand.USER_HELP) String user,
            @Mixin SeatOptions options) {
        try (LibraryClient client = cluster.open()) {
            CreateWaitlistEntryRequest request = options.toRequest(user);
            var places = new PlaceLookup(client);
            places.check(output, request.getBranch(), request.getArea());
            return print(output, places, client.call(WaitlistServiceGrpc.getCreateWaitlistEntryMethod(), request));
        }
    }

    @Command(name = "leave", description = "Removes an entry from the waitlist.")
    int leave(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "ENTRY", description = "the entry's number") int entry) {
        var request = DeleteWaitlistEntryRequest.newBuilder().setEntryId(entry).build();
        try (LibraryClient client = cluster.open()) {
            return print(
                    output,
                    new PlaceLookup(client),
                    client.call(WaitlistServiceGrpc.getDeleteWaitlistEntryMethod(), request));
        }
    }

    private static int print(Output output, PlaceLookup places, WaitlistEntry entry) {
        output.print(() -> TextTable.of(HEADER, List.of(entry), each -> row(each, places)), () -> Json.of(entry));
        return ExitCode.OK.number();
    }

    private static List<String> row(WaitlistEntry entry, PlaceLookup places) {
        return List.of(
                Integer.toString(entry.getId()),
                Integer.toString(entry.getUserId()),
                places.branchName(entry.getBranch()),
                number(entry.getSeatId()),
                timeOrDash(entry.hasDesiredTime(), entry.getDesiredTime()),
                timeOrDash(entry.hasDesiredEndTime(), entry.getDesiredEndTime()),
                number(entry.getPlace()),
                timeOrDash(entry.hasNotifyTime(), entry.getNotifyTime()),
                number(entry.getOfferedSeatId()),
                timeOrDash(entry.hasOfferEndTime(), entry.getOfferEndTime()));
    }

    private static String number(int number) {
        return number == 0 ? "-" : Integer.toString(number);
    }

    private static String timeOrDash(boolean present, Timestamp time) {
        return present ? TimeText.format(time) : "-";
    }
}
