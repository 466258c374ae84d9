package dlsms.core.seat;

import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An account. @param passwordHash bcrypt, or empty if none is set; never shown, never logged */
public record User(
        UserId id,
        String studentId,
        String name,
        String passwordHash,
        Role role,
        Instant created,
        AccountStanding standing)
        implements StateRecord {

    /** The student ID of an erased user is this text and the user's number. */
    public static final String ERASED = "erased-";

    /** The group whose booking rules count for the user; empty: only the rules for everybody. */
    public static String groupOf(Optional<User> user) {
        return user.map(each -> each.standing().group()).orElse("");
    }

    /** Returns an account without a name that nobody can sign in to. */
    public static User nobody(UserId id, Instant created, Instant erased) {
        var standing = new AccountStanding(
                Profile.EMPTY,
                List.of(AccountFlag.BLOCKED),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(erased),
                List.of(),
                AccountHistory.NONE,
                List.of(),
                List.of());
        return new User(id, ERASED + id.value(), "", "", Role.STUDENT, created, standing);
    }

    /** Whether nobody can tell any more who it was. */
    public boolean isErased() {
        return studentId.equals(ERASED + number());
    }

    /** Whether the account is erased, and was not given to anybody since. Such an account leaves the table. */
    public boolean isNobody() {
        return name.isEmpty() && passwordHash.isEmpty() && isErased();
    }

    /** Whether the account can end. Those of staff, operators, programs and screens can't. */
    public boolean canEnd() {
        return role == Role.STUDENT
                && standing.branches().isEmpty()
                && !OwnIds.isProgram(studentId)
                && !OwnIds.isScreen(studentId)
                && !isNobody();
    }

    public AccountLife life() {
        return standing.history().life();
    }

    public User with(AccountLife next) {
        return with(standing.with(standing.history().with(next)));
    }

    @Override
    public int number() {
        return id.value();
    }

    /** Whether the user is one of the staff. */
    public boolean staff() {
        return role == Role.STAFF;
    }

    /**
     * Whether only the password opens the account: it has one, and rights of staff at some branches at least or of an
     * operator, and isn't linked to a person at the university.
     */
    public boolean isStaffWithPassword() {
        return !passwordHash.isEmpty()
                && standing.identities().isEmpty()
                && (role != Role.STUDENT || !standing.branches().isEmpty());
    }

    /** A one-time code is of no use then. */
    public User withPassword(String hash) {
        return new User(id, studentId, name, hash, role, created, standing.with(Optional.empty()));
    }

    public User with(AccountStanding next) {
        return new User(id, studentId, name, passwordHash, role, created, next);
    }

    /** The same, for those who neither check passwords nor send notifications. */
    public User withoutHash() {
        AccountStanding open = standing.with(Optional.empty()).withSubscriptions(List.of());
        return new User(id, studentId, name, "", role, created, open);
    }
}
