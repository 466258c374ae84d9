package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent.Changed;
import dlsms.core.model.User;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class UserAccessCacheTest {

    private static final UserId DESK = new UserId(7);
    private static final User AS_STAFF =
            new User(DESK, "desk", "Desk", "", Role.STAFF, Instant.EPOCH, AccountDetails.NEW);
    private static final User AS_STUDENT =
            new User(DESK, "desk", "Desk", "", Role.STUDENT, Instant.EPOCH, AccountDetails.NEW);

    private final UserAccessCache roles = new UserAccessCache();

    @Test
    void roleReflectsTheLatestUserUpdate() {
        roles.onChange(Changed.added(Cause.USER_REGISTERED, AS_STAFF));
        assertThat(roles.rightsOf(DESK)).isEqualTo(Rights.of(Role.STAFF));
        assertThat(roles.rightsOf(new UserId(8))).isEqualTo(Rights.of(Role.STUDENT));

        roles.onChange(Changed.updated(Cause.USER_REGISTERED, AS_STAFF, AS_STUDENT));
        assertThat(roles.rightsOf(DESK)).isEqualTo(Rights.of(Role.STUDENT));
    }

    @Test
    void removedUserLosesTheStaffRole() {
        roles.load(List.of(AS_STAFF));
        assertThat(roles.rightsOf(DESK)).isEqualTo(Rights.of(Role.STAFF));

        roles.onChange(Changed.removed(Cause.USER_REGISTERED, AS_STAFF));
        assertThat(roles.rightsOf(DESK)).isEqualTo(Rights.of(Role.STUDENT));
    }
}
