package dlsms.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.feature.account.StrictOidcProvider;
import dlsms.net.tls.CertificateAuthority;
import dlsms.server.config.NodeOption;
import dlsms.tier.Tier;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that administrators learn of wrong sign-in settings and expiring certificates before users are affected. */
@Tier.All
class SignInCommandTest {

    @TempDir
    private Path folder;

    private Path keys;
    private StrictOidcProvider campus;

    @BeforeEach
    void start() throws Exception {
        keys = CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now())
                .issue("login", List.of("127.0.0.1"), Instant.now());
        campus = StrictOidcProvider.secured(keys);
    }

    @AfterEach
    void stop() {
        campus.close();
    }

    private Map<NodeOption, String> options(String secret) throws Exception {
        return Map.of(
                NodeOption.OIDC, campus.issuer().toString(),
                NodeOption.OIDC_CA, folder.resolve("ca/ca.crt").toString(),
                NodeOption.OIDC_SECRET_FILE,
                        Files.writeString(folder.resolve("secret"), secret).toString(),
                NodeOption.SITE, "https://localhost");
    }

    private CliTestNode.Said test(String secret) throws Exception {
        var words = new ArrayList<>(List.of("sign-in", "test"));
        options(secret).forEach((option, value) -> words.add(option.flag() + "=" + value));
        String[] arguments = words.toArray(String[]::new);
        var out = new StringWriter();
        int code = Main.commandLineFor(arguments).setOut(new PrintWriter(out)).execute(arguments);
        return new CliTestNode.Said(code, out.toString(), "");
    }

    @Test
    void signInTestReportsAWrongSecretAndExitsWithCode10() throws Exception {
        assertThat(test(StrictOidcProvider.SECRET).code()).isZero();
        CliTestNode.Said wrong = test("another");
        assertThat(wrong.code()).isEqualTo(10);
        assertThat(wrong.out()).contains("WRONG", "--oidc-secret-file");
    }

    @Test
    void nodeWithoutTlsExportsTheProxyCertificatesExpiry() {
        var front =
                Map.of(NodeOption.FRONT_CERTIFICATE, keys.resolve("node.crt").toString());
        try (var node = new CliTestNode(folder, front)) {
            await().untilAsserted(() -> {
                try (var page = node.page("/metrics").toURL().openStream()) {
                    assertThat(page).asString(UTF_8).containsPattern("\ndlsms_tls_front_end_seconds\\S* [12]");
                }
            });
        }
    }
}
