package dlsms.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.client.ClientSettings;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.Server;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.ReservationServiceGrpc;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A real in-process node with the sample data, against which tests run CLI commands. */
final class CliTestNode implements AutoCloseable {

    private final Path data;
    private final Server server;
    private final String address;

    /** @param more node options in addition to the defaults */
    CliTestNode(Path folder, Map<NodeOption, String> more) {
        data = folder.resolve("n1");
        Map<NodeOption, String> options = new TreeMap<>(Map.of(
                NodeOption.ID, "n1",
                NodeOption.DATA, data.toString(),
                NodeOption.GRPC_PORT, "0",
                NodeOption.HTTP_PORT, "0",
                NodeOption.SAMPLE_DATA, "true"));
        options.putAll(more);
        server = new Server(ServerConfig.read(options, Map.of()));
        assertThat(server.readyLine()).startsWith("READY");
        Matcher port = Pattern.compile(" grpc=([^ ]+)").matcher(server.readyLine());
        assertThat(port.find()).isTrue();
        address = port.group(1);
        await("the operator's token")
                .atMost(Duration.ofSeconds(60))
                .until(() -> LocalNodes.findToken(data).isPresent());
    }

    record Said(int code, String out, String err) {

        /** Returns standard output followed by standard error. */
        String text() {
            return out + err;
        }
    }

    Said type(String... words) {
        var out = new StringWriter();
        var err = new StringWriter();
        var all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--nodes", address, "--data", data.toString()));
        if (!all.contains("--timeout")) {
            all.addAll(List.of("--timeout", "60")); // hashing a password can exceed the default on a busy machine
        }
        String[] arguments = all.toArray(String[]::new);
        int code = Main.commandLineFor(arguments)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
        return new Said(code, out.toString(), err.toString());
    }

    /** Runs a command in its own process at a pseudo-terminal, types the answer, and returns the screen's text. */
    String typeAtTerminal(String answer, String... words) throws IOException {
        String command = "\"$JAVA\" -XX:TieredStopAtLevel=1 dlsms.cli.Main " + String.join(" ", words) + " --nodes "
                + address + " --data " + data;
        var script = new ProcessBuilder("script", "-qec", command, "/dev/null").redirectErrorStream(true);
        script.environment()
                .put(
                        "JAVA",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString());
        script.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process process = script.start();
        try (var keys = process.outputWriter(UTF_8)) {
            keys.write(answer + "\n");
            keys.flush();
            return new String(process.getInputStream().readAllBytes(), UTF_8);
        }
    }

    String address() {
        return address;
    }

    URI page(String path) {
        return URI.create("http://" + server.readyLine().replaceFirst(".* http=([^ ]+).*", "$1") + path);
    }

    /** Creates a reservation, and returns its number. */
    int reserve(int user, int seat, Instant start, Instant end) {
        var settings = ClientSettings.of(List.of(NodeAddress.parse(address)));
        try (var client = new LibraryClient(settings.withToken(() -> LocalNodes.findToken(data)))) {
            return client.call(
                            ReservationServiceGrpc.getCreateReservationMethod(),
                            CreateReservationRequest.newBuilder()
                                    .setUserId(user)
                                    .setSeatId(seat)
                                    .setStartTime(start.toString())
                                    .setEndTime(end.toString())
                                    .build())
                    .getReservation()
                    .getId();
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
