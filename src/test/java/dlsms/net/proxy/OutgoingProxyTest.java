package dlsms.net.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the proxy's options and the choice of a route. No connection is opened. */
class OutgoingProxyTest {

    private static OutgoingProxy read(String url, String direct) {
        return ServerConfig.read(
                        Map.of(NodeOption.ID, "n1"), Map.of("DLSMS_OUTGOING_PROXY", url, "DLSMS_NO_PROXY", direct))
                .externalServices()
                .outgoingProxy()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HTTP   | ''                      | https://push.example/1
            DIRECT | ''                      | http://localhost:8080
            DIRECT | ''                      | http://[::1]:8080
            DIRECT | none                    | socket://mail.uni.example:587
            HTTP   | none                    | HTTP://127.0.0.1
            DIRECT | uni.example             | https://SMS.uni.example
            DIRECT | a.example, .Uni.example | https://uni.example
            DIRECT | *.uni.example           | https://a.b.uni.example
            HTTP   | uni.example             | https://otheruni.example
            DIRECT | 192.0.2.0/25            | https://192.0.2.1
            HTTP   | 192.0.2.0/25            | https://192.0.2.200
            """)
    void onlyHttpToUnlistedHostsUsesTheProxy(Proxy.Type route, String direct, URI target) {
        assertThat(read("http://proxy.example:3128/", direct).select(target))
                .extracting(Proxy::type)
                .containsExactly(route);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            proxy.example:3128                  | ''            | must be http://HOST:PORT
            https://me:secret@proxy.example:443 | ''            | must be http://HOST:PORT
            http://proxy.example:99999          | ''            | port out of range
            http://me:secret@proxy.example:3128 | ''            | put the password into
            http://me@proxy.example:3128        | ''            | belong together
            http://proxy.example:3128           | a.example:443 | is not a domain, address or network
            ''                                  | a.example     | --no-proxy needs --outgoing-proxy
            """)
    void invalidOptionsAreExplainedWithoutThePassword(String url, String direct, String message) {
        assertThatThrownBy(() -> read(url, direct))
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }
}
