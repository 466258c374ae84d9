package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.front.Nginx;
import dlsms.http.WebNode;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.OidcClientConfig;
import dlsms.process.FreePorts;
import dlsms.tier.Tier;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** People in many groups have long ID tokens, which pass through proxies in cookies and redirects. */
@Tier.All
class LargeIdTokenIT {

    private final Map<String, String> cookies = new TreeMap<>();

    @Test
    void tokenOfAnyLengthSignsInAndOut(@TempDir Path folder) throws Exception {
        assumeTrue(Nginx.isThere(), "no nginx here");
        int port = FreePorts.address().getPort();
        try (var nginx = Nginx.start(List.of(new Nginx.Ports(port, port)));
                var outer = nginx.startOuterProxy();
                var campus = new StrictOidcProvider("http://127.0.0.1:" + outer.httpPort() + "/sign-in/done");
                var node = WebNode.of(folder, port, client(campus))) {
            String site = "http://127.0.0.1:" + outer.httpPort();
            var stored = new ArrayList<Integer>();
            for (int chars = 1_000; chars < 3_000; chars += 50) {
                campus.knows(Map.of("uid", "s" + chars, "displayName", "Ada Meyer", "groups", "g".repeat(chars)));
                cookies.clear();

                assertThat(follow(node, follow(node, follow(node, site + "/sign-in?to=/"))))
                        .isEqualTo("/?signed-in");
                stored.add(cookies.get("dlsms_id_token").length());
                assertThat(follow(node, site + "/sign-out?to=/"))
                        .startsWith(campus.issuer().toString());
            }
            assertThat(stored).anyMatch(length -> length > 2_400);
        }
    }

    private static OidcClientConfig client(StrictOidcProvider campus) {
        return new OidcClientConfig(
                campus.issuer(),
                "dlsms",
                Optional.of(StrictOidcProvider.SECRET),
                OidcClientConfig.parseScopes(OidcClientConfig.DEFAULT_SCOPES),
                ClaimMapping.parse("student_id=uid,name=displayName"),
                Optional.empty());
    }

    /** Opens an address as a browser does, and returns the redirect target. */
    private String follow(WebNode node, String address) {
        var request = HttpRequest.newBuilder(URI.create(address));
        if (!cookies.isEmpty()) {
            request.header(
                    "Cookie", cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; ")));
        }
        var response = node.send(request);
        for (String header : response.headers().allValues("Set-Cookie")) {
            String[] cookie = header.split(";")[0].split("=", 2);
            cookies.put(cookie[0], cookie[1]);
        }
        return response.headers().firstValue("Location").orElseThrow(() -> new AssertionError(response.body()));
    }
}
