package dlsms.cli;

import dlsms.wire.v1.Branches;
import dlsms.wire.v1.StaffRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
            description = "desk, analyst, manager or administrator; for all branches unless --staff-of is given")
    private String role;

    @Option(
            names = "--staff-of",
            paramLabel = "BRANCH",
            description = "a branch in which the staff role applies, by default manager; can be repeated, '' for none")
    private List<String> branches;

    /** Returns the role and its branches, or empty if neither option was given. */
    Optional<Branches> toBranches() {
        if (role == null && branches == null) {
            return Optional.empty();
        }
        var given = Branches.newBuilder().setAllBranches(branches == null);
        Optional.ofNullable(branches).stream()
                .flatMap(List::stream)
                .filter(name -> !name.isEmpty())
                .forEach(given::addBranches);
        Optional.ofNullable(role)
                .map(text -> UserCommand.parseChoice(text, ROLES))
                .ifPresent(given::setRole);
        return Optional.of(given.build());
    }
}
