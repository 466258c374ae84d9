package dlsms.integration.auth;

import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.StaffRole;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Maps groups at the university to staff roles. */
public record RoleGroups(List<Group> groups) {

    public static final RoleGroups NONE = new RoleGroups(List.of());

    /**
     * A group whose members have a role.
     *
     * @param branch the branch in which they have it, or empty for all branches
     * @param name the group as the sign-in service names it
     */
    public record Group(StaffRole role, Optional<String> branch, String name) {

        /** Parses {@code ROLE=GROUP} or {@code ROLE@BRANCH=GROUP}. Returns empty for any other string. */
        public static Optional<Group> parse(String text) {
            String[] sides = text.strip().split("=", 2);
            if (sides.length != 2 || sides[1].isBlank()) {
                return Optional.empty();
            }
            String[] key = sides[0].split("@", 2);
            Optional<String> branch = key.length == 2 ? Optional.of(key[1].strip()) : Optional.empty();
            return StaffRole.fromExternalName(key[0].strip())
                    .filter(role -> branch.isEmpty()
                            || role != StaffRole.ADMINISTRATOR && !branch.get().isEmpty())
                    .map(role -> new Group(role, branch, sides[1].strip()));
        }
    }

    /**
     * Returns the highest role granted by a person's groups, with all branches in which that role is granted. Returns
     * empty if no groups are configured.
     */
    public Optional<Assignment> assignment(Predicate<Group> isMember) {
        if (groups.isEmpty()) {
            return Optional.empty();
        }
        List<Group> memberships = groups.stream().filter(isMember).toList();
        StaffRole role = memberships.stream()
                .map(Group::role)
                .max(Comparator.naturalOrder())
                .orElse(StaffRole.MANAGER);
        List<Group> grantingGroups =
                memberships.stream().filter(group -> group.role() == role).toList();
        return Optional.of(new Assignment(
                role,
                grantingGroups.stream()
                        .flatMap(group -> group.branch().stream())
                        .toList(),
                grantingGroups.stream().anyMatch(group -> group.branch().isEmpty())));
    }
}
