package dlsms.front;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;

/** A copy under target/ of the files that the Dockerfile puts into /opt/dlsms. */
record Image(Path home) {
    private static final Path TARGET = Path.of("target").toAbsolutePath();

    /** Assembles the image's files from the output of {@code mvn package}. */
    static Image build(Path home) {
        try {
            Files.createDirectories(home);
            Files.createSymbolicLink(home.resolve("lib"), TARGET.resolve("lib"));
            Files.createSymbolicLink(home.resolve("native"), TARGET.resolve("native"));
            Files.copy(TARGET.resolve("dlsms.jar"), home.resolve("dlsms.jar"));
            var scripts = Files.createDirectories(home.resolve("bin"));
            try (var files = Files.list(ComposeFile.FOLDER.resolve("image"))) {
                for (var file : files.toList()) {
                    Files.copy(file, scripts.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
            return new Image(home);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns an environment that selects this JVM and adds no JVM options to those of the image. */
    static Map<String, String> environment() {
        return Map.of("JAVA_HOME", System.getProperty("java.home"), "DLSMS_JAVA_OPTS", "");
    }

    /** Rewrites the image paths in a command to point into this copy. */
    List<String> here(List<String> command) {
        return command.stream()
                .map(word -> word.replace("/opt/dlsms", home.toString()))
                .toList();
    }
}
