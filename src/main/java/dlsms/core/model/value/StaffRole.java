package dlsms.core.model.value;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A job in the library, in ascending order of rights. The constant names are stored on disk. */
public enum StaffRole {
    ANALYST(Permission.REPORTS),
    DESK(Permission.DESK),
    /** Serves users at the desk, reads reports, and manages seats and rules. */
    MANAGER(Permission.DESK, Permission.REPORTS, Permission.MANAGE),
    /** Always applies to all branches. */
    ADMINISTRATOR(Permission.DESK, Permission.REPORTS, Permission.MANAGE, Permission.ADMINISTER);

    private final List<Permission> permissions;

    StaffRole(Permission... permissions) {
        this.permissions = List.of(permissions);
    }

    public List<Permission> permissions() {
        return permissions;
    }

    /** Returns the role's name in options and in PostgreSQL. */
    public String externalName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the role whose {@link #externalName} is the given string. */
    public static Optional<StaffRole> fromExternalName(String externalName) {
        return Stream.of(values())
                .filter(role -> role.externalName().equals(externalName))
                .findFirst();
    }
}
