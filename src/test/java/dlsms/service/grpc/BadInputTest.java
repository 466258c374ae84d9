package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.wire.library.AddToWaitlistRequest;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.CheckInRequest;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.GetReservationRequest;
import dlsms.wire.library.GetStatusRequest;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.NotifyUsersRequest;
import dlsms.wire.library.OperationRequest;
import dlsms.wire.library.RegisterRequest;
import dlsms.wire.library.RemoveFromWaitlistRequest;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.CreateApiKeyRequest;
import dlsms.wire.v1.CreateDeviceKeyRequest;
import dlsms.wire.v1.ListReservationsRequest;
import dlsms.wire.v1.MessageServiceGrpc;
import dlsms.wire.v1.PresenceServiceGrpc;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.SeatServiceGrpc;
import dlsms.wire.v1.UpdateAreaRequest;
import dlsms.wire.v1.UpdateMessageSettingsRequest;
import dlsms.wire.v1.UpdateUserRequest;
import io.grpc.Status.Code;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that invalid gRPC input is refused with a helpful error, and leaves the node working and its state unchanged.
 */
class BadInputTest {

    private static final int SEAT = 3;
    private static final int[] UNKNOWN_IDS = {0, -1, 999_999, Integer.MAX_VALUE, Integer.MIN_VALUE};

    private static GrpcTestNode loopback;
    private static RelativeTimes moments;
    private static Caller alice;
    private static Caller staff;

    private GetStatusResponse before;

    @BeforeAll
    static void start(@TempDir Path folder) {
        loopback = GrpcTestNode.withSampleData(folder);
        moments = RelativeTimes.now(loopback.testNode.clock);
        alice = loopback.student(GrpcTestNode.ALICE);
        staff = loopback.staff();
        alice.reservations().createReservation(request(moments.inHours(1), moments.inHours(2)));
    }

    @AfterAll
    static void stop() {
        loopback.close();
    }

    @BeforeEach
    void recordStatus() {
        before = status();
    }

    @AfterEach
    void assertWorkingAndUnchanged() {
        GetStatusResponse after = status();

        assertThat(after.getStateHash()).isEqualTo(before.getStateHash());
        assertThat(after.getRole()).isEqualTo("leader");
        assertThat(staff.operations()
                        .submitOperation(OperationRequest.getDefaultInstance())
                        .getSuccess())
                .isTrue();
    }

    @Test
    void overlongNamesAreRefused() {
        RefusedCall name = refused(register("S4000001", "correct horse", "n".repeat(1 << 20)));
        assertThat(name.code()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(name.text()).contains("name").contains("200");
        assertThat(name.details()).containsEntry("field", "name").containsEntry("limit", "200");

        RefusedCall id = refused(register("s".repeat(65), "correct horse", "Eve"));
        assertThat(id.code()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(id.text()).contains("student_id").contains("64");
    }

    @Test
    void unknownEnumValuesAreRefused() {
        var messages = MessageServiceGrpc.newBlockingStub(alice.channel());
        var settings = UpdateMessageSettingsRequest.newBuilder().setUser("me");
        settings.addChoicesBuilder().setTopicValue(999);
        assertBadValue("needs a topic", () -> messages.updateMessageSettings(settings.build()));

        var reservations = ReservationServiceGrpc.newBlockingStub(alice.channel());
        var filter = ListReservationsRequest.newBuilder().setUser("me").addStatusesValue(999);
        assertBadValue("unknown status", () -> reservations.listReservations(filter.build()));

        var seats = SeatServiceGrpc.newBlockingStub(staff.channel());
        var area = UpdateAreaRequest.newBuilder().setBranch("Main Library").setArea("Silent Study Zone");
        area.getPlanBuilder().addShapesBuilder().setKindValue(999);
        assertBadValue("unknown kind", () -> seats.updateArea(area.build()));

        var accounts = AccountServiceGrpc.newBlockingStub(staff.channel());
        var user = UpdateUserRequest.newBuilder().setUser("2");
        user.getStaffOfBuilder().addBranches("Main Library").setRoleValue(999);
        assertBadValue("unknown role", () -> accounts.updateUser(user.build()));
        var key = CreateApiKeyRequest.newBuilder().setName("kiosk").setStaffOf(user.getStaffOf());
        assertBadValue("unknown role", () -> accounts.createApiKey(key.build()));

        var presence = PresenceServiceGrpc.newBlockingStub(staff.channel());
        var device =
                CreateDeviceKeyRequest.newBuilder().setBranch("Main Library").setKindValue(999);
        assertBadValue("DOOR, CALENDAR, CALENDAR_WITH_NAMES", () -> presence.createDeviceKey(device.build()));
    }

    private static void assertBadValue(String text, Runnable call) {
        RefusedCall refusal = RefusedCall.of(call::run);
        assertThat(refusal.code()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(refusal.text()).contains(text);
    }

    @Test
    void fiveMegabyteOperationIsRefused() {
        RefusedCall refusal = RefusedCall.of(() -> staff.operations()
                .submitOperation(OperationRequest.newBuilder()
                        .setOperation("x".repeat(5 << 20))
                        .build()));

        assertThat(refusal.code()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(refusal.text()).contains("operation").contains("65536");
    }

    @Test
    void requestAboveTheSizeLimitIsRefused() {
        assertThat(RefusedCall.codeOf(() -> staff.operations()
                        .submitOperation(OperationRequest.newBuilder()
                                .setOperation("x".repeat(9 << 20))
                                .build())))
                .isEqualTo(Code.RESOURCE_EXHAUSTED);
    }

    @Test
    void controlCharactersAreRefused() {
        for (String name : List.of("Eve\0", "Eve\n", "\u001b[31mEve", "Eve\u0085", "Eve\u2028")) {
            RefusedCall refusal = refused(register("S4000002", "correct horse", name));
            assertThat(refusal.code()).isEqualTo(Code.INVALID_ARGUMENT);
            assertThat(refusal.text()).contains("control characters");
        }
        assertThat(refused(register("S4\t", "correct horse", "Eve")).code()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(refused(register("S4000002", "correct\0horse", "Eve")).code())
                .isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(RefusedCall.of(() -> staff.operations()
                                .submitOperation(OperationRequest.newBuilder()
                                        .setOperation("bell\u0007")
                                        .build()))
                        .code())
                .isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(RefusedCall.of(() -> staff.waitlist()
                                .notifyUsers(NotifyUsersRequest.newBuilder()
                                        .setSeatId(SEAT)
                                        .setMessage("m".repeat(1_001))
                                        .build()))
                        .text())
                .contains("1000");
    }

    @Test
    void invalidTimesAreRefused() {
        for (String time : List.of(
                "",
                "now",
                "null",
                "2026-13-01T00:00:00",
                "2026-02-30T10:00:00",
                "2026-11-22T25:00:00",
                "22.11.2026 10:00",
                "1763805600",
                "2026-11-22T10:00:00+99:00",
                "12026-11-22T10:00:00",
                "x".repeat(1 << 20))) {
            RefusedCall refusal = reserve(time, moments.inHours(4));
            assertThat(refusal.code()).as(time).isEqualTo(Code.INVALID_ARGUMENT);
            assertThat(refusal.reason()).isEqualTo("BAD_TIME");
            assertThat(refusal.text()).contains("start_time").hasSizeLessThan(200);
            assertThat(reserve(moments.inHours(3), time).details()).containsEntry("field", "end_time");
        }
    }

    @Test
    void impossibleTimeSlotsAreRefused() {
        assertThat(reserve("9999-12-31 23:00:00", "9999-12-31 23:59:59"))
                .extracting(RefusedCall::code, RefusedCall::reason)
                .containsExactly(Code.FAILED_PRECONDITION, "TOO_FAR_AHEAD");
        assertThat(reserve(moments.inHours(4), moments.inHours(3)).reason()).isEqualTo("END_NOT_AFTER_START");
        assertThat(reserve(moments.inHours(4), moments.inHours(4)).reason()).isEqualTo("END_NOT_AFTER_START");
        assertThat(reserve(moments.inHours(4), "9999-12-31 23:59:59").reason()).isEqualTo("TOO_LONG");
        assertThat(reserve(moments.inHours(4), moments.inMinutes(28 * 60 + 1)))
                .extracting(RefusedCall::code, RefusedCall::reason)
                .containsExactly(Code.FAILED_PRECONDITION, "TOO_LONG");
        assertThat(reserve("0001-01-01 00:00:00", "0001-01-01 01:00:00").reason())
                .isEqualTo("ALREADY_OVER");
    }

    @Test
    void unknownIdsReturnNotFound() {
        for (int id : UNKNOWN_IDS) {
            assertThat(codeOf(() -> alice.reservations()
                            .getReservation(GetReservationRequest.newBuilder()
                                    .setReservationId(id)
                                    .build())))
                    .isEqualTo(Code.NOT_FOUND);
            assertThat(codeOf(() -> alice.reservations()
                            .checkIn(CheckInRequest.newBuilder()
                                    .setReservationId(id)
                                    .build())))
                    .isEqualTo(Code.NOT_FOUND);
            assertThat(codeOf(() -> alice.reservations()
                            .cancelReservation(CancelReservationRequest.newBuilder()
                                    .setReservationId(id)
                                    .build())))
                    .isEqualTo(Code.NOT_FOUND);
            assertThat(codeOf(() -> alice.waitlist()
                            .removeFromWaitlist(RemoveFromWaitlistRequest.newBuilder()
                                    .setWaitlistId(id)
                                    .build())))
                    .isEqualTo(Code.NOT_FOUND);
            assertThat(codeOf(() -> staff.waitlist()
                            .notifyUsers(NotifyUsersRequest.newBuilder()
                                    .setSeatId(id)
                                    .build())))
                    .isEqualTo(Code.NOT_FOUND);
        }
    }

    @Test
    void unknownUsersAndSeatsAreRefused() {
        for (int id : UNKNOWN_IDS) {
            var reserve = request(moments.inHours(3), moments.inHours(4)).toBuilder();
            assertThat(codeOf(() -> alice.reservations()
                            .createReservation(reserve.clone().setSeatId(id).build())))
                    .isEqualTo(Code.NOT_FOUND);
            assertThat(codeOf(() -> staff.reservations()
                            .createReservation(reserve.clone().setUserId(id).build())))
                    .isEqualTo(Code.FAILED_PRECONDITION);
            assertThat(codeOf(() -> staff.waitlist()
                            .addToWaitlist(AddToWaitlistRequest.newBuilder()
                                    .setUserId(id)
                                    .setSeatId(SEAT)
                                    .build())))
                    .isEqualTo(Code.FAILED_PRECONDITION);
        }
    }

    @Test
    void emptyRequestsAreRefused() {
        assertThat(codeOf(() -> alice.reservations()
                        .createReservation(CreateReservationRequest.newBuilder()
                                .setUserId(GrpcTestNode.ALICE)
                                .build())))
                .isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(refused(RegisterRequest.getDefaultInstance()).code()).isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(codeOf(() -> alice.waitlist()
                        .addToWaitlist(AddToWaitlistRequest.newBuilder()
                                .setUserId(GrpcTestNode.ALICE)
                                .build())))
                .isEqualTo(Code.INVALID_ARGUMENT);
    }

    @Test
    void invalidOrReusedRequestIdIsRefused() {
        var cancel = CancelReservationRequest.newBuilder().setReservationId(999_999);
        for (String requestId : List.of("r".repeat(65), "line\nbreak")) {
            assertThat(RefusedCall.of(() -> alice.reservations()
                            .cancelReservation(cancel.setRequestId(requestId).build())))
                    .extracting(RefusedCall::code, refusal -> refusal.details().get("field"))
                    .containsExactly(Code.INVALID_ARGUMENT, "request_id");
        }
        assertThat(codeOf(() -> alice.reservations()
                        .cancelReservation(cancel.setRequestId("twice").build())))
                .isEqualTo(Code.NOT_FOUND);
        assertThat(RefusedCall.of(() -> alice.reservations()
                        .checkIn(CheckInRequest.newBuilder()
                                .setReservationId(999_999)
                                .setRequestId("twice")
                                .build())))
                .extracting(RefusedCall::code, RefusedCall::reason)
                .containsExactly(Code.ALREADY_EXISTS, "REQUEST_ID_REUSED");
    }

    private static Code codeOf(Runnable call) {
        return RefusedCall.of(call).code();
    }

    private static RefusedCall reserve(String start, String end) {
        return RefusedCall.of(() -> alice.reservations().createReservation(request(start, end)));
    }

    private static CreateReservationRequest request(String start, String end) {
        return CreateReservationRequest.newBuilder()
                .setUserId(GrpcTestNode.ALICE)
                .setSeatId(SEAT)
                .setStartTime(start)
                .setEndTime(end)
                .build();
    }

    private static RegisterRequest register(String studentId, String password, String name) {
        return RegisterRequest.newBuilder()
                .setStudentId(studentId)
                .setPassword(password)
                .setName(name)
                .build();
    }

    private static RefusedCall refused(RegisterRequest request) {
        return RefusedCall.of(() -> loopback.anonymous().auth().register(request));
    }

    private static GetStatusResponse status() {
        return staff.operator()
                .getStatus(GetStatusRequest.newBuilder().setWithStateHash(true).build());
    }
}
