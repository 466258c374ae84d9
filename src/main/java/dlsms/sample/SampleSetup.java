package dlsms.sample;

import dlsms.sample.FloorPlan.Desk;
import dlsms.sample.Room.Building;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.BookingRules;
import dlsms.wire.v1.BookingRulesServiceGrpc;
import dlsms.wire.v1.CreateUserRequest;
import dlsms.wire.v1.GetUserRequest;
import dlsms.wire.v1.ImportReport;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.LibraryServiceGrpc;
import dlsms.wire.v1.PictureServiceGrpc;
import dlsms.wire.v1.SeatServiceGrpc;
import dlsms.wire.v1.SetAreaPictureRequest;
import dlsms.wire.v1.UpdateAreaRequest;
import dlsms.wire.v1.UpdateBranchRequest;
import dlsms.wire.v1.UpdateLibraryRequest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sets up the sample library as staff would: seats, floor plans, opening hours, booking rules and users. Each step is
 * idempotent.
 */
final class SampleSetup {

    private static final String LIBRARIAN_ID = "librarian";

    private final SampleClient client;

    SampleSetup(SampleClient client) {
        this.client = client;
    }

    /**
     * Returns whether the setup has created its last account. A completed setup is not repeated, so later changes by
     * staff are kept.
     */
    boolean isDone() {
        return hasAccount(SampleStudents.studentId(SampleStudents.TOTAL_COUNT - 1));
    }

    boolean hasAccount(String studentId) {
        var request = GetUserRequest.newBuilder().setUser("student:" + studentId);
        return client.tryCall(AccountServiceGrpc.getGetUserMethod(), request.build())
                .isPresent();
    }

    void run(String staffPassword) {
        requireImported(client.upload(ImportServiceGrpc.getImportSeatsMethod(), seatsCsv()));
        Rooms.ALL.forEach(this::configure);
        Rooms.BUILDINGS.forEach(this::configure);
        var groupRules = BookingRules.newBuilder()
                .setBranch(Rooms.LEARNING_COMMONS.branch())
                .setArea(Rooms.LEARNING_COMMONS.area())
                .setSeatsAtATimeMax(4);
        client.call(BookingRulesServiceGrpc.getSetBookingRulesMethod(), groupRules.build());
        requireImported(client.upload(ImportServiceGrpc.getImportOpeningHoursMethod(), hoursCsv(Rooms.CITY_CAMPUS)));
        client.call(
                LibraryServiceGrpc.getUpdateLibraryMethod(),
                UpdateLibraryRequest.newBuilder()
                        .setName("Lakeside University Library")
                        .build());
        var librarian =
                CreateUserRequest.newBuilder().setStudentId(LIBRARIAN_ID).setName("Lena Hartmann");
        client.tryCall(
                AccountServiceGrpc.getCreateUserMethod(),
                librarian.setPassword(staffPassword).build());
        requireImported(client.upload(ImportServiceGrpc.getImportUsersMethod(), SampleStudents.toCsv()));
    }

    private static void requireImported(ImportReport report) {
        if (!report.getDone()) {
            throw new IllegalStateException("a table of the sample library is refused: "
                    + report.getProblems(0).getText());
        }
    }

    private static String seatsCsv() {
        String header = "branch,area,label,plan_x,plan_y,people,note,"
                + "power,monitor,accessible,standing,window,quiet,group_room,closed\n";
        return Rooms.ALL.stream()
                .flatMap(room -> new FloorPlan(room).parseDesks().stream().map(desk -> toCsvRow(room, desk)))
                .collect(Collectors.joining("\n", header, "\n"));
    }

    private static String toCsvRow(Room room, Desk desk) {
        boolean isGroupRoom = desk.capacity() > 1;
        String note = desk.isClosed() ? "Closed until the new screen is fitted." : "";
        return Stream.<Object>of(
                        room.branch(),
                        room.area(),
                        desk.label(),
                        desk.x(),
                        desk.y(),
                        desk.capacity(),
                        note,
                        desk.kind() != 'o',
                        desk.kind() == 'm' || desk.capacity() > 4,
                        desk.kind() == 'a',
                        desk.kind() == 's',
                        desk.isAtWindow(),
                        room.occupancy().isQuiet(),
                        isGroupRoom,
                        desk.isClosed())
                .map(String::valueOf)
                .collect(Collectors.joining(","));
    }

    private static String hoursCsv(Building building) {
        String branch = building.name().english();
        return "branch,day,opens,closes\n"
                + branch + ",Mo-Fr," + building.openingHour(false) + ":00," + building.closingHour(false) + ":00\n"
                + branch + ",Sa-Su," + building.openingHour(true) + ":00," + building.closingHour(true) + ":00\n";
    }

    private void configure(Building building) {
        String branch = building.name().english();
        var request = UpdateBranchRequest.newBuilder()
                .setBranch(branch)
                .putAllNames(building.name().translations())
                .setContact("desk@library.example");
        client.call(SeatServiceGrpc.getUpdateBranchMethod(), request.build());
        var rules = BookingRules.newBuilder()
                .setBranch(branch)
                .setMinutesMax(480)
                .setCheckInEarlyMinutes(15)
                .setHoldMinutes(5);
        client.call(BookingRulesServiceGrpc.getSetBookingRulesMethod(), rules.build());
    }

    private void configure(Room room) {
        var plan = new FloorPlan(room);
        var request = UpdateAreaRequest.newBuilder()
                .setBranch(room.branch())
                .setArea(room.area())
                .putAllNames(room.name().translations())
                .setFloor(room.floor())
                .setPlan(plan.parseShapes());
        client.call(SeatServiceGrpc.getUpdateAreaMethod(), request.build());
        plan.picture()
                .ifPresent(file -> client.call(
                        PictureServiceGrpc.getSetAreaPictureMethod(),
                        SetAreaPictureRequest.newBuilder()
                                .setBranch(room.branch())
                                .setArea(room.area())
                                .setContent(file)
                                .build()));
    }
}
