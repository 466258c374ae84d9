package dlsms.net.tls;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads the subject alternative names of a certificate: hosts, addresses and possibly a node id. */
final class CertificateNames {

    /** The URI prefix of a node id. Only a certificate authority dedicated to DL-SMS issues such names. */
    static final String NODE_URI_PREFIX = "dlsms:node:";

    private static final int URI_TYPE = 6;
    private static final Set<Integer> HOST_TYPES = Set.of(2, 7);

    private CertificateNames() {}

    static Optional<String> readNodeId(X509Certificate certificate) {
        return alternativeNames(certificate).stream()
                .filter(each -> each.get(0).equals(URI_TYPE))
                .map(each -> each.get(1).toString())
                .filter(name -> name.startsWith(NODE_URI_PREFIX))
                .map(name -> name.substring(NODE_URI_PREFIX.length()))
                .findFirst();
    }

    static Set<String> readHosts(X509Certificate certificate) {
        Set<String> hosts = new TreeSet<>();
        alternativeNames(certificate).stream()
                .filter(each -> HOST_TYPES.contains((Integer) each.get(0)))
                .forEach(each -> hosts.add(normalize(each.get(1).toString())));
        return hosts;
    }

    /** Normalizes a host name or address. */
    static String normalize(String host) {
        return parseAddress(host).orElse(host.toLowerCase(Locale.ROOT));
    }

    static boolean isAddress(String host) {
        return parseAddress(host).isPresent();
    }

    private static Optional<String> parseAddress(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host).getHostAddress());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Collection<List<?>> alternativeNames(X509Certificate certificate) {
        try {
            return Optional.ofNullable(certificate.getSubjectAlternativeNames()).orElse(List.of());
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }
}
