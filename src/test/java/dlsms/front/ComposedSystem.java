package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.front.ComposeFile.Service;
import dlsms.process.FreePorts;
import dlsms.process.NodeClient;
import dlsms.process.NodeEnvironment;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.process.Tool;
import dlsms.servers.RealPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the services of compose.yaml as local processes, with the same commands, variables, secrets and nginx.conf. Only
 * hosts, ports and folders differ. Closing it stops all processes.
 */
final class ComposedSystem implements AutoCloseable {
    private static final Pattern PEER = Pattern.compile("\\b(n[0-9]):9190");

    private final List<Runnable> closing = new ArrayList<>();
    private final Path folder = RealCluster.newFolder("composed");
    private final Path secrets = folder.resolve("secrets");
    private final ComposeFile compose;
    private final Image image;
    private final Path launcher;
    private final String javaOptions;
    private final Map<String, RealNode.Ports> ports = new TreeMap<>();
    private final RealPostgres postgres;
    private final ComposedRedis redis;
    private final RealCluster cluster;
    private final Nginx nginx;

    /**
     * Starts all services and waits until they serve.
     *
     * @param launcher the script that starts a node: the image's {@code bin/dlsms} or the checkout's
     * @param variables the contents of compose/.env
     * @param javaOptions JVM options for the nodes and the tool, added to those of the image
     */
    ComposedSystem(Image image, Path launcher, Map<String, String> variables, String javaOptions) {
        this.image = image;
        this.launcher = launcher;
        this.javaOptions = javaOptions;
        compose = ComposeFile.read(variables);
        try {
            run("compose/make-secrets", List.of(secrets.toString()), Map.of());
            postgres = RealPostgres.start("composed");
            closing.add(postgres::close);
            keepSecret("postgres_password", postgres.uri().replaceAll(".*:(.*)@.*", "$1"));
            redis = new ComposedRedis(compose, folder.resolve("redis"), secrets);
            closing.add(redis::close);
            for (var node : compose.nodes()) {
                var free = FreePorts.take(3);
                ports.put(node.name(), new RealNode.Ports(free.get(0), free.get(1), free.get(2)));
            }
            var nodes = compose.nodes().stream()
                    .map(node -> new RealNode(plan(node)))
                    .toList();
            boolean samples = "true".equals(variables.get("DLSMS_SAMPLE_DATA"));
            cluster = RealCluster.of(folder, nodes, samples);
            closing.add(cluster::close);
            nginx = Nginx.start(ports.values().stream()
                    .map(each -> new Nginx.Ports(each.grpc(), each.http()))
                    .toList());
            closing.add(nginx::close);
            cluster.startAll();
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private static void run(String program, List<String> arguments, Map<String, String> variables) {
        var result = Tool.run(program, arguments, variables);
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    // Stores the secret that an already running server uses.
    private void keepSecret(String name, String value) {
        try {
            var file = secrets.resolve(name);
            Files.delete(file);
            Files.writeString(file, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RealNode.NodePlan plan(Service node) {
        var own = ports.get(node.name());
        var environment = new TreeMap<>(node.environment());
        environment.replaceAll((variable, value) -> here(value));
        // Replace the volume's path, and the ports for which compose uses the defaults.
        environment.put(
                "DLSMS_DATA", folder.resolve(node.name()).resolve("data").toString());
        environment.put("DLSMS_GRPC_PORT", Integer.toString(own.grpc()));
        environment.put("DLSMS_HTTP_PORT", Integer.toString(own.http()));
        environment.putAll(Image.environment());
        environment.put("DLSMS_JAVA_OPTS", javaOptions);
        var place = new NodeEnvironment("127.0.0.1", List.of(), environment, folder, folder);
        return new RealNode.NodePlan(node.name(), place, own, command(node));
    }

    private List<String> command(Service node) {
        var command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(node.words("command"));
        return image.here(command);
    }

    private String here(String value) {
        var peers = PEER.matcher(value)
                .replaceAll(found -> Matcher.quoteReplacement(
                        "127.0.0.1:" + ports.get(found.group(1)).peer()));
        return peers.replace("/run/secrets", secrets.toString())
                .replace("0.0.0.0", "127.0.0.1")
                .replace("@postgres:5432", "@127.0.0.1:" + postgres.port())
                .replace("//redis:6379", "//127.0.0.1:" + redis.port());
    }

    RealCluster cluster() {
        return cluster;
    }

    Nginx nginx() {
        return nginx;
    }

    /** Returns an operator client that connects through nginx. The caller must close it. */
    NodeClient client() {
        return NodeClient.of("127.0.0.1", nginx.grpcPort(), Optional.of(cluster.operatorToken()));
    }

    /** Returns whether the node passes its compose health check. */
    boolean isHealthy(String node) {
        var check = compose.services().get(node).healthCheck();
        var command = image.here(check);
        return Tool.run(
                                command.getFirst(),
                                command.subList(1, command.size()),
                                Map.of(
                                        "DLSMS_HTTP_PORT",
                                        Integer.toString(ports.get(node).http())))
                        .exitCode()
                == 0;
    }

    /** Returns the node's Prometheus metrics. */
    String metrics(String node) {
        var uri = URI.create("http://127.0.0.1:" + ports.get(node).http() + "/metrics");
        try (var client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                    .body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Runs the image's {@code bin/dlsms}. */
    Tool.Result tool(List<String> arguments) {
        var environment = new TreeMap<>(Image.environment());
        environment.put("DLSMS_JAVA_OPTS", javaOptions);
        return Tool.run(image.home().resolve("bin/dlsms").toString(), arguments, environment);
    }

    /** Returns the end of the services' logs, for printing when a test fails. */
    String tailOfLogs() {
        var lines = nginx.log().lines().toList();
        return cluster.tailOfLogs() + "\n---- nginx\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
    }

    @Override
    public void close() {
        closing.reversed().forEach(Runnable::run);
    }
}
