package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.net.tls.CertificateAuthority;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the package's optional redirect from port 80. */
@Tier.All
class RedirectIT {

    private Path keys;

    @BeforeEach
    void issueKeys(@TempDir Path folder) throws Exception {
        assumeTrue(Nginx.isThere(), "no nginx here");
        keys = CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now())
                .issue("n1", List.of("localhost"), Instant.now());
    }

    @Test
    void portStaysFreeForCertbotByDefault() throws IOException {
        try (var nginx = Nginx.startPackaged(keys, List.of())) {
            assertThat(Nginx.isOpen(nginx.redirectPort())).isFalse();
        }
    }

    @Test
    void everythingExceptCertbotsFilesIsRedirected() throws Exception {
        try (var nginx = Nginx.startPackaged(keys, List.of("FRONT_REDIRECT=true"))) {
            Path challenges = Files.createDirectories(nginx.files().resolve(".well-known/acme-challenge"));
            Files.writeString(challenges.resolve("token"), "proof");

            assertThat(get(nginx, "/s/7?to=a%20b").headers().firstValue("Location"))
                    .hasValue("https://localhost/s/7?to=a%20b");
            assertThat(get(nginx, "/.well-known/acme-challenge/token").body()).isEqualTo("proof");
        }
    }

    private static HttpResponse<String> get(Nginx nginx, String path) throws Exception {
        try (var client = HttpClient.newHttpClient()) {
            var uri = URI.create("http://127.0.0.1:" + nginx.redirectPort() + path);
            return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
