package dlsms.core.model.value;

import java.util.List;

/**
 * The permissions that somebody has now, and the branches to which they apply.
 *
 * @param branches the names of the branches, unless the permissions apply everywhere
 */
public record Rights(List<Permission> permissions, List<String> branches, boolean everywhere) {

    public static final Rights NONE = new Rights(List.of(), List.of(), false);

    private static final Rights ALL = new Rights(List.of(Permission.values()), List.of(), true);
    private static final Rights OPERATOR_RIGHTS = new Rights(List.of(Permission.OPERATE), List.of(), true);

    public static Rights of(Role role) {
        return switch (role) {
            case STUDENT -> NONE;
            case OPERATOR -> OPERATOR_RIGHTS;
            case STAFF -> ALL;
        };
    }

    /** Returns the rights of a staff role in all branches. */
    public static Rights of(StaffRole role) {
        return new Rights(role.permissions(), List.of(), true);
    }

    /** Returns the rights of an account. The assignment is ignored for operators and full staff. */
    public static Rights of(Role role, Assignment assignment) {
        return assignment.isEffectiveFor(role)
                ? new Rights(assignment.role().permissions(), assignment.branches(), assignment.everywhere())
                : of(role);
    }

    public boolean isNone() {
        return permissions.isEmpty();
    }

    /** Returns whether the permission is held in any branch. */
    public boolean has(Permission permission) {
        return permissions.contains(permission);
    }

    public boolean has(Permission permission, String branch) {
        return has(permission) && appliesTo(branch);
    }

    public boolean appliesTo(String branch) {
        return everywhere || branches.contains(branch);
    }

    /** Returns whether the holder may list every account, rather than only the people who use certain branches. */
    public boolean mayListAllAccounts() {
        return has(Permission.MANAGE) && everywhere;
    }

    /** Returns whether these rights are a superset of the given rights. */
    public boolean includes(Rights other) {
        return permissions.containsAll(other.permissions)
                && (everywhere || !other.everywhere && branches.containsAll(other.branches));
    }

    /**
     * Returns those of these permissions that {@code limit} has too. None remain unless it covers all of these
     * branches, because the rules take a caller's branches from the account.
     */
    public Rights limitedTo(Rights limit) {
        if (limit.includes(this)) {
            return this;
        }
        var shared = new Rights(permissions.stream().filter(limit::has).toList(), branches, everywhere);
        return !shared.isNone() && limit.includes(shared) ? shared : NONE;
    }

    /** Returns the role that the log records for commands issued with these rights. */
    public Role role() {
        return Role.of(has(Permission.FULL), has(Permission.OPERATE));
    }
}
