package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.ExtendedResult;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.extensions.StartTLSExtendedRequest;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import dlsms.net.tls.ServerTrust;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.NoSuchAlgorithmException;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;

/** Opens connections to the LDAP directory, using the first server that is reachable. Thread-safe. */
final class DirectoryConnections {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int RESPONSE_BYTES_MAX = 1 << 20;

    private final DirectorySettings.Servers servers;

    DirectoryConnections(DirectorySettings.Servers servers) {
        this.servers = servers;
    }

    /** Connects to the first reachable server. If none is reachable, throws the last server's error. */
    LDAPConnection open() throws LDAPException {
        var failure = new LDAPException(ResultCode.CONNECT_ERROR, "the name of the host has no address");
        for (DirectorySettings.Server server : servers.all()) {
            for (InetAddress address : resolve(server.url().getHost())) {
                try {
                    return open(server, address);
                } catch (LDAPException e) {
                    failure = e;
                }
            }
        }
        throw failure;
    }

    /** Returns all addresses of a host. An Active Directory domain name resolves to all of its domain controllers. */
    private static InetAddress[] resolve(String host) {
        try {
            return InetAddress.getAllByName(host);
        } catch (UnknownHostException e) {
            return new InetAddress[0];
        }
    }

    private LDAPConnection open(DirectorySettings.Server server, InetAddress address) throws LDAPException {
        if (server.isPlainText()) {
            return connect(server.url(), address, SocketFactory.getDefault());
        }
        SSLContext tlsContext = createTlsContext();
        if (server.url().getScheme().equals("ldaps")) {
            return connect(server.url(), address, tlsContext.getSocketFactory());
        }
        LDAPConnection connection = connect(server.url(), address, SocketFactory.getDefault());
        try {
            ExtendedResult result = connection.processExtendedOperation(new StartTLSExtendedRequest(tlsContext));
            if (result.getResultCode() != ResultCode.SUCCESS) {
                throw new LDAPException(result);
            }
            return connection;
        } catch (LDAPException e) {
            connection.close();
            throw new LDAPException(
                    ResultCode.CONFIDENTIALITY_REQUIRED,
                    "StartTLS failed: " + e.getMessage()
                            + ". Use ldaps://, or append ?tls=off to the URL to allow plain text",
                    e);
        }
    }

    private static LDAPConnection connect(LDAPURL server, InetAddress address, SocketFactory socketFactory)
            throws LDAPException {
        var options = new LDAPConnectionOptions();
        options.setUseSynchronousMode(true); // avoids a reader thread per connection
        options.setConnectTimeoutMillis(TIMEOUT_MILLIS);
        options.setResponseTimeoutMillis(TIMEOUT_MILLIS);
        options.setMaxMessageSize(RESPONSE_BYTES_MAX);
        options.setSSLSocketVerifier(new HostNameSSLSocketVerifier(true));
        var connection = new LDAPConnection(socketFactory, options);
        try {
            connection.connect(server.getHost(), address, server.getPort(), TIMEOUT_MILLIS);
            return connection;
        } catch (LDAPException e) {
            connection.close();
            throw e;
        }
    }

    /** Creates the TLS context. Reads the CA file on every call, so that a renewed certificate needs no restart. */
    private SSLContext createTlsContext() throws LDAPException {
        try {
            return servers.caFile().isPresent()
                    ? ServerTrust.fromFile(servers.caFile().get())
                    : SSLContext.getDefault();
        } catch (NoSuchAlgorithmException | IllegalArgumentException e) {
            throw new LDAPException(ResultCode.LOCAL_ERROR, e.getMessage(), e);
        }
    }
}
