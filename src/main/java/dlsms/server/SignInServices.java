package dlsms.server;

import dlsms.integration.auth.CasServer;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.UniversityClaims;
import dlsms.net.gate.TrustedProxies;
import dlsms.net.tls.ServerTrust;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** Reads the options for signing in through a CAS server or an authenticating reverse proxy. */
final class SignInServices {

    private static final Pattern ADDRESS = Pattern.compile("https?://[^/?#@ ]+(/[^?# ]*)?");

    private final ConfigReader options;

    SignInServices(ConfigReader options) {
        this.options = options;
    }

    /** Returns the site's public URL. */
    static Optional<URI> site(ConfigReader options) {
        return options.checked(NodeOption.SITE, SignInServices::address);
    }

    Optional<CasServer> cas() {
        var server = options.checked(NodeOption.CAS, SignInServices::address);
        Optional<URI> site = site(options);
        var attributes = options.checked(
                NodeOption.CAS_ATTRIBUTES,
                text -> UniversityClaims.parse(CasServer.USUAL_ATTRIBUTES, NodeOption.CAS_ATTRIBUTES.flag(), text));
        var authority =
                options.checked(NodeOption.CAS_CA, file -> ServerTrust.in(ConfigReader.path(NodeOption.CAS_CA, file)));
        if (server.isPresent() && site.isEmpty()) {
            throw FatalCondition.usage(NodeOption.CAS.flag() + " needs " + NodeOption.SITE.flag());
        }
        return server.map(url -> new CasServer(
                url, site.orElseThrow(), attributes.orElseThrow(), authority.map(SSLContext::getSocketFactory)));
    }

    Optional<SignInProxy> proxy() {
        var addresses = options.checked(NodeOption.SSO_PROXY, TrustedProxies::parse);
        var secrets = options.checked(
                NodeOption.SSO_SECRET_FILE,
                file -> SignInProxy.secrets(ConfigReader.lines(NodeOption.SSO_SECRET_FILE, file)));
        var attributes = options.checked(
                NodeOption.SSO_ATTRIBUTES,
                text -> UniversityClaims.parse(SignInProxy.USUAL_ATTRIBUTES, NodeOption.SSO_ATTRIBUTES.flag(), text));
        Optional<String> signOut = options.checked(NodeOption.SSO_SIGN_OUT, text -> text);
        together(addresses, NodeOption.SSO_PROXY, secrets, NodeOption.SSO_SECRET_FILE);
        return addresses.map(known -> new SignInProxy(known, secrets.orElseThrow(), attributes.orElseThrow(), signOut));
    }

    private static void together(Optional<?> one, NodeOption first, Optional<?> other, NodeOption second) {
        if (one.isPresent() != other.isPresent()) {
            throw FatalCondition.usage(first.flag() + " and " + second.flag() + " belong together");
        }
    }

    private static URI address(String text) {
        if (!ADDRESS.matcher(text).matches()) {
            throw new IllegalArgumentException("'" + text + "' is no address, such as https://login.example.org");
        }
        return URI.create(text.replaceFirst("/+$", ""));
    }
}
