package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.wire.v1.CreateSeatRequest;
import dlsms.wire.v1.DeleteSeatFeatureRequest;
import dlsms.wire.v1.GetSeatRequest;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.LibraryServiceGrpc;
import dlsms.wire.v1.ListSeatFeaturesRequest;
import dlsms.wire.v1.ListSeatReservationsRequest;
import dlsms.wire.v1.ListSeatsRequest;
import dlsms.wire.v1.ListSeatsResponse;
import dlsms.wire.v1.Reservation;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.Seat;
import dlsms.wire.v1.SeatFeature;
import dlsms.wire.v1.SeatServiceGrpc;
import dlsms.wire.v1.SetSeatFeatureRequest;
import dlsms.wire.v1.UpdateSeatRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code seat} command: lists, adds, changes, imports and exports seats. */
@Command(description = "Shows, adds and changes seats.", synopsisSubcommandLabel = "COMMAND")
final class SeatsCommand {

    private static final List<String> HEADER =
            List.of("SEAT", "LABEL", "BRANCH", "AREA", "FEATURES", "STATE", "AVAILABLE");

    @Command(name = "list", description = "Lists seats and shows whether they can be reserved. Times are UTC.")
    int list(@Mixin ClusterOptions cluster, @Mixin Output output, @Mixin SeatFilter filter, @Mixin PageReader pages) {
        ListSeatsRequest.Builder request = filter.toRequest().setPageSize(pages.pageSize());
        try (LibraryClient client = cluster.open()) {
            var places = new PlaceLookup(client);
            filter.checkPlace(places, output);
            List<Seat> seats = pages.read(
                    token -> client.call(
                            SeatServiceGrpc.getListSeatsMethod(),
                            request.setPageToken(token).build()),
                    ListSeatsResponse::getSeatsList,
                    ListSeatsResponse::getNextPageToken);
            output.print(
                    () -> TextTable.of(HEADER, seats, each -> row(each, places)), () -> Json.list(seats, Json::of));
            return ExitCode.OK.number();
        }
    }

    private static List<String> row(Seat seat, PlaceLookup places) {
        return List.of(
                Integer.toString(seat.getId()),
                seat.getLabel().isEmpty() ? "-" : seat.getLabel(),
                places.branchName(seat.getBranch()),
                places.areaName(seat.getBranch(), seat.getArea()),
                seat.getFeaturesCount() == 0 ? "-" : String.join(",", seat.getFeaturesList()),
                seat.getLent() ? "lent" : seat.getState().name().toLowerCase(Locale.ROOT),
                formatAvailability(seat));
    }

    private static String formatAvailability(Seat seat) {
        if (!seat.getAvailable()) {
            return "no";
        }
        return seat.hasAvailableUntil() ? "until " + TimeText.format(seat.getAvailableUntil()) : "yes";
    }

    @Command(
            name = "import",
            description = {
                "Imports seats from a spreadsheet: adds new seats and updates existing ones. Shows only a"
                        + " preview unless --yes is given.",
                "Columns: branch, area, label, number, power, monitor, closed, people, window, quiet, accessible,"
                        + " standing, group_room, plan_x, plan_y, retired, and the ids of the library's own features."
            })
    int importSeats(@Mixin TableFiles table, @Mixin TableFiles.ImportOptions options) {
        return table.importTable(ImportServiceGrpc.getImportSeatsMethod(), options, Optional.empty());
    }

    @Command(name = "export", description = "Exports all seats to a new file that can be imported again.")
    int exportSeats(@Mixin TableFiles table) {
        return table.exportTable(
                (client, request) -> client.callLong(ImportServiceGrpc.getExportSeatsMethod(), request));
    }

    @Command(name = "add", description = "Adds a seat and shows its number.")
    int add(@Mixin ClusterOptions cluster, @Mixin Output output, @Mixin SeatOptions seat) {
        try (LibraryClient client = cluster.open()) {
            new PlaceLookup(client).check(output, seat.branch, seat.area);
            int id = client.call(SeatServiceGrpc.getCreateSeatMethod(), seat.request())
                    .getId();
            var json = new JsonObject();
            json.addProperty("id", id);
            output.print(() -> "seat " + id + " added", () -> json);
            return ExitCode.OK.number();
        }
    }

    @Command(name = "reservations", description = "Lists the current and future reservations of a seat. Times are UTC.")
    int reservations(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "SEAT", description = "the seat's number") int seat) {
        var request = ListSeatReservationsRequest.newBuilder().setSeatId(seat).build();
        try (LibraryClient client = cluster.open()) {
            List<Reservation> reservations = client.call(
                            ReservationServiceGrpc.getListSeatReservationsMethod(), request)
                    .getReservationsList();
            return ReservationCommand.print(output, new PlaceLookup(client), reservations);
        }
    }

    @Command(name = "change", description = "Changes the given properties of a seat. Times are UTC.")
    int change(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Mixin SeatChanges changes,
            @Parameters(paramLabel = "SEAT", description = "the seat's number") int seat) {
        try (LibraryClient client = cluster.open()) {
            UpdateSeatRequest request = changes.toRequest(seat);
            if (request.hasArea()) {
                var lookup = GetSeatRequest.newBuilder().setSeatId(seat).build();
                String branch =
                        client.call(SeatServiceGrpc.getGetSeatMethod(), lookup).getBranch();
                new PlaceLookup(client).checkArea(output, branch, request.getArea());
            }
            Seat changed = client.call(SeatServiceGrpc.getUpdateSeatMethod(), request);
            var places = new PlaceLookup(client);

            output.print(
                    () -> TextTable.of(HEADER, List.of(changed), each -> row(each, places)), () -> Json.of(changed));
            return ExitCode.OK.number();
        }
    }

    @Command(name = "features", description = "Lists the library's own seat features.")
    int features(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            var response = client.call(
                    LibraryServiceGrpc.getListSeatFeaturesMethod(), ListSeatFeaturesRequest.getDefaultInstance());
            return printFeatures(output, response.getSeatFeaturesList());
        }
    }

    @Command(name = "set-feature", description = "Adds one of the library's own seat features, or replaces its names.")
    int setFeature(@Mixin ClusterOptions cluster, @Mixin Output output, @Mixin FeatureOptions feature) {
        try (LibraryClient client = cluster.open()) {
            return printFeatures(
                    output, List.of(client.call(LibraryServiceGrpc.getSetSeatFeatureMethod(), feature.request())));
        }
    }

    @Command(name = "remove-feature", description = "Removes one of the library's own seat features, if it is unused.")
    int removeFeature(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "ID", description = "the feature's id") String id) {
        var request = DeleteSeatFeatureRequest.newBuilder().setFeatureId(id).build();
        try (LibraryClient client = cluster.open()) {
            var remaining = client.call(LibraryServiceGrpc.getDeleteSeatFeatureMethod(), request);
            output.print(() -> "feature " + id + " removed", () -> Json.of(remaining));
            return ExitCode.OK.number();
        }
    }

    private static int printFeatures(Output output, List<SeatFeature> features) {
        output.print(
                () -> TextTable.of(List.of("ID", "NAME", "TRANSLATIONS"), features, SeatsCommand::featureRow),
                () -> Json.list(features, Json::of));
        return ExitCode.OK.number();
    }

    private static List<String> featureRow(SeatFeature feature) {
        String translations = feature.getNamesMap().entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .sorted()
                .collect(Collectors.joining(", "));
        return List.of(feature.getId(), feature.getName(), translations.isEmpty() ? "-" : translations);
    }

    /** The options of {@code seat set-feature}. */
    static final class FeatureOptions {

        @Parameters(paramLabel = "ID", description = "own_ and lower-case letters or digits, such as own_dock")
        private String id;

        @Option(names = "--name", paramLabel = "TEXT", required = true, description = "the name that users see")
        private String name;

        @Option(names = "--name-in", paramLabel = "TAG=TEXT", description = "the name in a language, such as de=Lampe")
        private Map<String, String> translatedNames = new TreeMap<>();

        SetSeatFeatureRequest request() {
            return SetSeatFeatureRequest.newBuilder()
                    .setFeatureId(id)
                    .setName(name)
                    .putAllNames(translatedNames)
                    .build();
        }
    }

    /** The options of {@code seat add}. */
    static final class SeatOptions {

        @Option(names = "--branch", paramLabel = "NAME", required = true, description = "the seat's branch")
        private String branch;

        @Option(names = "--area", paramLabel = "NAME", required = true, description = "the seat's area in that branch")
        private String area;

        @Option(names = "--power", description = "the seat has a power socket")
        private boolean power;

        @Option(names = "--monitor", description = "the seat has a monitor")
        private boolean monitor;

        @Option(names = "--maintenance", description = "the seat can't be reserved yet")
        private boolean maintenance;

        CreateSeatRequest request() {
            var request = CreateSeatRequest.newBuilder()
                    .setBranch(branch)
                    .setArea(area)
                    .setClosed(maintenance);
            if (power) {
                request.addFeatures("power");
            }
            if (monitor) {
                request.addFeatures("monitor");
            }
            return request.build();
        }
    }
}
