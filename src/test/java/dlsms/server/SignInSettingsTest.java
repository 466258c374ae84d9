package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.feature.account.StrictOidcProvider;
import dlsms.http.LogCapture;
import dlsms.net.tls.CertificateAuthority;
import dlsms.server.SignInSettings.Report;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the test of the sign-in settings explains each problem and how to fix it. */
class SignInSettingsTest {

    @TempDir
    private Path folder;

    private StrictOidcProvider campus;
    private final Map<NodeOption, String> options = new HashMap<>();

    @BeforeEach
    void start() throws Exception {
        var authority = CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now());
        campus = StrictOidcProvider.secured(authority.issue("login", List.of("127.0.0.1"), Instant.now()));
        options.put(NodeOption.OIDC, campus.issuer().toString());
        options.put(NodeOption.OIDC_CA, folder.resolve("ca/ca.crt").toString());
        options.put(NodeOption.OIDC_SECRET_FILE, file(StrictOidcProvider.SECRET));
    }

    @AfterEach
    void stop() {
        campus.close();
    }

    private String file(String content) throws Exception {
        return Files.writeString(folder.resolve("file"), content).toString();
    }

    private Report report() {
        List<Report> reports = SignInSettings.test(options, Map.of());
        assertThat(reports).hasSize(1);
        return reports.getFirst();
    }

    @Test
    void validSettingsReportNoProblem() {
        assertThat(report().problems()).isEmpty();
        assertThat(report().notes()).anyMatch(note -> note.contains("knows the client 'dlsms'"));
    }

    @Test
    void wrongClientSecretIsReported() throws Exception {
        options.put(NodeOption.OIDC_SECRET_FILE, file("another"));
        assertThat(report().problems()).singleElement().asString().contains("--oidc-secret-file", "invalid_client");
    }

    @Test
    void nodeAlsoReportsSignInProblemsAtStartup() throws Exception {
        options.put(NodeOption.OIDC_SECRET_FILE, file("another"));
        options.putAll(Map.of(NodeOption.ID, "n1", NodeOption.GRPC_PORT, "0", NodeOption.HTTP_PORT, "0"));
        options.putAll(Map.of(NodeOption.DATA, folder.resolve("n1").toString(), NodeOption.SITE, "https://localhost"));
        try (var log = new LogCapture();
                var server = new Server(ServerConfig.read(options, Map.of()))) {
            server.awaitReady();
            log.await("event=sign-in-broken", "--oidc-secret-file");
        }
    }

    @Test
    void wrongIssuerIsReported() {
        options.put(NodeOption.OIDC, campus.issuer() + "/realms/campus");
        assertThat(report().problems()).singleElement().asString().contains("--oidc must be");
        // The provider is reachable but reports a different issuer.
        options.put(NodeOption.OIDC, campus.issuer() + "/");
        assertThat(report().problems()).singleElement().asString().contains("--oidc must be");
    }

    @Test
    void privateCertificateRequiresItsCertificateAuthority() {
        options.remove(NodeOption.OIDC_CA);
        assertThat(report().problems()).singleElement().asString().contains("--oidc-ca");
    }

    @Test
    void unresponsiveProviderIsReported() {
        campus.close();
        assertThat(report().problems()).singleElement().asString().contains("does not answer");
    }

    @Test
    void errorMessageNamesTheInvalidOption() throws Exception {
        options.put(NodeOption.OIDC_SCOPES, "profile");
        assertThatThrownBy(this::report).hasMessageContaining("--oidc-scopes: must contain openid");
        options.remove(NodeOption.OIDC_SCOPES);
        options.put(NodeOption.OIDC_CA, file("nothing"));
        assertThatThrownBy(this::report).hasMessageContaining("--oidc-ca").hasMessageContaining("no certificate");
        options.clear();
        assertThatThrownBy(this::report).hasMessageContaining("no service is configured");
    }

    /** The file must be parsed the way systemd parses it. */
    @Test
    void settingsAreReadFromThePackagesConfigFile() throws Exception {
        String text =
                "# a comment\nDLSMS_DATA=/var/lib/dlsms\nDLSMS_OIDC=\"https://x/?a=b\"\n#DLSMS_TLS=x\nFRONT_NAME=y\n";
        assertThat(SignInSettings.readVariables(Path.of(file(text))))
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of("DLSMS_DATA", "/var/lib/dlsms", "DLSMS_OIDC", "https://x/?a=b"));
    }

    @Test
    void aCommentInAnotherEncodingIsIgnored() throws Exception {
        Path file = Files.writeString(folder.resolve("conf"), "# Büro\nDLSMS_ID=n1\n", StandardCharsets.ISO_8859_1);
        assertThat(SignInSettings.readVariables(file)).isEqualTo(Map.of("DLSMS_ID", "n1"));
    }
}
