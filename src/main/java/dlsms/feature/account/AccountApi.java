package dlsms.feature.account;

import com.google.protobuf.Empty;
import dlsms.core.codec.NamedFieldCodec;
import dlsms.core.seat.Penalties;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.StaffRole;
import dlsms.core.seat.value.UserId;
import dlsms.integration.auth.PasswordUse;
import dlsms.integration.auth.QrCodes;
import dlsms.integration.auth.StrictMode;
import dlsms.service.Call;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.service.Sessions;
import dlsms.service.grpc.CallContext;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Masks;
import dlsms.service.grpc.Page;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.ApiKey;
import dlsms.wire.v1.BeginSecondFactorRequest;
import dlsms.wire.v1.Branches;
import dlsms.wire.v1.CreateApiKeyRequest;
import dlsms.wire.v1.CreateCodeRequest;
import dlsms.wire.v1.CreateSessionRequest;
import dlsms.wire.v1.CreateUserRequest;
import dlsms.wire.v1.DeleteSessionRequest;
import dlsms.wire.v1.EraseUserRequest;
import dlsms.wire.v1.GetSessionRequest;
import dlsms.wire.v1.GetSignInWaysRequest;
import dlsms.wire.v1.GetUserRequest;
import dlsms.wire.v1.ListUsersRequest;
import dlsms.wire.v1.ListUsersResponse;
import dlsms.wire.v1.OneTimeCode;
import dlsms.wire.v1.RedeemCodeRequest;
import dlsms.wire.v1.RegisterRequest;
import dlsms.wire.v1.RemoveSecondFactorRequest;
import dlsms.wire.v1.RequestPasswordResetRequest;
import dlsms.wire.v1.SecondFactorSetup;
import dlsms.wire.v1.Session;
import dlsms.wire.v1.SetPasswordRequest;
import dlsms.wire.v1.SignInWays;
import dlsms.wire.v1.SignOutEverywhereRequest;
import dlsms.wire.v1.UpdateUserRequest;
import dlsms.wire.v1.User;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Implements the gRPC service dlsms.v1.AccountService. */
public final class AccountApi extends AccountServiceGrpc.AccountServiceImplBase {

    private static final int PAGE_DEFAULT = 100;
    private static final int PAGE_MAX = 1_000;

    private final LogIns logIns;
    private final Sessions sessions;
    private final Accounts accounts;
    private final ApiKeys keys;
    private final PasswordResets resets;

    public AccountApi(Access access, PasswordResets resets) {
        this.resets = resets;
        this.keys = new ApiKeys(access);
        this.logIns = access.logIns();
        this.sessions = access.guard().sessions();
        this.accounts = access.accounts();
    }

    @Override
    public void createSession(CreateSessionRequest request, StreamObserver<Session> to) {
        if (!request.getRenewToken().isEmpty()) {
            Replies.send(
                    to,
                    incoming -> logIns.renew(incoming.read(), request.getRenewToken()),
                    known -> session(known, false));
            return;
        }
        Replies.send(
                to,
                incoming -> request.getIdToken().isEmpty()
                        ? logIns.logIn(
                                incoming.read(),
                                incoming.origin(),
                                request.getStudentId(),
                                request.getPassword(),
                                new SecondFactors.Entered(
                                        request.getSecondFactorCode(), request.getSecondFactorSetupId()))
                        : logIns.logInAtUniversity(
                                incoming.read(),
                                incoming.origin(),
                                request.getIdToken(),
                                request.getPassword(),
                                request.getSecondFactorCode()),
                known -> session(known, request.getStaySignedIn()));
    }

    @Override
    public void getSignInWays(GetSignInWaysRequest request, StreamObserver<SignInWays> to) {
        PasswordUse passwords = logIns.signInMethods().passwords();
        List<String> universityPages = logIns.signInMethods().universityPages();
        var ways = SignInWays.newBuilder()
                .setUniversity(!universityPages.isEmpty())
                .addAllUniversityPages(universityPages)
                .setDirectory(logIns.signInMethods().directory().isPresent())
                .setPasswords(passwords != PasswordUse.NOBODY)
                .setRegistration(passwords == PasswordUse.EVERYBODY)
                .setStaySignedInDays(sessions.stayDays())
                .setPasswordReset(resets.unavailable().isEmpty())
                .setNeedsFirstAccount(accounts.lacksStaff());
        if (logIns.signInMethods().isStrict()) {
            ways.setStrict(true);
        }
        to.onNext(ways.build());
        to.onCompleted();
    }

    @Override
    public void register(RegisterRequest request, StreamObserver<Session> to) {
        var registration = new Accounts.Registration(request.getStudentId(), request.getName(), request.getPassword());
        Replies.send(
                to,
                incoming -> logIns.register(incoming.call(""), incoming.origin(), registration),
                known -> session(known, request.getStaySignedIn()));
    }

    private Session session(LogIns.LoggedIn known, boolean wantsToStay) {
        String token = wantsToStay ? sessions.stay(known.user(), known.token()).orElse(known.token()) : known.token();
        var session = Session.newBuilder().setUser(user(known.user())).setToken(token);
        logIns.verify(token).ifPresent(valid -> {
            session.setExpireTime(Convert.timestamp(valid.expires()));
            if (valid.staysSignedIn()) {
                session.setStaySignedIn(true);
            }
            if (valid.origin().endsWhenIdle()) {
                session.setIdleMinutes((int) StrictMode.IDLE_MAX.toMinutes());
            }
        });
        return session.build();
    }

    @Override
    public void getSession(GetSessionRequest request, StreamObserver<Session> to) {
        Replies.send(to, this::current, session -> session);
    }

    private CompletableFuture<Result<Session>> current(CallContext incoming) {
        UserId self = incoming.actor().user();
        return self.value() == 0
                ? CompletableFuture.completedFuture(Result.ok(Session.getDefaultInstance()))
                : accounts.get(incoming.read(), self)
                        .thenApply(result -> result.map(user -> {
                            var session = Session.newBuilder().setUser(user(user));
                            if (incoming.recentSignIn().isRefusal()) {
                                session.setNeedsRecentSignIn(true);
                            }
                            return session.build();
                        }));
    }

    // The HTTP port deletes the browser's cookie, so the call succeeds even if the cluster doesn't answer.
    @Override
    public void deleteSession(DeleteSessionRequest request, StreamObserver<Empty> to) {
        Replies.send(
                to,
                incoming -> sessions.signOut(incoming.token()).thenApply(any -> Result.ok(Empty.getDefaultInstance())),
                empty -> empty);
    }

    @Override
    public void beginSecondFactor(BeginSecondFactorRequest request, StreamObserver<SecondFactorSetup> to) {
        Replies.send(
                to,
                incoming -> logIns.beginSecondFactor(
                        incoming.read(), incoming.origin(), request.getStudentId(), request.getPassword()),
                setup -> SecondFactorSetup.newBuilder()
                        .setSetupId(setup.seed())
                        .setSecret(setup.secret())
                        .setUri(setup.uri())
                        .setQrCode(QrCodes.svg(setup.uri()))
                        .build());
    }

    @Override
    public void removeSecondFactor(RemoveSecondFactorRequest request, StreamObserver<User> to) {
        Replies.send(
                to,
                incoming -> accounts.withUser(
                        incoming.read(),
                        request.getUser(),
                        user -> removeSecondFactor(incoming, user, request.getSecondFactorCode())),
                message -> message);
    }

    /** Operators may not read accounts, so they get no personal details. */
    private CompletableFuture<Result<User>> removeSecondFactor(CallContext incoming, UserId id, String code) {
        boolean mayRead = incoming.actor().user().equals(id) || incoming.actor().staff();
        return recentForOthers(incoming, id)
                .then(recent -> logIns.removeSecondFactor(incoming.call(""), id, code))
                .thenApply(result -> result.map(user -> mayRead
                        ? user(user)
                        : User.newBuilder()
                                .setId(id.value())
                                .setRole(role(user.role()))
                                .setCreateTime(Convert.timestamp(user.created()))
                                .build()));
    }

    /** Users prove who they are in the same call when they change their own credentials. */
    private static Result<Inputs.Success> recentForOthers(CallContext incoming, UserId user) {
        return incoming.actor().user().equals(user) || incoming.actor().rights().isNone()
                ? Inputs.check()
                : incoming.recentSignIn();
    }

    @Override
    public void createUser(CreateUserRequest request, StreamObserver<User> to) {
        var registration = new Accounts.Registration(request.getStudentId(), request.getName(), request.getPassword());
        Replies.send(
                to,
                incoming -> incoming.recentSignIn().then(recent -> accounts.addStaff(incoming.call(""), registration)),
                AccountApi::user);
    }

    @Override
    public void getUser(GetUserRequest request, StreamObserver<User> to) {
        Replies.send(to, incoming -> accounts.lookUp(incoming.read(), request.getUser()), AccountApi::user);
    }

    @Override
    public void updateUser(UpdateUserRequest request, StreamObserver<User> to) {
        Replies.send(
                to,
                incoming -> Masks.applied(request)
                        .then(changed -> accounts.withUser(
                                incoming.read(),
                                request.getUser(),
                                user -> assignment(incoming, user, changed)
                                        .thenCompose(given -> given.then(assignment ->
                                                change(incoming, request, user, change(changed, assignment)))))),
                AccountApi::user);
    }

    private CompletableFuture<Result<dlsms.core.seat.User>> change(
            CallContext incoming, UpdateUserRequest request, UserId user, UserChange change) {
        Call call = incoming.resolving(request).because(request.getReason());
        Result<Inputs.Success> recent = incoming.recentSignIn();
        if (!recent.isRefusal()) {
            return accounts.change(call, user, change);
        }
        return accounts.get(incoming.read(), user)
                .thenCompose(result -> result.flatMap(before -> change.changesAccess(before) ? recent : Inputs.check())
                        .then(allowed -> accounts.change(call, user, change)));
    }

    /** Returns the requested assignment. A client that knows only branches must not promote anybody by accident. */
    private CompletableFuture<Result<Optional<Assignment>>> assignment(
            CallContext incoming, UserId user, UpdateUserRequest request) {
        if (!request.hasStaffOf()) {
            return CompletableFuture.completedFuture(Result.ok(Optional.empty()));
        }
        return accounts.get(incoming.read(), user)
                .thenApply(result -> result.map(known -> {
                    StaffRole before = known.assignment().role();
                    return Optional.of(assignment(
                            request.getStaffOf(), before == StaffRole.ADMINISTRATOR ? StaffRole.MANAGER : before));
                }));
    }

    private static Assignment assignment(Branches given, StaffRole usual) {
        StaffRole role =
                StaffRole.named(given.getRole().name().toLowerCase(Locale.ROOT)).orElse(usual);
        return new Assignment(role, given.getBranchesList(), given.getAllBranches());
    }

    private static UserChange change(UpdateUserRequest request, Optional<Assignment> assignment) {
        return new UserChange(
                request.hasName() ? Optional.of(request.getName()) : Optional.empty(),
                role(request.getRole()),
                NamedFieldCodec.read(ProfileField.values(), request),
                NamedFieldCodec.flags(request),
                request.getForgiveNoShows(),
                assignment,
                request.hasStudentId() ? Optional.of(request.getStudentId()) : Optional.empty(),
                request.getUnlink());
    }

    @Override
    public void setPassword(SetPasswordRequest request, StreamObserver<User> to) {
        Replies.send(
                to,
                incoming -> accounts.withUser(
                        incoming.read(),
                        request.getUser(),
                        user -> recentForOthers(incoming, user)
                                .then(recent -> logIns.setPassword(
                                        incoming.call(""),
                                        incoming.origin(),
                                        incoming.token(),
                                        user,
                                        request.getOldPassword(),
                                        request.getPassword()))),
                AccountApi::user);
    }

    @Override
    public void eraseUser(EraseUserRequest request, StreamObserver<User> to) {
        Replies.send(
                to,
                incoming -> accounts.withUser(
                        incoming.read(),
                        request.getUser(),
                        user -> accounts.erase(incoming.call("").because(request.getReason()), user)),
                AccountApi::user);
    }

    @Override
    public void signOutEverywhere(SignOutEverywhereRequest request, StreamObserver<User> to) {
        Replies.send(
                to,
                incoming -> accounts.withUser(
                        incoming.read(), request.getUser(), user -> accounts.signOut(incoming.call(""), user)),
                AccountApi::user);
    }

    @Override
    public void createCode(CreateCodeRequest request, StreamObserver<OneTimeCode> to) {
        Replies.send(
                to,
                incoming -> accounts.withUser(
                        incoming.read(),
                        request.getUser(),
                        user -> incoming.recentSignIn().then(recent -> accounts.createCode(incoming.call(""), user))),
                made -> OneTimeCode.newBuilder()
                        .setCode(made.code())
                        .setExpireTime(Convert.timestamp(made.until()))
                        .build());
    }

    @Override
    public void createApiKey(CreateApiKeyRequest request, StreamObserver<ApiKey> to) {
        Role role = role(request.getRole()).orElse(Role.STUDENT);
        Optional<Assignment> assignment = request.hasStaffOf()
                ? Optional.of(assignment(request.getStaffOf(), StaffRole.MANAGER))
                : Optional.empty();
        Replies.send(
                to,
                incoming -> incoming.recentSignIn()
                        .then(recent -> keys.create(
                                incoming.call(""),
                                incoming.person(),
                                request.getName(),
                                role,
                                assignment,
                                request.getDays())),
                made -> ApiKey.newBuilder()
                        .setUser(user(made.user()))
                        .setToken(made.token())
                        .setExpireTime(Convert.timestamp(made.until()))
                        .build());
    }

    @Override
    public void requestPasswordReset(RequestPasswordResetRequest request, StreamObserver<Empty> to) {
        Replies.send(
                to,
                incoming -> resets.request(incoming.read(), incoming.origin(), request.getStudentId()),
                done -> Empty.getDefaultInstance());
    }

    @Override
    public void redeemCode(RedeemCodeRequest request, StreamObserver<Session> to) {
        Replies.send(
                to,
                incoming -> logIns.redeem(
                        incoming.call(""),
                        incoming.origin(),
                        request.getStudentId(),
                        request.getCode(),
                        request.getPassword(),
                        request.getSecondFactorCode()),
                known -> session(known, request.getStaySignedIn()));
    }

    @Override
    public void listUsers(ListUsersRequest request, StreamObserver<ListUsersResponse> to) {
        Replies.send(
                to,
                incoming -> Page.of(request.getPageSize(), request.getPageToken(), PAGE_DEFAULT, PAGE_MAX)
                        .then(page -> page.afterNumber()
                                .then(after -> list(incoming.read(), request, new UserId(after), page.size() + 1)
                                        .thenApply(result -> result.map(found -> users(page, found))))),
                response -> response);
    }

    private CompletableFuture<Result<List<dlsms.core.seat.User>>> list(
            Call call, ListUsersRequest request, UserId after, int max) {
        if (!request.getKeyIssuer().isEmpty()) {
            return accounts.withUser(
                    call, request.getKeyIssuer(), issuer -> accounts.lists().withKeyFrom(call, issuer, after, max));
        }
        return request.getSharedCards()
                ? accounts.withSharedCard(call, after, max)
                : accounts.lists()
                        .find(
                                call,
                                request.getQuery(),
                                new AccountFilter(
                                        request.getRole(), request.getGroup().strip(), request.getSuspended()),
                                after,
                                max);
    }

    private static ListUsersResponse users(Page page, List<dlsms.core.seat.User> found) {
        return ListUsersResponse.newBuilder()
                .addAllUsers(page.of(found).stream().map(AccountApi::user).toList())
                .setNextPageToken(page.next(found, dlsms.core.seat.User::id))
                .build();
    }

    public static User user(dlsms.core.seat.User user) {
        var message = User.newBuilder()
                .setId(user.id().value())
                .setStudentId(user.studentId())
                .setName(user.name())
                .setRole(role(user.role()))
                .setCreateTime(Convert.timestamp(user.created()))
                .addAllStaffBranches(user.assignment().branches())
                .setStaffOfAllBranches(user.assignment().everywhere())
                .setPermissionsBlocked(user.standing().access().rightsBlocked())
                .addAllNoShowTimes(user.standing().allNoShows().stream()
                        .map(Convert::timestamp)
                        .toList());
        if (user.assignment().isGiven()) {
            message.setStaffRole(
                    dlsms.wire.v1.StaffRole.valueOf(user.assignment().role().name()));
        }
        user.rights()
                .permissions()
                .forEach(each -> message.addPermissions(each.name().toLowerCase(Locale.ROOT)));
        user.standing().identities().forEach(identity -> message.addLinkedServices(identity.issuer()));
        NamedFieldCodec.write(user.standing(), message);
        user.security().secondFactor().ifPresent(any -> message.setSecondFactor(true));
        user.security()
                .keys()
                .forEach(key -> message.addKeysBuilder()
                        .setKind(key.kind())
                        .setIssuerId(key.issuer().value())
                        .setCreateTime(Convert.timestamp(key.created()))
                        .setExpireTime(Convert.timestamp(key.until())));
        user.standing().profile().bounced().map(Convert::timestamp).ifPresent(message::setEmailBounceTime);
        user.life().ends().map(Convert::timestamp).ifPresent(message::setEndTime);
        user.standing().access().terms().ifPresent(accepted -> {
            message.setTermsVersion(accepted.version()).setTermsAcceptTime(Convert.timestamp(accepted.time()));
            accepted.translation().ifPresent(message::setTermsLanguage);
        });
        Optional.of(user.standing().profile().pageLanguage())
                .filter(tag -> !tag.isEmpty())
                .ifPresent(message::setPageLanguage);
        user.standing().pausedUntil().map(Convert::timestamp).ifPresent(message::setPausedUntilTime);
        for (Penalties local : user.standing().history().localPenalties()) {
            local.pausedUntil()
                    .ifPresent(until -> message.addLocalSuspensionsBuilder()
                            .setBranch(local.place().branch())
                            .setArea(local.place().area())
                            .setEndTime(Convert.timestamp(until)));
        }
        return message.build();
    }

    private static User.Role role(Role role) {
        return switch (role) {
            case STUDENT -> User.Role.STUDENT;
            case OPERATOR -> User.Role.OPERATOR;
            case STAFF -> User.Role.STAFF;
        };
    }

    private static Optional<Role> role(User.Role role) {
        return switch (role) {
            case STUDENT -> Optional.of(Role.STUDENT);
            case OPERATOR -> Optional.of(Role.OPERATOR);
            case STAFF -> Optional.of(Role.STAFF);
            case ROLE_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
        };
    }
}
