package dlsms.net.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpRequest;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The proxy for all HTTP and HTTPS requests of this process. It becomes the JDK's default, so it also covers the
 * requests that libraries make. Other protocols connect directly. Thread-safe.
 *
 * <p>Variables such as {@code https_proxy} are ignored, because they may have been set for other programs.
 */
public final class OutgoingProxy extends ProxySelector {

    private static final Pattern URL_PATTERN =
            Pattern.compile("http://(?:(?<user>.+)@)?(?<host>\\[[0-9a-fA-F:.]+]|[\\w.-]+):(?<port>[1-9][0-9]{0,4})/?");
    private static final Pattern HTTP_SCHEME = Pattern.compile("(?i)https?");

    private final InetSocketAddress address;
    private final Optional<ProxyAuthenticator> authenticator;
    private final DirectHosts directHosts;

    private OutgoingProxy(
            InetSocketAddress address, Optional<ProxyAuthenticator> authenticator, DirectHosts directHosts) {
        this.address = address;
        this.authenticator = authenticator;
        this.directHosts = directHosts;
    }

    /**
     * Parses a URL such as {@code http://user@proxy.uni.example:3128}.
     *
     * @throws IllegalArgumentException if the URL is invalid, or only one of user and password is given
     */
    public static OutgoingProxy parse(String url, Optional<String> password, DirectHosts directHosts) {
        Matcher parts = URL_PATTERN.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException("must be http://HOST:PORT or http://USER@HOST:PORT");
        }
        Optional<String> user = Optional.ofNullable(parts.group("user"));
        if (user.filter(name -> name.contains(":")).isPresent()) {
            throw new IllegalArgumentException("put the password into --outgoing-proxy-password-file, because other"
                    + " users of this machine can read the command line");
        }
        if (user.isPresent() != password.isPresent()) {
            throw new IllegalArgumentException("USER@ in the URL and --outgoing-proxy-password-file belong together");
        }
        return new OutgoingProxy(
                InetSocketAddress.createUnresolved(parts.group("host"), Integer.parseInt(parts.group("port"))),
                user.map(name -> new ProxyAuthenticator(
                        URLDecoder.decode(name.replace("+", "%2B"), UTF_8), password.orElseThrow())),
                directHosts);
    }

    /** Makes the process use this proxy. Call it before the first HTTP client is created or request is sent. */
    public void install() {
        ProxySelector.setDefault(this);
        authenticator.ifPresent(credentials -> {
            // Allow Basic authentication for HTTPS tunnels (CONNECT), which the JDK disables by default. The JDK reads
            // this property only once.
            System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
            Authenticator.setDefault(credentials);
        });
    }

    /**
     * Creates an {@code HttpClient} request builder, with the proxy's credentials if the request goes through a proxy.
     * They are set as a header, because the client ignores the default authenticator, and a custom authenticator would
     * also intercept 401 responses from the target.
     */
    public static HttpRequest.Builder newRequestBuilder(URI target) {
        HttpRequest.Builder request = HttpRequest.newBuilder(target);
        findProxyFor(target)
                .flatMap(proxy -> proxy.authenticator)
                .ifPresent(credentials -> request.header("Proxy-Authorization", credentials.authorizationHeader()));
        return request;
    }

    /** Returns " (through the proxy HOST:PORT)" for an error message, or an empty string for a direct request. */
    public static String describeRoute(URI target) {
        return findProxyFor(target)
                .map(proxy -> " (through the proxy " + proxy + ")")
                .orElse("");
    }

    private static Optional<OutgoingProxy> findProxyFor(URI target) {
        return ProxySelector.getDefault() instanceof OutgoingProxy proxy && proxy.isUsedFor(target)
                ? Optional.of(proxy)
                : Optional.empty();
    }

    public boolean isUsedFor(URI target) {
        return HTTP_SCHEME.matcher(target.getScheme()).matches()
                && target.getHost() != null
                && !directHosts.contains(target.getHost());
    }

    @Override
    public List<Proxy> select(URI target) {
        return List.of(isUsedFor(target) ? new Proxy(Proxy.Type.HTTP, address) : Proxy.NO_PROXY);
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
        // There is no other proxy to try, and the caller reports the failure.
    }

    /** Opens and closes a connection to the proxy. Returns the problem, if any. */
    public Optional<String> connectionProblem() {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()));
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("The outgoing proxy " + this + " is unreachable (" + e.getMessage()
                    + "). Check --outgoing-proxy and the firewall.");
        }
    }

    /** Returns the host and port. */
    @Override
    public String toString() {
        return address.getHostString() + ":" + address.getPort();
    }

    /** Gives the credentials to the proxy, and never to a server behind it. */
    private static final class ProxyAuthenticator extends Authenticator {

        private final String user;
        private final String password;

        ProxyAuthenticator(String user, String password) {
            this.user = user;
            this.password = password;
        }

        String authorizationHeader() {
            return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
        }

        @Override
        protected PasswordAuthentication getPasswordAuthentication() {
            return getRequestorType() == RequestorType.PROXY
                    ? new PasswordAuthentication(user, password.toCharArray())
                    : null;
        }
    }
}
