package dlsms.net.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A trust manager that accepts only the nodes of this cluster. A certificate must be signed by the trusted authority.
 * That alone is not enough, because a university's authority also signs certificates for other servers. The certificate
 * must therefore also contain either a member's host name or a node id. Certificates from {@code dlsms certs} contain a
 * node id.
 */
final class NodeTrustManager extends X509ExtendedTrustManager {

    private final X509ExtendedTrustManager delegate;
    private final Optional<String> targetNode;
    private final Supplier<Set<String>> memberHosts;

    /**
     * @param targetNode the node being connected to; empty for incoming connections
     * @param memberHosts hosts of the members
     */
    NodeTrustManager(
            List<X509Certificate> authorities, Optional<String> targetNode, Supplier<Set<String>> memberHosts) {
        this.delegate = createTrustManager(authorities);
        this.targetNode = targetNode;
        this.memberHosts = memberHosts;
    }

    static X509ExtendedTrustManager createTrustManager(List<X509Certificate> authorities) {
        try {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (X509Certificate each : authorities) {
                store.setCertificateEntry("ca-" + store.size(), each);
            }
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the JDK knows no certificates", e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        delegate.checkClientTrusted(chain, type);
        Set<String> certificateHosts = CertificateNames.readHosts(chain[0]);
        if (CertificateNames.readNodeId(chain[0]).isEmpty()
                && memberHosts.get().stream().map(CertificateNames::normalize).noneMatch(certificateHosts::contains)) {
            throw new CertificateException("its certificate names no node of this cluster, but " + certificateHosts);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        if (targetNode.isPresent() && targetNode.equals(CertificateNames.readNodeId(chain[0]))) {
            // The certificate contains the id of the expected node, so skip the host name check.
            delegate.checkServerTrusted(chain, type);
        } else {
            // Passing the SSLEngine enables the check that the certificate matches the host being connected to.
            delegate.checkServerTrusted(chain, type, engine);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("nobody knows which host was called");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkServerTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }
}
