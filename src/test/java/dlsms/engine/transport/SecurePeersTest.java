package dlsms.engine.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.engine.raft.NodeId;
import dlsms.net.tls.CertificateAuthority;
import dlsms.net.tls.SecurePorts;
import dlsms.net.tls.TlsFolder;
import dlsms.tier.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests three nodes that authenticate each other with TLS certificates. */
@Tier.All
class SecurePeersTest {

    private static final String HOST = "127.0.0.1";

    @TempDir
    private Path folder;

    private final List<SecurePorts> opened = new ArrayList<>();
    private final LoopbackCluster cluster = LoopbackCluster.of(3);

    @AfterEach
    void close() {
        cluster.close();
        opened.forEach(SecurePorts::close);
    }

    @Test
    void clusterReplicatesOverTls() {
        cluster.members.forEach(member -> member.tls = Optional.of(tls("ca", member.id, HOST, false)));
        cluster.start().leader().propose("in secret").join();
        cluster.awaitApplied(1);
        assertThat(opened).allMatch(each -> each.failedHandshakeCount() == 0);
    }

    /** As after moving a server, the certificate has the right node name but an outdated address. */
    @Test
    void nodeIsIdentifiedByCertificateNameRegardlessOfAddress() {
        cluster.members.forEach(member -> member.tls = Optional.of(tls("ca", member.id, "10.9.9.9", false)));
        cluster.start().leader().propose("moved").join();
        cluster.awaitApplied(1);
    }

    @Test
    void nodeWithoutATrustedCertificateCannotJoin() {
        LoopbackNode outside = cluster.members.getLast();
        cluster.members.forEach(member ->
                member.tls = Optional.of(tls(member == outside ? "another ca" : "ca", member.id, HOST, false)));
        leadWithout(outside);
        await().atMost(LoopbackNode.TIMEOUT).until(() -> opened.getFirst().failedHandshakeCount() > 0);
        cluster.members.forEach(cluster::kill);
        outside.tls = Optional.empty(); // repeat with a node that uses plain text
        leadWithout(outside);
    }

    private void leadWithout(LoopbackNode outside) {
        cluster.start();
        await().atMost(LoopbackNode.TIMEOUT)
                .until(() -> cluster.members.stream()
                        .filter(member -> member != outside)
                        .allMatch(member -> member.node.leader().isPresent()));
        assertThat(outside.node.leader()).isEmpty();
    }

    /**
     * Each node first enables TLS alongside plain text, then disables plain text. At most one node is down at a time.
     */
    @Test
    void clusterMovesToTlsNodeByNode() {
        cluster.start().leader().propose("plain").join();
        int commands = 1;
        for (boolean allowsPlain : new boolean[] {true, false}) {
            for (LoopbackNode member : cluster.members) {
                cluster.awaitApplied(commands);
                cluster.kill(member);
                member.tls = Optional.of(tls("ca", member.id, HOST, allowsPlain));
                cluster.start(member);
                cluster.leader()
                        .propose("without plain: " + !allowsPlain + " " + member.id)
                        .join();
                commands += 1;
            }
        }
        cluster.awaitApplied(commands);
    }

    private SecurePorts tls(String authority, NodeId node, String host, boolean allowsPlain) {
        try {
            Path keys = CertificateAuthority.openOrCreate(folder.resolve(authority), Instant.now())
                    .issue(node.value(), List.of(host), Instant.now());
            var ports = new SecurePorts(new TlsFolder(keys), allowsPlain, () -> Set.of(HOST));
            opened.add(ports);
            return ports;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
