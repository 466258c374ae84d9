package dlsms.cli;

import dlsms.client.LibraryClient;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.ListUsersRequest;
import dlsms.wire.v1.User;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Says how a command affects programs and their API keys. */
final class KeyEffects {

    private static final int PROGRAMS_LISTED_MAX = 1_000;

    private KeyEffects() {}

    /** Names the programs that would lose rights together with this user. Returns whether there are any. */
    static boolean warnOfOwnedKeys(LibraryClient client, Output output, String studentId) {
        var request = ListUsersRequest.newBuilder()
                .setKeyIssuer(ReservationCommand.userReference(studentId))
                .setPageSize(PROGRAMS_LISTED_MAX);
        List<String> programs =
                client.call(AccountServiceGrpc.getListUsersMethod(), request.build()).getUsersList().stream()
                        .filter(program -> program.getPermissionsCount() > 0
                                || program.getKeysList().stream()
                                        .anyMatch(key -> key.getKind().equals("CALENDAR_WITH_NAMES")))
                        .map(User::getStudentId)
                        .toList();
        if (!programs.isEmpty()) {
            output.printNote("These programs have keys that lose every right that " + studentId + " loses: "
                    + String.join(", ", programs) + ". To keep one running, use: dlsms user adopt-keys PROGRAM");
        }
        return !programs.isEmpty();
    }

    /** @param accountsBefore accounts as they were before; the program's is among them unless it is new */
    static List<String> describe(List<User> accountsBefore, User after, PlaceLookup places) {
        Optional<User> before = accountsBefore.stream()
                .filter(account -> account.getId() == after.getId())
                .findFirst();
        String rights = "Its keys have the rights of " + describeRights(after, places);
        if (before.isEmpty()) {
            return List.of("Created the account " + after.getStudentId() + ".", rights + ".");
        }
        String oldRights = describeRights(before.get(), places);
        return List.of(
                "The account " + after.getStudentId() + " existed already.",
                rights
                        + (oldRights.equals(describeRights(after, places))
                                ? ", as before."
                                : ", no longer of " + oldRights + "."),
                describeEndedKeys(before.get(), after));
    }

    private static String describeRights(User account, PlaceLookup places) {
        if (account.getRole() == User.Role.STAFF) {
            return "full staff";
        }
        if (account.getRole() == User.Role.OPERATOR) {
            return "an operator";
        }
        if (!account.getStaffOfAllBranches() && account.getStaffBranchesCount() == 0) {
            return "a student";
        }
        return "the role " + account.getStaffRole().name().toLowerCase(Locale.ROOT) + " in "
                + (account.getStaffOfAllBranches()
                        ? "all branches"
                        : places.branchNames(account.getStaffBranchesList()));
    }

    private static String describeEndedKeys(User before, User after) {
        long now = Instant.now().getEpochSecond();
        List<String> creationTimes = before.getKeysList().stream()
                .filter(key -> key.getExpireTime().getSeconds() > now
                        && !after.getKeysList().contains(key))
                .map(key -> TimeText.format(key.getCreateTime()))
                .toList();
        return creationTimes.isEmpty()
                ? "No earlier key has ended."
                : "The keys created at these times have ended: " + String.join(", ", creationTimes) + ".";
    }
}
