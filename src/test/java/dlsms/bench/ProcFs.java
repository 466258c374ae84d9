package dlsms.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads process statistics from /proc. NaN means that the process is gone or inaccessible, or that this is not Linux.
 */
final class ProcFs {
    // The unit of CPU time in /proc on all current Linux systems.
    private static final double TICKS_PER_SECOND = 100;
    private static final double KIB = 1024;

    // A field index in /proc/PID/stat, counted from the field after the program name, which may contain spaces.
    private static final int USER_TICKS_FIELD = 11;
    private static final int NICENESS_FIELD = 16;
    private static final int FIELDS = 4;
    private static final int THREAD_FIELDS = 2; // a thread has no children

    private ProcFs() {}

    /** Returns the ids of the process and all its descendants. */
    static List<Long> tree(long pid) {
        return Stream.concat(
                        Stream.of(pid),
                        ProcessHandle.of(pid).stream()
                                .flatMap(ProcessHandle::descendants)
                                .map(ProcessHandle::pid))
                .toList();
    }

    /** Returns the CPU time of all threads of the process and of its exited children. */
    static double cpuSeconds(long pid) {
        try {
            return seconds(stat(pid), FIELDS);
        } catch (IOException e) {
            return Double.NaN;
        }
    }

    /**
     * Lowers the CPU priority of the process's current and future threads.
     *
     * @throws IllegalStateException if the priority can't be changed
     */
    static void renice(long pid, int niceness) {
        var command = new ArrayList<>(List.of("renice", "-n", Integer.toString(niceness), "-p"));
        try (var threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            threads.forEach(each -> command.add(each.getFileName().toString()));
            new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor(); // also fails if a thread has just exited
            if (Integer.parseInt(fields(stat(pid))[NICENESS_FIELD]) != niceness) {
                throw new IllegalStateException("renice did not change process " + pid);
            }
        } catch (IOException e) {
            throw new IllegalStateException("can't renice process " + pid + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String stat(long pid) throws IOException {
        return Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
    }

    /** Returns the CPU time of the current threads, grouped by name without its numeric suffix. */
    static SortedMap<String, Double> threadSeconds(long pid) {
        var seconds = new TreeMap<String, Double>();
        try (var threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
            for (var each : threads) {
                addThread(each, seconds);
            }
        } catch (IOException e) {
            return new TreeMap<>();
        }
        return seconds;
    }

    private static void addThread(Path thread, SortedMap<String, Double> seconds) {
        try {
            var text = Files.readString(thread.resolve("stat"));
            var group = group(text.substring(text.indexOf('(') + 1, text.lastIndexOf(')')));
            seconds.merge(group, seconds(text, THREAD_FIELDS), Double::sum);
        } catch (IOException ended) {
            // The thread has exited, so its CPU time is unknown.
        }
    }

    /** Strips the numeric suffix from a thread name: {@code peer-1-2} becomes {@code peer}. */
    static String group(String thread) {
        var kind = thread.replaceFirst("[-#_ ]*[0-9][-#_ 0-9]*$", "");
        return kind.isEmpty() ? thread : kind;
    }

    private static double seconds(String stat, int fields) {
        return Stream.of(fields(stat))
                        .skip(USER_TICKS_FIELD)
                        .limit(fields)
                        .mapToLong(Long::parseLong)
                        .sum()
                / TICKS_PER_SECOND;
    }

    private static String[] fields(String stat) {
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    }

    /** Returns the milliseconds that each thread has run, by its id and name. It is finer than the other times. */
    static Map<String, Double> threadMillis(long pid) {
        var millis = new TreeMap<String, Double>();
        try (var threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path thread : threads) {
                try {
                    millis.put(
                            thread.getFileName() + " " + Files.readString(thread.resolve("comm")),
                            Long.parseLong(Files.readString(thread.resolve("schedstat"))
                                            .split(" ")[0])
                                    / 1e6);
                } catch (IOException ended) {
                    // The thread has exited, so its CPU time is unknown.
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return millis;
    }

    /** Returns the resident set size. */
    static double rssBytes(long pid) {
        return kib(Path.of("/proc", Long.toString(pid), "status"), "VmRSS:");
    }

    /** Returns the proportional set size, which divides shared memory among the processes that use it. */
    static double pssBytes(long pid) {
        return kib(Path.of("/proc", Long.toString(pid), "smaps_rollup"), "Pss:");
    }

    private static double kib(Path file, String field) {
        try (var lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith(field))
                    .findFirst()
                    .map(line -> KIB * Long.parseLong(line.replaceAll("[^0-9]", "")))
                    .orElse(Double.NaN);
        } catch (IOException | UncheckedIOException e) {
            return Double.NaN;
        }
    }
}
