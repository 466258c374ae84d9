package dlsms.feature.account;

import com.google.protobuf.Empty;
import com.google.protobuf.Timestamp;
import dlsms.core.codec.NamedFieldCodec;
import dlsms.core.model.Block;
import dlsms.core.model.BlockCause;
import dlsms.core.model.Groups;
import dlsms.core.model.ImportedDates;
import dlsms.core.model.Penalties;
import dlsms.core.model.ProfileField;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.StaffRole;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.Authenticators;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.QrCodes;
import dlsms.integration.auth.StrictMode;
import dlsms.integration.auth.Strictness;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.CallGuard;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Inputs;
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
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Implements the gRPC service dlsms.v1.AccountService. */
public final class AccountApi extends AccountServiceGrpc.AccountServiceImplBase {

    private static final int PAGE_SIZE_DEFAULT = 100;
    private static final int PAGE_SIZE_MAX = 1_000;

    private final SignInFlow signInFlow;
    private final CallGuard guard;
    private final Sessions sessions;
    private final Accounts accounts;
    private final ApiKeys keys;
    private final PasswordResets resets;

    public AccountApi(Access access, PasswordResets resets) {
        this.resets = resets;
        this.keys = new ApiKeys(access);
        this.signInFlow = access.logIns();
        this.guard = access.guard();
        this.sessions = access.guard().sessions();
        this.accounts = access.accounts();
    }

    @Override
    public void createSession(CreateSessionRequest request, StreamObserver<Session> to) {
        Replies.send(to, incoming -> {
            if (!request.getRenewToken().isEmpty()) {
                return toSessionMessage(signInFlow.renew(incoming.read(), request.getRenewToken()), false);
            }
            return toSessionMessage(signIn(incoming, request), request.getStaySignedIn());
        });
    }

    private SignInFlow.UserSession signIn(CallContext incoming, CreateSessionRequest request) {
        if (!request.getIdToken().isEmpty()) {
            return signInFlow.signInAtUniversity(
                    incoming.read(),
                    incoming.origin(),
                    request.getIdToken(),
                    request.getPassword(),
                    request.getSecondFactorCode());
        }
        var secondFactor = new SecondFactors.Input(request.getSecondFactorCode(), request.getSecondFactorSetupId());
        var input = new SignInFlow.PasswordInput(request.getPassword(), request.getNewPassword(), secondFactor);
        return signInFlow.signIn(incoming.read(), incoming.origin(), request.getStudentId(), input);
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
        Replies.send(to, incoming -> {
            SignInFlow.UserSession known = signInFlow.register(incoming.call(""), incoming.origin(), registration);
            return toSessionMessage(known, request.getStaySignedIn());
        });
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
        Replies.send(to, this::currentSession);
    }

    private Session currentSession(CallContext incoming) {
        UserId self = incoming.actor().user();
        if (self.value() == 0) {
            return Session.getDefaultInstance();
        }
        var user = accounts.get(incoming.read(), self);
        var session = Session.newBuilder().setUser(user(user));
        if (guard.checkRecentSignIn(incoming.token()).isPresent()) {
            session.setNeedsRecentSignIn(true);
        }
        if (accounts.isAskedAboutRetention(user)) {
            session.setRetentionUndecided(true);
        }
        return session.build();
    }

    // Reports success even if the cluster doesn't answer. The browser is signed out in any case, because the HTTP layer
    // deletes the session cookie.
    @Override
    public void deleteSession(DeleteSessionRequest request, StreamObserver<Empty> to) {
        Replies.send(to, incoming -> {
            sessions.signOut(incoming.token());
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void beginSecondFactor(BeginSecondFactorRequest request, StreamObserver<SecondFactorSetup> to) {
        Replies.send(to, incoming -> {
            Authenticators.Setup setup = signInFlow.beginSecondFactor(
                    incoming.read(), incoming.origin(), request.getStudentId(), request.getPassword());
            return SecondFactorSetup.newBuilder()
                    .setSetupId(setup.seed())
                    .setSecret(setup.secret())
                    .setUri(setup.uri())
                    .setQrCode(Blocking.compute(() -> QrCodes.toSvg(setup.uri())))
                    .build();
        });
    }

    @Override
    public void removeSecondFactor(RemoveSecondFactorRequest request, StreamObserver<User> to) {
        Replies.send(to, incoming -> {
            UserId id = accounts.resolve(incoming.read(), request.getUser());
            requireRecentSignInForOthers(incoming, id);
            var user = signInFlow.removeSecondFactor(
                    incoming.call(""), incoming.origin(), id, request.getSecondFactorCode());
            if (incoming.actor().user().equals(id) || incoming.actor().isStaff()) {
                return user(user);
            }
            // The response to an operator omits personal details, which operators may not read.
            return User.newBuilder()
                    .setId(id.value())
                    .setRole(convertRole(user.role()))
                    .setEffectiveRole(user.effectiveRoleName())
                    .setCreateTime(Convert.timestamp(user.created()))
                    .build();
        });
    }

    /**
     * Requires a recent sign-in for changing another user's credentials. Users who change their own credentials are
     * exempt, because the request itself must prove their identity.
     */
    private static void requireRecentSignInForOthers(CallContext incoming, UserId user) {
        if (!incoming.actor().user().equals(user) && !incoming.actor().rights().isNone()) {
            incoming.requireRecentSignIn();
        }
    }

    @Override
    public void createUser(CreateUserRequest request, StreamObserver<User> to) {
        Replies.send(to, incoming -> {
            incoming.requireRecentSignIn();
            var registration =
                    new Accounts.Registration(request.getStudentId(), request.getName(), request.getPassword());
            return user(accounts.addStaff(incoming.call(""), registration));
        });
    }

    @Override
    public void getUser(GetUserRequest request, StreamObserver<User> to) {
        Replies.send(to, incoming -> user(accounts.lookUp(incoming.read(), request.getUser())));
    }

    @Override
    public void updateUser(UpdateUserRequest request, StreamObserver<User> to) {
        Replies.send(to, incoming -> {
            UpdateUserRequest maskedRequest = UpdateMasks.apply(request, "groups");
            UserId id = accounts.resolve(incoming.read(), request.getUser());
            UserChange change = toUserChange(maskedRequest, resolveAssignment(incoming, id, maskedRequest))
                    .withGroups(resolveGroups(incoming, id, maskedRequest));
            Call call = incoming.callWithInputHash(request).withReason(request.getReason());
            Optional<Failure> signInTooOld = guard.checkRecentSignIn(incoming.token());
            if (signInTooOld.isPresent() && change.changesAccess(accounts.get(incoming.read(), id))) {
                throw new FailureException(signInTooOld.get());
            }
            return toChangedUser(accounts.change(call, id, change));
        });
    }

    private static User toChangedUser(Accounts.ChangedAccount changed) {
        var message = user(changed.user()).toBuilder();
        changed.removedCredentials()
                .forEach(each -> message.addRemovedCredentials(User.Credential.valueOf(each.name())));
        return message.build();
    }

    /**
     * Returns the staff assignment (role and branches) that the request asks for. Clients that are unaware of roles
     * send branches without a role. The user then keeps their current role. As an exception, an administrator becomes a
     * manager, so that such a client can't grant administrator rights by accident.
     */
    private Optional<Assignment> resolveAssignment(CallContext incoming, UserId user, UpdateUserRequest request) {
        if (!request.hasStaffOf()) {
            return Optional.empty();
        }
        StaffRole before = accounts.get(incoming.read(), user).assignment().role();
        StaffRole defaultRole = before == StaffRole.ADMINISTRATOR ? StaffRole.MANAGER : before;
        return Optional.of(toAssignment(request.getStaffOf(), defaultRole));
    }

    /** Returns the groups that the request asks for. A client that knows only of one group keeps the user's others. */
    private Optional<Groups> resolveGroups(CallContext incoming, UserId user, UpdateUserRequest request) {
        Inputs.check(
                Inputs.text(TextRule.GROUP, request.getGroup()),
                Groups.validate(request.getGroupsList()).map(text -> Inputs.invalid("groups", text)));
        Groups first = Groups.of(request.getGroup());
        if (request.getGroupsCount() > 0
                || request.getUpdateMask().getPathsList().contains("groups")) {
            Groups all = Groups.of(request.getGroupsList());
            Inputs.check(Inputs.require(
                    !request.hasGroup() || first.first().equals(all.first()),
                    "group",
                    "group must be the first of groups"));
            return Optional.of(all);
        }
        if (first.isEmpty()) {
            return request.hasGroup() ? Optional.of(Groups.NONE) : Optional.empty();
        }
        return Optional.of(
                accounts.get(incoming.read(), user).details().groups().withFirst(first.first()));
    }

    private static Assignment toAssignment(Branches given, StaffRole defaultRole) {
        if (given.getRole() == dlsms.wire.v1.StaffRole.UNRECOGNIZED) {
            throw Inputs.badValue("staff_of", "staff_of has an unknown role");
        }
        StaffRole role = StaffRole.fromExternalName(given.getRole().name().toLowerCase(Locale.ROOT))
                .orElse(defaultRole);
        return new Assignment(role, given.getBranchesList(), given.getAllBranches());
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
                request.getUnlink(),
                new UserChange.BlockOptions(toBlockEnd(request), request.getCancelReservations()));
    }

    /** An update mask that names the field without a value sets it to the default, which means no end. */
    private static Optional<Instant> toBlockEnd(UpdateUserRequest request) {
        return request.getBlockedUntilTime().equals(Timestamp.getDefaultInstance())
                ? Optional.empty()
                : Optional.of(Convert.instant("blocked_until_time", request.getBlockedUntilTime()));
    }

    @Override
    public void setPassword(SetPasswordRequest request, StreamObserver<User> to) {
        Replies.send(to, incoming -> {
            UserId id = accounts.resolve(incoming.read(), request.getUser());
            requireRecentSignInForOthers(incoming, id);
            return user(signInFlow.setPassword(
                    incoming.call(""),
                    incoming.origin(),
                    incoming.token(),
                    id,
                    request.getOldPassword(),
                    request.getPassword()));
        });
    }

    @Override
    public void eraseUser(EraseUserRequest request, StreamObserver<User> to) {
        Replies.send(to, incoming -> {
            UserId id = accounts.resolve(incoming.read(), request.getUser());
            return user(accounts.erase(incoming.call("").withReason(request.getReason()), id));
        });
    }

    @Override
    public void signOutEverywhere(SignOutEverywhereRequest request, StreamObserver<User> to) {
        Replies.send(to, incoming -> {
            UserId id = accounts.resolve(incoming.read(), request.getUser());
            return user(accounts.signOut(incoming.call(""), id));
        });
    }

    @Override
    public void createCode(CreateCodeRequest request, StreamObserver<OneTimeCode> to) {
        Replies.send(to, incoming -> {
            UserId id = accounts.resolve(incoming.read(), request.getUser());
            incoming.requireRecentSignIn();
            Accounts.IssuedCode created = accounts.createCode(incoming.call(""), id);
            return OneTimeCode.newBuilder()
                    .setCode(created.code())
                    .setExpireTime(Convert.timestamp(created.expiresAt()))
                    .build();
        });
    }

    @Override
    public void createApiKey(CreateApiKeyRequest request, StreamObserver<ApiKey> to) {
        Replies.send(to, incoming -> {
            incoming.requireRecentSignIn();
            Optional<Assignment> assignment = request.hasStaffOf()
                    ? Optional.of(toAssignment(request.getStaffOf(), StaffRole.MANAGER))
                    : Optional.empty();
            ApiKeys.ApiKey created = keys.create(
                    incoming.call(""),
                    incoming.responsibleUser(),
                    request.getName(),
                    convertRole(request.getRole()),
                    assignment,
                    request.getDays());
            return ApiKey.newBuilder()
                    .setUser(user(created.user()))
                    .setToken(created.token())
                    .setExpireTime(Convert.timestamp(created.expiresAt()))
                    .build();
        });
    }

    @Override
    public void adoptKeys(AdoptKeysRequest request, StreamObserver<User> to) {
        Replies.send(to, incoming -> {
            UserId program = accounts.resolve(incoming.read(), request.getUser());
            incoming.requireRecentSignIn();
            return user(accounts.adoptKeys(incoming.call(""), program, incoming.responsibleUser()));
        });
    }

    @Override
    public void requestPasswordReset(RequestPasswordResetRequest request, StreamObserver<Empty> to) {
        Replies.send(to, incoming -> {
            resets.request(incoming.read(), incoming.origin(), request.getStudentId());
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void redeemCode(RedeemCodeRequest request, StreamObserver<Session> to) {
        Replies.send(to, incoming -> {
            SignInFlow.UserSession known = signInFlow.redeemCode(
                    incoming.call(""),
                    incoming.origin(),
                    request.getStudentId(),
                    request.getCode(),
                    request.getPassword(),
                    request.getSecondFactorCode());
            return toSessionMessage(known, request.getStaySignedIn());
        });
    }

    @Override
    public void listUsers(ListUsersRequest request, StreamObserver<ListUsersResponse> to) {
        Replies.send(to, incoming -> {
            Page page = Page.of(request.getPageSize(), request.getPageToken(), PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX);
            var users = findUsers(incoming.read(), request, new UserId(page.afterNumber()), page.size() + 1);
            return Blocking.compute(() -> toListResponse(page, users));
        });
    }

    private List<dlsms.core.model.User> findUsers(Call call, ListUsersRequest request, UserId afterId, int limit) {
        if (!request.getKeyIssuer().isEmpty()) {
            UserId owner = accounts.resolve(call, request.getKeyIssuer());
            return accounts.lists().findByKeyOwner(call, owner, afterId, limit);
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
        message.setGroup(user.details().groups().first())
                .addAllGroups(user.details().groups().names());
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
        Block block = user.details().access().block();
        Optional.of(block.reason()).filter(reason -> !reason.isEmpty()).ifPresent(message::setBlockReason);
        block.until().map(Convert::timestamp).ifPresent(message::setBlockedUntilTime);
        ImportedDates dates = user.details().access().importedDates();
        dates.validUntilTime().map(Convert::timestamp).ifPresent(message::setValidUntilTime);
        dates.blockedUntilTime().map(Convert::timestamp).ifPresent(message::setImportedBlockEndTime);
        List<BlockCause> causes = user.details().access().importedBlocks();
        if (!causes.contains(BlockCause.STAFF)) {
            causes.forEach(cause -> message.addBlockColumns(cause.label()));
        }
        user.details()
                .pausedUntil()
                .ifPresent(until -> message.setPausedUntilTime(Convert.timestamp(until))
                        .addAllPausedForTimes(user.details().history().suspensionCauses().stream()
                                .map(Convert::timestamp)
                                .toList()));
        for (Penalties localPenalties : user.details().history().localPenalties()) {
            localPenalties
                    .pausedUntil()
                    .ifPresent(until -> message.addLocalSuspensionsBuilder()
                            .setBranch(localPenalties.place().branch())
                            .setArea(localPenalties.place().area())
                            .setEndTime(Convert.timestamp(until))
                            .addAllPausedForTimes(localPenalties.suspensionCauses().stream()
                                    .map(Convert::timestamp)
                                    .toList()));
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
