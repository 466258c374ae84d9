package dlsms.cli;

import dlsms.client.LibraryClient;
import dlsms.server.ExitCode;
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
            "Closes the library on the holidays in a calendar file (.ics). These are its all-day events,"
                    + " except those that are working days.",
            "Use --list to preview the days, and --date to select them."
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
            description = "cancel the reservations on these days; without this option, such reservations"
                    + " prevent the change")
    private boolean cancel;

    @Option(names = "--list", description = "only list the days, and show on which of them the library would close")
    private boolean list;

    @Option(names = "--date", paramLabel = "DATE", description = "close on this date of the calendar; can be repeated")
    private List<String> dates = List.of();

    @Parameters(paramLabel = "FILE", description = "the calendar file")
    private Path file;

    @Override
    public Integer call() {
        try (LibraryClient client = cluster.open()) {
            if (list) {
                var request = FindHolidaysRequest.newBuilder().setBranch(branch).setFile(TableFiles.read(file));
                FindHolidaysResponse found =
                        client.call(OpeningHoursServiceGrpc.getFindHolidaysMethod(), request.build());
                output.print(
                        () -> TextTable.of(HEADER, found.getHolidaysList(), HolidaysCommand::row),
                        () -> Json.of(found));
            } else {
                var request = ImportHolidaysRequest.newBuilder()
                        .setBranch(branch)
                        .setFile(TableFiles.read(file))
                        .addAllDates(dates)
                        .setCancelReservations(cancel);
                HoursCommand.print(
                        output, client.callLong(OpeningHoursServiceGrpc.getImportHolidaysMethod(), request.build()));
            }
            return ExitCode.OK.number();
        }
    }

    private static List<String> row(Holiday day) {
        return List.of(
                day.getDate(),
                day.getClosed() ? "yes" : "no",
                day.getKind().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                day.getReason().isEmpty() ? "-" : day.getReason());
    }
}
