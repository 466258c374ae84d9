package dlsms.original;

import dlsms.feature.account.Accounts;
import dlsms.feature.account.LogIns;
import dlsms.service.Result;
import dlsms.service.grpc.Replies;
import dlsms.wire.library.AuthServiceGrpc;
import dlsms.wire.library.LoginRequest;
import dlsms.wire.library.LoginResponse;
import dlsms.wire.library.RegisterRequest;
import dlsms.wire.library.RegisterResponse;
import dlsms.wire.library.VerifyRequest;
import dlsms.wire.library.VerifyResponse;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** Implements the original system's {@code library.AuthService}. */
final class AuthEndpoint extends AuthServiceGrpc.AuthServiceImplBase {

    private final LogIns logIns;

    AuthEndpoint(LogIns logIns) {
        this.logIns = logIns;
    }

    @Override
    public void login(LoginRequest request, StreamObserver<LoginResponse> to) {
        Replies.send(
                to,
                incoming ->
                        logIns.logIn(incoming.read(), incoming.origin(), request.getStudentId(), request.getPassword()),
                known -> LoginResponse.newBuilder()
                        .setToken(known.token())
                        .setUserId(known.user().id().value())
                        .setStudentId(known.user().studentId())
                        .setName(known.user().name())
                        .build());
    }

    @Override
    public void register(RegisterRequest request, StreamObserver<RegisterResponse> to) {
        var registration = new Accounts.Registration(request.getStudentId(), request.getName(), request.getPassword());
        Replies.send(
                to,
                incoming -> logIns.register(incoming.call(request.getRequestId()), incoming.origin(), registration),
                known -> RegisterResponse.newBuilder()
                        .setToken(known.token())
                        .setUserId(known.user().id().value())
                        .setStudentId(known.user().studentId())
                        .setName(known.user().name())
                        .build());
    }

    @Override
    public void verify(VerifyRequest request, StreamObserver<VerifyResponse> to) {
        Replies.send(
                to,
                incoming -> CompletableFuture.completedFuture(Result.ok(logIns.verify(request.getToken()))),
                found -> {
                    var response = VerifyResponse.newBuilder().setValid(found.isPresent());
                    found.ifPresent(valid ->
                            response.setUserId(valid.actor().user().value()).setStudentId(valid.studentId()));
                    return response.build();
                });
    }
}
