package dlsms.bench;

import dlsms.http.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests of the workload {@code calls}. Their file explains its own format.
 *
 * @param definitions texts that requests use by name
 */
record CallScript(Map<String, String> definitions, List<Scenario> scenarios) {

    private static final Path FILE = Path.of("src/test/resources/bench-calls.txt");
    private static final Pattern DEFINITION = Pattern.compile("(\\w+) = (.*)");
    private static final Pattern STEP = Pattern.compile("(\\w+) ([\\w.]+)(?: \\((.+?)\\))?(?: (\\{.*}))?(?: -> (.+))?");
    private static final Pattern COMMAND = Pattern.compile("command (.+?) :(.*)");
    private static final String SETUP = "setup ";
    private static final Map<String, List<Endpoint>> ENDPOINTS = Endpoint.all().stream()
            .collect(
                    Collectors.groupingBy(each -> (each.method().getFullName().startsWith("library.") ? "library." : "")
                            + each.method().getName()));

    /**
     * Steps that are repeated together.
     *
     * @param setupCount if present, the steps fill the library this many times for each unit of scale, untimed
     */
    record Scenario(Optional<Integer> setupCount, List<Step> steps) {}

    /**
     * One call or command.
     *
     * @param caller the variable that holds the token, or {@code command}
     * @param name the method or command, with its variant
     * @param endpoints the ways to call the method; none for a command
     * @param results the words after the arrow
     */
    record Step(String caller, String name, List<Endpoint> endpoints, String request, List<String> results) {

        boolean isCommand() {
            return endpoints.isEmpty();
        }

        boolean isOfStudent() {
            return !isCommand() && !caller.equals("staff");
        }

        boolean mayTakeLong() {
            return results.contains("long");
        }

        boolean isRefused() {
            return results.contains("refused");
        }

        boolean isTimed() {
            return !results.contains("untimed");
        }
    }

    static CallScript read() throws IOException {
        return parse(Files.readString(FILE));
    }

    static CallScript parse(String text) {
        var definitions = new TreeMap<String, String>();
        var scenarios = new ArrayList<Scenario>();
        for (String paragraph :
                text.replaceAll("(?m)^#.*\n", "").replaceAll("\n +", " ").split("\n{2,}")) {
            Optional<Integer> setupCount = Optional.empty();
            var steps = new ArrayList<Step>();
            for (String line : paragraph.strip().lines().toList()) {
                Matcher definition = DEFINITION.matcher(line);
                if (definition.matches()) {
                    definitions.put(definition.group(1), definition.group(2));
                } else if (line.startsWith(SETUP)) {
                    setupCount = Optional.of(Integer.parseInt(line.substring(SETUP.length())));
                } else {
                    steps.add(parseStep(line));
                }
            }
            if (!steps.isEmpty()) {
                scenarios.add(new Scenario(setupCount, steps));
            }
        }
        return new CallScript(definitions, scenarios);
    }

    private static Step parseStep(String line) {
        Matcher command = COMMAND.matcher(line);
        if (command.matches()) {
            String words = command.group(1);
            return new Step("command", "dlsms " + words, List.of(), words + " " + command.group(2), List.of());
        }
        Matcher step = STEP.matcher(line);
        if (!step.matches() || !ENDPOINTS.containsKey(step.group(2))) {
            throw new IllegalArgumentException("this is no call of a known method: " + line);
        }
        return new Step(
                step.group(1),
                step.group(2) + (step.group(3) == null ? "" : ", " + step.group(3)),
                ENDPOINTS.get(step.group(2)),
                Optional.ofNullable(step.group(4)).orElse("{}"),
                words(step.group(5)));
    }

    private static List<String> words(String text) {
        return Stream.ofNullable(text)
                .flatMap(Pattern.compile(" ")::splitAsStream)
                .toList();
    }

    /** Returns the public methods that no step times. */
    List<String> missingMethods() {
        Set<List<Endpoint>> timed = scenarios.stream()
                .filter(scenario -> scenario.setupCount().isEmpty())
                .flatMap(scenario -> scenario.steps().stream())
                .filter(Step::isTimed)
                .map(Step::endpoints)
                .collect(Collectors.toSet());
        return ENDPOINTS.keySet().stream()
                .filter(method -> !timed.contains(ENDPOINTS.get(method)))
                .sorted()
                .toList();
    }
}
