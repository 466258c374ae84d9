package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.value.Role;
import dlsms.net.tls.CertificateAuthority;
import dlsms.net.tls.TlsFolder;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the pages and the API over HTTPS, as browsers on other machines use them. */
@Tier.All
class SecureHttpTest {

    private static final String SIGN_IN = "{\"student_id\":\"S2021001\",\"password\":\"password123\",\"cookie\":true}";

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private WebNode node;
    private TlsFolder keys;

    @BeforeEach
    void start() throws Exception {
        node = WebNode.withSampleData(folder.resolve("node"));
        issue(Instant.now());
        keys = new TlsFolder(folder.resolve("ca/n1"));
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        node.port().listen(address, keys.currentMaterial().callers().createKeyManagerFactory());
    }

    private void issue(Instant now) throws IOException {
        CertificateAuthority.openOrCreate(folder.resolve("ca"), now)
                .issue("n1", List.of("localhost", "127.0.0.1"), now);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void httpsSupportsHttp2AndSetsHstsAndSecureCookies() throws Exception {
        var page = send(Version.HTTP_2, HttpRequest.newBuilder(uri("/")));
        assertThat(page.version()).isEqualTo(Version.HTTP_2);
        assertThat(page.headers().firstValue("Strict-Transport-Security")).contains("max-age=31536000");

        var session = send(Version.HTTP_2, signIn());
        assertThat(session.headers().firstValue("Set-Cookie").orElseThrow()).contains("Secure", "HTTPOnly");

        assertThat(send(Version.HTTP_1_1, HttpRequest.newBuilder(uri("/"))).version())
                .isEqualTo(Version.HTTP_1_1);
        assertThat(node.send(node.request("/")).headers().firstValue("Strict-Transport-Security"))
                .as("without TLS, browsers must not be told so")
                .isEmpty();
    }

    @Test
    void responseToHeadHasNoBody() throws Exception {
        for (Version version : List.of(Version.HTTP_2, Version.HTTP_1_1)) {
            for (String path : List.of("/", "/v1/branches", "/v1/nothing", "/v1/users:export?format=CSV")) {
                var get = send(version, byStaff(path));
                var head = send(version, byStaff(path).HEAD());

                assertThat(head.body()).as("%s over %s", path, version).isEmpty();
                assertThat(head.statusCode()).isEqualTo(get.statusCode());
                assertThat(head.headers().firstValue("Content-Length"))
                        .isEqualTo(get.headers().firstValue("Content-Length"));
            }
        }
    }

    @Test
    void headOfAStreamEndsAfterItsHeaders() throws Exception {
        for (Version version : List.of(Version.HTTP_2, Version.HTTP_1_1)) {
            try (var client = client(version)) {
                var head = client.send(
                        byStaff("/v1/branches/Main%20Library/live").HEAD().build(), BodyHandlers.ofLines());

                try (var lines = head.body()) {
                    assertThat(lines.findFirst()).isEmpty();
                }
                assertThat(head.headers().firstValue("Content-Type")).hasValue("text/event-stream");
                assertThat(client.send(byStaff("/v1/branches").timeout(TIMEOUT).build(), BodyHandlers.discarding())
                                .statusCode())
                        .as("the next request on the connection")
                        .isEqualTo(200);
            }
        }
    }

    private HttpRequest.Builder byStaff(String path) {
        return HttpRequest.newBuilder(uri(path)).header("Authorization", "Bearer " + node.token(0, Role.STAFF));
    }

    /** Browsers from before 2023 send only the Origin header, and may send each cookie in a separate header field. */
    @Test
    void originCheckWorksForOldBrowsersOverHttp1AndHttp2() throws Exception {
        for (Version version : List.of(Version.HTTP_2, Version.HTTP_1_1)) {
            String cookie = send(version, signIn())
                    .headers()
                    .firstValue("Set-Cookie")
                    .orElseThrow()
                    .split(";")[0];
            String own = uri("").toString();
            assertThat(send(version, waitFrom(own, cookie)).statusCode()).isEqualTo(200);
            assertThat(send(version, waitFrom(own + "0", cookie)).statusCode()).isEqualTo(403);
            assertThat(send(version, waitFrom("https://elsewhere.example", cookie))
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    private HttpRequest.Builder waitFrom(String origin, String cookie) {
        return HttpRequest.newBuilder(uri("/v1/waitlist"))
                .header("Content-Type", "application/json")
                .header("Origin", origin)
                .header("Cookie", "other=1")
                .header("Cookie", cookie)
                .POST(BodyPublishers.ofString("{\"branch\":\"Main Library\"}"));
    }

    private HttpRequest.Builder signIn() {
        return HttpRequest.newBuilder(uri("/v1/sessions"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(SIGN_IN));
    }

    @Test
    void renewedCertificateIsUsedWithoutARestart() throws Exception {
        var before = serverCertificate();
        issue(Instant.now());
        keys.reloadIfChanged(Instant.now());
        node.port().updateKeys(keys.currentMaterial().callers().createKeyManagerFactory());
        await().until(() -> !serverCertificate().equals(before));
        assertThat(serverCertificate())
                .isEqualTo(keys.currentMaterial().callers().chain().getFirst());
    }

    private X509Certificate serverCertificate() throws Exception {
        var answer = send(Version.HTTP_1_1, HttpRequest.newBuilder(uri("/")));
        return (X509Certificate) answer.sslSession().orElseThrow().getPeerCertificates()[0];
    }

    private URI uri(String path) {
        return URI.create("https://localhost:" + node.port().securePort().orElseThrow() + path);
    }

    private HttpResponse<String> send(Version version, HttpRequest.Builder request) throws Exception {
        try (var client = client(version)) {
            return client.send(request.build(), BodyHandlers.ofString());
        }
    }

    private HttpClient client(Version version) throws IOException, GeneralSecurityException {
        return HttpClient.newBuilder().version(version).sslContext(trust()).build();
    }

    private SSLContext trust() throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("ca", keys.currentMaterial().authorities().getFirst());
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, factory.getTrustManagers(), null);
        return context;
    }
}
