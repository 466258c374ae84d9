package dlsms.feature.account;

import com.google.protobuf.Empty;
import dlsms.core.codec.NamedFieldCodec;
import dlsms.core.model.Penalties;
import dlsms.core.model.ProfileField;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.StaffRole;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.QrCodes;
import dlsms.integration.auth.StrictMode;
import dlsms.integration.auth.Strictness;
import dlsms.service.Call;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.service.Sessions;
import dlsms.service.grpc.CallContext;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Page;
import dlsms.service.grpc.Replies;
import dlsms.service.grpc.UpdateMasks;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.AdoptKeysRequest;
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

    private static final int PAGE_SIZE_DEFAULT = 100;
    private static final int PAGE_SIZE_MAX = 1_000;

    private final SignInFlow signInFlow;
    private final Sessions sessions;
    private final Accounts accounts;
    private final ApiKeys keys;
    private final PasswordResets resets;

    public AccountApi(Access access, PasswordResets resets) {
        this.resets = resets;
        this.keys = new ApiKeys(access);
        this.signInFlow = access.logIns();
        this.sessions = access.guard().sessions();
        this.accounts = access.accounts();
    }

    @Override
    public void createSession(CreateSessionRequest request, StreamObserver<Session> to) {
        if (!request.getRenewToken().isEmpty()) {
            Replies.send(
                    to,
                    incoming -> signInFlow.renew(incoming.read(), request.getRenewToken()),
                    known -> toSessionMessage(known, false));
            return;
        }
        Replies.send(
                to,
                incoming -> request.getIdToken().isEmpty()
                        ? signInFlow.signIn(
                                incoming.read(),
                                incoming.origin(),
                                request.getStudentId(),
                                new SignInFlow.PasswordInput(
                                        request.getPassword(),
                                        request.getNewPassword(),
                                        new SecondFactors.Input(
                                                request.getSecondFactorCode(), request.getSecondFactorSetupId())))
                        : signInFlow.signInAtUniversity(
                                incoming.read(),
                                incoming.origin(),
                                request.getIdToken(),
                                request.getPassword(),
                                request.getSecondFactorCode()),
                known -> toSessionMessage(known, request.getStaySignedIn()));
    }

    @Override
    public void getSignInWays(GetSignInWaysRequest request, StreamObserver<SignInWays> to) {
        PasswordSignInScope passwords = signInFlow.signInMethods().passwords();
        List<String> universityPages = signInFlow.signInMethods().universityPages();
        var methods = SignInWays.newBuilder()
                .setUniversity(!universityPages.isEmpty())
                .addAllUniversityPages(universityPages)
                .setDirectory(signInFlow.signInMethods().directory().isPresent())
                .setPasswords(passwords != PasswordSignInScope.NOBODY)
                .setRegistration(passwords == PasswordSignInScope.EVERYBODY)
                .setStaySignedInDays(sessions.staySignedInDays())
                .setPasswordReset(resets.checkAvailable().isEmpty())
                .setNeedsFirstAccount(accounts.needsFirstStaff());
        if (signInFlow.signInMethods().isStrict()) {
            methods.setStrict(true);
        }
        if (signInFlow.signInMethods().strictness() == Strictness.TRIAL) {
            methods.setTrial(true);
        }
        to.onNext(methods.build());
        to.onCompleted();
    }

    @Override
    public void register(RegisterRequest request, StreamObserver<Session> to) {
        var registration = new Accounts.Registration(request.getStudentId(), request.getName(), request.getPassword());
        Replies.send(
                to,
                incoming -> signInFlow.register(incoming.call(""), incoming.origin(), registration),
                known -> toSessionMessage(known, request.getStaySignedIn()));
    }

    private Session toSessionMessage(SignInFlow.UserSession known, boolean staySignedIn) {
        String token = staySignedIn
                ? sessions.issuePersistentToken(known.user(), known.token()).orElse(known.token())
                : known.token();
        var session = Session.newBuilder().setUser(user(known.user())).setToken(token);
        signInFlow.verifyToken(token).ifPresent(valid -> {
            session.setExpireTime(Convert.timestamp(valid.expiresAt()));
            if (valid.staysSignedIn()) {
                session.setStaySignedIn(true);
            }
            if (valid.origin().endsWhenIdle()) {
                session.setIdleMinutes((int) StrictMode.IDLE_TIMEOUT.toMinutes());
            }
        });
        return session.build();
    }

    @Override
    public void getSession(GetSessionRequest request, StreamObserver<Session> to) {
        Replies.send(to, this::currentSession, session -> session);
    }

    private CompletableFuture<Result<Session>> currentSession(CallContext incoming) {
        UserId self = incoming.actor().user();
        return self.value() == 0
                ? CompletableFuture.completedFuture(Result.ok(Session.getDefaultInstance()))
                : accounts.get(incoming.read(), self)
                        .thenApply(result -> result.map(user -> {
                            var session = Session.newBuilder().setUser(user(user));
                            if (incoming.requireRecentSignIn().isRefusal()) {
                                session.setNeedsRecentSignIn(true);
                            }
                            if (accounts.isAskedAboutRetention(user)) {
                                session.setRetentionUndecided(true);
                            }
                            return session.build();
                        }));
    }

    // Reports success even if the cluster doesn't answer. The browser is signed out in any case, because the HTTP layer
    // deletes the session cookie.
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
                incoming -> signInFlow.beginSecondFactor(
                        incoming.read(), incoming.origin(), request.getStudentId(), request.getPassword()),
                setup -> SecondFactorSetup.newBuilder()
                        .setSetupId(setup.seed())
                        .setSecret(setup.secret())
                        .setUri(setup.uri())
                        .setQrCode(QrCodes.toSvg(setup.uri()))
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

    /** Removes a second factor. The response to an operator omits personal details, which operators may not read. */
    private CompletableFuture<Result<User>> removeSecondFactor(CallContext incoming, UserId id, String code) {
        boolean mayRead = incoming.actor().user().equals(id) || incoming.actor().isStaff();
        return requireRecentSignInForOthers(incoming, id)
                .then(recentSignIn -> signInFlow.removeSecondFactor(incoming.call(""), incoming.origin(), id, code))
                .thenApply(result -> result.map(user -> mayRead
                        ? user(user)
                        : User.newBuilder()
                                .setId(id.value())
                                .setRole(convertRole(user.role()))
                                .setEffectiveRole(user.effectiveRoleName())
                                .setCreateTime(Convert.timestamp(user.created()))
                                .build()));
    }

    /**
     * Requires a recent sign-in for changing another user's credentials. Users who change their own credentials are
     * exempt, because the request itself must prove their identity.
     */
    private static Result<Inputs.Success> requireRecentSignInForOthers(CallContext incoming, UserId user) {
        return incoming.actor().user().equals(user) || incoming.actor().rights().isNone()
                ? Inputs.check()
                : incoming.requireRecentSignIn();
    }

    @Override
    public void createUser(CreateUserRequest request, StreamObserver<User> to) {
        var registration = new Accounts.Registration(request.getStudentId(), request.getName(), request.getPassword());
        Replies.send(
                to,
                incoming -> incoming.requireRecentSignIn()
                        .then(recentSignIn -> accounts.addStaff(incoming.call(""), registration)),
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
                incoming -> UpdateMasks.apply(request)
                        .then(maskedRequest -> accounts.withUser(
                                incoming.read(),
                                request.getUser(),
                                user -> resolveAssignment(incoming, user, maskedRequest)
                                        .thenCompose(given -> given.then(assignment -> applyChange(
                                                incoming, request, user, toUserChange(maskedRequest, assignment)))))),
                AccountApi::toChangedUser);
    }

    private static User toChangedUser(Accounts.ChangedAccount changed) {
        var message = user(changed.user()).toBuilder();
        changed.removedCredentials()
                .forEach(each -> message.addRemovedCredentials(User.Credential.valueOf(each.name())));
        return message.build();
    }

    private CompletableFuture<Result<Accounts.ChangedAccount>> applyChange(
            CallContext incoming, UpdateUserRequest request, UserId user, UserChange change) {
        Call call = incoming.callWithInputHash(request).withReason(request.getReason());
        Result<Inputs.Success> recentSignIn = incoming.requireRecentSignIn();
        if (!recentSignIn.isRefusal()) {
            return accounts.change(call, user, change);
        }
        return accounts.get(incoming.read(), user)
                .thenCompose(
                        result -> result.flatMap(before -> change.changesAccess(before) ? recentSignIn : Inputs.check())
                                .then(allowed -> accounts.change(call, user, change)));
    }

    /**
     * Returns the staff assignment (role and branches) that the request asks for. Clients that are unaware of roles
     * send branches without a role. The user then keeps their current role. As an exception, an administrator becomes a
     * manager, so that such a client can't grant administrator rights by accident.
     */
    private CompletableFuture<Result<Optional<Assignment>>> resolveAssignment(
            CallContext incoming, UserId user, UpdateUserRequest request) {
        if (!request.hasStaffOf()) {
            return CompletableFuture.completedFuture(Result.ok(Optional.empty()));
        }
        return accounts.get(incoming.read(), user)
                .thenApply(result -> result.flatMap(known -> {
                    StaffRole before = known.assignment().role();
                    StaffRole defaultRole = before == StaffRole.ADMINISTRATOR ? StaffRole.MANAGER : before;
                    return toAssignment(request.getStaffOf(), defaultRole).map(Optional::of);
                }));
    }

    private static Result<Assignment> toAssignment(Branches given, StaffRole defaultRole) {
        if (given.getRole() == dlsms.wire.v1.StaffRole.UNRECOGNIZED) {
            return Convert.badValue("staff_of", "staff_of has an unknown role");
        }
        StaffRole role = StaffRole.fromExternalName(given.getRole().name().toLowerCase(Locale.ROOT))
                .orElse(defaultRole);
        return Result.ok(new Assignment(role, given.getBranchesList(), given.getAllBranches()));
    }

    private static UserChange toUserChange(UpdateUserRequest request, Optional<Assignment> assignment) {
        return new UserChange(
                request.hasName() ? Optional.of(request.getName()) : Optional.empty(),
                convertRole(request.getRole()),
                NamedFieldCodec.read(ProfileField.values(), request),
                NamedFieldCodec.readFlags(request),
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
                        user -> requireRecentSignInForOthers(incoming, user)
                                .then(recentSignIn -> signInFlow.setPassword(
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
                        user -> accounts.erase(incoming.call("").withReason(request.getReason()), user)),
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
                        user -> incoming.requireRecentSignIn()
                                .then(recentSignIn -> accounts.createCode(incoming.call(""), user))),
                created -> OneTimeCode.newBuilder()
                        .setCode(created.code())
                        .setExpireTime(Convert.timestamp(created.expiresAt()))
                        .build());
    }

    @Override
    public void createApiKey(CreateApiKeyRequest request, StreamObserver<ApiKey> to) {
        Optional<Role> role = convertRole(request.getRole());
        Result<Optional<Assignment>> requested = request.hasStaffOf()
                ? toAssignment(request.getStaffOf(), StaffRole.MANAGER).map(Optional::of)
                : Result.ok(Optional.empty());
        Replies.send(
                to,
                incoming -> incoming.requireRecentSignIn()
                        .flatMap(recentSignIn -> requested)
                        .then(assignment -> keys.create(
                                incoming.call(""),
                                incoming.responsibleUser(),
                                request.getName(),
                                role,
                                assignment,
                                request.getDays())),
                created -> ApiKey.newBuilder()
                        .setUser(user(created.user()))
                        .setToken(created.token())
                        .setExpireTime(Convert.timestamp(created.expiresAt()))
                        .build());
    }

    @Override
    public void adoptKeys(AdoptKeysRequest request, StreamObserver<User> to) {
        Replies.send(
                to,
                incoming -> accounts.withUser(
                        incoming.read(),
                        request.getUser(),
                        program -> incoming.requireRecentSignIn()
                                .then(recentSignIn ->
                                        accounts.adoptKeys(incoming.call(""), program, incoming.responsibleUser()))),
                AccountApi::user);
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
                incoming -> signInFlow.redeemCode(
                        incoming.call(""),
                        incoming.origin(),
                        request.getStudentId(),
                        request.getCode(),
                        request.getPassword(),
                        request.getSecondFactorCode()),
                known -> toSessionMessage(known, request.getStaySignedIn()));
    }

    @Override
    public void listUsers(ListUsersRequest request, StreamObserver<ListUsersResponse> to) {
        Replies.send(
                to,
                incoming -> Page.of(request.getPageSize(), request.getPageToken(), PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX)
                        .then(page -> page.afterNumber()
                                .then(afterId -> findUsers(
                                                incoming.read(), request, new UserId(afterId), page.size() + 1)
                                        .thenApply(result -> result.map(users -> toListResponse(page, users))))),
                response -> response);
    }

    private CompletableFuture<Result<List<dlsms.core.model.User>>> findUsers(
            Call call, ListUsersRequest request, UserId afterId, int limit) {
        if (!request.getKeyIssuer().isEmpty()) {
            return accounts.withUser(
                    call,
                    request.getKeyIssuer(),
                    owner -> accounts.lists().findByKeyOwner(call, owner, afterId, limit));
        }
        return request.getSharedCards()
                ? accounts.lists().findWithSharedCard(call, afterId, limit)
                : accounts.lists()
                        .find(
                                call,
                                request.getQuery(),
                                new AccountFilter(
                                        request.getRole(), request.getGroup().strip(), request.getSuspended()),
                                afterId,
                                limit);
    }

    private static ListUsersResponse toListResponse(Page page, List<dlsms.core.model.User> users) {
        return ListUsersResponse.newBuilder()
                .addAllUsers(page.of(users).stream().map(AccountApi::user).toList())
                .setNextPageToken(page.nextToken(users, dlsms.core.model.User::id))
                .build();
    }

    public static User user(dlsms.core.model.User user) {
        var message = User.newBuilder()
                .setId(user.id().value())
                .setStudentId(user.studentId())
                .setName(user.name())
                .setRole(convertRole(user.role()))
                .setEffectiveRole(user.effectiveRoleName())
                .setCreateTime(Convert.timestamp(user.created()))
                .addAllStaffBranches(user.assignment().branches())
                .setStaffOfAllBranches(user.assignment().everywhere())
                .setPermissionsBlocked(user.details().access().rightsBlocked())
                .addAllNoShowTimes(user.details().allNoShows().stream()
                        .map(Convert::timestamp)
                        .toList());
        if (user.assignment().isAssigned()) {
            message.setStaffRole(
                    dlsms.wire.v1.StaffRole.valueOf(user.assignment().role().name()));
        }
        user.rights()
                .permissions()
                .forEach(each -> message.addPermissions(each.name().toLowerCase(Locale.ROOT)));
        user.details().identities().forEach(identity -> message.addLinkedServices(identity.issuer()));
        NamedFieldCodec.write(user.details(), message);
        user.security().secondFactor().ifPresent(any -> message.setSecondFactor(true));
        user.security()
                .keys()
                .forEach(key -> message.addKeysBuilder()
                        .setKind(key.kind())
                        .setIssuerId(key.issuer().value())
                        .setOwnerId(key.owner().value())
                        .setCreateTime(Convert.timestamp(key.created()))
                        .setExpireTime(Convert.timestamp(key.expiresAt())));
        user.details().profile().bouncedAt().map(Convert::timestamp).ifPresent(message::setEmailBounceTime);
        user.lifecycle().expiresAt().map(Convert::timestamp).ifPresent(message::setEndTime);
        user.details().access().terms().ifPresent(accepted -> {
            message.setTermsVersion(accepted.version()).setTermsAcceptTime(Convert.timestamp(accepted.time()));
            accepted.translationTag().ifPresent(message::setTermsLanguage);
        });
        Optional.of(user.details().profile().pageLanguage())
                .filter(tag -> !tag.isEmpty())
                .ifPresent(message::setPageLanguage);
        user.details().pausedUntil().map(Convert::timestamp).ifPresent(message::setPausedUntilTime);
        for (Penalties localPenalties : user.details().history().localPenalties()) {
            localPenalties
                    .pausedUntil()
                    .ifPresent(until -> message.addLocalSuspensionsBuilder()
                            .setBranch(localPenalties.place().branch())
                            .setArea(localPenalties.place().area())
                            .setEndTime(Convert.timestamp(until)));
        }
        return message.build();
    }

    private static User.Role convertRole(Role role) {
        return switch (role) {
            case STUDENT -> User.Role.STUDENT;
            case OPERATOR -> User.Role.OPERATOR;
            case STAFF -> User.Role.STAFF;
        };
    }

    private static Optional<Role> convertRole(User.Role role) {
        return switch (role) {
            case STUDENT -> Optional.of(Role.STUDENT);
            case OPERATOR -> Optional.of(Role.OPERATOR);
            case STAFF -> Optional.of(Role.STAFF);
            case ROLE_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
        };
    }
}
