package dlsms.feature.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.IssuedKey;
import dlsms.core.model.User;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the warnings about keys of programs and devices. */
class KeyFindingsTest {

    private static final Instant START = Instant.parse("2027-01-01T12:00:00Z");
    private static final User DOOR =
            new User(new UserId(2), "api:Door", "Door", "", Role.STUDENT, START, AccountDetails.NEW);

    @Test
    void aKeyIsReportedAMonthAheadAndIsAProblemInItsLastWeek() {
        assertThat(onDay(330, key(0, 365)).severity()).isEqualTo(Finding.Severity.OK);
        assertThat(onDay(340, key(0, 365)).severity()).isEqualTo(Finding.Severity.WARNING);
        assertThat(onDay(360, key(0, 365)).severity()).isEqualTo(Finding.Severity.PROBLEM);
        assertThat(onDay(360, key(0, 365)).text()).startsWith("Keys expire on 2028-01-01: api:Door.");
    }

    @Test
    void anExpiredKeyIsAProblemUntilItIsReplaced() {
        for (int days : List.of(365, 800)) {
            assertThat(onDay(days, key(0, 365)).severity()).isEqualTo(Finding.Severity.PROBLEM);
            assertThat(onDay(days, key(0, 365)).text()).startsWith("Keys expired on 2028-01-01: api:Door.");
        }
        assertThat(onDay(400, key(0, 365), key(350, 715)).severity()).isEqualTo(Finding.Severity.OK);
    }

    @Test
    void replacedAndShortLivedKeysAreNotReported() {
        assertThat(onDay(360, key(0, 365), key(350, 715)).severity()).isEqualTo(Finding.Severity.OK);
        assertThat(onDay(1, key(0, 7)).severity()).isEqualTo(Finding.Severity.OK);
        assertThat(onDay(8, key(0, 7)).severity()).isEqualTo(Finding.Severity.OK);
    }

    @Test
    void anUnrecordedKeyIsReportedUntilItIsReplacedOrRevoked() {
        assertThat(onDay(1).severity()).isEqualTo(Finding.Severity.WARNING);
        assertThat(onDay(1).text()).contains("without warning: api:Door.");
        assertThat(onDay(1, key(1, 365)).severity()).isEqualTo(Finding.Severity.OK);
        User revoked = DOOR.with(DOOR.details().withSignOutAt(day(1)));
        assertThat(KeyFindings.of(List.of(revoked), owner -> Rights.NONE, day(1))
                        .getFirst()
                        .severity())
                .isEqualTo(Finding.Severity.OK);
    }

    @Test
    void anApiKeyDoesNotReplaceAScreensKey() {
        var screenKey = new IssuedKey("SCREEN", new UserId(1), day(0), day(365));
        assertThat(onDay(360, screenKey, key(350, 715)).text()).contains("api:Door.", "create a screen key");
    }

    @Test
    void onlyTheFirstTwentyProgramsGetTheirOwnFinding() {
        List<User> programs = IntStream.range(10, 35)
                .mapToObj(id -> new User(new UserId(id), "api:" + id, "A", "", Role.STUDENT, START, AccountDetails.NEW))
                .map(program -> program.with(program.security().withKeys(List.of(key(0, 365)))))
                .toList();
        List<Finding> findings = KeyFindings.of(programs, owner -> Rights.NONE, day(340));
        assertThat(findings).hasSize(21);
        assertThat(findings.getFirst().text()).endsWith("run: dlsms user key api:10");
        assertThat(findings.getLast().text()).contains("api:30, api:31, api:32, api:33, api:34. See docs/");
    }

    @Test
    void aProgramWhoseKeysHaveLostRightsIsAProblem() {
        User portal = new User(new UserId(3), "api:portal", "portal", "", Role.STAFF, START, AccountDetails.NEW);
        List<User> programs = List.of(portal.with(portal.security().withKeys(List.of(key(0, 365)))));

        assertThat(KeyFindings.of(programs, owner -> Rights.of(Role.STAFF), day(1)))
                .extracting(Finding::severity)
                .containsExactly(Finding.Severity.OK);
        assertThat(KeyFindings.of(programs, owner -> Rights.NONE, day(1)))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(Finding.Severity.PROBLEM);
                    assertThat(finding.text()).endsWith("run: dlsms user adopt-keys api:portal");
                });
    }

    private static Finding onDay(int days, IssuedKey... keys) {
        return KeyFindings.of(
                        List.of(DOOR.with(DOOR.security().withKeys(List.of(keys)))), owner -> Rights.NONE, day(days))
                .getFirst();
    }

    private static IssuedKey key(int created, int until) {
        return new IssuedKey(IssuedKey.API, new UserId(1), day(created), day(until));
    }

    private static Instant day(int days) {
        return START.plus(Duration.ofDays(days));
    }
}
