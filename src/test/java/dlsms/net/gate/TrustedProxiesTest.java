package dlsms.net.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests how the caller's address is determined behind proxies. */
class TrustedProxiesTest {

    private static CallerAddress address(String literal) {
        return CallerAddress.of(InetAddress.ofLiteral(literal));
    }

    private static CallerAddress caller(String trusted, String peer, String forwarded) {
        return TrustedProxies.parse(trusted)
                .resolveCaller(new InetSocketAddress(InetAddress.ofLiteral(peer), 1), Optional.ofNullable(forwarded));
    }

    @Test
    void forwardedAddressIsUsedOnlyFromATrustedProxy() {
        assertThat(caller("10.0.0.2", "10.0.0.2", "203.0.113.7")).isEqualTo(address("203.0.113.7"));
        assertThat(caller("10.0.0.2", "10.0.0.3", "203.0.113.7")).isEqualTo(address("10.0.0.3"));
        assertThat(caller("none", "127.0.0.1", "203.0.113.7")).isEqualTo(address("127.0.0.1"));
    }

    @Test
    void onlyLoopbackIsTrustedByDefault() {
        for (String peer : List.of("127.0.0.1", "::1")) {
            assertThat(caller(TrustedProxies.DEFAULT, peer, "203.0.113.7")).isEqualTo(address("203.0.113.7"));
        }
        for (String peer : List.of("10.0.0.2", "172.31.0.9", "192.168.1.1", "fd00::1", "198.51.100.1")) {
            assertThat(caller(TrustedProxies.DEFAULT, peer, "203.0.113.7")).isEqualTo(address(peer));
        }
    }

    @Test
    void untrustedProxyIsLoggedOnce() {
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        var logger = (Logger) LoggerFactory.getLogger(UntrustedProxies.class);
        logger.addAppender(log);
        try {
            var proxies = TrustedProxies.parse("10.0.0.2");
            for (int i = 0; i < 10 * UntrustedProxies.FORWARDED_CALLERS_MIN; i++) {
                for (String from : List.of("10.0.0.2", "198.51.100.1", "198.51.100.2")) {
                    // 198.51.100.2 always forwards for the same caller, like a computer with its own local proxy.
                    var named = Optional.of("203.0.113." + (from.endsWith("2") ? 7 : i % 256));
                    proxies.resolveCaller(new InetSocketAddress(InetAddress.ofLiteral(from), 1), named);
                }
            }
            assertThat(log.list)
                    .singleElement()
                    .asString()
                    .contains("event=proxy-not-trusted address=198.51.100.1", "--trusted-proxies");
        } finally {
            logger.detachAppender(log);
        }
    }

    @Test
    void lastForwardedAddressIsUsed() {
        assertThat(caller("10.0.0.2", "10.0.0.2", "198.51.100.1, 203.0.113.7")).isEqualTo(address("203.0.113.7"));
        for (String odd : List.of("", "nobody", "203.0.113.7:80", "198.51.100.1,", "library.example.org")) {
            assertThat(caller("10.0.0.2", "10.0.0.2", odd)).as(odd).isEqualTo(address("10.0.0.2"));
        }
        assertThat(caller("10.0.0.2", "10.0.0.2", null)).isEqualTo(address("10.0.0.2"));
    }

    @Test
    void ipv6AddressesAreGroupedByNetwork() {
        assertThat(address("2001:db8:1:2::1")).isEqualTo(address("2001:db8:1:2:ffff::9"));
        assertThat(address("2001:db8:1:2::1")).isNotEqualTo(address("2001:db8:1:3::1"));
        assertThat(address("::ffff:203.0.113.7")).isEqualTo(address("203.0.113.7"));
    }

    @Test
    void cidrPrefixBoundsTheTrustedNetwork() {
        var proxies = TrustedProxies.parse("192.0.2.0/25, 2001:db8::/33");
        assertThat(List.of("192.0.2.127", "2001:db8:7fff::1"))
                .allMatch(in -> proxies.contains(InetAddress.ofLiteral(in)));
        assertThat(List.of("192.0.2.128", "2001:db8:8000::1", "192.0.1.1"))
                .noneMatch(out -> proxies.contains(InetAddress.ofLiteral(out)));
        assertThat(TrustedProxies.parse("0.0.0.0/0").contains(InetAddress.ofLiteral("203.0.113.7")))
                .isTrue();
    }

    @Test
    void invalidProxyAddressIsQuotedInTheError() {
        for (String odd : List.of("", "nginx", "10.0.0.0/33", "10.0.0.0/x", "10.0.0.1,,10.0.0.2", "::1/129")) {
            assertThatThrownBy(() -> TrustedProxies.parse(odd))
                    .as(odd)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("'");
        }
    }
}
