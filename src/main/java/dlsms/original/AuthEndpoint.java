package dlsms.original;

import dlsms.feature.account.Accounts;
import dlsms.feature.account.SignInFlow;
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

    private final SignInFlow logIns;

    AuthEndpoint(SignInFlow logIns) {
        this.logIns = logIns;
    }

    @Override
    public void login(LoginRequest request, StreamObserver<LoginResponse> observer) {
        Replies.send(
                observer,
                context ->
                        logIns.signIn(context.read(), context.origin(), request.getStudentId(), request.getPassword()),
                signedIn -> LoginResponse.newBuilder()
                        .setToken(signedIn.token())
                        .setUserId(signedIn.user().id().value())
                        .setStudentId(signedIn.user().studentId())
                        .setName(signedIn.user().name())
                        .build());
    }

    @Override
    public void register(RegisterRequest request, StreamObserver<RegisterResponse> observer) {
        var registration = new Accounts.Registration(request.getStudentId(), request.getName(), request.getPassword());
        Replies.send(
                observer,
                context -> logIns.register(context.call(request.getRequestId()), context.origin(), registration),
                signedIn -> RegisterResponse.newBuilder()
                        .setToken(signedIn.token())
                        .setUserId(signedIn.user().id().value())
                        .setStudentId(signedIn.user().studentId())
                        .setName(signedIn.user().name())
                        .build());
    }

    @Override
    public void verify(VerifyRequest request, StreamObserver<VerifyResponse> observer) {
        Replies.send(
                observer,
                context -> CompletableFuture.completedFuture(Result.ok(logIns.verify(request.getToken()))),
                found -> {
                    var response = VerifyResponse.newBuilder().setValid(found.isPresent());
                    found.ifPresent(valid ->
                            response.setUserId(valid.actor().user().value()).setStudentId(valid.studentId()));
                    return response.build();
                });
    }
}
