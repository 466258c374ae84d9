package dlsms.release;

import com.google.api.AnnotationsProto;
import com.google.api.HttpRule;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import dlsms.arch.DocumentedError;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Lists the public interface of a checkout: commands, exit codes, log events, metrics, messages and routes. Java
 * signatures are not part of it. It looks most items up by name, so it also compiles against released versions.
 */
final class Promises {

    private static final Pattern EVENT = Pattern.compile("event=([a-z0-9-]+)([^\"]*)");
    private static final Pattern FIELD = Pattern.compile(" ([a-z_A-Z]+)=");
    private static final Pattern JOINED = Pattern.compile("\"\\s*\\+\\s*\"");
    private static final Pattern METRIC = Pattern.compile("\"(dlsms[._][a-z0-9._]+)\"");
    private static final Pattern VARIABLE = Pattern.compile("\"(DLSMS_[A-Z_]+)\"");
    private static final Pattern OLD_ROUTE = Pattern.compile("route\\(\"([A-Z]+) (/[^\"]*)\"");

    private final SortedMap<String, SortedSet<String>> all = new TreeMap<>();
    private final Path home;

    private Promises(Path home) {
        this.home = home;
    }

    /** Prints the public interface of the checkout in the first argument, whose classes must be on the class path. */
    public static void main(String[] arguments) throws Exception {
        of(Path.of(arguments[0])).forEach((name, parts) -> System.out.println(name + " " + String.join(" ", parts)));
    }

    /** Returns a map from each item's name, such as {@code command/seat/list}, to its parts, such as options. */
    static SortedMap<String, SortedSet<String>> of(Path home) throws ReflectiveOperationException, IOException {
        var promises = new Promises(home);
        promises.addCommands();
        promises.addSources();
        promises.addMessages();
        return promises.all;
    }

    private void add(String name, Stream<String> parts) {
        parts.forEach(all.computeIfAbsent(name, unknown -> new TreeSet<>())::add);
    }

    private void addCommands() throws ReflectiveOperationException {
        Method made = Class.forName("dlsms.cli.Main").getDeclaredMethod("commandLine");
        made.setAccessible(true);
        addCommand("command", (CommandLine) made.invoke(null));
        Class<?> codes = Class.forName("dlsms.server.exit.ExitCode");
        for (Object code : codes.getEnumConstants()) {
            add("exit-codes", Stream.of(codes.getMethod("number").invoke(code) + ":" + code));
        }
    }

    private void addCommand(String name, CommandLine command) {
        add(name, command.getCommandSpec().options().stream().flatMap(option -> Stream.of(option.names())));
        command.getSubcommands().forEach((part, inner) -> addCommand(name + "/" + part, inner));
    }

    private void addSources() throws IOException {
        for (Path file : files("src/main/java", ".java")) {
            String text = JOINED.matcher(Files.readString(file)).replaceAll("");
            EVENT.matcher(text)
                    .results()
                    .forEach(event -> add(
                            "event/" + event.group(1),
                            FIELD.matcher(event.group(2)).results().map(field -> field.group(1))));
            add("metrics", METRIC.matcher(text).results().map(found -> found.group(1)));
            add("variables", VARIABLE.matcher(text).results().map(found -> found.group(1)));
            add("routes", OLD_ROUTE.matcher(text).results().map(Promises::pair));
        }
        add("reasons", DocumentedError.readAll(home).stream().map(error -> error.reason() + ":" + error.code()));
    }

    private static String pair(MatchResult found) {
        return found.group(1) + ":" + found.group(2);
    }

    private void addMessages() throws ReflectiveOperationException, IOException {
        for (Path file : files("proto", ".proto")) {
            String path = home.resolve("proto").relativize(file).toString();
            if (!path.startsWith("google/")) {
                FileDescriptor described = described(file, path);
                described.getServices().forEach(this::addService);
                described.getMessageTypes().forEach(this::addMessage);
                described.getEnumTypes().forEach(this::addEnum);
            }
        }
    }

    private static FileDescriptor described(Path file, String path) throws IOException, ReflectiveOperationException {
        String name = Stream.of(path.replaceAll(".*/|\\.proto", "").split("_"))
                .map(word -> word.substring(0, 1).toUpperCase(java.util.Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
        String folder = Files.readString(file).replaceFirst("(?s).*option java_package = \"([\\w.]+)\".*", "$1.");
        for (String each : List.of(name + "Proto", name + "OuterClass", name)) {
            try {
                return (FileDescriptor)
                        Class.forName(folder + each).getMethod("getDescriptor").invoke(null);
            } catch (ClassNotFoundException | ClassCastException e) {
                // The generated class has another name, or this name belongs to a message.
            }
        }
        throw new ClassNotFoundException(path);
    }

    private void addService(ServiceDescriptor service) {
        for (MethodDescriptor method : service.getMethods()) {
            String types = method.getInputType().getFullName() + ":"
                    + method.getOutputType().getFullName();
            add("service/" + service.getFullName(), Stream.of(method.getName() + ":" + types));
            HttpRule rule = method.getOptions().getExtension(AnnotationsProto.http);
            Stream.of("get", "post", "put", "patch", "delete")
                    .filter(verb -> rule.hasField(HttpRule.getDescriptor().findFieldByName(verb)))
                    .forEach(verb -> add(
                            "routes",
                            Stream.of(verb.toUpperCase(java.util.Locale.ROOT) + ":"
                                    + rule.getField(HttpRule.getDescriptor().findFieldByName(verb)))));
        }
    }

    private void addMessage(Descriptor message) {
        add("message/" + message.getFullName(), message.getFields().stream().map(Promises::text));
        message.getNestedTypes().forEach(this::addMessage);
        message.getEnumTypes().forEach(this::addEnum);
    }

    private static String text(FieldDescriptor field) {
        return field.getNumber() + ":" + field.getName() + ":" + field.getType() + (field.isRepeated() ? "[]" : "");
    }

    private void addEnum(EnumDescriptor type) {
        add("enum/" + type.getFullName(), type.getValues().stream().map(value -> value.getNumber() + ":" + value));
    }

    private List<Path> files(String folder, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(ending) && !file.endsWith("package-info.java"))
                    .sorted()
                    .toList();
        }
    }
}
