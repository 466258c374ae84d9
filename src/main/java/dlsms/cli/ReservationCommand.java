package dlsms.cli;

import com.google.protobuf.Timestamp;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.wire.v1.BatchCreateReservationsRequest;
import dlsms.wire.v1.CancelReservationRequest;
import dlsms.wire.v1.CheckInRequest;
import dlsms.wire.v1.CreateReservationRequest;
import dlsms.wire.v1.EndReservationRequest;
import dlsms.wire.v1.GetReservationRequest;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.ListReservationsRequest;
import dlsms.wire.v1.ListReservationsResponse;
import dlsms.wire.v1.MoveReservationRequest;
import dlsms.wire.v1.Reservation;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.SeatTime;
import dlsms.wire.v1.SitDownRequest;
import dlsms.wire.v1.StepAwayRequest;
import dlsms.wire.v1.UpdateReservationRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code reservation} command: lists, creates and changes reservations. */
@Command(description = "Creates, shows and changes reservations. Times are UTC.", synopsisSubcommandLabel = "COMMAND")
final class ReservationCommand {

    private static final String REASON_HELP = "the reason, for the user and the audit log";
    private static final List<String> HEADER =
            List.of("RESERVATION", "STATUS", "FROM", "TO", "SEAT", "BRANCH", "AREA", "USER", "STUDENT ID", "NAME");

    @Command(name = "list", description = "Lists a user's reservations: upcoming ones first, then past ones.")
    int list(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Mixin PageReader pages,
            @Parameters(paramLabel = "USER", description = USER_HELP) String user,
            @Option(names = "--upcoming", description = "only reservations that have not ended") boolean upcoming) {
        var request = ListReservationsRequest.newBuilder()
                .setUser(userReference(user))
                .setUpcomingOnly(upcoming)
                .setPageSize(pages.pageSize());
        try (LibraryClient client = cluster.open()) {
            List<Reservation> reservations = pages.read(
                    token -> client.call(
                            ReservationServiceGrpc.getListReservationsMethod(),
                            request.setPageToken(token).build()),
                    ListReservationsResponse::getReservationsList,
                    ListReservationsResponse::getNextPageToken);
            return print(output, new PlaceLookup(client), reservations);
        }
    }

    /** The help text for arguments that identify a user. */
    static final String USER_HELP = "the student ID, or account:N if only the account's number is known";

    private static final String ACCOUNT_PREFIX = "account:";

    /**
     * Converts a user argument to the form that the API expects. A plain number is treated as a student ID, not as an
     * account ID.
     */
    static String userReference(String user) {
        return user.startsWith(ACCOUNT_PREFIX)
                ? user.substring(ACCOUNT_PREFIX.length())
                : user.matches("me|student:.*") ? user : "student:" + user;
    }

    @Command(name = "show", description = "Shows one reservation, including the times of its creation and check-in.")
    int show(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "RESERVATION", description = "the reservation's number") int id) {
        var request = GetReservationRequest.newBuilder().setReservationId(id).build();
        return callAndPrint(
                cluster, output, client -> client.call(ReservationServiceGrpc.getGetReservationMethod(), request));
    }

    /** The options for a reservation's start, end and weekly recurrence. */
    static final class PeriodOptions {

        @Option(names = "--from", paramLabel = "TIME", required = true, converter = TimeText.class)
        private Timestamp from;

        @Option(names = "--to", paramLabel = "TIME", required = true, converter = TimeText.class)
        private Timestamp to;

        @Option(names = "--weeks", paramLabel = "N", description = "repeat weekly, N times in total")
        private int weeks;

        @Option(names = "--interval-weeks", paramLabel = "N", description = "2 to make --weeks repeat every two weeks")
        private int intervalWeeks;
    }

    @Command(name = "make", description = "Reserves one or more seats for a user. Either all are reserved or none.")
    int makeReservation(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "USER", description = USER_HELP) String user,
            @Parameters(paramLabel = "SEAT", arity = "1..*", description = "the seats' numbers") List<Integer> seats,
            @Mixin PeriodOptions times,
            @Option(
                            names = "--room-answer",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "the answer to the rule room_question")
                    String roomAnswer) {
        if (seats.size() > 1 || times.weeks > 0 || times.intervalWeeks != 0) {
            return createBatch(cluster, output, batchRequest(user, seats, times, roomAnswer));
        }
        var request = CreateReservationRequest.newBuilder()
                .setUser(userReference(user))
                .setSeatId(seats.getFirst())
                .setRoomAnswer(roomAnswer)
                .setStartTime(times.from)
                .setEndTime(times.to);
        return callAndPrint(
                cluster,
                output,
                client -> client.call(ReservationServiceGrpc.getCreateReservationMethod(), request.build()));
    }

    private static BatchCreateReservationsRequest batchRequest(
            String user, List<Integer> seats, PeriodOptions times, String roomAnswer) {
        var each = SeatTime.newBuilder().setStartTime(times.from).setEndTime(times.to);
        return BatchCreateReservationsRequest.newBuilder()
                .setUser(userReference(user))
                .addAllReservations(
                        seats.stream().map(seat -> each.setSeatId(seat).build()).toList())
                .setWeeks(times.weeks)
                .setIntervalWeeks(times.intervalWeeks)
                .setRoomAnswer(roomAnswer)
                .build();
    }

    private static int createBatch(ClusterOptions cluster, Output output, BatchCreateReservationsRequest request) {
        try (LibraryClient client = cluster.open()) {
            return print(
                    output,
                    new PlaceLookup(client),
                    client.call(ReservationServiceGrpc.getBatchCreateReservationsMethod(), request)
                            .getReservationsList());
        }
    }

    @Command(name = "extend", description = "Changes the end of a reservation to a later or earlier time.")
    int extend(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "RESERVATION", description = "the reservation's number") int id,
            @Option(names = "--to", paramLabel = "TIME", required = true, converter = TimeText.class) Timestamp to) {
        var request = UpdateReservationRequest.newBuilder().setReservationId(id);
        request.getReservationBuilder().setEndTime(to);
        return callAndPrint(
                cluster,
                output,
                client -> client.call(ReservationServiceGrpc.getUpdateReservationMethod(), request.build()));
    }

    @Command(name = "check-in", description = "Checks the user in, on arrival or after a break.")
    int checkIn(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "RESERVATION", description = "the reservation's number") int id) {
        var request = CheckInRequest.newBuilder().setReservationId(id).build();
        return callAndPrint(cluster, output, client -> client.call(ReservationServiceGrpc.getCheckInMethod(), request));
    }

    @Command(name = "end", description = "Checks the user out and releases the seat.")
    int end(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "RESERVATION", description = "the reservation's number") int id) {
        var request = EndReservationRequest.newBuilder().setReservationId(id).build();
        return callAndPrint(
                cluster, output, client -> client.call(ReservationServiceGrpc.getEndReservationMethod(), request));
    }

    private static int callAndPrint(ClusterOptions cluster, Output output, Function<LibraryClient, Reservation> call) {
        try (LibraryClient client = cluster.open()) {
            return print(output, new PlaceLookup(client), call.apply(client));
        }
    }

    @Command(name = "sit", description = "Reserves a free seat from now on and checks the user in.")
    int sitDown(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "USER", description = USER_HELP) String user,
            @Parameters(paramLabel = "SEAT", description = "the seat's number") int seat,
            @Option(names = "--to", paramLabel = "TIME", required = true, converter = TimeText.class) Timestamp to) {
        var request = SitDownRequest.newBuilder()
                .setUser(userReference(user))
                .setSeatId(seat)
                .setEndTime(to);
        return callAndPrint(
                cluster, output, client -> client.call(ReservationServiceGrpc.getSitDownMethod(), request.build()));
    }

    @Command(
            name = "away",
            description = "Starts a break, during which the user keeps the seat. A check-in ends the break.")
    int startBreak(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "RESERVATION", description = "the reservation's number") int id) {
        var request = StepAwayRequest.newBuilder().setReservationId(id).build();
        return callAndPrint(
                cluster, output, client -> client.call(ReservationServiceGrpc.getStepAwayMethod(), request));
    }

    @Command(name = "cancel", description = "Cancels a reservation, even after check-in.")
    int cancel(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "RESERVATION", description = "the reservation's number") int id,
            @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = REASON_HELP)
                    String reason) {
        var request = CancelReservationRequest.newBuilder().setReservationId(id).setReason(reason);
        return callAndPrint(
                cluster,
                output,
                client -> client.call(ReservationServiceGrpc.getCancelReservationMethod(), request.build()));
    }

    @Command(name = "move", description = "Moves a reservation to another seat for its remaining time.")
    int move(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "RESERVATION", description = "the reservation's number") int id,
            @Parameters(paramLabel = "SEAT", description = "the new seat's number") int seat,
            @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = REASON_HELP)
                    String reason) {
        var request = MoveReservationRequest.newBuilder()
                .setReservationId(id)
                .setSeatId(seat)
                .setReason(reason);
        return callAndPrint(
                cluster,
                output,
                client -> client.call(ReservationServiceGrpc.getMoveReservationMethod(), request.build()));
    }

    @Command(
            name = "import",
            description = {
                "Imports past and future reservations from another system, and updates those imported before."
                        + " Nobody is notified. Shows only a preview unless --yes is given.",
                "Columns: branch, area, label (or number), start, end; optionally student_id, email, card, name,"
                        + " source_id, status (confirmed, completed, no-show or cancelled), date, created, checked_in."
                        + " Times are the library's local times."
            })
    int importReservations(
            @Mixin TableFiles table,
            @Mixin TableFiles.ImportOptions options,
            @Option(names = "--skip-conflicts", description = "leave out future reservations that break a rule")
                    boolean skipConflicts,
            @Option(names = "--remove-missing", description = "delete the missing reservations in the file's period")
                    boolean removeMissing,
            @Option(
                            names = "--remove-all-missing",
                            description =
                                    "the file is complete: delete the missing reservations outside its period too")
                    boolean removeAllMissing) {
        return table.importTable(
                ImportServiceGrpc.getImportReservationsMethod(),
                options,
                Optional.empty(),
                TableFiles.newDryRunRequest()
                        .setSkipConflicts(skipConflicts)
                        .setRemoveMissing(removeMissing)
                        .setRemoveAllMissing(removeAllMissing));
    }

    @Command(
            name = "export",
            description = "Exports past and future reservations to a new file that can be imported again.")
    int exportReservations(
            @Mixin TableFiles table,
            @Option(names = "--from", paramLabel = "DATE", defaultValue = "", description = "the first local day")
                    String firstDay,
            @Option(names = "--to", paramLabel = "DATE", defaultValue = "", description = "the last local day")
                    String lastDay) {
        return table.exportTable((client, request) -> client.callLong(
                ImportServiceGrpc.getExportReservationsMethod(),
                request.toBuilder().setFirstDay(firstDay).setLastDay(lastDay).build()));
    }

    static int print(Output output, PlaceLookup places, List<Reservation> reservations) {
        output.print(
                () -> formatTable(HEADER, reservations, each -> row(each, places)),
                () -> Json.list(reservations, Json::of));
        return ExitCode.OK.number();
    }

    private static int print(Output output, PlaceLookup places, Reservation reservation) {
        List<String> header = new ArrayList<>(HEADER);
        header.addAll(List.of("MADE", "CHECKED IN"));
        output.print(
                () -> formatTable(header, List.of(reservation), each -> detailedRow(each, places)),
                () -> Json.of(reservation));
        return ExitCode.OK.number();
    }

    /**
     * Formats reservations as a table. Adds the column ROOM ANSWER if any of them includes an answer to the room's
     * question.
     */
    private static String formatTable(
            List<String> header, List<Reservation> all, Function<Reservation, List<String>> row) {
        return all.stream().allMatch(each -> each.getRoomAnswer().isEmpty())
                ? TextTable.of(header, all, row)
                : TextTable.of(
                        append(header, "ROOM ANSWER"), all, each -> append(row.apply(each), each.getRoomAnswer()));
    }

    private static List<String> append(List<String> cells, String lastDay) {
        return Stream.concat(cells.stream(), Stream.of(lastDay)).toList();
    }

    private static List<String> detailedRow(Reservation reservation, PlaceLookup places) {
        List<String> row = new ArrayList<>(row(reservation, places));
        row.add(TimeText.format(reservation.getCreateTime()));
        row.add(reservation.hasCheckInTime() ? TimeText.format(reservation.getCheckInTime()) : "-");
        return row;
    }

    private static List<String> row(Reservation reservation, PlaceLookup places) {
        return List.of(
                Integer.toString(reservation.getId()),
                reservation.getStatus().name().toLowerCase(Locale.ROOT),
                TimeText.format(reservation.getStartTime()),
                TimeText.format(reservation.getEndTime()),
                Integer.toString(reservation.getSeatId()),
                places.branchName(reservation.getBranch()),
                places.areaName(reservation.getBranch(), reservation.getArea()),
                Integer.toString(reservation.getUserId()),
                reservation.getStudentId(),
                reservation.getUserName());
    }
}
