package dlsms.core.model.state;

import dlsms.core.model.AccountAccess;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Records that set the stored fields of level 7. */
final class PinnedLevelSeven {

    private PinnedLevelSeven() {}

    static List<StateRecord> records() {
        return List.of(userBlockedByImport());
    }

    private static User userBlockedByImport() {
        AccountDetails details = AccountDetails.NEW.with(AccountAccess.NONE.withBlockedByImport(true));
        var user = new User(new UserId(70), "S70", "Gil", "", Role.STUDENT, Instant.EPOCH, details);
        return UserChange.NONE.withBlocked(Optional.of(true)).applyTo(user);
    }
}
