package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import dlsms.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** A local Keycloak server for a fictional university, where Ada is a student and Lena is a librarian. */
final class Keycloak implements AutoCloseable {

    static final String PASSWORD = "campus-password";
    static final String SECRET = "of-this-test-alone";

    /** The Keycloak distribution, which Maven downloads. */
    private static final Path ARCHIVE = Path.of("target", "keycloak", "keycloak.zip");

    private static final Pattern ACTION = Pattern.compile("<form[^>]* action=\"([^\"]+)\"");
    private static final Duration STARTS_WITHIN = Duration.ofMinutes(5);

    private final HttpClient client = HttpClient.newHttpClient();
    private final Path log;
    private final int port = FreePorts.address().getPort();
    private final Process process;

    /**
     * Starts Keycloak without waiting for it.
     *
     * @param ports the ports of the client sites, keyed by their placeholders in {@code campus.json}
     */
    Keycloak(Path folder, Map<String, Integer> ports) throws IOException {
        Path home = unpacked(folder);
        Path resources = Path.of("src/test/resources/keycloak");
        String realm = Files.readString(resources.resolve("campus.json"))
                .replace("\"@EDUPERSON@\"", Files.readString(resources.resolve("eduperson.json")));
        Files.createDirectories(home.resolve("data/import"));
        for (var each : ports.entrySet()) {
            realm = realm.replace(each.getKey(), each.getValue().toString());
        }
        Files.writeString(home.resolve("data/import/campus-realm.json"), realm);
        log = folder.resolve("keycloak.log");
        var builder = new ProcessBuilder(
                "bash",
                home.resolve("bin/kc.sh").toString(),
                "start-dev",
                "--http-host=127.0.0.1",
                "--http-port=" + port,
                "--import-realm");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // Keycloak runs for only two minutes, so the C2 compiler would not pay off.
        builder.environment().put("JAVA_OPTS_KC_HEAP", "-Xms64m -Xmx512m -XX:TieredStopAtLevel=1");
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    private static Path unpacked(Path folder) throws IOException {
        try (var archive = new ZipFile(ARCHIVE.toFile())) {
            for (var entry :
                    archive.stream().filter(each -> !each.isDirectory()).toList()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                try (var content = archive.getInputStream(entry)) {
                    Files.copy(content, file);
                }
            }
        }
        try (Stream<Path> found = Files.list(folder)) {
            return found.filter(each -> Files.exists(each.resolve("bin/kc.sh")))
                    .findFirst()
                    .orElseThrow();
        }
    }

    URI issuer() {
        return URI.create("http://127.0.0.1:" + port + "/realms/campus");
    }

    /** Returns the SAML entity ID. Its host name differs from the library's, so browsers treat it as another site. */
    URI samlName() {
        return URI.create("http://localhost:" + port + "/realms/campus");
    }

    void awaitReady() {
        await().atMost(STARTS_WITHIN)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    if (!process.isAlive()) {
                        throw new IllegalStateException(Files.readString(log));
                    }
                    var request = HttpRequest.newBuilder(URI.create(issuer() + "/.well-known/openid-configuration"));
                    return client.send(request.build(), BodyHandlers.discarding())
                                    .statusCode()
                            == 200;
                });
    }

    /** Returns an ID token for the user, issued to the given registered client. */
    String idToken(String program, String user) throws IOException, InterruptedException {
        String form = "grant_type=password&scope=openid&client_id=" + program + "&client_secret=" + SECRET
                + "&username=" + user + "&password=" + PASSWORD;
        var request = HttpRequest.newBuilder(URI.create(issuer() + "/protocol/openid-connect/token"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form));
        String answer = client.send(request.build(), BodyHandlers.ofString()).body();
        return JsonParser.parseString(answer).getAsJsonObject().get("id_token").getAsString();
    }

    /** Submits Keycloak's sign-in form, and returns the redirect target. */
    URI signIn(URI page, String user) throws IOException, InterruptedException {
        var form = client.send(HttpRequest.newBuilder(page).build(), BodyHandlers.ofString());
        Matcher action = ACTION.matcher(form.body());
        assertThat(action.find()).as(form.body()).isTrue();
        String cookies = form.headers().allValues("Set-Cookie").stream()
                .map(each -> each.split(";")[0])
                .collect(Collectors.joining("; "));
        var sent = HttpRequest.newBuilder(URI.create(action.group(1).replace("&amp;", "&")))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Cookie", cookies)
                .POST(BodyPublishers.ofString("username=" + user + "&password=" + PASSWORD));
        var answer = client.send(sent.build(), BodyHandlers.ofString());
        return URI.create(answer.headers().firstValue("Location").orElseThrow());
    }

    @Override
    public void close() {
        client.close();
        Stream.concat(process.descendants(), Stream.of(process.toHandle())).forEach(ProcessHandle::destroyForcibly);
        try {
            process.waitFor(10, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
