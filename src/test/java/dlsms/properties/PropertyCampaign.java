package dlsms.properties;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs the project's jqwik properties repeatedly with new seeds, for {@code bin/properties}. A property that has failed
 * is not run again; the others continue.
 */
final class PropertyCampaign {

    private static final Path CLASSES = Path.of("target", "test-classes");
    private static final Duration PROGRESS = Duration.ofSeconds(60);

    /** The totals of one property's runs so far. */
    private record Tally(int runs, long tries, long nanos) {

        Tally plus(Tally more) {
            return new Tally(runs + more.runs, tries + more.tries, nanos + more.nanos);
        }
    }

    private final PropertyOptions options;
    private final Deque<String> waiting; // in the order in which they run
    private final Map<String, Tally> tallies = new TreeMap<>();
    private final Map<String, String> failures = new TreeMap<>(); // property to replay command
    private final SecureRandom seeds = new SecureRandom();
    private final long startNanos = System.nanoTime();
    private long shownNanos = startNanos;

    private PropertyCampaign(PropertyOptions options, List<String> properties) {
        this.options = options;
        var shuffled = new ArrayList<>(properties); // so that short campaigns cover different properties
        Collections.shuffle(shuffled, seeds);
        this.waiting = new ArrayDeque<>(shuffled);
    }

    /** Exits with 1 if a property failed, and with 2 if the arguments are invalid. */
    public static void main(String[] arguments) throws Exception {
        try {
            var options = PropertyOptions.of(List.of(arguments));
            var campaign = new PropertyCampaign(options, find(options.names()));
            campaign.run();
            System.exit(campaign.failures.isEmpty() ? 0 : 1);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + "\n" + PropertyOptions.USAGE);
            System.exit(2);
        }
    }

    /** Returns the jqwik ids of the properties that match any of the names. */
    static List<String> find(List<String> names) throws IOException, ReflectiveOperationException {
        List<String> classes;
        try (Stream<Path> files = Files.walk(CLASSES)) {
            classes = files.map(file -> CLASSES.relativize(file).toString())
                    .filter(file -> file.endsWith("Properties.class") && !file.contains("$"))
                    .map(file -> file.replace(".class", "").replace(File.separatorChar, '.'))
                    .sorted()
                    .toList();
        }
        var found = new ArrayList<String>();
        try (var runner = new Runner()) {
            for (String each : classes) {
                found.addAll(runner.propertiesOf(each));
            }
        }
        for (String name : names) {
            if (found.stream().noneMatch(property -> isNamed(property, name))) {
                throw new IllegalArgumentException("there is no property " + name);
            }
        }
        found.removeIf(property -> !names.isEmpty() && names.stream().noneMatch(name -> isNamed(property, name)));
        return found;
    }

    private static boolean isNamed(String property, String name) {
        String own = nameOf(property);
        return own.equals(name) || own.startsWith(name + ".");
    }

    /** Converts a jqwik id to a name such as {@code LibraryProperties.noSeatIsHeldTwice}. */
    static String nameOf(String property) {
        return property.replaceAll(".*\\[class:(?:[^\\]]*\\.)?([^.\\]]+)\\]/\\[property:([^(\\]]+).*", "$1.$2");
    }

    private void run() throws InterruptedException {
        System.out.println("properties: " + waiting.size() + ", threads: " + options.threads()
                + options.lasting()
                        .map(most -> ", for " + most.toSeconds() + " s")
                        .orElse(""));
        var threads = new ArrayList<Thread>();
        for (int number = 0; number < options.threads(); number++) {
            threads.add(Thread.ofPlatform().name("properties-" + number).start(this::runProperties));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        tallies.forEach((name, tally) -> System.out.printf(
                "%-75s %6d runs %9d tries %7.1f s%n", name, tally.runs, tally.tries, tally.nanos / 1e9));
        System.out.println(progress());
        failures.values().forEach(command -> System.out.println("again: " + command));
    }

    private void runProperties() {
        try (var runner = new Runner()) {
            for (var next = take(); next.isPresent(); next = take()) {
                String property = next.get();
                String seed = options.seed().orElseGet(() -> "" + seeds.nextLong());
                long begin = System.nanoTime();
                List<String> result = runner.run(property, seed);
                ended(property, seed, result, System.nanoTime() - begin);
            }
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the next property to run, or empty when the campaign is over. */
    private synchronized Optional<String> take() {
        boolean isLate = options.lasting()
                .filter(most -> System.nanoTime() - startNanos >= most.toNanos())
                .isPresent();
        Optional<String> property = isLate ? Optional.empty() : Optional.ofNullable(waiting.poll());
        options.lasting().flatMap(most -> property).ifPresent(waiting::add);
        return property;
    }

    private synchronized void ended(String property, String seed, List<String> result, long nanos) {
        String name = nameOf(property);
        tallies.merge(name, new Tally(1, Long.parseLong(result.getFirst()), nanos), Tally::plus);
        if (result.size() > 1) {
            waiting.remove(property);
            failures.put(name, "bin/properties --seed " + seed + " " + name);
            System.out.println(result.getLast() + "\n" + name + " failed; again: " + failures.get(name));
        }
        if (System.nanoTime() - shownNanos > PROGRESS.toNanos()) {
            shownNanos = System.nanoTime();
            System.out.println(progress());
        }
    }

    private String progress() {
        Tally all = tallies.values().stream().reduce(new Tally(0, 0, 0), Tally::plus);
        return Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + " s: " + all.runs + " runs, " + all.tries
                + " tries, " + (failures.isEmpty() ? "nothing found" : failures.size() + " failed");
    }

    /** Runs {@link PropertyRun} in a class loader with its own copy of jqwik. */
    private static final class Runner implements AutoCloseable {
        private final URLClassLoader loader;
        private final Class<?> type;

        Runner() throws IOException, ReflectiveOperationException {
            var urls = new ArrayList<URL>();
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
                urls.add(Path.of(entry).toUri().toURL());
            }
            loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
            type = loader.loadClass(PropertyRun.class.getName());
        }

        List<String> propertiesOf(String className) throws ReflectiveOperationException {
            return call("propertiesOf", className);
        }

        List<String> run(String property, String seed) throws ReflectiveOperationException {
            return call("run", property, seed);
        }

        @SuppressWarnings("unchecked")
        private List<String> call(String method, String... arguments) throws ReflectiveOperationException {
            Class<?>[] types = Stream.of(arguments).map(String::getClass).toArray(Class<?>[]::new);
            Thread thread = Thread.currentThread();
            ClassLoader before = thread.getContextClassLoader();
            thread.setContextClassLoader(loader); // JUnit loads its engines through it
            try {
                return (List<String>) type.getMethod(method, types).invoke(null, (Object[]) arguments);
            } finally {
                thread.setContextClassLoader(before);
            }
        }

        @Override
        public void close() throws IOException {
            loader.close();
        }
    }
}
