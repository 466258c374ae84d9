package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.LDAPException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.util.List;
import java.util.stream.Stream;

/** Explains to an operator why a connection to the LDAP directory failed. */
final class LdapConnectionErrors {

    private LdapConnectionErrors() {}

    static String explain(LDAPException failure) {
        List<Throwable> causes = Stream.<Throwable>iterate(failure, each -> each != null, Throwable::getCause)
                .toList();
        String text = failure.getMessage();
        if (hasCause(causes, CertificateExpiredException.class)) {
            return "its certificate has expired";
        }
        if (text.contains("PKIX") || hasCause(causes, CertPathValidatorException.class)) {
            return "its certificate is of an authority that Java doesn't know. Name the authority's certificate with"
                    + " --ldap-ca";
        }
        if (hasCause(causes, ConnectException.class)) {
            return "nobody listens there";
        }
        return hasCause(causes, SocketTimeoutException.class) ? "it doesn't answer" : text;
    }

    private static boolean hasCause(List<Throwable> causes, Class<? extends Throwable> type) {
        return causes.stream().anyMatch(type::isInstance);
    }
}
