package dlsms.cli;

import com.google.protobuf.Timestamp;
import dlsms.client.LibraryClient;
import dlsms.core.hours.ClockTime;
import dlsms.server.exit.ExitCode;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.ListOpenDaysRequest;
import dlsms.wire.v1.ListOpenDaysResponse;
import dlsms.wire.v1.ListOpeningHoursRequest;
import dlsms.wire.v1.ListOpeningHoursResponse;
import dlsms.wire.v1.OpenDay;
import dlsms.wire.v1.OpeningHours;
import dlsms.wire.v1.OpeningHoursServiceGrpc;
import dlsms.wire.v1.SpecialDay;
import dlsms.wire.v1.WeeklyHours;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hours} command: shows and sets opening hours. */
@Command(
        description = "Shows and sets opening hours.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {SpecialDayCommand.class, HolidaysCommand.class})
final class HoursCommand {

    private static final String CANCEL_HELP =
            "shorten or cancel the reservations that can't move to a similar seat; without this option, they prevent"
                    + " the change";
    private static final List<String> HEADER = List.of("BRANCH", "AREA", "TIME ZONE", "WEEK", "SPECIAL DAYS");
    private static final List<String> DAYS_HEADER = List.of("DATE", "OPEN", "REASON");
    private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT);

    @Command(name = "list", description = "Lists the opening hours of the library, its branches and its areas.")
    int list(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            List<OpeningHours> all = listHours(client).getOpeningHoursList();
            var places = new PlaceLookup(client);
            output.print(() -> TextTable.of(HEADER, all, each -> row(each, places)), () -> Json.list(all, Json::of));
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "import",
            description = {
                "Imports opening hours and closures from a spreadsheet. Shows only a preview unless --yes is given.",
                "Columns: branch, area, day (Monday, Mo-Fr, a date or a period), opens, closes, reason."
            })
    int importHours(
            @Mixin TableFiles table,
            @Mixin TableFiles.ImportOptions options,
            @Option(names = "--cancel-reservations", description = CANCEL_HELP) boolean cancelReservations) {
        return table.importTable(
                ImportServiceGrpc.getImportOpeningHoursMethod(),
                options,
                Optional.empty(),
                TableFiles.newDryRunRequest().setCancelReservations(cancelReservations));
    }

    @Command(name = "export", description = "Exports all opening hours to a new file that can be imported again.")
    int exportHours(@Mixin TableFiles table) {
        return table.exportTable(
                (client, request) -> client.callLong(ImportServiceGrpc.getExportOpeningHoursMethod(), request));
    }

    @Command(name = "days", description = "Shows the opening hours of a branch day by day, in its local time.")
    int days(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Option(
                            names = "--area",
                            paramLabel = "AREA",
                            defaultValue = "",
                            description = "show the opening hours of this area of the branch")
                    String area,
            @Option(names = "--days", paramLabel = "N", defaultValue = "7", description = "number of days, 1 to 62 (7)")
                    int count,
            @Parameters(paramLabel = "BRANCH", description = "name of the branch") String branch) {
        try (LibraryClient client = cluster.open()) {
            new PlaceLookup(client).check(output, branch, area);
            var request = ListOpenDaysRequest.newBuilder()
                    .setBranch(branch)
                    .setArea(area)
                    .setDayCount(count)
                    .build();
            ListOpenDaysResponse response = client.call(OpeningHoursServiceGrpc.getListOpenDaysMethod(), request);
            ZoneId zone = ZoneId.of(response.getTimeZone());
            output.print(
                    () -> TextTable.of(DAYS_HEADER, response.getDaysList(), day -> row(day, zone)),
                    () -> Json.of(response));
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "set",
            description = {
                "Sets the time zone and the weekly hours of one place from a file with a JSON object. Its"
                        + " fields are those of OpeningHours in the API, for example:",
                "  {\"branch\": \"Main Library\", \"time_zone\": \"Europe/Berlin\", \"week\":",
                "   [{\"days\": [\"MONDAY\", \"TUESDAY\"], \"opens\": \"08:00\", \"closes\": \"22:00\"}]}",
                "Without branch, the hours apply to all seats. An omitted zone or week stays."
                        + " A place without a week inherits it, or else is always open."
                        + " \"closed_all_week\": true closes it."
            })
    int set(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Option(names = "--cancel-reservations", description = CANCEL_HELP) boolean cancelReservations,
            @Option(
                            names = "--reason",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "the reason shown to users who lose their reservation")
                    String reason,
            @Option(names = "--replace", description = "remove the place's week if the file has none") boolean replace,
            @Parameters(paramLabel = "FILE", description = "JSON file with the opening hours") Path file) {
        var hours = OpeningHours.newBuilder();
        JsonFile.read(file, hours, "opening hours");
        hours.setCancelReservations(cancelReservations || hours.getCancelReservations());
        if (!reason.isEmpty()) {
            hours.setReason(reason);
        }
        try (LibraryClient client = cluster.openWithLongTimeout()) {
            var places = new PlaceLookup(client);
            places.check(output, hours.getBranch(), hours.getArea());
            if (replace) {
                hours.setExpectedRevision(listHours(client).getRevision());
            }
            print(output, places, client.callLong(OpeningHoursServiceGrpc.getSetOpeningHoursMethod(), hours.build()));
            return ExitCode.OK.number();
        }
    }

    private static ListOpeningHoursResponse listHours(LibraryClient client) {
        return client.call(
                OpeningHoursServiceGrpc.getListOpeningHoursMethod(), ListOpeningHoursRequest.getDefaultInstance());
    }

    static void print(Output output, PlaceLookup places, OpeningHours set) {
        output.print(() -> TextTable.of(HEADER, List.of(set), each -> row(each, places)), () -> Json.of(set));
    }

    private static List<String> row(OpeningHours hours, PlaceLookup places) {
        return List.of(
                hours.getBranch().isEmpty() ? "all" : places.branchName(hours.getBranch()),
                hours.getArea().isEmpty() ? "all" : places.areaName(hours.getBranch(), hours.getArea()),
                orDash(hours.getTimeZone()),
                hours.getClosedAllWeek()
                        ? "closed"
                        : orDash(hours.getWeekList().stream()
                                .map(HoursCommand::format)
                                .collect(Collectors.joining(", "))),
                orDash(hours.getSpecialDaysList().stream()
                        .map(HoursCommand::format)
                        .collect(Collectors.joining(", "))));
    }

    private static String format(WeeklyHours hours) {
        String days = hours.getDaysList().stream()
                .map(day -> day.name().charAt(0) + day.name().substring(1, 3).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" "));
        return days + " " + hours.getOpens() + "-" + hours.getCloses();
    }

    private static String format(SpecialDay day) {
        String openTimes = day.getOpenTimesList().stream()
                .map(time -> time.getOpens() + "-" + time.getCloses())
                .collect(Collectors.joining(" "));
        return day.getDate() + " " + (openTimes.isEmpty() ? "closed" : openTimes);
    }

    private static List<String> row(OpenDay day, ZoneId zone) {
        String openTimes = day.getOpenPeriodsList().stream()
                .map(period -> formatTime(period.getStartTime(), zone) + "-" + formatEndTime(period.getEndTime(), zone))
                .collect(Collectors.joining(" "));
        return List.of(day.getDate(), openTimes.isEmpty() ? "closed" : openTimes, orDash(day.getReason()));
    }

    private static String formatTime(Timestamp time, ZoneId zone) {
        return TIME_FORMAT.format(Instant.ofEpochSecond(time.getSeconds()).atZone(zone));
    }

    private static String formatEndTime(Timestamp time, ZoneId zone) {
        String text = formatTime(time, zone);
        return text.equals(ClockTime.format(0)) ? ClockTime.format(24 * 60) : text;
    }

    private static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
