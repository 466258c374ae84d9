package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.feature.account.StrictCasServer;
import dlsms.feature.account.StrictOidcProvider;
import dlsms.feature.messages.push.FakePushService;
import dlsms.net.tls.CertificateAuthority;
import dlsms.servers.CampusProxy;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Sends each kind of HTTP request through a real proxy. Uses processes, because the proxy applies to a whole JVM. */
@EnabledIf("dlsms.servers.CampusProxy#isThere")
@Tier.Release
class OutgoingProxyIT {

    @TempDir
    private Path folder;

    private CampusProxy proxy;
    private StrictOidcProvider campus;

    @BeforeEach
    void start() throws Exception {
        proxy = new CampusProxy(folder);
        campus = StrictOidcProvider.secured(CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now())
                .issue("login", List.of("127.0.0.1"), Instant.now()));
    }

    @AfterEach
    void stop() {
        proxy.close();
        campus.close();
    }

    private List<String> withProxy(String... words) throws IOException {
        var all = new ArrayList<>(List.of(words));
        all.add("--site=https://localhost");
        all.add("--outgoing-proxy=http://seats@127.0.0.1:" + proxy.port);
        all.add("--outgoing-proxy-password-file=" + Files.writeString(folder.resolve("proxy"), CampusProxy.PASSWORD));
        all.add("--no-proxy=none");
        return all;
    }

    @Test
    void openIdConnectAndCasUseTheProxy() throws IOException {
        try (var cas = new StrictCasServer()) {
            Tool.Result result = Tool.run(
                    "bin/dlsms",
                    withProxy(
                            "sign-in",
                            "test",
                            "--cas=" + cas.address(),
                            "--oidc=" + campus.issuer(),
                            "--oidc-ca=" + folder.resolve("ca/ca.crt"),
                            "--oidc-secret-file="
                                    + Files.writeString(folder.resolve("secret"), StrictOidcProvider.SECRET)));

            assertThat(result.exitCode()).as(result.output()).isZero();
            assertThat(proxy.log()).contains("CONNECT " + campus.issuer().getAuthority(), "GET " + cas.address());
        }
    }

    @Test
    void webhooksAndPushNotificationsUseTheProxy() throws Exception {
        try (var phone = new FakePushService();
                var cluster = RealCluster.start(
                        "proxy",
                        1,
                        withProxy(
                                "--sample-data",
                                "--push-services=" + phone.address,
                                "--webhook-hosts=127.0.0.1",
                                "--webhook-ca=" + folder.resolve("ca/ca.crt")))) {
            String api = "http://127.0.0.1:" + cluster.node(0).httpPort() + "/v1";
            String operator = cluster.operatorToken();
            String student = post(api + "/sessions", operator, "{'student_id':'S2021001','password':'password123'}")
                    .get("token")
                    .getAsString();
            post(api + "/users/me/pushSubscriptions", student, phone.subscription());
            post(api + "/users/me:sendTestNotification", student, "{}");
            assertThat(phone.received.getFirst().headers()).containsKeys("Via", "Authorization");

            // Any HTTPS address that answers 200 serves as a receiver.
            post(api + "/webhooks", operator, "{'name':'sms','url':'" + campus.issuer() + "/keys'}");
            assertThat(post(api + "/webhooks/sms:test", operator, "{}")
                            .get("problem")
                            .getAsString())
                    .isEmpty();
            assertThat(proxy.log()).contains("CONNECT " + campus.issuer().getAuthority());

            proxy.close();
            assertThat(post(api + "/webhooks/sms:test", operator, "{}")
                            .get("problem")
                            .getAsString())
                    .contains("(through the proxy 127.0.0.1:" + proxy.port + ") can't be reached");
        }
    }

    private static JsonObject post(String url, String token, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(url))
                .headers("Content-Type", "application/json", "Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        try (var client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return JsonParser.parseString(response.body()).getAsJsonObject();
        }
    }
}
