package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Cause;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.SeatEvent.Changed;
import dlsms.core.seat.User;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Rights;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UserRolesTest {

    private static final UserId DESK = new UserId(7);
    private static final User AS_STAFF =
            new User(DESK, "desk", "Desk", "", Role.STAFF, Instant.EPOCH, AccountStanding.NEW);
    private static final User AS_STUDENT =
            new User(DESK, "desk", "Desk", "", Role.STUDENT, Instant.EPOCH, AccountStanding.NEW);

    private final UserRoles roles = new UserRoles();

    @Test
    void roleReflectsTheLatestUserUpdate() {
        roles.happens(Changed.added(Cause.USER_REGISTERED, AS_STAFF));
        assertThat(roles.of(DESK)).isEqualTo(Rights.of(Role.STAFF));
        assertThat(roles.of(new UserId(8))).isEqualTo(Rights.of(Role.STUDENT));

        roles.happens(Changed.updated(Cause.USER_REGISTERED, AS_STAFF, AS_STUDENT));
        assertThat(roles.of(DESK)).isEqualTo(Rights.of(Role.STUDENT));
    }

    @Test
    void optInToMessagesAboutOwnReservationsTakesEffectImmediately() {
        User wants = UserChange.NONE
                .with(ProfileField.MESSAGES, Optional.of("reservations:mail"))
                .of(AS_STUDENT);
        roles.load(List.of(AS_STUDENT));
        assertThat(roles.hearsOfOwn(DESK)).isFalse();
        roles.happens(Changed.updated(Cause.MESSAGES_CHOSEN, AS_STUDENT, wants));
        assertThat(roles.hearsOfOwn(DESK)).isTrue();
        roles.happens(Changed.updated(Cause.MESSAGES_CHOSEN, wants, AS_STUDENT));
        assertThat(roles.hearsOfOwn(DESK)).isFalse();
        roles.load(List.of(wants));
        assertThat(roles.hearsOfOwn(DESK)).isTrue();
    }

    @Test
    void removedUserLosesTheStaffRole() {
        roles.load(List.of(AS_STAFF));
        assertThat(roles.of(DESK)).isEqualTo(Rights.of(Role.STAFF));

        roles.happens(Changed.removed(Cause.USER_REGISTERED, AS_STAFF));
        assertThat(roles.of(DESK)).isEqualTo(Rights.of(Role.STUDENT));
    }
}
