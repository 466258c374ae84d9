package dlsms.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dlsms.server.exit.FatalCondition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TokenSecretsTest {

    private static final byte[] OWN = "made by the cluster".getBytes(StandardCharsets.UTF_8);
    private static final String OLD = "o".repeat(32);
    private static final String FRESH = "f".repeat(40);

    @Test
    void firstSecretSignsAndAllSecretsVerify() {
        assertThat(secrets(OLD, FRESH)).containsExactly(bytes(OLD), bytes(FRESH));
        assertThat(secrets("  " + FRESH + "\t", "", OLD)).containsExactly(bytes(FRESH), bytes(OLD));
    }

    @Test
    void clusterSecretCanBeListedAmongTheFileSecrets() {
        assertThat(secrets("cluster", FRESH)).containsExactly(OWN, bytes(FRESH));
        assertThat(secrets(FRESH, "cluster")).containsExactly(bytes(FRESH), OWN);
        assertThat(TokenSecrets.DEFAULT.resolve(Optional.of(OWN))).containsExactly(OWN);
    }

    @Test
    void signingDoesNotFallBackIfTheClusterSecretIsMissing() {
        assertThat(TokenSecrets.parse(List.of("cluster", FRESH)).resolve(Optional.empty()))
                .isEmpty();
        assertThat(TokenSecrets.parse(List.of(FRESH, "cluster")).resolve(Optional.empty()))
                .containsExactly(bytes(FRESH));
    }

    /** openssl rand -base64 64 writes one secret in two lines, of 64 and 24 characters. */
    @Test
    void shortAndSurplusLinesOfTheSecretFileAreIgnored() {
        var wrapped = TokenSecrets.parse(List.of("a".repeat(64), "b".repeat(24)));
        assertThat(wrapped.resolve(Optional.of(OWN))).containsExactly(bytes("a".repeat(64)));
        assertThat(wrapped.ignoredLineCount()).isEqualTo(1);

        var many = TokenSecrets.parse(List.of(OLD, OLD + 1, OLD + 2, OLD + 3, OLD + 4, OLD + 5));
        assertThat(many.configuredSecrets()).hasSize(TokenSecrets.SECRETS_MAX);
        assertThat(many.ignoredLineCount()).isEqualTo(2);
    }

    @Test
    void invalidSecretOnTheFirstLineIsRefused() {
        for (List<String> lines : List.of(List.<String>of(), List.of("", OLD), List.of("short", OLD))) {
            assertThatExceptionOfType(FatalCondition.class)
                    .isThrownBy(() -> TokenSecrets.parse(lines))
                    .withMessageContaining("at least 32 are needed");
        }
    }

    private static List<byte[]> secrets(String... lines) {
        return TokenSecrets.parse(List.of(lines)).resolve(Optional.of(OWN));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
