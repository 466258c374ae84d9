package dlsms.integration.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.value.UserId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class CasSessionsTest {

    private static final CasSessions.Session ADA =
            new CasSessions.Session(new UserId(17), Instant.parse("2026-03-02T08:00:00Z"));

    private Instant now = ADA.signIn();
    private List<byte[]> secrets = List.of(new byte[32]);
    private final CasSessions sessions = new CasSessions(() -> secrets, () -> now);

    @Test
    void sessionNameExpiresWithTheSession() {
        String name = sessions.createName(ADA).orElseThrow();
        assertThat(sessions.verify(name)).contains(ADA);
        now = now.plus(Tokens.LIFETIME);
        assertThat(sessions.verify(name)).contains(ADA);
        now = now.plus(Duration.ofSeconds(1));
        assertThat(sessions.verify(name)).isEmpty();
    }

    @Test
    void sessionNameKeepsFractionsOfASecond() {
        var exact = new CasSessions.Session(ADA.user(), ADA.signIn().plusNanos(7_000));

        assertThat(sessions.createName(exact).flatMap(sessions::verify)).contains(exact);
    }

    @Test
    void sessionNameWithWholeSecondsIsRead() {
        byte[] signature = Hmac.of(secrets.getFirst(), "cas session\n17-1772524800");

        assertThat(sessions.verify("17-1772524800-" + HexFormat.of().formatHex(signature)))
                .contains(ADA);
    }

    @Test
    void forgedSessionNamesAreRejected() {
        String name = sessions.createName(ADA).orElseThrow();
        String key = name.substring(name.lastIndexOf('-'));
        for (String wrong : List.of(
                "", "17", name + "0", name.replaceFirst("17", "18"), "17-99999999999" + key, name.substring(1))) {
            assertThat(sessions.verify(wrong)).as(wrong).isEmpty();
        }
    }

    @Test
    void sessionNameStaysValidUntilItsSecretIsRemoved() {
        String name = sessions.createName(ADA).orElseThrow();
        secrets = List.of("another secret with its 32 bytes".getBytes(StandardCharsets.US_ASCII), new byte[32]);
        assertThat(sessions.verify(name)).contains(ADA);
        secrets = secrets.subList(0, 1);
        assertThat(sessions.verify(name)).isEmpty();
        secrets = List.of();
        assertThat(sessions.createName(ADA)).isEmpty();
    }
}
