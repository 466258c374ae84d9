package dlsms.integration.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConfirmationTokensTest {

    private static final Person ADA = new Person(
            Optional.of(new ExternalIdentity("https://login.example.org", "7f3a")),
            "s2021001",
            "Ada Meyer",
            Optional.of(List.of("doctoral", "access")),
            Optional.of(Role.OPERATOR));

    private Instant now = Instant.parse("2026-11-22T10:00:00Z");
    private List<byte[]> secrets = List.of(secret(1));
    private final Tokens tokens = new Tokens(() -> secrets, () -> now);

    private static byte[] secret(int content) {
        byte[] secret = new byte[Tokens.SECRET_BYTES_MIN];
        Arrays.fill(secret, (byte) content);
        return secret;
    }

    @Test
    void confirmationTokenIsReadableByAnotherNode() {
        var other = new Tokens(() -> List.of(secret(2), secret(1)), () -> now).confirmations();
        var unknown = new Person(Optional.empty(), "s2021002", "Ben", Optional.empty(), Optional.empty());
        for (Person person : List.of(ADA, unknown)) {
            assertThat(other.verify(tokens.confirmations().issue(person).orElseThrow()))
                    .contains(person);
        }
    }

    @Test
    void confirmationTokenExpiresAfterAMinute() {
        String statement = tokens.confirmations().issue(ADA).orElseThrow();
        now = now.plusSeconds(59);
        assertThat(tokens.confirmations().verify(statement)).contains(ADA);
        now = now.plusSeconds(1);
        assertThat(tokens.confirmations().verify(statement)).isEmpty();
    }

    @Test
    void sessionAndConfirmationTokensAreNotInterchangeable() {
        String session =
                tokens.issue(new Actor(new UserId(1), Role.STAFF, "Lena"), "l7").orElseThrow();
        assertThat(tokens.confirmations().verify(session)).isEmpty();
        assertThat(tokens.verify(tokens.confirmations().issue(ADA).orElseThrow()))
                .isInstanceOf(TokenStatus.Invalid.class);
    }

    @Test
    void confirmationTokenRequiresTheCurrentSecret() {
        String statement = tokens.confirmations().issue(ADA).orElseThrow();
        secrets = List.of(secret(2));
        assertThat(tokens.confirmations().verify(statement)).isEmpty();
        assertThat(tokens.confirmations().verify("")).isEmpty();
        assertThat(tokens.confirmations().verify("a.b.c")).isEmpty();
        secrets = List.of();
        assertThat(tokens.confirmations().issue(ADA)).isEmpty();
    }
}
