package dlsms.sample;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dlsms.client.ClientSettings;
import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.CreateApiKeyRequest;
import dlsms.wire.v1.CreateCodeRequest;
import dlsms.wire.v1.ImportReport;
import dlsms.wire.v1.ImportRequest;
import dlsms.wire.v1.RedeemCodeRequest;
import dlsms.wire.v1.User;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Calls the public API for the simulated users. Hashing a password takes a node a quarter of a second, so the users
 * sign in gradually. Until a user has signed in, a simulated campus app acts for them with an API key. Not thread-safe.
 */
final class SampleClient implements AutoCloseable {

    private static final Duration SIGN_IN_INTERVAL = Duration.ofSeconds(20);

    /** The status codes of refusals, which occur for example when a real user took the seat first. */
    private static final Set<String> REFUSAL_CODES =
            Set.of("FAILED_PRECONDITION", "ALREADY_EXISTS", "NOT_FOUND", "PERMISSION_DENIED", "INVALID_ARGUMENT");

    private final LibraryClient client;
    private final Supplier<Instant> clock;
    private final Map<String, String> sessionTokens = new HashMap<>(); // tokens by student ID
    private Optional<String> appKey = Optional.empty();
    private Optional<String> currentToken = Optional.empty(); // the token of the current call
    private Instant nextSignInAt;

    /**
     * @param operatorSettings the operator's client settings, whose token is used until the campus app has an API key
     */
    SampleClient(ClientSettings operatorSettings, Supplier<Instant> clock) {
        this.client = new LibraryClient(
                operatorSettings.withToken(() -> currentToken.or(() -> appKey).or(operatorSettings.token())));
        this.clock = clock;
        this.nextSignInAt = clock.get().plus(SIGN_IN_INTERVAL);
    }

    Instant now() {
        return clock.get();
    }

    /** Creates a new API key for the campus app, because staff may have revoked the old key. */
    void renewAppKey() {
        appKey = Optional.empty();
        var request = CreateApiKeyRequest.newBuilder().setName("campus-app").setRole(User.Role.STAFF);
        appKey = Optional.of(call(AccountServiceGrpc.getCreateApiKeyMethod(), request.build())
                .getToken());
    }

    /** @throws ClusterError if the call fails or is refused */
    <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        return client.callLong(method, request);
    }

    ImportReport upload(MethodDescriptor<ImportRequest, ImportReport> method, String table) {
        return call(
                method,
                ImportRequest.newBuilder()
                        .setFile(ByteString.copyFromUtf8(table))
                        .setEncoding("UTF-8")
                        .build());
    }

    /** Calls a method. Returns empty if the call is refused. */
    <Q, A> Optional<A> tryCall(MethodDescriptor<Q, A> method, Q request) {
        try {
            return Optional.of(client.call(method, request));
        } catch (ClusterError e) {
            if (REFUSAL_CODES.contains(e.code())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Calls a method as the given student. Returns empty if the call is refused.
     *
     * @param request builds the request. Its argument is the value for the request's user field: {@code me} if the
     *     student has signed in, otherwise {@code student:ID}
     */
    <Q, A> Optional<A> callAs(String studentId, MethodDescriptor<Q, A> method, Function<String, Q> request) {
        signInIfDue(studentId);
        currentToken = Optional.ofNullable(sessionTokens.get(studentId));
        try {
            return tryCall(method, request.apply(currentToken.isPresent() ? "me" : "student:" + studentId));
        } catch (ClusterError e) {
            if (!e.code().equals("UNAUTHENTICATED") || sessionTokens.remove(studentId) == null) {
                throw e;
            }
        } finally {
            currentToken = Optional.empty();
        }
        return tryCall(method, request.apply("student:" + studentId));
    }

    private void signInIfDue(String studentId) {
        if (sessionTokens.containsKey(studentId) || now().isBefore(nextSignInAt)) {
            return;
        }
        nextSignInAt = now().plus(SIGN_IN_INTERVAL);
        var redeemRequest = RedeemCodeRequest.newBuilder()
                .setStudentId(studentId)
                .setPassword(UUID.randomUUID().toString());
        tryCall(
                        AccountServiceGrpc.getCreateCodeMethod(),
                        CreateCodeRequest.newBuilder()
                                .setUser("student:" + studentId)
                                .build())
                .flatMap(code -> tryCall(
                        AccountServiceGrpc.getRedeemCodeMethod(),
                        redeemRequest.setCode(code.getCode()).build()))
                .ifPresent(newSession -> sessionTokens.put(studentId, newSession.getToken()));
    }

    static Timestamp toTimestamp(Instant moment) {
        return Timestamp.newBuilder().setSeconds(moment.getEpochSecond()).build();
    }

    static Instant toInstant(Timestamp moment) {
        return Instant.ofEpochSecond(moment.getSeconds(), moment.getNanos());
    }

    @Override
    public void close() {
        client.close();
    }
}
