package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuditEntryTest {

    @Test
    void erasureRemovesAllPersonalFieldsFromARow() {
        var account = Optional.of("""
                {"id":7,"student_id":"S7","name":"Ada","staff":false,"card":"C7","email":"ada@example.org",
                 "language":"de","messages":"none","page_language":"de","terms_language":"de"}""");
        var place = new AuditQuery.RowPosition(1, 0);
        var row = new AuditEntry(place, Instant.EPOCH, 7, "S7", "UserChanged", account, account, "", 0);

        AuditEntry erased = row.withoutErasedUsers(user -> user == 7);

        assertThat(erased.before()).contains("{\"id\":7,\"staff\":false}");
        assertThat(erased.after()).isEqualTo(erased.before());
        assertThat(erased.actorName()).isEmpty();
    }
}
