package dlsms.front;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/** compose/compose.yaml as docker compose reads it: merged, with the variables of compose/.env filled in. */
record ComposeFile(Map<?, ?> root) {
    static final Path FOLDER = Path.of("compose");

    // Matches a variable reference, whose default value may contain another reference.
    private static final Pattern VARIABLE =
            Pattern.compile("\\$\\$|\\$\\{([A-Z0-9_]+)(?::-((?:[^${}]|\\$\\{[^{}]*})*))?}|\\$");

    /** @param variables the contents of compose/.env; missing variables get their defaults from compose.yaml */
    static ComposeFile read(Map<String, String> variables) {
        return new ComposeFile((Map<?, ?>) filled(yaml(FOLDER.resolve("compose.yaml")), variables));
    }

    /** Parses a YAML file. Duplicate keys are an error. */
    static Object yaml(Path file) {
        try {
            var options = new LoaderOptions();
            options.setAllowDuplicateKeys(false);
            return new Yaml(new SafeConstructor(options)).load(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Object filled(Object value, Map<String, String> variables) {
        return switch (value) {
            case Map<?, ?> map -> {
                var result = new TreeMap<String, Object>();
                map.forEach((key, each) -> result.put(key.toString(), filled(each, variables)));
                yield result;
            }
            case List<?> list ->
                list.stream().map(each -> filled(each, variables)).toList();
            case String text -> filled(text, variables);
            case null -> Map.of();
            default -> value;
        };
    }

    private static String filled(String text, Map<String, String> variables) {
        return VARIABLE.matcher(text).replaceAll(found -> fill(found, variables));
    }

    private static String fill(MatchResult found, Map<String, String> variables) {
        if (found.group().equals("$$")) {
            return Matcher.quoteReplacement("$");
        }
        if (found.group(1) == null || found.group(2) == null && !variables.containsKey(found.group(1))) {
            throw new IllegalStateException("no value for " + found.group());
        }
        var set = variables.getOrDefault(found.group(1), "");
        return Matcher.quoteReplacement(set.isEmpty() ? filled(found.group(2), variables) : set);
    }

    /** Returns the services by name. */
    SortedMap<String, Service> services() {
        var services = new TreeMap<String, Service>();
        map("services").forEach((name, value) -> services.put(name, new Service(name, asMap(value))));
        return services;
    }

    /** Returns the node services in order. */
    List<Service> nodes() {
        return services().values().stream()
                .filter(service -> service.name().matches("n[0-9]+"))
                .toList();
    }

    /** Returns the map under a top-level key such as {@code volumes}. */
    SortedMap<String, Object> map(String key) {
        return asMap(root.get(key));
    }

    static SortedMap<String, Object> asMap(Object value) {
        var result = new TreeMap<String, Object>();
        ((Map<?, ?>) value).forEach((key, each) -> result.put(key.toString(), each));
        return result;
    }

    /** A service of the compose file, with all its settings. */
    record Service(String name, SortedMap<String, Object> keys) {

        /** Returns the list items or map keys under a key, or an empty list if the key is absent. */
        List<String> words(String key) {
            return switch (keys.getOrDefault(key, List.of())) {
                case Map<?, ?> map ->
                    map.keySet().stream().map(Object::toString).toList();
                case List<?> list -> list.stream().map(Object::toString).toList();
                case Object other -> throw new IllegalStateException(name + "." + key + " is no list: " + other);
            };
        }

        SortedMap<String, String> environment() {
            var result = new TreeMap<String, String>();
            asMap(keys.getOrDefault("environment", Map.of()))
                    .forEach((variable, value) -> result.put(variable, value.toString()));
            return result;
        }

        /** Returns the health check command. */
        List<String> healthCheck() {
            var test = (List<?>) asMap(keys.get("healthcheck")).get("test");
            return test.stream().skip(1).map(Object::toString).toList();
        }

        /** Returns the service's address in the given network. */
        String address(String network) {
            var networks = asMap(keys.get("networks"));
            return asMap(networks.get(network)).get("ipv4_address").toString();
        }
    }
}
