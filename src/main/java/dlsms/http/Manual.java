package dlsms.http;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The files of docs/, which the build copies into the jar, and their addresses. A page's address is its path without
 * {@code .md}, so {@code docs/guide/closing.md} is at {@code /help/guide/closing}.
 */
final class Manual {

    static final String ADDRESS_WITHOUT_SLASH = "/help";
    static final String ADDRESS = ADDRESS_WITHOUT_SLASH + "/";
    static final String CONTENTS_PAGE = "README.md";

    private static final String RESOURCE_FOLDER = "manual/";
    private static final String PAGE_SUFFIX = ".md";
    private static final Pattern PATH = Pattern.compile("(?:[a-z0-9-]+/){0,3}[A-Za-z0-9-]+\\.[a-z]+");

    /** Content types by file extension. Markdown is served as HTML. */
    private static final Map<String, String> CONTENT_TYPES = Map.of(
            "md", Responses.HTML,
            "json", "application/json",
            "py", "text/plain; charset=utf-8",
            "svg", "image/svg+xml",
            "webp", "image/webp");

    private Manual() {}

    /** Returns the path that an address stands for, relative to docs/. The file need not exist. */
    static Optional<String> pathOf(String address) {
        if (!address.startsWith(ADDRESS)) {
            return Optional.empty();
        }
        String name = address.substring(ADDRESS.length());
        if (name.isEmpty()) {
            return Optional.of(CONTENTS_PAGE);
        }
        return Optional.of(name.contains(".") ? name : name + PAGE_SUFFIX);
    }

    static String addressOf(String path) {
        if (path.equals(CONTENTS_PAGE)) {
            return ADDRESS;
        }
        return ADDRESS + (isPage(path) ? path.substring(0, path.length() - PAGE_SUFFIX.length()) : path);
    }

    static boolean has(String path) {
        return PATH.matcher(path).matches()
                && CONTENT_TYPES.containsKey(JarFiles.extension(path))
                && JarFiles.exists(RESOURCE_FOLDER + path);
    }

    static boolean isPage(String path) {
        return path.endsWith(PAGE_SUFFIX);
    }

    static String contentType(String path) {
        return CONTENT_TYPES.get(JarFiles.extension(path));
    }

    static byte[] read(String path) {
        return JarFiles.read(RESOURCE_FOLDER + path);
    }
}
