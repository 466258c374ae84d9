package dlsms.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dlsms.front.ComposeFile.Service;
import dlsms.process.Tool;
import dlsms.server.config.ServerConfig;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that everything compose.yaml refers to exists, and that nodes accept the settings that it passes. */
class ComposeFileTest {
    private static final Pattern SECRET = Pattern.compile("/run/secrets/([a-z_]+)");

    private final ComposeFile compose = ComposeFile.read(Map.of());
    private final Map<String, Service> services = compose.services();

    @TempDir
    private Path folder;

    @Test
    void imageHasANumericUserAndTheChartUsesTheSameNginx() {
        assertThat(Path.of("compose/Dockerfile")).content().contains("\nUSER 10001:10001\n");
        String nginx = contentOf(new File("compose/compose.yaml")).replaceFirst("(?s).*(image: nginx:\\S+).*", "$1");
        assertThat(Path.of("package/chart/values.yaml")).content().contains(nginx + "\n");
    }

    @Test
    void composeFileDefinesAllServices() {
        assertThat(services.keySet())
                .containsExactly(
                        "backup",
                        "grafana",
                        "n1",
                        "n2",
                        "n3",
                        "n4",
                        "n5",
                        "nginx",
                        "postgres",
                        "prometheus",
                        "redirect",
                        "redis");
        assertThat(image("postgres")).matches("postgres:(1[6-9]|[2-9][0-9]).*");
        assertThat(image("redis")).matches("redis:([7-9]|[1-9][0-9]).*");
        assertThat(services.values().stream()
                        .filter(service -> !service.words("profiles").isEmpty())
                        .map(service -> service.name() + service.words("profiles")))
                .containsExactly("grafana[monitoring]", "prometheus[monitoring]", "redirect[redirect]");
    }

    private String image(String service) {
        return services.get(service).keys().get("image").toString();
    }

    /** If several services built the same image name, all but the last would run an outdated image. */
    @Test
    void oneNodeBuildsTheSharedImageAndItIsNeverPulled() {
        assertThat(compose.nodes().stream().filter(node -> node.keys().containsKey("build")))
                .extracting(Service::name)
                .containsExactly("n1");
        assertThat(compose.nodes())
                .allSatisfy(node -> assertThat(node.keys())
                        .containsEntry("image", "dlsms:local")
                        .containsEntry("pull_policy", "never"));
    }

    /** This lets an upgrade stop halfway without a plain {@code up -d} restarting anything. */
    @Test
    void eachNodesVersionCanBeSetSeparately() {
        var versions = Map.of("DLSMS_VERSION", "old", "DLSMS_VERSION_N2", "new");
        assertThat(ComposeFile.read(versions).nodes())
                .extracting(node -> node.keys().get("image"))
                .containsExactly("dlsms:old", "dlsms:new", "dlsms:old", "dlsms:old", "dlsms:old");
    }

    /** The host name is the folder in S3. The default changes with each container, so old uploads would remain. */
    @Test
    void backupServiceHasAFixedHostName() {
        assertThat(services.get("backup").keys()).containsEntry("hostname", "compose");
    }

    @Test
    void nginxCanReadAKeyOfAnotherOwner() {
        assertThat(services.get("nginx").keys()).doesNotContainKey("user");
        assertThat(services.get("nginx").words("cap_add")).contains("DAC_OVERRIDE");
    }

    @Test
    void restoreReplacesTheDataOfEveryNode() {
        var restoring =
                new ComposeFile((Map<?, ?>) ComposeFile.yaml(ComposeFile.FOLDER.resolve("restoring/compose.yaml")));
        assertThat(compose.nodes())
                .allSatisfy(
                        node -> assertThat(restoring.services().get("backup").words("volumes"))
                                .contains(node.name() + "-data:/nodes/" + node.name()));
    }

    /** A container with its own ulimits fails to start if the engine is not allowed to raise them. */
    @Test
    void noServiceRequestsMoreOpenFilesThanTheEngineAllows() {
        assertThat(services.values())
                .allSatisfy(service -> assertThat(service.keys()).doesNotContainKey("ulimits"));
    }

    /** The Redis image declares a volume, so each new container would leave an anonymous volume behind. */
    @Test
    void redisLeavesNoVolumeBehind() {
        assertThat(services.get("redis").words("tmpfs")).contains("/data");
    }

    /** A health check that times out is killed. Its children remain as zombies until the process limit is reached. */
    @Test
    void zombiesOfKilledHealthChecksAreReaped() {
        assertThat(compose.nodes()).allSatisfy(node -> assertThat(node.keys()).containsEntry("init", true));
        assertThat(services.get("redis").keys()).containsEntry("init", true);
    }

    @Test
    void postgresIsHealthyOnlyOnceItsDatabaseExists() {
        assertThat(services.get("postgres").healthCheck().toString())
                .contains("psql", "-h 127.0.0.1", "-d dlsms", "SELECT 1");
    }

    @Test
    void eachServiceHasAHealthCheckARestartPolicyAndLimits() {
        services.values().forEach(service -> {
            assertThat(service.keys()).as(service.name()).containsKeys("restart", "healthcheck", "logging", "networks");
            assertThat(service.keys().get("restart")).isEqualTo("unless-stopped");
            assertThat(ComposeFile.asMap(service.keys().get("healthcheck")))
                    .as(service.name())
                    .containsKeys("test", "interval", "timeout", "retries", "start_period");
            var resources = ComposeFile.asMap(
                    ComposeFile.asMap(service.keys().get("deploy")).get("resources"));
            assertThat(ComposeFile.asMap(resources.get("limits"))).containsKeys("cpus", "memory", "pids");
        });
    }

    @Test
    void nodesAcceptAllTheirEnvironmentVariables() {
        var secrets = secrets();
        assertThat(compose.nodes()).hasSize(5);
        for (var node : compose.nodes()) {
            var environment = new TreeMap<>(node.environment());
            environment.replaceAll((variable, value) -> value.replace("/run/secrets", secrets.toString()));
            var config = ServerConfig.read(Map.of(), environment);
            assertThat(config.id()).hasToString(node.name());
            assertThat(config.dataDir()).isEqualTo(Path.of("/data"));
            assertThat(config.grpcPort()).isEqualTo(9090);
            assertThat(config.httpPort()).isEqualTo(8080);
            assertThat(config.peers().toString())
                    .isEqualTo(compose.nodes().stream()
                            .map(each -> each.name() + "=" + each.name() + ":9190")
                            .collect(Collectors.joining(", ", "{", "}")));
            assertThat(config.externalServices().postgres()).isPresent();
            assertThat(config.externalServices().redis()).isPresent();
            assertThat(node.words("command")).containsExactly("node");
        }
    }

    private Path secrets() {
        var secrets = folder.resolve("secrets");
        var made = Tool.run("compose/make-secrets", List.of(secrets.toString()));
        assertThat(made.exitCode()).as(made.output()).isZero();
        return secrets;
    }

    @Test
    void eachNodeHasItsOwnVolumeAndAddress() {
        assertThat(compose.nodes())
                .allSatisfy(node -> assertThat(node.words("volumes")).contains(node.name() + "-data:/data"));
        assertThat(compose.nodes()).extracting(node -> node.address("cluster")).doesNotHaveDuplicates();
    }

    @Test
    void mountsAreNamedVolumesOrPathsInTheCheckout() {
        var used = new TreeSet<String>();
        for (var service : services.values()) {
            for (var volume : service.words("volumes")) {
                var source = volume.split(":")[0];
                if (source.startsWith(".")) {
                    assertThat(ComposeFile.FOLDER.resolve(source)).exists();
                    assertThat(volume)
                            .as("what lies in the checkout is not written")
                            .endsWith(":ro");
                } else {
                    used.add(source);
                }
            }
        }
        assertThat(compose.map("volumes").keySet()).isEqualTo(used);
    }

    @Test
    void eachSecretIsGeneratedAndMountedInTheServicesThatUseIt() throws IOException {
        var named = compose.map("secrets");
        assertThat(named.entrySet())
                .allSatisfy(each ->
                        assertThat(each.getValue().toString()).isEqualTo("{file=./secrets/" + each.getKey() + "}"));
        try (var files = Files.list(secrets())) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(named.keySet());
        }
        var given = new TreeSet<String>();
        for (var service : services.values()) {
            assertThat(new TreeSet<>(service.words("secrets")))
                    .as(service.name())
                    .isEqualTo(read(service));
            given.addAll(service.words("secrets"));
        }
        assertThat(given).isEqualTo(named.keySet());
    }

    // Returns the secrets that a service uses in its settings or in its mounted scripts.
    private static Set<String> read(Service service) {
        var text = new StringBuilder(service.keys().toString());
        for (var volume : service.words("volumes")) {
            var source = ComposeFile.FOLDER.resolve(volume.split(":")[0]);
            if (volume.startsWith("./") && Files.isDirectory(source)) {
                text.append(ComposeTexts.below(source));
            }
        }
        return SECRET.matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void servicesThatCommunicateShareANetwork() {
        var networks = compose.map("networks").keySet();
        for (var service : services.values()) {
            assertThat(networks).containsAll(service.words("networks"));
            for (var other : service.words("depends_on")) {
                assertThat(services).containsKey(other);
                assertInOneNetwork(service, other);
            }
        }
        for (var node : compose.nodes()) {
            var hosts = Pattern.compile("(?:@|//)([a-z0-9]+):[0-9]+")
                    .matcher(node.environment().toString())
                    .results()
                    .map(found -> found.group(1))
                    .collect(Collectors.toSet());
            assertThat(hosts).contains("n1", "n5", "postgres", "redis");
            hosts.forEach(host -> assertInOneNetwork(node, host));
        }
    }

    /** Any service that shares a network with a node can reach its peer port. */
    @Test
    void onlyRequiredServicesShareANetworkWithTheNodes() {
        assertThat(members("cluster")).containsExactly("backup", "n1", "n2", "n3", "n4", "n5", "nginx", "prometheus");
        assertThat(members("stores")).containsExactly("n1", "n2", "n3", "n4", "n5", "postgres", "redis");
        assertThat(members("monitoring")).containsExactly("grafana", "prometheus");
    }

    private List<String> members(String network) {
        return services.values().stream()
                .filter(service -> service.words("networks").contains(network))
                .map(Service::name)
                .toList();
    }

    private void assertInOneNetwork(Service one, String other) {
        assertThat(services).containsKey(other);
        var common = new HashSet<>(one.words("networks"));
        common.retainAll(services.get(other).words("networks"));
        assertThat(common).as(one.name() + " and " + other).isNotEmpty();
    }

    @Test
    void nginxListsAllNodesAndListensOnThePublishedPorts() {
        for (var each : Map.of("grpc", 9090, "http", 8080).entrySet()) {
            var nodes = ComposeTexts.of(Path.of("compose/nginx/nodes-" + each.getKey() + ".conf"));
            var expected = compose.nodes().stream()
                    .map(node -> "server " + node.address("cluster") + ":" + each.getValue() + " ")
                    .toList();
            assertThat(nodes.lines()
                            .filter(line -> line.startsWith("server"))
                            .map(line -> line.replaceAll("(?<=:[0-9]{4} ).*", "")))
                    .containsExactlyElementsOf(
                            Stream.of(expected, expected).flatMap(List::stream).toList());
            assertThat(ComposeTexts.of(Path.of("compose/nginx/listen-" + each.getKey() + ".conf")))
                    .containsPattern("(?m)^listen " + each.getValue() + " ");
            assertThat(services.get("nginx").words("ports")).anyMatch(port -> port.endsWith(":" + each.getValue()));
        }
    }

    @Test
    void publishedPortsAreThoseOfTheGuide() {
        String guide = ComposeTexts.of(Path.of("docs/running/install.md"));
        assertThat(publishedPorts(Map.of()))
                .containsExactlyInAnyOrder(
                        "nginx 127.0.0.1:8080",
                        "nginx 127.0.0.1:9090",
                        "redirect 127.0.0.1:80",
                        "grafana 127.0.0.1:3000");
        assertThat(guide)
                .contains("HTTP is on `127.0.0.1:8080` and gRPC on `127.0.0.1:9090`", "Grafana is on `127.0.0.1:3000`")
                .contains("FRONT_LISTEN=tls FRONT_BIND=0.0.0.0 FRONT_HTTP_PORT=443");
        assertThat(publishedPorts(Map.of("FRONT_LISTEN", "tls", "FRONT_BIND", "0.0.0.0", "FRONT_HTTP_PORT", "443")))
                .containsExactlyInAnyOrder(
                        "nginx 0.0.0.0:443", "nginx 0.0.0.0:9090", "redirect 0.0.0.0:80", "grafana 127.0.0.1:3000");
    }

    private static List<String> publishedPorts(Map<String, String> variables) {
        return ComposeFile.read(variables).services().values().stream()
                .flatMap(service -> service.words("ports").stream()
                        .map(port -> service.name() + " " + port.substring(0, port.lastIndexOf(':'))))
                .toList();
    }

    @Test
    void monitoringIsNoReleaseThatHasLostItsSupport() {
        Map.of("grafana", "12.4", "prometheus", "3.13")
                .forEach((service, oldest) -> assertThat(Version.parse(services.get(service)
                                .keys()
                                .get("image")
                                .toString()
                                .replaceAll(".*:v?", "")))
                        .isGreaterThanOrEqualTo(Version.parse(oldest)));
    }

    /** 512 MB are Grafana's documented minimum, and its users report more with compression. */
    @Test
    void grafanaHasTwiceItsMinimumMemoryAndDoesNotCompress() {
        var grafana = services.get("grafana");
        var resources = ComposeFile.asMap(
                ComposeFile.asMap(grafana.keys().get("deploy")).get("resources"));

        assertThat(ComposeFile.asMap(resources.get("limits"))).containsEntry("memory", "1g");
        assertThat(grafana.environment()).containsEntry("GF_SERVER_ENABLE_GZIP", "false");
    }

    @Test
    void exampleEnvFileListsEveryVariableWithItsDefault() {
        var defaults = Pattern.compile("\\$\\{([A-Z_]+):-([^}]*)}")
                .matcher(ComposeTexts.of(ComposeFile.FOLDER.resolve("compose.yaml")))
                .results()
                .map(found -> found.group(1) + "=" + found.group(2))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(ComposeTexts.of(ComposeFile.FOLDER.resolve(".env.example")).lines())
                .filteredOn(line -> !line.isBlank() && !line.startsWith("#"))
                .containsExactlyInAnyOrderElementsOf(defaults);
    }
}
