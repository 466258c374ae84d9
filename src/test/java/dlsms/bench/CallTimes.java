package dlsms.bench;

import dlsms.bench.CallClient.Reply;
import dlsms.bench.CallScript.Step;
import dlsms.process.RealNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordingFile;

/**
 * Times calls that are made one at a time. The flight recorder times each read and each batch of commands on the main
 * loop, and Linux counts the threads' processor time. Not thread-safe.
 */
final class CallTimes {

    static final String HEADING = "%-52s %8s %8s %8s %8s %8s %8s"
            .formatted("milliseconds", "first", "HTTP", "gRPC", "CPU", "loop CPU", "hold");

    private static final int STUDENT_MILLIS_MAX = 50;
    private static final int STUDENT_HOLD_MILLIS_MAX = 5;
    private static final int STAFF_MILLIS_MAX = 100;

    private final RealNode node;
    private final Map<Step, List<Timed>> calls = new LinkedHashMap<>();

    private record Timed(boolean isGrpc, Instant start, Instant end, double cpuMillis, double loopMillis) {

        double millis() {
            return Duration.between(start, end).toNanos() / 1e6;
        }
    }

    /**
     * The milliseconds of one step. All but the first are medians of the later calls. A command's duration is in
     * {@code grpc}.
     *
     * @param cpu the node's processor time, without its JIT compilers
     * @param loop the main loop's part of it
     * @param hold the longest time for which the call kept the main loop busy at once
     */
    record Row(Step step, double first, double http, double grpc, double cpu, double loop, double hold) {

        /** Returns the duration over the slower protocol. */
        double duration() {
            return Double.isNaN(http) ? grpc : Math.max(http, grpc);
        }

        boolean missesTarget() {
            boolean isSlow = !step.mayTakeLong()
                    && !step.isCommand()
                    && duration() > (step.isOfStudent() ? STUDENT_MILLIS_MAX : STAFF_MILLIS_MAX);
            return isSlow || hold > (step.isOfStudent() ? STUDENT_HOLD_MILLIS_MAX : STAFF_MILLIS_MAX);
        }

        String line() {
            String name = step.name() + (step.isRefused() ? " (refused)" : "");
            return "%-52s %8.1f %8.1f %8.1f %8.1f %8.1f %8.1f  %s"
                    .formatted(name, first, http, grpc, cpu, loop, hold, missesTarget() ? "misses its target" : "")
                    .replace("NaN", "  -")
                    .stripTrailing();
        }
    }

    CallTimes(RealNode node) {
        this.node = node;
        node.jcmd(
                "JFR.start",
                "name=loop",
                "settings=none",
                "+jdk.MethodTrace#enabled=true",
                "+jdk.MethodTrace#stackTrace=false",
                "+jdk.MethodTrace#filter=dlsms.service.Gateway::evaluate;"
                        + "dlsms.core.statemachine.LibraryMachine::apply");
    }

    Reply measure(Step step, boolean isGrpc, Supplier<Reply> call) {
        Map<String, Double> before = ProcFs.threadMillis(node.pid());
        Reply reply = call.get();
        Map<String, Double> used = ProcFs.threadMillis(node.pid());
        used.replaceAll((thread, millis) -> millis - before.getOrDefault(thread, 0.0));
        if (step.isTimed()) {
            double cpu = sum(used, thread -> !thread.contains("Compiler") && !thread.contains("JFR"));
            double loop = sum(used, thread -> thread.contains("node-"));
            calls.computeIfAbsent(step, _ -> new ArrayList<>())
                    .add(new Timed(isGrpc, reply.start(), reply.end(), cpu, loop));
        }
        return reply;
    }

    private static double sum(Map<String, Double> millisByThread, Predicate<String> isCounted) {
        return millisByThread.keySet().stream()
                .filter(isCounted)
                .mapToDouble(millisByThread::get)
                .sum();
    }

    /** Ends the recording, and returns the steps with the slowest first. */
    List<Row> finish(Path recording) throws IOException {
        node.jcmd("JFR.stop", "name=loop", "filename=" + recording);
        NavigableMap<Instant, Double> holds = new TreeMap<>();
        RecordingFile.readAllEvents(recording).stream()
                .filter(event -> event.getEventType().getName().equals("jdk.MethodTrace"))
                .forEach(event ->
                        holds.merge(event.getStartTime(), event.getDuration().toNanos() / 1e6, Math::max));
        return calls.entrySet().stream()
                .map(each -> toRow(each.getKey(), each.getValue(), holds))
                .sorted(Comparator.comparing(Row::duration).reversed())
                .toList();
    }

    private static Row toRow(Step step, List<Timed> calls, NavigableMap<Instant, Double> holds) {
        List<Timed> all = calls.size() > 2 ? calls.subList(1, calls.size()) : calls;
        return new Row(
                step,
                calls.getFirst().millis(),
                median(all.stream().filter(call -> !call.isGrpc()), Timed::millis),
                median(all.stream().filter(Timed::isGrpc), Timed::millis),
                median(all.stream(), Timed::cpuMillis),
                median(all.stream(), Timed::loopMillis),
                median(
                        all.stream(),
                        call -> holds.subMap(call.start(), call.end()).values().stream()
                                .reduce(0.0, Math::max)));
    }

    private static double median(Stream<Timed> calls, ToDoubleFunction<Timed> figure) {
        double[] sorted = calls.mapToDouble(figure).sorted().toArray();
        return sorted.length == 0 ? Double.NaN : sorted[sorted.length / 2];
    }
}
