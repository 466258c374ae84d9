package dlsms.cli;

import com.google.protobuf.ByteString;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.wire.v1.FindHolidaysRequest;
import dlsms.wire.v1.FindHolidaysResponse;
import dlsms.wire.v1.Holiday;
import dlsms.wire.v1.ImportHolidaysRequest;
import dlsms.wire.v1.OpeningHoursServiceGrpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hours holidays} command: imports closures from a calendar file. */
@Command(
        name = "holidays",
        description = {
            "Closes the library on the days that a calendar file (.ics) lists as holidays or closures.",
            "At a terminal, it lists the days and asks first. Use --date to select other days."
        })
final class HolidaysCommand implements Callable<Integer> {

    private static final List<String> HEADER = List.of("DATE", "CLOSED", "WHAT", "EVENT");

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Option(names = "--branch", paramLabel = "BRANCH", defaultValue = "", description = "only this branch")
    private String branch;

    @Option(
            names = "--cancel-reservations",
            description = "cancel the reservations that can't move to a similar seat; without this option, they"
                    + " prevent the change")
    private boolean cancelReservations;

    @Option(names = "--list", description = "only list the days, and show on which of them the library would close")
    private boolean listOnly;

    @Option(names = "--date", paramLabel = "DATE", description = "close on this date of the calendar; can be repeated")
    private List<String> dates = List.of();

    @Option(names = "--yes", description = "don't ask for confirmation")
    private boolean skipConfirmation;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            defaultValue = "",
            description = "encoding of the file, such as windows-1252; UTF-8 by default")
    private String encoding;

    @Parameters(paramLabel = "FILE", description = "the calendar file")
    private Path file;

    @Override
    public Integer call() {
        ByteString calendar = TableFiles.read(file);
        try (LibraryClient client = cluster.openWithLongTimeout()) {
            var places = new PlaceLookup(client);
            places.check(output, branch, "");
            if (listOnly) {
                printHolidays(client, calendar);
            } else if (!needsConfirmation() || isConfirmed(printHolidays(client, calendar))) {
                var request = ImportHolidaysRequest.newBuilder()
                        .setBranch(branch)
                        .setFile(calendar)
                        .setEncoding(encoding)
                        .addAllDates(dates)
                        .setCancelReservations(cancelReservations);
                HoursCommand.print(
                        output,
                        places,
                        client.callLong(OpeningHoursServiceGrpc.getImportHolidaysMethod(), request.build()));
            }
            return ExitCode.OK.number();
        }
    }

    private FindHolidaysResponse printHolidays(LibraryClient client, ByteString calendar) {
        var request = FindHolidaysRequest.newBuilder()
                .setBranch(branch)
                .setFile(calendar)
                .setEncoding(encoding);
        FindHolidaysResponse response = client.call(OpeningHoursServiceGrpc.getFindHolidaysMethod(), request.build());
        output.print(
                () -> TextTable.of(HEADER, response.getHolidaysList(), HolidaysCommand::row), () -> Json.of(response));
        return response;
    }

    /** Returns whether to prompt. Scripts get no prompt. */
    private boolean needsConfirmation() {
        return !skipConfirmation && dates.isEmpty() && !output.isJson() && Confirmation.hasTerminal();
    }

    /**
     * Asks the operator to confirm the closures. If no day would be closed, returns true without asking: the server
     * then refuses the request with an error that explains what to do.
     */
    private boolean isConfirmed(FindHolidaysResponse response) {
        long closedDayCount =
                response.getHolidaysList().stream().filter(Holiday::getClosed).count();
        String place = branch.isEmpty() ? "the library" : branch;
        return closedDayCount == 0
                || Confirmation.ask(
                        output,
                        "Close " + place + " on " + closedDayCount + (closedDayCount == 1 ? " day" : " days")
                                + "? Type yes: ");
    }

    private static List<String> row(Holiday day) {
        return List.of(
                day.getDate(),
                day.getClosed() ? "yes" : "no",
                day.getKind().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                day.getReason().isEmpty() ? "-" : day.getReason());
    }
}
