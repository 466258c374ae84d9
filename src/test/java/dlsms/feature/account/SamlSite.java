package dlsms.feature.account;

import dlsms.http.WebNode;
import dlsms.integration.auth.PasswordUse;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.UniversityClaims;
import dlsms.net.gate.TrustedProxies;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node behind an Apache server that authenticates users with SAML. */
final class SamlSite implements AutoCloseable {

    private static final String MAKE_METADATA = "/usr/sbin/mellon_create_metadata";

    final WebNode node;
    final Apache front;
    private Optional<Shibd> daemon = Optional.empty();

    /** Apache's modules for SAML. */
    enum Module {
        MELLON("/sign-in/mellon/logout?ReturnTo="),
        SHIBBOLETH("/Shibboleth.sso/Logout?return=");

        private final String signOut;

        Module(String signOut) {
            this.signOut = signOut;
        }
    }

    /**
     * @param port Apache's port, as registered with the identity provider
     * @param provider the identity provider's entity ID
     */
    SamlSite(Path folder, Module module, int port, URI provider) throws IOException {
        var attributes = UniversityClaims.parse(
                SignInProxy.USUAL_ATTRIBUTES,
                "--sso-attributes",
                "domain=example.org,staff=eduPersonEntitlement:librarians");
        var proxy = new SignInProxy(
                TrustedProxies.parse("127.0.0.1"), List.of(Apache.SECRET), attributes, Optional.of(module.signOut));
        node = WebNode.of(
                folder,
                0,
                new Access.SignIn(
                        Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(proxy), PasswordUse.STAFF));
        String metadata = node.send(HttpRequest.newBuilder(URI.create(provider + "/protocol/saml/descriptor")))
                .body();
        front = new Apache(port);
        switch (module) {
            case MELLON -> startMellon(metadata);
            case SHIBBOLETH -> startShibboleth(provider, metadata);
        }
    }

    private void startMellon(String metadata) throws IOException {
        Path folder = front.folder;
        String site = front.uri("/sign-in/mellon").toString();
        var made = new ProcessBuilder(MAKE_METADATA, site + "/metadata", site)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(made.getInputStream().readAllBytes());
        if (made.onExit().join().exitValue() != 0) {
            throw new IOException(output);
        }
        try (var files = Files.newDirectoryStream(folder, "http_*")) {
            for (Path file : files) {
                Files.move(file, folder.resolve("sp" + file.toString().replaceFirst(".*[.]", ".")));
            }
        }
        Files.writeString(folder.resolve("idp.xml"), metadata);
        front.start(node.port().port(), "auth_mellon", "mellon.conf", Map.of());
    }

    private void startShibboleth(URI provider, String metadata) throws IOException {
        var shibd = new Shibd(front.folder, front.uri(""), provider.toString(), metadata);
        daemon = Optional.of(shibd);
        front.start(node.port().port(), "shib", "shib.conf", shibd.environment);
    }

    @Override
    public void close() {
        daemon.ifPresent(Shibd::close);
        front.close();
        node.close();
    }
}
