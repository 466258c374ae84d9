package dlsms.cli;

import dlsms.client.LibraryClient;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.TypedText;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.AdoptKeysRequest;
import dlsms.wire.v1.ApiKey;
import dlsms.wire.v1.CreateApiKeyRequest;
import dlsms.wire.v1.CreateCodeRequest;
import dlsms.wire.v1.EraseUserRequest;
import dlsms.wire.v1.GetUserRequest;
import dlsms.wire.v1.ImportServiceGrpc;
import dlsms.wire.v1.ListNoticesRequest;
import dlsms.wire.v1.ListUsersRequest;
import dlsms.wire.v1.ListUsersResponse;
import dlsms.wire.v1.Notice;
import dlsms.wire.v1.NoticeServiceGrpc;
import dlsms.wire.v1.OneTimeCode;
import dlsms.wire.v1.RemoveSecondFactorRequest;
import dlsms.wire.v1.SignOutEverywhereRequest;
import dlsms.wire.v1.StaffRole;
import dlsms.wire.v1.UpdateUserRequest;
import dlsms.wire.v1.User;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code user} command: finds, shows, changes, imports and exports accounts. */
@Command(description = "Manages the accounts of students and staff.", synopsisSubcommandLabel = "COMMAND")
final class UserCommand {

    private static final String REASON_HELP = "the reason, for the audit log";
    private static final List<String> HEADER =
            List.of("USER", "STUDENT ID", "NAME", "ROLE", "GROUP", "SINCE", "MAY RESERVE");

    @Command(name = "find", description = "Finds the accounts whose student ID, card number or name contains a text.")
    int find(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Mixin PageReader pages,
            @Parameters(paramLabel = "TEXT", description = "the text to find, in any letter case") String text) {
        var request = ListUsersRequest.newBuilder().setQuery(text).setPageSize(pages.pageSize());
        try (LibraryClient client = cluster.open()) {
            var places = new PlaceLookup(client);
            List<User> users = pages.read(
                    token -> client.call(
                            AccountServiceGrpc.getListUsersMethod(),
                            request.setPageToken(token).build()),
                    ListUsersResponse::getUsersList,
                    ListUsersResponse::getNextPageToken);
            output.print(
                    () -> TextTable.of(HEADER, users, each -> row(each, places)), () -> Json.list(users, Json::of));
            return ExitCode.OK.number();
        }
    }

    /** The options of {@code user change}. */
    static final class Changes {

        @Option(names = "--name", paramLabel = "NAME", description = "the user's name")
        private String name;

        @Option(
                names = "--role",
                paramLabel = "ROLE",
                description = "student, operator (only administers the servers) or staff")
        private String role;

        @Option(
                names = "--group",
                paramLabel = "GROUP",
                description = "a group with its own booking rules; can be repeated; '' for none")
        private List<String> groups = List.of();

        @Option(names = "--card", paramLabel = "NUMBER", description = "the library card number; '' for none")
        private String card;

        @Option(names = "--email", paramLabel = "ADDRESS", description = "the email address; '' for none")
        private String email;

        @Option(
                names = "--language",
                paramLabel = "CODE",
                description = "language of the messages to the user, such as de; '' for unknown")
        private String language;

        @Option(
                names = "--messages",
                paramLabel = "CHOICES",
                description = "channels for each kind of message, such as 'offers:mail+phone reminders:none';"
                        + " '' for the defaults")
        private String messageChoices;

        @Option(
                names = "--blocked",
                paramLabel = "yes|no",
                description = "whether the user is blocked from reserving seats and from using staff rights")
        private String blocked;

        @Mixin
        private StaffRoleOptions staffRole;

        @Option(names = "--forgive", description = "forgive the user's no-shows")
        private boolean forgiveNoShows;

        @Option(
                names = "--student-id",
                paramLabel = "ID",
                description = "a new student ID, with which the user signs in")
        private String studentId;

        @Option(
                names = "--unlink",
                description = "link the account to the next person who signs in at the university with this ID")
        private boolean unlink;

        @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = REASON_HELP)
        private String reason;

        UpdateUserRequest toRequest(LibraryClient client, String user) {
            var request = UpdateUserRequest.newBuilder()
                    .setUser(user)
                    .setForgiveNoShows(forgiveNoShows)
                    .setUnlink(unlink)
                    .setReason(reason);
            Optional.ofNullable(studentId).ifPresent(request::setStudentId);
            Optional.ofNullable(name).ifPresent(request::setName);
            Optional.ofNullable(role).map(text -> parseChoice(text, ROLES)).ifPresent(request::setRole);
            if (groups.size() == 1 && groups.getFirst().isBlank()) {
                request.setGroup("");
            } else {
                request.addAllGroups(groups);
            }
            Optional.ofNullable(card).ifPresent(request::setCard);
            Optional.ofNullable(email).ifPresent(request::setEmail);
            Optional.ofNullable(language).ifPresent(request::setLanguage);
            Optional.ofNullable(messageChoices).ifPresent(request::setMessages);
            var lookup = GetUserRequest.newBuilder().setUser(user).build();
            staffRole
                    .toBranches(() -> Optional.of(client.call(AccountServiceGrpc.getGetUserMethod(), lookup)))
                    .ifPresent(request::setStaffOf);
            Optional.ofNullable(blocked)
                    .map(text -> parseChoice(text, Map.of("yes", true, "no", false)))
                    .ifPresent(request::setBlocked);
            return request.build();
        }

        private static final Map<String, User.Role> ROLES =
                Map.of("student", User.Role.STUDENT, "operator", User.Role.OPERATOR, "staff", User.Role.STAFF);
    }

    @Command(name = "change", description = "Changes the given properties of an account.")
    int change(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Mixin Changes changes,
            @Parameters(paramLabel = "STUDENT_ID", description = "the user whose account is changed")
                    String studentId) {
        try (LibraryClient client = cluster.open()) {
            var places = new PlaceLookup(client);
            changes.staffRole.checkBranches(places, output);
            UpdateUserRequest request = changes.toRequest(client, ReservationCommand.userReference(studentId));
            if (mayRemoveRights(request)
                    && KeyEffects.warnOfOwnedKeys(client, output, studentId)
                    && Confirmation.canAsk(output)
                    && !Confirmation.ask(output, "Change the account now? Type yes: ")) {
                return ExitCode.OK.number();
            }
            User user = client.call(AccountServiceGrpc.getUpdateUserMethod(), request);
            if (user.getRemovedCredentialsCount() > 0) {
                output.printNote(describeRemovedCredentials(user));
            }
            return print(output, places, user);
        }
    }

    private static boolean mayRemoveRights(UpdateUserRequest request) {
        return request.getBlocked()
                || request.hasStaffOf()
                || request.hasRole() && request.getRole() != User.Role.STAFF;
    }

    private static String describeRemovedCredentials(User user) {
        String removed = user.getRemovedCredentialsList().stream()
                .map(credential -> switch (credential) {
                    case PASSWORD -> "password";
                    case SECOND_FACTOR -> "authenticator app";
                    case UNIVERSITY_LINK -> "link to the university account";
                    case SIGN_IN_CODE -> "sign-in code";
                    case KEYS -> "keys";
                    case CREDENTIAL_UNSPECIFIED, UNRECOGNIZED -> "another credential";
                })
                .collect(Collectors.joining(", "));
        String remedy = user.getRemovedCredentialsList().contains(User.Credential.KEYS)
                ? "Create a new key with: dlsms user key "
                : "Give the owner a new sign-in code with: dlsms user code ";
        return "The promotion removed what an administrator could use to sign in: " + removed + ". " + remedy
                + user.getStudentId();
    }

    @Command(
            name = "import",
            description = {
                "Imports people from a spreadsheet: creates new accounts and updates existing ones. Shows"
                        + " only a preview unless --yes is given.",
                "Columns: student_id, name (or first_name and last_name), group, card, blocked."
            })
    int importUsers(
            @Mixin TableFiles table,
            @Mixin TableFiles.ImportOptions options,
            @Option(
                            names = "--codes",
                            paramLabel = "FILE",
                            required = true,
                            description = "a new file for the codes with which new users set their password")
                    Path codes) {
        return table.importTable(ImportServiceGrpc.getImportUsersMethod(), options, Optional.of(codes));
    }

    @Command(name = "export", description = "Exports all accounts to a new file that can be imported again.")
    int exportUsers(@Mixin TableFiles table) {
        return table.exportTable(
                (client, request) -> client.callLong(ImportServiceGrpc.getExportUsersMethod(), request));
    }

    @Command(
            name = "erase",
            description = "Erases a user's personal data. Past reservations remain in the reports,"
                    + " without a name. This can't be undone.")
    int erase(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Option(names = "--yes", description = "don't ask for confirmation") boolean yes,
            @Option(names = "--reason", paramLabel = "TEXT", defaultValue = "", description = REASON_HELP)
                    String reason,
            @Parameters(paramLabel = "STUDENT_ID", description = "the user to erase") String studentId) {
        if (!yes) {
            Confirmation.requireTerminal(output);
        }
        var request = EraseUserRequest.newBuilder()
                .setUser(ReservationCommand.userReference(studentId))
                .setReason(reason);
        try (LibraryClient client = cluster.open()) {
            KeyEffects.warnOfOwnedKeys(client, output, studentId);
            if (!yes && !Confirmation.ask(output, "Erase " + studentId + " for good? Type yes: ")) {
                return ExitCode.OK.number();
            }
            User erased = client.call(AccountServiceGrpc.getEraseUserMethod(), request.build());
            output.print(
                    () -> studentId + " is erased, and is " + erased.getStudentId() + " now", () -> Json.of(erased));
            return ExitCode.OK.number();
        }
    }

    @Command(name = "data", description = "Exports all data stored about a user to a new JSON file.")
    int exportPersonalData(
            @Mixin PersonalDataCommand command,
            @Parameters(index = "0", paramLabel = "USER", description = ReservationCommand.USER_HELP) String user,
            @Parameters(
                            index = "1",
                            paramLabel = "FILE",
                            description = "the file to create, readable only by its owner")
                    Path path) {
        return command.save(user, path);
    }

    @Command(name = "code", description = "Creates a code with which a user can set a new password.")
    int createSignInCode(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "STUDENT_ID", description = "the user who gets the code") String studentId) {
        var request = CreateCodeRequest.newBuilder().setUser(ReservationCommand.userReference(studentId));
        try (LibraryClient client = cluster.open()) {
            OneTimeCode code = client.call(AccountServiceGrpc.getCreateCodeMethod(), request.build());
            output.print(() -> code.getCode() + " until " + TimeText.format(code.getExpireTime()), () -> Json.of(code));
            return ExitCode.OK.number();
        }
    }

    /** The options that set the role of an API key. Without them, the node chooses the role. */
    static final class KeyRoleOptions {

        @Option(names = "--staff", description = "give the key staff rights; a new program has a student's")
        private boolean staff;

        @Option(names = "--operator", description = "give the key operator rights, for example to make backups")
        private boolean operator;

        User.Role role() {
            return staff ? User.Role.STAFF : operator ? User.Role.OPERATOR : User.Role.ROLE_UNSPECIFIED;
        }
    }

    @Command(
            name = "key",
            description = {
                "Creates an API key, a long-lived token for a program. The key is shown only once.",
                "An existing program keeps its rights, unless you name others. 'user sign-out api:NAME' revokes all"
                        + " keys of the program. Devices get their keys on the staff page \"Screens and gates\"."
            })
    int createApiKey(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Mixin KeyRoleOptions rights,
            @Mixin StaffRoleOptions staffRole,
            @Option(
                            names = "--days",
                            paramLabel = "DAYS",
                            defaultValue = "365",
                            description = "days for which the key is valid (${DEFAULT-VALUE})")
                    int days,
            @Parameters(paramLabel = "NAME", description = "the program's name, or its account api:NAME") String name) {
        var request = CreateApiKeyRequest.newBuilder()
                .setName(name)
                .setRole(rights.role())
                .setDays(days);
        try (LibraryClient client = cluster.open()) {
            var places = new PlaceLookup(client);
            staffRole.checkBranches(places, output);
            List<User> before = findPrograms(client, name);
            staffRole
                    .toBranches(() -> before.stream()
                            .filter(program -> TypedText.areEquivalent(program.getStudentId(), programId(name)))
                            .findFirst())
                    .ifPresent(request::setStaffOf);
            ApiKey key = client.call(AccountServiceGrpc.getCreateApiKeyMethod(), request.build());
            if (before.stream().anyMatch(program -> hasLostKeys(program, key.getUser()))) {
                output.printNote("The promotion revoked the program's earlier keys, because an administrator could"
                        + " hold them. Install the new key wherever they are used.");
            }
            output.print(
                    () -> key.getToken() + System.lineSeparator() + "for "
                            + key.getUser().getStudentId() + " until " + TimeText.format(key.getExpireTime()),
                    () -> Json.of(key));
            KeyEffects.describe(before, key.getUser(), places).forEach(output::printNote);
            return ExitCode.OK.number();
        }
    }

    private static String programId(String name) {
        return MachineAccountIds.isProgram(name) ? name : MachineAccountIds.PROGRAM_PREFIX + name;
    }

    private static List<User> findPrograms(LibraryClient client, String name) {
        var request = ListUsersRequest.newBuilder().setQuery(programId(name));
        List<User> programs = new ArrayList<>();
        do {
            ListUsersResponse page = client.call(AccountServiceGrpc.getListUsersMethod(), request.build());
            programs.addAll(page.getUsersList());
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        return programs;
    }

    private static boolean hasLostKeys(User before, User after) {
        return before.getId() == after.getId()
                && before.getRole() != after.getRole()
                && before.getKeysCount() > 0
                && Collections.disjoint(before.getKeysList(), after.getKeysList());
    }

    @Command(name = "keys", description = "Lists the valid keys of programs and devices that a person owns.")
    int listKeys(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Mixin PageReader pages,
            @Parameters(paramLabel = "USER", description = ReservationCommand.USER_HELP) String user) {
        try (LibraryClient client = cluster.open()) {
            int ownerId = client.call(
                            AccountServiceGrpc.getGetUserMethod(),
                            GetUserRequest.newBuilder()
                                    .setUser(ReservationCommand.userReference(user))
                                    .build())
                    .getId();
            var request = ListUsersRequest.newBuilder()
                    .setKeyIssuer(Integer.toString(ownerId))
                    .setPageSize(pages.pageSize());
            List<User> programs = pages.read(
                    token -> client.call(
                            AccountServiceGrpc.getListUsersMethod(),
                            request.setPageToken(token).build()),
                    ListUsersResponse::getUsersList,
                    ListUsersResponse::getNextPageToken);
            var places = new PlaceLookup(client);
            List<List<String>> rows = programs.stream()
                    .flatMap(program -> program.getKeysList().stream()
                            .filter(key -> key.getOwnerId() == ownerId)
                            .map(key -> List.of(
                                    program.getStudentId(),
                                    formatRole(program, places),
                                    key.getKind(),
                                    TimeText.format(key.getCreateTime()),
                                    TimeText.format(key.getExpireTime()))))
                    .toList();
            output.print(
                    () -> TextTable.of(List.of("PROGRAM", "ROLE", "KIND", "CREATED", "UNTIL"), rows, row -> row),
                    () -> Json.list(programs, Json::of));
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "adopt-keys",
            description = "Makes you the owner of a program's API keys, so that they keep their rights when their"
                    + " creator loses them.")
    int adoptKeys(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "PROGRAM", description = "the program's account, api:NAME") String program) {
        var request = AdoptKeysRequest.newBuilder().setUser(ReservationCommand.userReference(program));
        try (LibraryClient client = cluster.open()) {
            return print(
                    output,
                    new PlaceLookup(client),
                    client.call(AccountServiceGrpc.getAdoptKeysMethod(), request.build()));
        }
    }

    @Command(
            name = "remove-second-factor",
            description = "Removes a user's authenticator app, for example after the phone was lost.")
    int removeSecondFactor(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "USER", description = ReservationCommand.USER_HELP) String user) {
        var request = RemoveSecondFactorRequest.newBuilder().setUser(ReservationCommand.userReference(user));
        try (LibraryClient client = cluster.open()) {
            return print(
                    output,
                    new PlaceLookup(client),
                    client.call(AccountServiceGrpc.getRemoveSecondFactorMethod(), request.build()));
        }
    }

    @Command(name = "notices", description = "Lists a user's recent notices, newest first.")
    int notices(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "USER", description = ReservationCommand.USER_HELP) String user) {
        var request = ListNoticesRequest.newBuilder().setUser(ReservationCommand.userReference(user));
        try (LibraryClient client = cluster.open()) {
            List<Notice> notices = client.call(NoticeServiceGrpc.getListNoticesMethod(), request.build())
                    .getNoticesList();
            output.print(
                    () -> TextTable.of(
                            List.of("WHEN", "WHAT", "RESERVATION", "SEAT", "REASON"), notices, UserCommand::row),
                    () -> Json.list(notices, Json::of));
            return ExitCode.OK.number();
        }
    }

    private static List<String> row(Notice notice) {
        return List.of(
                TimeText.format(notice.getCreateTime()),
                notice.getKind().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                notice.getReservationId() == 0 ? "-" : Integer.toString(notice.getReservationId()),
                notice.getSeatId() == 0 ? "-" : Integer.toString(notice.getSeatId()),
                notice.getReason().isEmpty() ? "-" : notice.getReason());
    }

    @Command(name = "sign-out", description = "Signs a user out on all devices.")
    int signOut(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "USER", description = ReservationCommand.USER_HELP) String user) {
        var request = SignOutEverywhereRequest.newBuilder().setUser(ReservationCommand.userReference(user));
        try (LibraryClient client = cluster.open()) {
            User updatedUser = client.call(AccountServiceGrpc.getSignOutEverywhereMethod(), request.build());
            return print(output, new PlaceLookup(client), updatedUser);
        }
    }

    private static int print(Output output, PlaceLookup places, User user) {
        output.print(() -> TextTable.of(HEADER, List.of(user), each -> row(each, places)), () -> Json.of(user));
        return ExitCode.OK.number();
    }

    private static List<String> row(User user, PlaceLookup places) {
        return List.of(
                Integer.toString(user.getId()),
                user.getStudentId(),
                user.getName(),
                formatRole(user, places),
                formatGroups(user),
                TimeText.format(user.getCreateTime()),
                formatMayReserve(user, places));
    }

    private static String formatMayReserve(User user, PlaceLookup places) {
        if (user.getBlocked()) {
            return "no, blocked";
        }
        return (user.hasPausedUntilTime() ? "from " + TimeText.format(user.getPausedUntilTime()) : "yes")
                + user.getLocalSuspensionsList().stream()
                        .map(local -> ", in %s from %s"
                                .formatted(
                                        local.getArea().isEmpty()
                                                ? places.branchName(local.getBranch())
                                                : places.areaName(local.getBranch(), local.getArea()),
                                        TimeText.format(local.getEndTime())))
                        .collect(Collectors.joining());
    }

    static <T> T parseChoice(String text, Map<String, T> choices) {
        return Optional.ofNullable(choices.get(text.toLowerCase(Locale.ROOT)))
                .orElseThrow(() -> new FatalCondition(
                        ExitCode.USAGE,
                        "'" + text + "' is none of " + String.join(", ", new TreeSet<>(choices.keySet()))));
    }

    private static String formatRole(User user, PlaceLookup places) {
        if (user.hasEffectiveRole()
                && !user.getEffectiveRole().equals(user.getStaffRole().name())) {
            return user.getEffectiveRole().toLowerCase(Locale.ROOT);
        }
        String staffRoleName = user.getStaffRole().name().toLowerCase(Locale.ROOT);
        if (user.getStaffBranchesCount() == 0) {
            return user.getStaffOfAllBranches()
                    ? staffRoleName
                    : user.getRole().name().toLowerCase(Locale.ROOT);
        }
        // Show a manager as "staff of <branches>", because scripts expect that text.
        boolean showsRoleName = user.getStaffRole() == StaffRole.DESK || user.getStaffRole() == StaffRole.ANALYST;
        return (showsRoleName ? staffRoleName : "staff") + " of " + places.branchNames(user.getStaffBranchesList());
    }

    static String formatGroups(User user) {
        return user.getGroupsCount() == 0 ? "-" : String.join("; ", user.getGroupsList());
    }
}
