package dlsms.feature.account;

import static org.awaitility.Awaitility.await;

import dlsms.servers.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The mod_shib daemon, with Debian's default configuration plus the changes that every site must make. */
final class Shibd implements AutoCloseable {

    private static final Path DEFAULT_SETTINGS = SignInTools.FOLDER.resolve("etc/shibboleth");

    private static final String SCOPE = """
            <md:Extensions><shibmd:Scope xmlns:shibmd="urn:mace:shibboleth:metadata:1.0">example.org</shibmd:Scope>
            </md:Extensions>""";

    /** The environment that tells the daemon and the Apache module where their files are. */
    final Map<String, String> environment = new HashMap<>(SignInTools.LIBRARIES);

    private final ServerProcess process;

    /**
     * Starts the daemon.
     *
     * @param folder the folder for its files
     * @param site the site's URL
     * @param provider the identity provider's entity ID
     * @param metadata the identity provider's metadata
     */
    Shibd(Path folder, URI site, String provider, String metadata) throws IOException {
        Path settings = Files.createDirectory(folder.resolve("shibboleth"));
        try (var files = Files.newDirectoryStream(DEFAULT_SETTINGS)) {
            for (Path file : files) {
                String text = Files.readString(file).replaceAll("/var/log/[a-z0-9]+", folder.toString());
                Files.writeString(settings.resolve(file.getFileName()), text);
            }
        }
        change(settings, site, provider);
        // mod_shib drops scoped names unless the provider's metadata declares their domain. Keycloak's declares none.
        Files.writeString(
                settings.resolve("idp.xml"), metadata.replaceFirst("(<md:IDPSSODescriptor[^>]*>)", "$1" + SCOPE));
        makeKey(settings, "sp-signing");
        makeKey(settings, "sp-encrypt");
        for (String kind : List.of("CFG", "RUN", "LOG", "CACHE")) {
            environment.put("SHIBSP_" + kind + "DIR", folder.toString());
        }
        environment.put("SHIBSP_LIBDIR", SignInTools.FOLDER + "/usr/lib/x86_64-linux-gnu");
        environment.put("SHIBSP_SCHEMAS", catalogs(settings));
        process = ServerProcess.start(
                List.of(SignInTools.FOLDER + "/usr/sbin/shibd", "-f", "-F"),
                environment,
                folder.resolve("shibd.output"));
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(settings.resolve("shibd.sock")));
    }

    /** Applies the configuration changes that docs/running/sign-in.md describes. */
    private static void change(Path settings, URI site, String provider) throws IOException {
        Path main = settings.resolve("shibboleth2.xml");
        String text = Files.readString(main)
                .replace("https://sp.example.org", site.toString())
                .replace("https://idp.example.org/idp/shibboleth", provider)
                .replace("handlerSSL=\"true\"", "handlerSSL=\"false\"") // not all tests use TLS
                .replace("lifetime=\"28800\" timeout=\"3600\"", "lifetime=\"86400\" timeout=\"86400\"")
                .replace("<!-- Map to", "<MetadataProvider type=\"XML\" path=\"idp.xml\"/>\n<!-- Map to");
        Files.writeString(main, text);
        Path map = settings.resolve("attribute-map.xml");
        String name = "<Attribute name=\"urn:oid:2.16.840.1.113730.3.1.241\" id=\"displayName\"/>";
        String mail = "<Attribute name=\"urn:oid:0.9.2342.19200300.100.1.3\" id=\"mail\"/>";
        Files.writeString(map, Files.readString(map).replace("</Attributes>", name + mail + "</Attributes>"));
    }

    /** Rewrites the XML schema catalogs, whose paths assume an installed package. */
    private static String catalogs(Path folder) throws IOException {
        var written = new ArrayList<String>();
        for (String name : List.of("xmltooling/catalog", "opensaml/saml20-catalog", "shibboleth/catalog")) {
            String text = Files.readString(SignInTools.FOLDER.resolve("usr/share/xml/" + name + ".xml"));
            Path file = folder.resolve(name.replace('/', '-') + ".xml");
            Files.writeString(file, text.replace("/usr/share", SignInTools.FOLDER + "/usr/share"));
            written.add(file.toString());
        }
        return String.join(":", written);
    }

    private static void makeKey(Path folder, String name) throws IOException {
        Process made = new ProcessBuilder(
                        SignInTools.FOLDER.resolve("usr/sbin/shib-keygen").toString(),
                        "-b",
                        "-u",
                        "",
                        "-g",
                        "",
                        "-o",
                        folder.toString(),
                        "-n",
                        name)
                .inheritIO()
                .start();
        if (made.onExit().join().exitValue() != 0) {
            throw new IOException("shib-keygen failed");
        }
    }

    @Override
    public void close() {
        process.stopWith("TERM");
    }
}
