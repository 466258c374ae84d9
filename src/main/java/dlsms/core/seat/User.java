package dlsms.core.seat;

import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Rights;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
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
        AccountStanding standing)
        implements StateRecord {

    /** The prefix of an erased user's student ID. It is followed by the user's number. */
    public static final String ERASED = "erased-";

    /** Returns the group whose booking rules apply to the user, or an empty string if only the general rules apply. */
    public static String groupOf(Optional<User> user) {
        return user.map(each -> each.standing().group()).orElse("");
    }

    /** Returns the placeholder for an erased account. It has no name, and nobody can sign in to it. */
    public static User nobody(UserId id, Instant created, Instant erased) {
        var standing = new AccountStanding(
                Profile.EMPTY,
                List.of(AccountFlag.BLOCKED),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(erased),
                AccountAccess.NONE,
                AccountHistory.NONE,
                List.of(),
                List.of());
        return new User(id, ERASED + id.value(), "", "", Role.STUDENT, created, standing);
    }

    /** Returns whether the user's personal data has been erased. */
    public boolean isErased() {
        return studentId.equals(ERASED + number());
    }

    /** Returns whether the account is erased and has not been reassigned since. Such an account will be removed. */
    public boolean isNobody() {
        return name.isEmpty() && passwordHash.isEmpty() && isErased();
    }

    /** Returns whether the account can expire. Accounts of staff, operators, programs and screens can't. */
    public boolean canEnd() {
        return !isPrivileged() && !OwnIds.isProgram(studentId) && !OwnIds.isScreen(studentId) && !isNobody();
    }

    public AccountLife life() {
        return standing.history().life();
    }

    public User with(AccountLife next) {
        return with(standing.with(standing.history().with(next)));
    }

    public AccountSecurity security() {
        return standing.access().security();
    }

    public User with(AccountSecurity next) {
        return with(standing.with(standing.access().with(next)));
    }

    public User with(AccountHistory next) {
        return with(standing.with(next));
    }

    @Override
    public int number() {
        return id.value();
    }

    public boolean staff() {
        return role == Role.STAFF;
    }

    public Assignment assignment() {
        return standing.access().assignment();
    }

    /** Returns whether the account has a role other than student, even if a block withholds its rights. */
    public boolean isPrivileged() {
        return role != Role.STUDENT || assignment().isGiven();
    }

    /** Returns the rights that the user has now. */
    public Rights rights() {
        return standing.access().rightsBlocked() ? Rights.NONE : grantedRights();
    }

    /** Returns the rights of the user's role and assignment, even while they are blocked. */
    public Rights grantedRights() {
        return Rights.of(role, assignment());
    }

    /**
     * Returns whether this is a privileged account that has a password and is not
     * linked to a university identity.
     */
    public boolean isStaffWithPassword() {
        return !passwordHash.isEmpty() && standing.identities().isEmpty() && isPrivileged();
    }

    /** Returns a copy with a new password hash. Any one-time code is removed. */
    public User withPassword(String hash) {
        return new User(id, studentId, name, hash, role, created, standing.with(Optional.empty()));
    }

    public User with(AccountStanding next) {
        return new User(id, studentId, name, passwordHash, role, created, next);
    }

    /** Returns a copy without secrets: no password hash, one-time code or push subscriptions. */
    public User withoutHash() {
        AccountStanding open = standing.with(Optional.empty()).withSubscriptions(List.of());
        return new User(id, studentId, name, "", role, created, open);
    }
}
