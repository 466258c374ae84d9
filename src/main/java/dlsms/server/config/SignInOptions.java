package dlsms.server.config;

import dlsms.integration.auth.CasServer;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.SignInProxy;
import dlsms.net.gate.TrustedProxies;
import dlsms.net.tls.ServerTrust;
import dlsms.server.exit.FatalCondition;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/** Reads the options for signing in through a CAS server or an authenticating reverse proxy. */
final class SignInOptions {

    private static final Pattern URL_PATTERN = Pattern.compile("https?://[^/?#@ ]+(/[^?# ]*)?");

    private final ConfigReader options;

    SignInOptions(ConfigReader options) {
        this.options = options;
    }

    /** Returns the site's public URL. */
    static Optional<URI> readSiteUrl(ConfigReader options) {
        return options.parse(NodeOption.SITE, SignInOptions::parseUrl);
    }

    Optional<CasServer> readCasServer() {
        var server = options.parse(NodeOption.CAS, SignInOptions::parseUrl);
        Optional<URI> site = readSiteUrl(options);
        var attributes = options.parse(
                NodeOption.CAS_ATTRIBUTES,
                text -> ClaimMapping.parse(CasServer.DEFAULT_ATTRIBUTES, NodeOption.CAS_ATTRIBUTES.flag(), text));
        var authority = options.parse(
                NodeOption.CAS_CA, file -> ServerTrust.fromFile(ConfigReader.parsePath(NodeOption.CAS_CA, file)));
        if (server.isPresent() && site.isEmpty()) {
            throw FatalCondition.usage(NodeOption.CAS.flag() + " needs " + NodeOption.SITE.flag());
        }
        return server.map(url -> new CasServer(
                url, site.orElseThrow(), attributes.orElseThrow(), authority.map(SSLContext::getSocketFactory)));
    }

    Optional<SignInProxy> readSignInProxy() {
        var addresses = options.parse(NodeOption.SSO_PROXY, TrustedProxies::parse);
        var secrets = options.parse(
                NodeOption.SSO_SECRET_FILE,
                file -> SignInProxy.secrets(ConfigReader.readLines(NodeOption.SSO_SECRET_FILE, file)));
        var attributes = options.parse(
                NodeOption.SSO_ATTRIBUTES,
                text -> ClaimMapping.parse(SignInProxy.DEFAULT_ATTRIBUTES, NodeOption.SSO_ATTRIBUTES.flag(), text));
        Optional<String> signOutUrl = options.parse(NodeOption.SSO_SIGN_OUT, text -> text);
        requireBothOrNeither(addresses, NodeOption.SSO_PROXY, secrets, NodeOption.SSO_SECRET_FILE);
        return addresses.map(
                proxies -> new SignInProxy(proxies, secrets.orElseThrow(), attributes.orElseThrow(), signOutUrl));
    }

    private static void requireBothOrNeither(
            Optional<?> firstValue, NodeOption first, Optional<?> secondValue, NodeOption second) {
        if (firstValue.isPresent() != secondValue.isPresent()) {
            throw FatalCondition.usage(first.flag() + " and " + second.flag() + " belong together");
        }
    }

    private static URI parseUrl(String text) {
        if (!URL_PATTERN.matcher(text).matches()) {
            throw new IllegalArgumentException("'" + text + "' is no address, such as https://login.example.org");
        }
        return URI.create(text.replaceFirst("/+$", ""));
    }
}
