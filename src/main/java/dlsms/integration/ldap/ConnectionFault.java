package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.LDAPException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.util.List;
import java.util.stream.Stream;

/** Explains to an operator why a connection to the LDAP directory failed. */
final class ConnectionFault {

    private ConnectionFault() {}

    static String explain(LDAPException failure) {
        List<Throwable> causes = Stream.<Throwable>iterate(failure, each -> each != null, Throwable::getCause)
                .toList();
        String text = failure.getMessage();
        if (has(causes, CertificateExpiredException.class)) {
            return "its certificate has expired";
        }
        if (text.contains("PKIX") || has(causes, CertPathValidatorException.class)) {
            return "its certificate is of an authority that Java doesn't know. Name the authority's certificate with"
                    + " --ldap-ca";
        }
        if (has(causes, ConnectException.class)) {
            return "nobody listens there";
        }
        return has(causes, SocketTimeoutException.class) ? "it doesn't answer" : text;
    }

    private static boolean has(List<Throwable> causes, Class<? extends Throwable> type) {
        return causes.stream().anyMatch(type::isInstance);
    }
}
