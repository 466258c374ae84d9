package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.process.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that nodes connect directly, because universities often configure a web proxy on all their machines. */
class WebProxyTest {

    private final ProxySelector usual = ProxySelector.getDefault();

    /** A proxy selector that sends every connection to a port on which nothing listens. */
    private static final class EverythingByProxy extends ProxySelector {

        private final InetSocketAddress nobody = FreePorts.address();

        @Override
        public List<Proxy> select(URI uri) {
            return List.of(new Proxy(Proxy.Type.HTTP, nobody));
        }

        @Override
        public void connectFailed(URI uri, SocketAddress address, IOException failure) {}
    }

    @BeforeEach
    void set() {
        ProxySelector.setDefault(new EverythingByProxy());
    }

    @AfterEach
    void restore() {
        ProxySelector.setDefault(usual);
    }

    @Test
    void nodesConnectDirectlyDespiteASystemProxy() {
        try (var cluster = LoopbackCluster.of(3).start()) {
            cluster.leader().propose("heard by all").join();
            cluster.awaitApplied(1);
            assertThat(cluster.anyRunning().machine.commands()).hasSize(1);
        }
    }
}
