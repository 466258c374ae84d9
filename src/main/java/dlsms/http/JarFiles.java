package dlsms.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads the jar's resources. Paths are relative to its folder {@code dlsms}. */
final class JarFiles {

    private static final String FOLDER = "/dlsms/";

    private JarFiles() {}

    static boolean exists(String path) {
        return JarFiles.class.getResource(FOLDER + path) != null;
    }

    static byte[] read(String path) {
        try (InputStream content = JarFiles.class.getResourceAsStream(FOLDER + path)) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(path + " can't be read", e);
        }
    }

    static String readText(String path) {
        return new String(read(path), StandardCharsets.UTF_8);
    }

    static String extension(String path) {
        return path.substring(path.lastIndexOf('.') + 1);
    }
}
