package dlsms.process;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node process started by {@code bin/dlsms-node}. Only the accessors are thread-safe. */
public final class RealNode {
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(180);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);

    private static final Pattern HISTOGRAM_TOTAL = Pattern.compile("Total +\\d+ +(\\d+)");
    private static final Pattern HTTP_PORT = Pattern.compile("^READY .* http=\\S+:([0-9]+) ");

    private static final Set<String> JVM_VARIABLES =
            Set.of("DLSMS_JAVA_HOME", "DLSMS_JAVA_OPTS", "DLSMS_HEAP", "DLSMS_COLLECTOR");

    private final NodePlan plan;
    private volatile Optional<Process> process = Optional.empty();

    /**
     * The settings of a node that stay the same across restarts.
     *
     * @param command the command line, without the prefix of the place
     */
    public record NodePlan(String id, NodeEnvironment place, Ports ports, List<String> command) {
        Path folder() {
            return place.folder().resolve(id);
        }

        /** Returns the node's entry in the list of peers. */
        String peer() {
            return id + "@" + peerAddress();
        }

        String peerAddress() {
            return place.host() + ":" + ports.peer();
        }

        Path data() {
            return folder().resolve("data");
        }

        /** Returns a copy of this plan that uses the scripts of another checkout. */
        NodePlan from(Path home) {
            var words = new ArrayList<>(command);
            words.set(0, home.resolve("bin/dlsms-node").toString());
            return new NodePlan(id, place, ports, List.copyOf(words));
        }

        /**
         * Returns a copy of this plan that starts the node with the standard script.
         *
         * @param peers the value of {@code --peers}
         */
        NodePlan withScript(String peers, List<String> options) {
            var words = new ArrayList<String>();
            words.add(Path.of("bin/dlsms-node").toAbsolutePath().toString());
            words.addAll(List.of("--id", id, "--data", data().toString()));
            words.addAll(List.of("--grpc-port", Integer.toString(ports.grpc())));
            words.addAll(List.of("--http-port", Integer.toString(ports.http())));
            words.addAll(List.of("--bind", place.host(), "--peers", peers));
            words.addAll(options);
            return new NodePlan(id, place, ports, List.copyOf(words));
        }
    }

    /** A node's ports for clients, peers and HTTP. 0 selects a free port. */
    public record Ports(int grpc, int peer, int http) {}

    public RealNode(NodePlan plan) {
        this.plan = plan;
    }

    public String id() {
        return plan.id();
    }

    public int grpcPort() {
        return plan.ports().grpc();
    }

    /** Returns the HTTP port that the node printed when it became ready. */
    public int httpPort() {
        return outLines().stream()
                .map(HTTP_PORT::matcher)
                .filter(Matcher::find)
                .map(found -> Integer.parseInt(found.group(1)))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(id() + " is not ready"));
    }

    /** Returns the address that the node listens on. */
    public String host() {
        return plan.place().host();
    }

    /** Returns the HOST:PORT that other nodes connect to. */
    public String peerAddress() {
        return plan.peerAddress();
    }

    NodePlan plan() {
        return plan;
    }

    public Path data() {
        return plan.data();
    }

    /** Returns the id of the running process. */
    public long pid() {
        return process.filter(Process::isAlive)
                .orElseThrow(() -> new IllegalStateException(id() + " doesn't run"))
                .pid();
    }

    /** Returns the token file that the node writes. Anyone who can read it has operator rights. */
    public Path operatorTokenFile() {
        return data().resolve("operator-token");
    }

    public boolean isRunning() {
        return process.map(Process::isAlive).orElse(false);
    }

    /** Starts the process without waiting; see {@link #awaitReady}. */
    public void launch() {
        if (isRunning()) {
            throw new IllegalStateException(id() + " runs already");
        }
        var command = new ArrayList<>(plan.place().prefix());
        command.addAll(plan.command());
        try {
            Files.createDirectories(plan.folder());
            Files.deleteIfExists(out());
            var builder = new ProcessBuilder(command)
                    .redirectOutput(out().toFile())
                    .redirectError(ProcessBuilder.Redirect.appendTo(err().toFile()));
            // Don't inherit node options from the developer's environment.
            builder.environment().keySet().removeIf(RealNode::isNodeOption);
            builder.environment().putAll(plan.place().environment());
            process = Optional.of(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isNodeOption(String variable) {
        return variable.startsWith("DLSMS_") && !JVM_VARIABLES.contains(variable);
    }

    /** Waits until the node prints READY. Fails immediately if the process exits. */
    public void awaitReady() {
        await(id() + " says READY")
                .atMost(STARTUP_TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    if (!isRunning()) {
                        throw new IllegalStateException(id() + " ended before it was ready:\n" + tailOfLog(30));
                    }
                    return isReady();
                });
    }

    public boolean isReady() {
        return outLines().stream().anyMatch(line -> line.startsWith("READY"));
    }

    /** Returns the CPU time that the process has used since it started. */
    Duration cpuTime() {
        return process.flatMap(running -> running.info().totalCpuDuration()).orElse(Duration.ZERO);
    }

    /** Kills the process with SIGKILL, so that it cannot flush data or notify its peers. */
    public void kill() {
        process.ifPresent(running -> {
            running.descendants().forEach(ProcessHandle::destroyForcibly);
            running.destroyForcibly();
            awaitEnd(running, EXIT_TIMEOUT);
        });
    }

    /** Sends SIGTERM and returns the exit code. */
    public int terminate() {
        var running = process.orElseThrow(() -> new IllegalStateException(id() + " was never started"));
        running.destroy();
        return awaitEnd(running, EXIT_TIMEOUT);
    }

    /** Waits for the node to exit by itself and returns its exit code. The node may still be starting. */
    public int awaitExit() {
        var started = process.orElseThrow(() -> new IllegalStateException(id() + " was never started"));
        return awaitEnd(started, STARTUP_TIMEOUT);
    }

    /** @param name the signal name as in kill(1), without a dash */
    public void signal(String name) {
        var result = Tool.run("/bin/kill", List.of("-s", name, Long.toString(pid())));
        if (result.exitCode() != 0) {
            throw new IllegalStateException("kill -s " + name + " of " + id() + ": " + result.output());
        }
    }

    private int awaitEnd(Process running, Duration limit) {
        try {
            if (!running.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException(id() + " did not end within " + limit + ":\n" + tailOfLog(30));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + id() + " ends", e);
        }
        return running.exitValue();
    }

    /** Returns the last lines of the node's stderr, including earlier runs. */
    public String tailOfLog(int lines) {
        var all = lines(err());
        return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
    }

    /** Returns the stacks of the running process, one thread per line, with virtual threads first. */
    public String threadDump() {
        var file = plan.place().logs().resolve(id() + ".threads.log").toAbsolutePath();
        jcmd("Thread.dump_to_file", "-overwrite", file.toString());
        return Stream.of(String.join("\n", lines(file)).split("\n\n"))
                .map(stack ->
                        stack.replaceAll("\\s+at \\S+\\(([^ )]+)\\)", " $1").replaceAll("\\s+", " "))
                .sorted(Comparator.comparing(stack -> !stack.contains("\" virtual ")))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the size of the objects that survive a full garbage collection. */
    public long liveHeapBytes() {
        return Long.parseLong(HISTOGRAM_TOTAL
                .matcher(jcmd("GC.class_histogram"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    public String jcmd(String... command) {
        var result = Tool.run(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Stream.concat(Stream.of(Long.toString(pid())), Stream.of(command))
                        .toList());
        if (result.exitCode() != 0) {
            throw new IllegalStateException(command[0] + " failed for " + id() + ": " + result.output());
        }
        return result.output();
    }

    public List<String> outLines() {
        return lines(out());
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path out() {
        return plan.place().logs().resolve(id() + ".stdout.log");
    }

    private Path err() {
        return plan.place().logs().resolve(id() + ".stderr.log");
    }
}
