package dlsms.core.rules;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.EventCodec;
import dlsms.core.codec.OutcomeCodec;
import dlsms.core.model.Actor;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import dlsms.engine.raft.LogPosition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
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
    private final Method parse;
    private final Method read;

    /**
     * The result of a command.
     *
     * @param outcome the encoded outcome, as nodes store it
     * @param stateHash the state hash after the command
     */
    record Answer(byte[] outcome, long stateHash) {}

    /**
     * Wraps a version's library.
     *
     * @param library an instance of that version's class {@code Library}
     */
    RulesOfRelease(Object library) {
        this.library = library;
        try {
            ClassLoader loader = library.getClass().getClassLoader();
            later = method(library.getClass(), "later", Duration.class);
            does = method(
                    library.getClass(),
                    "does",
                    loadClass(loader, Actor.class, "seat.Actor", "core.seat.Actor"),
                    loadClass(loader, LibraryCommand.class, "seat.SeatCommand", "core.seat.command.SeatCommand"));
            decodeCommand = method(
                    loadClass(loader, CommandCodec.class, "codec.CommandCodec", "statemachine.Commands"),
                    "decode",
                    byte[].class);
            Class<?> outcomes =
                    loadClass(loader, OutcomeCodec.class, "codec.OutcomeCodec", "statemachine.OutcomeProtos");
            encodeOutcome =
                    method(outcomes, "encode", loadClass(loader, Outcome.class, "seat.Outcome", "core.seat.Outcome"));
            Class<?> message = encodeOutcome.getReturnType().getDeclaringClass();
            parse = method(message, "parseFrom", byte[].class);
            read = method(outcomes, "decode", message);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Loads a version's counterpart of a class, under its current name or a name that it had in a release. */
    private static Class<?> loadClass(ClassLoader loader, Class<?> current, String... formerNames)
            throws ClassNotFoundException {
        for (String name : formerNames) {
            if (loader.getResource("dlsms/" + name.replace('.', '/') + ".class") != null) {
                return loader.loadClass("dlsms." + name);
            }
        }
        return loader.loadClass(current.getName());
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
            Path tests = Stream.of("core/rules", "rules", "seat")
                    .map(home.resolve("src/test/java/dlsms")::resolve)
                    .filter(folder -> Files.exists(folder.resolve("Library.java")))
                    .findFirst()
                    .orElseThrow();
            int failed = ToolProvider.getSystemJavaCompiler()
                    .run(
                            null,
                            null,
                            null,
                            "-proc:none",
                            "-d",
                            compiled.toString(),
                            "-cp",
                            String.join(
                                    ":", entries.stream().map(Path::toString).toList()),
                            tests.resolve("Library.java").toString(),
                            tests.resolve("Limits.java").toString());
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

    /** Returns an empty library of the given version, with the limits of the property tests. */
    static RulesOfRelease in(ClassLoader version) {
        return in(version, "forProperties", new Class<?>[0]);
    }

    /** Returns an empty library of the given version, with the limits of {@link LendingSimulation}. */
    static RulesOfRelease forLendingIn(ClassLoader version) {
        return in(version, "duePerTick", new Class<?>[] {int.class}, LendingSimulation.POLICY.duePerTickMax());
    }

    private static RulesOfRelease in(ClassLoader version, String limits, Class<?>[] types, Object... arguments) {
        try {
            Object policy = method(loadClass(version, Limits.class, "rules.Limits", "seat.Limits"), limits, types)
                    .invoke(null, arguments);
            Class<?> library = loadClass(version, Library.class, "rules.Library", "seat.Library");
            for (var constructor : library.getConstructors()) { // from 1.0.0, the default is the newest level
                Class<?>[] parameters = constructor.getParameterTypes();
                if (parameters.length == 2 && parameters[1].isEnum()) {
                    Object levelZero = parameters[1].getEnumConstants()[0];
                    return new RulesOfRelease(constructor.newInstance(policy, levelZero));
                }
            }
            var constructor = library.getDeclaredConstructor(policy.getClass());
            constructor.setAccessible(true);
            return new RulesOfRelease(constructor.newInstance(policy));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Lets time pass while the cluster is down. Requires a version of level 3 or later. */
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
            Object outcome = does.invoke(library, invokeGetter(request, "actor"), invokeGetter(request, "command"));
            Object answer = encodeOutcome.invoke(null, outcome);
            Object message = method(answer.getClass(), "build").invoke(answer);
            byte[] bytes = (byte[]) message.getClass().getMethod("toByteArray").invoke(message);
            var state = library.getClass().getDeclaredField("state");
            state.setAccessible(true);
            return new Answer(bytes, (long) invokeGetter(state.get(library), "hash"));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Returns all events so far, encoded as for the hash that nodes compare. Requires a version of level 2 or later.
     */
    List<String> encodedEvents() {
        try {
            ClassLoader loader = library.getClass().getClassLoader();
            Class<?> position = loadClass(loader, LogPosition.class, "raft.LogPosition");
            Class<?> actor = loadClass(loader, Actor.class, "seat.Actor", "core.seat.Actor");
            Method isInOutbox = method(
                    loadClass(loader, LibraryEvent.class, "seat.SeatEvent", "core.seat.SeatEvent"), "isInOutbox");
            Method encoder = method(
                    loadClass(loader, EventCodec.class, "codec.EventCodec"),
                    "encode",
                    position,
                    long.class,
                    actor,
                    List.class);
            Method toBytes = encoder.getReturnType().getMethod("toByteArray");
            Object none = position.getField("NONE").get(null);
            Object system = actor.getField("SYSTEM").get(null);
            var encoded = new ArrayList<String>();
            for (Object event : (List<?>) library.getClass().getField("events").get(library)) {
                if ((boolean) isInOutbox.invoke(event)) {
                    Object message = encoder.invoke(null, none, 0L, system, List.of(event));
                    encoded.add(HexFormat.of().formatHex((byte[]) toBytes.invoke(message)));
                }
            }
            return encoded;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Decodes an outcome with this version's codec and returns it as text. Another version may have encoded it. */
    String read(byte[] outcome) {
        try {
            return read.invoke(null, parse.invoke(null, outcome)).toString();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object invokeGetter(Object whole, String name) throws ReflectiveOperationException {
        return method(whole.getClass(), name).invoke(whole);
    }

    private static Method method(Class<?> type, String name, Class<?>... parameters)
            throws ReflectiveOperationException {
        Method method = type.getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }
}
