package dlsms.core.rules;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.EventCodec;
import dlsms.core.codec.OutcomeCodec;
import dlsms.core.model.Actor;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.engine.raft.LogPosition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Wraps a {@link Library} of the current or a released version. Commands are passed in their log encoding, so the
 * classes of the two versions may differ.
 */
final class RulesOfRelease {

    private final Object library;
    private final Method later;
    private final Method does;
    private final Method decodeCommand;
    private final Method encodeOutcome;
    private final Method encodeEvents;
    private final Method isInOutbox;

    /**
     * What a command gave.
     *
     * @param outcome the outcome in the encoding that nodes store
     * @param events each event in the encoding of the outbox, or only its type if it is not stored there
     * @param stateHash the state hash after the command
     */
    record Answer(String outcome, List<String> events, long stateHash) {}

    /** @param library an instance of a version's class {@code Library} */
    RulesOfRelease(Object library) {
        this.library = library;
        try {
            later = method(library.getClass(), "later", Duration.class);
            does = method(library.getClass(), "does", classOf(Actor.class), classOf(LibraryCommand.class));
            decodeCommand = method(classOf(CommandCodec.class), "decode", byte[].class);
            encodeOutcome = method(classOf(OutcomeCodec.class), "encode", classOf(Outcome.class));
            encodeEvents = method(
                    classOf(EventCodec.class),
                    "encode",
                    classOf(LogPosition.class),
                    long.class,
                    classOf(Actor.class),
                    List.class);
            isInOutbox = method(classOf(LibraryEvent.class), "isInOutbox");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Returns a class loader for a released version's rules.
     *
     * @param home the version's checkout, which must already be built
     */
    static ClassLoader load(Path home) {
        try (Stream<Path> libraries = Files.list(home.resolve("target/lib"))) {
            var entries = new ArrayList<>(List.of(home.resolve("target/classes")));
            libraries.forEach(entries::add);
            // The version's Library is a test class, which its build does not compile. Other JVMs share the checkout.
            Path compiled = Files.createTempDirectory(Path.of("target"), "released-rules-");
            String classPath =
                    String.join(":", entries.stream().map(Path::toString).toList());
            String source =
                    home.resolve("src/test/java/dlsms/core/rules/Library.java").toString();
            int failed = ToolProvider.getSystemJavaCompiler()
                    .run(null, null, null, "-proc:none", "-d", compiled.toString(), "-cp", classPath, source);
            if (failed != 0) {
                throw new IllegalStateException("can't compile the Library of " + home);
            }
            entries.add(compiled);
            var urls = new ArrayList<URL>();
            for (Path entry : entries) {
                urls.add(entry.toUri().toURL());
            }
            return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns an empty library of the given version. */
    static RulesOfRelease in(ClassLoader version, Policy policy, Level level) {
        try {
            Class<?> policyClass = version.loadClass(Policy.class.getName());
            Class<?> levelClass = version.loadClass(Level.class.getName());
            var types = new ArrayList<Class<?>>();
            var values = new ArrayList<Object>();
            for (RecordComponent component : policyClass.getRecordComponents()) {
                types.add(component.getType());
                values.add(call(policy, component.getName()));
            }
            Object releasedPolicy =
                    policyClass.getConstructor(types.toArray(Class<?>[]::new)).newInstance(values.toArray());
            return new RulesOfRelease(version.loadClass(Library.class.getName())
                    .getConstructor(policyClass, levelClass)
                    .newInstance(
                            releasedPolicy, levelClass.getField(level.name()).get(null)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Lets time pass while the cluster is down. */
    void outage(Duration duration) {
        try {
            method(library.getClass(), "outage", Duration.class).invoke(library, duration);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    Answer does(Duration pause, byte[] command) {
        try {
            later.invoke(library, pause);
            Object request = decodeCommand.invoke(null, command);
            Object outcome = does.invoke(library, call(request, "actor"), call(request, "command"));
            Object state = library.getClass().getField("state").get(library);
            return new Answer(toHex(call(encodeOutcome.invoke(null, outcome), "build")), takeEvents(), (long)
                    call(state, "hash"));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> takeEvents() throws ReflectiveOperationException {
        Object position = classOf(LogPosition.class).getField("NONE").get(null);
        Object actor = classOf(Actor.class).getField("SYSTEM").get(null);
        List<?> events = (List<?>) library.getClass().getField("events").get(library);
        var encoded = new ArrayList<String>();
        for (Object event : events) {
            encoded.add(
                    (boolean) isInOutbox.invoke(event)
                            ? toHex(encodeEvents.invoke(null, position, 0L, actor, List.of(event)))
                            : event.getClass().getSimpleName());
        }
        events.clear();
        return encoded;
    }

    /** Returns this version's counterpart of a class. */
    private Class<?> classOf(Class<?> current) throws ClassNotFoundException {
        return library.getClass().getClassLoader().loadClass(current.getName());
    }

    private static String toHex(Object message) throws ReflectiveOperationException {
        return HexFormat.of()
                .formatHex((byte[]) message.getClass().getMethod("toByteArray").invoke(message));
    }

    private static Object call(Object target, String name) throws ReflectiveOperationException {
        return method(target.getClass(), name).invoke(target);
    }

    private static Method method(Class<?> type, String name, Class<?>... parameters)
            throws ReflectiveOperationException {
        Method method = type.getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }
}
