package dlsms.cli;

import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.OpenTime;
import dlsms.wire.v1.OpeningHours;
import dlsms.wire.v1.OpeningHoursServiceGrpc;
import dlsms.wire.v1.SetSpecialDaysRequest;
import dlsms.wire.v1.SpecialDay;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hours special} command: sets holidays and days with special opening hours. */
@Command(
        name = "special",
        description = {
            "Sets special opening hours or a closure for one day, for example:",
            "  special 2026-12-25 --reason \"Christmas Day\"",
            "  special 2026-12-31 08:00-12:00"
        })
final class SpecialDayCommand implements Callable<Integer> {

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Output output;

    @Option(names = "--branch", paramLabel = "BRANCH", defaultValue = "", description = "only for this branch")
    private String branch;

    @Option(
            names = "--area",
            paramLabel = "AREA",
            description = "only for this area of the branch; repeat it to close several")
    private List<String> areas = List.of();

    @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = "the reason shown to users")
    private String reason;

    @Option(names = "--usual", description = "restore the regular hours of that day")
    private boolean restoreWeeklyHours;

    @Option(
            names = "--cancel-reservations",
            description = "shorten or cancel the reservations that can't move to a similar seat; without this option,"
                    + " they prevent the change")
    private boolean cancelReservations;

    @Parameters(paramLabel = "DATE", index = "0", description = "the date, such as 2026-12-25")
    private String date;

    @Parameters(
            paramLabel = "TIMES",
            index = "1..*",
            arity = "0..*",
            description = "the opening hours, such as 08:00-12:00; if omitted, the day is closed")
    private List<String> times = List.of();

    @Override
    public Integer call() {
        var request = SetSpecialDaysRequest.newBuilder()
                .setBranch(branch)
                .setArea(areas.isEmpty() ? "" : areas.getFirst())
                .addAllFurtherAreas(areas.stream().skip(1).toList())
                .setCancelReservations(cancelReservations);
        if (restoreWeeklyHours) {
            request.addUsualDates(date);
        } else {
            request.addSpecialDays(SpecialDay.newBuilder()
                    .setDate(date)
                    .setReason(reason)
                    .addAllOpenTimes(
                            times.stream().map(SpecialDayCommand::parseOpenTime).toList()));
        }
        try (LibraryClient client = cluster.openWithLongTimeout()) {
            var places = new PlaceLookup(client);
            places.check(output, branch, request.getArea());
            request.getFurtherAreasList().forEach(area -> places.check(output, branch, area));
            OpeningHours hours = client.callLong(OpeningHoursServiceGrpc.getSetSpecialDaysMethod(), request.build());
            HoursCommand.print(output, places, hours);
            return ExitCode.OK.number();
        }
    }

    private static OpenTime parseOpenTime(String text) {
        String[] ends = text.split("[-–]", -1);
        if (ends.length != 2) {
            throw new FatalCondition(ExitCode.USAGE, "'" + text + "' is no time of opening, such as 08:00-12:00");
        }
        return OpenTime.newBuilder().setOpens(ends[0]).setCloses(ends[1]).build();
    }
}
