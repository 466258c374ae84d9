package dlsms.original;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.Tokens;
import dlsms.service.grpc.Caller;
import dlsms.service.grpc.GrpcTestNode;
import dlsms.service.grpc.RefusedCall;
import dlsms.wire.library.AddStaffRequest;
import dlsms.wire.library.BackupRequest;
import dlsms.wire.library.GetBranchesRequest;
import dlsms.wire.library.GetStatusRequest;
import dlsms.wire.library.GetUserReservationsRequest;
import dlsms.wire.library.LoginRequest;
import dlsms.wire.library.LoginResponse;
import dlsms.wire.library.RegisterRequest;
import dlsms.wire.library.RegisterResponse;
import dlsms.wire.library.VerifyRequest;
import dlsms.wire.library.VerifyResponse;
import io.grpc.Status.Code;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthServiceTest {

    private static GrpcTestNode loopback;

    @BeforeAll
    static void start(@TempDir Path folder) {
        loopback = GrpcTestNode.withSampleData(folder);
    }

    @AfterAll
    static void stop() {
        loopback.close();
    }

    @Test
    void loginReturnsATokenForTheUsersOwnData() {
        LoginResponse alice = login("S2021001", "password123");

        assertThat(alice.getUserId()).isEqualTo(1);
        assertThat(alice.getStudentId()).isEqualTo("S2021001");
        assertThat(alice.getName()).isEqualTo("Alice Johnson");
        var request = GetUserReservationsRequest.newBuilder().setUserId(1).build();
        assertThat(loopback.anonymous()
                        .withToken(alice.getToken())
                        .reservations()
                        .getUserReservations(request))
                .isNotNull();
    }

    @Test
    void wrongPasswordAndUnknownIdGetTheSameError() {
        RefusedCall.of(() -> login("S2021001", "password124"))
                .assertMatches(Code.UNAUTHENTICATED, "CREDENTIALS_WRONG", "Invalid credentials");
        RefusedCall.of(() -> login("S9999999", "password123"))
                .assertMatches(Code.UNAUTHENTICATED, "CREDENTIALS_WRONG", "Invalid credentials");
        RefusedCall.of(() -> login("", ""))
                .assertMatches(Code.UNAUTHENTICATED, "CREDENTIALS_WRONG", "Invalid credentials");
    }

    @Test
    void loginNormalizesTheTypedIdAndPassword() {
        for (String typed : List.of("s2021001", "S2021001 ", "\uff332021001", "\ufeffS2021001")) {
            assertThat(login(typed, "password123").getUserId()).as(typed).isEqualTo(1);
        }
        assertThat(login("S2021001", "\uff50assword123 ").getUserId()).isEqualTo(1);
        RefusedCall.of(() -> login("S2021001", "PASSWORD123"))
                .assertMatches(Code.UNAUTHENTICATED, "CREDENTIALS_WRONG", "Invalid credentials");
    }

    @Test
    void registrationReturnsAValidToken() {
        RegisterResponse carol = register("S3000001", "correct horse", "Carol", "");

        assertThat(carol.getUserId()).isGreaterThan(10);
        assertThat(carol.getName()).isEqualTo("Carol");
        assertThat(verify(carol.getToken()))
                .isEqualTo(VerifyResponse.newBuilder()
                        .setValid(true)
                        .setUserId(carol.getUserId())
                        .setStudentId("S3000001")
                        .build());
        assertThat(login("S3000001", "correct horse").getUserId()).isEqualTo(carol.getUserId());
        RefusedCall.of(() -> register("S3000001", "correct horse", "Carol", ""))
                .assertMatches(Code.ALREADY_EXISTS, "STUDENT_ID_TAKEN", "Student ID already exists");
    }

    @Test
    void repeatedRegistrationRunsOnlyOnce() {
        RegisterResponse first = register("S3000002", "correct horse", "Dave", "registration-1");
        RegisterResponse again = register("S3000002", "correct horse", "Dave", "registration-1");

        assertThat(again.getUserId()).isEqualTo(first.getUserId());
        assertThat(RefusedCall.of(() -> register("S3000002", "another horse", "Dave", "registration-1")))
                .extracting(RefusedCall::code, RefusedCall::reason)
                .containsExactly(Code.ALREADY_EXISTS, "REQUEST_ID_REUSED");
    }

    @Test
    void invalidRegistrationIsRefused() {
        assertThat(RefusedCall.of(() -> register("", "correct horse", "Eve", "")))
                .extracting(RefusedCall::code, refusal -> refusal.details().get("field"))
                .containsExactly(Code.INVALID_ARGUMENT, "student_id");
        assertThat(RefusedCall.of(() -> register("S3000003", "correct horse", " ", "")))
                .extracting(RefusedCall::code, refusal -> refusal.details().get("field"))
                .containsExactly(Code.INVALID_ARGUMENT, "name");
        assertThat(RefusedCall.of(() -> register("S3000003", "1234567", "Eve", "")))
                .extracting(RefusedCall::code, refusal -> refusal.details().get("field"))
                .containsExactly(Code.INVALID_ARGUMENT, "password");
        assertThat(RefusedCall.of(() -> register("S3000003", "", "Eve", "")).code())
                .isEqualTo(Code.INVALID_ARGUMENT);
        assertThat(RefusedCall.of(() -> register("S3000003", "x".repeat(73), "Eve", ""))
                        .text())
                .contains("72");
    }

    @Test
    void verifyReportsInvalidTokensWithoutAnError() {
        assertThat(verify("")).isEqualTo(VerifyResponse.getDefaultInstance());
        assertThat(verify("a.b.c")).isEqualTo(VerifyResponse.getDefaultInstance());
        assertThat(verify("x".repeat(1 << 20)).getValid()).isFalse();
    }

    @Test
    void missingExpiredOrForgedTokenIsRefused() {
        var branches = GetBranchesRequest.getDefaultInstance();
        String good = loopback.tokens
                .issue(new Actor(new UserId(1), Role.STUDENT, ""), "S2021001")
                .orElseThrow();
        var old = new Tokens(
                loopback.testNode.secrets(), () -> loopback.testNode.clock.now().minus(Duration.ofHours(25)));
        String expired =
                old.issue(new Actor(new UserId(1), Role.STUDENT, ""), "").orElseThrow();
        var other = new Tokens(() -> List.of(new byte[32]), loopback.testNode.clock::now);
        String forged =
                other.issue(new Actor(new UserId(1), Role.STAFF, ""), "").orElseThrow();

        RefusedCall.of(() -> loopback.anonymous().seats().getBranches(branches))
                .assertMatches(Code.UNAUTHENTICATED, "TOKEN_REQUIRED", "Authentication token required");
        RefusedCall.of(() -> loopback.anonymous().withToken(expired).seats().getBranches(branches))
                .assertMatches(Code.UNAUTHENTICATED, "TOKEN_EXPIRED", "Token expired");
        RefusedCall.of(() -> loopback.anonymous().withToken(forged).seats().getBranches(branches))
                .assertMatches(Code.UNAUTHENTICATED, "TOKEN_INVALID", "Invalid token");
        RefusedCall.of(() -> loopback.anonymous()
                        .with("authorization", "Basic " + good)
                        .seats()
                        .getBranches(branches))
                .assertMatches(Code.UNAUTHENTICATED, "TOKEN_INVALID", "Invalid token");
        assertThat(loopback.anonymous()
                        .with("authorization", "bearer  " + good)
                        .seats()
                        .getBranches(branches))
                .isNotNull();
    }

    @Test
    void storedRoleOverridesTheRoleInTheToken() {
        var status = GetStatusRequest.getDefaultInstance();
        int desk = loopback.staff()
                .operator()
                .addStaff(AddStaffRequest.newBuilder()
                        .setStudentId("desk")
                        .setPassword("correct horse")
                        .setName("Desk")
                        .build())
                .getUserId();

        RefusedCall.of(() ->
                        withToken(GrpcTestNode.ALICE, Role.STAFF).operator().getStatus(status))
                .assertMatches(Code.PERMISSION_DENIED, "NOT_ALLOWED", "Not allowed for this user");
        assertThat(withToken(desk, Role.STUDENT).operator().getStatus(status)).isNotNull();
        // A staff account that this node has not applied yet: the token's role is used.
        assertThat(withToken(desk + 1_000, Role.STAFF).operator().getStatus(status))
                .isNotNull();
    }

    private static Caller withToken(int user, Role role) {
        var actor = new Actor(new UserId(user), role, "");
        return loopback.anonymous().withToken(loopback.tokens.issue(actor, "").orElseThrow());
    }

    @Test
    void originalMethodsAreServedWithoutATokenIfConfigured(@TempDir Path folder) {
        try (var open = GrpcTestNode.allowingUnauthenticated(folder)) {
            var branches = GetBranchesRequest.getDefaultInstance();

            assertThat(open.anonymous().seats().getBranches(branches).getBranchesList())
                    .hasSize(3);
            assertThat(open.anonymous()
                            .reservations()
                            .getUserReservations(GetUserReservationsRequest.newBuilder()
                                    .setUserId(1)
                                    .build()))
                    .isNotNull();
            RefusedCall.of(() -> open.anonymous().withToken("a.b.c").seats().getBranches(branches))
                    .assertMatches(Code.UNAUTHENTICATED, "TOKEN_INVALID", "Invalid token");
            RefusedCall.of(() -> open.anonymous().operator().addStaff(AddStaffRequest.getDefaultInstance()))
                    .assertMatches(Code.UNAUTHENTICATED, "TOKEN_REQUIRED", "Authentication token required");
            RefusedCall.of(() -> open.anonymous()
                            .operator()
                            .backup(BackupRequest.getDefaultInstance())
                            .next())
                    .assertMatches(Code.UNAUTHENTICATED, "TOKEN_REQUIRED", "Authentication token required");
        }
    }

    private static LoginResponse login(String studentId, String password) {
        return loopback.anonymous()
                .auth()
                .login(LoginRequest.newBuilder()
                        .setStudentId(studentId)
                        .setPassword(password)
                        .build());
    }

    private static RegisterResponse register(String studentId, String password, String name, String requestId) {
        return loopback.anonymous()
                .auth()
                .register(RegisterRequest.newBuilder()
                        .setStudentId(studentId)
                        .setPassword(password)
                        .setName(name)
                        .setRequestId(requestId)
                        .build());
    }

    private static VerifyResponse verify(String token) {
        return loopback.anonymous()
                .auth()
                .verify(VerifyRequest.newBuilder().setToken(token).build());
    }
}
