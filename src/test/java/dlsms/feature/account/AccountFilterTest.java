package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.User;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccountFilterTest {

    @Test
    void filterForSuspensionsMatchesOnlySuspendedUsers() {
        var filter = new AccountFilter("", "", true);
        User user = User.erasedPlaceholder(new UserId(1), Instant.EPOCH, Instant.EPOCH);
        User suspended = user.with(AccountDetails.NEW.with(List.of(), Optional.of(Instant.EPOCH.plusSeconds(60))));

        assertThat(filter.matches(user, Instant.EPOCH)).isFalse();
        assertThat(filter.matches(suspended, Instant.EPOCH)).isTrue();
        assertThat(filter.matches(suspended, Instant.EPOCH.plusSeconds(61))).isFalse();
    }
}
