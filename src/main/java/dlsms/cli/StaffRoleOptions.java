package dlsms.cli;

import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import dlsms.wire.v1.Branches;
import dlsms.wire.v1.StaffRole;
import dlsms.wire.v1.User;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The options that give an account or an API key a staff role. */
final class StaffRoleOptions {

    private static final Map<String, StaffRole> ROLES = Map.of(
            "desk",
            StaffRole.DESK,
            "analyst",
            StaffRole.ANALYST,
            "manager",
            StaffRole.MANAGER,
            "administrator",
            StaffRole.ADMINISTRATOR);

    @Option(
            names = "--staff-role",
            paramLabel = "ROLE",
            description = "desk, analyst, manager or administrator; new staff get all branches without --staff-of")
    private String role;

    @Option(
            names = "--staff-of",
            paramLabel = "BRANCH",
            description = "a branch in which the staff role applies, which is manager for new staff; can be repeated,"
                    + " '' for none")
    private List<String> branches;

    void checkBranches(PlaceLookup places, Output output) {
        if (branches != null) {
            branches.forEach(branch -> places.check(output, branch, ""));
        }
    }

    /**
     * Returns the role and its branches, or empty if neither option was given. An omitted option keeps its value.
     *
     * @param account reads the account, which may not exist yet
     */
    Optional<Branches> toBranches(Supplier<Optional<User>> account) {
        if (role == null && branches == null) {
            return Optional.empty();
        }
        var given = Branches.newBuilder().setAllBranches(branches == null);
        account.get()
                .filter(user -> user.getStaffOfAllBranches() || user.getStaffBranchesCount() > 0)
                .ifPresent(user -> {
                    if (branches == null) {
                        given.setAllBranches(user.getStaffOfAllBranches()).addAllBranches(user.getStaffBranchesList());
                    } else if (user.getStaffRole() != StaffRole.ADMINISTRATOR) { // which can't be limited
                        given.setRole(user.getStaffRole());
                    }
                });
        Optional.ofNullable(branches).stream()
                .flatMap(List::stream)
                .filter(name -> !name.isEmpty())
                .forEach(given::addBranches);
        Optional.ofNullable(role)
                .map(text -> UserCommand.parseChoice(text, ROLES))
                .ifPresent(given::setRole);
        if (role != null
                && !given.getAllBranches()
                && given.getBranchesCount() == 0
                && given.getRole() != StaffRole.ADMINISTRATOR) {
            throw new FatalCondition(
                    ExitCode.USAGE,
                    "the role " + role + " needs a branch: name one with --staff-of, or leave that out for all");
        }
        if (given.getRole() == StaffRole.ADMINISTRATOR && branches == null) {
            given.setAllBranches(true).clearBranches();
        }
        if (given.getRole() == StaffRole.ADMINISTRATOR && given.getBranchesCount() > 0) {
            throw new FatalCondition(
                    ExitCode.USAGE, "an administrator can't be limited to some branches: leave out --staff-of");
        }
        return Optional.of(given.build());
    }
}
