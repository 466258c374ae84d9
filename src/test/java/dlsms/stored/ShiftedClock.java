package dlsms.stored;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * Lets another JVM run at a chosen date. It is a Java agent that adds an offset to the system clock of {@code
 * java.time}, from which every release takes its time.
 */
public final class ShiftedClock implements ClassFileTransformer {

    private final long offsetSeconds;

    private ShiftedClock(long offsetSeconds) {
        this.offsetSeconds = offsetSeconds;
    }

    /** Returns a clock that shows the given time now, and then advances normally. */
    static ShiftedClock startingAt(Instant time) {
        return new ShiftedClock(Duration.between(Instant.now(), time).toSeconds());
    }

    Instant now() {
        return Instant.now().plusSeconds(offsetSeconds);
    }

    /** Writes the agent into the folder, and returns the option that gives a JVM this clock. */
    String javaOption(Path folder) {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", ShiftedClock.class.getName());
        manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
        String classFile = ShiftedClock.class.getName().replace('.', '/') + ".class";
        Path jar = folder.resolve("clock.jar");
        try (var output = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream bytes = ShiftedClock.class.getResourceAsStream("/" + classFile)) {
            output.putNextEntry(new JarEntry(classFile));
            bytes.transferTo(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "-javaagent:" + jar + "=" + offsetSeconds;
    }

    /** Runs in the other JVM, before its main method. */
    public static void premain(String offsetSeconds, Instrumentation instrumentation)
            throws UnmodifiableClassException {
        var clock = new ShiftedClock(Long.parseLong(offsetSeconds));
        Instant expected = clock.now();
        instrumentation.addTransformer(clock, true);
        instrumentation.retransformClasses(Clock.class);
        instrumentation.removeTransformer(clock);
        if (Duration.between(expected, Instant.now()).abs().toHours() > 0) {
            throw new IllegalStateException("the clock of this JDK was not shifted");
        }
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> type, ProtectionDomain domain, byte[] bytes) {
        if (type != Clock.class) {
            return null;
        }
        ClassDesc instant = ClassDesc.of(Instant.class.getName());
        CodeTransform addOffset = (code, element) -> {
            if (element instanceof ReturnInstruction) {
                code.loadConstant(offsetSeconds)
                        .invokevirtual(instant, "plusSeconds", MethodTypeDesc.of(instant, ConstantDescs.CD_long));
            }
            code.with(element);
        };
        return ClassFile.of()
                .transformClass(
                        ClassFile.of().parse(bytes),
                        ClassTransform.transformingMethodBodies(
                                method -> method.methodName().equalsString("currentInstant"), addOffset));
    }
}
