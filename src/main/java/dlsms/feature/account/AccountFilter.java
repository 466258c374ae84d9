package dlsms.feature.account;

import dlsms.core.model.User;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.StaffRole;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Narrows a search for accounts. An empty string matches every account.
 *
 * @param role the name of a {@link Role} or a {@link StaffRole}
 */
public record AccountFilter(String role, String group, boolean onlySuspended) {

    static final List<String> ROLES = Stream.<Enum<?>>concat(Stream.of(Role.values()), Stream.of(StaffRole.values()))
            .map(Enum::name)
            .toList();

    boolean hasValidRole() {
        return role.isEmpty() || ROLES.contains(role);
    }

    boolean matches(User user, Instant now) {
        return (role.isEmpty() || role.equals(user.effectiveRoleName()))
                && (group.isEmpty() || user.details().groups().names().stream().anyMatch(group::equalsIgnoreCase))
                && (!onlySuspended || isSuspended(user, now));
    }

    private static boolean isSuspended(User user, Instant now) {
        return user.details().penalties().stream()
                .anyMatch(each -> each.activeSuspensionEnd(now).isPresent());
    }
}
