package dlsms.core.model.value;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A staff role and the branches in which a user has it.
 *
 * @param branches the names of the branches; empty if the role applies everywhere or nowhere
 * @param everywhere whether the role applies to all branches, including future ones
 */
public record Assignment(StaffRole role, List<String> branches, boolean everywhere) {

    public static final Assignment NONE = managerOf(List.of());

    public Assignment {
        everywhere |= role == StaffRole.ADMINISTRATOR;
        branches = everywhere ? List.of() : List.copyOf(branches);
        role = everywhere || !branches.isEmpty() ? role : StaffRole.MANAGER;
    }

    public static Assignment managerOf(List<String> branches) {
        return new Assignment(StaffRole.MANAGER, branches, false);
    }

    /** Returns whether the role applies anywhere. */
    public boolean isAssigned() {
        return everywhere || !branches.isEmpty();
    }

    /** Returns whether the assignment takes effect in an account with this role. Other roles supersede it. */
    public boolean isEffectiveFor(Role accountRole) {
        return accountRole == Role.STUDENT && isAssigned();
    }

    /**
     * Returns whether this assignment grants all permissions of {@code other} in every branch where {@code other}
     * applies.
     */
    public boolean includes(Assignment other) {
        return !other.isAssigned()
                || role.permissions().containsAll(other.role.permissions())
                        && (everywhere || !other.everywhere && branches.containsAll(other.branches));
    }

    /**
     * Returns a copy in which the function {@code name} has been applied to each branch name. The new names are sorted.
     */
    public Assignment withBranchesRenamed(UnaryOperator<String> name) {
        return new Assignment(
                role, branches.stream().map(name).distinct().sorted().toList(), everywhere);
    }

    /**
     * Returns whether the role must be stored. A record with branches alone means the manager role in those branches.
     */
    public boolean hasExplicitRole() {
        return role != StaffRole.MANAGER || everywhere;
    }
}
