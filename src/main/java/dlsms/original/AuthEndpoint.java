package dlsms.original;

import dlsms.feature.account.Accounts;
import dlsms.feature.account.SignInFlow;
import dlsms.service.grpc.Replies;
import dlsms.wire.library.AuthServiceGrpc;
import dlsms.wire.library.LoginRequest;
import dlsms.wire.library.LoginResponse;
import dlsms.wire.library.RegisterRequest;
import dlsms.wire.library.RegisterResponse;
import dlsms.wire.library.VerifyRequest;
import dlsms.wire.library.VerifyResponse;
import io.grpc.stub.StreamObserver;

/** Implements the original system's {@code library.AuthService}. */
final class AuthEndpoint extends AuthServiceGrpc.AuthServiceImplBase {

    private final SignInFlow signInFlow;

    AuthEndpoint(SignInFlow signInFlow) {
        this.signInFlow = signInFlow;
    }

    @Override
    public void login(LoginRequest request, StreamObserver<LoginResponse> observer) {
        Replies.send(observer, context -> {
            SignInFlow.UserSession session =
                    signInFlow.signIn(context.read(), context.origin(), request.getStudentId(), request.getPassword());
            return LoginResponse.newBuilder()
                    .setToken(session.token())
                    .setUserId(session.user().id().value())
                    .setStudentId(session.user().studentId())
                    .setName(session.user().name())
                    .build();
        });
    }

    @Override
    public void register(RegisterRequest request, StreamObserver<RegisterResponse> observer) {
        var registration = new Accounts.Registration(request.getStudentId(), request.getName(), request.getPassword());
        Replies.send(observer, context -> {
            SignInFlow.UserSession session =
                    signInFlow.register(context.call(request.getRequestId()), context.origin(), registration);
            return RegisterResponse.newBuilder()
                    .setToken(session.token())
                    .setUserId(session.user().id().value())
                    .setStudentId(session.user().studentId())
                    .setName(session.user().name())
                    .build();
        });
    }

    @Override
    public void verify(VerifyRequest request, StreamObserver<VerifyResponse> observer) {
        Replies.send(observer, _ -> {
            var verifiedToken = signInFlow.verifyToken(request.getToken());
            var response = VerifyResponse.newBuilder().setValid(verifiedToken.isPresent());
            verifiedToken.ifPresent(
                    claims -> response.setUserId(claims.actor().user().value()).setStudentId(claims.studentId()));
            return response.build();
        });
    }
}
