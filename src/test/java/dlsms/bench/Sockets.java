package dlsms.bench;

import dlsms.process.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads this machine's TCP sockets with iproute2's {@code ss}. Only root sees the sockets of other users, and without
 * {@code ss} the results are empty.
 */
final class Sockets {
    private static final Pattern PID = Pattern.compile("pid=(\\d+)");
    private static final Pattern SENT = Pattern.compile("\\bbytes_sent:(\\d+)");
    private static final Optional<Path> PROGRAM = Stream.of("/usr/bin/ss", "/bin/ss", "/usr/sbin/ss", "/sbin/ss")
            .map(Path::of)
            .filter(Files::isExecutable)
            .findFirst();

    private Sockets() {}

    /** Returns the bytes sent over each process's open connections, by process id. */
    static Map<Long, Double> sentBytes() {
        return sentBytes(show("-Htinp"));
    }

    // Parses the output of ss. A socket that a child process inherited is attributed to the first process listed.
    static Map<Long, Double> sentBytes(List<String> lines) {
        var found = new TreeMap<Long, Double>();
        for (var line : lines) {
            var pid = PID.matcher(line);
            var sent = SENT.matcher(line);
            if (pid.find()) {
                found.merge(
                        Long.parseLong(pid.group(1)), sent.find() ? Double.parseDouble(sent.group(1)) : 0, Double::sum);
            }
        }
        return found;
    }

    /** Returns the id of the process that listens on the port. */
    static OptionalLong listener(int port) {
        return listener(show("-Htlnp"), port);
    }

    static OptionalLong listener(List<String> lines, int port) {
        return lines.stream()
                .filter(line -> line.strip().split("\\s+").length > 3
                        && line.strip().split("\\s+")[3].endsWith(":" + port))
                .map(PID::matcher)
                .filter(java.util.regex.Matcher::find)
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .findFirst();
    }

    private static List<String> show(String flags) {
        return PROGRAM.map(program -> Tool.run(program.toString(), List.of(flags + "O"))
                        .output()
                        .lines()
                        .toList())
                .orElse(List.of());
    }
}
