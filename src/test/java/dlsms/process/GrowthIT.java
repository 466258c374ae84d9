package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dlsms.cli.EmbeddedTool;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Grows a cluster with data from one server to three, as docs/running/one-to-three.md describes for the package. */
@Tier.Release
class GrowthIT {

    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String DLSMS = "bin/dlsms";

    private final Path folder = RealCluster.newFolder("growth");
    private final List<Integer> ports = FreePorts.take(6);
    private final Map<String, Process> running = new TreeMap<>();

    @AfterEach
    void endAll() {
        running.values().forEach(Process::destroyForcibly);
        RealCluster.deleteContents(folder);
    }

    @Test
    void clusterGrowsFromOneServerToThreeAndSurvivesLosingAnyOne() throws Exception {
        ready("n1");
        dlsms("n1", "seat", "add", "--branch", "Main Library", "--area", "Reading Room");
        stop("n1");

        assertThat(ended("n1", "--peers", all()))
                .contains("Keep the folder", "--peers " + peer(1) + " alone", "dlsms member add " + peer(2))
                .doesNotContain("empty");
        ready("n1", "--peers", peer(1));
        assertThat(dlsms("n1", "member", "list")).contains(address(1));

        for (int number : List.of(2, 3)) {
            ready("n" + number, "--peers", all());
            changeMember(number, "learner", "add", peer(number));
            changeMember(number, "voter", "promote", "n" + number, "--wait", "60");
        }
        assertThat(rebuild("n1").exitCode()).as("while it runs").isEqualTo(4);

        assertSurvivesLosingTheFirstNode();
        assertNeededDataIsNotEmptied();
    }

    /** Retries a membership change until it is accepted. After an unknown outcome, checks the list of members. */
    private void changeMember(int number, String role, String... words) {
        var command = Stream.concat(Stream.of("member"), Stream.of(words)).toArray(String[]::new);
        await("the change is taken")
                .atMost(SOON)
                .until(
                        () -> tried("n1", command),
                        said -> said.exitCode() == 0 || said.output().contains("may have been done"));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(dlsms("n1", "member", "list"))
                        .containsPattern("(?m)^n" + number + " +\\S+ +" + role + " "));
    }

    private void assertSurvivesLosingTheFirstNode() throws Exception {
        running.get("n1").destroyForcibly().waitFor();
        await("the others go on")
                .atMost(SOON)
                .until(() -> dlsms("n2", "submit", "without n1").contains("Executed"));
        assertThat(dlsms("n3", "seat", "list")).contains("Reading Room");
        Tool.Result rebuilt = rebuild("n1");
        assertThat(rebuilt.exitCode()).as(rebuilt.output()).isZero();
        ready("n1", "--peers", all());
        await("it votes again")
                .atMost(SOON)
                .until(() -> dlsms("n2", "member", "list")
                                .lines()
                                .filter(line -> line.contains(" voter "))
                                .count()
                        == 3);
    }

    private void assertNeededDataIsNotEmptied() throws Exception {
        running.get("n2").destroyForcibly().waitFor();
        assertThat(rebuild("n3").exitCode()).as("while it runs").isEqualTo(4);
        stop("n3");
        assertThat(rebuild("n3").exitCode()).as("the cluster needs it").isEqualTo(8);
        ready("n3", "--peers", all());
        assertThat(dlsms("n3", "seat", "list")).contains("Reading Room");
    }

    @Test
    void rootOwnedFilesAreReportedAndToolsCreateNone() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can be root");
        Path data = data("n1");
        Files.createDirectories(data);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        var nobody = data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
        Files.setOwner(data, nobody);

        assertThat(Tool.run(DLSMS, List.of("verify", "--data", data.toString())).exitCode())
                .as("nothing is there yet")
                .isEqualTo(2);
        asNobody("n1");
        assumeTrue(awaitReadyOrEnd("n1"), "nobody can't read this checkout");
        Path backup = folder.resolve("library.backup");
        succeeds("backup", backup.toString(), "--nodes", nodes(), "--data", data.toString(), "--timeout", "60");
        stop("n1");
        succeeds("verify", "--data", data.toString());
        succeeds("restore", backup.toString(), "--data", data.toString(), "--force", "--no-newer-folder");
        asNobody("n1");
        assertThat(awaitReadyOrEnd("n1")).as(log("n1")).isTrue();
        stop("n1");

        Path file = data.resolve("lock");
        Files.setOwner(
                file, data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("root"));
        asNobody("n1");
        assertThat(running.get("n1").waitFor()).isEqualTo(7);
        assertThat(log("n1")).contains(file + " belongs to root, and this process runs as nobody");
    }

    private Tool.Result rebuild(String id) {
        return Tool.run(DLSMS, List.of("rebuild", "--data", data(id).toString(), "--yes"));
    }

    private static void succeeds(String... words) {
        Tool.Result result = Tool.run(DLSMS, List.of(words));
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    /** Runs the command-line tool against the given node and asserts that it succeeds. */
    private String dlsms(String id, String... words) {
        Tool.Result result = tried(id, words);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    private Tool.Result tried(String id, String... words) {
        var all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--nodes", nodes(), "--data", data(id).toString(), "--timeout", "60"));
        return EmbeddedTool.run(all);
    }

    private String nodes() {
        return running.entrySet().stream()
                .filter(each -> each.getValue().isAlive())
                .map(each -> "127.0.0.1:" + grpcPort(each.getKey()))
                .collect(Collectors.joining(","));
    }

    private void ready(String id, String... options) throws Exception {
        start(id, List.of(), options);
        assertThat(awaitReadyOrEnd(id)).as(log(id)).isTrue();
    }

    private void asNobody(String id) throws IOException {
        start(id, List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
    }

    private String ended(String id, String... options) throws Exception {
        start(id, List.of(), options);
        assertThat(running.get(id).waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(running.get(id).exitValue()).isEqualTo(5);
        return log(id);
    }

    private void start(String id, List<String> prefix, String... options) throws IOException {
        List<String> usual = List.of(
                Path.of("bin/dlsms-node").toAbsolutePath().toString(),
                "--id=" + id,
                "--data=" + data(id),
                "--grpc-port=" + grpcPort(id),
                "--http-port=0");
        running.put(
                id,
                new ProcessBuilder(Stream.of(prefix, usual, List.of(options))
                                .flatMap(List::stream)
                                .toList())
                        .redirectOutput(folder.resolve(id + ".out").toFile())
                        .redirectError(folder.resolve(id + ".log").toFile())
                        .start());
    }

    private boolean awaitReadyOrEnd(String id) throws IOException {
        Path out = folder.resolve(id + ".out");
        await(id)
                .atMost(SOON)
                .until(() -> Files.readString(out).startsWith("READY")
                        || !running.get(id).isAlive());
        return Files.readString(out).startsWith("READY");
    }

    private void stop(String id) throws InterruptedException {
        running.get(id).destroy();
        assertThat(running.get(id).waitFor()).isZero();
    }

    private String log(String id) throws IOException {
        return Files.readString(folder.resolve(id + ".log"));
    }

    private Path data(String id) {
        return folder.resolve(id).resolve("data");
    }

    private int grpcPort(String id) {
        return ports.get(Integer.parseInt(id.substring(1)) + 2);
    }

    private String all() {
        return IntStream.rangeClosed(1, 3).mapToObj(this::peer).collect(Collectors.joining(","));
    }

    private String peer(int number) {
        return "n" + number + "@" + address(number);
    }

    private String address(int number) {
        return "127.0.0.1:" + ports.get(number - 1);
    }
}
