package dlsms.feature.account;

import dlsms.http.WebNode;
import dlsms.integration.auth.ClaimMapping;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.Strictness;
import dlsms.net.gate.TrustedProxies;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node behind an Apache server that authenticates users with SAML. */
final class SamlSite implements AutoCloseable {

    private static final String MAKE_METADATA = "/usr/sbin/mellon_create_metadata";

    final WebNode node;
    final ApacheProxy front;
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
     * @param front the Apache server, which this site starts and stops
     * @param provider the identity provider's entity ID
     * @param more additional entries of {@code --sso-attributes}
     */
    SamlSite(Path folder, Module module, ApacheProxy front, URI provider, String... more) throws IOException {
        var attributes = ClaimMapping.parse(
                SignInProxy.DEFAULT_ATTRIBUTES,
                "--sso-attributes",
                Stream.concat(Stream.of("domain=example.org", "staff=eduPersonEntitlement:librarians"), Stream.of(more))
                        .collect(Collectors.joining(",")));
        var proxy = new SignInProxy(
                TrustedProxies.parse("127.0.0.1"),
                List.of(ApacheProxy.SECRET),
                attributes,
                Optional.of(module.signOut));
        node = WebNode.of(
                folder,
                0,
                new Access.SignInConfig(
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(proxy),
                        PasswordSignInScope.STAFF,
                        Strictness.TRIAL));
        String metadata = node.send(HttpRequest.newBuilder(URI.create(provider + "/protocol/saml/descriptor")))
                .body();
        this.front = front;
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
        try (var files = Files.newDirectoryStream(folder, "{http,https}_*")) {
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

    /** Returns the name of the module's session cookie. */
    String sessionCookie() {
        byte[] application = ("default" + front.uri("/shibboleth")).getBytes(StandardCharsets.US_ASCII);
        return daemon.isEmpty()
                ? "mellon-cookie"
                : "_shibsession_" + HexFormat.of().formatHex(application);
    }

    @Override
    public void close() {
        daemon.ifPresent(Shibd::close);
        front.close();
        node.close();
    }
}
