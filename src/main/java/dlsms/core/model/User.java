package dlsms.core.model;

import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A user's account.
 *
 * @param passwordHash the bcrypt hash, or empty if no password is set; never shown or logged
 */
public record User(
        UserId id,
        String studentId,
        String name,
        String passwordHash,
        Role role,
        Instant created,
        AccountDetails details)
        implements StateRecord {

    /** The prefix of an erased user's student ID. It is followed by the user's number. */
    public static final String ERASED_ID_PREFIX = "erased-";

    public static Groups groupsOf(Optional<User> user) {
        return user.isPresent() ? user.get().details().groups() : Groups.NONE;
    }

    /** Returns the placeholder for an erased account. It has no name, and nobody can sign in to it. */
    public static User erasedPlaceholder(UserId id, Instant created, Instant erasedAt) {
        var emptyDetails = new AccountDetails(
                Profile.EMPTY,
                List.of(AccountFlag.BLOCKED),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(erasedAt),
                AccountAccess.NONE,
                AccountHistory.NONE,
                List.of(),
                List.of());
        return new User(id, ERASED_ID_PREFIX + id.value(), "", "", Role.STUDENT, created, emptyDetails);
    }

    /** Returns whether the user's personal data has been erased. */
    public boolean isErased() {
        return studentId.equals(ERASED_ID_PREFIX + number());
    }

    /**
     * Returns whether the account is erased and has not been given a new name or password since. Such an account will
     * be removed.
     */
    public boolean isErasedPlaceholder() {
        return name.isEmpty() && passwordHash.isEmpty() && isErased();
    }

    /** Returns whether the account can expire. Accounts of staff, operators, programs and screens can't. */
    public boolean canExpire() {
        return !isPrivileged()
                && !MachineAccountIds.isProgram(studentId)
                && !MachineAccountIds.isScreen(studentId)
                && !isErasedPlaceholder();
    }

    public AccountLifecycle lifecycle() {
        return details.history().lifecycle();
    }

    public User with(AccountLifecycle value) {
        return with(details.with(details.history().with(value)));
    }

    public AccountSecurity security() {
        return details.access().security();
    }

    public User with(AccountSecurity value) {
        return with(details.with(details.access().with(value)));
    }

    public User with(Ownership value) {
        return with(security().with(value));
    }

    /** Returns the user's first group at a moment. Imported use from before the account existed gets the earliest. */
    public String groupAt(Instant moment) {
        return details.history().formerGroups().stream()
                .filter(former ->
                        moment.isBefore(created) ? !former.group().isEmpty() : moment.isBefore(former.until()))
                .map(AccountHistory.FormerGroup::group)
                .findFirst()
                .orElse(details.groups().first());
    }

    public User with(AccountHistory value) {
        return with(details.with(value));
    }

    @Override
    public int number() {
        return id.value();
    }

    public boolean isStaff() {
        return role == Role.STAFF;
    }

    public Assignment assignment() {
        return details.access().assignment();
    }

    /** Returns the name of the {@link Role} or staff role that determines the user's rights. Ignores a block. */
    public String effectiveRoleName() {
        return assignment().isEffectiveFor(role) ? assignment().role().name() : role.name();
    }

    /**
     * Returns whether the account has a role other than student. This is also true while the account is blocked and
     * can't use that role's rights.
     */
    public boolean isPrivileged() {
        return role != Role.STUDENT || assignment().isAssigned();
    }

    /** Returns the rights that the user has now. */
    public Rights rights() {
        return details.access().rightsBlocked() ? Rights.NONE : grantedRights();
    }

    /**
     * Returns the rights that the user's role and branch assignment grant, regardless of whether the user is blocked.
     */
    public Rights grantedRights() {
        return Rights.of(role, assignment());
    }

    /**
     * Returns whether this is a privileged account that has a password and is not
     * linked to a university identity.
     */
    public boolean isStaffWithPassword() {
        return !passwordHash.isEmpty() && details.identities().isEmpty() && isPrivileged();
    }

    /** Returns whether somebody has registered the account, and the library has yet to check that the ID is theirs. */
    public boolean isSelfRegistered() {
        if (passwordHash.isEmpty() || isPrivileged() || !details.identities().isEmpty()) {
            return false;
        }
        // An older account shows its origin indirectly: setting a password in any other way records a sign-out, and
        // only
        // the library can enter a card or a group.
        return security().ownership().isClaimed()
                || security().ownership() == Ownership.UNRECORDED
                        && details.signedOutTime().isEmpty()
                        && details.card().isEmpty()
                        && details.groups().isEmpty();
    }

    /** Returns a copy with a new password hash. Any one-time code is removed. */
    public User withPassword(String hash) {
        return new User(id, studentId, name, hash, role, created, details.with(Optional.empty()));
    }

    public User with(AccountDetails value) {
        return new User(id, studentId, name, passwordHash, role, created, value);
    }

    /** Returns a copy without secrets: no password hash, one-time code or push subscriptions. */
    @Override
    public User withoutSecrets() {
        AccountDetails publicDetails = details.with(Optional.empty()).withSubscriptions(List.of());
        return new User(id, studentId, name, "", role, created, publicDetails);
    }
}
