package dlsms.cli;

import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.AccountEndServiceGrpc;
import dlsms.wire.v1.AccountEnds;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.EndUsersRequest;
import dlsms.wire.v1.FindMissingUsersRequest;
import dlsms.wire.v1.GetAccountEndsRequest;
import dlsms.wire.v1.GetUserRequest;
import dlsms.wire.v1.KeepUsersRequest;
import dlsms.wire.v1.ListEndingUsersRequest;
import dlsms.wire.v1.UpdateAccountEndsRequest;
import dlsms.wire.v1.User;
import dlsms.wire.v1.UserList;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code accounts} command: expires accounts that are no longer needed and shows the cluster's capacity usage. */
@Command(description = "Manages the expiry of accounts that are no longer needed.", synopsisSubcommandLabel = "COMMAND")
final class AccountsCommand {

    private static final String NEVER = "never";
    private static final List<String> HEADER = List.of("USER", "STUDENT ID", "NAME", "GROUP", "MAIL", "ENDS");

    @Command(
            name = "show",
            description = "Shows how much of the cluster's capacity is used, and when unused accounts expire.")
    int show(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            var request = GetAccountEndsRequest.getDefaultInstance();
            return print(output, client.call(AccountEndServiceGrpc.getGetAccountEndsMethod(), request));
        }
    }

    @Command(
            name = "unused",
            description = "Sets the months of inactivity after which an account is set to expire in 30 days."
                    + " Its user gets an email if the nodes have a mail server and know an address.")
    int setUnusedMonths(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "MONTHS|never", description = "3 to 120 months, counted from now") String text) {
        if (!text.matches(NEVER + "|[1-9][0-9]{0,2}")) {
            throw new FatalCondition(ExitCode.USAGE, "give 3 to 120 months or 'never', not '" + text + "'");
        }
        var request =
                UpdateAccountEndsRequest.newBuilder().setUnusedMonths(text.equals(NEVER) ? 0 : Integer.parseInt(text));
        try (LibraryClient client = cluster.open()) {
            return print(output, client.call(AccountEndServiceGrpc.getUpdateAccountEndsMethod(), request.build()));
        }
    }

    /** The options of {@code accounts missing}. */
    static final class MissingOptions {

        @Option(
                names = "--end",
                paramLabel = "COUNT",
                defaultValue = "0",
                description = "end the accounts if the list still has exactly this many; without this"
                        + " option they are only listed")
        private int expectedAccountCount;

        @Option(
                names = "--days",
                paramLabel = "DAYS",
                defaultValue = "30",
                description = "days until the accounts end, 1 to 365 (${DEFAULT-VALUE})")
        private int days;

        @Option(
                names = "--except-group",
                paramLabel = "GROUP",
                description = "keep the accounts of this group; can be repeated")
        private List<String> groups = List.of();

        @Option(
                names = "--encoding",
                paramLabel = "NAME",
                defaultValue = "",
                description = "encoding of a CSV file, such as windows-1250; UTF-8 by default")
        private String encoding;
    }

    @Command(
            name = "missing",
            description = "Lists or ends the accounts that are missing from a spreadsheet of people.")
    int findMissing(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Mixin MissingOptions options,
            @Parameters(
                            paramLabel = "FILE",
                            description = "spreadsheet of all people at the university, as for 'user import'")
                    Path file) {
        var request = FindMissingUsersRequest.newBuilder()
                .setFile(TableFiles.read(file))
                .setEncoding(options.encoding);
        try (LibraryClient client = cluster.openForImport()) {
            UserList userList = client.callLong(AccountEndServiceGrpc.getFindMissingUsersMethod(), request.build());
            List<User> users = userList.getUsersList().stream()
                    .filter(user -> Collections.disjoint(options.groups, user.getGroupsList()))
                    .toList();
            if (options.expectedAccountCount == 0) {
                String nextStepHint = "Nothing was changed. To end these accounts, add --end " + users.size() + ".";
                return print(
                        output, users, users.isEmpty() ? "Nobody is missing." : nextStepHint + omittedNote(userList));
            }
            if (options.expectedAccountCount != users.size()) {
                throw new FatalCondition(
                        ExitCode.USAGE,
                        "the list has " + users.size() + " accounts, not " + options.expectedAccountCount
                                + ": look at it again");
            }
            var endRequest = EndUsersRequest.newBuilder()
                    .addAllUserIds(users.stream().map(User::getId).toList())
                    .setDays(options.days);
            return print(output, client.callLong(AccountEndServiceGrpc.getEndUsersMethod(), endRequest.build()));
        }
    }

    @Command(name = "ending", description = "Lists the accounts that are scheduled to end.")
    int listExpiring(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            UserList userList = client.call(
                    AccountEndServiceGrpc.getListEndingUsersMethod(), ListEndingUsersRequest.getDefaultInstance());
            return print(
                    output,
                    userList.getUsersList(),
                    "Accounts that will end: " + userList.getTotalCount() + "." + omittedNote(userList));
        }
    }

    @Command(name = "keep", description = "Cancels the scheduled end of accounts.")
    int keep(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "STUDENT_ID", arity = "1..*", description = "the users whose accounts are kept")
                    List<String> ids) {
        try (LibraryClient client = cluster.open()) {
            var request = KeepUsersRequest.newBuilder();
            for (String id : ids) {
                var user = GetUserRequest.newBuilder().setUser(ReservationCommand.userReference(id));
                request.addUserIds(client.call(AccountServiceGrpc.getGetUserMethod(), user.build())
                        .getId());
            }
            return print(output, client.call(AccountEndServiceGrpc.getKeepUsersMethod(), request.build()));
        }
    }

    private static String omittedNote(UserList list) {
        int omittedCount = list.getTotalCount() - list.getUsersCount();
        return omittedCount == 0 ? "" : " " + omittedCount + " more are not shown.";
    }

    private static int print(Output output, List<User> users, String footer) {
        output.print(
                () -> users.isEmpty()
                        ? footer
                        : TextTable.of(HEADER, users, AccountsCommand::row) + System.lineSeparator() + footer,
                () -> Json.list(users, Json::of));
        return ExitCode.OK.number();
    }

    private static List<String> row(User user) {
        return List.of(
                Integer.toString(user.getId()),
                user.getStudentId(),
                user.getName(),
                UserCommand.formatGroups(user),
                user.getEmail().isEmpty() ? "-" : user.getEmail(),
                user.hasEndTime() ? TimeText.format(user.getEndTime()) : "-");
    }

    private static int print(Output output, AccountEnds ends) {
        String unusedPolicy = ends.getUnusedMonths() == 0
                ? "stay"
                : "end 30 days after a warning, which comes after " + ends.getUnusedMonths() + " months";
        output.print(
                () -> String.join(
                        System.lineSeparator(),
                        "accounts: " + formatUsage(ends.getUserCount(), ends.getUsersMax(), ends.getUsersNearlyFull()),
                        "expected in the next 60 days: " + ends.getExpectedCount(),
                        "about to end: " + ends.getEndingCount(),
                        "unused accounts: " + unusedPolicy,
                        "seats: " + formatUsage(ends.getSeatCount(), ends.getSeatsMax(), ends.getSeatsNearlyFull())),
                () -> Json.of(ends));
        return ExitCode.OK.number();
    }

    private static String formatUsage(int count, int max, boolean isNearlyFull) {
        return count + " of " + max + (isNearlyFull ? ", NEARLY FULL" : "");
    }
}
